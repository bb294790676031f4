/**
 * The real process, behind the interfaces of environment.ts.
 *
 * `performance.now()` counts from the start of the process. `exitWith` flushes both streams and then calls
 * `process.exit`, because workers may still keep the process alive after a second Ctrl-C.
 */

import { Socket } from "node:net";
import type { CancellableTimers } from "../../lab/dashboard/cancellable-timers.ts";
import { detectNohup } from "../inherited/nohup.ts";
import { isFile } from "../inherited/redirection.ts";
import { FileOutput } from "../terminal/file-output.ts";
import { ECHO_MS, STOP_SIGNALS, StopSignals } from "../terminal/stop-signals.ts";

const ignoresHangup = detectNohup();
const stdout = isFile(process.stdout) ? new FileOutput(process.stdout) : process.stdout;
let hasGivenUpOnReader = false;
/** The time of the last SIGINT. */
let interruptedAtMs: number | null = null;
let passesOnInterrupt = false;
let noteStopSignal = (): void => {};
const stopSignalled = new Promise<void>((resolve) => {
  noteStopSignal = resolve;
});

/** A signal may arrive during a simulation, which forbids the usual clock. */
const uptimeMs = (): number => process.uptime() * 1000;

/** Replaces the signal's default action with `listener`, which is not called for a SIGHUP under `nohup`. */
export function onSignal(signal: NodeJS.Signals, listener: () => void): () => void {
  const handle = (): void => {
    if (signal === "SIGINT") interruptedAtMs = uptimeMs();
    if (signal === "SIGHUP" && ignoresHangup?.()) return;
    if (STOP_SIGNALS.some((stop) => stop === signal)) noteStopSignal();
    listener();
  };
  process.on(signal, handle);
  return () => {
    if (signal === "SIGINT") ignoreEcho();
    process.off(signal, handle);
  };
}

/**
 * A command may stop listening before npm's echo of Ctrl-C arrives. The default action would then kill the command
 * while it restores the terminal or releases its lock.
 */
function ignoreEcho(): void {
  const leftMs = interruptedAtMs === null ? 0 : interruptedAtMs + ECHO_MS - uptimeMs();
  if (leftMs <= 0) return;
  const ignore = (): void => undefined;
  process.on("SIGINT", ignore);
  setTimeout(() => process.off("SIGINT", ignore), leftMs).unref();
}

/** Corrects what Node does with the signals that a command does not listen to. */
export function setSignalDefaults(): void {
  // Node would open a debugger port, through which every user of the host could run code in this process.
  onSignal("SIGUSR1", () => undefined);
  if (ignoresHangup === null) return;
  onSignal("SIGHUP", () => {
    if (process.listenerCount("SIGHUP") === 1) dieOf("SIGHUP");
  });
}

/**
 * Makes exit code 130 after a SIGINT a death by that signal. A shell shows 130 for both, but it ends its script after
 * Ctrl-C only if the command has died of the signal.
 */
export function passOnInterrupt(): void {
  passesOnInterrupt = true;
}

/** Returns only in the init process of a container, which the kernel protects from such signals. */
function dieOf(signal: NodeJS.Signals): void {
  // Node makes pipes non-blocking, which affects their other writers, and undoes that only in an orderly exit.
  for (const stream of [process.stdout, process.stderr])
    (stream as { _handle?: { setBlocking?(isBlocking: boolean): void } })._handle?.setBlocking?.(true);
  process.removeAllListeners(signal);
  process.kill(process.pid, signal);
}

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
  stdout,
  stderr: process.stderr,
  flush,
  timers,
  nowMs: (): number => performance.now(),
  wallMs: (): number => Date.now(),
  onSignal,
};

/** Returns a signal that the first stop request aborts. A second request exits the process immediately. */
export function stopSignal(): AbortSignal {
  const controller = new AbortController();
  const stops = new StopSignals({ nowMs: uptimeMs, onSignal: thisProcess.onSignal }, () => controller.abort());
  void stops.kill.then(() => process.exit(130));
  return controller.signal;
}

/** A parent in Node.js reads through a Unix socket, which takes more only after about 200 KiB have been read. */
const STALLED_READER_MS = 4000;

/**
 * A socket's timeout starts again if a part of the write was taken since its last check, however long ago. The short
 * timeout makes that check, so that a reader which stalled before the signal is not waited for twice.
 */
function whenStalled(socket: Socket, callback: () => void): void {
  socket.setTimeout(1, () => socket.setTimeout(STALLED_READER_MS, callback));
}

/** Resolves even if the stream is broken. After a stop signal, it also resolves if the reader has stalled. */
const flushed = (stream: NodeJS.WriteStream): Promise<void> =>
  new Promise((resolve) => {
    stream.write("", () => resolve());
    // A pipe is a socket. A file has no reader.
    if (stream instanceof Socket) void stopSignalled.then(() => whenStalled(stream, resolve));
  });

/** The output of a command that a signal has cut short is incomplete anyway, so even a slow reader gets no longer. */
const INTERRUPTED_FLUSH_MS = 1000;

/** Resolves to false if a part of stdout is left unread. A reader that was given up on is not waited for again. */
async function flush(exitCode: number): Promise<boolean> {
  const streams = stdout instanceof FileOutput ? [process.stderr] : [process.stdout, process.stderr];
  if (!hasGivenUpOnReader)
    await new Promise<unknown>((resolve) => {
      void Promise.all(streams.map(flushed)).then(resolve);
      if (exitCode === 130) setTimeout(resolve, INTERRUPTED_FLUSH_MS);
    });
  hasGivenUpOnReader ||= streams.some((stream) => stream.writableLength > 0);
  return process.stdout.writableLength === 0;
}

export async function exitWith(exitCode: number): Promise<never> {
  await flush(exitCode);
  if (exitCode === 130 && interruptedAtMs !== null && passesOnInterrupt) dieOf("SIGINT");
  process.exit(exitCode);
}

/**
 * Does what a terminal does for Ctrl-Z: stops the whole foreground process group, including npm and its shell, so that
 * the user's shell returns. If there is no shell to return to, the kernel discards the signal.
 */
export const suspendGroup = (): void => suspend(0);

/** Takes the default action of a SIGTSTP that a listener has caught. It may have been meant for this process alone. */
export const suspendSelf = (): void => suspend(process.pid);

function suspend(pid: number): void {
  const listeners = process.listeners("SIGTSTP");
  process.removeAllListeners("SIGTSTP");
  process.kill(pid, "SIGTSTP");
  for (const listener of listeners) process.on("SIGTSTP", listener);
}
