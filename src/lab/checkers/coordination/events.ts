/**
 * What clients report to the coordination checkers. Events are plain JSON, so they can come from other processes and
 * in any order. `atMs` is real time on one clock that all reporters share.
 *
 * A claim is one attempt to hold a lock, a slot in a semaphore, a leadership or the work of `once`. Its id is unique
 * in a run, and it is granted at most once. Each value is put to a key by only one call.
 */

export interface ClaimRequested {
  readonly type: "requested";
  readonly atMs: number;
  readonly claim: string;
  readonly client: string;
  /** Locks, elections and `once` need different names here. */
  readonly lock: string;
  /** The further locks of a claim on several names. */
  readonly otherLocks?: readonly string[];
  /** The most holders that the claim tolerates, itself included. Default: 1. A shared claim has the highest limit. */
  readonly limit?: number;
  /** True for a client with `releaseOnDisconnect`, which is not promised exclusion in real time. */
  readonly isFencedOnly?: boolean;
}

/** These claims were waiting in this order at some time before `atMs`, and have kept their places since. */
export interface QueueSeen {
  readonly type: "queue";
  readonly atMs: number;
  readonly claims: readonly string[];
}

/** The work has started. */
export interface ClaimGranted {
  readonly type: "granted";
  readonly atMs: number;
  readonly claim: string;
  readonly token: number;
}

/** The work has returned, or was told that the claim is lost. Only the earliest such event of a claim counts. */
export interface ClaimEnded {
  readonly type: "ended";
  readonly atMs: number;
  readonly claim: string;
}

/**
 * The call has reported success, which promises that the claim held from its grant to its end, even through a pause.
 */
interface ClaimConfirmed {
  readonly type: "confirmed";
  readonly atMs: number;
  readonly claim: string;
}

/** The cluster had ended the claim by `atMs`. For example, it refused a fenced write with LOCK_LOST. */
export interface ClaimRevoked {
  readonly type: "revoked";
  readonly atMs: number;
  readonly claim: string;
}

/** A write through the claim's own `kv` took effect at `revision`. */
export interface FencedWrite {
  readonly type: "fenced-write";
  readonly atMs: number;
  readonly claim: string;
  readonly revision: number;
}

/**
 * Stamp `paused` before the process stops, and `resumed` after it runs again. A killed client's name is not used again.
 */
export interface ClientFault {
  readonly type: "paused" | "resumed" | "killed";
  readonly atMs: number;
  readonly client: string;
}

/** A client is about to call `put`. */
export interface PutCalled {
  readonly type: "put";
  readonly atMs: number;
  readonly key: string;
  readonly value: string;
  readonly ttlMs?: number;
  readonly isEphemeral?: boolean;
  /** For an ephemeral key that is put through a claim's `kv`: that claim, which hangs on the same lease. */
  readonly claim?: string;
  /** If it is given, the puts of this client must be executed in the order of their events. */
  readonly client?: string;
}

export interface SeenChange {
  readonly key: string;
  readonly revision: number;
  /** null for a delete. */
  readonly value: string | null;
  /** True if the key was deleted because its TTL or its lease ran out. */
  readonly isExpired?: boolean;
}

/** These changes took effect. For example, a write was acknowledged. */
export interface Written {
  readonly type: "written";
  readonly atMs: number;
  readonly changes: readonly SeenChange[];
}

/** A watch has yielded a batch. A watch that resumes from a cursor keeps the name of its watcher. */
export interface SeenBatch {
  readonly type: "reset" | "changes";
  readonly atMs: number;
  readonly watcher: string;
  readonly prefix: string;
  /** The entries of a reset, or the changes. */
  readonly changes: readonly SeenChange[];
  /** The revision up to which the watcher is now informed, if it is known. */
  readonly revision?: number;
}

/** A client is about to call `increment`. No other call of the run has the same amount. */
export interface IncrementCalled {
  readonly type: "increment";
  readonly atMs: number;
  readonly key: string;
  readonly by: number;
}

/** A call of `increment` has ended with a known outcome. */
export interface IncrementEnded extends Omit<IncrementCalled, "type"> {
  readonly type: "incremented";
  readonly calledMs: number;
  /** null if the call was refused. */
  readonly sum: number | null;
}

/**
 * A client has filled a prefix of its own from `calledMs` on, called `deletePrefix` and then
 * `put`, and read what is left.
 */
export interface PrefixDeleted {
  readonly type: "prefix-deleted";
  readonly atMs: number;
  readonly calledMs: number;
  readonly prefix: string;
  /** The count that the call returned, or how it failed. */
  readonly outcome: number | "refused" | "uncertain";
  /** The number of keys before the call and after it, without the key of the later put. */
  readonly before: number;
  readonly left: number;
  readonly hasLaterKey: boolean;
}

/** The work of `once` has returned without an error. */
export interface WorkFinished {
  readonly type: "finished";
  readonly atMs: number;
  readonly claim: string;
}

/** A call of `once` has returned. */
export interface OnceReturned {
  readonly type: "once";
  readonly atMs: number;
  readonly claim: string;
  readonly ran: boolean;
  readonly keepMs: number;
}

/** The folders of all nodes were copied at `fromMs`, and put back at `atMs`. Report no `written` event of that time. */
export interface RolledBack {
  readonly type: "rolled-back";
  readonly atMs: number;
  readonly fromMs: number;
}

/** The deletion of the clients' namespace has begun. Report next that all its keys were deleted at `revision`. */
export interface NamespaceDeleted {
  readonly type: "namespace-deleted";
  readonly atMs: number;
  readonly revision: number;
}

export type CoordinationEvent =
  | NamespaceDeleted
  | RolledBack
  | WorkFinished
  | OnceReturned
  | ClaimRequested
  | QueueSeen
  | ClaimGranted
  | ClaimEnded
  | ClaimConfirmed
  | ClaimRevoked
  | FencedWrite
  | ClientFault
  | PutCalled
  | IncrementCalled
  | IncrementEnded
  | PrefixDeleted
  | Written
  | SeenBatch;

/** Groups items by a key, and keeps their order. */
export function groupedBy<Item>(items: Iterable<Item>, keyOf: (item: Item) => string): Map<string, Item[]> {
  const groups = new Map<string, Item[]>();
  for (const item of items) {
    const group = groups.get(keyOf(item));
    if (group === undefined) groups.set(keyOf(item), [item]);
    else group.push(item);
  }
  return groups;
}

export function applyChanges(entries: Map<string, SeenChange>, changes: readonly SeenChange[]): void {
  for (const change of changes)
    if (change.value === null) entries.delete(change.key);
    else entries.set(change.key, change);
}
