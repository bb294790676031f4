/**
 * The election logic of protocol `graft`: the messages of nats-io/graft, without its bugs. This file does no I/O.
 *
 * A follower that receives no heartbeat for a random time becomes a candidate in the next term, votes for itself and
 * requests votes. A majority of `size` elects it, and it then sends heartbeats. There is no log. Instead, an
 * application may attach its position to a vote request, and refuse to vote for a candidate that is behind.
 *
 * Invariants, each of which the Go library breaks:
 *
 * - A vote is never withdrawn within its term, neither by a heartbeat of that term nor by a failed write.
 * - A vote, including the candidate's own, is durable before it is sent or counted. So is the term of every message.
 * - A voter sends one granted vote a term, even for a duplicated request, because a Go candidate cannot tell voters
 *   apart and would count each copy. For the same reason, a candidate sends one request a term.
 * - A vote that names its voter is counted once. Anonymous votes from Go nodes are counted as they arrive. `Votes`
 *   keeps the two apart, so that the report can state which guarantee holds.
 * - A new leader sends its first heartbeat immediately, not one interval later.
 * - A node that loses NATS steps down, and campaigns only after it reconnects. A leader that receives a heartbeat from
 *   another leader of its term steps down.
 * - A higher term is adopted from any message, even from a candidate whose position is refused (Raft paper, §5.1).
 *
 * The protocol's messages cannot carry PreVote, CheckQuorum or leases. A partitioned leader whose NATS connection is
 * still up therefore does not notice the partition.
 */
import type { Cause, RoleStatus } from "../../raft/core/effect.ts";
import type { NodeId, Term } from "../../raft/core/types.ts";
import type { Ballot, ElectionMessage } from "./ports.ts";
import type { ElectionEffect, ElectionEvent } from "./protocol.ts";
import {
  drawTimeoutMs,
  type ElectionCandidate,
  type ElectionState,
  leaderKnownTo,
  quorumOf,
  type Votes,
  votesOf,
} from "./state.ts";

interface Turn {
  readonly state: ElectionState;
  readonly nowMs: number;
  readonly effects: ElectionEffect[];
  /** The messages of this turn. `flushOutbox` decides whether they are sent now or after a write. */
  readonly outbox: ElectionMessage[];
  ballotChanged: boolean;
  cause: Cause;
}

/** Applies `event` to `state` in place, and returns the effects that the driver must perform. */
export function stepElection(state: ElectionState, event: ElectionEvent, nowMs: number): readonly ElectionEffect[] {
  if (state.role.name === "stopped") return [];
  const before = electionStatusOf(state);
  const turn: Turn = { state, nowMs, effects: [], outbox: [], ballotChanged: false, cause: "started" };
  handle(turn, event);
  flushOutbox(turn);
  const after = electionStatusOf(state);
  if (!sameStatus(before, after)) turn.effects.push({ type: "announce", from: before, to: after, cause: turn.cause });
  state.wakeAtMs = wakeAtMs(state);
  return turn.effects;
}

export const electionStatusOf = (state: ElectionState): RoleStatus => ({
  role: state.role.name,
  term: state.term,
  leader: leaderKnownTo(state),
});

const sameStatus = (a: RoleStatus, b: RoleStatus): boolean =>
  a.role === b.role && a.term === b.term && a.leader === b.leader;

function wakeAtMs({ role, connected }: ElectionState): number {
  if (role.name === "stopped" || !connected) return Number.POSITIVE_INFINITY;
  return role.name === "leader" ? role.heartbeatAtMs : role.electionAtMs;
}

function handle(turn: Turn, event: ElectionEvent): void {
  switch (event.type) {
    case "wake":
      return wake(turn);
    case "receive":
      return receive(turn, event.message, event.acceptable);
    case "connected":
      turn.state.connected = true;
      return becomeFollower(turn, turn.state.term, null, "connected");
    case "disconnected":
      turn.state.connected = false;
      turn.state.ownTerm = 0;
      return becomeFollower(turn, turn.state.term, null, "disconnected");
    case "persisted":
      return persisted(turn, event.writeId, event.ballot);
    case "persistFailed":
      return persistFailed(turn);
    case "stop":
      turn.state.role = { name: "stopped" };
      turn.cause = "closed";
  }
}

function wake(turn: Turn): void {
  const { state, nowMs } = turn;
  const { role } = state;
  if (nowMs < state.wakeAtMs) return;
  if (role.name === "leader") sendHeartbeat(turn);
  else if (state.connected) campaign(turn);
}

function sendHeartbeat({ state, outbox, nowMs }: Turn): void {
  if (state.role.name !== "leader") return;
  state.role.heartbeatSentAtMs = nowMs;
  state.role.heartbeatAtMs = nowMs + state.timing.heartbeatMs;
  outbox.push({ type: "heartbeat", term: state.term, leader: state.self });
}

const electionAtMs = ({ state, nowMs }: Turn): number => nowMs + drawTimeoutMs(state);

function campaign(turn: Turn): void {
  const { state, outbox } = turn;
  setBallot(turn, state.term + 1, state.self);
  state.ownTerm = state.term;
  state.role = {
    name: "candidate",
    named: new Set(),
    anonymous: 0,
    electionAtMs: electionAtMs(turn),
    ownVoteWriteId: state.writeId + 1,
  };
  turn.cause = "electionTimeout";
  outbox.push({ type: "voteRequest", term: state.term, candidate: state.self, position: new Uint8Array() });
}

function setBallot(turn: Turn, term: Term, votedFor: NodeId | null): void {
  turn.state.term = term;
  turn.state.votedFor = votedFor;
  turn.state.awaitsVote = null;
  turn.ballotChanged = true;
}

/** `term` is the current term or a higher one. A vote in the current term is kept. */
function becomeFollower(turn: Turn, term: Term, leader: NodeId | null, cause: Cause): void {
  const { state } = turn;
  if (term > state.term) setBallot(turn, term, null);
  state.role = { name: "follower", leader, electionAtMs: electionAtMs(turn) };
  turn.cause = cause;
  if (leader !== null) state.leaderContactAtMs = turn.nowMs;
}

function receive(turn: Turn, message: ElectionMessage, acceptable: boolean): void {
  const { state } = turn;
  if (!state.connected) return;
  if (message.type !== "voteResponse" && senderOf(message) === state.self) return handleOwnId(turn, message.term);
  const leader = message.type === "heartbeat" ? message.leader : null;
  if (message.term > state.term) becomeFollower(turn, message.term, leader, "heardHigherTerm");
  switch (message.type) {
    case "voteRequest":
      return decideVote(turn, message.term, message.candidate, acceptable);
    case "voteResponse":
      return countVote(turn, message);
    case "heartbeat":
      return handleHeartbeat(turn, message.term, message.leader);
  }
}

const senderOf = (message: Exclude<ElectionMessage, { type: "voteResponse" }>): NodeId =>
  message.type === "heartbeat" ? message.leader : message.candidate;

/**
 * Decides whether a message with our own id comes from a duplicate node. A term above ours proves it, because we save a
 * term before we send it. So does the term of our latest campaign, unless the connection echoes. Any other message may
 * be a late one from our previous run or connection, delivered by a server that was paused or partitioned.
 */
function handleOwnId({ state, effects }: Turn, term: Term): void {
  if (term > state.term || (!state.echoes && term === state.ownTerm)) effects.push({ type: "duplicateId" });
}

function decideVote(turn: Turn, term: Term, candidate: NodeId, acceptable: boolean): void {
  const { state, outbox } = turn;
  // The vote has been sent already, and a Go candidate would count a second copy.
  if (term === state.term && state.votedFor === candidate) return;
  const { role } = state;
  if (term < state.term || role.name !== "follower" || state.votedFor !== null || !acceptable) {
    outbox.push(voteResponse(state, candidate, state.term, false));
    return;
  }
  setBallot(turn, term, candidate);
  state.awaitsVote = candidate;
  role.electionAtMs = electionAtMs(turn);
  outbox.push(voteResponse(state, candidate, term, true));
}

const voteResponse = ({ self }: ElectionState, candidate: NodeId, term: Term, granted: boolean): ElectionMessage => ({
  type: "voteResponse",
  term,
  candidate,
  granted,
  voter: self,
});

function countVote(turn: Turn, { term, granted, voter }: Extract<ElectionMessage, { type: "voteResponse" }>): void {
  const { state } = turn;
  const { role } = state;
  if (role.name !== "candidate" || term !== state.term || !granted || voter === state.self) return;
  if (voter === null) role.anonymous += 1;
  else role.named.add(voter);
  becomeLeaderIfElected(turn, role);
}

/** A candidate waits until its own vote is durable, even if the other votes are a majority. */
function becomeLeaderIfElected(turn: Turn, candidate: ElectionCandidate): void {
  const { state, nowMs } = turn;
  const { named, anonymous } = candidate;
  if (!named.has(state.self) || votesOf(candidate) < quorumOf(state.size)) return;
  state.role = { name: "leader", named, anonymous, heartbeatAtMs: nowMs, heartbeatSentAtMs: nowMs };
  turn.cause = "electionWon";
  sendHeartbeat(turn);
}

function handleHeartbeat(turn: Turn, term: Term, leader: NodeId): void {
  const { state, nowMs } = turn;
  const { role } = state;
  if (term < state.term) return;
  if (role.name !== "follower") {
    if (role.name === "leader") reportTwoLeaders(turn, state.self, leader);
    return becomeFollower(turn, term, leader, "heardLeader");
  }
  if (role.leader !== null && role.leader !== leader) return reportTwoLeaders(turn, role.leader, leader);
  if (role.leader === null) turn.cause = "heardLeader";
  role.leader = leader;
  role.electionAtMs = electionAtMs(turn);
  state.leaderContactAtMs = nowMs;
  // Retry a failed save. A follower sends no message that would trigger the write, and its term is not announced until
  // it is durable.
  if (state.unsaved && state.saveAgainAtMs !== null && nowMs >= state.saveAgainAtMs) turn.ballotChanged = true;
}

/** Reports two leaders at most once a term. A follower keeps following the first of them. */
function reportTwoLeaders({ state, effects }: Turn, leader: NodeId, other: NodeId): void {
  if (state.twoLeadersTerm === state.term) return;
  state.twoLeadersTerm = state.term;
  effects.push({ type: "twoLeaders", term: state.term, leader, other });
}

function persisted(turn: Turn, writeId: number, ballot: Ballot): void {
  const { state } = turn;
  state.durableWriteId = Math.max(state.durableWriteId, writeId);
  state.durableTerm = ballot.term;
  if (state.durableWriteId < state.writeId) return;
  state.unsaved = false;
  state.awaitsVote = null;
  if (state.saveAgainAtMs !== null) announceAgain(turn);
  if (state.role.name !== "candidate") return;
  state.role.named.add(state.self);
  becomeLeaderIfElected(turn, state.role);
}

/** Repeats the announcement that was dropped when a save failed. */
function announceAgain({ state, effects }: Turn): void {
  state.saveAgainAtMs = null;
  if (state.role.name !== "follower") return;
  const now = electionStatusOf(state);
  effects.push({
    type: "announce",
    from: now,
    to: now,
    cause: now.leader === null ? "heardHigherTerm" : "heardLeader",
  });
}

/**
 * The messages that waited for the failed write were not sent. The vote is kept in memory, because withdrawing it could
 * lead to a second vote in the term.
 */
function persistFailed(turn: Turn): void {
  const { state, effects, nowMs } = turn;
  state.unsaved = true;
  state.saveAgainAtMs = nowMs + state.timing.electionTimeoutMinMs;
  const { awaitsVote: candidate } = state;
  state.awaitsVote = null;
  if (candidate !== null)
    effects.push({ type: "send", message: voteResponse(state, candidate, state.durableTerm, false) });
  if (state.role.name !== "follower") becomeFollower(turn, state.term, null, "diskFailed");
}

/** Sends the turn's messages immediately if the ballot is durable. Otherwise they wait for the write. */
function flushOutbox(turn: Turn): void {
  const { state, outbox, effects } = turn;
  const writes = turn.ballotChanged || (state.unsaved && outbox.length > 0);
  if (!writes && state.durableWriteId === state.writeId) {
    for (const message of outbox) effects.push({ type: "send", message });
    return;
  }
  if (!writes && outbox.length === 0) return;
  if (writes) state.writeId += 1;
  if (writes) state.unsaved = false;
  const ballot = writes ? { term: state.term, votedFor: state.votedFor } : null;
  effects.push({ type: "persist", writeId: state.writeId, ballot, release: outbox });
}

/**
 * Reports whether the named votes alone are a majority. If so, the term cannot have a second leader among `size` nodes.
 */
export const restsOnNamedVotes = (size: number, { named }: Votes): boolean => named.size >= quorumOf(size);
