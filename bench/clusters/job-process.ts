/**
 * Runs a part of a benchmark in a fresh process, so that it inherits neither compiled code nor memory from an earlier
 * part. `runJob` is the parent's side, and `serveJob` is the child's.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { BENCH_PROGRAM } from "./program.ts";

/**
 * Starts the entry `name` of `BENCH_PROCESSES`, and passes each of its results to `onResult`. Resolves when the process
 * has exited. Aborting `signal` ends it early.
 */
export async function runJob<Result>(
  name: string,
  job: object,
  signal: AbortSignal,
  onResult: (result: Result) => void,
): Promise<void> {
  // Ctrl-C must reach only the benchmark. The child exits when its IPC channel closes.
  const child = fork(BENCH_PROGRAM, [name, JSON.stringify(job)], { detached: true });
  const stop = (): void => void (child.connected && child.disconnect());
  signal.addEventListener("abort", stop);
  child.on("message", (result) => onResult(result as Result));
  const [code] = await once(child, "exit");
  signal.removeEventListener("abort", stop);
  if (code !== 0 && !signal.aborted) throw new Error(`the process ${name} failed: ${JSON.stringify(job)}`);
}

/** Runs `work`, which reports each result as soon as it is known, and then exits. */
export async function serveJob<Result>(work: (report: (result: Result) => void) => Promise<void>): Promise<never> {
  process.on("disconnect", () => process.exit(1));
  let sent: Promise<unknown> = Promise.resolve();
  await work((result) => {
    sent = new Promise((resolve) => process.send?.(result, resolve));
  });
  await sent;
  process.exit(0);
}
