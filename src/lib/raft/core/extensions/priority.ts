/**
 * Moves leadership to a better voter, by an ordinary transfer (`../transfer.ts`): away from a slow disk
 * (`slow-leader.ts`), or else to the highest priority. `priority-suspension.ts` keeps this from being repeated in vain.
 */
import type { Progress } from "../progress.ts";
import type { Leader } from "../state.ts";
import { newTransfer } from "../transfer.ts";
import type { Turn } from "../turn.ts";
import { majorityHasSpace } from "./full-disks.ts";
import { suspendPriority } from "./priority-suspension.ts";
import { isOutpaced } from "./slow-leader.ts";
import { fitVoters } from "./succession.ts";
import { isMuchSlower, ownSyncMs, reportedSyncMs } from "./sync-time.ts";

/** The number of election timeouts between two offers of leadership. */
const OFFER_PAUSE_TIMEOUTS = 5;

/** Offers leadership to a better voter that keeps up. If the transfer fails, the offer is repeated after a pause. */
export function offerLeadership(turn: Turn, leader: Leader): void {
  const { state, nowMs } = turn;
  if (nowMs < leader.offerAtMs || leader.transfer !== null || state.commitIndex < leader.firstIndex) return;
  let successor: Progress | null = null;
  for (const progress of fitVoters(state, leader, nowMs)) {
    if (!isBetterLeader(turn, leader, progress) || !keepsUp(turn, leader, progress)) continue;
    if (successor === null || progress.priority > successor.priority) successor = progress;
  }
  if (successor === null || !majorityHasSpace(state, leader, nowMs)) return;
  const to = successor.member.id;
  const by = isOutpaced(leader) ? "slowWrites" : "priority";
  if (by === "slowWrites") suspendPriority(state, nowMs, "slowDisk");
  if (state.defersOffers === true) leader.offer = { to, by };
  else leader.transfer = newTransfer(state, leader, to, by, nowMs);
  leader.offerAtMs = nowMs + OFFER_PAUSE_TIMEOUTS * state.timing.electionTimeoutMaxMs;
}

/** A priority does not outweigh a much slower disk, or an election whose syncs would stop the reads for long. */
function isBetterLeader({ state, nowMs }: Turn, leader: Leader, progress: Progress): boolean {
  const syncMs = reportedSyncMs(progress);
  if (isOutpaced(leader)) return isMuchSlower(ownSyncMs(state, nowMs), syncMs);
  if (progress.priority <= state.priority) return false;
  return syncMs < state.timing.electionTimeoutMinMs && !isMuchSlower(syncMs, ownSyncMs(state, nowMs));
}

/**
 * Returns true if the follower has the entries that the log held an election timeout ago. The rest will then arrive
 * before the transfer times out, because the leader accepts no commands meanwhile. Requiring the whole log would not
 * work: while clients write, a follower always lacks some entries, and more so on a longer link.
 */
function keepsUp({ state, nowMs }: Turn, { rounds }: Leader, { mode, matchIndex }: Progress): boolean {
  if (mode !== "stream") return false;
  const cutoffMs = nowMs - state.timing.electionTimeoutMinMs;
  const held = rounds.findLast(({ sentAtMs }) => sentAtMs <= cutoffMs)?.lastIndex ?? Number.POSITIVE_INFINITY;
  return matchIndex >= Math.min(state.commitIndex, held);
}
