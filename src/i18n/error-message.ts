/**
 * Failures as a person reads them. Law: one line, no stack trace; an operating error speaks the chosen language, and a failure
 * that nobody foresaw says so, and where it arose: not every program has an option that would tell.
 */
import { type ErrorCode, type ErrorValues, isGraftError, reasonOf } from "../lib/errors.ts";
import type { Language } from "./language.ts";
import { CATALOGS, fill, type MessageKey, translatorFor } from "./messages.ts";
import { clipText, printable } from "./text-width.ts";

export interface OperatingError {
  readonly code: ErrorCode;
  readonly message: string;
  readonly values: ErrorValues;
}

/** The code's sentence; where `values` do not fill it, or a later version has sent a code of its own, the error's English message. */
export function operatingErrorMessage(language: Language, { code, message, values }: OperatingError): string {
  const allValues = { ...owners(language, values), ...values, ...optionAsFlag(code, values) };
  const printed = Object.fromEntries(Object.entries(allValues).map(([key, value]) => [key, printable(String(value))]));
  const catalog = CATALOGS[language];
  const key = keyOf(code, values);
  return (Object.hasOwn(catalog, key) ? fill(catalog[key], printed) : null) ?? firstLine(message);
}

/** As a person has typed it, where a program names it otherwise. */
const FLAG_OF_OPTION: Readonly<Record<string, string>> = {
  dashboard: "--dashboard",
  size: "--size",
  id: "--id",
  nkeyFile: "--nkey",
  credsFile: "--creds",
  "tls.caFile": "--tlsca",
  "tls.certFile": "--tlscert",
  "tls.keyFile": "--tlskey",
  tls: "--tlscert, --tlskey",
  pass: "--password",
  inboxPrefix: "--inbox-prefix",
  clusterKeyFile: "--cluster-key-file",
  "timing.electionTimeoutMinMs": "--election-timeout",
};

/** A value may be a whole file, given by mistake. */
const VALUE_COLUMNS_MAX = 200;

function optionAsFlag(code: ErrorCode, { option, value }: ErrorValues): ErrorValues {
  if (code !== "INVALID_OPTION" || option === undefined || value === undefined) return {};
  const typed = Object.hasOwn(FLAG_OF_OPTION, option) ? FLAG_OF_OPTION[option] : undefined;
  return { option: typed ?? option, value: clipText(String(value), VALUE_COLUMNS_MAX) };
}

/** A folder of another node names both owners by cluster and node. */
function owners(language: Language, values: ErrorValues): ErrorValues {
  const { expectedNodeId, expectedClusterName, foundNodeId, foundClusterName } = values;
  const owner = (node: string | number = "", cluster: string | number = "") =>
    translatorFor(language)("error.owner", { node, cluster });
  if (expectedNodeId === undefined || foundNodeId === undefined) return {};
  return { expected: owner(expectedNodeId, expectedClusterName), found: owner(foundNodeId, foundClusterName) };
}

/** Errors whose sentence, and so whose advice, depends on their `reason`. */
const BY_REASON = new Map<string, MessageKey>([
  ["TIMED_OUT noHeir", "error.noHeir"],
  ["TIMED_OUT notTakenOver", "error.notTakenOver"],
  ["TIMED_OUT heirIsSilent", "error.heirIsSilent"],
  ["TIMED_OUT diskFull", "error.heirHasNoRoom"],
  ["TIMED_OUT replaying", "error.successorReplaying"],
  ["CLUSTER_FULL dataLost", "error.memberDataLost"],
  ["CLUSTER_FULL supervised", "error.fullAndSupervised"],
  ["DUPLICATE_ID newFolder", "error.idTaken"],
]);

/** Said of a node's end, NODE_STOPPED comes with what its worker died of; said of a call, without. */
function keyOf(code: ErrorCode, { reason }: ErrorValues): MessageKey {
  if (code === "NODE_STOPPED" && reason !== undefined) return "error.nodeCrashed";
  return BY_REASON.get(`${code} ${reason}`) ?? `error.${code}`;
}

/** Of a command that could not do what it was asked: 2 where an option is to blame, whenever that is found out. */
export const failureExitCode = (error: unknown): 1 | 2 =>
  isGraftError(error) && error.code === "INVALID_OPTION" ? 2 : 1;

const firstLine = (text: string): string => printable(text.split("\n", 1)[0] ?? "");

export function failureMessage(language: Language, error: unknown): string {
  if (isGraftError(error)) return operatingErrorMessage(language, error);
  const translate = translatorFor(language);
  const message = firstLine(reasonOf(error));
  const place = error instanceof Error ? sourceLocationOf(error) : null;
  return place === null
    ? translate("error.unexpected", { message })
    : translate("error.unexpectedAt", { message, place });
}

/** `kv.code.cjs:12:34`: where our code was, without its folder; the stack repeats the message first, which may look like a place. */
function sourceLocationOf({ message, stack = "" }: Error): string | null {
  const frames = stack
    .slice(stack.indexOf(message) + message.length)
    .split("\n")
    .slice(1);
  const own = frames.find((frame) => !frame.includes("node:"));
  return own === undefined ? null : (/([^/\\() ]+:\d+:\d+)\)?$/.exec(own)?.[1] ?? null);
}
