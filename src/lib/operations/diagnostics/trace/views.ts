/** What the dashboard sees of a node. All views are small, bounded, plain values. */
import type { RoleName } from "../../../raft/core/effect.ts";
import type { Body } from "../../../raft/core/message.ts";
import type { Index, NodeId, Term } from "../../../raft/core/types.ts";

/** The core's state at one moment. Unlike a report, it may show a term and a vote that are not durable yet. */
export interface NodeView {
  readonly role: RoleName;
  readonly term: Term;
  readonly votedFor: NodeId | null;
  readonly leader: NodeId | null;
  /** The voters that have granted this node's current request for votes or pre-votes, or that elected it. */
  readonly votes: readonly NodeId[];
  readonly connected: boolean;
  readonly isVoter: boolean;
  /** The time until the election timer fires, or null if the timer is not running. */
  readonly timerMs: number | null;
  /** The time until the leader's lease ends, or null if the node holds no lease. */
  readonly leaseMs: number | null;
  /** The duration of a whole lease. */
  readonly fullLeaseMs: number;
  /** The entries up to this index exist only in the snapshot. */
  readonly base: Index;
  readonly last: Index;
  readonly commit: Index;
  readonly applied: Index;
  /** The latest terms in the log, oldest first, each with the index of its first entry. */
  readonly terms: readonly (readonly [first: Index, term: Term])[];
}

export type EntryKind =
  | "noOp"
  | "members"
  | "session"
  | "put"
  | "delete"
  | "lease"
  | "acquire"
  | "release"
  | "expiry"
  | "command";

export interface EntryView {
  readonly index: Index;
  readonly term: Term;
  readonly kind: EntryKind;
  /** The key, lock or client that the entry concerns, or "". */
  readonly name: string;
}

/** The beginning of a value, and whether the value goes on after it. A value that is not UTF-8 has no text. */
export type ValuePreview = { readonly text: string; readonly isCut: boolean } | { readonly text: null };

export type KeyView = ValuePreview & {
  readonly key: string;
  readonly bytes: number;
  readonly revision: number;
};

export interface LockView {
  readonly kind: "lock" | "election" | "once";
  readonly name: string;
  readonly holders: readonly { readonly client: string; readonly token: number }[];
  readonly waiters: readonly string[];
  readonly holderCount: number;
  readonly waiterCount: number;
}

export interface LeaseView {
  readonly client: string;
  readonly ttlMs: number;
  /** Only the leader knows this time. It is null on other nodes. */
  readonly leftMs: number | null;
}

export interface NamespaceView {
  readonly name: string;
  readonly bytes: number;
  /** 0 means no limit. */
  readonly quotaBytes: number;
  /** The names of all namespaces. */
  readonly all: readonly string[];
}

/** The first keys, locks and leases of one namespace of the built-in store. */
export interface StoreView {
  /** Absent if `default` is the only namespace. */
  readonly namespace?: NamespaceView;
  readonly keyCount: number;
  readonly keys: readonly KeyView[];
  readonly locks: readonly LockView[];
  readonly leases: readonly LeaseView[];
  /** True if there are more locks or leases than the view holds. */
  readonly hasMore: boolean;
}

export interface Viewer {
  view(): NodeView;
  /** Returns the last entries of the log. */
  entries(): EntryView[];
  /**
   * Lists only the keys that begin with `prefix`, and more of the value of the key that equals it. The locks that begin
   * with it come first, and so do their clients' leases. In place of a missing namespace, it shows `default`.
   */
  store(prefix: string, namespace?: string): StoreView;
}

export type MessageKind = Body["type"];

/** What the page shows of a Raft message. */
export interface MessageView {
  readonly kind: MessageKind;
  readonly from: string;
  /** Null for a broadcast. */
  readonly to: string | null;
  /** For a pre-vote, this is the term that the candidate would campaign in. */
  readonly term: number;
  /** The log index that the message is about, or the round of a heartbeat. */
  readonly index: number;
  /** The number of entries in an AppendEntries. */
  readonly count?: number;
  /** Whether a response grants or refuses its request. */
  readonly ok?: boolean;
}

/** One moment of one node. */
export interface TraceRecord {
  readonly atMs: number;
  readonly node: string;
  /** The node's state after this moment. */
  readonly view?: NodeView;
  readonly sent?: MessageView;
  readonly received?: MessageView;
  /** The node does not run from this moment until its next record. */
  readonly status?: "starting" | "down" | "removed";
  /** The record changes more than timers and indexes. Such records are never sampled away. */
  readonly isKey?: true;
}
