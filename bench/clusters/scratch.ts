/**
 * Temporary folders and server processes for the benchmarks.
 *
 * Invariant: all of them are gone when the benchmark ends, whether normally, by an error or by Ctrl-C. Only processes
 * started here are killed. All folders are in the system's temporary folder, so every peer uses the same file system.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { accessSync, constants, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";

const REMOVAL = { recursive: true, force: true, maxRetries: 10, retryDelay: 20 } as const;
const OUTPUT_KEPT = 4_000;
const END_WAIT_MS = 3_000;
/** The unit of CPU times in /proc. USER_HZ is 100 on Linux. */
const TICK_US = 10_000;

/** A temporary folder, which is deleted by `remove` or when the process exits. */
export class Scratch {
  readonly path = mkdtempSync(join(tmpdir(), "graft-bench-"));
  readonly #removeNow = (): void => rmSync(this.path, REMOVAL);

  constructor() {
    process.once("exit", this.#removeNow);
  }

  remove(): void {
    this.#removeNow();
    process.off("exit", this.#removeNow);
  }
}

/** An external server that runs until it is closed or killed. */
export class ServerProcess {
  readonly #child: ChildProcess;
  readonly #exited: Promise<unknown>;
  readonly #killNow = (): void => void this.#child.kill("SIGKILL");
  #output = "";

  constructor(program: string, args: readonly string[], onLine: (line: string) => void = () => {}) {
    // Ctrl-C must reach only the benchmark, which then stops the server cleanly.
    this.#child = spawn(program, args, { stdio: ["pipe", "pipe", "pipe"], detached: true });
    this.#exited = Promise.race([
      once(this.#child, "exit"),
      new Promise((resolve) => this.#child.on("error", resolve)),
    ]);
    process.once("exit", this.#killNow);
    let unfinished = "";
    this.#child.stdout?.setEncoding("utf8").on("data", (chunk: string) => {
      const lines = (unfinished + chunk).split("\n");
      unfinished = lines.pop() ?? "";
      for (const line of lines) onLine(line);
    });
    for (const stream of [this.#child.stdout, this.#child.stderr])
      stream?.setEncoding("utf8").on("data", (chunk: string) => {
        this.#output = (this.#output + chunk).slice(-OUTPUT_KEPT);
      });
  }

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  get alive(): boolean {
    return this.#child.exitCode === null && this.#child.signalCode === null && this.#child.pid !== undefined;
  }

  /** The end of the server's output, for diagnosing a failed start. */
  get output(): string {
    return this.#output;
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  async kill(): Promise<void> {
    this.#killNow();
    await this.#exited;
    process.off("exit", this.#killNow);
  }

  async close(): Promise<void> {
    if (this.alive) this.#child.kill("SIGTERM");
    const late = setTimeout(this.#killNow, END_WAIT_MS);
    await this.#exited;
    clearTimeout(late);
    process.off("exit", this.#killNow);
  }
}

/** Returns the path of a program in `more` or on PATH, or null. */
export function findProgram(name: string, more: readonly string[] = []): string | null {
  for (const folder of [...more, ...(process.env.PATH ?? "").split(delimiter)]) {
    const path = join(folder, name);
    try {
      accessSync(path, constants.X_OK);
      if (folder !== "") return path;
    } catch {
      // The program is not in this folder.
    }
  }
  return null;
}

/**
 * A server that was built from its Go module is in this folder. It is preferred, because it is newer
 * than that of most systems.
 */
export const BUILT_SERVERS = [".ci/cache"];

export const natsServerProgram = (): string | null => findProgram("nats-server", BUILT_SERVERS);

export function isInstalled(packageName: string): boolean {
  try {
    createRequire(import.meta.url).resolve(packageName);
    return true;
  } catch {
    return false;
  }
}

/** Returns distinct loopback ports that are free at this moment. */
export async function freePorts(count: number): Promise<number[]> {
  const servers: Server[] = [];
  const ports: number[] = [];
  while (ports.length < count) {
    // The kernel draws its own ports from 32768 up, so no proxy or connection takes one of these
    // before its server starts.
    const port = randomInt(10_000, 32_768);
    const server = createServer().listen(port, "127.0.0.1");
    if ((await once(server, "listening").catch(() => null)) === null) continue;
    servers.push(server);
    ports.push(port);
  }
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  return ports;
}

/**
 * Returns the user and system time of this process plus `pids`, in microseconds. A process that has exited counts as 0.
 */
export function cpuUsOf(pids: readonly number[]): number {
  const { user, system } = process.cpuUsage();
  return pids.reduce((sum, pid) => sum + cpuUsOfOther(pid), user + system);
}

export function cpuUsOfOther(pid: number): number {
  try {
    // The process name is in parentheses and may contain spaces. The times are the 12th and 13th fields after it.
    const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ").at(-1)?.split(" ") ?? [];
    return (Number(fields[11]) + Number(fields[12])) * TICK_US;
  } catch {
    return 0;
  }
}

export const residentMibOf = (pid: number): number =>
  Number(/VmRSS:\s+(\d+) kB/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1] ?? 0) / 1024;

/** Calls `poll` until it returns a value other than null. Throws after `timeoutMs`. */
export async function until<T>(what: string, timeoutMs: number, poll: () => Promise<T | null>): Promise<T> {
  const deadlineMs = performance.now() + timeoutMs;
  for (;;) {
    const found = await poll();
    if (found !== null) return found;
    if (performance.now() > deadlineMs) throw new Error(`${what} took more than ${timeoutMs / 1000} s`);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}
