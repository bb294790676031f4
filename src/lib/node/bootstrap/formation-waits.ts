/** Describes what a node waits for until it belongs to a cluster. No decision of the protocol depends on this file. */
import { type Member, type NodeId, sameMember } from "../../raft/core/types.ts";
import type { FormationMessage, FormationWait } from "../../wire/formation-types.ts";
import {
  hasSameSettings,
  latestClusterOf,
  memberIdsOf,
  type PeerView,
  RESTARTING,
  recentMessages,
} from "./formation-peers.ts";

/** Every voter takes part in each commit and counts towards the majority, so more voters than this mostly add risk. */
export const VOTERS_RECOMMENDED_MAX = 7;

/** A message with another cluster key is reported for this long, which covers two announcements of a member. */
const KEY_MISMATCH_MS = 10_000;
/** The most senders of such messages that are remembered. They are not authenticated, and could invent ids. */
const KEY_MISMATCHES_MAX = 16;

export interface WaitView extends PeerView {
  /** For each sender, when its last message failed the check of the cluster key. */
  readonly keyMismatches: Map<NodeId, number>;
}

export function noteKeyMismatch({ keyMismatches }: WaitView, sender: NodeId, nowMs: number): void {
  for (const [id, atMs] of keyMismatches) if (nowMs - atMs > KEY_MISMATCH_MS) keyMismatches.delete(id);
  if (keyMismatches.has(sender) || keyMismatches.size < KEY_MISMATCHES_MAX) keyMismatches.set(sender, nowMs);
}

/** Leaves out a sender that is understood now, because its key has been corrected. */
function keyMismatchOf(view: WaitView, nowMs: number): { readonly keyMismatch?: readonly NodeId[] } {
  const understood = recentMessages(view, nowMs).map(({ from }) => from.id);
  const ids = [...view.keyMismatches]
    .filter(([id, atMs]) => nowMs - atMs <= KEY_MISMATCH_MS && !understood.includes(id))
    .map(([id]) => id);
  return ids.length === 0 ? {} : { keyMismatch: ids.sort() };
}

/** Describes what a joining node waits for. A node that replaces a member with the same id adds no voter. */
export function waitForAdmission(view: WaitView, nowMs: number): FormationWait {
  const cluster = latestClusterOf(view);
  const keyMismatch = keyMismatchOf(view, nowMs);
  if (cluster === undefined) return { type: "admission", members: [], ...keyMismatch };
  const ids = memberIdsOf(cluster);
  const isTooMany = !ids.has(view.self.id) && ids.size >= VOTERS_RECOMMENDED_MAX;
  const members = cluster.members.map(({ id }) => id);
  return { type: "admission", members, ...(isTooMany && { tooManyVoters: ids.size + 1 }), ...keyMismatch };
}

/** Describes what the node waits for when there are too few `free` nodes. The size of a joining node means nothing. */
export function waitForMembers(view: WaitView, free: readonly Member[], nowMs: number): FormationWait {
  const messages = recentMessages(view, nowMs);
  const other = messages.find((message) => message.body.type === "free" && !hasSameSettings(view, message));
  if (other !== undefined) return settingsMismatch(other);
  const joining = messages.flatMap(({ from, body }) => (body.type === "joining" ? [from.id] : [])).sort();
  return {
    type: "members",
    known: free.map(({ id }) => id),
    size: view.size,
    ...(joining.length > 0 && { joining }),
    ...keyMismatchOf(view, nowMs),
  };
}

/** Describes what the node waits for when another node has to propose, or has made a proposal without it. */
export function waitForProposer(view: WaitView, proposer: Member, nowMs: number): FormationWait {
  const message = recentMessages(view, nowMs).find(({ from }) => sameMember(from, proposer));
  if (message !== undefined && !hasSameSettings(view, message)) return settingsMismatch(message);
  return waitForOutcome(view, proposer, false, nowMs);
}

/** Describes the wait for a proposer's announcement. `bound` says whether this node has accepted its proposal. */
export function waitForOutcome(view: WaitView, proposer: Member, bound: boolean, nowMs: number): FormationWait {
  const present = [view.self, ...recentMessages(view, nowMs).map(({ from }) => from)];
  const running = present.find(({ id }) => id === proposer.id);
  const heard = running !== undefined && sameMember(running, proposer);
  const wait = { type: "proposer", proposer: proposer.id, bound, heard, ...keyMismatchOf(view, nowMs) } as const;
  if (proposer.incarnation === RESTARTING) return { ...wait, reason: "restarting" };
  return running === undefined || heard ? wait : { ...wait, reason: "otherFolder" };
}

const settingsMismatch = ({ from, size, leaseMs }: FormationMessage): FormationWait => ({
  type: "unlike",
  node: from.id,
  size,
  leaseMs,
});
