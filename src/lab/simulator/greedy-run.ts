/**
 * Simulates one greedy client beside a bystander, on a healthy cluster with the default timeouts whose nodes have lines of limited
 * bandwidth. No fault is injected, so the leader must keep its term and its lease, the bystander must come to no harm, and the greedy
 * client must finish. Computing takes no virtual time, so the run shows how bytes are shared, but not CPU time.
 */
import { graftOver } from "../../lib/client/graft.ts";
import { abortablePause, sharedController } from "../../lib/client/signals.ts";
import { reasonOf } from "../../lib/errors.ts";
import { TRAILING_ENTRIES } from "../../lib/raft/core/state.ts";
import { DEFAULT_TIMING, FEATURE_LEVEL_MAX } from "../../lib/raft/core/types.ts";
import { Bystander } from "../greedy/bystander.ts";
import { isStatedLimit, prepareGreedy } from "../greedy/greedy-client.ts";
import { type LoadClient, loadClientOf, times } from "../greedy/load-client.ts";
import { Rng } from "../scenario/rng.ts";
import { SimulatedBroker } from "./broker.ts";
import { Checkers } from "./checkers.ts";
import { SimulatedCluster } from "./cluster.ts";
import { EventLoop } from "./event-loop.ts";
import { drawGreedyLoad, type GreedyLoad } from "./greedy-sizes.ts";
import { Host } from "./host.ts";
import { newLine } from "./line.ts";
import { LATENCIES, LinkConditions } from "./link-conditions.ts";
import type { SimulatedNode } from "./node.ts";
import { Phases } from "./phases.ts";
import { Trace } from "./trace.ts";
import type { SimulationOptions, Verdict } from "./verdict.ts";

const CLUSTER = "sim";
const GREEDY_HOST = "greedy";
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
const BYSTANDER_INTERVAL_MS = 200;
/** A short lease is lost in less virtual time than the default one. */
const TTLS_MS = [1_500, 5_000];
/** The bystander goes on for this long after the greedy client, whose last messages may still be queued. */
const AFTERMATH_MS = 500;
const ELECTION_MS_MAX = 10_000;
/** The largest load takes about a minute of the slowest line. */
const LOAD_MS_MAX = 180_000;

export class GreedyRun {
  readonly loop = new EventLoop();
  readonly checkers = new Checkers(() => this.loop.nowMs, DEFAULT_TIMING);
  readonly voters: number;
  readonly drawn = [];
  readonly #seed: number;
  readonly #rng: Rng;
  readonly #trace: Trace;
  readonly #load: GreedyLoad;
  readonly #broker: SimulatedBroker;
  readonly #cluster: SimulatedCluster;
  readonly #phases: Phases;
  readonly #ttlMs: number;
  readonly #faultMs: number | null;
  #connections = 0;
  #operations = 0;

  /** `changes` replaces parts of the load that the seed draws. */
  constructor({ seed, nodes, faultMs = null, onLine }: SimulationOptions, changes: Partial<GreedyLoad> = {}) {
    const { loop, checkers } = this;
    const rng = new Rng(`greedy seed ${seed}`);
    const scale = rng.fork("scale");
    const trace = new Trace(() => loop.nowMs, onLine ?? null);
    this.#seed = seed;
    this.#rng = rng;
    this.#trace = trace;
    this.#faultMs = faultMs;
    this.#load = { ...drawGreedyLoad(seed, rng.fork("load")), ...changes };
    this.#ttlMs = scale.pick(TTLS_MS);
    const latency = LATENCIES[scale.pick(["machine", "lan"])];
    if (latency === undefined) throw new RangeError("the network has no latency profile");
    this.voters = nodes ?? scale.pick([3, 3, 3, 5]);
    const ids = times(this.voters, (at) => `n${at + 1}`);
    const broker = new SimulatedBroker({
      loop,
      rng: rng.fork("broker"),
      conditions: new LinkConditions(rng.fork("latency"), latency),
      onDelivery: (from, to, bytes) => trace.frame(from, to, bytes),
      lines: new Map(ids.map((id) => [id, newLine(this.#load.nodeRate)])).set(
        GREEDY_HOST,
        newLine(this.#load.clientRate),
      ),
    });
    this.#broker = broker;
    const surroundings = {
      ...{ loop, broker, checkers, trace, clusterName: CLUSTER, timing: DEFAULT_TIMING, sizes: SIZES },
      snapshotEvery: 100_000,
      driftMax: 0.001,
      onSend: () => undefined,
      // With different priorities, the leader would hand over its role.
      scripted: { priorityOf: () => 0, mayStopWith: new Set<string>() },
    };
    this.#cluster = new SimulatedCluster(ids, rng.fork("nodes"), surroundings, SYNC_MS);
    this.#phases = new Phases(loop, checkers, this.#cluster);
    loop.afterEvent = () => this.#cluster.check();
  }

  async run(): Promise<void> {
    const { checkers } = this;
    const { kind, sizes, nodeRate, clientRate } = this.#load;
    await this.#phases.form(this.voters, LEASE_MS, FEATURE_LEVEL_MAX);
    await this.#phases.pass(ELECTION_MS_MAX, () => this.#cluster.leader?.holdsLease === true);
    const { leader } = this.#cluster;
    if (leader === null) return checkers.report("liveness", `nobody leads after ${ELECTION_MS_MAX} ms`);
    this.#watchLeader(leader);
    this.#trace.write(`greedy ${kind}: ${JSON.stringify(sizes)}; lines of ${nodeRate} and ${clientRate} B/s`);
    let isOver = false;
    this.#runClients()
      .catch((error: unknown) => checkers.report("client", `a client threw ${String(error)}`))
      .finally(() => {
        isOver = true;
      });
    await this.#phases.pass(LOAD_MS_MAX, () => isOver);
    if (!isOver && checkers.violations.length === 0)
      checkers.report("greedy client", `${kind} have not finished in ${LOAD_MS_MAX} ms`);
    await this.#phases.compareStates();
  }

  verdict(): Verdict {
    return {
      seed: this.#seed,
      violations: this.checkers.violations,
      simulatedMs: this.loop.nowMs,
      events: this.loop.events,
      operations: this.#operations,
      recoveryMs: 0,
      faults: { [`greedy ${this.#load.kind}`]: 1 },
      traceHash: this.#trace.digest(),
    };
  }

  #watchLeader(leader: SimulatedNode): void {
    const term = leader.state?.term ?? 0;
    const problem = (): string | null => {
      if (!leader.holdsLease) return `${leader.id} has lost its lease`;
      const ahead = this.#cluster.nodes.find(({ state }) => (state?.term ?? 0) > term);
      return ahead === undefined ? null : `${ahead.id} has left term ${term}`;
    };
    this.loop.afterEvent = () => {
      this.#cluster.check();
      const what = problem();
      if (what !== null) this.#report("stable leader", what);
    };
  }

  async #runClients(): Promise<void> {
    const host = this.#newHost();
    const client = this.#connect("bystander", host);
    const bystander = new Bystander({
      client,
      clock: host.clock,
      prefix: "bystander/",
      intervalMs: BYSTANDER_INTERVAL_MS,
      onHarm: ({ what }) => this.#report("bystander", what),
      onPut: (tookMs) => this.#trace.write(`the bystander's put took ${tookMs.toFixed(1)} ms`),
    });
    await bystander.start();
    await this.#runGreedy();
    await abortablePause(host.clock, AFTERMATH_MS, new AbortController().signal);
    await bystander.stop();
    await client.close();
  }

  /** Runs one round, or as much of it as fits into `faultMs`. */
  async #runGreedy(): Promise<void> {
    const { kind, sizes } = this.#load;
    const host = this.#newHost();
    const ending = sharedController();
    const { signal } = ending;
    const clients: LoadClient[] = [];
    const connect = async (): Promise<LoadClient> => {
      const client = this.#connect(GREEDY_HOST, host);
      clients.push(client);
      return client;
    };
    const onFailure = (error: unknown): void => {
      if (!signal.aborted && !isStatedLimit(error)) this.#report("greedy client", `a call failed: ${reasonOf(error)}`);
    };
    const onDone = (): void => {
      this.#operations += 1;
    };
    const finished = prepareGreedy(kind, { connect, prefix: "greedy/", sizes, signal, onDone, onFailure }).then(
      (round) => round(),
      onFailure,
    );
    await (this.#faultMs === null
      ? finished
      : Promise.race([finished, abortablePause(host.clock, this.#faultMs, signal)]));
    this.#trace.write(`the greedy client closes after ${this.#operations} operations`);
    ending.abort();
    await Promise.all(clients.map((client) => client.close()));
  }

  #newHost(): Host {
    return new Host({ loop: this.loop, clockRate: 1, onTurn: () => undefined });
  }

  #connect(name: string, host: Host): LoadClient {
    this.#connections += 1;
    const rng = this.#rng.fork(`client ${this.#connections}`);
    const link = this.#broker.connect(name, host);
    return loadClientOf(
      graftOver({ cluster: CLUSTER, name, link, clock: host.clock, random: () => rng.unit(), ttlMs: this.#ttlMs }),
    );
  }

  /** Thousands of calls can fail in one event, and the first says it all. */
  #report(checker: string, what: string): void {
    if (this.checkers.violations.length === 0) this.checkers.report(checker, what);
  }
}
