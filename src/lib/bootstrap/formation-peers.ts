/**
 * What a node that is to be of a cluster has heard of the others. Laws: it only looks; and the last word of each is what counts. Who is
 * there is told by fresh words alone; that there is a cluster, or may be one, by any.
 */
import { type Index, type Member, type NodeId, sameMember } from "../core/types.ts";
import type { FormationProposal, FormationWait, FormationWord, FormedBody } from "../ports/formation.ts";

/** Between two words of an unformed node. */
export const WORD_PERIOD_MS = 250;
/** Whoever was not heard for as long is not counted on. */
const HEARD_LATELY_MS = 4 * WORD_PERIOD_MS;

interface Peer {
  readonly word: FormationWord;
  readonly heardAtMs: number;
}

export interface Heard {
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

const wordsOf = ({ peers }: Heard): FormationWord[] => [...peers.values()].map(({ word }) => word);

export const heardLately = ({ peers }: Heard, nowMs: number): FormationWord[] =>
  [...peers.values()].filter(({ heardAtMs }) => nowMs - heardAtMs <= HEARD_LATELY_MS).map(({ word }) => word);

/** Each told by its proposer lately; the lowest first. */
export const proposalsHeard = (heard: Heard, nowMs: number): FormationProposal[] =>
  heardLately(heard, nowMs)
    .flatMap(({ from, body }) =>
      body.type === "proposing" && sameMember(from, body.proposal.proposer) ? [body.proposal] : [],
    )
    .sort((a, b) => byId(a.proposer, b.proposer));

export interface FormedPeer extends FormedBody {
  readonly from: Member;
  readonly leaseMs: number;
}

/** However long ago: a cluster does not pass. */
export const formedOf = (heard: Heard): FormedPeer[] =>
  wordsOf(heard).flatMap(({ from, leaseMs, body }) => (body.type === "formed" ? [{ ...body, from, leaseMs }] : []));

export const latestChangeOf = (heard: Heard): Index =>
  Math.max(0, ...formedOf(heard).map(({ changeIndex }) => changeIndex));

/**
 * The proposer of what may have been formed without us, and nobody has told us. Not so where we are to be a member, and have
 * not said yes; nor where its proposer holds it no more.
 */
export function inDoubt(heard: Heard): Member | undefined {
  for (const { from, body } of wordsOf(heard)) {
    if (
      body.type === "proposing" &&
      sameMember(from, body.proposal.proposer) &&
      !isAmong(body.proposal.members, heard.self)
    )
      return from;
    if (body.type === "bound" && mayHold(heard, body.proposer, body.clusterId)) return body.proposer;
  }
  return undefined;
}

function mayHold({ self, peers }: Heard, proposer: Member, clusterId: string): boolean {
  if (sameMember(proposer, self)) return false;
  const word = peers.get(proposer.id)?.word;
  if (word === undefined || !sameMember(word.from, proposer)) return true;
  return word.body.type === "proposing" && word.body.proposal.clusterId === clusterId;
}

export function hasSaidYes({ self, peers }: Heard, { clusterId }: FormationProposal, member: Member): boolean {
  if (sameMember(member, self)) return true;
  const word = peers.get(member.id)?.word;
  return word?.body.type === "bound" && word.body.clusterId === clusterId && sameMember(word.from, member);
}

const isLike = ({ size, leaseMs }: Heard, word: FormationWord): boolean =>
  word.size === size && word.leaseMs === leaseMs;

export const freePeers = (heard: Heard, nowMs: number): Member[] =>
  heardLately(heard, nowMs).flatMap((word) => (word.body.type === "free" && isLike(heard, word) ? [word.from] : []));

/** Every voter takes part in each commit and counts towards the majority, so more than this many bring little but risk. */
export const VOTERS_RECOMMENDED_MAX = 7;

/** The most recent membership that a member has announced, or undefined if no cluster was heard. */
export function latestClusterOf(heard: Heard): FormedPeer | undefined {
  const latest = latestChangeOf(heard);
  return formedOf(heard).find(({ changeIndex }) => changeIndex === latest);
}

/** The ids of voters and learners. A learner becomes a voter as soon as it has caught up. */
export const memberIdsOf = ({ members, learners }: FormedBody): Set<NodeId> =>
  new Set([...members, ...learners].map(({ id }) => id));

/** What a node waits for that asks to join. A node that takes the place of a member with its id adds no voter. */
export function waitForAdmission(heard: Heard): FormationWait {
  const cluster = latestClusterOf(heard);
  if (cluster === undefined) return { type: "admission", members: [] };
  const ids = memberIdsOf(cluster);
  const isTooMany = !ids.has(heard.self.id) && ids.size >= VOTERS_RECOMMENDED_MAX;
  const members = cluster.members.map(({ id }) => id);
  return { type: "admission", members, ...(isTooMany ? { tooManyVoters: ids.size + 1 } : {}) };
}

/** What it waits for where `free` are too few. */
export function waitForMembers(heard: Heard, free: readonly Member[], nowMs: number): FormationWait {
  const other = heardLately(heard, nowMs).find((word) => !isLike(heard, word));
  return other === undefined ? { type: "members", known: free.map(({ id }) => id), size: heard.size } : unlike(other);
}

/** What it waits for where somebody else has to propose. */
export function waitForProposer(heard: Heard, proposer: Member, nowMs: number): FormationWait {
  const word = heardLately(heard, nowMs).find(({ from }) => sameMember(from, proposer));
  if (word !== undefined && !isLike(heard, word)) return unlike(word);
  return { type: "proposer", proposer: proposer.id, bound: false, heard: word !== undefined };
}

const unlike = ({ from, size, leaseMs }: FormationWord): FormationWait => ({
  type: "unlike",
  node: from.id,
  size,
  leaseMs,
});
