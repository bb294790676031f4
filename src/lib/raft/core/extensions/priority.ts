/**
 * Moves leadership to a better voter, by an ordinary transfer (`../transfer.ts`): away from a slow disk
 * (`slow-leader.ts`), or else to the highest priority.
 */
import type { Progress } from "../progress.ts";
import { configurationIn, type Leader, progressOf, type ServerState } from "../state.ts";
import { newTransfer } from "../transfer.ts";
import type { Turn } from "../turn.ts";
import { canServe } from "./apply-lag.ts";
import { isOutpaced } from "./slow-leader.ts";
import { isMuchSlower, ownSyncMs, reportedSyncMs } from "./sync-time.ts";

/** The number of election timeouts between two offers of leadership. */
const OFFER_PAUSE_TIMEOUTS = 5;

/** The bounds of the time for which a slow disk suspends its server's priority, in election timeouts. */
const SUSPENSION_TIMEOUTS_MIN = 30;
const SUSPENSION_TIMEOUTS_MAX = 960;

/** Offers leadership to a better voter that keeps up. If the transfer fails, the offer is repeated after a pause. */
export function offerLeadership(turn: Turn, leader: Leader): void {
  const { state, nowMs } = turn;
  if (nowMs < leader.offerAtMs || leader.transfer !== null || state.commitIndex < leader.firstIndex) return;
  let successor: Progress | null = null;
  for (const voter of configurationIn(state).voters) {
    const progress = progressOf(leader, voter);
    if (progress === undefined || !isBetterLeader(turn, leader, progress)) continue;
    if (successor !== null && progress.priority <= successor.priority) continue;
    if (keepsUp(turn, leader, progress) && canServe(progress)) successor = progress;
  }
  if (successor === null) return;
  if (isOutpaced(leader)) suspendPriority(state, nowMs);
  if (state.defersOffers === true) leader.offeredTo = successor.member.id;
  else leader.transfer = newTransfer(state, leader, successor.member.id, nowMs);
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
 * Stops a server whose disk was too slow for leadership from asking for it again soon. A throttled volume often looks
 * fast after a rest. The suspension doubles each time, until the disk has been well for as long as the longest one.
 */
export function suspendPriority({ disk, timing }: ServerState, nowMs: number): void {
  if (disk === undefined || nowMs < disk.suspendedUntilMs) return;
  const longestMs = SUSPENSION_TIMEOUTS_MAX * timing.electionTimeoutMaxMs;
  const isRepeated = nowMs - disk.suspendedUntilMs < longestMs;
  disk.suspendedForMs = isRepeated
    ? Math.min(2 * disk.suspendedForMs, longestMs)
    : SUSPENSION_TIMEOUTS_MIN * timing.electionTimeoutMaxMs;
  disk.suspendedUntilMs = nowMs + disk.suspendedForMs;
}

/** Returns the priority that this server reports to its leader. */
export const currentPriority = ({ disk, priority }: ServerState, nowMs: number): number =>
  disk !== undefined && nowMs < disk.suspendedUntilMs ? 0 : priority;

/**
 * Returns true if the follower responded within an election timeout and has the entries that the log held that long
 * ago. The rest will then arrive before the transfer times out, because the leader accepts no commands meanwhile.
 * Requiring the whole log would not work: while clients write, a follower always lacks some entries, and more so on a
 * longer link.
 */
function keepsUp({ state, nowMs }: Turn, { rounds }: Leader, { mode, matchIndex, answeredMs }: Progress): boolean {
  const cutoffMs = nowMs - state.timing.electionTimeoutMinMs;
  if (mode !== "stream" || answeredMs < cutoffMs) return false;
  const held = rounds.findLast(({ sentAtMs }) => sentAtMs <= cutoffMs)?.lastIndex ?? Number.POSITIVE_INFINITY;
  return matchIndex >= Math.min(state.commitIndex, held);
}
