/**
 * Elections on the voter's side.
 *
 * Invariants:
 * - `votedFor` is set at most once per term, "on a first-come-first-served basis" (§5.2).
 * - No vote goes to a candidate whose log is less up-to-date than this server's (§5.4.1).
 * - While `leaderIsAlive`, a vote request of a higher term gets no vote and does not raise `term` (stickiness, thesis
 *   4.2.3), unless the leader itself asked for that election.
 */
import { yieldToRival } from "./candidate.ts";
import { isEarly } from "./extensions/lease.ts";
import { recordLeaseEnd, waiverOf } from "./extensions/lease-waiver.ts";
import { probeLeader } from "./extensions/probe.ts";
import { diskIsStalled } from "./extensions/sync-time.ts";
import { becomeFollower, drawElectionDeadlineMs, enterTerm } from "./follower.ts";
import { sendHeartbeat } from "./leader.ts";
import { isUpToDate, lastPosition } from "./log.ts";
import type { Message, PreVoteRequest, VoteRequest } from "./message.ts";
import { isVoter, memberOf } from "./quorum.ts";
import {
  configurationIn,
  isCampaigning,
  isElectable,
  knownLeader,
  type PreCandidate,
  type ServerState,
} from "./state.ts";
import { sendAfterHardState, type Turn } from "./turn.ts";
import { type Member, sameMember } from "./types.ts";

/**
 * Returns true if there is a leader to protect: this server leads (CheckQuorum limits that), or the leader sent a
 * message "within the minimum election timeout" (§6) and no hint says that it is gone.
 */
export function leaderIsAlive(state: ServerState, nowMs: number): boolean {
  if (state.role.name === "leader") return true;
  if (state.role.name !== "follower" || state.role.leader === null || state.role.isLeaderGone) return false;
  return nowMs - state.leaderContactAtMs < state.timing.electionTimeoutMinMs;
}

/**
 * A server votes even if its own configuration does not list it as a voter. The candidate may know of the change that
 * made this server a voter, and may need the vote to win (thesis 4.1). The candidate's configuration decides whether
 * the vote counts.
 *
 * A server that finds its id under another incarnation has lost its disk, and must not vote
 * (docs/internals/architecture.md, rule 8).
 */
function mayVote(state: ServerState): boolean {
  const known = memberOf(configurationIn(state), state.self.id);
  return known === undefined || sameMember(known, state.self);
}

/**
 * Responds to a PreVote. The term and the vote stay as they are (thesis 9.6), but a pre-candidate may yield to the
 * sender.
 */
export function answerPreVote(turn: Turn, message: Message, request: PreVoteRequest): void {
  const { state, nowMs } = turn;
  const isEligible =
    mayVote(state) && request.nextTerm > state.term && isUpToDate(request.last, lastPosition(state.log));
  const isAlive = leaderIsAlive(state, nowMs);
  if (request.isHinted && isEligible && isAlive && state.connection !== "") return checkLeader(turn);
  const couldWin = isEligible && isVoter(configurationIn(state), message.from);
  const rival = state.role.name === "preCandidate" && couldWin ? state.role : null;
  const precedence = rival === null ? 0 : precedenceOver(state, rival, request);
  const granted = isEligible && !isAlive && precedence >= 0;
  sendAfterHardState(turn, message.from.id, { type: "preVoteResponse", nextTerm: request.nextTerm, granted });
  if (rival !== null && precedence > 0) yieldToRival(turn, rival);
}

/**
 * Decides which of two simultaneous pre-candidates continues, so that they do not split the vote. The one whose term or
 * log is ahead wins; otherwise the larger tiebreaker does. The caller has checked that the sender is eligible.
 *
 * @returns A positive number if the sender wins, a negative one if this server wins, and 0 if neither yields.
 */
function precedenceOver(state: ServerState, own: PreCandidate, { nextTerm, last, tiebreaker }: PreVoteRequest): number {
  const isAhead = nextTerm > state.term + 1 || !isUpToDate(lastPosition(state.log), last);
  return isAhead ? 1 : tiebreaker - own.tiebreaker;
}

/**
 * Reacts to another server's hint that the leader is gone. The leader sends a heartbeat. A follower probes the leader,
 * and responds when the request is repeated.
 */
function checkLeader(turn: Turn): void {
  const { role } = turn.state;
  if (role.name === "leader") sendHeartbeat(turn, role);
  else if (role.name === "follower") probeLeader(turn, role);
}

/**
 * Ignores a disruptive vote request. The candidate may have had a hint that the leader is gone, so a follower probes
 * the leader.
 */
export function ignoreCandidate(turn: Turn): void {
  const { role, connection } = turn.state;
  if (role.name === "follower" && connection !== "") probeLeader(turn, role);
}

/** Returns true if a vote request of a higher term must be ignored to protect the current leader (thesis 4.2.3). */
export const isDisruptive = (state: ServerState, request: VoteRequest, nowMs: number): boolean =>
  !request.transfer && leaderIsAlive(state, nowMs);

/**
 * "If votedFor is null or candidateId…" (Figure 2). In addition, a server gives no new vote in a term whose leader it
 * knows.
 */
function isVoteAvailable(state: ServerState, candidate: Member): boolean {
  if (state.votedFor !== null) return sameMember(state.votedFor, candidate);
  return knownLeader(state) === null;
}

/** Responds to a vote request of the current term (Figure 2, RequestVote). `step` has already adopted a higher term. */
export function answerVote(turn: Turn, message: Message, request: VoteRequest): void {
  const { state } = turn;
  const granted =
    isVoteAvailable(state, message.from) && mayVote(state) && isUpToDate(request.last, lastPosition(state.log));
  if (granted) grantVote(turn, message.from);
  const early = isEarly(state, turn.nowMs);
  const named = granted ? { candidate: message.from.incarnation } : {};
  sendAfterHardState(turn, message.from.id, { type: "voteResponse", granted, early, ...named, ...waiverOf(state) });
}

/**
 * Granting a vote resets the election timer, which runs only "without receiving AppendEntries RPC from current leader
 * or granting vote to candidate" (Figure 2). A repeated request resets the timer again, because votes take long on slow
 * disks. A candidate that cannot write stops repeating its request (`wakeCampaigner`).
 */
function grantVote(turn: Turn, candidate: Member): void {
  const { state } = turn;
  if (state.votedFor === null) {
    state.votedFor = candidate;
    turn.hardStateChanged = true;
  }
  if (state.role.name === "follower") state.role.electionDeadlineMs = drawElectionDeadlineMs(turn);
  if (state.role.name === "preCandidate") becomeFollower(turn, "votedForOther");
}

/** Returns when this server would next request votes or PreVotes. Infinity if it leads or is not electable. */
function nextRequestAtMs({ role }: ServerState): number {
  if (role.name === "follower") return role.electionDeadlineMs;
  return isCampaigning(role) ? Math.min(role.electionDeadlineMs, role.retryAtMs) : Number.POSITIVE_INFINITY;
}

/**
 * "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower" (Figure 2).
 *
 * Seeing a higher term does not reset the election timer. Only a message from the leader or a granted vote resets it
 * (§5.2). A server whose log is ahead of the candidate's may be the only one that can win, so it must not be delayed
 * for long. It does wait at least half a heartbeat interval, which is enough for the others to elect the candidate
 * without it.
 */
export function adoptTerm(turn: Turn, message: Message): void {
  const requestAtMs = Math.max(nextRequestAtMs(turn.state), turn.nowMs + turn.state.timing.heartbeatMs / 2);
  recordLeaseEnd(turn.state, turn.nowMs);
  enterTerm(turn, message.term, null);
  const follower = becomeFollower(turn, "heardHigherTerm");
  follower.electionDeadlineMs = Math.min(follower.electionDeadlineMs, requestAtMs);
}

/**
 * Returns true if this server obeys a TimeoutNow: the sender leads the current term, and this server
 * is a voter that can write.
 */
export const mayTakeOver = (state: ServerState, from: Member, nowMs: number): boolean =>
  !diskIsStalled(state, nowMs) &&
  state.role.name === "follower" &&
  state.role.leader !== null &&
  sameMember(state.role.leader, from) &&
  isElectable(state);
