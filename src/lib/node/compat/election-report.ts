/** The status report of a node of protocol `graft`. */
import type { Cause, RoleName } from "../../raft/core/effect.ts";
import type { NodeId, Term } from "../../raft/core/types.ts";
import type { ElectionCounters } from "./ports.ts";

/**
 * A safeguard of protocol `raft` that protocol `graft` lacks.
 *
 * - `preVote`: without it, a node that rejoins deposes the leader with its higher term.
 * - `checkQuorum`: without it, a partitioned leader whose NATS connection is still up keeps leading.
 * - `lease`: without it, leadership is not exclusive in real time.
 * - `namedVotes`: Go nodes vote anonymously, and can vote twice in a term.
 *
 * @example
 * ```ts
 * if (graftNode.report().guardsOff.includes("lease")) console.warn("two nodes may lead at the same time");
 * ```
 */
export type Guard = "preVote" | "checkQuorum" | "lease" | "namedVotes";

/** The state and the counters of a node of protocol `graft`. */
export interface GraftReport {
  readonly protocol: "graft";
  readonly id: NodeId;
  readonly clusterName: string;
  readonly size: number;
  readonly role: RoleName;
  readonly term: Term;
  readonly votedFor: NodeId | null;
  /** The id of the leader, or null if this node knows none. */
  readonly leader: NodeId | null;
  readonly connected: boolean;
  readonly guardsOff: readonly Guard[];
  /**
   * The guarantee that holds while `isLeader()` is true, or null if this node does not lead.
   *
   * - "onePerTerm": no other node leads in this term, because a majority of named voters, each of which votes once a
   *   term, elected this node. A leader of an older term may still believe that it leads.
   * - "nothing": the election needed anonymous votes, and those voters may also have voted for another node.
   */
  readonly promise: "onePerTerm" | "nothing" | null;
  /** The votes that elected this node, or null if it does not lead. */
  readonly votes: { readonly named: readonly NodeId[]; readonly anonymous: number } | null;
  /** The number of anonymous votes received since the start. Only Go nodes vote anonymously. */
  readonly anonymousVotes: number;
  /** The number of terms since the start in which two nodes claimed to lead. */
  readonly rivalries: number;
  readonly heartbeats: { readonly sent: number; readonly heard: number };
  /** The time since the last heartbeat from a leader. Null if this node leads or has never received one. */
  readonly lastContactMs: number | null;
  readonly electionsWon: number;
  readonly lastCause: Cause | null;
  readonly saves: number;
  /** The number of events that slow listeners missed. */
  readonly eventsDropped: number;
  readonly traffic: Readonly<ElectionCounters>;
  readonly uptimeMs: number;
}
