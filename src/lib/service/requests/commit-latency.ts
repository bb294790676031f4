/**
 * Estimates how long the commit of an empty entry would take now, from the round trips and the
 * syncs of the best majority.
 */
import { isResponsive } from "../../raft/core/contact.ts";
import { ownSyncMs } from "../../raft/core/extensions/sync-time.ts";
import type { Progress } from "../../raft/core/progress.ts";
import { quorumProgress, type ServerState } from "../../raft/core/state.ts";

/**
 * A follower that does not report its syncs is taken to have the leader's disk. The result is
 * infinite without a majority.
 */
export function commitLatencyMs(state: ServerState, nowMs: number): number {
  const ownMs = ownSyncMs(state, nowMs);
  if (state.role.name !== "leader") return ownMs;
  const latencyOf = (progress: Progress): number =>
    isResponsive(state, progress, nowMs)
      ? (progress.window.baseRoundTripMs ?? 0) + (progress.status?.syncMs ?? ownMs)
      : Number.POSITIVE_INFINITY;
  return -quorumProgress(state, state.role, -ownMs, (progress) => -latencyOf(progress));
}
