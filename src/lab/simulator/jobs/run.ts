/**
 * Simulates replicas that share a schedule and a group of shards, under kills, pauses, outages and skewed wall clocks. After the faults,
 * the schedule must go on, and all shards must be owned and even.
 */
import { graftOver } from "../../../lib/client/graft.ts";
import { SCHEDULES_PREFIX, scheduleStateOf } from "../../../lib/client/jobs/schedule-state.ts";
import { DEFAULT_TIMING } from "../../../lib/raft/core/types.ts";
import { checkNoTickMissing, checkTicksRunOnce, JobOwners, type TickCompletion } from "../../checkers/jobs.ts";
import { parseScenario } from "../../scenario/language/parse.ts";
import type { Checkers } from "../checkers.ts";
import { JOBS_PROFILE } from "../faults/profiles.ts";
import { Faults, type RecordedFault } from "../faults.ts";
import { Host } from "../host.ts";
import { CLUSTER_NAME, ScriptEnvironment } from "../script-environment.ts";
import type { SimulationOptions, Verdict } from "../verdict.ts";
import { jobFaults } from "./faults.ts";
import { JobReplica, type JobsWorkload } from "./replica.ts";

const FAULT_MS = 12_000;
const CALM_MS_MAX = 60_000;
const TEND_MS = 250;

export class JobsRun {
  readonly checkers: Checkers;
  readonly voters: number;
  readonly #options: SimulationOptions;
  readonly #workload: JobsWorkload;
  readonly #faults: Faults;
  readonly #observer: Host;
  readonly #wantedReplicas: number;
  readonly #replicas: JobReplica[] = [];
  readonly #completions: TickCompletion[] = [];
  #recoveryMs = 0;

  constructor(options: SimulationOptions) {
    this.#options = options;
    // Most of the cost of a run is the traffic between nodes, of which clients see little.
    this.voters = options.nodes ?? (options.seed % 3 === 0 ? 3 : 1);
    const { cluster } = parseScenario(`cluster of ${this.voters}`);
    const environment = new ScriptEnvironment(cluster, this.voters, options.seed, options.onLine ?? null);
    const { loop, checkers, rng } = environment;
    const scale = rng.fork("jobs");
    this.checkers = checkers;
    this.#observer = new Host({ loop, clockRate: 1, onTurn: () => undefined });
    this.#wantedReplicas = 2 + scale.below(3);
    this.#workload = {
      environment,
      ttlMs: scale.pick([1500, 3000]),
      everyMs: scale.pick([1000, 1000, 2000]),
      catchUp: scale.pick(["all", "all", "latest", "none"] as const),
      retries: scale.below(3),
      shards: Array.from({ length: 1 + scale.below(9) }, (_, at) => `shard ${at}`),
      owners: new JobOwners((what) => checkers.report("one owner", what)),
      attempts: [],
      isCalm: false,
    };
    const deps = { ...environment, rng: rng.fork("faults"), timing: DEFAULT_TIMING, clients: [], coordination: [] };
    this.#faults = new Faults(deps, JOBS_PROFILE, options.plan, (tools) =>
      jobFaults(tools, this.#workload, () => this.#alive),
    );
  }

  get drawn(): readonly RecordedFault[] {
    return this.#faults.drawn;
  }

  async run(): Promise<void> {
    const { checkers } = this;
    const { environment, attempts, everyMs, catchUp } = this.#workload;
    await environment.form();
    this.#observe().catch((error: unknown) => checkers.report("client", `the observer threw ${String(error)}`));
    this.#tend();
    this.#faults.start();
    await environment.pass(this.#options.faultMs ?? FAULT_MS, () => false);
    const problem = await this.#recover();
    checkTicksRunOnce(attempts, this.#completions, (what) => checkers.report("ticks run once", what));
    if (catchUp === "all") checkNoTickMissing(attempts, everyMs, (what) => checkers.report("no missing tick", what));
    if (problem !== null && checkers.violations.length === 0) checkers.report(...problem);
  }

  verdict(): Verdict {
    const { environment, attempts } = this.#workload;
    return {
      seed: this.#options.seed,
      operations: attempts.length,
      faults: this.#faults.counts,
      recoveryMs: this.#recoveryMs,
      violations: environment.violations,
      simulatedMs: environment.loop.nowMs,
      events: environment.loop.events,
      traceHash: environment.trace.digest(),
    };
  }

  get #alive(): JobReplica[] {
    return this.#replicas.filter(({ host }) => host.isAlive);
  }

  get #active(): string[] {
    return this.#alive.filter(({ isLeaving }) => !isLeaving).map(({ name }) => name);
  }

  /** Ends the faults and the deployment, and returns what has not recovered in time. */
  async #recover(): Promise<[checker: string, what: string] | null> {
    const { environment, shards, owners, ttlMs } = this.#workload;
    const calmWallMs = this.#observer.clock.wallMs();
    environment.trace.write("calm");
    this.#workload.isCalm = true;
    this.#faults.calm();
    for (const replica of this.#alive) {
      replica.skewClock(0);
      if (replica.listed !== shards) replica.close();
    }
    for (; ; this.#recoveryMs += TEND_MS) {
      const uneven = owners.unevenness(shards, this.#active);
      // By the time of this tick, what the last fault did to the leases has shown.
      const goesOn = this.#completions.some(({ dueMs }) => dueMs > calmWallMs + ttlMs);
      if (uneven === null && goesOn) return null;
      if (this.#recoveryMs >= CALM_MS_MAX)
        return uneven === null ? ["liveness", "the schedule has not caught up"] : ["even shards", uneven];
      await environment.pass(TEND_MS, () => false);
    }
  }

  /** Restarts nodes, and replaces the replicas that have died or left. */
  #tend(): void {
    const { environment, isCalm } = this.#workload;
    environment.cluster.tend(isCalm);
    if (this.#active.length < this.#wantedReplicas && (isCalm || environment.rng.chance(0.4)))
      this.#replicas.push(new JobReplica(`r${this.#replicas.length + 1}`, this.#workload));
    environment.loop.after(TEND_MS, () => this.#tend());
  }

  async #observe(): Promise<void> {
    const { environment, retries } = this.#workload;
    const rng = environment.rng.fork("observer");
    const link = environment.broker.connect("observer", this.#observer);
    const { kv } = graftOver({ cluster: CLUSTER_NAME, link, clock: this.#observer.clock, random: () => rng.unit() });
    for await (const batch of kv.watch({ prefix: SCHEDULES_PREFIX }))
      for (const entry of batch.type === "reset" ? batch.entries : batch.changes.filter((one) => one.type === "put")) {
        const { lastRun: run } = scheduleStateOf(entry);
        if (run?.outcome === "succeeded" || (run?.outcome === "failed" && run.attempt > retries))
          this.#completions.push({ ...run, revision: entry.revision });
      }
  }
}
