/**
 * What whoever looks after a cluster asks its leader for: who the members are and how they do, and to change that. Law: what is
 * answered is of the node that was asked; one that does not lead says so, and changes nothing.
 */
import type { NodeId, Term } from "../core/types.ts";

export interface MemberReport {
  readonly id: NodeId;
  /** A learner receives the log, and has no vote. */
  readonly role: "leader" | "follower" | "learner";
  /** Since it last answered the leader, or since that began to lead. 0 of the leader itself. */
  readonly silentMs: number;
  /**
   * Entries of the leader's log that it has not stored or, while it is `replaying`, not applied. null: it has not answered this
   * leader yet.
   */
  readonly behind: number | null;
  /** Its state machine is so far behind that it could not serve clients soon. Absent if a leader of version 0.1 answers. */
  readonly replaying?: boolean;
  /** The last entry that it has applied. Absent if it has not answered this leader yet, or runs version 0.1. */
  readonly appliedIndex?: number;
  /** The highest feature level that it agrees to. Absent if it has not answered this leader yet. */
  readonly featureLevel?: number;
}

export interface MembersReport {
  readonly cluster: string;
  readonly term: Term;
  /** The feature level and the lease duration of the cluster. Absent if a leader of version 0.1 answers. */
  readonly featureLevel?: number;
  readonly leaseMs?: number;
  /** By id. */
  readonly members: readonly MemberReport[];
  /** Present while the leader waits for its `lead()` work before a hand-over: how much longer it will wait at most. */
  readonly drainLeftMs?: number;
}

export type MembersRequest =
  | { readonly type: "list" }
  | { readonly type: "remove"; readonly id: NodeId }
  /** `id` null: whoever is best placed. */
  | { readonly type: "lead"; readonly id: NodeId | null };

/** The node, to those who ask. */
export interface MembersHost {
  /** @throws GraftError NOT_LEADER */
  list(): Promise<MembersReport>;
  /** Resolves once it is committed. @throws GraftError as `changeMembers` of a node */
  remove(id: NodeId): Promise<void>;
  /** Resolves once this node leads no more. @throws GraftError as `transferLeadership` of a node */
  lead(id: NodeId | null): Promise<void>;
}
