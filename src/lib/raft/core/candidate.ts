/**
 * Elections on the candidate's side: first a PreVote (thesis 9.6), then the real campaign (§5.2).
 *
 * Invariants:
 * - A server raises `term` only after a quorum has granted its PreVote, so a server that was partitioned or is behind
 *   disturbs nobody when it returns. There are two exceptions, in which the leader is stepping down anyway: the target
 *   of a TimeoutNow, and the successor of a leader whose connection has ended (`extensions/hint.ts`).
 * - `granted` holds each voter's id at most once. A candidate adds its own id only when its own vote is durable.
 *   Otherwise a crash would let the candidate vote again in a term that it has won (docs/internals/architecture.md,
 *   rule 1).
 *
 * A refused vote suggests a split vote, which may elect nobody (§5.2). The candidate then starts a new PreVote after a
 * random one to two heartbeat intervals. A PreVote is harmless, so the candidate need not wait a whole election
 * timeout. A shorter wait would lose responses that are still in flight.
 *
 * A PreVote for the next term does not abandon the candidacy in the current term: late votes still count. Otherwise a
 * voter whose fsync takes longer than an election timeout would be late in every term, and a cluster that needs this
 * vote would never elect a leader.
 */
import type { Cause } from "./effect.ts";
import { isEarly } from "./extensions/lease.ts";
import { suspendPriority } from "./extensions/priority-suspension.ts";
import { diskIsStalled } from "./extensions/sync-time.ts";
import { becomeFollower, drawElectionDeadlineMs, enterTerm, resetElectionTimer } from "./follower.ts";
import { becomeLeader } from "./leader.ts";
import { lastPosition } from "./log.ts";
import type { Message, PreVoteResponse, VoteResponse } from "./message.ts";
import { isLost, isQuorum, isVoter } from "./quorum.ts";
import { nextBetween, nextUint32 } from "./random.ts";
import {
  type Campaigner,
  type Candidate,
  candidacyOf,
  configurationIn,
  type Follower,
  type PreCandidate,
  type ServerState,
} from "./state.ts";
import { send, type Turn, writeIdOfThisTurn } from "./turn.ts";

const FEW_VOTERS_MAX = 9;

/**
 * The factor by which a large cluster lengthens its retry intervals. When every server sends requests to every other,
 * the number of messages grows with the square of the voters. Once responses take longer than the interval, retries
 * only delay them further.
 */
const clusterSizeFactor = (state: ServerState): number =>
  Math.max(1, configurationIn(state).voters.length / FEW_VOTERS_MAX) ** 2;

/**
 * Schedules the next retry. After a hint the first retries come early, because voters may have to probe the leader
 * before they respond.
 */
function planNextRequest({ nowMs, state }: Turn, role: Campaigner): void {
  const { heartbeatMs, earlyStartStepMs } = state.timing;
  const backoffMs = role.isHinted ? earlyStartStepMs * (1 << Math.min(role.requestCount, 20)) : heartbeatMs;
  role.retryAtMs = nowMs + clusterSizeFactor(state) * Math.min(heartbeatMs, backoffMs);
  role.requestCount += 1;
}

/** A follower starts a PreVote when its election timeout has passed (§5.2), or a hint has cut it short. */
export function handleFollowerTimeout(turn: Turn, role: Follower): void {
  if (diskIsStalled(turn.state, turn.nowMs)) resetElectionTimer(turn);
  else startPreVote(turn, role.isLeaderGone ? "leaderGone" : "electionTimeout");
}

/** Becomes a pre-candidate, forgets the known leader, and asks the voters whether they would vote for this server. */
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

/**
 * Steps back for a rival pre-candidate for about the length of an election. If nobody has won by then,
 * this server starts a new PreVote. A server whose candidacy nobody has refused stays, because slow disks
 * may yet deliver its votes.
 */
export function yieldToRival(turn: Turn, role: PreCandidate): void {
  if (role.candidacy?.refused.size === 0) return;
  const electionDeadlineMs = retryDeadlineMs(turn, role.electionDeadlineMs);
  becomeFollower(turn, "votedForOther").electionDeadlineMs = electionDeadlineMs;
}

/**
 * "To begin an election, a follower increments its current term and transitions to candidate state. It then votes for
 * itself…" (§5.2).
 */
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

/** Handles a deadline of a candidate or pre-candidate. */
export function wakeCampaigner(turn: Turn, role: Campaigner): void {
  const { state, nowMs } = turn;
  if (diskIsStalled(state, nowMs)) waitForDisk(turn, role);
  else if (nowMs >= role.electionDeadlineMs) handleElectionTimeout(turn, role);
  else if (nowMs >= role.retryAtMs) retryRequests(turn, role);
}

/**
 * A server with a stalled disk sends no requests, because each would reset the voters' election timers. Voters with
 * faster disks then elect one of their own. A candidate keeps its votes, and wins with them if all disks are as slow.
 */
function waitForDisk(turn: Turn, role: Campaigner): void {
  if (role.name === "preCandidate") {
    becomeFollower(turn, "diskStalled");
    return;
  }
  suspendPriority(turn.state, turn.nowMs, "slowDisk");
  role.electionDeadlineMs = drawElectionDeadlineMs(turn);
  planNextRequest(turn, role);
}

/**
 * "…each candidate will time out and start a new election" (§5.2), beginning with a PreVote. The exception is a
 * candidate that nobody has refused and whose own vote is still being written. A new term would queue behind that write
 * and discard the votes already received, so the candidate keeps waiting.
 */
function handleElectionTimeout(turn: Turn, role: Campaigner): void {
  const isRefused = role.name === "candidate" && role.refused.size > 0;
  if (role.name === "preCandidate" || isRefused || role.granted.has(turn.state.self.id))
    return startPreVote(turn, isRefused ? "electionLost" : "electionTimeout");
  role.electionDeadlineMs = drawElectionDeadlineMs(turn);
  retryRequests(turn, role);
}

/** Repeats the request, which may have been lost (§5.1). A voter that has already voted gives the same vote again. */
function retryRequests(turn: Turn, role: Campaigner): void {
  if (role.name === "preCandidate") requestPreVotes(turn, role);
  else requestVotes(turn, role);
}

/**
 * Records a response under the voter's id. A duplicate counts once, and a response from another incarnation does not
 * count.
 */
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

/** Counts a vote response of the current term towards this server's candidacy. */
export function countVote(turn: Turn, message: Message, response: VoteResponse): void {
  const role = candidacyOf(turn.state.role);
  if (role === null) return;
  // A replaced server that still runs shares its address with its replacement, and receives the votes for it too.
  if (response.candidate !== undefined && response.candidate !== turn.state.self.incarnation) return;
  const wasRefused = role.refused.size > 0;
  recordVote(turn, role, message, response.granted);
  if (!wasRefused && role.refused.size > 0) role.electionDeadlineMs = retryDeadlineMs(turn, role.electionDeadlineMs);
  // The voter's latest response decides. The voter has acknowledged no leader of an older term since its first one.
  if (response.early) role.early.add(message.from.id);
  else role.early.delete(message.from.id);
  if (response.waivesLease === true) role.hasWaiver = true;
  decideElection(turn, role);
}

/**
 * Brings `deadlineMs` forward to one or two heartbeat intervals from now. Infinity (no election at all) stays Infinity.
 */
function retryDeadlineMs({ state, nowMs }: Turn, deadlineMs: number): number {
  if (deadlineMs === Number.POSITIVE_INFINITY) return deadlineMs;
  const { heartbeatMs } = state.timing;
  return Math.min(
    deadlineMs,
    nowMs + clusterSizeFactor(state) * nextBetween(state.random, heartbeatMs, 2 * heartbeatMs),
  );
}

/** Counts the candidate's own vote once the disk has confirmed the write that holds it. */
export function countOwnVote(turn: Turn): void {
  const { state } = turn;
  const role = candidacyOf(state.role);
  if (role === null || state.durableWriteId < role.ownVoteWriteId) return;
  if (role.granted.has(state.self.id)) return;
  role.granted.add(state.self.id);
  decideElection(turn, role);
}

/**
 * Ends the election if it is won or lost. A quorum of other voters is not enough: a leader's own term and vote must be
 * durable before it leads. A candidate that has lost keeps its election deadline, and a server that has already begun
 * the next PreVote continues with it.
 */
function decideElection(turn: Turn, role: Candidate): void {
  const { state } = turn;
  const own = role.granted.has(state.self.id);
  if (own && isQuorum(configurationIn(state), role.granted)) becomeLeader(turn, role);
  else if (state.role === role && isLost(configurationIn(state), role.refused))
    becomeFollower(turn, "electionLost").electionDeadlineMs = role.electionDeadlineMs;
}
