/** A cluster of node processes on one nats-server, in which each node runs the latest release or the current code. */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished } from "vitest";
import type { ConnectOptions, Graft, RaftNode, RaftNodeOptions } from "../../src/index.ts";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { FEATURE_LEVEL_MAX } from "../../src/lib/raft/core/types.ts";
import { eventually } from "../support/eventually.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";
import { withNewKeys } from "../support/nats-keys.ts";
import { libraryOf, libraryUrl, type Version } from "./released.ts";

const PROGRAM = fileURLToPath(new URL("upgrade-node.mjs", import.meta.url));
/** The cluster's name. The permissions in examples/nats-server.conf allow no other. */
export const CLUSTER = "graft";
/** The server configuration of release 0.3.0. It grants less than later ones, and an upgrade must need no more. */
export const RELEASED_CONFIGURATION = new URL("../released/fixtures/nats-server-0.3.0.conf", import.meta.url);
/** The timeout of a call. Even on a busy machine, only a call that is stuck takes this long. */
const PATIENCE_MS = 30_000;

type Method = "report" | "stateHash" | "transferLeadership" | "changeMembers" | "close";

interface PlainError {
  readonly code?: string;
  readonly message: string;
}

type Message =
  | { readonly type: "started" }
  | { readonly type: "log"; readonly line: string }
  | { readonly type: "failed"; readonly error: PlainError }
  | { readonly type: "result"; readonly id: number; readonly value?: unknown; readonly error?: PlainError };

const errorFrom = (plain: PlainError): Error => Object.assign(new Error(plain.message), plain);

export class NodeProcess {
  readonly version: Version;
  /** The lines that the node has logged. */
  readonly log: string[] = [];
  /** Resolves when `startNode` has resolved, and rejects with its error otherwise. */
  readonly started: Promise<void>;
  /** Resolves when the process has exited. */
  readonly exited: Promise<unknown>;
  /** The error with which the node failed to start or stopped by itself. */
  failure: Error | null = null;
  readonly #child: ChildProcess;
  readonly #calls = new Map<number, (result: Extract<Message, { type: "result" }>) => void>();
  #lastCallId = 0;
  #isKilled = false;

  constructor(version: Version, library: string, options: RaftNodeOptions, execArgv: string[]) {
    this.version = version;
    this.#child = fork(PROGRAM, [JSON.stringify({ library, options })], { execArgv });
    this.exited = once(this.#child, "close").then(([code, signal]) => {
      if (!this.#isKilled) this.failure ??= new Error(`${options.id} exited with ${code ?? signal}`);
    });
    this.started = this.#untilExit((resolve) => {
      this.#child.on("message", (message: Message) => {
        if (message.type === "started") resolve();
        if (message.type === "log") this.log.push(message.line);
        if (message.type === "log" && message.line.includes("has diverged")) this.failure ??= new Error(message.line);
        if (message.type === "failed") this.failure ??= errorFrom(message.error);
        if (message.type === "result") this.#calls.get(message.id)?.(message);
      });
    });
  }

  /** Calls a method of the node. Arguments and results travel as JSON. */
  call<Name extends Method>(
    method: Name,
    ...args: Parameters<RaftNode[Name]>
  ): Promise<Awaited<ReturnType<RaftNode[Name]>>> {
    const id = ++this.#lastCallId;
    return this.#untilExit((resolve, reject) => {
      this.#calls.set(id, ({ value, error }) => {
        this.#calls.delete(id);
        if (error === undefined) resolve(value as Awaited<ReturnType<RaftNode[Name]>>);
        else reject(errorFrom(error));
      });
      this.#child.send({ id, method, args }, (error) => error && reject(this.failure ?? error));
    });
  }

  /** Stops the node gracefully, so that a leader transfers leadership first. */
  async stop(): Promise<void> {
    await this.call("close");
    await this.kill();
  }

  /** Sends SIGKILL and waits for the process to exit. */
  async kill(): Promise<void> {
    this.#isKilled = true;
    this.#child.kill("SIGKILL");
    await this.exited;
  }

  #untilExit<T>(work: (resolve: (value: T) => void, reject: (error: Error) => void) => void): Promise<T> {
    return new Promise((resolve, reject) => {
      work(resolve, reject);
      void this.exited.then(() => reject(this.failure ?? new Error("the node process was killed")));
    });
  }
}

/** A cluster whose nodes may run different versions. Its processes and folders are removed when the test ends. */
export class MixedCluster {
  readonly url: string;
  readonly #folder: string;
  readonly #hasUsers: boolean;
  readonly #nodes = new Map<string, NodeProcess>();
  readonly #processes: NodeProcess[] = [];
  readonly #nodeOptions: Partial<RaftNodeOptions>;

  /**
   * Starts the nats-server, and no node yet. Without `configuration`, the server asks for no credentials. Every node
   * will get `nodeOptions`.
   */
  static async open(configuration?: URL, nodeOptions: Partial<RaftNodeOptions> = {}): Promise<MixedCluster> {
    const folder = await testFolder();
    const hasUsers = configuration !== undefined;
    const server = await startNatsServer(hasUsers ? { configuration: withNewKeys(configuration, folder) } : {});
    const cluster = new MixedCluster(server.url, folder, hasUsers, nodeOptions);
    onTestFinished(async () => {
      await Promise.all(cluster.#processes.map((node) => node.kill()));
      await server.close();
    });
    return cluster;
  }

  /** Like `open`, but every node gets long election timeouts (`STEADY`), for a test that expects a stable leader. */
  static openSteady(configuration?: URL): Promise<MixedCluster> {
    return MixedCluster.open(configuration, { timing: STEADY });
  }

  private constructor(url: string, folder: string, hasUsers: boolean, nodeOptions: Partial<RaftNodeOptions>) {
    this.url = url;
    this.#folder = folder;
    this.#hasUsers = hasUsers;
    this.#nodeOptions = nodeOptions;
  }

  /** Returns the options with which a user of the server's configuration connects. A node's user is its id. */
  login(user: string): { servers: string; nkeyFile?: string } {
    return { servers: this.url, ...(this.#hasUsers && { nkeyFile: join(this.#folder, `${user}.nk`) }) };
  }

  /** The errors of all node processes that failed to start or stopped by themselves. */
  get failures(): readonly Error[] {
    return this.#processes.flatMap((node) => node.failure ?? []);
  }

  dataDir(id: string): string {
    return join(this.#folder, id);
  }

  /** Returns the latest process that was started for this id. */
  node(id: string): NodeProcess {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`${id} was never started`);
    return node;
  }

  /**
   * Starts a node of a three-node cluster on the folder of its id. `options` override the defaults and travel as JSON.
   */
  async start(
    id: string,
    version: Version,
    options: Partial<RaftNodeOptions> = {},
    execArgv: string[] = [],
  ): Promise<NodeProcess> {
    const all = {
      id,
      cluster: { name: CLUSTER, size: 3 },
      nats: this.login(id),
      dataDir: this.dataDir(id),
      snapshotEvery: 200,
      ...this.#nodeOptions,
      ...options,
    };
    const node = new NodeProcess(version, await libraryUrl(version), all, execArgv);
    this.#nodes.set(id, node);
    this.#processes.push(node);
    await node.started;
    return node;
  }

  /** Stops a node gracefully, starts the given version on its folder, and waits until the node has caught up. */
  async restartAs(id: string, version: Version): Promise<void> {
    await this.node(id).stop();
    await this.start(id, version);
    await this.caughtUp(id);
  }

  /** Waits until a node holds the leader role, and returns its id. */
  leader(): Promise<string> {
    return eventually(async () => {
      const reports = await Promise.all([...this.#nodes.values()].map((node) => node.call("report").catch(() => null)));
      const newestTerm = Math.max(...reports.map((report) => report?.term ?? 0));
      const leader = reports.find((report) => report?.role === "leader" && report.term === newestTerm);
      if (!leader) throw new Error(`no node leads in term ${newestTerm}; failures: [${this.failures.join("; ")}]`);
      return leader.id;
    });
  }

  /** Transfers leadership to a node, unless it is the leader already. */
  makeLeader(id: string): Promise<void> {
    return eventually(async () => {
      const leader = await this.leader();
      if (leader !== id) await this.node(leader).call("transferLeadership", id);
      expect(await this.leader()).toBe(id);
    });
  }

  /** Waits until a node has applied every entry that the leader has committed by now. */
  async caughtUp(id: string): Promise<void> {
    const { commitIndex } = await this.node(await this.leader()).call("report");
    await eventually(async () => {
      const { appliedIndex } = await this.node(id).call("report");
      expect(appliedIndex, `the applied index of ${id}`).toBeGreaterThanOrEqual(commitIndex);
    });
  }

  /** Waits until each of these nodes has the newest feature level. */
  atNewestLevel(ids: readonly string[]): Promise<void> {
    return eventually(async () => {
      for (const id of ids) expect((await this.node(id).call("report")).featureLevel, id).toBe(FEATURE_LEVEL_MAX);
    });
  }

  async connect(options: Partial<ConnectOptions> = {}, version: Version = "current"): Promise<Graft> {
    const library = await libraryOf(version);
    const graft = await library.connect({
      cluster: CLUSTER,
      ...this.login("client"),
      callTimeoutMs: PATIENCE_MS,
      ...options,
    });
    onTestFinished(() => graft.close());
    return graft;
  }
}
