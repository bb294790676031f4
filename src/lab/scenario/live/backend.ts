/**
 * Plays scenarios on a real cluster of worker threads, over an embedded or external NATS. Time is real, and a node's
 * state is known only from its events and reports. Everything that a scenario starts is shut down when the scenario
 * ends, even after a failure.
 *
 * The cluster option `network` is ignored here, because latencies are real.
 */
import { randomBytes } from "node:crypto";
import type { NatsAccess } from "../../../lib/nats/security.ts";
import type { NodeSizes } from "../../../lib/node/environment.ts";
import { within } from "../../../lib/platform/deadline.ts";
import { KvHistory } from "../../checkers/history.ts";
import { linearizabilityViolation } from "../../checkers/linearizability.ts";
import { type SentinelWatch, watchCluster } from "../../checkers/sentinel/watch.ts";
import { type Cluster, startChecked } from "../../cluster/cluster.ts";
import { firstIds } from "../../cluster/cluster-nodes.ts";
import type { ClusterEvent } from "../../cluster/events.ts";
import { type CheckedOptions, checkOptions } from "../../cluster/options.ts";
import type { ActiveFault } from "../../faults/active-fault.ts";
import type { ScenarioFault } from "../../faults/fault.ts";
import { sidesOfHolding } from "../../faults/sites.ts";
import { Rng } from "../../rng.ts";
import type { ClientHost } from "../../workload/clients/process.ts";
import {
  type AimedFault,
  type Backend,
  type ClusterView,
  type Finding,
  type ScenarioAnswer,
  type ScenarioRequest,
  UnsupportedAction,
} from "../backend.ts";
import type { Scenario, ScenarioCluster } from "../language/syntax.ts";
import { type PlayHandlers, play } from "../play.ts";
import type { ScenarioResult } from "../result.ts";
import { loadKeysIn } from "../write-history.ts";
import { LiveClients } from "./clients.ts";
import { LiveFaults } from "./faults.ts";
import { LiveRequests } from "./requests.ts";
import { LiveView } from "./view.ts";

export interface LiveOptions extends PlayHandlers {
  /** With null, the cluster starts its own broker. */
  readonly nats: NatsAccess | null;
  readonly broker: "embedded" | "nats-server";
  /** Determines the calls of the load clients. */
  readonly seed: number;
}

export interface LiveVerdict extends ScenarioResult {
  readonly seed: number;
  readonly elapsedMs: number;
}

/** Plays `scenario` on a new cluster. @throws GraftError if the cluster cannot be started */
export async function playLive(scenario: Scenario, options: LiveOptions): Promise<LiveVerdict> {
  const backend = new LiveBackend(options);
  try {
    const result = await play(scenario, backend, options);
    return { seed: options.seed, ...result, elapsedMs: backend.nowMs };
  } finally {
    await backend.end();
  }
}

interface Begun {
  readonly cluster: Cluster;
  readonly clients: LiveClients;
  readonly requests: LiveRequests;
  readonly faults: LiveFaults;
}

class LiveBackend implements Backend {
  readonly kind = "live";
  readonly #options: LiveOptions;
  readonly #history = new KvHistory();
  readonly #wakes = new Set<() => void>();
  readonly #found: Finding[] = [];
  /** The cluster's entry of each fault that has begun. */
  readonly #entries = new Map<ScenarioFault<string>, ActiveFault>();
  #view: LiveView | null = null;
  #cluster: Cluster | null = null;
  #watch: SentinelWatch | null = null;
  #begun: Begun | null = null;
  #beganMs = performance.now();
  #elapsedMs: number | null = null;

  constructor(options: LiveOptions) {
    this.#options = options;
  }

  get nowMs(): number {
    return this.#elapsedMs ?? performance.now() - this.#beganMs;
  }

  get found(): readonly Finding[] {
    return [...this.#found, ...(this.#view?.found ?? []), ...(this.#begun?.clients.found ?? [])];
  }

  get clientHost(): ClientHost {
    return this.#playing.clients.host;
  }

  async begin(options: ScenarioCluster, nodes: number): Promise<void> {
    const view = new LiveView(
      () => this.#nodes(),
      firstIds(nodes),
      () => this.#wake(),
    );
    this.#view = view;
    const checked = this.#checked(options, (event) => {
      if (event.type === "faultBegan") this.#entries.set(event.active.fault, event.active);
      view.handle(event);
    });
    const cluster = await startChecked(checked);
    this.#cluster = cluster;
    const { nats } = await cluster.access();
    const rng = new Rng(`story ${this.#options.seed}`);
    const own = { ...nats, cluster: cluster.name };
    const history = this.#history;
    const sentinel = { ...own, name: "scenario/sentinel", protocol: "raft" } as const;
    this.#watch = await watchCluster(sentinel, ({ law, what }) => this.#find(law, what));
    const clients = await LiveClients.connect({
      servers: nats.servers,
      serversIn: async (site) => (await cluster.site(site).access()).nats.servers,
      security: checked.security,
      cluster: cluster.name,
      history,
      nowMs: () => this.nowMs,
      random: () => rng.unit(),
    });
    const formation = await cluster.node("n1").formation();
    const faults = new LiveFaults({ cluster, view, clients, formation });
    this.#begun = { cluster, clients, faults, requests: new LiveRequests({ cluster, view, clients, faults }) };
    view.start();
    await this.refresh();
    this.#beganMs = performance.now();
  }

  currentView(): ClusterView {
    return this.#seen.view();
  }

  refresh(): Promise<void> {
    return this.#seen.refresh();
  }

  async until(check: (view: ClusterView) => boolean, withinMs: number): Promise<boolean> {
    const deadlineMs = this.nowMs + withinMs;
    // A node that hangs holds up the refresh, which must not extend the time limit.
    await within(this.refresh(), withinMs);
    for (;;) {
      if (check(this.currentView())) return true;
      const leftMs = deadlineMs - this.nowMs;
      if (leftMs <= 0 || this.found.length > 0) return false;
      await this.#change(leftMs);
    }
  }

  async request(request: ScenarioRequest): Promise<ScenarioAnswer> {
    const answer = await this.#playing.requests.request(request);
    if (!("key" in request)) await this.refresh();
    return answer;
  }

  async fault(fault: ScenarioFault<string>, forMs?: number): Promise<void> {
    const { nats, broker } = this.#options;
    if (fault.type === "partition" && fault.holds && (nats !== null || broker !== "embedded"))
      throw new UnsupportedAction("a partition that names a client needs the embedded broker");
    await this.#playing.faults.perform(fault, forMs);
    await this.refresh();
  }

  hitsOf(fault: AimedFault): number {
    return this.#entries.get(fault)?.hits ?? 0;
  }

  get partitions(): Backend["partitions"] {
    return sidesOfHolding(this.#playing.cluster.faults);
  }

  loadKeys(): readonly string[] {
    return loadKeysIn(this.#history);
  }

  async end(uncheckedKeys: ReadonlySet<string> = new Set()): Promise<void> {
    this.#elapsedMs ??= performance.now() - this.#beganMs;
    this.#view?.stop();
    const { clients } = this.#begun ?? {};
    const cluster = this.#cluster;
    this.#cluster = null;
    if (cluster === null) return;
    clients?.load(0);
    const operations = this.#history.operations().filter(({ key }) => !uncheckedKeys.has(key));
    const problem = linearizabilityViolation(operations, this.#options.onLongSearch);
    if (problem !== null) this.#find("linearizability", problem);
    await Promise.all(cluster.nodeIds.map((id) => cluster.node(id).terminate()));
    await Promise.all([clients?.close(), this.#watch?.close()]);
    await cluster.close();
  }

  get #seen(): LiveView {
    if (this.#view === null) throw new RangeError("the scenario has not begun");
    return this.#view;
  }

  get #playing(): Begun {
    if (this.#begun === null) throw new RangeError("the scenario has not begun");
    return this.#begun;
  }

  #nodes() {
    const cluster = this.#cluster;
    return cluster === null ? [] : cluster.nodeIds.map((id) => cluster.node(id));
  }

  #find(checker: string, what: string): void {
    this.#found.push({ checker, what });
    this.#wake();
  }

  #wake(): void {
    for (const wake of [...this.#wakes]) wake();
  }

  /** Resolves when the view changes or `withinMs` has passed. */
  #change(withinMs: number): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        clearTimeout(timer);
        this.#wakes.delete(wake);
        resolve();
      };
      const timer = setTimeout(wake, withinMs);
      this.#wakes.add(wake);
    });
  }

  #checked(options: ScenarioCluster, onEvent: (event: ClusterEvent) => void): CheckedOptions {
    const { size, leaseMs, heartbeatMs, snapshotEvery, priorities } = options;
    const [electionTimeoutMinMs, electionTimeoutMaxMs] = options.electionTimeoutMs;
    const { nats, broker } = this.#options;
    const checked = checkOptions({
      size,
      ...options.layout,
      leaseMs,
      // The name is unique because several scenarios may share one server, concurrently or in sequence.
      name: `scenario-${randomBytes(6).toString("hex")}`,
      timing: { electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs },
      priorities: Object.fromEntries(priorities),
      ...(nats === null ? { broker } : { nats }),
      // Only the scenario restarts nodes.
      restart: false,
      logLevel: "silent",
      onEvent,
    });
    // These sizes may be below the limits for users, so that a short scenario reaches them.
    return { ...checked, snapshotEvery, sizes: sizesOf(options) };
  }
}

function sizesOf({ keepEntries, batchEntries, segmentBytes, chunkBytes }: ScenarioCluster): NodeSizes {
  return {
    ...(segmentBytes === null ? {} : { segmentBytes, segmentBytesMax: segmentBytes }),
    ...(keepEntries === null ? {} : { trailingEntries: keepEntries }),
    ...(batchEntries === null ? {} : { batchEntries }),
    ...(chunkBytes === null ? {} : { chunkBytes }),
  };
}
