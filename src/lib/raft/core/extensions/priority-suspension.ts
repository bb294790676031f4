/**
 * Stops a server that has just proved unfit to lead from asking for leadership again soon. Its disk was too slow, or it
 * was handed leadership and could not win the election, for instance because it reaches only a minority.
 *
 * The server itself must remember this. A failed hand-over unseats the leader, and the next leader knows nothing of it.
 */
import type { ServerState } from "../state.ts";

/**
 * The first suspension, in election timeouts. A lost transfer gets a longer one, because each leaves the
 * cluster without a leader.
 */
const SUSPENSION_TIMEOUTS_MIN = { slowDisk: 30, lostTransfer: 60 };
const SUSPENSION_TIMEOUTS_MAX = 960;

/**
 * The server cannot tell whether the cause has ended: a throttled volume, for instance, looks fast after a rest. So the
 * suspension doubles each time, until none has been needed for as long as the longest one.
 */
export function suspendPriority(
  { disk, timing }: ServerState,
  nowMs: number,
  cause: keyof typeof SUSPENSION_TIMEOUTS_MIN,
): void {
  if (nowMs < disk.suspendedUntilMs) return;
  const longestMs = SUSPENSION_TIMEOUTS_MAX * timing.electionTimeoutMaxMs;
  const isRepeated = nowMs - disk.suspendedUntilMs < longestMs;
  const shortestMs = SUSPENSION_TIMEOUTS_MIN[cause] * timing.electionTimeoutMaxMs;
  disk.suspendedForMs = isRepeated ? Math.min(2 * disk.suspendedForMs, longestMs) : shortestMs;
  disk.suspendedUntilMs = nowMs + disk.suspendedForMs;
}

/** Returns the priority that this server reports to its leader. */
export const currentPriority = ({ disk, priority }: ServerState, nowMs: number): number =>
  nowMs < disk.suspendedUntilMs ? 0 : priority;
