/** The threads on which simulations run. They load workers/simulation.ts. */
import { errorMonitor } from "node:events";
import { Piscina } from "piscina";
import { withPreloads, withThreadFlags } from "../../../lib/node/worker/thread-flags.ts";

/**
 * The young generation of each thread. A run lasts a few hundred ms, so with this size most objects die before they are
 * copied.
 */
const YOUNG_GENERATION_MB = 96;

/** The worker is next to the running bundle, or under dist/ when tests run the sources. */
function workerFile(): string {
  const fromSources = import.meta.url.endsWith(".ts");
  const path = fromSources ? "../../../../dist/workers/simulation.js" : "./workers/simulation.js";
  return new URL(path, import.meta.url).href;
}

export function simulationPool<Task, Result>(threads: number): Piscina<Task, Result> {
  const options = {
    filename: workerFile(),
    minThreads: threads,
    maxThreads: threads,
    resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
  };
  const pool = withThreadFlags((flags) => new Piscina<Task, Result>({ ...options, ...flags }));
  const noted = new WeakSet<Error>();
  let failsAtStart = false;
  const onError = (error: unknown): void => {
    // Piscina also counts a failed task as completed, so the first error decides.
    failsAtStart ||= pool.completed === 0;
    if (!failsAtStart || !(error instanceof Error) || noted.has(error)) return;
    noted.add(error);
    notePreloads(error);
  };
  for (const thread of pool.threads) thread.prependListener("error", onError);
  // Piscina replaces a thread that has failed, and reports the failure of the new thread only on the pool.
  pool.on(errorMonitor, onError);
  return pool;
}

/**
 * Changes the error itself, because Piscina passes it on: to a task, or as an uncaught
 * exception, which prints the stack.
 */
function notePreloads(error: Error): void {
  const { message } = withPreloads("simulation", { message: error.message, values: {} });
  // On newer versions of Node, the stack of a thread's error is read-only.
  Object.defineProperty(error, "stack", { value: error.stack?.replace(error.message, () => message) });
  error.message = message;
}
