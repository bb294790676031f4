/** Locates the built workers, and holds the resource limits with which they are spawned. */
import { existsSync } from "node:fs";
import type { ResourceLimits } from "node:worker_threads";
import { GraftError } from "../../errors.ts";

/** V8 turns this into two semi-spaces of 4 MB. Larger ones would not help, because what survives them is the log. */
export const WORKER_LIMITS: ResourceLimits = { maxYoungGenerationSizeMb: 12 };

/**
 * Returns the URL of a built worker. Its folder lies beside the running bundle, or in dist/ when tests run the sources.
 * @throws GraftError WORKER_NOT_FOUND
 */
export function workerFile(file: string): URL {
  // A program that bundles the package to CommonJS has no such URL.
  const here: string | undefined = import.meta.url;
  const url = here && new URL(here.endsWith(".ts") ? `../../../../dist/workers/${file}` : `./workers/${file}`, here);
  if (url && existsSync(url)) return url;
  const message = `the worker file ${file} is missing; a program that runs nodes must leave graft-ts out of its bundle`;
  throw new GraftError("WORKER_NOT_FOUND", message, { file });
}
