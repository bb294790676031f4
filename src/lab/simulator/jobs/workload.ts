/** Replicas share a schedule, a group of shards or both. After the faults the schedule must go on, and all shards must be owned and even. */
import { SCHEDULES_PREFIX, scheduleStateOf } from "../../../lib/client/jobs/schedule-state.ts";
import { checkNoTickMissing, checkTicksRunOnce, JobOwners, type TickCompletion } from "../../checkers/jobs.ts";
import type { FaultTable, FaultTools } from "../faults/tools.ts";
import { Host } from "../host.ts";
import type { Workload, WorkloadDeps } from "../workload.ts";
import { jobFaults } from "./faults.ts";
import { JobReplica, type JobsWorkload } from "./replica.ts";

/** How often dead replicas are replaced. */
const TEND_MS = 250;

export class Jobs implements Workload {
  readonly forbidsRollback = true;
  readonly #workload: JobsWorkload;
  readonly #observer: Host;
  readonly #wantedReplicas: number;
  readonly #replicas: JobReplica[] = [];
  readonly #completions: TickCompletion[] = [];
  #calmWallMs = 0;

  constructor({ environment, setup, rng: scale }: WorkloadDeps) {
    const { loop, checkers } = environment;
    this.#observer = new Host({ loop, clockRate: 1, onTurn: () => undefined });
    this.#wantedReplicas = 2 + scale.below(3);
    this.#workload = {
      environment,
      ttlMs: scale.pick([1500, 3000]),
      hasSchedule: setup.workloads.includes("schedules"),
      everyMs: scale.pick([1000, 1000, 2000]),
      catchUp: scale.pick(["all", "all", "latest", "none"] as const),
      retries: scale.below(3),
      shards: Array.from(
        { length: setup.workloads.includes("shards") ? 1 + scale.below(9) : 0 },
        (_, at) => `shard ${at}`,
      ),
      owners: new JobOwners((what) => checkers.report("one owner", what)),
      attempts: [],
      isCalm: false,
    };
  }

  get operations(): number {
    return this.#workload.attempts.length;
  }

  start(): void {
    const { environment } = this.#workload;
    this.#observe().catch((error: unknown) => environment.report("client", `the observer threw ${String(error)}`));
    this.#tend();
  }

  faults(tools: FaultTools): FaultTable {
    return jobFaults(tools, this.#workload, () => this.#alive);
  }

  check(): void {
    const { environment, attempts, everyMs, catchUp, owners, shards } = this.#workload;
    const { checkers } = environment;
    checkTicksRunOnce(attempts, this.#completions, (what) => checkers.report("ticks run once", what));
    if (catchUp === "all") checkNoTickMissing(attempts, everyMs, (what) => checkers.report("no missing tick", what));
    const uneven = owners.unevenness(shards, this.#active);
    if (uneven !== null) environment.report("even shards", uneven);
  }

  get #alive(): JobReplica[] {
    return this.#replicas.filter(({ host }) => host.isAlive);
  }

  get #active(): string[] {
    return this.#alive.filter(({ isLeaving }) => !isLeaving).map(({ name }) => name);
  }

  /** Ends the deployment. */
  stop(): void {
    const { shards } = this.#workload;
    this.#calmWallMs = this.#observer.clock.wallMs();
    this.#workload.isCalm = true;
    for (const replica of this.#alive) {
      replica.skewClock(0);
      if (replica.listed !== shards) replica.close();
    }
  }

  unfinished(): string | null {
    const { shards, owners, ttlMs, hasSchedule } = this.#workload;
    // By this time, what the last fault did to the leases has shown.
    const settledMs = this.#calmWallMs + ttlMs;
    const goesOn = hasSchedule
      ? this.#completions.some(({ dueMs }) => dueMs > settledMs)
      : this.#observer.clock.wallMs() > settledMs;
    return goesOn ? owners.unevenness(shards, this.#active) : "the schedule has not caught up";
  }

  /** Replaces the replicas that have died or left. */
  #tend(): void {
    const { environment, isCalm } = this.#workload;
    if (this.#active.length < this.#wantedReplicas && (isCalm || environment.rng.chance(0.4)))
      this.#replicas.push(new JobReplica(`r${this.#replicas.length + 1}`, this.#workload));
    environment.loop.after(TEND_MS, () => this.#tend());
  }

  async #observe(): Promise<void> {
    const { environment, retries } = this.#workload;
    const { kv } = environment.connect("observer");
    for await (const batch of kv.watch({ prefix: SCHEDULES_PREFIX }))
      for (const entry of batch.type === "reset" ? batch.entries : batch.changes.filter((one) => one.type === "put")) {
        const { lastRun: run } = scheduleStateOf(entry);
        if (run?.outcome === "succeeded" || (run?.outcome === "failed" && run.attempt > retries))
          this.#completions.push({ ...run, revision: entry.revision });
      }
  }
}
