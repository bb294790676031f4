/**
 * The administrative requests to a leader: list the members and their health, remove a member, or transfer leadership.
 * A response reflects the view of the node that was asked. A node that is not the leader refuses the request and
 * changes nothing.
 */
import type { NodeId, Term } from "../core/types.ts";

/**
 * The default time limit of a removal that is requested over NATS. A removal takes three commits, or four if the leader
 * drains its work, and may have to wait for an election.
 */
export const REMOVAL_TIMEOUT_MS = 20_000;

/** One member, as the leader sees it. */
export interface MemberReport {
  readonly id: NodeId;
  /** A learner receives the log but does not vote. */
  readonly role: "leader" | "follower" | "learner";
  /**
   * The time since the member last responded to the leader, or since the leader's election. 0 for the leader itself.
   */
  readonly silentMs: number;
  /**
   * The number of entries in the leader's log that the member has not stored or, while it is `replaying`, not applied.
   * null if the member has not responded to this leader yet.
   */
  readonly behind: number | null;
  /** The member's state machine is so far behind that it could not serve clients soon. */
  readonly replaying: boolean;
  /** The last entry that the member has applied. Absent if it has not responded to this leader yet. */
  readonly appliedIndex?: number;
  /** The highest feature level that the member agrees to. Absent if it has not responded to this leader yet. */
  readonly featureLevel?: number;
}

/** The leader's list of the members. */
export interface MembersReport {
  readonly cluster: string;
  readonly term: Term;
  /** The feature level and the lease duration of the cluster. */
  readonly featureLevel: number;
  readonly leaseMs: number;
  /** The members, sorted by id. */
  readonly members: readonly MemberReport[];
  /**
   * Present while the leader waits for its `lead()` work before a transfer: the longest time that it will still wait.
   */
  readonly drainLeftMs?: number;
}

export type MembersRequest =
  | { readonly type: "list" }
  /** `timeoutMs` is how long the sender will wait. */
  | { readonly type: "remove"; readonly id: NodeId; readonly timeoutMs?: number }
  /** Transfers leadership to `id`, or to the leader's choice of successor if `id` is null. */
  | { readonly type: "lead"; readonly id: NodeId | null };

/** The operations of a node that serve these requests. */
export interface MembersHost {
  /** @throws GraftError NOT_LEADER */
  list(): Promise<MembersReport>;
  /**
   * Resolves once the change is committed.
   * @throws GraftError with the same codes as a node's `changeMembers`.
   */
  remove(id: NodeId, timeoutMs?: number): Promise<void>;
  /**
   * Resolves once this node is no longer the leader.
   * @throws GraftError with the same codes as a node's `transferLeadership`.
   */
  lead(id: NodeId | null): Promise<void>;
}
