/**
 * One server of the model checker: the production core with an abstract clock and a disk that loses writes that are not
 * durable.
 *
 * The model calls the production `step` unchanged and checks the core's invariants after each call. To keep the state
 * space finite, it normalizes whatever cannot affect an election:
 * - Time. A deadline may expire at any moment, so all deadlines have one value. The model chooses whether the leader
 *   was seen recently, for each message where that matters. Randomness affects only deadlines, so the generator's state
 *   is fixed.
 * - Hints that a leader is gone never arrive, and no successor is named. Their effects, ending leader stickiness and
 *   shortening a wait, can happen here at any moment anyway. A server that skips PreVote is in the same state as one
 *   that won it, because PreVote changes no other server.
 * - Writes are numbered from the last durable one. A write that only holds messages is merged into the write that it
 *   waits for.
 * - The leader's knowledge of its followers' logs is fixed. AppendEntries and its responses are always lost, which the
 *   network permits.
 * - Leases are disabled (`leaseMs` is 0), so a waiver changes nothing and is left out. Nothing is committed, so no
 *   server is behind in applying its log.
 */

import { ValueWriter } from "../../../lib/operations/diagnostics/recorder/value-writer.ts";
import type { Effect } from "../../../lib/raft/core/effect.ts";
import type { Entry } from "../../../lib/raft/core/entry.ts";
import type { Event } from "../../../lib/raft/core/event.ts";
import { newDiskHistory } from "../../../lib/raft/core/extensions/fields.ts";
import { captureBeforeStep, checkState, checkStep } from "../../../lib/raft/core/invariants.ts";
import type { Message } from "../../../lib/raft/core/message.ts";
import { newProgress } from "../../../lib/raft/core/progress.ts";
import {
  type Campaigner,
  type Candidate,
  initialState,
  type Role,
  type ServerState,
} from "../../../lib/raft/core/state.ts";
import { step } from "../../../lib/raft/core/step.ts";
import {
  configurationOfVoters,
  DEFAULT_TIMING,
  FEATURE_LEVEL_MAX,
  type HardState,
  type Member,
  type NodeId,
  sameMember,
} from "../../../lib/raft/core/types.ts";

type Persist = Extract<Effect, { type: "persist" }>;

/** One server between two events, in its canonical form. */
export interface ModelNode {
  readonly state: ServerState;
  /** The durable state, which survives a crash. */
  readonly disk: { readonly hardState: HardState; readonly entries: readonly Entry[] };
  /** The pending writes, oldest first. */
  readonly writes: readonly Persist[];
  readonly crashesLeft: number;
}

/** An event on one server. */
export type ModelEvent =
  /** The server's deadline expires. A leader then finds that it has lost contact with the majority. */
  | { readonly type: "deadline" }
  /** `leaderIsFresh` says whether the server received a message from its leader within the minimum election timeout. */
  | { readonly type: "receive"; readonly message: Message; readonly leaderIsFresh: boolean }
  /** The oldest write becomes durable, the messages that it held are sent, and the server is notified. */
  | { readonly type: "sync" }
  /**
   * The server crashes and restarts. Its first `kept` pending writes become durable without notification, and the rest
   * are lost.
   */
  | { readonly type: "crash"; readonly kept: number };

export interface Transition {
  readonly node: ModelNode;
  /** The election messages that were sent, in canonical form. */
  readonly sent: readonly Message[];
  /** The core's events and effects in order, for printing a path. */
  readonly steps: readonly { readonly event: Event; readonly effects: readonly Effect[] }[];
}

export const MODEL_IDS: readonly NodeId[] = ["n1", "n2", "n3"];
const memberOf = (id: NodeId): Member => ({ id, incarnation: `${id}-disk` });
const CONFIGURATION = configurationOfVoters(MODEL_IDS.map(memberOf), 0, FEATURE_LEVEL_MAX);
/** Any finite value works, because it is compared only with SOON_MS and LATE_MS. */
const DEADLINE_MS = 1_000;
const SOON_MS = 0;
const LATE_MS = 1_000_000;

/** Thrown when an invariant is violated, which ends the search. */
export class ModelViolation extends Error {}

export function newNode(id: NodeId, crashes: number): ModelNode {
  return started(id, { hardState: { term: 0, votedFor: null }, entries: [] }, crashes).node;
}

function started(id: NodeId, disk: ModelNode["disk"], crashesLeft: number): Transition {
  const state = initialState({
    self: memberOf(id),
    configuration: CONFIGURATION,
    hardState: disk.hardState,
    timing: DEFAULT_TIMING,
    seed: 0,
    entries: disk.entries,
  });
  return advanced({ state, disk, writes: [], crashesLeft }, { type: "connected" }, SOON_MS);
}

/** Applies `event` to a copy of the server. @throws ModelViolation, or whatever the core throws */
export function happen(node: ModelNode, event: ModelEvent): Transition {
  const copy: ModelNode = { ...node, state: structuredClone(node.state) };
  switch (event.type) {
    case "deadline":
      return advanced(copy, { type: "wake" }, LATE_MS);
    case "receive": {
      const { message, leaderIsFresh } = event;
      return advanced(copy, { type: "receive", message }, leaderIsFresh ? SOON_MS : LATE_MS);
    }
    case "sync":
      return synced(copy);
    case "crash":
      return crashed(copy, event.kept);
  }
}

function advanced(node: ModelNode, event: Event, nowMs: number): Transition {
  const { state } = node;
  const before = captureBeforeStep(state);
  const effects = step(state, event, nowMs);
  checkStep(before, state);
  checkState(state);
  const added = effects.filter((effect) => effect.type === "persist");
  const writes = added.reduce((queue, write) => enqueued(queue, write, event), node.writes);
  const sent = effects.flatMap((effect) => (effect.type === "send" ? [effect.message] : []));
  return { node: canonical({ ...node, writes }), sent: ofElections(sent, event), steps: [{ event, effects }] };
}

/**
 * Merges a write that only holds messages into the previous write (group commit), and drops duplicate messages. This
 * hides no behaviour, because the network can delay and duplicate messages anyway.
 */
function enqueued(queue: readonly Persist[], write: Persist, event: Event): readonly Persist[] {
  const held = new Set(queue.flatMap(({ release }) => release.map(keyOf)));
  const release = ofElections(write.release, event).filter((message) => !held.has(keyOf(message)));
  const last = queue.at(-1);
  if (write.hardState !== null || write.entries.length > 0 || last === undefined)
    return [...queue, { ...write, release }];
  const joined = { ...last, writeId: write.writeId, release: [...last.release, ...release] };
  return [...queue.slice(0, -1), joined];
}

function synced(node: ModelNode): Transition {
  const [write, ...writes] = node.writes;
  if (write === undefined) throw new RangeError("nothing waits for the disk");
  const disk = diskAfter(node.disk, write);
  const event = { type: "persisted", writeId: write.writeId } as const;
  const next = advanced({ ...node, disk, writes }, event, SOON_MS);
  return { ...next, sent: [...ofElections(write.release, null), ...next.sent] };
}

function crashed({ state, disk, writes, crashesLeft }: ModelNode, kept: number): Transition {
  const left = writes.slice(0, kept).reduce(diskAfter, disk);
  const next = started(state.self.id, left, crashesLeft - 1);
  if (next.node.state.term < left.hardState.term)
    throw new ModelViolation(`${state.self.id} starts in a term before the one on its disk`);
  return next;
}

/**
 * Applies a write, and checks that the term on disk never decreases and that a vote is never changed within its term.
 */
function diskAfter(disk: ModelNode["disk"], { hardState, entries }: Persist): ModelNode["disk"] {
  const { term, votedFor } = disk.hardState;
  if (hardState !== null && hardState.term < term) throw new ModelViolation("the term on the disk goes back");
  const isOther = hardState?.votedFor == null || votedFor === null || !sameMember(hardState.votedFor, votedFor);
  if (hardState !== null && hardState.term === term && votedFor !== null && isOther)
    throw new ModelViolation(`the vote on the disk for ${votedFor.id} in term ${term} is written over`);
  const [first] = entries;
  const kept = first === undefined ? disk.entries : [...disk.entries.slice(0, first.index - 1), ...entries];
  return { hardState: hardState ?? disk.hardState, entries: kept };
}

/** Keeps the messages that can affect an election. Replication messages are always lost. */
function ofElections(messages: readonly Message[], cause: Event | null): Message[] {
  const received = cause?.type === "receive" ? cause.message : null;
  return messages.flatMap((message) => {
    const { body, term } = message;
    switch (body.type) {
      case "preVoteRequest":
      case "preVoteResponse":
      case "voteRequest":
        return [message];
      case "voteResponse":
        return [{ ...message, body: { type: body.type, granted: body.granted, early: body.early } }];
      case "heartbeat":
        return [{ ...message, body: { type: body.type, round: 1, commitIndex: 0 } }];
      case "heartbeatAck":
        // An acknowledgement to a leader of the same term cannot affect an election in this model.
        if (received !== null && received.term === term) return [];
        return [{ ...message, body: { type: body.type, round: 1, verifiedIndex: 0, matchIndex: 0, priority: 0 } }];
      default:
        return [];
    }
  });
}

/** Normalizes a server so that states with the same possible futures are equal. Mutates `state`. */
export function canonical({ state, disk, writes, crashesLeft }: ModelNode): ModelNode {
  const durable = state.durableWriteId;
  /** Renumbers a write by its position among the pending writes, from 1. A durable write gets 0. */
  const numbered = (writeId: number): number =>
    writeId <= durable ? 0 : 1 + writes.filter((write) => write.writeId < writeId).length;
  state.writeId = writes.length;
  state.hardStateWriteId = numbered(state.hardStateWriteId);
  state.durableWriteId = 0;
  state.log.writes = state.log.writes.map((write) => ({ ...write, writeId: numbered(write.writeId) }));
  state.log.configurations = [{ index: 0, configuration: CONFIGURATION }];
  const hasLeader = state.role.name === "follower" && state.role.leader !== null;
  state.leaderContactAtMs = hasLeader ? SOON_MS : Number.NEGATIVE_INFINITY;
  state.lastAckAtMs = Number.NEGATIVE_INFINITY;
  delete state.leasesEndedInTerm;
  delete state.applyLag;
  state.disk = newDiskHistory();
  state.diskBusySinceMs = Number.POSITIVE_INFINITY;
  state.wakeAtMs = DEADLINE_MS;
  state.random.seed = 0;
  state.ignored.notMember = 0;
  state.lease = null;
  state.role = canonicalRole(state, state.role, numbered);
  return {
    state,
    disk,
    writes: writes.map((write) => ({
      ...write,
      writeId: numbered(write.writeId),
      release: write.release
        .map((message) => [keyOf(message), message] as const)
        .sort(byKey)
        .map(([, message]) => message),
    })),
    crashesLeft,
  };
}

const byKey = ([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number =>
  a < b ? -1 : a > b ? 1 : 0;

function canonicalRole({ self }: ServerState, role: Role, numbered: (writeId: number) => number): Role {
  const waits = { electionDeadlineMs: DEADLINE_MS, retryAtMs: DEADLINE_MS };
  const sorted = (ids: ReadonlySet<NodeId>): Set<NodeId> => new Set([...ids].sort());
  const pollingState = ({ granted, refused }: Campaigner) => ({
    granted: sorted(granted),
    refused: sorted(refused),
    ...waits,
  });
  const campaigning = (candidate: Candidate): Candidate => ({
    ...candidate,
    ...pollingState(candidate),
    early: new Set(),
    ownVoteWriteId: numbered(candidate.ownVoteWriteId),
  });
  switch (role.name) {
    case "follower":
      return { ...role, successor: null, electionDeadlineMs: DEADLINE_MS };
    case "preCandidate":
      return { ...role, ...pollingState(role), candidacy: role.candidacy && campaigning(role.candidacy) };
    case "candidate":
      return campaigning(role);
    case "leader": {
      delete role.syncs;
      const others = MODEL_IDS.filter((id) => id !== self.id).map(memberOf);
      // Each follower has a batch in flight that never arrives.
      const inFlight = (): { lastIndex: number; bytes: number }[] => [{ lastIndex: 0, bytes: 0 }];
      const progress = others.map((member) => ({ ...newProgress(member, 0, 0), inFlight: inFlight() }));
      return {
        ...role,
        granted: new Set([self.id]),
        round: 1,
        rounds: [],
        heartbeatAtMs: DEADLINE_MS,
        progress: new Map(progress.map((one) => [one.member.id, one])),
        uncommittedBytes: 0,
        electedAtMs: 0,
        leaseFromMs: 0,
        lease: null,
        offerAtMs: Number.POSITIVE_INFINITY,
      };
    }
    case "stopped":
      return role;
  }
}

/** Returns whether the handling of the message depends on how recently the server's leader was seen. */
export const dependsOnFreshness = ({ state }: ModelNode, { body }: Message): boolean =>
  state.role.name === "follower" &&
  state.role.leader !== null &&
  (body.type === "preVoteRequest" || body.type === "voteRequest");

/** Returns a string that is equal for structurally equal values. */
export function keyOf(value: unknown): string {
  const writer = new ValueWriter();
  writer.write(value);
  return writer.bytes().toString("latin1");
}

/** A renaming of the servers, in which `MODEL_IDS[i]` becomes `MODEL_IDS[permutation[i]]`. */
export type Permutation = readonly number[];

export const renamedNode = (node: ModelNode, permutation: Permutation): ModelNode =>
  canonical(renamed(node, permutation));

export const renamedMessage = (message: Message, permutation: Permutation): Message => renamed(message, permutation);

function renamed<T>(value: T, permutation: Permutation): T {
  const names = new Map<string, string>();
  permutation.forEach((to, from) => {
    const before = MODEL_IDS[from] ?? "";
    const after = MODEL_IDS[to] ?? "";
    names.set(before, after).set(memberOf(before).incarnation, memberOf(after).incarnation);
  });
  const walk = (held: unknown): unknown => {
    if (typeof held === "string") return names.get(held) ?? held;
    if (typeof held !== "object" || held === null || held instanceof Uint8Array) return held;
    if (Array.isArray(held)) return held.map(walk);
    if (held instanceof Set) return new Set([...held].map(walk));
    if (held instanceof Map) return new Map([...held].map(([key, kept]) => [walk(key), walk(kept)]));
    return Object.fromEntries(Object.entries(held).map(([key, kept]) => [key, walk(kept)]));
  };
  return walk(value) as T;
}
