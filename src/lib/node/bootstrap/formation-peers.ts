/**
 * Read-only queries on the last formation message from each peer. Only recent messages show which peers are alive, but
 * a message of any age shows that a cluster exists or may exist.
 */
import { FEATURE_LEVEL_FLOOR, type Index, type Member, type NodeId, sameMember } from "../../raft/core/types.ts";
import type { FormationMessage, FormationProposal, FormedBody } from "../../wire/formation-types.ts";

/** The interval between the status messages of a node that is not in a cluster yet. */
export const ANNOUNCE_PERIOD_MS = 250;
/** A peer that has been silent for longer than this is not counted as alive. */
const RECENT_MS = 4 * ANNOUNCE_PERIOD_MS;
/**
 * The proposer's incarnation in the question of a member that starts (`succession-guard.ts`). No folder has it, so a
 * forming node takes the question as a reason to wait.
 */
export const RESTARTING = "restarting";

interface Peer {
  readonly message: FormationMessage;
  readonly receivedAtMs: number;
}

export interface PeerView {
  readonly self: Member;
  /** The configured size of the cluster. */
  readonly size: number;
  readonly leaseMs: number;
  /** The last message from each peer. */
  readonly peers: Map<NodeId, Peer>;
}

export const isAmong = (members: readonly Member[], one: Member): boolean =>
  members.some((member) => sameMember(member, one));

export const byId = (a: Member, b: Member): number => (a.id < b.id ? -1 : a.id > b.id ? 1 : 0);

const messagesOf = ({ peers }: PeerView): FormationMessage[] => [...peers.values()].map(({ message }) => message);

export const recentMessages = ({ peers }: PeerView, nowMs: number): FormationMessage[] =>
  [...peers.values()].filter(({ receivedAtMs }) => nowMs - receivedAtMs <= RECENT_MS).map(({ message }) => message);

/** Returns the proposals that their proposers have announced recently, lowest proposer id first. */
export const recentProposals = (view: PeerView, nowMs: number): FormationProposal[] =>
  recentMessages(view, nowMs)
    .flatMap(({ from, body }) =>
      body.type === "proposing" && sameMember(from, body.proposal.proposer) ? [body.proposal] : [],
    )
    .sort((a, b) => byId(a.proposer, b.proposer));

export interface FormedPeer extends FormedBody {
  readonly from: Member;
  readonly leaseMs: number;
  /** The level at which the cluster was founded. */
  readonly featureLevel?: number | undefined;
}

/** Returns the peers that have announced a cluster. Messages of any age count, because a cluster does not expire. */
export const formedOf = (view: PeerView): FormedPeer[] =>
  messagesOf(view).flatMap(({ from, leaseMs, featureLevel, body }) =>
    body.type === "formed" ? [{ ...body, from, leaseMs, featureLevel }] : [],
  );

export const latestChangeOf = (view: PeerView): Index =>
  Math.max(0, ...formedOf(view).map(({ changeIndex }) => changeIndex));

/**
 * Returns the proposer of a cluster that may have been formed without this node's knowledge. A proposal does not count
 * if it needs this node's acceptance, or if its proposer no longer holds it.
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

export function hasAccepted({ self, peers }: PeerView, proposal: FormationProposal, member: Member): boolean {
  const { clusterId, featureLevel = 0 } = proposal;
  if (sameMember(member, self)) return true;
  const message = peers.get(member.id)?.message;
  // A founder may have been started again with a lower level after it accepted.
  if ((message?.featureLevel ?? 0) < featureLevel) return false;
  return message?.body.type === "bound" && message.body.clusterId === clusterId && sameMember(message.from, member);
}

/** Returns the highest feature level that a peer agrees to. Every node agrees to the floor. */
export const announcedLevelOf = ({ peers }: PeerView, { id }: Member): number =>
  peers.get(id)?.message.featureLevel ?? FEATURE_LEVEL_FLOOR;

export const hasSameSettings = ({ size, leaseMs }: PeerView, message: FormationMessage): boolean =>
  message.size === size && message.leaseMs === leaseMs;

export const freePeers = (view: PeerView, nowMs: number): Member[] =>
  recentMessages(view, nowMs).flatMap((message) =>
    message.body.type === "free" && hasSameSettings(view, message) ? [message.from] : [],
  );

/** Returns the most recent membership that a member has announced, or undefined if no cluster is known. */
export function latestClusterOf(view: PeerView): FormedPeer | undefined {
  const latest = latestChangeOf(view);
  return formedOf(view).find(({ changeIndex }) => changeIndex === latest);
}

/** The ids of voters and learners. A learner becomes a voter as soon as it has caught up. */
export const memberIdsOf = ({ members, learners }: FormedBody): Set<NodeId> =>
  new Set([...members, ...learners].map(({ id }) => id));
