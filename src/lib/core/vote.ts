/**
 * Giving votes. Laws: one vote a term, first come, first served (§5.2); none for a log behind our own (§5.4.1); none, and no
 * newer term either, while the leader we have is heard (stickiness, thesis 4.2.3), unless that leader asked for the election.
 */
import { yieldToRival } from "./candidate.ts";
import { becomeFollower, drawElectionDeadlineMs, enterTerm } from "./follower.ts";
import { probeLeader } from "./hint.ts";
import { diskIsStalled, sendHeartbeat } from "./leader.ts";
import { isEarly } from "./lease.ts";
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

/** Whether a leader deserves protection: itself leads (CheckQuorum ends that), or one was heard within the least timeout. */
export function leaderIsAlive(state: ServerState, nowMs: number): boolean {
  if (state.role.name === "leader") return true;
  if (state.role.name !== "follower" || state.role.leader === null || state.role.isLeaderGone) return false;
  return nowMs - state.leaderContactAtMs < state.timing.electionTimeoutMinMs;
}

/**
 * A server votes though it is no voter as far as it knows: the candidate may have heard of the change that made it one, and
 * could not win without it (thesis 4.1). Whether it counts is for the candidate's configuration to say. One that knows its
 * id under another incarnation has lost its disk, and with it the right (DESIGN 3.8).
 */
function mayVote(state: ServerState): boolean {
  const known = memberOf(configurationIn(state), state.self.id);
  return known === undefined || sameMember(known, state.self);
}

/** Changes nothing here but who of two askers goes on (thesis 9.6: nothing at all). */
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
 * Of two who ask each other at the same time only one goes on, or they would split the votes of one term: the one whose term or log is
 * ahead, and of equals the one with the larger lot. Above 0: the asker, whose request deserves a vote; 0: neither gives way.
 */
function precedenceOver(state: ServerState, own: PreCandidate, { nextTerm, last, tiebreaker }: PreVoteRequest): number {
  const isAhead = nextTerm > state.term + 1 || !isUpToDate(lastPosition(state.log), last);
  return isAhead ? 1 : tiebreaker - own.tiebreaker;
}

/** Somebody was told that the leader is gone. Who leads says that it lives; others see for themselves, and are asked again. */
function checkLeader(turn: Turn): void {
  const { role } = turn.state;
  if (role.name === "leader") sendHeartbeat(turn, role);
  else if (role.name === "follower") probeLeader(turn, role);
}

/** Who campaigns may have been told that the leader is gone: a follower of it says nothing either, but sees for itself. */
export function ignoreCandidate(turn: Turn): void {
  const { role, connection } = turn.state;
  if (role.name === "follower" && connection !== "") probeLeader(turn, role);
}

/** Whether a request of a newer term is to be met with silence, for the sake of the leader we have. */
export const isDisruptive = (state: ServerState, request: VoteRequest, nowMs: number): boolean =>
  !request.transfer && leaderIsAlive(state, nowMs);

/** A vote given before stands; a new one only where the term has neither a vote of ours nor a leader known to us. */
function isVoteAvailable(state: ServerState, candidate: Member): boolean {
  if (state.votedFor !== null) return sameMember(state.votedFor, candidate);
  return knownLeader(state) === null;
}

/** A request of the current term; `step` has taken up a newer one before. */
export function answerVote(turn: Turn, message: Message, request: VoteRequest): void {
  const { state } = turn;
  const granted =
    isVoteAvailable(state, message.from) && mayVote(state) && isUpToDate(request.last, lastPosition(state.log));
  if (granted) grantVote(turn, message.from);
  sendAfterHardState(turn, message.from.id, { type: "voteResponse", granted, early: isEarly(state, turn.nowMs) });
}

/**
 * "…without receiving AppendEntries from current leader or granting vote to candidate" (§5.2): the wait starts anew. So it does
 * when the candidate asks again: where disks are slow the votes take that long, and one that cannot write gives up (`seekerWakes`).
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

/** When this server would ask next whether it may lead; Infinity where it leads, and for who may not. */
function nextRequestAtMs({ role }: ServerState): number {
  if (role.name === "follower") return role.electionDeadlineMs;
  return isCampaigning(role) ? Math.min(role.electionDeadlineMs, role.retryAtMs) : Number.POSITIVE_INFINITY;
}

/**
 * Takes up the newer term of a message that may be answered. A term alone puts nobody off for a whole timeout: a leader that is heard
 * does, and a vote that is given (§5.2). Whose log is ahead of the candidate's may be the only one that can win; but others may elect
 * that candidate without it, and half a heartbeat is enough for them to do so.
 */
export function adoptTerm(turn: Turn, message: Message): void {
  const requestAtMs = Math.max(nextRequestAtMs(turn.state), turn.nowMs + turn.state.timing.heartbeatMs / 2);
  enterTerm(turn, message.term, null);
  const follower = becomeFollower(turn, "heardHigherTerm");
  follower.electionDeadlineMs = Math.min(follower.electionDeadlineMs, requestAtMs);
}

/** Whether "campaign now" is to be heeded: only the leader of this very term may ask, and only a voter that can write can follow. */
export const mayTakeOver = (state: ServerState, from: Member, nowMs: number): boolean =>
  !diskIsStalled(state, nowMs) &&
  state.role.name === "follower" &&
  state.role.leader !== null &&
  sameMember(state.role.leader, from) &&
  isElectable(state);
