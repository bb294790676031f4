/** The threads on which simulations run. They load workers/simulation.ts. */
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
  for (const thread of pool.threads)
    thread.prependListener("error", (error: unknown) => {
      if (pool.completed === 0 && error instanceof Error) notePreloads(error);
    });
  return pool;
}

/** Changes the error itself, because Piscina passes it on: to a task, or as an uncaught exception, which prints the stack. */
function notePreloads(error: Error): void {
  const { message } = withPreloads("simulation", { message: error.message, values: {} });
  if (error.stack !== undefined) error.stack = error.stack.replace(error.message, () => message);
  error.message = message;
}
