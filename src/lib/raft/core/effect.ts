/**
 * The effects that `step` returns: everything that the core needs its driver to do.
 *
 * The driver must keep this contract:
 * 1. Perform `send` at once.
 * 2. Write each `persist` to disk in the order of `writeId`. One fsync may cover several writes.
 * 3. Send the messages in `release` only after that fsync, and then deliver the event `persisted`.
 * 4. Perform `apply` in the order given, each entry once, and then deliver the event `applied`.
 */
import type { Entry } from "./entry.ts";
import type { InstallSnapshot, Message } from "./message.ts";
import type { HardState, Index, LogPosition, NodeId, SnapshotMeta, Term } from "./types.ts";

/** The reason for a change of role, term or leader, as this server observed it. */
export type Cause =
  | "started"
  | "connected"
  | "disconnected"
  | "electionTimeout"
  | "leaderGone"
  | "preVoteWon"
  | "electionWon"
  | "electionLost"
  | "heardLeader"
  | "heardHigherTerm"
  | "votedForOther"
  | "lostQuorum"
  | "timeoutNow"
  | "removed"
  | "diskFailed"
  | "diskStalled"
  | "closed";

/** The roles of §5.1, plus "preCandidate" during a PreVote and "stopped" after a close or a disk failure. */
export type RoleName = "follower" | "preCandidate" | "candidate" | "leader" | "stopped";

/** A server's own view of its role, its term and the leader. `leader` is null if the server knows no leader. */
export interface RoleStatus {
  readonly role: RoleName;
  readonly term: Term;
  readonly leader: NodeId | null;
}

/** Exclusive leadership during [fromMs, untilMs), on the clock that supplies `nowMs`. `term` is the fencing token. */
export interface Lease {
  readonly fromMs: number;
  readonly untilMs: number;
  readonly term: Term;
  /** How much was taken off `untilMs` for clocks that drift or are slewed. */
  readonly marginMs: number;
}

/** The reason why a request was refused. A refused request was not executed and never will be. */
export type Refusal =
  | "notLeader"
  | "unknownMember"
  | "nobodyToTakeOver"
  | "transferring"
  | "overloaded"
  | "changeUnderWay"
  | "changingSettings"
  | "noOwnCommitYet"
  | "alreadyMember"
  | "lastVoter"
  | "tooFewAnswer"
  | "notAVoter";

export type Answer =
  /**
   * The command is in the leader's log at this position. The command is executed if and only if that entry is
   * committed.
   */
  | { readonly type: "accepted"; readonly index: Index; readonly term: Term }
  /** The read may be served once the state machine has applied all entries up to `index`. */
  | { readonly type: "readAt"; readonly index: Index }
  /** A leadership transfer has started. The transfer is complete when this server is no longer the leader. */
  | { readonly type: "started" }
  /** The request needed no action. */
  | { readonly type: "done" }
  | { readonly type: "refused"; readonly refusal: Refusal };

export type Effect =
  /** Send a message that depends on no pending write. The message may leave at once, and may be lost. */
  | { readonly type: "send"; readonly message: Message }
  /**
   * Write to stable storage, then send `release`.
   * - `entries` replace whatever the disk holds from the first entry's index on.
   * - `restartFrom`, if set, is the end of an installed snapshot. The log restarts after that position.
   * - With nothing to write, `release` still waits for all earlier writes.
   */
  | {
      readonly type: "persist";
      readonly writeId: number;
      readonly hardState: HardState | null;
      readonly entries: readonly Entry[];
      readonly restartFrom: LogPosition | null;
      readonly release: readonly Message[];
    }
  /**
   * Send `to` the snapshot that ends at `last`, in chunks starting at `offset`, if that snapshot is still the latest.
   */
  | { readonly type: "sendSnapshot"; readonly to: NodeId; readonly last: LogPosition; readonly offset: number }
  /**
   * Store a chunk if it is the next one. The driver responds with `snapshotChunkSaved`, or with `snapshotReceived`
   * after the last chunk.
   */
  | { readonly type: "saveSnapshotChunk"; readonly chunk: InstallSnapshot }
  /**
   * Restore the state machine from the latest snapshot before applying anything else, then deliver the event `applied`.
   */
  | { readonly type: "restoreSnapshot"; readonly snapshot: SnapshotMeta }
  /** Entries up to `base` are no longer needed. */
  | { readonly type: "compactLog"; readonly base: LogPosition }
  /** Apply these committed entries, which directly follow those of the previous `apply`. */
  | { readonly type: "apply"; readonly entries: readonly Entry[] }
  | { readonly type: "answer"; readonly requestId: number; readonly answer: Answer }
  /** Publish the lease. null revokes the lease, and must take effect before any other effect of this step. */
  | { readonly type: "setLease"; readonly lease: Lease | null }
  | { readonly type: "announce"; readonly from: RoleStatus; readonly to: RoleStatus; readonly cause: Cause }
  /** Check whether `to` still subscribes to its liveness subject. If not, deliver the event `peerGone`. */
  | { readonly type: "probePeer"; readonly to: NodeId }
  /** Warn the operator that `member` has lost entries that it had acknowledged, up to `index`. */
  | { readonly type: "reportLoss"; readonly member: NodeId; readonly index: Index }
  /** Deliver the event `wake` at `atMs`. This replaces the previous deadline; Infinity cancels it. */
  | { readonly type: "wakeAt"; readonly atMs: number };
