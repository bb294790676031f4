/**
 * Measures how long this server's disk takes for a sync. Followers report the time with their heartbeat
 * acknowledgements, so a leader can compare its disk with theirs (`slow-leader.ts`). Safety never depends on it.
 */

import { contactOf, isResponsive } from "../contact.ts";
import type { Progress } from "../progress.ts";
import { type Leader, quorumProgress, type ServerState } from "../state.ts";

/** No disk counts as slow below this time, which scheduling and garbage collection can take too. */
export const SLOW_SYNC_MS = 100;

/** A write that is pending for this long is no longer expected to end. A new segment takes up to four slow syncs. */
export const HUNG_SYNC_MS = 25_000;

/** One write can take several syncs, for instance when it starts a new segment, so a smaller factor proves nothing. */
const MUCH_SLOWER = 4;

/** An idle server forgets its last sync after this time, because the disk may have recovered. */
const SAMPLE_LIFETIME_MS = 10_000;

export const isMuchSlower = (syncMs: number, thanMs: number): boolean =>
  syncMs > Math.max(SLOW_SYNC_MS, MUCH_SLOWER * thanMs);

/** Returns how long the disk has confirmed nothing although a write is pending, or 0. */
export const pendingSyncMs = (state: ServerState, nowMs: number): number => Math.max(0, nowMs - state.diskBusySinceMs);

/** Returns true if the disk has confirmed no pending write for an election timeout. */
export const diskIsStalled = (state: ServerState, nowMs: number): boolean =>
  pendingSyncMs(state, nowMs) > state.timing.electionTimeoutMaxMs;

/** Returns the duration of the last sync, or the age of the pending one if that is longer. */
export function ownSyncMs(state: ServerState, nowMs: number): number {
  const { disk } = state;
  const lastMs = nowMs - disk.lastSyncAtMs < SAMPLE_LIFETIME_MS ? disk.lastSyncMs : 0;
  return Math.floor(Math.max(lastMs, pendingSyncMs(state, nowMs)));
}

/** A member that has not reported counts as fast. */
export const reportedSyncMs = ({ status }: Progress): number => status?.syncMs ?? 0;

/**
 * Returns the sync time of the fastest majority, if the leader's syncs take `ownMs`. Only followers that answer count,
 * so the result is Infinity if they are too few.
 */
export const majoritySyncMs = (state: ServerState, leader: Leader, ownMs: number, nowMs: number): number =>
  // `quorumProgress` finds the highest value that a majority reaches, so the times are negated.
  -quorumProgress(state, leader, -ownMs, (progress) =>
    contactOf(progress).hasAnswered && isResponsive(state, progress, nowMs)
      ? -reportedSyncMs(progress)
      : Number.NEGATIVE_INFINITY,
  );

/**
 * Call this before the confirmation of `writeId` changes the state. Returns the duration of the sync, or null if the
 * write only held messages back and needed none, or has waited for space.
 */
export function measureSync(state: ServerState, writeId: number, nowMs: number): number | null {
  const { disk, log, durableWriteId, hardStateWriteId } = state;
  if (disk.isFull === true) return null;
  const hadEntries = (log.writes[0]?.writeId ?? Number.POSITIVE_INFINITY) <= writeId;
  if (!hadEntries && hardStateWriteId <= durableWriteId) return null;
  disk.lastSyncMs = pendingSyncMs(state, nowMs);
  disk.lastSyncAtMs = nowMs;
  return disk.lastSyncMs;
}
