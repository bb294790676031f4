/**
 * What a node that is to be of a cluster has heard of the others. Laws: it only looks; and the last word of each is what counts. Who is
 * there is told by fresh words alone; that there is a cluster, or may be one, by any.
 */
import { type Index, type Member, type NodeId, sameMember } from "../core/types.ts";
import type { FormationMessage, FormationProposal, FormationWait, FormedBody } from "../ports/formation.ts";

/** Between two words of an unformed node. */
export const ANNOUNCE_PERIOD_MS = 250;
/** Whoever was not heard for as long is not counted on. */
const RECENT_MS = 4 * ANNOUNCE_PERIOD_MS;

interface Peer {
  readonly message: FormationMessage;
  readonly receivedAtMs: number;
}

export interface PeerView {
  readonly self: Member;
  /** Of the cluster that it is to be of. */
  readonly size: number;
  readonly leaseMs: number;
  /** The last word of each. */
  readonly peers: Map<NodeId, Peer>;
}

export const isAmong = (members: readonly Member[], one: Member): boolean =>
  members.some((member) => sameMember(member, one));

export const byId = (a: Member, b: Member): number => (a.id < b.id ? -1 : a.id > b.id ? 1 : 0);

const messagesOf = ({ peers }: PeerView): FormationMessage[] => [...peers.values()].map(({ message }) => message);

export const recentMessages = ({ peers }: PeerView, nowMs: number): FormationMessage[] =>
  [...peers.values()].filter(({ receivedAtMs }) => nowMs - receivedAtMs <= RECENT_MS).map(({ message }) => message);

/** Each told by its proposer lately; the lowest first. */
export const recentProposals = (view: PeerView, nowMs: number): FormationProposal[] =>
  recentMessages(view, nowMs)
    .flatMap(({ from, body }) =>
      body.type === "proposing" && sameMember(from, body.proposal.proposer) ? [body.proposal] : [],
    )
    .sort((a, b) => byId(a.proposer, b.proposer));

export interface FormedPeer extends FormedBody {
  readonly from: Member;
  readonly leaseMs: number;
}

/** However long ago: a cluster does not pass. */
export const formedOf = (view: PeerView): FormedPeer[] =>
  messagesOf(view).flatMap(({ from, leaseMs, body }) => (body.type === "formed" ? [{ ...body, from, leaseMs }] : []));

export const latestChangeOf = (view: PeerView): Index =>
  Math.max(0, ...formedOf(view).map(({ changeIndex }) => changeIndex));

/**
 * The proposer of what may have been formed without us, and nobody has told us. Not so where we are to be a member, and have
 * not said yes; nor where its proposer holds it no more.
 */
export function inDoubt(view: PeerView): Member | undefined {
  for (const { from, body } of messagesOf(view)) {
    if (
      body.type === "proposing" &&
      sameMember(from, body.proposal.proposer) &&
      !isAmong(body.proposal.members, view.self)
    )
      return from;
    if (body.type === "bound" && mayHold(view, body.proposer, body.clusterId)) return body.proposer;
  }
  return undefined;
}

function mayHold({ self, peers }: PeerView, proposer: Member, clusterId: string): boolean {
  if (sameMember(proposer, self)) return false;
  const message = peers.get(proposer.id)?.message;
  if (message === undefined || !sameMember(message.from, proposer)) return true;
  return message.body.type === "proposing" && message.body.proposal.clusterId === clusterId;
}

export function hasAccepted({ self, peers }: PeerView, { clusterId }: FormationProposal, member: Member): boolean {
  if (sameMember(member, self)) return true;
  const message = peers.get(member.id)?.message;
  return message?.body.type === "bound" && message.body.clusterId === clusterId && sameMember(message.from, member);
}

const hasSameSettings = ({ size, leaseMs }: PeerView, message: FormationMessage): boolean =>
  message.size === size && message.leaseMs === leaseMs;

export const freePeers = (view: PeerView, nowMs: number): Member[] =>
  recentMessages(view, nowMs).flatMap((message) =>
    message.body.type === "free" && hasSameSettings(view, message) ? [message.from] : [],
  );

/** Every voter takes part in each commit and counts towards the majority, so more than this many bring little but risk. */
export const VOTERS_RECOMMENDED_MAX = 7;

/** The most recent membership that a member has announced, or undefined if no cluster was heard. */
export function latestClusterOf(view: PeerView): FormedPeer | undefined {
  const latest = latestChangeOf(view);
  return formedOf(view).find(({ changeIndex }) => changeIndex === latest);
}

/** The ids of voters and learners. A learner becomes a voter as soon as it has caught up. */
export const memberIdsOf = ({ members, learners }: FormedBody): Set<NodeId> =>
  new Set([...members, ...learners].map(({ id }) => id));

/** What a node waits for that asks to join. A node that takes the place of a member with its id adds no voter. */
export function waitForAdmission(view: PeerView): FormationWait {
  const cluster = latestClusterOf(view);
  if (cluster === undefined) return { type: "admission", members: [] };
  const ids = memberIdsOf(cluster);
  const isTooMany = !ids.has(view.self.id) && ids.size >= VOTERS_RECOMMENDED_MAX;
  const members = cluster.members.map(({ id }) => id);
  return { type: "admission", members, ...(isTooMany ? { tooManyVoters: ids.size + 1 } : {}) };
}

/** What it waits for where `free` are too few. */
export function waitForMembers(view: PeerView, free: readonly Member[], nowMs: number): FormationWait {
  const other = recentMessages(view, nowMs).find((message) => !hasSameSettings(view, message));
  return other === undefined
    ? { type: "members", known: free.map(({ id }) => id), size: view.size }
    : settingsMismatch(other);
}

/** What it waits for where somebody else has to propose. */
export function waitForProposer(view: PeerView, proposer: Member, nowMs: number): FormationWait {
  const message = recentMessages(view, nowMs).find(({ from }) => sameMember(from, proposer));
  if (message !== undefined && !hasSameSettings(view, message)) return settingsMismatch(message);
  return { type: "proposer", proposer: proposer.id, bound: false, heard: message !== undefined };
}

const settingsMismatch = ({ from, size, leaseMs }: FormationMessage): FormationWait => ({
  type: "unlike",
  node: from.id,
  size,
  leaseMs,
});
