/**
 * Starts the built workers.
 *
 * A worker's `parentPort` is not ours alone: Node.js posts messages on it under `--watch`, and so may a preload. Only Comlink uses that
 * port, because it ignores messages that do not answer one of its calls. All other messages need a `MessageChannel` of their own.
 */
import { existsSync } from "node:fs";
import { type ResourceLimits, Worker, type WorkerOptions } from "node:worker_threads";
import { GraftError } from "../../errors.ts";
import { withThreadFlags } from "./thread-flags.ts";

/** V8 turns this into two semi-spaces of 4 MB. Larger ones would not help, because what survives them is the log. */
const WORKER_LIMITS: ResourceLimits = { maxYoungGenerationSizeMb: 12 };

/** @throws GraftError WORKER_NOT_FOUND */
export function startWorker(
  file: string,
  options: Pick<WorkerOptions, "name" | "workerData" | "transferList">,
): Worker {
  const url = workerFile(file);
  return withThreadFlags((flags) => new Worker(url, { ...options, ...flags, resourceLimits: WORKER_LIMITS }));
}

/**
 * Returns the URL of a built worker. Its folder lies beside the running bundle, or in dist/ when tests run the sources.
 * @throws GraftError WORKER_NOT_FOUND
 */
function workerFile(file: string): URL {
  // A program that bundles the package to CommonJS has no such URL.
  const here: string | undefined = import.meta.url;
  const url = here && new URL(here.endsWith(".ts") ? `../../../../dist/workers/${file}` : `./workers/${file}`, here);
  if (url && existsSync(url)) return url;
  const message = `the worker file ${file} is missing; a program that runs nodes must leave graft-ts out of its bundle`;
  throw new GraftError("WORKER_NOT_FOUND", message, { file });
}
