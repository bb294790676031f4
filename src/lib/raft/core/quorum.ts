/**
 * Quorum arithmetic, independent of any messages.
 *
 * Raft's safety rests on one fact: any two majorities of the same voters have a voter in common. Each voter counts
 * once, under the incarnation that the configuration names. In a joint configuration, `voters` and `outgoing` each need
 * a majority (§6).
 */
import { type Configuration, type Member, type NodeId, sameMember } from "./types.ts";

/** Returns the smallest number that is more than half of `voters`. */
export const majority = (voters: number): number => Math.floor(voters / 2) + 1;

/** Returns the sets of voters that each need a majority: one set, or two in a joint configuration. */
const sides = ({ voters, outgoing }: Configuration): readonly (readonly Member[])[] =>
  outgoing.length === 0 ? [voters] : [voters, outgoing];

/** Returns the voters, the outgoing voters and the learners, each id once. A leader replicates to all of them. */
export function allMembers({ voters, outgoing, learners }: Configuration): Member[] {
  const known = new Map<NodeId, Member>();
  for (const member of [...outgoing, ...learners, ...voters]) known.set(member.id, member);
  return [...known.values()];
}

/** Returns the member that `allMembers` lists under `id`. */
export function memberOf({ voters, outgoing, learners }: Configuration, id: NodeId): Member | undefined {
  for (const side of [voters, learners, outgoing]) for (const member of side) if (member.id === id) return member;
  return undefined;
}

/** Returns true if this exact incarnation is a voter. */
export const isVoter = (configuration: Configuration, member: Member): boolean =>
  sides(configuration).some((side) => side.some((voter) => sameMember(voter, member)));

/** Returns the sets of voters in which those that `counts` accepts are no majority. A quorum leaves no such set. */
export const sidesWithoutMajority = (
  configuration: Configuration,
  counts: (voter: Member) => boolean,
): (readonly Member[])[] => sides(configuration).filter((side) => side.filter(counts).length < majority(side.length));

/** Returns true if the ids in `granted` are a majority of the voters. Ids of non-voters do not count. */
export const isQuorum = (configuration: Configuration, granted: ReadonlySet<NodeId>): boolean =>
  sidesWithoutMajority(configuration, ({ id }) => granted.has(id)).length === 0;

/** Returns true if so many voters have refused that the rest cannot form a majority. */
export const isLost = (configuration: Configuration, refused: ReadonlySet<NodeId>): boolean =>
  sidesWithoutMajority(configuration, ({ id }) => !refused.has(id)).length > 0;

/** Returns the highest value that a majority of the voters has reached, or -Infinity if there are no voters. */
export function quorumReached(configuration: Configuration, reached: (voter: Member) => number): number {
  let least = Number.POSITIVE_INFINITY;
  for (const side of sides(configuration)) least = Math.min(least, majorityReached(side, reached));
  return least;
}

/** Uses insertion sort, because there are few voters and this runs several times per step. */
function majorityReached(side: readonly Member[], reached: (voter: Member) => number): number {
  const values: number[] = [];
  for (const voter of side) {
    const value = reached(voter);
    let at = values.length;
    for (; at > 0 && (values[at - 1] ?? 0) < value; at -= 1) values[at] = values[at - 1] ?? 0;
    values[at] = value;
  }
  return values[majority(values.length) - 1] ?? Number.NEGATIVE_INFINITY;
}

/** Returns the position of `id` among the voters sorted by id, from 0. At startup, servers PreVote in this order. */
export const rank = (configuration: Configuration, id: NodeId): number =>
  configuration.voters.filter((voter) => voter.id < id).length;
