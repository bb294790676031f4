/**
 * Simulates one seed and returns a verdict. The first phase injects faults and checks safety. The second, calm phase
 * checks liveness: within a time limit there must be a leader, every voter must catch up, and every client must get a
 * response.
 *
 * The seed and the options determine everything, so two runs have the same trace on any host.
 */
import { DEFAULT_TIMING, DRIFT_MAX, FEATURE_LEVEL_MAX, type Timing } from "../../lib/raft/core/types.ts";
import { KvHistory } from "../checkers/history.ts";
import { Rng } from "../scenario/rng.ts";
import { SimulatedBroker } from "./broker.ts";
import { Checkers } from "./checkers.ts";
import { SimulatedCluster } from "./cluster.ts";
import { createNamespaces, drawNamespaces } from "./coordination/namespaces.ts";
import { CoordinationWorkload } from "./coordination/workload.ts";
import { DegradedRun } from "./degraded/run.ts";
import { forbidNondeterminism } from "./determinism-guard.ts";
import { EventLoop } from "./event-loop.ts";
import {
  DEGRADED_PROFILE,
  drawProfile,
  drawsCoordination,
  GREEDY_PROFILE,
  JOBS_PROFILE,
  profileNamed,
  STREAMS_PROFILE,
} from "./faults/profiles.ts";
import { Faults, type RecordedFault } from "./faults.ts";
import { GreedyRun } from "./greedy-run.ts";
import { JobsRun } from "./jobs/run.ts";
import { LATENCIES, LinkConditions } from "./link-conditions.ts";
import { Phases } from "./phases.ts";
import { LocalReader } from "./reader.ts";
import { StreamsRun } from "./streams/run.ts";
import { Trace } from "./trace.ts";
import type { SimulationOptions, Verdict } from "./verdict.ts";
import { SimulatedClient } from "./workload.ts";

export type { SimulationOptions, Verdict };

const TIMINGS: readonly { readonly timing: Timing; readonly networks: readonly string[] }[] = [
  { timing: DEFAULT_TIMING, networks: ["machine", "lan", "cloud"] },
  { timing: DEFAULT_TIMING, networks: ["lan", "cloud"] },
  // Longer timeouts, as users choose on a slower network.
  {
    timing: { electionTimeoutMinMs: 1_000, electionTimeoutMaxMs: 2_000, heartbeatMs: 200, earlyStartStepMs: 20 },
    networks: ["lan", "cloud"],
  },
  {
    timing: { electionTimeoutMinMs: 3_000, electionTimeoutMaxMs: 6_000, heartbeatMs: 1_000, earlyStartStepMs: 50 },
    networks: ["cloud", "wan"],
  },
  // The timeouts of NATS's own Raft.
  {
    timing: { electionTimeoutMinMs: 4_000, electionTimeoutMaxMs: 9_000, heartbeatMs: 1_000, earlyStartStepMs: 50 },
    networks: ["lan", "cloud", "wan"],
  },
  {
    timing: { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 300, heartbeatMs: 50, earlyStartStepMs: 5 },
    networks: ["machine", "lan"],
  },
  {
    timing: { electionTimeoutMinMs: 50, electionTimeoutMaxMs: 100, heartbeatMs: 15, earlyStartStepMs: 2 },
    networks: ["machine"],
  },
  // There is hardly any randomization, so votes split repeatedly.
  {
    timing: { electionTimeoutMinMs: 200, electionTimeoutMaxMs: 208, heartbeatMs: 40, earlyStartStepMs: 1 },
    networks: ["machine", "lan"],
  },
];

/** Timings for runs with maximum drift and leases, in which the followers' timers should expire almost together. */
const HARDLY_SPREAD: typeof TIMINGS = [
  ...TIMINGS.slice(-1),
  {
    timing: { electionTimeoutMinMs: 2_000, electionTimeoutMaxMs: 2_040, heartbeatMs: 300, earlyStartStepMs: 1 },
    networks: ["machine", "lan"],
  },
];

/** Ranges of sync durations, in minimum election timeouts: a fast disk, a typical disk and a barely adequate disk. */
const SYNCS: readonly (readonly [number, number])[] = [
  [0.0002, 0.002],
  [0.001, 0.03],
  [0.02, 0.4],
];

const QUICK_SYNCS = SYNCS.slice(0, 2);

const scaledBy = (factor: number, [min, max]: readonly [number, number]): [number, number] => [
  min * factor,
  max * factor,
];

/** Any cluster recovers well within this time after the faults end. */
const CALM_MS_MAX = 180_000;
const TEND_MS = 100;

export async function simulate(options: SimulationOptions): Promise<Verdict> {
  const guard = forbidNondeterminism();
  try {
    const seedRun = runOf(options);
    await seedRun.run();
    options.onPlan?.(seedRun.drawn, seedRun.voters);
    for (const name of new Set(guard.caught)) seedRun.checkers.report("real world", `${name} was called`);
    return seedRun.verdict();
  } finally {
    guard.lift();
  }
}

function runOf(options: SimulationOptions): GreedyRun | DegradedRun | JobsRun | StreamsRun | SeedRun {
  if (options.profile === STREAMS_PROFILE) return new StreamsRun(options);
  if (options.profile === JOBS_PROFILE) return new JobsRun(options);
  if (options.profile === GREEDY_PROFILE) return new GreedyRun(options);
  return options.profile === DEGRADED_PROFILE ? new DegradedRun(options) : new SeedRun(options);
}

class SeedRun {
  readonly loop = new EventLoop();
  readonly checkers: Checkers;
  readonly #seed: number;
  readonly #trace: Trace;
  readonly #history = new KvHistory();
  readonly #cluster: SimulatedCluster;
  readonly #phases: Phases;
  readonly #faults: Faults;
  readonly #clients: readonly SimulatedClient[];
  readonly #coordination: readonly CoordinationWorkload[];
  readonly #reader: LocalReader;
  readonly voters: number;
  readonly #leaseMs: number;
  /** At formation. Level 1 stands for a cluster that has just been upgraded. */
  readonly #featureLevel: number;
  readonly #faultMs: number;
  #recoveryMs = 0;

  constructor({ seed, nodes, profile, plan, faultMs, onLine }: SimulationOptions) {
    this.#seed = seed;
    const rng = new Rng(`seed ${seed}`);
    const { loop } = this;
    const trace = new Trace(() => loop.nowMs, onLine ?? null);
    this.#trace = trace;
    const scale = rng.fork("scale");
    const about = profile ?? drawProfile(rng.fork("profile"));
    const { isTight, isShort } = profileNamed(about);
    const { timing, networks } = scale.pick(isTight && scale.chance(0.8) ? HARDLY_SPREAD : TIMINGS);
    const checkers = new Checkers(() => loop.nowMs, timing);
    this.checkers = checkers;
    const latency = LATENCIES[scale.pick(networks)];
    if (latency === undefined) throw new RangeError("the network has no latency profile");
    const conditions = new LinkConditions(rng.fork("weather"), latency);
    const onDelivery = (from: string, to: string, bytes: Uint8Array): void => trace.frame(from, to, bytes);
    const broker = new SimulatedBroker({ loop, rng: rng.fork("broker"), conditions, onDelivery });
    this.voters = nodes ?? scale.pick([3, 3, 3, 4, 5, 5, 7]);
    const spares = scale.below(3);
    const ids = Array.from({ length: this.voters + spares }, (_, at) => `n${at + 1}`);
    const clusterName = "sim";
    this.#cluster = new SimulatedCluster(
      ids,
      rng.fork("nodes"),
      {
        loop,
        broker,
        checkers,
        trace,
        clusterName,
        timing,
        snapshotEvery: isShort ? 6 : scale.pick([10, 25, 100]),
        sizes: {
          segmentBytes: scale.pick([4_096, 16_384, 262_144]),
          segmentBytesMax: scale.pick([4_096, 65_536, 8_388_608]),
          batchEntries: scale.pick([1, 2, 2_048]),
          trailingEntries: isShort ? 0 : scale.pick([0, 5, 40]),
          chunkBytes: scale.pick([100, 1_000, 262_144]),
        },
        driftMax: isTight ? DRIFT_MAX : scale.pick([0, 0.001, DRIFT_MAX]),
        onSend: (node, message) => this.#faults.onSend(node, message),
      },
      scaledBy(timing.electionTimeoutMinMs, scale.pick(isTight ? QUICK_SYNCS : SYNCS)),
    );
    const keys = Array.from({ length: 1 + scale.below(4) }, (_, at) => `k${at}`);
    const thinkMs = timing.electionTimeoutMaxMs * scale.scaled(0.15, 3);
    const hasCoordination = drawsCoordination(rng.fork("workload"), about);
    // That workload keeps the disks busy, so a commit can take several syncs. A shorter call would never succeed.
    const callTimeoutMinMs = hasCoordination ? Math.ceil(4 * (this.#cluster.nodes[0]?.disk.syncMs[1] ?? 0)) : 0;
    const callTimeoutMs = Math.max(callTimeoutMinMs, scale.pick([1_000, 3_000, 8_000]));
    const shared = { loop, broker, trace, history: this.#history, clusterName, nodes: this.#cluster.nodes, keys };
    const onBug = (error: unknown): void => checkers.report("client", `a client threw ${String(error)}`);
    this.#coordination = (hasCoordination ? drawNamespaces(rng.fork("namespaces")) : []).map((namespace, at) => {
      const own = rng.fork(at === 0 ? "coordination" : namespace);
      return new CoordinationWorkload({
        ...shared,
        cluster: this.#cluster,
        namespace,
        rng: own,
        timing,
        checkers,
        callTimeoutMs,
      });
    });
    // The coordination workload replaces most of the plain clients, which limits the cost of a run.
    const clients = 2 + scale.below(5);
    this.#clients = Array.from({ length: hasCoordination ? 1 : clients }, (_, at) => {
      const name = `c${at + 1}`;
      return new SimulatedClient({ ...shared, name, rng: rng.fork(name), thinkMs, callTimeoutMs, onBug });
    });
    const targets = {
      cluster: this.#cluster,
      broker,
      conditions,
      clients: this.#clients,
      history: this.#history,
      coordination: this.#coordination,
    };
    this.#faults = new Faults({ rng: rng.fork("faults"), loop, timing, trace, ...targets }, about, plan);
    const pauseMs = timing.electionTimeoutMinMs * scale.scaled(0.1, 5);
    this.#reader = new LocalReader({ loop, rng: rng.fork("reader"), nodes: this.#cluster.nodes, pauseMs });
    // A lease must be shorter than the minimum election timeout. 0 disables leases.
    const leasePart = scale.pick(isTight ? [1] : [0, 0.5, 0.9, 1]);
    this.#leaseMs = Math.max(0, Math.ceil(timing.electionTimeoutMinMs * leasePart) - 1);
    const drawnMs = Math.max(3_000, timing.electionTimeoutMaxMs * scale.between(6, 20));
    this.#featureLevel =
      this.#coordination.length > 1 ? FEATURE_LEVEL_MAX : 1 + rng.fork("feature level").below(FEATURE_LEVEL_MAX);
    this.#faultMs = faultMs ?? drawnMs;
    this.#phases = new Phases(loop, checkers, this.#cluster);
    loop.afterEvent = () => this.#cluster.check();
  }

  get drawn(): readonly RecordedFault[] {
    return this.#faults.drawn;
  }

  async run(): Promise<void> {
    await this.#phases.form(this.voters, this.#leaseMs, this.#featureLevel);
    this.#tend(false);
    if (!(await createNamespaces(this.#coordination, this.#phases)))
      return this.checkers.report("formation", "the namespaces were not created");
    for (const client of this.#clients) client.start();
    for (const workload of this.#coordination) workload.start();
    this.#reader.start();
    this.#faults.start();
    await this.#phases.pass(this.#faultMs, () => false);
    await this.#recover();
    await this.#phases.compareStates();
    for (const node of this.#cluster.nodes) node.reportLease();
    this.checkers.finish(this.#history.operations());
    for (const { evidence } of this.#coordination) evidence.finish();
  }

  async #recover(): Promise<void> {
    const { loop } = this;
    const calmAtMs = loop.nowMs;
    this.#trace.write("calm");
    this.#faults.calm();
    this.#reader.end();
    for (const client of this.#clients) client.end();
    for (const workload of this.#coordination) workload.end();
    this.#tend(true);
    await this.#phases.pass(CALM_MS_MAX, () => this.#clients.every(({ isDone }) => isDone) && this.#missing() === null);
    this.#recoveryMs = loop.nowMs - calmAtMs;
    if (this.checkers.violations.length > 0) return;
    const unanswered = this.#clients.filter(({ isDone }) => !isDone).length;
    if (unanswered > 0)
      this.checkers.report("liveness", `${unanswered} clients have no answer in ${CALM_MS_MAX} ms of calm`);
    const missing = this.#missing();
    if (missing !== null) this.checkers.report("liveness", `${missing} after ${CALM_MS_MAX} ms of calm`);
  }

  /** Describes what has not recovered yet, or returns null. */
  #missing(): string | null {
    const { leader } = this.#cluster;
    if (leader === null) return "nobody leads";
    const { lastIndex } = this.checkers.ledger;
    const { voters } = this.#cluster.configuration();
    const behind = this.#cluster.voters().find(({ state }) => state === null || state.appliedIndex < lastIndex);
    if (behind !== undefined) return `${behind.id} has not caught up`;
    if (this.#cluster.voters().length < voters.length) return "a voter has not been replaced";
    if (this.#history.underWay > 0) return "a client waits";
    return this.#coordination.find(({ missing }) => missing !== null)?.missing ?? null;
  }

  #tend(soon: boolean): void {
    this.#cluster.tend(soon);
    this.loop.after(TEND_MS, () => this.#tend(soon));
  }

  verdict(): Verdict {
    return {
      seed: this.#seed,
      violations: this.checkers.violations,
      simulatedMs: this.loop.nowMs,
      events: this.loop.events,
      operations: this.#history.operations().length,
      recoveryMs: this.#recoveryMs,
      faults: this.#faults.counts,
      traceHash: this.#trace.digest(),
    };
  }
}
