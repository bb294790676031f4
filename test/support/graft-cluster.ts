/**
 * Runs the built `graft` command as real processes: a nats-server, nodes, and clients of those nodes.
 *
 * Every process is given the server's address in NATS_URL. Without a nats-server on PATH, the embedded broker takes its
 * place, except under GRAFT_CI.
 */
import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { findNatsServer, startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { startBroker } from "../../src/lab/broker/server.ts";

export const GRAFT = fileURLToPath(new URL("../../dist/graft.js", import.meta.url));

/**
 * The environment of child processes. The developer's own GRAFT_, NATS_ and locale variables are removed, because
 * `graft` would read them as settings.
 */
const INHERITED = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(GRAFT_|NATS_|LC_|LANG)/.test(name)),
);

// biome-ignore lint/suspicious/noExplicitAny: tests compare the fields of any command's output.
export type JsonLine = Record<string, any>;

/**
 * One run of `graft`. The test that starts it must wait for it or kill it; a `GraftCluster`
 * kills its own when it closes.
 */
export class GraftProcess {
  stdout = "";
  stderr = "";
  /** The exit code, or the name of the signal that ended the process. It is null while the process runs. */
  code: number | string | null = null;
  /** Resolves when the process has ended and all of its output has been collected. */
  readonly ended: Promise<this>;
  readonly child: ChildProcessWithoutNullStreams;
  readonly #changes = new EventEmitter().setMaxListeners(0);

  constructor(args: readonly string[], env: NodeJS.ProcessEnv = {}, [file, first] = [process.execPath, GRAFT]) {
    this.child = spawn(file, [first, ...args], { env: { ...INHERITED, ...env } });
    this.child.stdin.on("error", () => undefined);
    for (const stream of ["stdout", "stderr"] as const)
      this.child[stream].setEncoding("utf8").on("data", (text: string) => {
        this[stream] += text;
        this.#changes.emit("change");
      });
    this.ended = once(this.child, "close").then(([code, signal]) => {
      this.code = code ?? signal;
      this.#changes.emit("change");
      return this;
    });
  }

  /** The complete lines of stdout, parsed as JSON. */
  get json(): JsonLine[] {
    return this.stdout
      .split("\n")
      .slice(0, -1)
      .map((line) => JSON.parse(line));
  }

  /** Waits until stdout or stderr has matched `pattern`, and returns the match. Rejects if the process ends first. */
  async prints(pattern: RegExp): Promise<RegExpExecArray> {
    for (;;) {
      const match = pattern.exec(this.stdout) ?? pattern.exec(this.stderr);
      if (match !== null) return match;
      if (this.code !== null)
        throw new Error(`graft ended with ${this.code} before ${pattern}:\n${this.stdout}${this.stderr}`);
      await once(this.#changes, "change");
    }
  }

  kill(signal: NodeJS.Signals = "SIGKILL"): Promise<this> {
    this.child.kill(signal);
    return this.ended;
  }
}

export interface GraftClusterOptions {
  /** The nodes are n1, n2, and so on. The default is 3. */
  readonly size?: number;
  /** More flags for every node. */
  readonly nodeArgs?: readonly string[];
  /** The configuration of the nats-server, without its `listen` line. */
  readonly configuration?: string;
}

/**
 * @example
 * const cluster = await GraftCluster.start(); // In beforeAll, with afterAll(() => cluster.close()).
 * await cluster.node(cluster.leader()).kill();
 * expect(await cluster.run("kv", "put", "a", "1")).toMatchObject({ code: 0, stderr: "" });
 */
export class GraftCluster {
  readonly ids: readonly string[];
  /** A temporary folder. The data of each node is in the subfolder of its id. */
  readonly folder: string;
  readonly server: { readonly url: string; close(): Promise<void> };
  readonly #nodeArgs: readonly string[];
  readonly #nodes = new Map<string, GraftProcess>();
  readonly #processes: GraftProcess[] = [];

  private constructor(
    server: GraftCluster["server"],
    folder: string,
    { size = 3, nodeArgs = [] }: GraftClusterOptions,
  ) {
    this.server = server;
    this.folder = folder;
    this.ids = Array.from({ length: size }, (_, at) => `n${at + 1}`);
    this.#nodeArgs = ["--size", String(size), ...nodeArgs];
  }

  /** Resolves when every node has started and knows a leader. */
  static async start(options: GraftClusterOptions = {}): Promise<GraftCluster> {
    const { configuration } = options;
    const isReal = configuration !== undefined || process.env.GRAFT_CI === "1" || (await findNatsServer()) !== null;
    const server = await (isReal
      ? startNatsServer(configuration === undefined ? {} : { configuration })
      : startBroker());
    const cluster = new GraftCluster(server, await mkdtemp(join(tmpdir(), "graft-test-")), options);
    try {
      await Promise.all(cluster.ids.map((id) => cluster.startNode(id).prints(/"leaderChange"/)));
      return cluster;
    } catch (error) {
      await cluster.close();
      throw error;
    }
  }

  get url(): string {
    return this.server.url;
  }

  /** Starts `graft` with this cluster's server in NATS_URL. */
  spawn(args: readonly string[], env: NodeJS.ProcessEnv = {}): GraftProcess {
    const started = new GraftProcess(args, { NATS_URL: this.url, ...env });
    this.#processes.push(started);
    return started;
  }

  /** Starts a bash script, in which `$graft` is the command. */
  shell(script: string, env: NodeJS.ProcessEnv = {}): GraftProcess {
    const graft = `${process.execPath} ${GRAFT}`;
    // bash reads ~/.bashrc if its input is a socket, unless SHLVL shows that it is not the first shell.
    const started = new GraftProcess([script], { NATS_URL: this.url, SHLVL: "1", graft, ...env }, ["bash", "-c"]);
    this.#processes.push(started);
    return started;
  }

  /** Runs `graft` with an empty stdin, and resolves when it has ended. */
  run(...args: readonly string[]): Promise<GraftProcess> {
    const started = this.spawn(args);
    started.child.stdin.end();
    return started.ended;
  }

  /** Starts or restarts `graft node --json` on the node's folder. */
  startNode(id: string, ...args: readonly string[]): GraftProcess {
    const node = this.spawn(["node", "--json", "--data", join(this.folder, id), ...this.#nodeArgs, ...args]);
    this.#nodes.set(id, node);
    return node;
  }

  /** Returns the latest process of a node. */
  node(id: string): GraftProcess {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`${id} was never started`);
    return node;
  }

  /** Returns the leader of the highest term that a node has reported. */
  leader(): string {
    const changes = [...this.#nodes.values()].flatMap(({ json }) => json).filter(({ type }) => type === "leaderChange");
    return changes.sort((a, b) => a.term - b.term).at(-1)?.node;
  }

  /** Kills every process that this cluster has started, and removes the folder. */
  async close(): Promise<void> {
    await Promise.all(this.#processes.map((started) => started.kill()));
    await this.server.close();
    await rm(this.folder, { recursive: true, force: true });
  }
}
