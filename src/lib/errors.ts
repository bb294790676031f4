/** Defines GraftError and its codes, with the functions that build and recognize the common errors. */
import { numberIfNumeric, SHOWN_CHARACTERS_MAX, shownValue, typeName } from "./given-value.ts";
import { isError, orElse, propertyOf } from "./thrown-value.ts";

/**
 * The codes of operating errors: failures that can happen without a bug. The codes are stable, so programs can test for
 * them. Each comment below gives the cause and the remedy.
 */
export type ErrorCode =
  /** An option or argument has an invalid value. Nothing was started. Correct the value that the message names. */
  | "INVALID_OPTION"
  /** No NATS server responded at the address. Start a server, or correct the address. */
  | "NATS_UNREACHABLE"
  /**
   * The NATS server refused the credentials, or a permission is missing. Correct the credentials or the server's
   * permissions.
   */
  | "NATS_REFUSED"
  /**
   * The connection to NATS was lost, which says nothing about the other nodes. The node is a follower and does not
   * campaign until it has reconnected. Check the NATS server and the network.
   */
  | "NATS_LOST"
  /**
   * The connection that the application passed in is permanently closed, so the node has stopped, or the client's calls
   * fail. Create the connection with `maxReconnectAttempts: -1`, and start the node or the client again.
   */
  | "NATS_CLOSED"
  /**
   * The NATS server's size limit is below the largest message that a node must send. Raise the server's `max_payload`.
   */
  | "NATS_PAYLOAD_TOO_SMALL"
  /** There is no nats-server on PATH. Install it, or use the embedded broker. */
  | "NATS_SERVER_NOT_FOUND"
  /**
   * The nats-server process or the thread of the embedded broker did not start. Correct the problem in `values.reason`.
   */
  | "BROKER_FAILED"
  /**
   * The file of a worker thread is missing, because the program has bundled graft-ts. Leave the
   * package out of the bundle.
   */
  | "WORKER_NOT_FOUND"
  /** The data belongs to a cluster of another size. Nothing was changed. Start with that size. */
  | "CLUSTER_SIZE_DIFFERS"
  /**
   * The cluster already exists, and this node's data folder is new. Nothing was changed. If `values.reason` is
   * "dataLost" (a member has lost its data) or "notMember", start the node with `join`. If it is "supervised", add the
   * node in the program that runs the cluster.
   */
  | "CLUSTER_FULL"
  /**
   * The cluster has removed this node, or replaced it with another data folder, so the node has stopped. To add it
   * again, start it with `join` and an empty folder.
   */
  | "NODE_REMOVED"
  /** A cluster of this name already runs on these NATS servers. Nothing was started. Choose another name. */
  | "CLUSTER_EXISTS"
  /**
   * A restore or a rescue has replaced this node's cluster, so the node has stopped, and refuses its folder from now
   * on. Move the folder away, and let the node `join` with an empty one. If the other cluster was a stray copy, stop
   * it and delete `values.file`. If `values.reason` is `successorStarting`, the other cluster was only starting. Then
   * only this start has failed, and there is no such file.
   */
  | "CLUSTER_SUPERSEDED"
  /**
   * This node's cluster was made by a restore or a rescue, and the nodes in `values.nodes` still run the cluster
   * that it replaces. Nothing was started. Stop those nodes or lock them out. If this is a copy for a test,
   * restore it under another name. If `values.reason` is "secondRestore", those nodes were restored from the same
   * cluster as this folder, and the refusal is final: let the node `join` them with an empty folder.
   */
  | "OLD_CLUSTER_RUNNING"
  /** A restore needs an empty folder, and this one holds `values.file`. Nothing was changed. Use another folder. */
  | "DATA_FOLDER_NOT_EMPTY"
  /** The folder holds no member of a cluster, so there is nothing to rescue. Nothing was changed. Check the path. */
  | "NOTHING_TO_RESCUE"
  /**
   * A restore or a rescue (`values.command`) was interrupted in this folder. Nothing was
   * changed. Run that command again.
   */
  | "RESTORE_UNFINISHED"
  /** A running node has locked the data folder. Stop that node, or use another folder. */
  | "DATA_FOLDER_IN_USE"
  /**
   * The data folder belongs to another node or cluster. Nothing in it was changed. Use another folder, or correct the
   * id and cluster name.
   */
  | "DATA_FOLDER_OF_ANOTHER"
  /** The data folder cannot be read or written. Check its path and permissions. */
  | "DATA_FOLDER_UNREADABLE"
  /**
   * The data folder, or a file of its log, was deleted, replaced or unmounted while the node ran. The node has
   * stopped, because a restart would not find what it writes. Mount the volume again and restart. If the data is
   * gone, recover as from LOG_DAMAGED.
   */
  | "DATA_FOLDER_LOST"
  /**
   * The snapshot, or the log before its end, is damaged, and the node must not vote with the remaining data. Nothing
   * was changed. If the other members can form a majority, move the folder aside and let the node `join`. Otherwise,
   * as in a cluster of one node, restore a backup or rescue another member.
   */
  | "LOG_DAMAGED"
  /**
   * Protocol graft: the state file is missing, so the node's vote is lost. Move the folder aside; the node then starts
   * as a new node.
   */
  | "STATE_MISSING"
  /**
   * Protocol graft: the state file is empty, which happens when a Go node is killed during a write. The vote is lost.
   * Move the folder aside; the node then starts as a new node.
   */
  | "STATE_EMPTY"
  /** Protocol graft: the state file is damaged. Move the folder aside; the node then starts as a new node. */
  | "STATE_CORRUPT"
  /**
   * Protocol graft: a vote or term could not be saved. The node withheld it and stepped down, but keeps running and
   * will retry. Check the disk.
   */
  | "STATE_NOT_SAVED"
  /**
   * Protocol graft: two nodes lead the same term. A node voted twice, as Go nodes can, or more nodes run than the
   * cluster size allows. Check the size, and replace the Go nodes.
   */
  | "TWO_LEADERS"
  /**
   * An application hook threw or returned an invalid value, so the node refused a vote or did not request one. Correct
   * the hook.
   */
  | "HOOK_FAILED"
  /**
   * A write or fsync failed, so the node has stopped. Its disk holds the last durable state. Repair the disk, then
   * restart.
   */
  | "STORAGE_FAILED"
  /** The disk is full. Nothing was written, and the node keeps running. Free some disk space. */
  | "DISK_FULL"
  /**
   * The state machine's module cannot be loaded, or does not provide a state machine. Nothing was started. Correct the
   * module or its path.
   */
  | "MACHINE_UNUSABLE"
  /**
   * A typed state machine rejected the call. Nothing was changed. `values.cause` is "threw" (the handler
   * did; `values.reason` holds its message), "invalidInput", "async", "notJson", "tooLarge" or "tooSlow".
   * Correct the input or the handler.
   */
  | "MACHINE_REJECTED"
  /**
   * `waitForSync` has found that the nodes in `values.nodes` hold different states at `values.index`. Make the
   * state machine deterministic.
   */
  | "STATE_DIVERGED"
  /**
   * `simulate` has found a failure, whose story is in the message. Pass `values.seed` as the
   * option `seed` to repeat it.
   */
  | "SIMULATION_FAILED"
  /**
   * The state machine threw on a committed entry, and the node has stopped rather than diverge. Fix the state machine,
   * then restart.
   */
  | "APPLY_FAILED"
  /**
   * The state machine's `snapshot` threw, or produced something other than bytes. The node keeps its previous snapshot,
   * and its log grows up to a limit at which commands are refused. Fix the state machine, then restart.
   */
  | "SNAPSHOT_FAILED"
  /**
   * Another process runs with this node's id, so this node has stopped. If both use copies of the same data, both have
   * stopped. Run only one of them.
   */
  | "DUPLICATE_ID"
  /**
   * The node is not running. The call got no response, and may or may not have taken effect. Restart the node, or use
   * another one.
   */
  | "NODE_STOPPED"
  /**
   * The cluster was closed before or during the call, and starts nothing any more. Start it again on its data folder.
   */
  | "CLUSTER_STOPPED"
  /** The cluster has no node with this id. Check the id against the list of members. */
  | "UNKNOWN_NODE"
  /**
   * The node is a learner, which receives the log but cannot lead. Nothing was changed. Wait until it is a voter, or
   * choose another node.
   */
  | "NOT_A_VOTER"
  /**
   * The lease has ended, or (`values.reason` is "handover") the leader is about to give it up and waits for the work.
   * Stop the work that depends on leadership.
   */
  | "LEAD_LOST"
  /**
   * The claim on a lock, an election or a `once` is over, and another client may hold it. A write that fails with this
   * code changed nothing. Stop the work that depends on the claim.
   */
  | "LOCK_LOST"
  /** The client's lease had ended, so nothing was changed. The next call takes a new lease. */
  | "LEASE_EXPIRED"
  /**
   * The value of the key `values.key` is not JSON, fails its schema, or is no counter. Nothing was changed. Correct the
   * value that `values.reason` describes.
   */
  | "INVALID_VALUE"
  /**
   * The request would exceed the limit `values.limit` of the built-in store. Nothing was changed. Look for a leak, use
   * less, or raise the limit with `graft limits set` in the namespace `values.namespace`. The limit `memory` means that
   * the memory alarm is raised: delete keys, or give the nodes more memory.
   */
  | "LIMIT_EXCEEDED"
  /**
   * The nodes in `values.nodes` have not announced that they support the request. Nothing was executed. Upgrade those
   * nodes, or bring them back if they do not answer.
   */
  | "FEATURE_NOT_ENABLED"
  /**
   * The namespace `values.namespace` does not exist, or is being deleted. Nothing was executed.
   * Check the name, or create it.
   */
  | "UNKNOWN_NAMESPACE"
  /**
   * The namespace `values.namespace` exists with other limits, or (`values.reason` is "deleting") is still being
   * deleted. Nothing was changed. Set its limits instead, or wait for the deletion.
   */
  | "NAMESPACE_EXISTS"
  /** The operation needs a stopped node, and this node is running. Nothing was changed. Stop the node first. */
  | "NODE_RUNNING"
  /** This incarnation is already a learner or a voter. Nothing was changed, and nothing needs to be done. */
  | "ALREADY_MEMBER"
  /** The fault would leave no working majority. Nothing was changed. Heal another fault first, or pass `force`. */
  | "FAULT_BREAKS_QUORUM"
  /** The change would remove the cluster's last voter. Nothing was changed. Add another voter first. */
  | "LAST_VOTER"
  /**
   * Too few of the remaining voters respond, so the cluster could never commit again. Nothing was changed. Restart the
   * voters that are down, or remove or replace them first.
   */
  | "TOO_FEW_VOTERS"
  /**
   * One program runs all nodes of this cluster and decides its members. Nothing was changed. Add and remove nodes in
   * that program.
   */
  | "CLUSTER_SUPERVISED"
  /** Another membership change or a leadership transfer is in progress. Nothing was changed. Try again later. */
  | "CHANGE_UNDER_WAY"
  /** Only the leader can do this. Nothing was changed. Send the request to the leader. */
  | "NOT_LEADER"
  /** The operation did not complete in time. Check that a majority is running and connected, or allow more time. */
  | "TIMED_OUT"
  /** Too many commands wait to be committed. The command was not executed. Try again later. */
  | "OVERLOADED"
  /** A command, query or result exceeds the size limit. Nothing was executed. Split the data into smaller requests. */
  | "TOO_LARGE"
  /** The cluster no longer knows the client's session. The command was not executed. Send it again in a new session. */
  | "SESSION_EXPIRED"
  /**
   * The outcome is unknown: the command may have been executed, or may still be. `values.reason` holds the last
   * failure. Read the state to find out, or repeat the command only if that is harmless.
   */
  | "UNCERTAIN"
  /**
   * The client was closed before or during the call. Nothing was executed, but the work of a `once` may have begun.
   * Open a new client.
   */
  | "CLIENT_CLOSED"
  /**
   * No leader answered for the whole wait. Nothing was executed. Check the cluster's name, that a majority is running,
   * and the routes between the NATS servers. Then try again.
   */
  | "NO_LEADER"
  /**
   * Only another cluster of this name answers: its id is `values.found`, and that of the client's cluster is
   * `values.expected`. Nothing was executed. Start the client's cluster on its own data. To use the other cluster
   * instead, restart the client.
   */
  | "WRONG_CLUSTER"
  /**
   * Two clusters of this name run on these NATS servers, and the caller has named neither. `values.clusterIds` has
   * their ids. Nothing was executed. Stop the stray one, or name the right one with `clusterId`.
   */
  | "AMBIGUOUS_CLUSTER"
  /**
   * The cluster did not understand the request. Nothing was executed. Correct the request; sending it again will not
   * help.
   */
  | "INVALID_REQUEST"
  /**
   * A snapshot has a format that this version cannot read. Nothing was changed. Use the version and state machine that
   * wrote it.
   */
  | "SNAPSHOT_UNREADABLE"
  /**
   * The backup `values.file` cannot be used. Nothing was changed. `values.reason` is "truncated", "altered", "foreign"
   * (it is not a backup), "newer" (a later version wrote it), or the message of the system. Use an intact copy and a
   * version that can read it.
   */
  | "BACKUP_UNREADABLE"
  /**
   * The backup `values.file` could not be written, and an older file of that name is unchanged.
   * `values.reason` is "otherFile" (the file exists and is not a backup) or the message of the system. Choose
   * another name, or free some disk space.
   */
  | "BACKUP_NOT_WRITTEN"
  /**
   * No node supplied a backup, and an older file of that name is unchanged. `values.reason` is "noAnswer", "noLeader",
   * "notPermitted" (log in as the operator), or "nodesFailed" (`values.details` holds the error of each node).
   */
  | "BACKUP_FAILED"
  /** The node keeps no recording. Nothing was written. Start the node with `record`. */
  | "NOT_RECORDING"
  /** The recording could not be written. Give the name of a file that does not exist yet, in a writable folder. */
  | "RECORDING_NOT_WRITTEN"
  /**
   * The recording is damaged, or has the format of a later version. Nothing was replayed. Use an intact copy and the
   * version that made it.
   */
  | "RECORDING_UNREADABLE"
  /**
   * The node's worker crashed too often in a short time, and is not restarted again. Find the cause in its log, then
   * start the node again.
   */
  | "RESTARTS_EXHAUSTED"
  /** The node violated one of its own invariants and stopped. This is a bug in graft-ts; please report it. */
  | "INVARIANT_BROKEN";

/** The details of an error, such as the option or node concerned. They fill the translated message for its code. */
export type ErrorValues = Readonly<Record<string, string | number>>;

/**
 * An operating error. Programs should test `code`, which is stable. The English `message` is for logs, and may change.
 *
 * @example
 * try {
 *   await node.propose(command);
 * } catch (error) {
 *   if (!(error instanceof GraftError)) throw error;
 *   console.error(error.code, error.values);
 * }
 */
export class GraftError extends Error {
  readonly code: ErrorCode;
  readonly values: ErrorValues;

  constructor(code: ErrorCode, message: string, values: ErrorValues = {}, options?: ErrorOptions) {
    super(typeof message === "string" || message === undefined ? message : reasonOf(message), options);
    this.name = "GraftError";
    this.code = code;
    this.values = isRecord(values) ? values : {};
  }

  /**
   * One process can load both the ESM and the CommonJS build, as `graft simulate --app` does, and each has this class.
   * @internal
   */
  static override [Symbol.hasInstance](value: unknown): boolean {
    // biome-ignore lint/complexity/noThisInStatic: a subclass inherits this method, and must recognize only its own instances.
    return super[Symbol.hasInstance](value) || (isBaseClass(this) && isGraftError(value));
  }
}

/**
 * This is outside the class, because esbuild renames a class whose body names it, and Node and pino print that name.
 */
const isBaseClass = (type: unknown): boolean => type === GraftError;

/**
 * Returns the INVALID_OPTION error for a value of any type. It never throws, and shows the value as `shownValue` does.
 *
 * @param allowed Completes the sentence "expected ...".
 * @param details Further entries for the error's `values`.
 */
export function invalidOption(option: string, given: unknown, allowed: string, details: ErrorValues = {}): GraftError {
  const value = shownValue(option, given);
  // Without quotes, the string "5000" would look like the number that is expected.
  const needsQuotes = typeof given === "string" && (numberIfNumeric(value) !== value || /^(true|false)$/.test(given));
  const shown = needsQuotes ? JSON.stringify(value) : value;
  const message = `Invalid ${option}: got ${shown === "" ? "an empty value" : shown}, expected ${allowed}.`;
  return new GraftError("INVALID_OPTION", message, { option, value, allowed, ...details });
}

/** `details` are further entries for the error's `values`. */
export function invalidValue(key: string, why: string, details: ErrorValues = {}, options?: ErrorOptions): GraftError {
  const reason = why.slice(0, SHOWN_CHARACTERS_MAX);
  return new GraftError(
    "INVALID_VALUE",
    `Invalid value for the key ${key}: ${reason}`,
    { key, reason, ...details },
    options,
  );
}

/** A client that gets no answer cannot tell these causes apart, so its NO_LEADER names all of them. */
export const NO_LEADER_CAUSES =
  "The cluster may be down or have another name, or a route between the NATS servers may be missing. Run graft status through each NATS server to tell which";

/** Reports whether a value can hold named options. Arrays, bytes and promises (a missing `await`) cannot. */
export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === "object" && value !== null && typeName(value) === "an object";

/**
 * Returns true if `error` is a GraftError. Like `instanceof`, it also recognizes one from another copy of this package.
 *
 * @example
 * try {
 *   await node.propose(command);
 * } catch (error) {
 *   if (!isGraftError(error) || error.code !== "OVERLOADED") throw error;
 *   // The command was not executed, so it is safe to propose it again.
 * }
 */
export const isGraftError = (error: unknown): error is GraftError =>
  isError(error) && propertyOf(error, "name") === "GraftError" && "code" in error;

/** Returns the message of any thrown value. */
export const reasonOf = (error: unknown): string =>
  orElse("an object", () => String(isError(error) ? error.message : error));

/**
 * A refusal states its reason first, as in "the disk is full, so the command was not executed: try again later". A
 * verdict or advice follows after "so", in a further sentence, or after a colon and one of these words.
 */
const AFTER_THE_REASON = /(?:, so |\. |: (?:try|register|send|wait|nothing|every) ).*/s;

/**
 * Returns why the last attempt of a call has failed, for the message of UNCERTAIN. That attempt's verdict and advice
 * are left out: an earlier attempt may have been executed, and a caller who tried again could execute the call twice.
 */
export const lastReasonOf = (error: unknown): string => reasonOf(error).replace(AFTER_THE_REASON, "");

/** Returns the code that the system or a library gave the error, such as ENOENT, or "" if there is none. */
export const codeOf = (error: unknown): string =>
  orElse("", () => (isError(error) && "code" in error ? String(error.code) : ""));

/** Returns an error whose whole message is `values.reason`. */
export const reasonError = (code: ErrorCode, reason: string, options?: ErrorOptions): GraftError =>
  new GraftError(code, reason, { reason }, options);

/** Wraps `cause`, whose message becomes `values.reason` and follows `what`. */
export function causedError(code: ErrorCode, what: string, cause: unknown, values: ErrorValues = {}): GraftError {
  const reason = reasonOf(cause);
  return new GraftError(code, `${what}: ${reason}`, { ...values, reason }, { cause });
}

export const clientClosed = (): GraftError => reasonError("CLIENT_CLOSED", "the client was closed");
