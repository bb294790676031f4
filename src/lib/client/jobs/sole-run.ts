/**
 * Lets a client have one call of `run` for each schedule and each group of shards. Two calls would count as two
 * replicas, so two different jobs that have the same name by mistake would each get only some of the ticks or shards.
 */
import { invalidOption } from "../../errors.ts";
import { abortable, unlessAborted } from "../../platform/signals.ts";
import type { JobDeps, JobTask } from "./job.ts";

interface LatestRun {
  readonly job: JobTask;
  /** Resolves when this call and all earlier ones are drained. */
  readonly drained: Promise<unknown>;
}

/** The calls of each client, by kind and name. An entry is deleted when it is drained. */
const latestRuns = new WeakMap<JobDeps, Map<string, LatestRun>>();

/**
 * Calls `serve` once the client's earlier calls of this name are drained, and settles as it does. If there are none,
 * `serve` is called before this returns.
 * @throws GraftError INVALID_OPTION if an earlier call has not been stopped
 */
export function runAlone(
  job: JobTask,
  kind: "schedule" | "group of shards",
  name: string,
  serve: () => Promise<void>,
): Promise<void> {
  const skip = (): Promise<void> => job.untilDrained(() => {});
  if (job.stop.aborted) return skip();
  const runs = latestRuns.get(job.deps) ?? new Map<string, LatestRun>();
  const key = `${kind}/${name}`;
  const earlier = runs.get(key);
  if (earlier?.job.stop.aborted === false) {
    job.end();
    throw invalidOption("name", name, `the name of a ${kind} that this client does not run already`);
  }
  const serveAfter = async (drained: Promise<unknown>): Promise<void> => {
    await unlessAborted(abortable(drained, job.stop), job.stop);
    await (job.stop.aborted ? skip() : serve());
  };
  const served = earlier === undefined ? serve() : serveAfter(earlier.drained);
  const run = { job, drained: Promise.allSettled([earlier?.drained, served]) };
  latestRuns.set(job.deps, runs.set(key, run));
  void run.drained.then(() => runs.get(key) === run && runs.delete(key));
  return served;
}
