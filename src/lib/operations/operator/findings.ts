/** Reads from the status of a cluster what its `state` does not say. These findings change no state or exit code. */

import { sidesWithoutMajority } from "../../raft/core/quorum.ts";
import { type Member, type NodeId, sameMember } from "../../raft/core/types.ts";
import type { NodeReport } from "../../raft/driver/report.ts";
import { answersIn, type ClusterStatus, isNonMember, type MemberStatus } from "./cluster-status.ts";
import { cannotStore } from "./missing-quorum.ts";
import type { HeldCommands } from "./node-status.ts";
import { clustersIn } from "./strangers.ts";

/** A leader that has not answered, and the followers that are in touch with it. */
export interface UnreachedLeader {
  readonly leader: NodeId;
  readonly followers: readonly NodeId[];
}

/** A member that has no leader, although other members have one. */
export interface CutOffMember {
  readonly id: NodeId;
  /** The counts of dropped messages never fall, so they make the cluster key a candidate, and prove nothing. */
  readonly mayHaveOtherKey: boolean;
}

const hasLeader = ({ problem }: MemberStatus): boolean => problem === null || problem === "catchingUp";

/** The leader may have failed a moment ago, or the NATS server that was asked may have no route to the leader's. */
export function unreachedLeader(status: ClusterStatus): UnreachedLeader | null {
  if (status.leader !== null) return null;
  const followers = status.nodes.filter((node) => hasLeader(node) && node.term === status.term);
  const [leader] = followers.flatMap(({ detail }) => detail?.report?.leader ?? []);
  const hasAnswered = status.nodes.some((node) => node.id === leader && node.detail !== null && !isNonMember(node));
  return leader === undefined || hasAnswered ? null : { leader, followers: followers.map(({ id }) => id) };
}

/**
 * Returns the members that have answered with a leader, if that leader is confirmed. The list of members comes later
 * than the nodes' own answers. After an election between the two, those answers say nothing about the new term.
 */
const ledMembers = ({ leader, term, nodes }: ClusterStatus): MemberStatus[] =>
  leader === null ? [] : nodes.filter((node) => node.detail !== null && node.term === term && hasLeader(node));

/** Returns the members that work, although this NATS server brings no answer from them. */
export const unreachedFollowers = ({ nodes }: ClusterStatus): NodeId[] =>
  nodes.filter(({ isHeardByLeader }) => isHeardByLeader).map(({ id }) => id);

/** Returns the typed commands that the leader refuses for the sake of members that are down. */
export function commandsHeldByDownMembers({ leader, nodes }: ClusterStatus): HeldCommands[] {
  const held = nodes.find((node) => node.id === leader && !isNonMember(node))?.detail?.machine?.heldCommands ?? [];
  const down = nodes.filter(({ problem, isHeardByLeader }) => problem === "down" && !isHeardByLeader);
  return held.filter(({ node }) => down.some(({ id }) => id === node));
}

/** Whether a quorum of the voters works, including those that only the leader hears. */
export function hasWorkingQuorum(status: ClusterStatus): boolean {
  const newest = newestReport(status);
  if (newest === undefined || ledMembers(status).length === 0) return false;
  return sidesWithoutMajority(newest, (voter) => works(status, voter)).length === 0;
}

export function cutOffMembers(status: ClusterStatus): CutOffMember[] {
  const { nodes } = status;
  const led = ledMembers(status);
  if (led.length === 0) return [];
  const haveOthersDropped = led.some(({ detail }) => (detail?.report?.traffic.unauthenticated ?? 0) > 0);
  return nodes.flatMap(({ id, problem, detail }) => {
    if (problem !== "noLeader" || !detail?.report) return [];
    const { unauthenticated, malformed } = detail.report.traffic;
    // A node without a key counts signed messages as malformed.
    return { id, mayHaveOtherKey: unauthenticated > 0 || (malformed > 0 && haveOthersDropped) };
  });
}

/** Returns the voters that are out, if the other voters are a quorum that cannot lose one more. */
export function votersOutAtLastQuorum(status: ClusterStatus): NodeId[] {
  const newest = newestReport(status);
  if (newest === undefined || !hasWorkingQuorum(status)) return [];
  const short = [...newest.voters, ...newest.outgoing].flatMap((next) =>
    sidesWithoutMajority(newest, (voter) => works(status, voter) && !sameMember(voter, next)).flat(),
  );
  return [...new Set(short.filter((voter) => !works(status, voter)).map(({ id }) => id))];
}

const newestReport = (status: ClusterStatus): NodeReport | undefined => clustersIn(answersIn(status))[0]?.newest;

const works = ({ nodes }: ClusterStatus, voter: Member): boolean => nodes.some((node) => worksAs(node, voter));

/** A node that appears only in the leader's list of members is known only by its id. */
function worksAs(node: MemberStatus, voter: Member): boolean {
  const { id, detail } = node;
  if (id !== voter.id || !(hasLeader(node) || node.isHeardByLeader)) return false;
  return detail === null || (detail.report !== null && sameMember(detail.report, voter) && !cannotStore(detail));
}
