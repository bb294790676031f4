/**
 * The follower role: follow the leader of the current term, or wait for one until the election timeout (§5.2).
 *
 * Invariant: once `votedFor` is set, it changes only when `term` increases. In particular, a message from the term's
 * leader does not clear it. nats-io/graft clears the vote at that point, and can therefore vote twice in one term
 * (docs/internals/architecture.md, rule 2).
 */

import type { Cause } from "./effect.ts";
import { isReplaying } from "./extensions/apply-lag.ts";
import { raiseLastAck } from "./extensions/lease.ts";
import { suspendPriority } from "./extensions/priority-suspension.ts";
import { probeDueMs } from "./extensions/probe.ts";
import { broken } from "./invariants.ts";
import type { Message } from "./message.ts";
import { nextBetween } from "./random.ts";
import { candidacyOf, type Follower, isCampaigning, isElectable, newFollower, type ServerState } from "./state.ts";
import type { Turn } from "./turn.ts";
import { type Index, type Member, sameMember, type Term } from "./types.ts";

const mayCampaign = (state: ServerState): boolean => state.connected && isElectable(state);

/** Returns a new randomized election deadline (§5.2), or Infinity for a server that must not campaign. */
export function drawElectionDeadlineMs(turn: Turn): number {
  const { timing, random } = turn.state;
  if (!mayCampaign(turn.state)) return Number.POSITIVE_INFINITY;
  // A server that is still replaying its log lets all the others time out first.
  const delayMs = isReplaying(turn.state) ? timing.electionTimeoutMaxMs - timing.electionTimeoutMinMs : 0;
  return turn.nowMs + delayMs + nextBetween(random, timing.electionTimeoutMinMs, timing.electionTimeoutMaxMs);
}

/** Moves to a higher term. The vote and the `verifiedIndex` of the old term mean nothing in the new one. */
export function enterTerm(turn: Turn, term: Term, votedFor: Member | null): void {
  const { state } = turn;
  state.term = term;
  state.votedFor = votedFor;
  state.verifiedIndex = 0;
  turn.hardStateChanged = true;
}

/** Becomes a follower of `leader`, or of no leader yet if `leader` is null. */
export function becomeFollower(turn: Turn, cause: Cause, leader: Member | null = null): Follower {
  const { state } = turn;
  const hasLostTransfer = candidacyOf(state.role)?.transfer === true;
  if (hasLostTransfer) suspendPriority(state, turn.nowMs, "lostTransfer");
  const follower = newFollower(leader, drawElectionDeadlineMs(turn));
  if (leader !== null) state.leaderContactAtMs = turn.nowMs;
  if (leader !== null) follower.probeAtMs = probeDueMs(turn);
  state.role = follower;
  turn.cause = cause;
  return follower;
}

/**
 * Draws a follower's election deadline again, for instance because a new configuration may have changed whether this
 * server is electable. A candidate or pre-candidate that is no longer electable gives up.
 */
export function resetElectionTimer(turn: Turn): void {
  const { state } = turn;
  const { role } = state;
  if (role.name === "follower") role.electionDeadlineMs = drawElectionDeadlineMs(turn);
  if (isCampaigning(role) && !isElectable(state)) becomeFollower(turn, "removed");
}

/**
 * Raises `commitIndex` to `index`. This may commit a configuration that removes this server. Until now the server might
 * have had to finish that change as the leader (`isElectable`); from now on it runs no election timer.
 */
export function commitThrough(turn: Turn, index: Index): void {
  const { state } = turn;
  if (index <= state.commitIndex) return;
  state.commitIndex = index;
  if (!isElectable(state)) resetElectionTimer(turn);
}

/**
 * Handles the arrival of any message from the leader of the current term: "If the leader's term (included in its RPC)
 * is at least as large as the candidate's current term, then the candidate recognizes the leader as legitimate" (§5.2).
 */
export function recordLeaderContact(turn: Turn, { from }: Message): void {
  const { state } = turn;
  const { role } = state;
  raiseLastAck(state, turn.nowMs);
  if (role.name === "leader") throw broken("electionSafety", `${from.id} leads term ${state.term} as well`);
  if (role.name !== "follower" || role.leader === null) {
    becomeFollower(turn, "heardLeader", from);
    return;
  }
  if (!sameMember(role.leader, from))
    throw broken("electionSafety", `${role.leader.id} and ${from.id} lead term ${state.term}`);
  role.electionDeadlineMs = drawElectionDeadlineMs(turn);
  role.probeAtMs = probeDueMs(turn, turn.nowMs - state.leaderContactAtMs);
  role.isLeaderGone = false;
  state.leaderContactAtMs = turn.nowMs;
}
