/** What the runs that check progress share: a cluster with the default options, whose nodes have lines of limited bandwidth, and its clients. */
import { graftOver } from "../../lib/client/graft.ts";
import { TRAILING_ENTRIES } from "../../lib/raft/core/state.ts";
import { DEFAULT_TIMING, FEATURE_LEVEL_MAX } from "../../lib/raft/core/types.ts";
import { type LoadClient, loadClientOf, times } from "../greedy/load-client.ts";
import type { Rng } from "../scenario/rng.ts";
import { SimulatedBroker } from "./broker.ts";
import { Checkers } from "./checkers.ts";
import { SimulatedCluster } from "./cluster.ts";
import { EventLoop } from "./event-loop.ts";
import { Host } from "./host.ts";
import { type Line, newLine } from "./line.ts";
import { LATENCIES, LinkConditions } from "./link-conditions.ts";
import type { SimulatedNode } from "./node.ts";
import { Phases } from "./phases.ts";
import { Trace } from "./trace.ts";
import type { SimulationOptions, Verdict } from "./verdict.ts";

const CLUSTER = "sim";
/** The default of a node with the default timeouts. */
const LEASE_MS = 300;
const SYNC_MS = [0.1, 5] as const;
const SIZES = {
  segmentBytes: 262_144,
  segmentBytesMax: 1_048_576,
  batchEntries: 2_048,
  trailingEntries: TRAILING_ENTRIES,
  chunkBytes: 262_144,
};
const ELECTION_MS_MAX = 10_000;

interface Site {
  readonly rng: Rng;
  /** Draws the network and the number of nodes. */
  readonly scale: Rng;
  /** The bandwidth of each node's line, in bytes per second. */
  readonly nodeRate: number;
}

export abstract class LoadRun {
  readonly loop = new EventLoop();
  readonly checkers = new Checkers(() => this.loop.nowMs, DEFAULT_TIMING);
  readonly voters: number;
  readonly drawn = [];
  protected readonly trace: Trace;
  protected readonly cluster: SimulatedCluster;
  protected readonly conditions: LinkConditions;
  protected readonly phases: Phases;
  /** By the name of the host. The bandwidth of other hosts has no limit. */
  protected readonly lines: Map<string, Line>;
  protected readonly faults: Record<string, number> = {};
  protected operations = 0;
  readonly #seed: number;
  readonly #rng: Rng;
  readonly #broker: SimulatedBroker;
  #connections = 0;

  constructor({ seed, nodes, onLine }: SimulationOptions, { rng, scale, nodeRate }: Site) {
    const { loop, checkers } = this;
    const trace = new Trace(() => loop.nowMs, onLine ?? null);
    this.#seed = seed;
    this.#rng = rng;
    this.trace = trace;
    const latency = LATENCIES[scale.pick(["machine", "lan"])];
    if (latency === undefined) throw new RangeError("the network has no latency profile");
    this.voters = nodes ?? scale.pick([3, 3, 3, 5]);
    const ids = times(this.voters, (at) => `n${at + 1}`);
    this.conditions = new LinkConditions(rng.fork("latency"), latency);
    this.lines = new Map(ids.map((id) => [id, newLine(nodeRate)]));
    this.#broker = new SimulatedBroker({
      loop,
      rng: rng.fork("broker"),
      conditions: this.conditions,
      onDelivery: (from, to, bytes) => trace.frame(from, to, bytes),
      lines: this.lines,
    });
    const surroundings = {
      ...{ loop, broker: this.#broker, checkers, trace, clusterName: CLUSTER, timing: DEFAULT_TIMING },
      sizes: SIZES,
      snapshotEvery: 100_000,
      driftMax: 0.001,
      onSend: () => undefined,
      // With different priorities, the leader would hand over its role.
      scripted: { priorityOf: () => 0, mayStopWith: new Set<string>() },
    };
    this.cluster = new SimulatedCluster(ids, rng.fork("nodes"), surroundings, SYNC_MS);
    this.phases = new Phases(loop, checkers, this.cluster);
    loop.afterEvent = () => this.cluster.check();
  }

  async run(): Promise<void> {
    await this.phases.form(this.voters, LEASE_MS, FEATURE_LEVEL_MAX);
    await this.phases.pass(ELECTION_MS_MAX, () => this.cluster.leader?.holdsLease === true);
    const { leader } = this.cluster;
    if (leader === null) return this.report("liveness", `nobody leads after ${ELECTION_MS_MAX} ms`);
    await this.runLoad(leader);
    await this.phases.compareStates();
  }

  verdict(): Verdict {
    return {
      seed: this.#seed,
      violations: this.checkers.violations,
      simulatedMs: this.loop.nowMs,
      events: this.loop.events,
      operations: this.operations,
      recoveryMs: 0,
      faults: this.faults,
      traceHash: this.trace.digest(),
    };
  }

  protected abstract runLoad(leader: SimulatedNode): Promise<void>;

  /** Lets time pass until the clients' `work` has ended. Returns false if it has not within `forMs`. */
  protected async finishes(work: Promise<unknown>, forMs: number): Promise<boolean> {
    let isOver = false;
    work
      .catch((error: unknown) => this.report("client", `a client threw ${String(error)}`))
      .finally(() => {
        isOver = true;
      });
    await this.phases.pass(forMs, () => isOver);
    return isOver;
  }

  protected newHost(): Host {
    return new Host({ loop: this.loop, clockRate: 1, onTurn: () => undefined });
  }

  protected connect(name: string, host: Host, options: { ttlMs?: number; callTimeoutMs?: number } = {}): LoadClient {
    this.#connections += 1;
    const rng = this.#rng.fork(`client ${this.#connections}`);
    const link = this.#broker.connect(name, host);
    return loadClientOf(
      graftOver({ cluster: CLUSTER, name, link, clock: host.clock, random: () => rng.unit(), ...options }),
    );
  }

  /** Thousands of calls can fail in one event, and the first says it all. */
  protected report(checker: string, what: string): void {
    if (this.checkers.violations.length === 0) this.checkers.report(checker, what);
  }
}
