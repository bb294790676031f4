/**
 * How separate processes become one cluster (DESIGN 5), as a pure function of what was heard and how late it is.
 *
 * Laws:
 * - a node is bound to one proposal at a time. Its yes is durable before it is said, and binds until it hears, from the proposer
 *   itself, that the proposal was abandoned, or from one of its members that it was formed, or that it can not be any more;
 * - a proposer forms only when all members have said yes to this very proposal, and while it holds it; once it has let go of
 *   it, durably, it never comes back to it. So of two clusters no node is a member, and a cluster's id has one set of members;
 * - while something is being written nothing is said, and nothing is decided: what is said is what the disk holds;
 * - nobody proposes before others had time to answer that there is a cluster already;
 * - who wants to join is of a cluster only once the members have committed that it is a learner there. So nothing is on its
 *   disk, and it has said nothing as a node, while the leader may yet refuse it because somebody else runs under its id;
 * - who asks to join names the latest change of members that it heard of, and is not heard if there was another since. So each
 *   change, its own admission too, ends all requests before it: one that was recorded takes nobody's place later;
 * - a member is told that it was removed by nothing but what is committed, later than what gave it a place. Its own log cannot tell
 *   that: a change that it holds may never have been committed, or may need its vote yet.
 *
 * Everybody says again and again where it stands; all is decided from the last that was heard of each, so that loss, doubles
 * and old words only cost time. An old "free" makes a proposer ask somebody in vain; an old "proposing" binds somebody until
 * the proposer, who hears of it, says that it is over; that this is over is said by name, and is true for ever.
 *
 * The lowest id proposes, and a proposer gives way to a lower one. Whoever knows that a proposal is under way makes none:
 * it might be formed already, and a second cluster of the same name is worse than to wait for the one who knows.
 */
import {
  type Configuration,
  configurationOfVoters,
  FEATURE_LEVEL_MAX,
  type Index,
  type Member,
  sameMember,
} from "../core/types.ts";
import type {
  FormationAim,
  FormationBody,
  FormationMessage,
  FormationProposal,
  FormationRecord,
  FormationWait,
} from "../ports/formation.ts";
import type { Formation } from "../ports/storage.ts";
import {
  ANNOUNCE_PERIOD_MS,
  byId,
  type FormedPeer,
  formedOf,
  freePeers,
  hasAccepted,
  inDoubt,
  isAmong,
  latestChangeOf,
  type PeerView,
  recentMessages,
  recentProposals,
  waitForAdmission,
  waitForMembers,
  waitForProposer,
} from "./formation-peers.ts";

/** Between two words of a formed one: whoever knows that it has no place any more answers. */
export const MEMBER_ANNOUNCE_PERIOD_MS = 4_000;
/** A proposal that not all have said yes to is abandoned after this. */
export const PROPOSAL_MS = 5_000;

export type FormationStatus = FormationRecord | { readonly type: "formed"; readonly formation: Formation };

export interface FormationState extends PeerView {
  readonly aim: FormationAim;
  /** As the disk has it. */
  status: FormationStatus;
  /** Of the latest change of members that is committed; 0: this node does not run yet. */
  changeIndex: Index;
  /** The highest known at which what is committed had a place for this node; null: none is known. */
  memberAtIndex: Index | null;
  /** What is being written. */
  saving: FormationStatus | null;
  announceAtMs: number;
  /** When it first said where it stands. */
  firstAnnouncedAtMs: number;
  proposedAtMs: number;
  /** A refusal ends it. */
  isEnded: boolean;
  waitsOn: FormationWait | null;
}

export interface CommittedMembership {
  /** Of the entry that made it so. It only grows while the node runs; who leads has committed, and so knows the latest. */
  readonly index: Index;
  readonly configuration: Configuration;
}

/** `freshId`: 16 random bytes in hex, never given twice; a proposal that is made now takes it. */
export interface FormationContext {
  readonly nowMs: number;
  readonly freshId: string;
  /** Who the members are by now, as is committed; null: this node does not run yet. */
  readonly membership: CommittedMembership | null;
}

export type FormationEvent =
  | { readonly type: "wake" }
  | { readonly type: "heard"; readonly message: FormationMessage }
  /** What was to be saved, or formed, is durable. */
  | { readonly type: "saved" };

export type FormationEffect =
  | { readonly type: "say"; readonly message: FormationMessage }
  | { readonly type: "save"; readonly record: FormationRecord }
  /** Into the log; answered by `saved`, as `save` is. */
  | { readonly type: "form"; readonly formation: Formation }
  | { readonly type: "formed"; readonly formation: Formation }
  /** It asks to be a member: who leads decides. */
  | { readonly type: "admit"; readonly member: Member; readonly featureLevel: number }
  /** The members of its cluster have removed it. */
  | { readonly type: "removed" }
  /** Another cluster of this name is there, of these members. */
  | { readonly type: "full"; readonly members: readonly Member[] }
  | { readonly type: "duplicateId" }
  | { readonly type: "waits"; readonly on: FormationWait };

export const initialFormation = (
  self: Member,
  { size, leaseMs, aim }: Pick<FormationState, "size" | "leaseMs" | "aim">,
  status: FormationStatus,
): FormationState => ({
  self,
  size,
  leaseMs,
  aim,
  status,
  changeIndex: 0,
  memberAtIndex: status.type === "formed" ? firstMemberAtIndex(status.formation, self) : null,
  saving: null,
  peers: new Map(),
  announceAtMs: Number.NEGATIVE_INFINITY,
  firstAnnouncedAtMs: Number.POSITIVE_INFINITY,
  proposedAtMs: Number.POSITIVE_INFINITY,
  isEnded: false,
  waitsOn: null,
});

/** A founder has had its place from the beginning. The log of one that has joined may end before the entry that took it in. */
const firstMemberAtIndex = ({ configuration, admittedIndex }: Formation, self: Member): Index | null =>
  isAmong(configuration.voters, self) ? 0 : (admittedIndex ?? null);

/** When to wake it, at the latest; Infinity: only a word can change anything. */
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
  if (event.type === "heard") handleMessage(state, event.message, context, effects);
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
  // The log of one that joined begins with those who took it in, and itself; that was committed later than at 0.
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

/** While the voters change, those before: the vote of one that goes may be needed until it is done. */
function membersOf({ voters, outgoing, learners }: Configuration): Members {
  if (outgoing.length === 0) return { members: voters, learners };
  const coming = [...voters, ...learners].filter(({ id }) => !outgoing.some((member) => member.id === id));
  return { members: outgoing, learners: coming };
}

function settle(state: FormationState, context: FormationContext, effects: FormationEffect[]): void {
  const { status: before, saving } = state;
  if (saving === null) throw new Error("nothing was being saved");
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
  { nowMs }: FormationContext,
  effects: FormationEffect[],
): void {
  const { self, status, peers } = state;
  if (sameMember(message.from, self)) return;
  if (message.from.id === self.id && status.type !== "formed") return end(state, { type: "duplicateId" }, effects);
  answer(state, message, effects);
  if (status.type === "formed") return handleAsMember(state, status.formation, message, effects);
  if (message.body.type === "abandoned") return release(state, message, effects);
  const known = peers.get(message.from.id);
  const knowsFormed = known?.message.body.type === "formed" && sameMember(known.message.from, message.from);
  if (!knowsFormed || message.body.type === "formed") peers.set(message.from.id, { message, receivedAtMs: nowMs });
  // Whoever is new has not heard us.
  if (known === undefined && state.saving === null) effects.push(broadcast(state, bodyOf(state)));
}

/** Of another member, what has become of this node's place; a stranger may not end it. */
function handleAsMember(
  state: FormationState,
  { clusterId, configuration }: Formation,
  { from, body }: FormationMessage,
  effects: FormationEffect[],
): void {
  if (body.type !== "formed" || body.clusterId !== clusterId || state.aim === "answer") return;
  if (!includesMember(membersOf(configuration), from)) return;
  noteMembership(state, body.changeIndex, body);
  const { memberAtIndex, self } = state;
  if (memberAtIndex !== null && body.changeIndex > memberAtIndex && !includesMember(body, self))
    end(state, { type: "removed" }, effects);
}

/** It says that it is of this cluster, and does not know that it was removed: or its word would be of a later change than ours. */
const isUnawareOfRemoval = (
  state: FormationState,
  { clusterId, configuration }: Formation,
  { from, body }: FormationMessage,
) =>
  body.type === "formed" &&
  body.clusterId === clusterId &&
  body.changeIndex < state.changeIndex &&
  !includesMember(membersOf(configuration), from);

/** What only we can say: what has become of a proposal of ours, and that there is a cluster. */
function answer(state: FormationState, message: FormationMessage, effects: FormationEffect[]): void {
  const { from, body } = message;
  const { self, status, saving, aim } = state;
  if (saving !== null) return;
  if (status.type === "formed") {
    const isFormed = body.type === "formed" || body.type === "abandoned";
    if (!isFormed || isUnawareOfRemoval(state, status.formation, message))
      effects.push(broadcast(state, bodyOf(state)));
    if (body.type === "joining" && aim !== "answer" && body.changeIndex >= state.changeIndex)
      effects.push({ type: "admit", member: from, featureLevel: body.featureLevel ?? 1 });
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
  const own = clusters.find(({ learners }) => isAmong(learners, state.self));
  if (own !== undefined) return form(state, joined(own), effects);
  const [cluster] = clusters;
  if (state.aim === "join" && !clusters.some(({ isClosed }) => isClosed))
    return wait(state, waitForAdmission(state), effects);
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
  const proposal = { clusterId: context.freshId, proposer, members, leaseMs: state.leaseMs };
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
    // Who is of another cluster has said yes to that; so not to this one, or this one was abandoned before.
    return save(state, { type: "free" }, effects);
  }
  const isResponsive = recentMessages(state, nowMs).some(({ from }) => sameMember(from, proposal.proposer));
  wait(state, { type: "proposer", proposer: proposal.proposer.id, bound: true, heard: isResponsive }, effects);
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

/** Only what asks for the cluster that this node is to be of. */
const canTake = ({ self, size, leaseMs }: FormationState, proposal: FormationProposal): boolean =>
  isAmong(proposal.members, self) && proposal.members.length === size && proposal.leaseMs === leaseMs;

function save(state: FormationState, record: FormationRecord, effects: FormationEffect[]): void {
  state.saving = record;
  effects.push({ type: "save", record });
}

const proposed = ({ clusterId, members, leaseMs }: FormationProposal): Formation => ({
  clusterId,
  configuration: configurationOfVoters(members, leaseMs),
});

/** What a learner has to know: whom it may hear from, and since when it has a place. The log will tell the rest. */
const joined = ({ clusterId, members, learners, leaseMs, changeIndex }: FormedPeer): Formation => ({
  clusterId,
  configuration: { ...configurationOfVoters(members, leaseMs), learners },
  admittedIndex: changeIndex,
});

function form(state: FormationState, formation: Formation, effects: FormationEffect[]): void {
  state.memberAtIndex = firstMemberAtIndex(formation, state.self);
  state.saving = { type: "formed", formation };
  effects.push({ type: "form", formation });
}

function end(state: FormationState, refusal: FormationEffect, effects: FormationEffect[]): void {
  state.isEnded = true;
  effects.push(refusal);
}

/** Told once, until it is another. */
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

/** The message that states this node's current stance. */
export const statusMessageOf = (state: FormationState): FormationMessage => broadcast(state, bodyOf(state)).message;

function broadcast(
  { self, size, leaseMs: configuredLeaseMs, status }: FormationState,
  body: FormationBody,
): Extract<FormationEffect, { type: "say" }> {
  const leaseMs = status.type === "formed" ? status.formation.configuration.leaseMs : configuredLeaseMs;
  return { type: "say", message: { from: self, size, leaseMs, body } };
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

/** Of the proposal that is its own. */
const clusterIdOf = (status: FormationRecord): string | null =>
  status.type === "proposing" ? status.proposal.clusterId : null;
