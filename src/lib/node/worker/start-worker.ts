/**
 * Starts the built workers.
 *
 * A worker's `parentPort` is not ours alone: Node.js posts messages on it under `--watch`, and so may a preload. Only
 * Comlink uses that port, because it ignores messages that do not answer one of its calls. All other messages need a
 * `MessageChannel` of their own.
 */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Readable } from "node:stream";
import { fileURLToPath } from "node:url";
import { type ResourceLimits, Worker, type WorkerOptions } from "node:worker_threads";
import { GraftError } from "../../errors.ts";
import { withThreadFlags } from "./thread-flags.ts";

/** V8 turns this into two semi-spaces of 4 MB. Larger ones would not help, because what survives them is the log. */
const WORKER_LIMITS: ResourceLimits = { maxYoungGenerationSizeMb: 12 };

type StartOptions = Pick<WorkerOptions, "name" | "workerData" | "transferList" | "stdout" | "stderr">;

/** Each function must read that stream of a thread to its end. A stream without one goes to the process's own. */
export interface OutputReaders {
  readonly stdout?: (source: Readable) => void;
  readonly stderr?: (source: Readable) => void;
}

/** @throws GraftError WORKER_NOT_FOUND */
export function startWorker(file: string, options: StartOptions, { stdout, stderr }: OutputReaders = {}): Worker {
  const worker = startThread(workerFile(file), {
    ...options,
    stdout: stdout !== undefined,
    stderr: stderr !== undefined,
  });
  stdout?.(worker.stdout);
  stderr?.(worker.stderr);
  return worker;
}

/**
 * The path is a parameter, because Turbopack evaluates the argument of `new Worker` if it can, and bundles
 * every file that may match.
 */
function startThread(path: string, options: StartOptions): Worker {
  return withThreadFlags((flags) => new Worker(path, { ...options, ...flags, resourceLimits: WORKER_LIMITS }));
}

/**
 * Returns the path of a built worker.
 * @throws GraftError WORKER_NOT_FOUND
 */
export function workerFile(file: string): string {
  const folder = workersFolder();
  if (folder !== null && existsSync(join(folder, file))) return join(folder, file);
  const message =
    `the worker file ${file} is missing. To run nodes, keep graft-ts out of the program's bundle ("external" in esbuild, ` +
    '"externals" in webpack, "serverExternalPackages" in Next.js), and deploy all of node_modules/graft-ts/dist';
  throw new GraftError("WORKER_NOT_FOUND", message, { file });
}

/** The folder lies beside the running bundle, or in dist/ when tests run the sources. */
function workersFolder(): string | null {
  // A program that bundles the package to CommonJS has no such URL.
  if (import.meta.url === undefined) return null;
  if (import.meta.url.endsWith(".ts")) return join(fileURLToPath(import.meta.url), "../../../../../dist/workers");
  // Tools that collect a program's files for deployment, such as @vercel/nft, evaluate this
  // expression to find the workers.
  return join(dirname(fileURLToPath(import.meta.url)), "workers");
}
