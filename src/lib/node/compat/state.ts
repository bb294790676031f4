/**
 * The state and roles of a node of protocol `graft`. The state holds only plain values, so it can be cloned and
 * compared. Each role holds the fields that only that role needs.
 */
import { DEFAULT_TIMING, type NodeId, type Term, type Timing, timingProblem } from "../../raft/core/types.ts";
import type { Ballot } from "./ports.ts";

export interface ElectionFollower {
  readonly name: "follower";
  /** Null until a heartbeat of this term arrives. */
  leader: NodeId | null;
  electionAtMs: number;
}

/** The votes of one term. Named votes are counted once per voter. Anonymous votes cannot be told apart. */
export interface Votes {
  /** This includes the node's own vote once that is durable. */
  readonly named: Set<NodeId>;
  anonymous: number;
}

export interface ElectionCandidate extends Votes {
  readonly name: "candidate";
  readonly electionAtMs: number;
  /** The id of the write that makes the candidate's own vote durable. */
  ownVoteWriteId: number;
}

export interface CompatLeader extends Votes {
  readonly name: "leader";
  heartbeatAtMs: number;
  heartbeatSentAtMs: number;
}

export interface ElectionStopped {
  readonly name: "stopped";
}

export type ElectionRole = ElectionFollower | ElectionCandidate | CompatLeader | ElectionStopped;

export interface ElectionState {
  readonly self: NodeId;
  /** The number of nodes, of which a majority elects the leader. The protocol has no member list. */
  readonly size: number;
  readonly timing: Timing;
  /** True if the node's own messages may come back to it. */
  readonly echoes: boolean;
  term: Term;
  votedFor: NodeId | null;
  role: ElectionRole;
  connected: boolean;
  /** The id of the latest requested write. `durableWriteId` is the id of the latest durable one. */
  writeId: number;
  durableWriteId: number;
  durableTerm: Term;
  /** True if the latest write failed. Memory is then ahead of the disk until the next write. */
  unsaved: boolean;
  /**
   * After a failed save, the time from which a follower saves again without having a message to send. Otherwise null.
   */
  saveAgainAtMs: number | null;
  /** The candidate that waits for our vote to become durable. */
  awaitsVote: NodeId | null;
  /** The latest term in which this node campaigned over its current connection, or 0. */
  ownTerm: Term;
  /** The latest term in which this node has seen two leaders, or 0. */
  twoLeadersTerm: Term;
  leaderContactAtMs: number;
  /** The state of the random number generator. It is never 0. */
  random: number;
  /** The time of the next `wake` event, or Infinity if none is needed. */
  wakeAtMs: number;
}

export interface CompatElectionOptions {
  readonly self: NodeId;
  readonly size: number;
  readonly ballot: Ballot;
  /** 32 random bits. */
  readonly seed: number;
  readonly timing?: Timing;
  /** The default is false. */
  readonly echoes?: boolean;
}

/** Returns the state of a disconnected follower, which stays idle until it receives `connected`. */
export function initialElection({
  self,
  size,
  ballot,
  seed,
  timing = DEFAULT_TIMING,
  echoes = false,
}: CompatElectionOptions): ElectionState {
  if (!Number.isSafeInteger(size) || size < 1) throw new RangeError(`the cluster size ${size} is invalid`);
  if (timingProblem(timing) !== null) throw new RangeError(`the timing is invalid: ${timingProblem(timing)}`);
  return {
    self,
    size,
    timing,
    echoes,
    term: ballot.term,
    votedFor: ballot.votedFor,
    role: { name: "follower", leader: null, electionAtMs: Number.POSITIVE_INFINITY },
    connected: false,
    writeId: 0,
    durableWriteId: 0,
    durableTerm: ballot.term,
    unsaved: false,
    saveAgainAtMs: null,
    awaitsVote: null,
    ownTerm: 0,
    twoLeadersTerm: 0,
    leaderContactAtMs: Number.NEGATIVE_INFINITY,
    random: seed | 0 || 1,
    wakeAtMs: Number.POSITIVE_INFINITY,
  };
}

export const quorumOf = (size: number): number => Math.floor(size / 2) + 1;

export const votesOf = ({ named, anonymous }: Votes): number => named.size + anonymous;

/** Draws an election timeout uniformly from [min, max), with a 32-bit xorshift generator. */
export function drawTimeoutMs(state: ElectionState): number {
  let bits = state.random;
  bits ^= bits << 13;
  bits ^= bits >>> 17;
  bits ^= bits << 5;
  state.random = bits;
  const { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs } = state.timing;
  return minMs + ((bits >>> 0) / 2 ** 32) * (maxMs - minMs);
}

export const leaderKnownTo = ({ role, self }: ElectionState): NodeId | null => {
  if (role.name === "leader") return self;
  return role.name === "follower" ? role.leader : null;
};
