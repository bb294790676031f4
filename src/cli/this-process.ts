/**
 * The real process, behind the interfaces of environment.ts.
 *
 * `performance.now()` counts from the start of the process. `exitWith` flushes both streams and then calls
 * `process.exit`, because workers may still keep the process alive after a second Ctrl-C.
 */

import type { CancellableTimers } from "../lab/console/running-cluster.ts";
import type { ProcessSignal } from "./environment.ts";
import { StopSignals } from "./terminal/stop-signals.ts";

const timers: CancellableTimers = {
  after(afterMs, callback) {
    const timer = setTimeout(callback, afterMs);
    return () => clearTimeout(timer);
  },
  every(periodMs, callback) {
    const timer = setInterval(callback, periodMs);
    return () => clearInterval(timer);
  },
};

export const thisProcess = {
  args: process.argv.slice(2),
  env: process.env,
  stdout: process.stdout,
  stderr: process.stderr,
  timers,
  nowMs: (): number => performance.now(),
  wallMs: (): number => Date.now(),
  onSignal(signal: ProcessSignal, listener: () => void): () => void {
    process.on(signal, listener);
    return () => process.off(signal, listener);
  },
};

/** Returns a signal that the first stop request aborts. A second request exits the process immediately. */
export function stopSignal(): AbortSignal {
  const controller = new AbortController();
  const stops = new StopSignals(thisProcess, () => controller.abort());
  void stops.kill.then(() => process.exit(130));
  return controller.signal;
}

/** Resolves even if the stream is broken. */
const flushed = (stream: NodeJS.WriteStream): Promise<void> =>
  new Promise((resolve) => {
    stream.write("", () => resolve());
  });

export async function exitWith(exitCode: number): Promise<never> {
  await Promise.all([flushed(process.stdout), flushed(process.stderr)]);
  process.exit(exitCode);
}

/**
 * Does what a terminal does for Ctrl-Z: stops the whole foreground process group, including npm and its shell, so that
 * the user's shell returns. If there is no shell to return to, the kernel discards the signal.
 */
export function suspendGroup(): void {
  const listeners = process.listeners("SIGTSTP");
  process.removeAllListeners("SIGTSTP");
  process.kill(0, "SIGTSTP");
  for (const listener of listeners) process.on("SIGTSTP", listener);
}
