/** The fields that the extensions add to the state of a server and to its roles (`../state.ts`). */
import type { Lease } from "../effect.ts";
import type { Index, NodeId, Preferences, Term, TransferBy } from "../types.ts";

export interface ServerExtensions {
  /** The NATS server's name for this server's connection. "" means that there is none, so peers cannot be probed. */
  connection: string;
  /**
   * The last time at which this server acknowledged any leader, including itself while it leads; -Infinity if it never
   * has. After a restart the value is Infinity until the first connection, because the previous run may have
   * acknowledged a leader up to the restart. From then on it never decreases.
   */
  lastAckAtMs: number;
  /** A term that this server led and has left, at a time when all leases up to that term had ended. */
  leasesEndedInTerm?: Term;
  /** The latest term whose leader's connection has ended. Its messages are dropped until `untilMs` (`hint.ts`). */
  droppedTerm?: { readonly term: Term; readonly untilMs: number };
  /** The lease in the last `setLease` effect. */
  lease: Lease | null;
  readonly priority: number;
  /**
   * The driver starts transfers by priority, after it has drained the application's work. The core only names the
   * target.
   */
  defersOffers?: true;
  preferences: Preferences;
  /** Absent until the first heartbeat. */
  applyLag?: ApplyLag;
  disk: DiskHistory;
}

/** What a server knows about its disk (`sync-time.ts`, `priority-suspension.ts`, `full-disks.ts`). */
interface DiskHistory {
  /** Absent until the first event `diskSpace`. */
  isFull?: boolean;
  /** How long the last sync took, and when it ended. */
  lastSyncMs: number;
  lastSyncAtMs: number;
  /** The length and the end of the latest suspension of this server's priority, whatever its cause. */
  suspendedForMs: number;
  suspendedUntilMs: number;
}

export const newDiskHistory = (): DiskHistory => ({
  lastSyncMs: 0,
  lastSyncAtMs: Number.NEGATIVE_INFINITY,
  suspendedForMs: 0,
  suspendedUntilMs: Number.NEGATIVE_INFINITY,
});

/** The measurement of how far a follower's state machine is behind (`apply-lag.ts`). */
export interface ApplyLag {
  /** A commit index of the leader, and the time at which this server learned of it. */
  targetIndex: Index;
  targetSetAtMs: number;
  isReplaying: boolean;
}

/** For fast failover (`hint.ts`, `probe.ts`). */
export interface FollowerExtensions {
  /** When to probe the leader, unless a message from the leader arrives first. */
  probeAtMs: number;
  /** A hint says that the leader is gone, and no message from the leader was accepted since. */
  isLeaderGone: boolean;
  /**
   * The successor and the NATS connection that the leader named in its last heartbeat; null and "" if it named none.
   */
  successor: NodeId | null;
  leaderConnection: string;
}

/** For leases (`lease.ts`). */
export interface CandidateExtensions {
  /** The voters whose vote was early: given less than one lease duration after they acknowledged a leader. */
  readonly early: Set<NodeId>;
  /** The leader of the previous term has given up its lease, so early votes cause no wait. */
  hasWaiver?: true;
}

/** For leases (`lease.ts`) and priorities (`priority.ts`). */
export interface LeaderExtensions {
  /** Before this time, another leader's lease may still be running. */
  leaseFromMs: number;
  lease: Lease | null;
  /** While the lease duration is being changed: the time by which every lease of the old duration has ended. */
  oldLeasesEndAtMs?: number;
  /** The earliest time at which leadership may be offered to another server. */
  offerAtMs: number;
  /** With `defersOffers`: the latest offer, for the driver to act on. */
  offer?: { readonly to: NodeId; readonly by: TransferBy };
  /** Absent until the leader's first sync. */
  syncs?: LeaderSyncs;
}

/** How the leader's syncs of this term compare with those of the others (`slow-leader.ts`). */
interface LeaderSyncs {
  /** The longest recent sync. */
  peakMs: number;
  /** The number and the total time of the latest consecutive syncs that were much slower than a majority's. */
  outpacedCount: number;
  outpacedMs: number;
}
