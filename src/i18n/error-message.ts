/**
 * Formats an error for a person, as one line without a stack trace. An operating error is translated. An unexpected
 * error is labelled as such and includes its source location, because not every command has a flag that shows the
 * stack.
 */
import { type ErrorCode, type ErrorValues, isGraftError, reasonOf } from "../lib/errors.ts";
import { textPropertyOf } from "../lib/thrown-value.ts";
import { supersedes } from "../lib/wire/lineage.ts";
import type { Language } from "./language.ts";
import { CATALOGS, fill, type MessageKey, translatorFor } from "./messages.ts";
import { quorumClause } from "./quorum-clause.ts";
import { printable, shortenText } from "./text-width.ts";

export interface OperatingError {
  readonly code: ErrorCode;
  readonly message: string;
  readonly values: ErrorValues;
}

/**
 * Returns the translated message for the error's code. Falls back to the error's English message if a placeholder has
 * no value, or if the code comes from a later version.
 */
export function operatingErrorMessage(language: Language, { code, message, values }: OperatingError): string {
  const shortage = code === "FAULT_BREAKS_QUORUM" ? { shortage: quorumClause(translatorFor(language), values) } : {};
  const allValues = {
    ...owners(language, values),
    ...shortage,
    ...leak(language, values),
    ...values,
    ...optionAsFlag(code, values),
  };
  const printed = Object.fromEntries(Object.entries(allValues).map(([key, value]) => [key, printable(String(value))]));
  const catalog = CATALOGS[language];
  const key = keyOf(code, values);
  const text = Object.hasOwn(catalog, key) ? fill(catalog[key], printed) : null;
  if (text === null) return firstLine(message);
  return text + NOTES.map((note) => fill(catalog[note], printed) ?? "").join("");
}

/** Each of these follows the message of any error that has the values for it. */
const NOTES: readonly MessageKey[] = ["error.preloads", "error.fileOwner", "error.reconnectRefused"];

/** The command-line flags that correspond to options of the library. */
const FLAG_OF_OPTION: Readonly<Record<string, string>> = {
  dashboard: "--dashboard",
  size: "--size",
  id: "--id",
  after: "--after",
  nkeyFile: "--nkey",
  credsFile: "--creds",
  "tls.caFile": "--tlsca",
  "tls.certFile": "--tlscert",
  "tls.keyFile": "--tlskey",
  tls: "--tlscert, --tlskey",
  pass: "--password",
  "user, token": "--user, --token",
  "nkeyFile, credsFile": "--nkey, --creds",
  inboxPrefix: "--inbox-prefix",
  stateMachine: "--state-machine",
  clusterKeyFile: "--cluster-key-file",
  "timing.electionTimeoutMinMs": "--election-timeout",
};

/** Limits the printed value, which may be a whole file that was passed by mistake. */
const VALUE_COLUMNS_MAX = 200;

function optionAsFlag(code: ErrorCode, { option, value }: ErrorValues): ErrorValues {
  if (code !== "INVALID_OPTION" || option === undefined || value === undefined) return {};
  const typed = Object.hasOwn(FLAG_OF_OPTION, option) ? FLAG_OF_OPTION[option] : undefined;
  return { option: typed ?? option, value: shortenText(String(value), VALUE_COLUMNS_MAX) };
}

/** For a data folder that belongs to another node, describes the expected and the actual owner. */
function owners(language: Language, values: ErrorValues): ErrorValues {
  const { expectedNodeId, expectedClusterName, foundNodeId, foundClusterName } = values;
  const owner = (node: string | number = "", cluster: string | number = "") =>
    translatorFor(language)("error.owner", { node, cluster });
  if (expectedNodeId === undefined || foundNodeId === undefined) return {};
  return { expected: owner(expectedNodeId, expectedClusterName), found: owner(foundNodeId, foundClusterName) };
}

/** For a limit that is usually reached through a leak, what to look for. */
const LEAKS = new Map<unknown, Extract<MessageKey, `leak.${string}`>>([
  ["leases", "leak.leases"],
  ["holders", "leak.holders"],
  ["waiters", "leak.waiters"],
  ["watchers", "leak.watchers"],
]);

function leak(language: Language, { limit }: ErrorValues): ErrorValues {
  const key = LEAKS.get(limit);
  return key === undefined ? {} : { leak: translatorFor(language)(key) };
}

/** The errors whose message and advice depend on their `reason`, keyed by code and reason. */
const BY_REASON = new Map<string, MessageKey>([
  ["NATS_UNREACHABLE slowLogin", "error.slowLogin"],
  ["INVALID_OPTION externalBroker", "refusedFault.externalBroker"],
  ["INVALID_OPTION noClusterKey", "refusedFault.corruptionNeedsKey"],
  ["INVALID_OPTION newFolder", "error.sizeNeeded"],
  ["INVALID_OPTION machineAddedLater", "error.machineAddedLater"],
  ["TIMED_OUT noHeir", "error.noSuccessor"],
  ["TIMED_OUT notTakenOver", "error.notTakenOver"],
  ["TIMED_OUT heirIsSilent", "error.successorSilent"],
  ["TIMED_OUT diskFull", "error.successorDiskFull"],
  ["TIMED_OUT replaying", "error.successorReplaying"],
  ["TOO_FEW_VOTERS silent", "error.votersSilent"],
  ["TOO_FEW_VOTERS notStored", "error.votersNotStoring"],
  ["TOO_FEW_VOTERS catchingUp", "error.votersCatchingUp"],
  ["BACKUP_UNREADABLE truncated", "backupError.truncated"],
  ["BACKUP_UNREADABLE altered", "backupError.altered"],
  ["BACKUP_UNREADABLE foreign", "backupError.foreign"],
  ["BACKUP_UNREADABLE newer", "backupError.newer"],
  ["BACKUP_NOT_WRITTEN otherFile", "backupError.otherFile"],
  ["DATA_FOLDER_UNREADABLE noLog", "backupError.noLog"],
  ["BACKUP_FAILED noAnswer", "backupError.noAnswer"],
  ["BACKUP_FAILED noLeader", "backupError.noLeader"],
  ["BACKUP_FAILED notPermitted", "backupError.notPermitted"],
  ["LOCK_LOST notRenewed", "lockLost.notRenewed"],
  ["LOCK_LOST disconnected", "lockLost.disconnected"],
  ["LOCK_LOST ended", "lockLost.ended"],
  ["LOCK_LOST evicted", "lockLost.evicted"],
  ["LOCK_LOST namespaceDeleted", "lockLost.namespaceDeleted"],
  ["LOCK_LOST rolledBack", "lockLost.rolledBack"],
  ["CLUSTER_FULL dataLost", "error.memberDataLost"],
  ["CLUSTER_FULL supervised", "error.fullAndSupervised"],
  ["NAMESPACE_EXISTS deleting", "error.namespaceDeleting"],
  ["CLUSTER_SUPERSEDED successorStarting", "error.successorStarting"],
  ["OLD_CLUSTER_RUNNING secondRestore", "error.secondRestore"],
  ["DUPLICATE_ID newFolder", "error.idTaken"],
]);

/** The failures of the disk during a restore or a rescue, keyed by their `step`. */
const BY_STEP = new Map<unknown, MessageKey>([
  ["restore", "backupError.restoreUnfinished"],
  ["copy", "backupError.notCopied"],
  ["rescue", "backupError.rescueUnfinished"],
]);

/** The messages of TOO_LARGE that name a key, a prefix or an election, keyed by `what`. */
const BY_OVERSIZED = new Map<unknown, MessageKey>([
  ["value", "tooLarge.value"],
  ["expectedValue", "tooLarge.expectedValue"],
  ["write", "tooLarge.write"],
  ["transaction", "tooLarge.transaction"],
  ["electionValue", "tooLarge.electionValue"],
  ["list", "tooLarge.list"],
]);

/** NODE_STOPPED has a `reason` when it reports a crashed worker, and none when it rejects a call. */
function keyOf(code: ErrorCode, values: ErrorValues): MessageKey {
  const { reason, limit, operation, counter, namespace, thread, login, step, temporaryFolder } = values;
  if (code === "DISK_FULL" || code === "STORAGE_FAILED") return BY_STEP.get(step) ?? `error.${code}`;
  if (code === "TOO_LARGE") return BY_OVERSIZED.get(values.what) ?? "error.TOO_LARGE";
  if (code === "DATA_FOLDER_LOST" && temporaryFolder !== undefined) return "folderLost.temporary";
  if (code === "LIMIT_EXCEEDED" && limit === "memory") return "error.memoryAlarm";
  if (code === "INVALID_VALUE" && counter !== undefined) return "error.notACounter";
  if (code === "LIMIT_EXCEEDED" && limit === "namespaces") return "error.tooManyNamespaces";
  if (code === "LIMIT_EXCEEDED" && LEAKS.has(limit)) return "error.leak";
  if (code === "FEATURE_NOT_ENABLED" && values.command !== undefined) return "error.commandLacking";
  if (code === "NO_LEADER" && namespace !== undefined) return "error.namespaceUnserved";
  if (code === "WRONG_CLUSTER" && supersedes(String(values.found), String(values.expected)))
    return "error.clusterReplaced";
  if (code === "BROKER_FAILED" && thread !== undefined) return "error.threadFailed";
  if (code === "NODE_STOPPED" && reason !== undefined) return "error.nodeCrashed";
  if (code === "NATS_REFUSED" && values.observedSubjects !== undefined) return "sentinel.notPermitted";
  if (code === "NATS_REFUSED" && namespace !== undefined) return "error.namespacePermission";
  if (code === "NATS_REFUSED" && operation !== undefined)
    return String(reason).includes("Permissions Violation") ? "error.natsPermission" : "error.natsOperation";
  if (code === "NATS_REFUSED" && String(reason).includes("Authorization Violation")) return refusedLoginKey(login);
  return BY_REASON.get(`${code} ${reason}`) ?? `error.${code}`;
}

/** A server that takes creds files has no users in its configuration, so a reload would not help there. */
function refusedLoginKey(login: unknown): MessageKey {
  if (login === undefined) return "error.loginRefused";
  return login === "creds" ? "error.credsRefused" : "error.credentialsRefused";
}

/**
 * Returns the exit code of a failed command. An invalid option or value gives 2, even if it is detected after parsing.
 */
export const failureExitCode = (error: unknown): 1 | 2 =>
  isGraftError(error) && (error.code === "INVALID_OPTION" || error.code === "INVALID_VALUE") ? 2 : 1;

const firstLine = (text: string): string => printable(text.split("\n", 1)[0] ?? "");

export function failureMessage(language: Language, error: unknown): string {
  if (isGraftError(error)) return operatingErrorMessage(language, error);
  const translate = translatorFor(language);
  const message = firstLine(reasonOf(error));
  const place = sourceLocationOf(error);
  return place === null
    ? translate("error.unexpected", { message })
    : translate("error.unexpectedAt", { message, place });
}

/**
 * Returns the first stack frame outside Node itself, such as `kv.js:12:34`. The message at the top of the stack is
 * skipped, because it may look like a location.
 */
function sourceLocationOf(error: unknown): string | null {
  const message = reasonOf(error);
  const stack = textPropertyOf(error, "stack") ?? "";
  const frames = stack
    .slice(stack.indexOf(message) + message.length)
    .split("\n")
    .slice(1);
  const own = frames.find((frame) => !frame.includes("node:"));
  return own === undefined ? null : (/([^/\\() ]+:\d+:\d+)\)?$/.exec(own)?.[1] ?? null);
}
