/**
 * A trial cluster with one process for each node, and a broker started by this process. `close` ends all of them. A
 * node that exits without being killed is an error.
 */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { type BrokerHandle, openBroker } from "../../src/lab/cluster/broker-handle.ts";
import type { KnownLeader, TrialCluster, TrialEvent } from "../../src/lab/timing/trial.ts";
import { RealTime } from "../../src/lab/timing/trial-time.ts";
import { DEFAULT_TIMING } from "../../src/lib/raft/core/types.ts";
import type { BenchCluster } from "./live-trials.ts";
import { type OwnNodeMessage, type OwnNodeOptions, type OwnNodeReport, sharedMs } from "./own-node.ts";
import { BENCH_PROGRAM } from "./program.ts";
import { Scratch } from "./scratch.ts";
import { pause } from "./waits.ts";

const POLL_MS = 20;
const REPORT_MS_MAX = 100;
/** The client keeps writing while the reports are collected, so a healthy follower may seem this far behind. */
const SLACK_ENTRIES = 50;

type NodeMessage = { readonly node: string; readonly message: OwnNodeMessage };

const localMs = (atSharedMs: number): number => performance.now() - (sharedMs() - atSharedMs);

export class ProcessCluster implements BenchCluster {
  readonly servers: readonly string[];
  readonly trials: TrialCluster;
  readonly canHoldLease = true;
  /** How often the `lead()` work of a node has ended. */
  endedLeases = 0;
  readonly #broker: BrokerHandle;
  readonly #program: string;
  readonly #folder = new Scratch();
  readonly #ids: readonly string[];
  readonly #children = new Map<string, ChildProcess>();
  readonly #listeners = new Set<(received: NodeMessage) => void>();
  /** The highest term in which a leader was observed. */
  #newestTerm = 0;
  #failure: Error | null = null;
  readonly #closed = new AbortController();

  static async open(
    nodes: number,
    broker: "embedded" | "nats-server",
    program: string = BENCH_PROGRAM,
  ): Promise<ProcessCluster> {
    const trialCluster = new ProcessCluster(nodes, await openBroker([], broker), program);
    for (const id of trialCluster.#ids) trialCluster.start(id);
    return trialCluster;
  }

  private constructor(nodes: number, broker: BrokerHandle, program: string) {
    this.#program = program;
    this.#broker = broker;
    this.servers = broker.servers;
    this.#ids = Array.from({ length: nodes }, (_, place) => `n${place + 1}`);
    const time = new RealTime(this.#closed.signal);
    this.trials = {
      time,
      heartbeatMs: DEFAULT_TIMING.heartbeatMs,
      rttMs: 0,
      settle: (withinMs) => time.poll(() => this.#healthyLeader(), withinMs, POLL_MS),
      isStillLeader: ({ term }) => this.#newestTerm <= term,
      observe: (listener) => this.#observe(listener),
    };
  }

  get pids(): number[] {
    return [...this.#children.values()].flatMap(({ pid }) => pid ?? []);
  }

  start(id: string): void {
    const dataDir = join(this.#folder.path, id);
    const options: OwnNodeOptions = { id, dataDir, servers: this.servers, nodes: this.#ids.length };
    const child = fork(this.#program, ["own-node", JSON.stringify(options)], { detached: true });
    this.#children.set(id, child);
    child.on("message", (message: OwnNodeMessage) => {
      if (message.type === "leads") this.#newestTerm = Math.max(this.#newestTerm, message.term);
      if (message.type === "workEnded") this.endedLeases += 1;
      for (const listener of this.#listeners) listener({ node: id, message });
    });
    child.on("exit", (code) => {
      if (this.#children.get(id) === child) this.#failure = new Error(`${id} exited unexpectedly with code ${code}`);
    });
  }

  /** Sends SIGKILL, and resolves once the process has exited. */
  async kill(id: string): Promise<void> {
    const child = this.#children.get(id);
    if (child === undefined) return;
    this.#children.delete(id);
    if (child.exitCode !== null || child.signalCode !== null) return;
    const gone = once(child, "exit");
    child.kill("SIGKILL");
    await gone;
  }

  /** Kills a follower, and returns the time from its next start until the cluster is healthy again. */
  async restartFollower(): Promise<number> {
    const { node: leader } = await this.healthy();
    const follower = this.#ids.find((id) => id !== leader) ?? leader;
    await this.kill(follower);
    const startedMs = performance.now();
    this.start(follower);
    await this.healthy();
    return performance.now() - startedMs;
  }

  async healthy(): Promise<KnownLeader> {
    while (!this.#closed.signal.aborted) {
      const leader = await this.#healthyLeader();
      if (leader !== null) return leader;
      await pause(POLL_MS);
    }
    throw new Error("the cluster was closed before it became healthy");
  }

  /**
   * Transfers leadership, and returns the time from the end of the leader's `lead()` work to the
   * start of its successor's.
   */
  async handOver({ node, term }: KnownLeader): Promise<number> {
    const ended = this.#next("workEnded", term - 1);
    const started = this.#next("leased", term);
    this.#children.get(node)?.send("transfer");
    return (await started) - (await ended);
  }

  async close(): Promise<void> {
    this.#closed.abort(new Error("the cluster was closed"));
    await Promise.all(this.#ids.map((id) => this.kill(id)));
    await this.#broker.close();
    this.#folder.remove();
  }

  async #healthyLeader(): Promise<KnownLeader | null> {
    if (this.#failure !== null) throw this.#failure;
    return healthyUnder(this.#ids, await Promise.all(this.#ids.map((id) => this.#report(id))));
  }

  #observe(onEvent: (event: TrialEvent) => void): () => void {
    const listener = ({ node, message }: NodeMessage): void => {
      if (message.type === "campaigns" || message.type === "leads" || message.type === "leased")
        onEvent({ type: message.type, node, term: message.term, atMs: localMs(message.sharedMs) });
    };
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Resolves to the time of the next such message about a term above `after`. */
  #next(type: "leased" | "workEnded", after: number): Promise<number> {
    return new Promise((resolve) => {
      const listener = ({ message }: NodeMessage): void => {
        if (message.type !== type || message.term <= after) return;
        this.#listeners.delete(listener);
        resolve(localMs(message.sharedMs));
      };
      this.#listeners.add(listener);
    });
  }

  /** Resolves to null if the node is not running. */
  #report(id: string): Promise<OwnNodeReport | null> {
    const child = this.#children.get(id);
    if (child?.connected !== true) return Promise.resolve(null);
    return new Promise((resolve) => {
      const finish = (report: OwnNodeReport | null): void => {
        this.#listeners.delete(listener);
        clearTimeout(late);
        resolve(report);
      };
      const listener = ({ node, message }: NodeMessage): void => {
        if (node === id && message.type === "report") finish(message.report);
      };
      // A node that is still starting does not answer.
      const late = setTimeout(finish, REPORT_MS_MAX, null);
      this.#listeners.add(listener);
      child.send("report", (error) => error !== null && finish(null));
    });
  }
}

/** Returns the leader, or null if the cluster is not healthy yet. */
function healthyUnder(ids: readonly string[], reports: readonly (OwnNodeReport | null)[]): KnownLeader | null {
  const place = reports.findIndex((report) => report?.role === "leader");
  const node = ids[place];
  const leader = reports[place];
  if (node === undefined || leader === undefined || leader === null || !leader.holdsLease) return null;
  const isHealthy = reports.every(
    (report) =>
      report?.connected === true &&
      report.leader === node &&
      (report.role === "leader" || report.role === "follower") &&
      report.appliedIndex >= leader.appliedIndex - SLACK_ENTRIES,
  );
  return isHealthy ? { node, term: leader.term } : null;
}
