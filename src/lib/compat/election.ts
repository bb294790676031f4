/**
 * The elections of nats-io/graft: its messages, without its faults.
 *
 * A follower that hears no leader for a random time becomes a candidate of the next term, votes for itself and asks the
 * others. A majority of `size` elects; the leader then sends heartbeats. There is no log: an application may give its position
 * along with the request, and refuse its vote to whoever is behind.
 *
 * Laws, each where the original errs:
 * - a vote is never taken back within its term, neither by a heartbeat of that term nor by a write that failed;
 * - a vote, and the candidate's own, is on disk before anybody hears of it; so is the term of whatever is said;
 * - a voter grants once a term, in one message: two copies of a request get no two votes from us, and so a candidate that
 *   cannot tell voters apart counts ours once. For the same reason a candidate asks once a term;
 * - a vote that names its voter is counted once. Those of Go nodes do not; they are counted as they come, and `Votes` keeps
 *   them apart, so that it is known what the lead rests on;
 * - the first heartbeat leaves with the election, not an interval later;
 * - who loses NATS stops leading, and campaigns only when it is back; who hears another leader of its own term gives way;
 * - a higher term is taken from whatever message brings it, also from a candidate whose position is refused (5.1).
 *
 * Not here, since the messages of the protocol cannot carry them: PreVote, CheckQuorum, leases. A leader that is cut off by
 * the network behind a living connection does not find out.
 */
import type { Cause, RoleStatus } from "../core/effect.ts";
import type { NodeId, Term } from "../core/types.ts";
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
  /** Said in this turn; whether at once or behind a write is decided at its end. */
  readonly outbox: ElectionMessage[];
  ballotChanged: boolean;
  cause: Cause;
}

/** Changes `state`, and says what is to be done. */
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

/** Of this or a higher term. A vote of this term stays. */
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
 * A term above ours was never ours, since a term is on disk before it is spoken of. One that we campaigned in comes back to us
 * only where the connection echoes. Anything else may be late word of our former life, or of our former connection: a server that
 * stood still, or was cut off from the others, passes it on when it can.
 */
function handleOwnId({ state, effects }: Turn, term: Term): void {
  if (term > state.term || (!state.echoes && term === state.ownTerm)) effects.push({ type: "duplicateId" });
}

function decideVote(turn: Turn, term: Term, candidate: NodeId, acceptable: boolean): void {
  const { state, outbox } = turn;
  // The vote was sent when it was given. The candidate may be one that counts each copy.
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

/** A majority without our own vote waits for it. */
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
  // A follower has nothing to say that would bring the ballot to the disk, and of a term that is not there nobody is told.
  if (state.unsaved && state.saveAgainAtMs !== null && nowMs >= state.saveAgainAtMs) turn.ballotChanged = true;
}

/** Once a term. Whom we follow stays the one that we heard first. */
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

/** What was to be told behind a save that failed was dropped with it. */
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

/** What was promised in that write was not said. The vote stays given in memory: to take it back would be to vote twice. */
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

/** What was said leaves at once where all that it may rest on is on disk, else behind a write. */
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

/** Whether a leader's votes suffice without those that name nobody: then no second leader of its term can exist among `size`. */
export const restsOnNamedVotes = (size: number, { named }: Votes): boolean => named.size >= quorumOf(size);
