/**
 * Whether a follower's state machine keeps up. A node can hold the whole log long before it has applied it, for instance after a
 * restart. As a leader it could answer no client until then, so leadership and votes go to such a node last.
 *
 * A number of entries says nothing about how long they take, so the lag is measured in time. The follower notes the leader's
 * commit index, and looks how long it takes to apply that far.
 */
import type { Progress } from "./progress.ts";
import type { ServerState } from "./state.ts";
import type { Index } from "./types.ts";

export interface ApplyLag {
  /** A commit index of the leader, and when this server heard of it. */
  targetIndex: Index;
  targetSetAtMs: number;
  isReplaying: boolean;
}

/** A leader accepts commands until its own state machine is this far behind, so a smaller lag is normal under load. */
const LAG_MS_MIN = 1_000;

/** Called with each heartbeat. A server that has just started counts as replaying until it has applied what was committed. */
export function measureApplyLag(state: ServerState, leaderCommit: Index, nowMs: number): ApplyLag {
  state.applyLag ??= { targetIndex: 0, targetSetAtMs: Number.NEGATIVE_INFINITY, isReplaying: true };
  const { applyLag: lag, appliedIndex } = state;
  const isLate = nowMs - lag.targetSetAtMs > Math.max(LAG_MS_MIN, state.timing.electionTimeoutMinMs);
  if (appliedIndex >= lag.targetIndex) {
    lag.isReplaying = isLate;
    lag.targetIndex = leaderCommit;
    lag.targetSetAtMs = nowMs;
  } else if (isLate) lag.isReplaying = true;
  if (appliedIndex >= leaderCommit) lag.isReplaying = false;
  return lag;
}

/** Whether this server was replaying at the last heartbeat that it heard, and has not applied the entries in question since. */
export const isReplaying = ({ applyLag, appliedIndex, commitIndex }: ServerState): boolean =>
  applyLag?.isReplaying === true && appliedIndex < Math.min(applyLag.targetIndex, commitIndex);

/** Whether a follower could serve clients soon, by its own report. Version 0.1 does not report, and is assumed to. */
export const canServe = ({ status }: Progress): boolean => status?.isReplaying !== true;
