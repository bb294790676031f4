/**
 * The protocol by which separate processes form a cluster or join one (docs/internals/architecture.md, Formation). Like
 * the Raft core, it is a pure state machine: `stepFormation` takes an event and the time, and returns effects.
 *
 * Each node repeatedly broadcasts its status: free, proposing, bound to a proposal, formed, or joining. The free node
 * with the lowest id proposes the first members, and yields to a proposer with a lower id. A node that knows of a
 * proposal in progress makes none itself. That proposal may already have succeeded, and waiting is better than forming
 * a second cluster with the same name.
 *
 * All decisions use the last message from each peer, so lost, duplicated and stale messages only cost time. A stale
 * "free" makes a proposer wait for a node in vain. A stale "proposing" binds a node until the proposer notices and
 * replies "abandoned". That reply names the proposal and stays true forever.
 *
 * Invariants:
 * - A node is bound to one proposal at a time, and its acceptance is durable before it is sent. The node stays bound
 *   until the proposer reports the proposal as abandoned, or one of the proposed members reports that this cluster or
 *   another one was formed.
 * - A proposer forms the cluster only while it holds the proposal and after all members have accepted that exact
 *   proposal. It never returns to a proposal that it has durably abandoned. So no node belongs to two clusters, and a
 *   cluster id has one set of initial members.
 * - A cluster is founded at a feature level only if every founder has confirmed that level with its acceptance. Nodes
 *   that join learn the level from the members, because the log has no entry that raises the cluster to it.
 * - A node neither announces its status nor decides anything during a write, so its messages always match its disk.
 * - No node proposes before the others have had time to reply that a cluster already exists.
 * - A joining node belongs to the cluster only once the members have committed it as a learner. Until then the leader
 *   may refuse it because another process uses its id, so it writes nothing to disk and sends no Raft messages.
 * - A joining node takes its admission only from a voter. A learner that has not caught up announces the members of
 *   its own admission with index 0, and every later configuration from before that admission would look like a removal.
 * - A request to join names the latest membership change that the node knows of, and is ignored if there is a later
 *   change. Each change, including the node's own admission, thus invalidates all earlier requests, and a replayed
 *   request cannot replace a member.
 * - A member learns of its removal only from a committed configuration that is later than the one that included it. Its
 *   own log is not enough, because a change in that log may never commit or may still need this member's vote.
 */
import { allMembers } from "../../raft/core/quorum.ts";
import {
  type Configuration,
  configurationOfVoters,
  FEATURE_LEVEL_FLOOR,
  FEATURE_LEVEL_MAX,
  type Index,
  type Member,
  type NodeId,
  sameMember,
} from "../../raft/core/types.ts";
import type { Formation } from "../../raft/ports/storage.ts";
import type {
  FormationAim,
  FormationBody,
  FormationMessage,
  FormationProposal,
  FormationRecord,
  FormationWait,
} from "../../wire/formation-types.ts";
import { foundingLevel } from "../../wire/formation-types.ts";
import {
  ANNOUNCE_PERIOD_MS,
  announcedLevelOf,
  byId,
  type FormedPeer,
  formedOf,
  freePeers,
  hasAccepted,
  inDoubt,
  isAmong,
  latestChangeOf,
  recentProposals,
} from "./formation-peers.ts";
import {
  noteKeyMismatch,
  type WaitView,
  waitForAdmission,
  waitForMembers,
  waitForOutcome,
  waitForProposer,
} from "./formation-waits.ts";

/** The interval between a member's status messages. A peer that knows of the member's removal replies to them. */
export const MEMBER_ANNOUNCE_PERIOD_MS = 4_000;
/** A proposal is abandoned if not all members have accepted it within this time. */
export const PROPOSAL_MS = 5_000;

export type FormationStatus = FormationRecord | { readonly type: "formed"; readonly formation: Formation };

export interface FormationState extends WaitView {
  readonly aim: FormationAim;
  /** The highest feature level that this node agrees to. */
  readonly featureLevel: number;
  /** The level of the configuration with which this node was formed, once it is a member. */
  foundedAtLevel: number | undefined;
  /** The status that is on disk. */
  status: FormationStatus;
  /** The index of the latest committed membership change, or 0 if this node does not run Raft yet. */
  changeIndex: Index;
  /** The highest known index at which the committed configuration included this node, or null if none is known. */
  memberAtIndex: Index | null;
  /** The status that is being written. */
  saving: FormationStatus | null;
  announceAtMs: number;
  /** The time at which this node first announced its status. */
  firstAnnouncedAtMs: number;
  proposedAtMs: number;
  /** Set when a refusal or a removal has ended the protocol. */
  isEnded: boolean;
  waitsOn: FormationWait | null;
}

export interface CommittedMembership {
  /**
   * The index of the configuration's entry. It only grows while the node runs. A leader that has committed an entry
   * knows the latest one.
   */
  readonly index: Index;
  /** The last configuration in the log. A node that has just started does not know yet whether it is committed. */
  readonly latest?: Configuration;
  readonly configuration: Configuration;
}

/**
 * The inputs of a step besides the event. `freshId` is 16 new random bytes in hex, and becomes the id of a proposal
 * made in this step.
 */
export interface FormationContext {
  readonly nowMs: number;
  readonly freshId: string;
  /** The committed membership, or null if this node does not run Raft yet. */
  readonly membership: CommittedMembership | null;
}

export type FormationEvent =
  | { readonly type: "wake" }
  | { readonly type: "receive"; readonly message: FormationMessage }
  /** A message has failed the check of the cluster key. This changes only what the node reports. */
  | { readonly type: "keyMismatch"; readonly sender: NodeId }
  /** The write of a `save` or `form` effect is durable. */
  | { readonly type: "saved" };

export type FormationEffect =
  | { readonly type: "send"; readonly message: FormationMessage }
  | { readonly type: "save"; readonly record: FormationRecord }
  /** Writes the formation to the log. Like `save`, it is answered with `saved`. */
  | { readonly type: "form"; readonly formation: Formation }
  | { readonly type: "formed"; readonly formation: Formation }
  /** A node requests to join. The leader decides. */
  | { readonly type: "admit"; readonly member: Member; readonly featureLevel: number }
  /** The members have removed this node from its cluster. */
  | { readonly type: "removed" }
  /** A cluster with this name already exists, and has these members. */
  | { readonly type: "full"; readonly members: readonly Member[] }
  | { readonly type: "duplicateId" }
  | { readonly type: "waits"; readonly on: FormationWait };

type FormationSettings = Pick<FormationState, "size" | "leaseMs" | "aim"> & {
  readonly featureLevel?: number | undefined;
};

export const initialFormation = (
  self: Member,
  { size, leaseMs, aim, featureLevel = FEATURE_LEVEL_FLOOR }: FormationSettings,
  status: FormationStatus,
): FormationState => ({
  self,
  size,
  leaseMs,
  aim,
  featureLevel,
  foundedAtLevel: status.type === "formed" ? status.formation.configuration.featureLevel : undefined,
  status,
  changeIndex: 0,
  memberAtIndex: status.type === "formed" ? firstMemberAtIndex(status.formation, self) : null,
  saving: null,
  peers: new Map(),
  keyMismatches: new Map(),
  announceAtMs: Number.NEGATIVE_INFINITY,
  firstAnnouncedAtMs: Number.POSITIVE_INFINITY,
  proposedAtMs: Number.POSITIVE_INFINITY,
  isEnded: false,
  waitsOn: null,
});

/**
 * A founding member counts from index 0. A node that joined uses `admittedIndex`, because its log may end before the
 * entry that admitted it.
 */
const firstMemberAtIndex = ({ configuration, admittedIndex }: Formation, self: Member): Index | null =>
  isAmong(configuration.voters, self) ? 0 : (admittedIndex ?? null);

/** Returns the latest time for the next `wake` event, or Infinity if only a message can change anything. */
export const formationWakesAtMs = ({ status, aim, isEnded, announceAtMs }: FormationState): number =>
  isEnded || (status.type === "formed" && aim === "answer") ? Number.POSITIVE_INFINITY : announceAtMs;

export function stepFormation(
  state: FormationState,
  event: FormationEvent,
  context: FormationContext,
): FormationEffect[] {
  const effects: FormationEffect[] = [];
  if (state.isEnded) return effects;
  const { status } = state;
  if (status.type === "formed" && context.membership !== null)
    updateMembership(state, status.formation, context.membership);
  if (event.type === "saved") settle(state, context, effects);
  if (event.type === "receive") handleMessage(state, event.message, context, effects);
  if (event.type === "keyMismatch") noteKeyMismatch(state, event.sender, context.nowMs);
  if (state.saving === null && !state.isEnded && state.status.type !== "formed") decide(state, context, effects);
  if (event.type === "wake" && context.nowMs >= state.announceAtMs) announceStatus(state, context, effects);
  return effects;
}

function updateMembership(
  state: FormationState,
  formation: Formation,
  { index, configuration }: CommittedMembership,
): void {
  state.status = { type: "formed", formation: { ...formation, configuration } };
  state.changeIndex = index;
  // A joined node's log starts with a configuration that includes the node, although it was admitted after index 0.
  if (index > 0 || isAmong(configuration.voters, state.self)) noteMembership(state, index, membersOf(configuration));
}

interface Members {
  readonly members: readonly Member[];
  readonly learners: readonly Member[];
}

const includesMember = ({ members, learners }: Members, one: Member): boolean =>
  isAmong(members, one) || isAmong(learners, one);

function noteMembership(state: FormationState, index: Index, members: Members): void {
  if (includesMember(members, state.self)) state.memberAtIndex = Math.max(state.memberAtIndex ?? 0, index);
}

/** During joint consensus the old voters count as the members, because a departing voter's vote may still be needed. */
function membersOf({ voters, outgoing, learners }: Configuration): Members {
  if (outgoing.length === 0) return { members: voters, learners };
  const coming = [...voters, ...learners].filter(({ id }) => !outgoing.some((member) => member.id === id));
  return { members: outgoing, learners: coming };
}

function settle(state: FormationState, context: FormationContext, effects: FormationEffect[]): void {
  const { status: before, saving } = state;
  if (saving === null) throw new Error("a saved event arrived while no write was in progress");
  state.status = saving;
  state.saving = null;
  if (before.type === "proposing" && saving.type !== "formed")
    effects.push(broadcast(state, { type: "abandoned", clusterId: before.proposal.clusterId }));
  if (saving.type === "proposing") state.proposedAtMs = context.nowMs;
  announceStatus(state, context, effects);
  if (saving.type === "formed") effects.push({ type: "formed", formation: saving.formation });
}

function handleMessage(
  state: FormationState,
  message: FormationMessage,
  { nowMs, membership }: FormationContext,
  effects: FormationEffect[],
): void {
  const { self, status, peers } = state;
  if (sameMember(message.from, self)) return;
  if (message.from.id === self.id && status.type !== "formed") return end(state, { type: "duplicateId" }, effects);
  answer(state, message, effects);
  if (status.type === "formed") return handleAsMember(state, status.formation, membership?.latest, message, effects);
  const known = peers.get(message.from.id);
  if (message.body.type === "abandoned") {
    // If the proposal stayed among the recent messages, this node would accept it again as soon as it is released.
    const last = known?.message.body;
    if (last?.type === "proposing" && last.proposal.clusterId === message.body.clusterId) peers.delete(message.from.id);
    return release(state, message, effects);
  }
  const knowsFormed = known?.message.body.type === "formed" && sameMember(known.message.from, message.from);
  if (!knowsFormed || message.body.type === "formed") peers.set(message.from.id, { message, receivedAtMs: nowMs });
  // A new peer has not received this node's status yet.
  if (known === undefined && state.saving === null) effects.push(broadcast(state, bodyOf(state)));
}

/**
 * Learns from another member whether this node is still a member. Only a sender with the id of a known member is
 * believed. Its incarnation may differ, because that member may have been replaced too, and because NATS permissions
 * prove only the id. A sender with this node's own id is not believed: after copies of all folders were put back, it
 * may be a replacement that has been undone.
 */
function handleAsMember(
  state: FormationState,
  { clusterId, configuration }: Formation,
  latest: Configuration | undefined,
  { from, body }: FormationMessage,
  effects: FormationEffect[],
): void {
  if (body.type !== "formed" || body.clusterId !== clusterId || state.aim === "answer") return;
  const known = [configuration, latest ?? configuration].flatMap(allMembers);
  if (from.id === state.self.id || !known.some(({ id }) => id === from.id)) return;
  noteMembership(state, body.changeIndex, body);
  const { memberAtIndex, self } = state;
  if (memberAtIndex !== null && body.changeIndex > memberAtIndex && !includesMember(body, self))
    end(state, { type: "removed" }, effects);
}

/**
 * Returns whether the sender claims to be a member but was removed by a change that is later than the last one it
 * knows.
 */
const isUnawareOfRemoval = (
  state: FormationState,
  { clusterId, configuration }: Formation,
  { from, body }: FormationMessage,
) =>
  body.type === "formed" &&
  body.clusterId === clusterId &&
  body.changeIndex < state.changeIndex &&
  !includesMember(membersOf(configuration), from);

/** Sends the replies that only this node can give: that a cluster exists, and that its own proposal was abandoned. */
function answer(state: FormationState, message: FormationMessage, effects: FormationEffect[]): void {
  const { from, body } = message;
  const { self, status, saving, aim } = state;
  if (saving !== null) return;
  if (status.type === "formed") {
    const isFormed = body.type === "formed" || body.type === "abandoned";
    if (!isFormed || isUnawareOfRemoval(state, status.formation, message))
      effects.push(broadcast(state, bodyOf(state)));
    if (body.type === "joining" && aim !== "answer" && body.changeIndex >= state.changeIndex)
      effects.push({ type: "admit", member: from, featureLevel: body.featureLevel });
  }
  if (body.type !== "bound" || !sameMember(body.proposer, self)) return;
  const held = status.type === "formed" ? status.formation.clusterId : clusterIdOf(status);
  if (held !== body.clusterId) effects.push(broadcast(state, { type: "abandoned", clusterId: body.clusterId }));
}

function release(state: FormationState, { from, body }: FormationMessage, effects: FormationEffect[]): void {
  const { status, saving } = state;
  if (saving !== null || status.type !== "bound" || body.type !== "abandoned") return;
  const { clusterId, proposer } = status.proposal;
  if (clusterId === body.clusterId && sameMember(proposer, from)) save(state, { type: "free" }, effects);
}

function decide(state: FormationState, context: FormationContext, effects: FormationEffect[]): void {
  switch (state.status.type) {
    case "free":
      return decideFree(state, context, effects);
    case "bound":
      return decideBound(state, state.status.proposal, context, effects);
    case "proposing":
      return decideProposing(state, state.status.proposal, context, effects);
    case "formed":
  }
}

function decideFree(state: FormationState, context: FormationContext, effects: FormationEffect[]): void {
  const clusters = formedOf(state);
  const admissions = clusters.filter(({ learners }) => isAmong(learners, state.self));
  const own = admissions.find(({ from, members }) => isAmong(members, from));
  if (own !== undefined) return form(state, joined(own), effects);
  const [cluster] = clusters;
  const isJoining = state.aim === "join" || admissions.length > 0;
  if (isJoining && !clusters.some(({ isClosed }) => isClosed))
    return wait(state, waitForAdmission(state, context.nowMs), effects);
  if (cluster !== undefined) return end(state, { type: "full", members: cluster.members }, effects);
  const offers = recentProposals(state, context.nowMs);
  const offer = offers.find((proposal) => canTake(state, proposal));
  if (offer !== undefined) return save(state, { type: "bound", proposal: offer }, effects);
  const underWay = offers[0]?.proposer ?? inDoubt(state);
  if (underWay !== undefined) return wait(state, waitForProposer(state, underWay, context.nowMs), effects);
  const free = [state.self, ...freePeers(state, context.nowMs)].sort(byId);
  if (free.length < state.size) return wait(state, waitForMembers(state, free, context.nowMs), effects);
  const [proposer = state.self] = free;
  if (proposer !== state.self) return wait(state, waitForProposer(state, proposer, context.nowMs), effects);
  if (context.nowMs - state.firstAnnouncedAtMs < ANNOUNCE_PERIOD_MS) return;
  const members = free.slice(0, state.size);
  const featureLevel = Math.min(
    state.featureLevel,
    ...members.slice(1).map((member) => announcedLevelOf(state, member)),
  );
  const proposal = { clusterId: context.freshId, proposer, members, leaseMs: state.leaseMs, featureLevel };
  save(state, { type: "proposing", proposal }, effects);
}

function decideBound(
  state: FormationState,
  proposal: FormationProposal,
  { nowMs }: FormationContext,
  effects: FormationEffect[],
): void {
  for (const { clusterId, from } of formedOf(state)) {
    if (!isAmong(proposal.members, from)) continue;
    if (clusterId === proposal.clusterId) return form(state, proposed(proposal), effects);
    // The peer belongs to another cluster, so it never accepted this proposal, or this proposal was abandoned earlier.
    return save(state, { type: "free" }, effects);
  }
  wait(state, waitForOutcome(state, proposal.proposer, true, nowMs), effects);
}

function decideProposing(
  state: FormationState,
  proposal: FormationProposal,
  { nowMs }: FormationContext,
  effects: FormationEffect[],
): void {
  if (formedOf(state).length > 0) return save(state, { type: "free" }, effects);
  const lower = recentProposals(state, nowMs).find(({ proposer }) => proposer.id < state.self.id);
  if (lower !== undefined)
    return save(state, canTake(state, lower) ? { type: "bound", proposal: lower } : { type: "free" }, effects);
  const silent = proposal.members.filter((member) => !hasAccepted(state, proposal, member));
  if (silent.length === 0) return form(state, proposed(proposal), effects);
  if (state.proposedAtMs === Number.POSITIVE_INFINITY) state.proposedAtMs = nowMs;
  if (nowMs - state.proposedAtMs >= PROPOSAL_MS) return save(state, { type: "free" }, effects);
  wait(state, { type: "answers", from: silent.map(({ id }) => id) }, effects);
}

/** A node accepts only a proposal that includes it and matches its own settings. */
function canTake({ self, size, leaseMs, featureLevel }: FormationState, proposal: FormationProposal): boolean {
  if ((proposal.featureLevel ?? 0) > featureLevel) return false;
  return isAmong(proposal.members, self) && proposal.members.length === size && proposal.leaseMs === leaseMs;
}

function save(state: FormationState, record: FormationRecord, effects: FormationEffect[]): void {
  state.saving = record;
  effects.push({ type: "save", record });
}

const proposed = ({ clusterId, members, leaseMs, featureLevel }: FormationProposal): Formation => ({
  clusterId,
  configuration: configurationOfVoters(members, leaseMs, featureLevel),
});

/**
 * Returns what a new learner needs: the members to accept messages from, and the index of its admission. The log
 * supplies the rest.
 */
const joined = ({ clusterId, members, learners, leaseMs, featureLevel, changeIndex }: FormedPeer): Formation => ({
  clusterId,
  configuration: { ...configurationOfVoters(members, leaseMs, featureLevel), learners },
  admittedIndex: changeIndex,
});

function form(state: FormationState, formation: Formation, effects: FormationEffect[]): void {
  state.memberAtIndex = firstMemberAtIndex(formation, state.self);
  state.foundedAtLevel = formation.configuration.featureLevel;
  state.saving = { type: "formed", formation };
  effects.push({ type: "form", formation });
}

function end(state: FormationState, refusal: FormationEffect, effects: FormationEffect[]): void {
  state.isEnded = true;
  effects.push(refusal);
}

/** Reports what the node is waiting for, if that has changed. */
function wait(state: FormationState, on: FormationWait, effects: FormationEffect[]): void {
  if (JSON.stringify(on) === JSON.stringify(state.waitsOn)) return;
  state.waitsOn = on;
  effects.push({ type: "waits", on });
}

function announceStatus(state: FormationState, { nowMs }: FormationContext, effects: FormationEffect[]): void {
  state.announceAtMs = nowMs + (state.status.type === "formed" ? MEMBER_ANNOUNCE_PERIOD_MS : ANNOUNCE_PERIOD_MS);
  if (state.saving !== null || state.isEnded) return;
  state.firstAnnouncedAtMs = Math.min(state.firstAnnouncedAtMs, nowMs);
  effects.push(broadcast(state, bodyOf(state)));
}

/** Returns the message that announces this node's current status. */
export const statusMessageOf = (state: FormationState): FormationMessage => broadcast(state, bodyOf(state)).message;

function broadcast(state: FormationState, body: FormationBody): Extract<FormationEffect, { type: "send" }> {
  const { self, size, status } = state;
  const leaseMs = status.type === "formed" ? status.formation.configuration.leaseMs : state.leaseMs;
  return { type: "send", message: { from: self, size, leaseMs, ...foundingLevel(levelToAnnounce(state)), body } };
}

function levelToAnnounce({ status, featureLevel, foundedAtLevel }: FormationState): number | undefined {
  if (status.type === "formed") return foundedAtLevel;
  return status.type === "proposing" ? status.proposal.featureLevel : featureLevel;
}

function bodyOf(state: FormationState): FormationBody {
  const { status, aim, changeIndex } = state;
  switch (status.type) {
    case "free":
      if (aim !== "join") return status;
      return { type: "joining", changeIndex: latestChangeOf(state), featureLevel: FEATURE_LEVEL_MAX };
    case "bound":
      return { type: "bound", clusterId: status.proposal.clusterId, proposer: status.proposal.proposer };
    case "proposing":
      return status;
    case "formed":
      return {
        type: "formed",
        clusterId: status.formation.clusterId,
        ...membersOf(status.formation.configuration),
        isClosed: aim === "answer",
        changeIndex,
      };
  }
}

/** Returns the cluster id of this node's own proposal, or null if it is not proposing. */
const clusterIdOf = (status: FormationRecord): string | null =>
  status.type === "proposing" ? status.proposal.clusterId : null;
