/**
 * Starts the program for the watchdog, and finds out how it has ended.
 *
 * Node reports a death by a signal that it has no name for, such as a real-time signal, as exit code 0. Linux shows the
 * true status in /proc, but only until the process is reaped. A thread reaps only the children that it has started, so
 * a second thread starts the program, and then blocks until the main thread has read the status.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { type MessagePort, Worker } from "node:worker_threads";
import { stdioWith } from "../../inherited/descriptors.ts";
import { processStat } from "./processes.ts";
import type { Program, ProgramEnd, WatchdogDeps } from "./watchdog.ts";

interface SpawnRequest {
  readonly program: Program;
  readonly cells: Int32Array;
}

/** The shared cells. Each is 0 until it is set once. */
const PID = 0;
const MAY_REAP = 1;
const NO_PID = -1;

function setCell(cells: Int32Array, index: number, value: number): void {
  Atomics.store(cells, index, value);
  Atomics.notify(cells, index);
}

/**
 * `threadFile` must call `serveSpawner`. Resolves when the thread is ready, so that a start is
 * not delayed past its check.
 */
export async function startSpawner(threadFile: URL): Promise<WatchdogDeps["spawn"]> {
  // By default the thread's output is piped to `process.stdout`, whose first use changes the mode
  // of the program's streams.
  const thread = new Worker(threadFile, { stdout: true, stderr: true });
  await once(thread, "message");
  return (program, onEnd) => {
    const cells = new Int32Array(new SharedArrayBuffer(8));
    thread.postMessage({ program, cells } satisfies SpawnRequest);
    Atomics.wait(cells, PID, 0);
    const pid = Atomics.load(cells, PID);
    let signal = 0;
    const check = (): void => {
      const status = statusOf(pid);
      if (status === "running") return;
      process.off("SIGCHLD", check);
      signal = status.signal;
      setCell(cells, MAY_REAP, 1);
    };
    process.on("SIGCHLD", check);
    check();
    thread.once("message", (end: ProgramEnd) =>
      onEnd(end.type === "exited" && signal !== 0 ? { type: "signalled", signal } : end),
    );
    return pid === NO_PID ? null : pid;
  };
}

/** `signal` is 0 if the child has exited by itself, or if /proc does not tell. */
function statusOf(pid: number): "running" | { readonly signal: number } {
  const stat = processStat(pid);
  // /proc may belong to another PID namespace.
  if (stat?.parent !== process.pid) return { signal: 0 };
  return stat.isZombie ? { signal: stat.waitStatus & 0x7f } : "running";
}

/** Runs in the second thread. */
export function serveSpawner(port: MessagePort): void {
  port.on("message", ({ program, cells }: SpawnRequest) => {
    setCell(cells, PID, spawnGroup(program, (end) => port.postMessage(end)) ?? NO_PID);
    Atomics.wait(cells, MAY_REAP, 0);
  });
  port.postMessage("ready");
}

function spawnGroup(program: Program, onEnd: (end: ProgramEnd) => void): number | undefined {
  const [file = "", ...args] = program.argv;
  const notStarted = (error: unknown): void =>
    onEnd({ type: "notStarted", reason: (error as NodeJS.ErrnoException).code ?? String(error) });
  try {
    const child = spawn(file, args, { env: program.env, stdio: stdioWith(program.descriptors), detached: true });
    child.on("error", notStarted);
    child.on("exit", (code, signal) =>
      onEnd(signal === null ? { type: "exited", code: code ?? 0 } : { type: "signalled", signal }),
    );
    return child.pid;
  } catch (error) {
    notStarted(error);
    return undefined;
  }
}
