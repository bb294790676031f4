/**
 * A turn is one call of `step` in progress: the state, the time, and the effects collected so far. This file also
 * decides when each message may leave.
 *
 * Invariant: whatever a message promises is durable before the message is sent: "Updated on stable storage before
 * responding to RPCs" (Figure 2; docs/internals/architecture.md, rule 1).
 * - `send` is for requests, which promise nothing. A VoteRequest may travel while the candidate's own vote is being
 *   synced, and entries may travel while the leader's own copy is. Neither the vote nor the copy counts before it is
 *   durable.
 * - `sendAfterHardState` is for responses that depend on the term or the vote. They wait until `durableWriteId` >=
 *   `hardStateWriteId`.
 * - `sendAfterAppend` is for responses that also depend on entries. They wait until `durableWriteId` >= `writeId`.
 *
 * A response that must wait goes into the `release` list of a `persist` effect, as do all responses of a step that
 * writes. Any other response leaves at once.
 */
import type { Answer, Cause, Effect, Refusal, RoleStatus } from "./effect.ts";
import type { Entry } from "./entry.ts";
import { raiseLastAck } from "./extensions/lease.ts";
import { append, recordPendingWrite, slice } from "./log.ts";
import type { Body, Message } from "./message.ts";
import { roleStatus, type ServerState } from "./state.ts";
import type { Index, LogPosition, NodeId, Term } from "./types.ts";

interface HeldMessage {
  readonly message: Message;
  readonly dependsOn: "term" | "entries";
}

export interface Turn {
  readonly state: ServerState;
  readonly nowMs: number;
  readonly effects: Effect[];
  readonly held: HeldMessage[];
  readonly before: RoleStatus;
  hardStateChanged: boolean;
  /** Set when a snapshot was installed: the log restarts after this position. */
  restartFrom: LogPosition | null;
  /** The index of the first entry that this step appended. */
  appendedFrom: Index | null;
  /** The cause of the last change of role, term or leader in this step. */
  cause: Cause;
}

export function beginTurn(state: ServerState, nowMs: number): Turn {
  if (state.role.name === "leader") raiseLastAck(state, nowMs);
  return {
    state,
    nowMs,
    effects: [],
    held: [],
    before: roleStatus(state),
    hardStateChanged: false,
    restartFrom: null,
    appendedFrom: null,
    cause: "started",
  };
}

const compose = (turn: Turn, to: NodeId | null, body: Body, term: Term): Message => ({
  from: turn.state.self,
  to,
  term,
  body,
});

/**
 * Sends a message that promises nothing, such as a request or a heartbeat, at once. If `to` is null, the message is
 * broadcast.
 */
export function send(turn: Turn, to: NodeId | null, body: Body): void {
  turn.effects.push({ type: "send", message: compose(turn, to, body, turn.state.term) });
}

/** Sends a response once the term and the vote are durable. */
export function sendAfterHardState(turn: Turn, to: NodeId, body: Body): void {
  turn.held.push({ message: compose(turn, to, body, turn.state.term), dependsOn: "term" });
}

/** Sends a response once the term, the vote and the whole log are durable. */
export function sendAfterAppend(turn: Turn, to: NodeId, body: Body): void {
  turn.held.push({ message: compose(turn, to, body, turn.state.term), dependsOn: "entries" });
}

/** Answers a local request, such as a proposal or a read. */
export function answer(turn: Turn, requestId: number, given: Answer): void {
  turn.effects.push({ type: "answer", requestId, answer: given });
}

export const refuse = (turn: Turn, requestId: number, refusal: Refusal): void =>
  answer(turn, requestId, { type: "refused", refusal });

/** Appends `entries` to the log. They are persisted with this step. */
export function appendToLog(turn: Turn, entries: readonly Entry[]): void {
  const [first] = entries;
  if (first === undefined) return;
  append(turn.state.log, entries);
  turn.appendedFrom = Math.min(turn.appendedFrom ?? first.index, first.index);
}

/**
 * Returns the id that this step's write will have. Call it only after the term or the vote has changed in this step.
 */
export const writeIdOfThisTurn = (turn: Turn): number => turn.state.writeId + 1;

function persistOrSend(turn: Turn): void {
  const release: Message[] = [];
  const writes = turn.hardStateChanged || turn.appendedFrom !== null || turn.restartFrom !== null;
  for (const { message, dependsOn } of turn.held)
    if (writes || !isDurable(turn.state, dependsOn)) release.push(message);
    else turn.effects.push({ type: "send", message });
  if (writes || release.length > 0) persist(turn, release);
}

const isDurable = (state: ServerState, dependsOn: HeldMessage["dependsOn"]): boolean =>
  state.durableWriteId >= (dependsOn === "term" ? state.hardStateWriteId : state.writeId);

function persist(turn: Turn, release: readonly Message[]): void {
  const { state, appendedFrom } = turn;
  if (state.durableWriteId === state.writeId) state.diskBusySinceMs = turn.nowMs;
  state.writeId += 1;
  const hardState = turn.hardStateChanged ? { term: state.term, votedFor: state.votedFor } : null;
  if (turn.hardStateChanged) state.hardStateWriteId = state.writeId;
  const entries = appendedFrom === null ? [] : slice(state.log, appendedFrom);
  if (appendedFrom !== null) recordPendingWrite(state.log, state.writeId);
  const { restartFrom } = turn;
  turn.effects.push({ type: "persist", writeId: state.writeId, hardState, entries, restartFrom, release });
}

function announceChange(turn: Turn): void {
  const from = turn.before;
  const to = roleStatus(turn.state);
  if (from.role === to.role && from.term === to.term && from.leader === to.leader) return;
  turn.effects.push({ type: "announce", from, to, cause: turn.cause });
}

/** Emits `setLease` if the lease changed in this step. The end of a lease goes before all other effects. */
function emitLeaseChange({ state, effects }: Turn): void {
  const lease = state.role.name === "leader" ? state.role.lease : null;
  if (lease === state.lease) return;
  state.lease = lease;
  if (lease === null) effects.unshift({ type: "setLease", lease });
  else effects.push({ type: "setLease", lease });
}

/** Returns the earliest time at which this server has something to do. */
export function deadlineMs(state: ServerState): number {
  const { role } = state;
  switch (role.name) {
    case "follower":
      return Math.min(role.electionDeadlineMs, role.probeAtMs);
    case "preCandidate":
    case "candidate":
      return Math.min(role.electionDeadlineMs, role.retryAtMs);
    case "leader":
      return Math.min(role.heartbeatAtMs, role.learnersAtMs, role.transfer?.deadlineMs ?? Number.POSITIVE_INFINITY);
    case "stopped":
      return Number.POSITIVE_INFINITY;
  }
}

export function endTurn(turn: Turn): Effect[] {
  persistOrSend(turn);
  announceChange(turn);
  emitLeaseChange(turn);
  const atMs = deadlineMs(turn.state);
  if (atMs !== turn.state.wakeAtMs) {
    turn.state.wakeAtMs = atMs;
    turn.effects.push({ type: "wakeAt", atMs });
  }
  return turn.effects;
}
