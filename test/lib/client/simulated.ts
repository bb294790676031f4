/** A simulated cluster and its clients, in virtual time. The simulator checks Raft's safety properties throughout. */
import { expect } from "vitest";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import { Checkers } from "../../../src/lab/simulator/environment/checkers.ts";
import { Host } from "../../../src/lab/simulator/environment/host.ts";
import type { HostLink } from "../../../src/lab/simulator/environment/host-link.ts";
import { cutLink } from "../../../src/lab/simulator/environment/link-conditions.ts";
import { CLUSTER_NAME, ScenarioEnvironment } from "../../../src/lab/simulator/scenario/environment.ts";
import type { LockOptions } from "../../../src/lib/client/claims/lock-arguments.ts";
import { type GraftOverDeps, graftOver } from "../../../src/lib/client/graft.ts";
import type { NatsLink } from "../../../src/lib/nats/link.ts";
import { DEFAULT_TIMING } from "../../../src/lib/raft/core/types.ts";

export const TTL_MS = 2000;

interface ClientOptions
  extends Partial<
    Pick<GraftOverDeps, "cluster" | "clusterId" | "namespace" | "maxRuns" | "logger" | "onUnnoticed" | "onHandledError">
  > {
  ttlMs?: number | undefined;
  callTimeoutMs?: number;
  releaseOnDisconnect?: boolean;
  clockRate?: number;
  hostLink?: HostLink;
}

export class Simulation {
  readonly environment: ScenarioEnvironment;
  #clients = 0;

  constructor(cluster: string, seed: number) {
    const options = parseScenario(cluster).cluster;
    this.environment = new ScenarioEnvironment(options, options.size, seed, null);
  }

  get now() {
    return this.environment.loop.nowMs;
  }

  get nodes() {
    return this.environment.cluster.nodes;
  }

  sleep(ms: number) {
    return new Promise<void>((resolve) => this.environment.loop.after(ms, resolve));
  }

  /** Fails the test if `condition` does not come true in time. */
  async until(condition: () => unknown, withinMs = 30_000) {
    const endMs = this.now + withinMs;
    while (!condition()) {
      if (this.now > endMs) throw new Error(`not within ${withinMs} ms: ${condition}`);
      await this.sleep(5);
    }
  }

  /** Waits for a leader that serves clients. */
  async leader() {
    const serving = () => {
      const { leader } = this.environment.cluster;
      const role = leader?.state?.role;
      return role?.name === "leader" && (leader?.state?.appliedIndex ?? 0) >= role.firstIndex ? leader : null;
    };
    await this.until(serving);
    return present(serving());
  }

  /** The last index that any node has committed. */
  get committed() {
    return this.environment.checkers.ledger.lastIndex;
  }

  client({ hostLink, ...options }: ClientOptions = {}) {
    const { loop, broker, rng } = this.environment;
    const name = `c${++this.#clients}`;
    const host = new Host({ loop, clockRate: options.clockRate ?? 1, onTurn: () => undefined });
    const link = broker.connect(name, host, hostLink);
    const traffic = countTraffic(link);
    const random = rng.fork(name);
    const graft = graftOver({
      cluster: CLUSTER_NAME,
      link,
      clock: host.clock,
      random: () => random.unit(),
      name,
      ttlMs: TTL_MS,
      ...options,
    });
    const kill = () => {
      host.die();
      link.abandon(1, false);
    };
    return Object.assign(graft, { name, host, link, kill, traffic });
  }

  /** Drops all messages from `from` to `to`, where null means everybody. Returns a function that heals the link. */
  cut(from: string | null, to: string | null) {
    const rule = cutLink(from, to);
    this.environment.conditions.begin(rule);
    return () => this.environment.conditions.end(rule);
  }

  isolate(name: string) {
    const heals = [this.cut(name, null), this.cut(null, name)];
    return () => heals.map((heal) => heal());
  }

  /** Kills the leader, waits for the next one, and restarts the old one. */
  async replaceLeader() {
    const old = await this.leader();
    old.die("kill");
    await this.leader();
    this.environment.cluster.start(old);
    await this.until(() => old.driver !== null);
  }

  /** Stops all nodes, and returns the function that starts them again. */
  stopAll() {
    for (const node of this.nodes) node.die("kill");
    return () => this.nodes.map((node) => this.environment.cluster.start(node));
  }

  /** Backs up the data folders of all nodes. Returns a function that rolls the cluster back to that backup. */
  backUp() {
    const start = this.stopAll();
    const ignored = new Checkers(() => this.now, DEFAULT_TIMING);
    for (const node of this.nodes) node.runOnCopy(ignored);
    start();
    return () => {
      this.stopAll();
      for (const node of this.nodes) node.discardCopy();
      start();
    };
  }

  /** Waits until all nodes have applied the same entries, and expects their states to be equal. */
  async expectEqualStates() {
    await this.until(() =>
      this.nodes.every(({ driver, state }) => driver !== null && state?.appliedIndex === this.committed),
    );
    const hashes = await Promise.all(this.nodes.map(({ driver }) => driver?.application.stateHash()));
    expect(hashes).toEqual(this.nodes.map(() => hashes[0]));
  }
}

/** Counts the payload bytes that pass through `link` from now on. */
function countTraffic(link: NatsLink) {
  const traffic = { sent: 0, received: 0 };
  const publish = link.publish.bind(link);
  const subscribe = link.subscribe.bind(link);
  link.publish = (subject, bytes, reply) => {
    traffic.sent += bytes.length;
    return publish(subject, bytes, reply);
  };
  link.subscribe = (subject, onFrame, ...rest) => {
    const counting: typeof onFrame = (frame) => {
      traffic.received += frame.bytes.length;
      onFrame(frame);
    };
    return subscribe(subject, counting, ...rest);
  };
  return traffic;
}

export type Client = ReturnType<Simulation["client"]>;

/**
 * Makes a test function that runs `body` on a new cluster. `prepare` advances the time itself, and `body` gets its
 * result.
 */
export const simulated =
  <Prepared>(
    body: (simulation: Simulation, prepared?: Prepared) => Promise<void>,
    cluster = "cluster of 3",
    seed = 1,
    prepare?: (simulation: Simulation) => Promise<Prepared>,
  ) =>
  async () => {
    const simulation = new Simulation(cluster, seed);
    const { environment } = simulation;
    await environment.form();
    const prepared = await prepare?.(simulation);
    let isOver = false;
    const outcome = simulation.leader().then(() => body(simulation, prepared));
    outcome
      .finally(() => {
        isOver = true;
      })
      .catch(() => undefined);
    await environment.pass(600_000, () => isOver);
    expect(environment.violations).toEqual([]);
    expect(isOver, "the test did not end in ten simulated minutes").toBe(true);
    await outcome;
  };

export const aborted = (signal: AbortSignal) =>
  new Promise<void>((resolve) => (signal.aborted ? resolve() : signal.addEventListener("abort", () => resolve())));

/** Requests a lock and keeps it until `release` is called. `outcome` is "released" or an error code. */
export function hold(client: Client, name: string | string[], options: Omit<LockOptions, "ifAvailable"> = {}) {
  const { promise: released, resolve: release } = deferred();
  const holder = {
    grant: null as Parameters<Parameters<Client["once"]>[1]>[0] | null,
    release,
    outcome: Promise.resolve(""),
  };
  holder.outcome = client.locks
    .request(name, options, (grant) => {
      holder.grant = grant;
      return released;
    })
    .then(
      () => "released",
      (error) => (typeof error.code === "string" ? error.code : error.name),
    );
  return holder;
}

export function deferred() {
  let resolve = () => {};
  const promise = new Promise<void>((settle) => {
    resolve = settle;
  });
  return { promise, resolve };
}

/** Consumes a watch, and keeps what it has seen: the state, and a line for each reset and change. */
export function follow(client: Client, prefix: string, after?: string) {
  const stop = new AbortController();
  const seen = {
    state: new Map<string, string>(),
    lines: [] as string[],
    revisions: [] as number[],
    cursor: "",
    /** The consumer awaits this promise after each batch, so a test can replace it to stall the watch. */
    stalled: Promise.resolve(),
    onBatch: () => {},
    stop: () => stop.abort(),
  };
  void (async () => {
    for await (const batch of client.kv.watch({ prefix, after, signal: stop.signal })) {
      if (batch.type === "reset") {
        seen.state = new Map(batch.entries.map((entry) => [entry.key, entry.string()]));
        seen.lines.push("reset");
      } else
        for (const change of batch.changes) {
          if (change.type === "put") seen.state.set(change.key, change.string());
          else seen.state.delete(change.key);
          seen.lines.push(
            change.type === "put" ? `${change.key}=${change.string().slice(0, 20)}` : `${change.key} ${change.cause}`,
          );
          seen.revisions.push(change.revision);
        }
      seen.cursor = batch.cursor;
      seen.onBatch();
      await seen.stalled;
    }
  })();
  return seen;
}

export function present<T>(value: T | null | undefined): T {
  if (value === null || value === undefined) throw new Error("the value is absent");
  return value;
}
