/**
 * Simulates replicas that share a schedule and a group of shards, under kills, pauses, outages and skewed wall clocks. After the faults,
 * the schedule must go on, and all shards must be owned and even.
 */
import { graftOver } from "../../../lib/client/graft.ts";
import { SCHEDULES_PREFIX, scheduleStateOf } from "../../../lib/client/jobs/schedule-state.ts";
import { checkNoTickMissing, checkTicksRunOnce, JobOwners, type TickCompletion } from "../../checkers/jobs.ts";
import { ClientRun, type RecoveryProblem, TEND_MS } from "../client-run.ts";
import { JOBS_PROFILE } from "../faults/profiles.ts";
import type { Faults } from "../faults.ts";
import { Host } from "../host.ts";
import { CLUSTER_NAME } from "../script-environment.ts";
import type { SimulationOptions } from "../verdict.ts";
import { jobFaults } from "./faults.ts";
import { JobReplica, type JobsWorkload } from "./replica.ts";

export class JobsRun extends ClientRun {
  protected readonly faults: Faults;
  readonly #workload: JobsWorkload;
  readonly #observer: Host;
  readonly #wantedReplicas: number;
  readonly #replicas: JobReplica[] = [];
  readonly #completions: TickCompletion[] = [];

  constructor(options: SimulationOptions) {
    // Most of the cost of a run is the traffic between nodes, of which clients see little.
    super(options, options.seed % 3 === 0 ? 3 : 1);
    const { environment } = this;
    const { loop, checkers, rng } = environment;
    const scale = rng.fork("jobs");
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
    this.faults = this.newFaults(JOBS_PROFILE, (tools) => jobFaults(tools, this.#workload, () => this.#alive));
  }

  protected get operations(): number {
    return this.#workload.attempts.length;
  }

  async run(): Promise<void> {
    const { checkers } = this;
    const { environment, attempts, everyMs, catchUp } = this.#workload;
    await environment.form();
    this.#observe().catch((error: unknown) => checkers.report("client", `the observer threw ${String(error)}`));
    this.#tend();
    await this.passFaults();
    const problem = await this.#recover();
    checkTicksRunOnce(attempts, this.#completions, (what) => checkers.report("ticks run once", what));
    if (catchUp === "all") checkNoTickMissing(attempts, everyMs, (what) => checkers.report("no missing tick", what));
    if (problem !== null && checkers.violations.length === 0) checkers.report(...problem);
  }

  get #alive(): JobReplica[] {
    return this.#replicas.filter(({ host }) => host.isAlive);
  }

  get #active(): string[] {
    return this.#alive.filter(({ isLeaving }) => !isLeaving).map(({ name }) => name);
  }

  /** Ends the deployment, and returns what has not recovered in time. */
  #recover(): Promise<RecoveryProblem | null> {
    const { shards, owners, ttlMs } = this.#workload;
    const calmWallMs = this.#observer.clock.wallMs();
    this.#workload.isCalm = true;
    for (const replica of this.#alive) {
      replica.skewClock(0);
      if (replica.listed !== shards) replica.close();
    }
    return this.recover(() => {
      const uneven = owners.unevenness(shards, this.#active);
      // By the time of this tick, what the last fault did to the leases has shown.
      const goesOn = this.#completions.some(({ dueMs }) => dueMs > calmWallMs + ttlMs);
      if (uneven !== null) return ["even shards", uneven];
      return goesOn ? null : ["liveness", "the schedule has not caught up"];
    });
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
