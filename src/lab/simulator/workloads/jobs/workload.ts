/**
 * Replicas share a schedule, a group of shards or both. After the faults the schedule must go on, and all
 * shards must be owned and even. In half of the runs the shards are a count, which rolling deployments keep changing.
 */
import { JobOwners, ScheduleChecker } from "../../../checkers/jobs.ts";
import { Host } from "../../environment/host.ts";
import type { FaultTable, FaultTools } from "../../faults/tools.ts";
import type { Workload, WorkloadDeps } from "../workload.ts";
import { jobFaults } from "./faults.ts";
import { observe, operate } from "./operator.ts";
import { JobReplica, type JobsWorkload, shardName } from "./replica.ts";

/** How often dead replicas are replaced. */
const TEND_MS = 250;
/** A bad replica stays after the faults, until the healthy ones have done all work on time for this long. */
const UNDISTURBED_MS = 8000;

export class Jobs implements Workload {
  readonly forbidsRollback = true;
  readonly #workload: JobsWorkload;
  readonly #observer: Host;
  readonly #wantedReplicas: number;
  readonly #replicas: JobReplica[] = [];
  readonly #pauses: boolean;
  /** The count of the last deployment, or null if the shards are listed by name. */
  readonly #lastCount: number | null;
  #badReplica: "crashes" | "throws" | null;
  #disturbedMs = 0;
  #calmWallMs = Number.POSITIVE_INFINITY;

  constructor({ environment, setup, rng: scale }: WorkloadDeps) {
    const { loop, checkers } = environment;
    this.#observer = new Host({ loop });
    this.#wantedReplicas = 2 + scale.below(3);
    this.#pauses = scale.chance(0.5);
    this.#badReplica = scale.pick(["crashes", "throws", null, null] as const);
    this.#workload = {
      environment,
      ttlMs: scale.pick([1500, 3000]),
      hasSchedule: setup.workloads.includes("schedules"),
      everyMs: scale.pick([1000, 1000, 2000]),
      catchUp: scale.pick(["all", "all", "latest", "none"] as const),
      retries: scale.below(3),
      shards: Array.from({ length: setup.workloads.includes("shards") ? 1 + scale.below(9) : 0 }, (_, at) =>
        shardName(at),
      ),
      count: null,
      owners: new JobOwners((what) => checkers.report("one owner", what)),
      ticks: new ScheduleChecker((checker, what) => environment.report(checker, what)),
      isCalm: false,
    };
    const { length } = this.#workload.shards;
    this.#lastCount = length > 0 && scale.chance(0.5) ? length : null;
    this.#workload.count = this.#lastCount;
  }

  get operations(): number {
    return this.#workload.ticks.attempts.length;
  }

  start(): void {
    const { environment, hasSchedule } = this.#workload;
    const operated = async (): Promise<void> => {
      await operate(this.#workload, this.#pauses);
      this.#calmWallMs = this.#observer.clock.wallMs();
    };
    if (hasSchedule)
      Promise.all([observe(this.#workload), operated()]).catch((error: unknown) =>
        environment.report("client", `the operator of the schedule threw ${String(error)}`),
      );
    void this.#runBadReplica();
    this.#tend();
  }

  faults(tools: FaultTools): FaultTable {
    return jobFaults(tools, this.#workload, () => this.#alive);
  }

  check(): void {
    const { environment, ticks, everyMs, catchUp, owners, shards } = this.#workload;
    ticks.check(catchUp === "all" && !this.#pauses ? everyMs : null);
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
    const { shards, hasSchedule } = this.#workload;
    if (!hasSchedule) this.#calmWallMs = this.#observer.clock.wallMs();
    this.#workload.isCalm = true;
    this.#workload.count = this.#lastCount;
    for (const replica of this.#alive) {
      replica.skewClock(0);
      if (replica.listed !== shards || replica.count !== this.#lastCount) replica.close();
    }
  }

  unfinished(): string | null {
    const { shards, owners, ttlMs, hasSchedule, ticks } = this.#workload;
    if (this.#badReplica !== null) return `a replica that ${this.#badReplica} still disturbs the healthy ones`;
    // By this time, what the last fault did to the leases has shown.
    const settledMs = this.#calmWallMs + ttlMs;
    const goesOn = hasSchedule
      ? !ticks.hasOpenTriggers && ticks.hasSucceededAfter(settledMs)
      : this.#observer.clock.wallMs() > settledMs;
    return goesOn ? owners.unevenness(shards, this.#active) : "the schedule has not caught up";
  }

  /** Replaces the replicas that have died or left. */
  #tend(): void {
    const { environment, isCalm } = this.#workload;
    if (!isCalm && this.#lastCount !== null) this.#deploy(this.#lastCount);
    if (this.#active.length < this.#wantedReplicas && (isCalm || environment.rng.chance(0.4)))
      this.#replicas.push(new JobReplica(`r${this.#replicas.length + 1}`, this.#workload));
    if (!isCalm || !this.#isAllWorkDone) this.#disturbedMs = environment.loop.nowMs;
    if (environment.loop.nowMs - this.#disturbedMs > UNDISTURBED_MS) this.#badReplica = null;
    environment.loop.after(TEND_MS, () => this.#tend());
  }

  /** Takes a step of a rolling deployment. The next one may begin before it has ended, and may be a rollback. */
  #deploy(lastCount: number): void {
    const { rng } = this.#workload.environment;
    if (rng.chance(0.08)) this.#workload.count = rng.pick([lastCount, lastCount + 1, 2 * lastCount + 1]);
    const outdated = this.#alive.find(({ count, isLeaving }) => count !== this.#workload.count && !isLeaving);
    if (outdated !== undefined && rng.chance(0.3)) outdated.close();
  }

  get #isAllWorkDone(): boolean {
    const { owners, shards, ticks, everyMs, hasSchedule } = this.#workload;
    const isOnTime = !hasSchedule || ticks.hasSucceededAfter(this.#observer.clock.wallMs() - 1.75 * everyMs);
    return isOnTime && owners.areAllOwnedBy(shards, this.#active);
  }

  async #runBadReplica(): Promise<void> {
    const { environment } = this.#workload;
    const lifeMs = environment.rng.fork("bad replica").between(500, 3000);
    for (let life = 1; this.#badReplica !== null; life++) {
      const replica = new JobReplica(`bad${life}`, this.#workload, this.#lastCount);
      replica.skewClock(0);
      replica.isBroken = this.#badReplica === "throws";
      do await environment.sleep(lifeMs);
      while (this.#badReplica === "throws");
      replica.kill();
    }
  }
}
