/**
 * Seeking the lead: first ask (PreVote, thesis 9.6), then campaign (§5.2).
 *
 * Laws: only a quorum that would vote lets a server raise its term, so a server cut off, or behind, disturbs nobody when it
 * returns; but for the two who need not ask, since the leader gives way anyway (`timeoutNow`, `hint.ts`). Votes are counted by distinct, named voter; the candidate's own is one of them only once it is durable
 * (DESIGN 3.1), or a crash would let it vote again in a term that it has won.
 *
 * A candidate that is refused shares the votes with another, and perhaps nobody wins (§5.2). It asks anew after a heartbeat or
 * two, by lot: a PreVote harms nobody, so that need not take a whole timeout. Sooner, and answers on their way would be lost.
 *
 * Asking for the next term does not give up this one: votes that come late still count. Otherwise a voter whose sync takes longer than
 * an election timeout would be late in every term, and where its vote is needed nobody would ever lead.
 */
import type { Cause } from "./effect.ts";
import { becomeFollower, drawElectionDeadlineMs, enterTerm } from "./follower.ts";
import { becomeLeader, diskIsStalled } from "./leader.ts";
import { isEarly } from "./lease.ts";
import { lastPosition } from "./log.ts";
import type { Message, PreVoteResponse, VoteResponse } from "./message.ts";
import { isLost, isQuorum, isVoter } from "./quorum.ts";
import { nextBetween, nextUint32 } from "./random.ts";
import {
  type Campaigner,
  type Candidate,
  candidacyOf,
  configurationIn,
  type PreCandidate,
  type ServerState,
} from "./state.ts";
import { send, type Turn, writeIdOfThisTurn } from "./turn.ts";

const FEW_VOTERS_MAX = 9;

/**
 * By how much a large cluster waits longer before it asks again. Where all ask all, messages grow with the square of the voters;
 * once their answers take longer than the wait, asking again only makes them later.
 */
const clusterSizeFactor = (state: ServerState): number =>
  Math.max(1, configurationIn(state).voters.length / FEW_VOTERS_MAX) ** 2;

/** Soon where a hint made it ask: others may have to look for the leader first. */
function planNextRequest({ nowMs, state }: Turn, role: Campaigner): void {
  const { heartbeatMs, earlyStartStepMs } = state.timing;
  const backoffMs = role.isHinted ? earlyStartStepMs * (1 << Math.min(role.requestCount, 20)) : heartbeatMs;
  role.retryAtMs = nowMs + clusterSizeFactor(state) * Math.min(heartbeatMs, backoffMs);
  role.requestCount += 1;
}

/** The timeout has run out: would anybody vote for us? The leader known so far is forgotten. */
export function startPreVote(turn: Turn, cause: Cause): void {
  const { state } = turn;
  state.role = {
    name: "preCandidate",
    granted: new Set([state.self.id]),
    refused: new Set(),
    isHinted: cause === "leaderGone",
    electionDeadlineMs: drawElectionDeadlineMs(turn),
    tiebreaker: nextUint32(state.random),
    candidacy: candidacyOf(state.role),
    retryAtMs: Number.POSITIVE_INFINITY,
    requestCount: 0,
  };
  turn.cause = cause;
  if (isQuorum(configurationIn(state), state.role.granted)) campaign(turn, "preVoteWon");
  else requestPreVotes(turn, state.role);
}

function requestPreVotes(turn: Turn, role: PreCandidate): void {
  const { state } = turn;
  const { isHinted, tiebreaker } = role;
  planNextRequest(turn, role);
  send(turn, null, {
    type: "preVoteRequest",
    nextTerm: state.term + 1,
    last: lastPosition(state.log),
    isHinted,
    tiebreaker,
  });
}

/** To another who asks, for the time that its election takes: should nobody have won by then, this server asks anew. */
export function yieldToRival(turn: Turn, role: PreCandidate): void {
  const electionDeadlineMs = retryDeadlineMs(turn, role.electionDeadlineMs);
  becomeFollower(turn, "votedForOther").electionDeadlineMs = electionDeadlineMs;
}

/** "A follower increments its current term and transitions to candidate state. It votes for itself…" (§5.2). */
export function campaign(turn: Turn, cause: Cause): void {
  const { state } = turn;
  enterTerm(turn, state.term + 1, state.self);
  turn.cause = cause;
  const candidate: Candidate = {
    name: "candidate",
    granted: new Set(),
    refused: new Set(),
    early: new Set(isEarly(state, turn.nowMs) ? [state.self.id] : []),
    ownVoteWriteId: writeIdOfThisTurn(turn),
    transfer: cause === "timeoutNow",
    isHinted: cause === "leaderGone",
    electionDeadlineMs: drawElectionDeadlineMs(turn),
    retryAtMs: Number.POSITIVE_INFINITY,
    requestCount: 0,
  };
  state.role = candidate;
  requestVotes(turn, candidate);
}

function requestVotes(turn: Turn, role: Candidate): void {
  planNextRequest(turn, role);
  send(turn, null, { type: "voteRequest", last: lastPosition(turn.state.log), transfer: role.transfer });
}

/**
 * A deadline has come of one that seeks the lead. Who cannot write gives up: its own vote would never count, while each request
 * has the voters wait for it anew.
 */
export function wakeCampaigner(turn: Turn, role: Campaigner): void {
  const { state, nowMs } = turn;
  if (diskIsStalled(state, nowMs)) becomeFollower(turn, "diskStalled");
  else if (nowMs >= role.electionDeadlineMs) handleElectionTimeout(turn, role);
  else if (nowMs >= role.retryAtMs) retryRequests(turn, role);
}

/**
 * "…start a new election by incrementing its term" (§5.2), once it has asked again. Not while its own vote is on the way to the disk and
 * nobody has refused: a new term would wait behind that write, and throw away the votes that are there.
 */
function handleElectionTimeout(turn: Turn, role: Campaigner): void {
  const isRefused = role.name === "candidate" && role.refused.size > 0;
  if (role.name === "preCandidate" || isRefused || role.granted.has(turn.state.self.id))
    return startPreVote(turn, isRefused ? "electionLost" : "electionTimeout");
  role.electionDeadlineMs = drawElectionDeadlineMs(turn);
  retryRequests(turn, role);
}

/** Requests may be lost: ask again; who has answered answers the same (§5.1). */
function retryRequests(turn: Turn, role: Campaigner): void {
  if (role.name === "preCandidate") requestPreVotes(turn, role);
  else requestVotes(turn, role);
}

/** By distinct, named voter: an answer that comes twice counts once, another incarnation's not at all. */
function recordVote(turn: Turn, role: Campaigner, message: Message, granted: boolean): void {
  if (!isVoter(configurationIn(turn.state), message.from)) return;
  const { id } = message.from;
  if (granted) role.refused.delete(id);
  (granted || role.granted.has(id) ? role.granted : role.refused).add(id);
}

export function countPreVote(turn: Turn, message: Message, response: PreVoteResponse): void {
  const { state } = turn;
  const { role } = state;
  if (role.name !== "preCandidate" || response.nextTerm !== state.term + 1) return;
  recordVote(turn, role, message, response.granted);
  if (isQuorum(configurationIn(state), role.granted)) campaign(turn, "preVoteWon");
  else if (isLost(configurationIn(state), role.refused)) becomeFollower(turn, "electionLost");
}

/** An answer of the current term to our candidacy in it. */
export function countVote(turn: Turn, message: Message, response: VoteResponse): void {
  const role = candidacyOf(turn.state.role);
  if (role === null) return;
  const wasRefused = role.refused.size > 0;
  recordVote(turn, role, message, response.granted);
  if (!wasRefused && role.refused.size > 0) role.electionDeadlineMs = retryDeadlineMs(turn, role.electionDeadlineMs);
  // Of several answers the last counts: it left later, and nothing was acknowledged since to any leader of an older term.
  if (response.early) role.early.add(message.from.id);
  else role.early.delete(message.from.id);
  decideElection(turn, role);
}

/** When to ask anew after a refusal, where that was to be at `deadlineMs`; Infinity: not at all. */
function retryDeadlineMs({ state, nowMs }: Turn, deadlineMs: number): number {
  if (deadlineMs === Number.POSITIVE_INFINITY) return deadlineMs;
  const { heartbeatMs } = state.timing;
  return Math.min(
    deadlineMs,
    nowMs + clusterSizeFactor(state) * nextBetween(state.random, heartbeatMs, 2 * heartbeatMs),
  );
}

/** The disk has confirmed writes: perhaps our own vote. */
export function countOwnVote(turn: Turn): void {
  const { state } = turn;
  const role = candidacyOf(state.role);
  if (role === null || state.durableWriteId < role.ownVoteWriteId) return;
  if (role.granted.has(state.self.id)) return;
  role.granted.add(state.self.id);
  decideElection(turn, role);
}

/**
 * A quorum without our own vote waits for it: a leader's own promise to its term is durable before it leads. Who has lost waits for no
 * longer than it would have; one that asks for the next term already goes on with that.
 */
function decideElection(turn: Turn, role: Candidate): void {
  const { state } = turn;
  const own = role.granted.has(state.self.id);
  if (own && isQuorum(configurationIn(state), role.granted)) becomeLeader(turn, role);
  else if (state.role === role && isLost(configurationIn(state), role.refused))
    becomeFollower(turn, "electionLost").electionDeadlineMs = role.electionDeadlineMs;
}
