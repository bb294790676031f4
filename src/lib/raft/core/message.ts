/**
 * The messages between servers: the RPCs of Figure 2 and of thesis 3.10 and 9.6. Each request and each response is a
 * message of its own.
 *
 * A message is a plain value. `from` names one member, and `term` is that member's current term at the time of sending.
 * Requests may be repeated, and responses may be duplicated or late, so each response carries enough to identify its
 * request.
 */
import type { Entry } from "./entry.ts";
import type { Configuration, Index, LogPosition, Member, NodeId, Preferences, Term } from "./types.ts";

export interface Envelope {
  readonly from: Member;
  /** The receiver, or null for a broadcast. */
  readonly to: NodeId | null;
  readonly term: Term;
  /** The feature level that a receiver must understand, or else drop the message. Absent means level 1. */
  readonly featureLevel?: number;
}

/**
 * Asks "would you vote for me in `nextTerm`?" The request changes neither the receiver's term nor its vote (thesis
 * 9.6).
 */
export interface PreVoteRequest {
  readonly type: "preVoteRequest";
  readonly nextTerm: Term;
  readonly last: LogPosition;
  /** The sender has a hint that its leader is gone. A receiver without that hint may probe the leader itself. */
  readonly isHinted: boolean;
  /** A random number for this attempt. Of two simultaneous pre-candidates, the one with the smaller number yields. */
  readonly tiebreaker: number;
}

export interface PreVoteResponse {
  readonly type: "preVoteResponse";
  /** Copied from the request, so that a response to an earlier PreVote is ignored. */
  readonly nextTerm: Term;
  readonly granted: boolean;
}

export interface VoteRequest {
  readonly type: "voteRequest";
  readonly last: LogPosition;
  /** The leader itself asked for this election, so voters need not protect that leader (thesis 4.2.3). */
  readonly transfer: boolean;
}

/** A vote for the receiver, in the term of the envelope. */
export interface VoteResponse {
  readonly type: "voteResponse";
  readonly granted: boolean;
  /** The voter acknowledged some leader less than one lease duration ago, so a lease may still be running. */
  readonly early: boolean;
  /**
   * The voter led the previous term, and no lease of that term or an earlier one is running
   * (`extensions/lease-waiver.ts`).
   */
  readonly waivesLease?: true;
  /** The incarnation that has been granted the vote. Absent in a refusal. */
  readonly candidate?: string;
}

/**
 * Announces that the leader of `term` is alive. A heartbeat carries no `prev`, so it verifies nothing about the log.
 */
export interface Heartbeat {
  readonly type: "heartbeat";
  /** Increases within the term and is never reused, so a replayed acknowledgement proves nothing new. */
  readonly round: number;
  /** The leader's commit index. The follower adopts it only up to its own `verifiedIndex`. */
  readonly commitIndex: Index;
  /** The voter that should campaign first if this leader fails. Absent if the leader has no preference. */
  readonly successor?: NodeId;
  /** The NATS server's name for the leader's connection. Absent if the leader does not know it. */
  readonly connection?: string;
  /** The leader's disk is full, so no entry will show a follower whether its own is (`driver/disk-space.ts`). */
  readonly isDiskFull?: true;
}

export interface HeartbeatAck {
  readonly type: "heartbeatAck";
  /** The round of the heartbeat, or 0 in a response to an older term. */
  readonly round: number;
  /** The highest index that an AppendEntries of this term has matched, or 0 in a response to an older term. */
  readonly verifiedIndex: Index;
  /** The durable part of `verifiedIndex`. It makes up for a lost AppendAck. */
  readonly matchIndex: Index;
  /** How strongly this server is preferred as the leader: a whole number from 0. */
  readonly priority: number;
  readonly status?: FollowerStatus;
}

/** What a follower reports about itself with each heartbeat acknowledgement. */
export interface FollowerStatus extends Preferences {
  readonly appliedIndex: Index;
  /** The follower's state machine is so far behind that it could not serve clients soon (`extensions/apply-lag.ts`). */
  readonly isReplaying: boolean;
  /** How long a sync takes on the follower, in whole ms (`extensions/sync-time.ts`). Absent means 0. */
  readonly syncMs?: number;
  /** The follower can store no entries for lack of space (`extensions/full-disks.ts`). */
  readonly isDiskFull?: true;
}

/** The AppendEntries RPC of Figure 2. `entries` follow `prev` without a gap. */
export interface AppendEntries {
  readonly type: "appendEntries";
  readonly prev: LogPosition;
  readonly entries: readonly Entry[];
  readonly commitIndex: Index;
}

/** The follower's log is durable and equal to the leader's up to `matchIndex`. */
export interface AppendAck {
  readonly type: "appendAck";
  readonly matchIndex: Index;
}

/**
 * The follower's log does not contain `prev`. `hint` is the last position that may still match, which lets the leader
 * skip whole terms (§5.3, "the protocol can be optimized").
 */
export interface AppendRefusal {
  readonly type: "appendRefusal";
  readonly prevIndex: Index;
  readonly hint: LogPosition;
}

/**
 * One chunk of a snapshot, for a follower that needs entries that the leader has compacted (§7). The follower's send
 * window limits the chunks in flight, so that a snapshot starves neither heartbeats nor other followers.
 */
export interface InstallSnapshot {
  readonly type: "installSnapshot";
  /** The last entry that the snapshot covers. It identifies the snapshot within the term. */
  readonly last: LogPosition;
  /** The configuration in effect at `last`. */
  readonly configuration: Configuration;
  readonly totalBytes: number;
  readonly offset: number;
  /** Empty only if the whole snapshot is empty. */
  readonly data: Uint8Array;
}

/**
 * `offset` is the number of bytes that the follower has stored, and so where the leader should continue. `installed`
 * means that everything up to `lastIndex` is durable on the follower.
 */
export interface SnapshotAck {
  readonly type: "snapshotAck";
  readonly lastIndex: Index;
  readonly offset: number;
  readonly installed: boolean;
}

/** A follower asks which index it must apply before it may serve a linearizable read (thesis 6.4). */
export interface ReadIndexRequest {
  readonly type: "readIndexRequest";
  readonly requestId: number;
}

export interface ReadIndexResponse {
  readonly type: "readIndexResponse";
  readonly requestId: number;
  readonly index: Index;
}

/** Tells the target of a leadership transfer to campaign at once (thesis 3.10). */
export interface TimeoutNow {
  readonly type: "timeoutNow";
}

export type Body =
  | PreVoteRequest
  | PreVoteResponse
  | VoteRequest
  | VoteResponse
  | Heartbeat
  | HeartbeatAck
  | AppendEntries
  | AppendAck
  | AppendRefusal
  | InstallSnapshot
  | SnapshotAck
  | ReadIndexRequest
  | ReadIndexResponse
  | TimeoutNow;

export interface Message extends Envelope {
  readonly body: Body;
}
