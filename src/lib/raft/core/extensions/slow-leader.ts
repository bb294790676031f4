/**
 * Decides when a leader gives up leadership because of its disk. It does so only if a majority without it is much
 * faster. When all disks are slow, an election would stop reads and renewals for two syncs, and find nobody better.
 *
 * - A disk that *hangs* makes the leader step down after an election timeout.
 * - A disk that is *outpaced* in every sync for some seconds makes it hand over in the planned way (`priority.ts`).
 *   There is no hurry, because the followers' syncs commit the entries meanwhile.
 * - A *full* disk confirms no write either. It counts as hanging only if a majority has space (`full-disks.ts`).
 */
import type { Leader, ServerState } from "../state.ts";
import { majorityHasSpace } from "./full-disks.ts";
import { diskIsStalled, isMuchSlower, majoritySyncMs, pendingSyncMs } from "./sync-time.ts";

/** Cloud volumes have spikes, so a hand-over needs this many slow syncs in a row, over at least this time. */
const OUTPACED_SYNCS_MIN = 3;
const OUTPACED_MS_MIN = 3_000;

/** The share of `peakMs` that remains after a quicker sync. */
const PEAK_DECAY = 0.9;

/** Returns the sync time that a majority without the leader achieves, or Infinity if no such majority responds. */
const othersSyncMs = (state: ServerState, leader: Leader, nowMs: number): number =>
  majoritySyncMs(state, leader, Number.POSITIVE_INFINITY, nowMs);

/** Compares a sync that the leader has just completed with those of the others. */
export function compareSync(state: ServerState, leader: Leader, syncMs: number, nowMs: number): void {
  leader.syncs ??= { peakMs: 0, outpacedCount: 0, outpacedMs: 0 };
  const { syncs } = leader;
  const wasOutpaced = isMuchSlower(syncMs, 0) && isMuchSlower(syncMs, othersSyncMs(state, leader, nowMs));
  syncs.peakMs = Math.max(syncMs, PEAK_DECAY * syncs.peakMs);
  syncs.outpacedCount = wasOutpaced ? syncs.outpacedCount + 1 : 0;
  syncs.outpacedMs = wasOutpaced ? syncs.outpacedMs + syncMs : 0;
}

export const isOutpaced = ({ syncs }: Leader): boolean =>
  syncs !== undefined && syncs.outpacedCount >= OUTPACED_SYNCS_MIN && syncs.outpacedMs >= OUTPACED_MS_MIN;

/**
 * Returns true if the leader must step down at once. A sync that is no great outlier among the leader's recent ones
 * does not count: where all disks vary widely, the others are often faster by chance.
 */
export function leaderDiskHangs(state: ServerState, leader: Leader, nowMs: number): boolean {
  if (!diskIsStalled(state, nowMs)) return false;
  if (state.disk.isFull === true && !majorityHasSpace(state, leader, nowMs)) return false;
  const pendingMs = pendingSyncMs(state, nowMs);
  return pendingMs > 2 * (leader.syncs?.peakMs ?? 0) && isMuchSlower(pendingMs, othersSyncMs(state, leader, nowMs));
}
