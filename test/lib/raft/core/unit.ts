/**
 * Helpers for tests of a single Raft core. They bring a server into a role, build messages, and filter effects.
 *
 * No test modifies a state directly. Each state is reached through events, so it is one that a real cluster can reach.
 */
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import type { Entry } from "../../../../src/lib/raft/core/entry.ts";
import { captureBeforeStep, checkState, checkStep } from "../../../../src/lib/raft/core/invariants.ts";
import type { Body, Message } from "../../../../src/lib/raft/core/message.ts";
import { configurationIn, initialState, type ServerState } from "../../../../src/lib/raft/core/state.ts";
import { step } from "../../../../src/lib/raft/core/step.ts";
import { deadlineMs } from "../../../../src/lib/raft/core/turn.ts";
import {
  type Configuration,
  configurationOfVoters,
  DEFAULT_TIMING,
  FEATURE_LEVEL_MAX,
  type HardState,
  type LogPosition,
  type Member,
  type NodeId,
} from "../../../../src/lib/raft/core/types.ts";
import { answerText } from "./trace.ts";

export const member = (id: NodeId, incarnation = `${id}-disk-1`): Member => ({ id, incarnation });
export const a = member("a");
export const b = member("b");
export const c = member("c");
export const d = member("d");
export const e = member("e");

export const TIMING = DEFAULT_TIMING;
export const NO_LOG: LogPosition = { index: 0, term: 0 };

export interface ServerSpec {
  readonly self?: Member;
  readonly voters?: readonly Member[];
  readonly hardState?: HardState;
  readonly configuration?: Configuration;
  /** The index and term of the initial log's last entry. All entries get that term. Ignored if `entries` is given. */
  readonly last?: LogPosition;
  readonly entries?: readonly Entry[];
  readonly seed?: number;
  /** Whether the server starts for the first time, as opposed to restarting. Default: true. */
  readonly isNew?: boolean;
  readonly priority?: number;
}

export const command = (index: number, term: number, text = `${index}@${term}`): Entry => ({
  type: "command",
  index,
  term,
  command: new TextEncoder().encode(text),
});

/** Returns a log that ends at the given position, and whose entries all have that position's term. */
export const entriesUpTo = ({ index, term }: LogPosition): Entry[] =>
  Array.from({ length: index }, (_, place) => command(place + 1, term));

/** Returns a log with one entry for each of the given terms, starting at index 1. */
export const logOf = (...terms: number[]): Entry[] => terms.map((term, place) => command(place + 1, term));

/** Returns a server that is not connected yet. It has all features enabled (the highest feature level). */
export const started = (spec: ServerSpec = {}): ServerState =>
  initialState({
    self: spec.self ?? a,
    configuration: spec.configuration ?? configurationOfVoters(spec.voters ?? [a, b, c], 0, FEATURE_LEVEL_MAX),
    hardState: spec.hardState ?? { term: 0, votedFor: null },
    timing: TIMING,
    seed: spec.seed ?? 1,
    isNew: spec.isNew ?? true,
    priority: spec.priority ?? 0,
    entries: spec.entries ?? entriesUpTo(spec.last ?? NO_LOG),
  });

/** Steps the server with `event`, checks the invariants, and returns the effects. */
export function on(state: ServerState, event: Parameters<typeof step>[1], nowMs: number): Effect[] {
  const before = captureBeforeStep(state);
  const effects = step(state, event, nowMs);
  checkStep(before, state);
  checkState(state);
  return effects;
}

export const receiveFrom = (state: ServerState, from: Member, term: number, body: Body, nowMs: number): Effect[] =>
  on(state, { type: "receive", message: { from, to: state.self.id, term, body } }, nowMs);

export const persisted = (state: ServerState, nowMs: number): Effect[] =>
  on(state, { type: "persisted", writeId: state.writeId }, nowMs);

/** Returns a follower that connected at 0 ms and has no pending write. */
export function follower(spec: ServerSpec = {}): ServerState {
  const state = started(spec);
  on(state, { type: "connected" }, 0);
  return state;
}

/** Returns a follower that received a heartbeat from `leader` in `term` at `nowMs`. */
export function followerOf(leader: Member, term: number, nowMs: number, spec: ServerSpec = {}): ServerState {
  const state = follower(spec);
  receiveFrom(state, leader, term, heartbeat(1), nowMs);
  persisted(state, nowMs);
  return state;
}

/** Wakes the server at its next deadline, and returns that time with the effects. */
export function expire(state: ServerState): { readonly nowMs: number; readonly effects: Effect[] } {
  const nowMs = deadlineMs(state);
  return { nowMs, effects: on(state, { type: "wake" }, nowMs) };
}

export function preCandidate(spec: ServerSpec = {}): { readonly state: ServerState; readonly nowMs: number } {
  const state = follower(spec);
  return { state, nowMs: expire(state).nowMs };
}

/** Returns just enough other voters to form a majority, counting this server if it is a voter. */
const others = (state: ServerState): Member[] => {
  const { voters } = configurationIn(state);
  const rest = voters.filter(({ id }) => id !== state.self.id);
  const own = voters.length - rest.length;
  return rest.slice(0, Math.floor(voters.length / 2) + 1 - own);
};

/** Returns a candidate whose own vote is not durable yet, and the effects of the step in which it campaigned. */
export function candidate(spec: ServerSpec = {}): {
  readonly state: ServerState;
  readonly nowMs: number;
  readonly effects: Effect[];
} {
  const { state, nowMs } = preCandidate(spec);
  let effects: Effect[] = [];
  for (const voter of others(state))
    effects = receiveFrom(state, voter, state.term, preVoteGranted(state.term + 1), nowMs);
  return { state, nowMs, effects };
}

/** Returns a leader that a bare majority has just elected, and the effects of the step in which it won. */
export function leader(spec: ServerSpec = {}): {
  readonly state: ServerState;
  readonly nowMs: number;
  readonly effects: Effect[];
} {
  const { state, nowMs } = candidate(spec);
  let effects = persisted(state, nowMs);
  for (const voter of others(state)) effects = receiveFrom(state, voter, state.term, voteGranted, nowMs);
  return { state, nowMs, effects };
}

export const heartbeat = (round: number, commitIndex = 0): Body => ({ type: "heartbeat", round, commitIndex });
export const heartbeatAck = (round: number, verifiedIndex = 0, matchIndex = verifiedIndex): Body => ({
  type: "heartbeatAck",
  round,
  verifiedIndex,
  matchIndex,
  priority: 0,
  status: { featureLevel: FEATURE_LEVEL_MAX, leaseMs: 0, appliedIndex: 0, isReplaying: false },
});
/**
 * Starts a read on the leader, and lets followers b and c answer the heartbeat that confirms it. c reports that it has
 * no matching entries. Returns the effects of c's answer.
 */
export function readRound(state: ServerState, nowMs: number): Effect[] {
  on(state, { type: "readIndex", requestIds: [nowMs] }, nowMs);
  const round = state.role.name === "leader" ? state.role.round : 0;
  receiveFrom(state, b, 1, heartbeatAck(round, state.commitIndex), nowMs);
  return receiveFrom(state, c, 1, heartbeatAck(round, 0), nowMs);
}

export const appendEntries = (prev: LogPosition, entries: readonly Entry[] = [], commitIndex = 0): Body => ({
  type: "appendEntries",
  prev,
  entries,
  commitIndex,
});
export const appendAck = (matchIndex: number): Body => ({ type: "appendAck", matchIndex });
export const appendRefusal = (prevIndex: number, hint: LogPosition = NO_LOG): Body => ({
  type: "appendRefusal",
  prevIndex,
  hint,
});
export const voteRequest = (last: LogPosition = NO_LOG, transfer = false): Body => ({
  type: "voteRequest",
  last,
  transfer,
});
export const voteGranted: Body = { type: "voteResponse", granted: true, early: false };
export const voteGrantedEarly: Body = { type: "voteResponse", granted: true, early: true };
export const voteRefused: Body = { type: "voteResponse", granted: false, early: false };
export const preVoteRequest = (nextTerm: number, last: LogPosition = NO_LOG, tiebreaker = 0): Body => ({
  type: "preVoteRequest",
  nextTerm,
  last,
  isHinted: false,
  tiebreaker,
});
export const preVoteGranted = (nextTerm: number): Body => ({ type: "preVoteResponse", nextTerm, granted: true });
export const preVoteRefused = (nextTerm: number): Body => ({ type: "preVoteResponse", nextTerm, granted: false });
export const timeoutNow: Body = { type: "timeoutNow" };

/** Returns the messages among `effects` that are sent at once, without waiting for a disk write. */
export const sentMessages = (effects: readonly Effect[]): Message[] =>
  effects.flatMap((effect) => (effect.type === "send" ? [effect.message] : []));

/** Returns the messages that are held back until a write is durable. */
export const held = (effects: readonly Effect[]): Message[] =>
  effects.flatMap((effect) => (effect.type === "persist" ? effect.release : []));

/** Returns all messages among `effects`: those sent at once, and those held back until a write is durable. */
export const messages = (effects: readonly Effect[]): Message[] => [...sentMessages(effects), ...held(effects)];

export const written = (effects: readonly Effect[]): HardState[] =>
  effects.flatMap((effect) => (effect.type === "persist" && effect.hardState !== null ? [effect.hardState] : []));

export const answers = (effects: readonly Effect[]): string[] =>
  effects.flatMap((effect) => (effect.type === "answer" ? [answerText(effect.answer)] : []));

export const causes = (effects: readonly Effect[]): string[] =>
  effects.flatMap((effect) => (effect.type === "announce" ? [effect.cause] : []));
