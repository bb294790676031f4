/** Locates the built workers, and holds the resource limits with which they are spawned. */
import type { ResourceLimits } from "node:worker_threads";

/** V8 turns this into two semi-spaces of 4 MB. Larger ones would not help, because what survives them is the log. */
export const WORKER_LIMITS: ResourceLimits = { maxYoungGenerationSizeMb: 12 };

/** Returns the URL of a built worker. Its folder lies beside the running bundle, or in dist/ when tests run the sources. */
export function workerFile(file: string): URL {
  const fromSources = import.meta.url.endsWith(".ts");
  return new URL(fromSources ? `../../../../dist/workers/${file}` : `./workers/${file}`, import.meta.url);
}
