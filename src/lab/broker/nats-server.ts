/**
 * Finds a real nats-server on PATH, starts it on a loopback port, and stops it.
 *
 * Invariants:
 * - The server is returned only after it has sent INFO to a client.
 * - After `close`, the server's process and temporary folder are gone.
 * - The server ends with this process, even after SIGKILL, but not earlier. It has its own process group, because
 *   Ctrl-C reaches the terminal's whole group and nodes need the server to shut down gracefully.
 *
 * The default configuration matches the embedded broker: all clients share one account without a password, and can
 * subscribe but not publish to `graft.disconnect`. The port is read from the server's log.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { constants, rmSync } from "node:fs";
import { access, mkdtemp, rm, writeFile } from "node:fs/promises";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { GraftError } from "../../lib/errors.ts";
import { GRAFT_DISCONNECT_SUBJECT } from "./disconnect-events.ts";

const HOST = "127.0.0.1";
const KILL_AFTER_MS = 5000;
const LOG_LINES_KEPT = 20;
const OWN_GROUP = { detached: true, windowsHide: true };

export interface NatsServerOptions {
  /** The default is the nats-server on PATH. */
  readonly executable?: string;
  /** The default, 0, picks a free port. */
  readonly port?: number;
  /** The default is 10,000 ms. */
  readonly startTimeoutMs?: number;
  /**
   * Replaces the default accounts. The `listen` line is added. Relative paths start at this process's working
   * directory.
   */
  readonly configuration?: string;
}

export interface NatsServer {
  /** The address, as `nats://127.0.0.1:port`. */
  readonly url: string;
  readonly port: number;
  readonly pid: number;
  /** The version that the server reports, such as "2.10.22". */
  readonly version: string;
  /** Resolves once the server's process has ended, for any reason. */
  readonly ended: Promise<void>;
  /** Sends SIGTERM, kills the server if it does not stop, and removes its folder. */
  close(): Promise<void>;
  /** Kills the server at once. Its folder is removed when the process has ended. */
  kill(): void;
}

/** Returns the full path of nats-server, or null if no folder in `path` has it. */
export async function findNatsServer(path: string = process.env.PATH ?? ""): Promise<string | null> {
  const name = process.platform === "win32" ? "nats-server.exe" : "nats-server";
  for (const folder of path.split(delimiter)) {
    const candidate = join(folder, name);
    if (folder !== "" && (await isExecutable(candidate))) return candidate;
  }
  return null;
}

const isExecutable = (path: string): Promise<boolean> =>
  access(path, constants.X_OK).then(
    () => true,
    () => false,
  );

/**
 * Starts a nats-server, and resolves once it accepts clients.
 * @throws GraftError NATS_SERVER_NOT_FOUND; BROKER_FAILED, with the end of the server's log, if it does not start in
 * time.
 */
export async function startNatsServer(options: NatsServerOptions = {}): Promise<NatsServer> {
  const executable = options.executable ?? (await findNatsServer());
  if (executable === null || !(await isExecutable(executable))) {
    const where = executable ?? "PATH";
    throw new GraftError("NATS_SERVER_NOT_FOUND", `nats-server was not found in ${where}.`, { path: where });
  }
  const folder = await mkdtemp(join(tmpdir(), "graft-nats-"));
  const configuration = join(folder, "nats-server.conf");
  await writeFile(configuration, `${listenLine(options.port ?? 0)}${options.configuration ?? openAccounts()}`, {
    mode: 0o600,
  });
  const child = spawn(executable, ["-c", configuration], { ...OWN_GROUP, stdio: ["ignore", "ignore", "pipe"] });
  const server = new ServerProcess(child, folder);
  try {
    const { port, version } = await server.ready(options.startTimeoutMs ?? 10_000);
    return {
      url: `nats://${HOST}:${port}`,
      port,
      pid: child.pid ?? 0,
      version,
      ended: server.ended,
      close: () => server.close(),
      kill: () => server.kill(),
    };
  } catch (cause) {
    await server.close();
    const message = `nats-server did not start: ${server.logEnd(cause)}`;
    throw new GraftError("BROKER_FAILED", message, { reason: server.logEnd(cause) }, { cause });
  }
}

/** nats-server picks a free port when the port is -1. */
const listenLine = (port: number): string => `listen: "${HOST}:${port === 0 ? -1 : port}"\n`;

/** Returns the default accounts. The random passwords are never used, because clients connect as `app` without one. */
export function openAccounts(): string {
  const password = (): string => JSON.stringify(randomBytes(24).toString("hex"));
  return `accounts {
  SYS {
    users: [ {user: sys, password: ${password()}} ]
    exports: [ {stream: "$SYS.ACCOUNT.*.DISCONNECT"} ]
  }
  APP {
    users: [ {
      user: app, password: ${password()}
      permissions: { publish: { deny: ["${GRAFT_DISCONNECT_SUBJECT}", "$SYS.ACCOUNT.*.DISCONNECT"] } }
    } ]
    imports: [ {stream: {account: SYS, subject: "$SYS.ACCOUNT.APP.DISCONNECT"}, to: "${GRAFT_DISCONNECT_SUBJECT}"} ]
  }
}
system_account: SYS
no_auth_user: app
`;
}

/**
 * Starts a shell that kills the server and removes its folder when this process ends for any reason, which closes the
 * shell's input.
 */
function startReaper(pid: number, folder: string): ChildProcess {
  const script = 'read -r _; kill -9 "$1"; rm -rf "$2"';
  const reaper = spawn("/bin/sh", ["-c", script, "sh", String(pid), folder], {
    ...OWN_GROUP,
    stdio: ["pipe", "ignore", "ignore"],
  });
  reaper.on("error", () => {}); // Without a shell, the server is left behind only if this process is killed.
  reaper.unref();
  return reaper;
}

class ServerProcess {
  readonly #child: ChildProcess;
  readonly #folder: string;
  /** Null if the server's process could not be started. */
  readonly #reaper: ChildProcess | null;
  readonly ended: Promise<void>;
  readonly #log: string[] = [];
  #closed: Promise<void> | null = null;
  readonly #killChild = (): void => {
    this.#child.kill("SIGKILL");
  };
  /** Cleans up when this process exits without having closed the server. */
  readonly #leave = (): void => {
    this.#killChild();
    this.#reaper?.kill("SIGKILL");
    rmSync(this.#folder, { recursive: true, force: true });
  };

  constructor(child: ChildProcess, folder: string) {
    this.#child = child;
    this.#folder = folder;
    this.#reaper = child.pid === undefined ? null : startReaper(child.pid, folder);
    // A process that cannot be started emits "error" instead of "exit".
    this.ended = new Promise((resolve) => {
      child.once("exit", () => resolve());
      child.once("error", () => resolve());
    });
    process.once("exit", this.#leave);
  }

  /** Describes a failed start with the last lines of the log, or with `cause` if the log is empty. */
  logEnd(cause: unknown): string {
    return this.#log.length > 0 ? this.#log.join(" | ") : String(cause);
  }

  async ready(timeoutMs: number): Promise<{ port: number; version: string }> {
    const timeout = AbortSignal.timeout(timeoutMs);
    const late = new Promise<never>((_, reject) => {
      timeout.addEventListener("abort", () => reject(new Error(`not ready after ${timeoutMs} ms`)), { once: true });
    });
    const gone = this.ended.then(() => Promise.reject(new Error("it exited")));
    const port = await Promise.race([this.#listeningPort(), gone, late]);
    const version = await Promise.race([greeting(port), gone, late]);
    return { port, version };
  }

  close(): Promise<void> {
    this.#closed ??= this.#end();
    return this.#closed;
  }

  kill(): void {
    this.#killChild();
    void this.close();
  }

  async #end(): Promise<void> {
    const deadline = setTimeout(this.#killChild, KILL_AFTER_MS);
    this.#child.kill("SIGTERM");
    await this.ended;
    this.#reaper?.kill("SIGKILL");
    clearTimeout(deadline);
    process.removeListener("exit", this.#leave);
    await rm(this.#folder, { recursive: true, force: true });
  }

  /** Finds the port in the log. It keeps reading afterwards, so that the server never blocks on a full pipe. */
  #listeningPort(): Promise<number> {
    const { stderr } = this.#child;
    if (stderr === null) return Promise.reject(new Error("no log"));
    return new Promise((resolve) => {
      createInterface({ input: stderr }).on("line", (line) => {
        this.#log.push(line);
        if (this.#log.length > LOG_LINES_KEPT) this.#log.shift();
        const port = /Listening for client connections on .*:(\d+)\s*$/.exec(line)?.[1];
        if (port !== undefined) resolve(Number(port));
      });
    });
  }
}

/** Connects to the server and returns the version in its INFO. */
function greeting(port: number): Promise<string> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, HOST);
    let text = "";
    socket.setEncoding("latin1");
    socket.once("error", reject);
    socket.on("data", (part: string) => {
      text += part;
      if (!text.includes("\n")) return;
      socket.destroy();
      resolve(/"version":\s*"([^"]*)"/.exec(text)?.[1] ?? "unknown");
    });
  });
}
