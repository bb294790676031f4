/** Watches a cluster whose leader does not fail, for false elections and for lapses of the leader's lease. */
import { outlastsSplitVote } from "./holder.ts";
import type { MeasuredCluster, TimingTask } from "./measured-cluster.ts";

export interface Watched {
  readonly watchedMs: number;
  readonly unleasedMs: number;
  readonly elections: number;
}

const WRITE_EVERY_MS = 5000;
/** A setting that has proved unstable is watched for only this share of the time. */
const UNSTABLE_SHARE = 0.05;
/** More than this shows that a setting is of no use, and watching it longer would only take time. */
const FALSE_ELECTIONS_MAX = 30;
const UNLEASED_MS_MAX = 30_000;

/** Ends before the task's duration if the setting has proved unstable. */
export async function watchLeader(
  cluster: MeasuredCluster,
  { durationMs, isForClients, isInFull, setting, conditions }: TimingTask,
  onProgress: (watchedMs: number) => void,
): Promise<Watched> {
  const { time } = cluster.trials;
  const before = { term: cluster.term, unleasedMs: cluster.unleasedMs, nowMs: time.nowMs };
  for (;;) {
    await cluster.watch(Math.min(WRITE_EVERY_MS, before.nowMs + durationMs - time.nowMs));
    const watchedMs = Math.round(time.nowMs - before.nowMs);
    const unleasedMs = Math.round(cluster.unleasedMs - before.unleasedMs);
    const elections = cluster.term - before.term;
    onProgress(watchedMs);
    const lapsedMs = isForClients ? 0 : unleasedMs;
    const neededMs =
      elections + lapsedMs === 0 && outlastsSplitVote(setting, conditions) ? durationMs : durationMs * UNSTABLE_SHARE;
    const isDecided = watchedMs >= neededMs || elections >= FALSE_ELECTIONS_MAX || lapsedMs >= UNLEASED_MS_MAX;
    if (isInFull ? watchedMs >= durationMs : isDecided) return { watchedMs, unleasedMs, elections };
  }
}
