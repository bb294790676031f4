/**
 * Measures whether a follower's state machine keeps up. A node can hold the whole log long before it has applied the
 * log, for instance after a restart. As a leader it could answer no client until then, so such a node is the last
 * choice for leadership.
 *
 * A number of entries says nothing about how long they take to apply, so the lag is measured in time. The follower
 * notes the leader's commit index and measures how long `appliedIndex` takes to reach it. Time spent waiting for a
 * slow disk does not count, because the follower reports that separately (`sync-time.ts`).
 */
import type { Progress } from "../progress.ts";
import type { ServerState } from "../state.ts";
import type { Index } from "../types.ts";
import type { ApplyLag } from "./fields.ts";
import { ownSyncMs, SLOW_SYNC_MS } from "./sync-time.ts";

/** A leader accepts commands until its own state machine is this far behind, so a smaller lag is normal under load. */
const LAG_MS_MIN = 1_000;

/**
 * Updates the lag on each heartbeat. A server that has just started counts as replaying until it has applied the
 * committed entries.
 */
export function measureApplyLag(state: ServerState, leaderCommit: Index, nowMs: number): ApplyLag {
  state.applyLag ??= { targetIndex: 0, targetSetAtMs: Number.NEGATIVE_INFINITY, isReplaying: true };
  const { applyLag: lag, appliedIndex } = state;
  const waitsForDisk = appliedIndex >= state.log.durableIndex && ownSyncMs(state, nowMs) > SLOW_SYNC_MS;
  if (waitsForDisk && appliedIndex < lag.targetIndex) lag.targetSetAtMs = nowMs;
  const isLate = nowMs - lag.targetSetAtMs > Math.max(LAG_MS_MIN, state.timing.electionTimeoutMinMs);
  if (appliedIndex >= lag.targetIndex) {
    lag.isReplaying = isLate;
    lag.targetIndex = leaderCommit;
    lag.targetSetAtMs = nowMs;
  } else if (isLate) lag.isReplaying = true;
  if (appliedIndex >= leaderCommit) lag.isReplaying = false;
  return lag;
}

/** Returns true if this server was replaying at the last heartbeat and has not reached the target index since. */
export const isReplaying = ({ applyLag, appliedIndex, commitIndex }: ServerState): boolean =>
  applyLag?.isReplaying === true && appliedIndex < Math.min(applyLag.targetIndex, commitIndex);

/** Returns true unless a follower reports that it is too far behind to serve clients soon. */
export const canServe = ({ status }: Progress): boolean => status?.isReplaying !== true;
