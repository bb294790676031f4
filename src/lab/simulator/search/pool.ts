/** The threads on which simulations run. They load workers/simulation.ts. */
import { Piscina } from "piscina";
import { withThreadFlags } from "../../../lib/node/worker/thread-flags.ts";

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

export const simulationPool = <Task, Result>(threads: number): Piscina<Task, Result> =>
  withThreadFlags(
    (flags) =>
      new Piscina<Task, Result>({
        ...flags,
        filename: workerFile(),
        minThreads: threads,
        maxThreads: threads,
        resourceLimits: { maxYoungGenerationSizeMb: YOUNG_GENERATION_MB },
      }),
  );
