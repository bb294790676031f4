/**
 * Operating errors: what can go wrong without a bug. Each has a stable `code`; `values` fill the message of that code in
 * the user's language (`cli/messages`), and the English message here is for logs and programs.
 */
export type ErrorCode =
  /** An option is out of range: nothing was started. Correct it. */
  | "INVALID_OPTION"
  /** No NATS server answered at the address. Start one, or correct the address. */
  | "NATS_UNREACHABLE"
  /** The server refused the credentials, or a permission is missing. */
  | "NATS_REFUSED"
  /** The connection went away: the node follows, and does not campaign, until it is back. Says nothing of the other nodes. */
  | "NATS_LOST"
  /** The connection that a program has lent the node is closed for good, so it has stopped. Make it with `maxReconnectAttempts: -1`. */
  | "NATS_CLOSED"
  /** The server takes smaller messages than a node must send: raise its max_payload. */
  | "NATS_PAYLOAD_TOO_SMALL"
  /** No nats-server on PATH. Install it, or use the embedded broker. */
  | "NATS_SERVER_NOT_FOUND"
  /** The nats-server that was to be started did not come up. `reason` holds its last words. */
  | "BROKER_FAILED"
  /** The data is of a cluster of another size. Ask for that size; nothing was changed. */
  | "CLUSTER_SIZE_DIFFERS"
  /**
   * The cluster exists, and this node's folder is new. Nothing was changed. If `reason` is "dataLost" (a member has lost its data) or
   * "notMember", start the node with `join`. If it is "supervised", add the node in the program that runs the cluster.
   */
  | "CLUSTER_FULL"
  /** The members of its cluster have removed this node, or given its place to another folder: it has stopped. To join again, it needs an empty folder. */
  | "NODE_REMOVED"
  /** On these NATS servers a cluster of this name runs already, and this would be a second. Nothing was started: give it another. */
  | "CLUSTER_EXISTS"
  /** The data folder is held by a running node. */
  | "DATA_FOLDER_IN_USE"
  /** The data folder belongs to another node or cluster; nothing in it was changed. */
  | "DATA_FOLDER_OF_ANOTHER"
  /** The data folder cannot be read or written. */
  | "DATA_FOLDER_UNREADABLE"
  /**
   * The data folder, or a file of its log, was deleted, replaced or unmounted while the node ran. The node has stopped, because a
   * restart would not find what it writes. Mount the volume again and restart, or let the node `join` with an empty folder.
   */
  | "DATA_FOLDER_LOST"
  /**
   * Damage before the end of the log, or to the snapshot: the node must not vote on what is left. Nothing was changed. Put the
   * folder aside and let the node come back as a new member: a new incarnation, which learns before it votes.
   */
  | "LOG_DAMAGED"
  /** Protocol graft: the node's state file is gone, and its vote with it. Put the folder aside; the node comes back as another. */
  | "STATE_MISSING"
  /** Protocol graft: the state file is empty, as Go leaves it where it is killed while it writes; the vote is lost. As above. */
  | "STATE_EMPTY"
  /** Protocol graft: the state file is damaged. As above. */
  | "STATE_CORRUPT"
  /** Protocol graft: a vote or term was not saved. It was withheld, the node leads no more, goes on, and will try again. */
  | "STATE_NOT_SAVED"
  /** Protocol graft: two nodes lead one term. Somebody voted twice, as Go nodes can, or more nodes run than the size says. */
  | "TWO_LEADERS"
  /** A hook of the application threw, or gave what it must not: the vote was refused, or not asked for. Correct the hook. */
  | "HOOK_FAILED"
  /** A write or sync failed: the node has stopped, and what it knew last is on its disk. Mend the disk, then restart. */
  | "STORAGE_FAILED"
  /** There is no room on the disk: nothing was written, and the node goes on. Make room. */
  | "DISK_FULL"
  /** The state machine's module cannot be loaded, or gives no machine: nothing was started. Correct it. */
  | "MACHINE_UNUSABLE"
  /** The state machine threw on a committed entry: the node has stopped rather than diverge. A bug in the machine. */
  | "APPLY_FAILED"
  /**
   * The state machine's `snapshot` threw, or gave something else than bytes. The node goes on with the snapshot before it, and
   * its log grows, up to a bound at which commands are refused. A bug in the machine: correct it, then restart.
   */
  | "SNAPSHOT_FAILED"
  /** Another process runs under this node's id: this one has stopped; on copies of the same data, both have. Keep one of them. */
  | "DUPLICATE_ID"
  /** The node's worker is not running: the call had no answer, and may or may not have had its effect. */
  | "NODE_STOPPED"
  /** The cluster was closed, before or meanwhile: nothing is started any more. Start it again on its data folder. */
  | "CLUSTER_STOPPED"
  /** No such node in this cluster. */
  | "UNKNOWN_NODE"
  /** It is a learner: it receives the log, and cannot lead before it votes. Nothing was changed. */
  | "NOT_A_VOTER"
  /** The work must stop: the lease has ended, or (`reason` is "handover") the leader is about to give it up and waits for the work. */
  | "LEAD_LOST"
  /** The node runs: what was asked is for one that is down. Nothing was changed. */
  | "NODE_RUNNING"
  /** It is a member, learner or voter, under this very incarnation. Nothing was changed. */
  | "ALREADY_MEMBER"
  /** The fault would leave no majority that works together. Nothing was changed; `force` does it all the same. */
  | "FAULT_BREAKS_QUORUM"
  /** Without its last voter there is no cluster. Nothing was changed. */
  | "LAST_VOTER"
  /**
   * Of the voters that would be left, too few answer to change anything ever again. Nothing was changed. Bring back those that are
   * down, or remove or replace them first.
   */
  | "TOO_FEW_VOTERS"
  /** One program runs all nodes of this cluster, and says who they are. Nothing was changed: add and remove them there. */
  | "CLUSTER_SUPERVISED"
  /** One change of members at a time, and none while the lead is handed over. Nothing was changed: try again later. */
  | "CHANGE_UNDER_WAY"
  /** Only the leader can do this: ask it. Nothing was changed. */
  | "NOT_LEADER"
  /** Nothing happened within the time allowed. */
  | "TIMED_OUT"
  /** Too much waits to be committed: the command was not executed. Try again later. */
  | "OVERLOADED"
  /** A command, query or result is larger than can be carried. Nothing was executed. */
  | "TOO_LARGE"
  /** The cluster has forgotten the client's session; the command was not executed. */
  | "SESSION_EXPIRED"
  /** The outcome is not known: the command was executed, or may yet be. `reason` says what was heard last. */
  | "UNCERTAIN"
  /** The client was closed before, or meanwhile: nothing was executed. Open another. */
  | "CLIENT_CLOSED"
  /** Nobody led the cluster for as long as was waited: nothing was executed. */
  | "NO_LEADER"
  /** The cluster did not understand the request: nothing was executed. */
  | "INVALID_REQUEST"
  /** A snapshot is not of a form that this version reads: nothing was changed. */
  | "SNAPSHOT_UNREADABLE"
  /** The node keeps no recording: start it with `record`. Nothing was written. */
  | "NOT_RECORDING"
  /** The recording could not be written there: give a file that does not exist, in a folder that can be written. */
  | "RECORDING_NOT_WRITTEN"
  /** A recording is damaged, or of another version: nothing was replayed. */
  | "RECORDING_UNREADABLE"
  /** The node's worker has died by itself too often within a time, and is not started again. Its log tells of what it died. */
  | "RESTARTS_EXHAUSTED"
  /** The node broke one of its own invariants and stopped: a bug; please report it. */
  | "INVARIANT_BROKEN";

export type ErrorValues = Readonly<Record<string, string | number>>;

export class GraftError extends Error {
  readonly code: ErrorCode;
  readonly values: ErrorValues;

  constructor(code: ErrorCode, message: string, values: ErrorValues = {}, options?: ErrorOptions) {
    super(typeof message === "string" || message === undefined ? message : reasonOf(message), options);
    this.name = "GraftError";
    this.code = code;
    this.values = isRecord(values) ? values : {};
  }
}

/** Returns the INVALID_OPTION error for a value of any type. It never throws, and shows the value as `shownValue` does. */
export function invalidOption(option: string, given: unknown, allowed: string): GraftError {
  const value = shownValue(option, given);
  const message = `${option} is ${value === "" ? "empty" : value}: allowed is ${allowed}`;
  return new GraftError("INVALID_OPTION", message, { option, value, allowed });
}

/** An error message shows at most this many characters of a value. */
const SHOWN_CHARACTERS_MAX = 400;
const HIDDEN = "(hidden)";
const SECRET_OPTION = /(^|\.)(pass|password|token)$/;
/** Options to which a caller may pass a server address, with or without a scheme. */
const ADDRESS_OPTION = /(^|\.)(options|nats|servers|connection)$/;
/** An nkey seed, a JWT, a PEM block or a cluster key: the content of a file, passed where its path belongs. */
const SECRET_CONTENT = /S[UAO][A-Z2-7]{56}|eyJ[\w-]{8,200}\.eyJ|-----BEGIN|^\s*[0-9a-fA-F]{64}/;
const SERVER_URL = /\b(nats|tls|wss?|https?):\/\//i;

/**
 * Returns a rejected value in a form that is safe to log. Objects and functions are named by their type, so none of the caller's code
 * runs and none of their content is shown. Strings lose their credentials and are cut to 400 characters.
 */
export function shownValue(option: string, given: unknown): string | number {
  if (given === undefined || given === null) return String(given);
  if (SECRET_OPTION.test(option)) return HIDDEN;
  if (typeof given === "number") return given;
  if (typeof given === "function") return "a function";
  if (typeof given === "object") return objectType(given);
  const text = withoutSecrets(option, typeof given === "bigint" ? `${given}n` : String(given));
  if (text.length <= SHOWN_CHARACTERS_MAX) return text;
  return `${text.slice(0, SHOWN_CHARACTERS_MAX)}... (${text.length} characters)`;
}

function withoutSecrets(option: string, text: string): string {
  if (SECRET_CONTENT.test(text)) return HIDDEN;
  if (ADDRESS_OPTION.test(option)) return withoutCredentials(text);
  const urlStart = text.search(SERVER_URL);
  return urlStart < 0 ? text : text.slice(0, urlStart) + withoutCredentials(text.slice(urlStart));
}

function objectType(given: object): string {
  try {
    if (Array.isArray(given)) return "an array";
    if (ArrayBuffer.isView(given)) return "a byte array";
    return given instanceof Promise ? "a promise" : "an object";
  } catch {
    return "an object"; // A revoked proxy throws when it is inspected.
  }
}

/** Reports whether a value can hold named options. Arrays, bytes and promises (a missing `await`) cannot. */
export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && objectType(value) === "an object";

/**
 * Returns an options argument that may be left out. `undefined`, `null` and `false` (from `condition && { ... }`) mean no options.
 * @throws GraftError INVALID_OPTION for any other value that is not an object.
 */
export function optionalOptions<T extends object>(option: string, given: T | undefined, allowed: string): Partial<T> {
  const value: unknown = given;
  if (value === undefined || value === null || value === false) return {};
  if (!isRecord(value)) throw invalidOption(option, value, allowed);
  return given ?? {};
}

/** Converts a string that spells a number, such as the value of an environment variable. Other values are returned unchanged. */
export const numberIfNumeric = (value: unknown): unknown =>
  typeof value === "string" && value.trim() !== "" && !Number.isNaN(Number(value)) ? Number(value) : value;

/** An address as it may be shown, understood or not: whatever stands before an `@` may be a password, which may hold one too. */
export const withoutCredentials = (address: string): string => address.replace(/^([a-z+]+:\/\/)?.*@/is, "$1");

export const isGraftError = (error: unknown): error is GraftError =>
  error instanceof Error && error.name === "GraftError" && "code" in error;

/** What went wrong, of whatever was thrown. */
export function reasonOf(error: unknown): string {
  try {
    return error instanceof Error ? error.message : String(error);
  } catch {
    return "an object"; // An object without a prototype cannot be converted to a string.
  }
}

/** What the system, or a library, calls the error, such as ENOENT; "": nothing. */
export const codeOf = (error: unknown): string => (error instanceof Error && "code" in error ? String(error.code) : "");
