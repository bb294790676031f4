/**
 * What a replay file holds about each scenario. The page imports this file too, so it uses neither Node's types nor
 * the DOM's. Times are virtual times, moved by a few microseconds so that no two events have the same time.
 */

import type {
  EntryView,
  MessageKind,
  MessageView,
  TraceRecord,
} from "../../../lib/operations/diagnostics/trace/views.ts";
import type { LogPosition } from "../../../lib/raft/core/types.ts";
import type { FaultMark, InBothLanguages } from "../protocol.ts";

export interface ScenarioReplay {
  /** The name of the scenario's file without its extension. It selects the replay in the page's address. */
  readonly name: string;
  readonly title: InBothLanguages;
  readonly electionTimeoutMaxMs: number;
  /** There is at least one step. */
  readonly steps: readonly ReplayStep[];
  /** Each change of a node's state, in the order of time. */
  readonly records: readonly TraceRecord[];
  readonly entries: readonly ShownEntry[];
  /** Each change of a node's keys or of its snapshot, in the order of time. */
  readonly states: readonly AppliedState[];
  readonly transits: readonly Transit[];
  readonly faults: readonly FaultMark[];
  readonly requests: readonly SentRequest[];
  /** The members under the first leader, and after each change. */
  readonly memberships: readonly Membership[];
  /** Why the scenario failed, or null if it passed. */
  readonly failure: InBothLanguages | null;
  /** True if the run had too many events, so that the replay ends before the scenario does. */
  readonly isCutShort: boolean;
}

/** The keys that a node's state machine holds. */
export interface ShownKeys {
  readonly count: number;
  /** The few keys that were written last, beginning with the latest. Long keys and values are shortened. */
  readonly newest: readonly { readonly key: string; readonly value: string }[];
}

/** What a node has made of its log, from `atMs` on. */
export interface AppliedState {
  readonly atMs: number;
  readonly node: string;
  /** Null while the node is down. */
  readonly keys: ShownKeys | null;
  /** The last entry that the node's latest snapshot covers, or null if it has no snapshot. */
  readonly snapshot: LogPosition | null;
}

/** The members of a configuration. `outgoing` holds the old voters of a joint one, and is empty otherwise. */
export interface MemberIds {
  readonly voters: readonly string[];
  readonly outgoing: readonly string[];
  readonly learners: readonly string[];
}

/** The latest configuration in the leader's log from `atMs` on, and the nodes whose removal is committed. */
export interface Membership extends MemberIds {
  readonly atMs: number;
  readonly removed: readonly string[];
}

/**
 * What a configuration changes. `node` is the one that becomes a learner or a voter, or is removed. A `check` repeats
 * the configuration before a removal, and `settings` changes only the lease or the feature level.
 */
export interface ConfigurationChange {
  readonly type: "learner" | "joint" | "voter" | "removed" | "check" | "settings";
  readonly node?: string;
}

/** An entry of a log, with what only a replay knows about it. */
export interface ShownEntry extends EntryView {
  /** The beginning of the value of a put. */
  readonly value?: string;
  readonly configuration?: MemberIds & { readonly change: ConfigurationChange };
}

/** What happened from one caption to the next. */
export interface ReplayStep {
  /** Null if the scenario has no comment before this step's statements. */
  readonly caption: InBothLanguages | null;
  readonly fromMs: number;
  readonly untilMs: number;
}

/** The end of a transit that is not a node. */
export const CLIENT_END = "(client)";

/** A Raft message, or a client's request. The answer to a request has `ok`. */
export interface TransitMessage extends Omit<MessageView, "kind" | "to"> {
  readonly kind: MessageKind | "client";
  readonly to: string;
  readonly request?: ShownRequest;
  /** The arguments or results of a Raft message, under their names in the paper. */
  readonly fields?: MessageFields;
}

export type MessageFields = Readonly<Record<string, string | number | boolean>>;

export type DecisionReason =
  | "upToDate"
  | "olderLastTerm"
  | "shorterLog"
  | "staleTerm"
  | "votedForOther"
  | "hasLeader"
  | "protectsLeader"
  | "tieBreak"
  | "lostDisk"
  | "matches"
  | "overwrites"
  | "missingEntry"
  | "otherEntry"
  | "unverifiedCommit";

/** Why a node has handled a request as it did, and what it has compared. */
export interface Decision {
  readonly reason: DecisionReason;
  /** The ids of the request's sender and receiver. */
  readonly sender: string;
  readonly receiver: string;
  /** The receiver's term, its vote in that term, its commit index, and the end of its log. */
  readonly term: number;
  readonly votedFor: string | null;
  readonly commit: number;
  readonly own: LogPosition;
  /** The end of a candidate's log, or the entry that precedes the entries of an AppendEntries. */
  readonly offered: LogPosition;
  /** The first entry that an AppendEntries has deleted from the receiver's log. */
  readonly deleted?: LogPosition;
}

/** The way of one message to one receiver. */
export interface Transit {
  readonly message: TransitMessage;
  readonly sentMs: number;
  readonly heldMs?: number;
  /** When the scenario delivered or dropped the held message. */
  readonly releasedMs?: number;
  /** Absent if the message was lost, or is held until the end. */
  readonly arrivedMs?: number;
  /** True if the receiver's state changed in more than its timer, or if the receiver answered with entries. */
  readonly hasEffect?: boolean;
  /** A request that has arrived and its response have the same decision. */
  readonly decision?: Decision;
}

export interface ShownRequest {
  readonly type: "write" | "read" | "staleRead" | "add" | "remove" | "replace";
  /** The key and the value of a write, such as `x = 1`, the key of a read, or the id of a member. */
  readonly text: string;
}

export interface SentRequest extends ShownRequest {
  /** The node that the client asks. Null means whichever node leads. */
  readonly node: string | null;
  readonly sentMs: number;
  readonly answer?: {
    readonly atMs: number;
    readonly type: "done" | "refused" | "unknown";
    /** What a read has returned, which is null for an absent key. */
    readonly value?: string | null;
  };
}

/** The id of the element that holds the list of replays as JSON. */
export const REPLAYS_ELEMENT = "replays";
