/**
 * One process that runs a schedule and a group of shards. Its work is sometimes slow, or hangs,
 * blocks, throws or crashes.
 */

import { type Grant, remainingMsOf } from "../../../../lib/client/claims/work.ts";
import { type Graft, graftOver } from "../../../../lib/client/graft.ts";
import type { TickGrant } from "../../../../lib/client/jobs/schedules/job.ts";
import type { CatchUp } from "../../../../lib/client/jobs/schedules/ticks.ts";
import type { Shards } from "../../../../lib/client/jobs/shards/shards.ts";
import type { ShardGrant } from "../../../../lib/client/jobs/shards/worker.ts";
import { abortablePause } from "../../../../lib/platform/signals.ts";
import { DRIFT_MAX } from "../../../../lib/raft/core/types.ts";
import type { JobOwners, ScheduleChecker } from "../../../checkers/jobs.ts";
import type { SimulatedEnvironment } from "../../environment/environment.ts";
import { SimulatedProcess } from "../../environment/process.ts";

export interface JobsWorkload {
  readonly environment: SimulatedEnvironment;
  readonly ttlMs: number;
  readonly hasSchedule: boolean;
  readonly everyMs: number;
  readonly catchUp: CatchUp;
  readonly retries: number;
  /** Empty in a run without shards. */
  readonly shards: readonly string[];
  /** The count that new replicas are given, or null if they list the shards by name. */
  count: number | null;
  readonly owners: JobOwners;
  readonly ticks: ScheduleChecker;
  /** Once the faults have ended, all work behaves well. */
  isCalm: boolean;
}

export const shardName = (at: number): string => `shard ${at}`;

const FOREVER_MS = 3_600_000;

export class JobReplica extends SimulatedProcess {
  readonly name: string;
  /** Some replicas list only a part of the shards, as during a deployment. */
  readonly listed: readonly string[];
  readonly count: number | null;
  isLeaving = false;
  /** All its work throws, as with a wrong configuration. */
  isBroken = false;
  readonly #workload: JobsWorkload;
  readonly #graft: Graft;
  readonly #stop = new AbortController();
  #skewMs = 0;

  constructor(name: string, workload: JobsWorkload, count = workload.count) {
    const { environment, ttlMs, everyMs, catchUp, retries, shards, isCalm } = workload;
    const { broker, checkers } = environment;
    const rng = environment.rng.fork(name);
    super(broker, name, rng, { clockRate: 1 + rng.pick([-DRIFT_MAX, 0, DRIFT_MAX]) });
    this.name = name;
    this.#workload = workload;
    this.count = count;
    this.listed =
      count === null && !isCalm && rng.chance(0.2) ? rng.shuffled(shards).slice(rng.below(shards.length)) : shards;
    if (!isCalm) this.skewClock(everyMs * rng.between(-1, 1));
    const logger = environment.loggerOf(name);
    this.#graft = graftOver({ ...this.clientDeps, name, ttlMs, logger, callTimeoutMs: ttlMs });
    const options = { signal: this.#stop.signal, drainMs: rng.pick([0, ttlMs, 10_000]) };
    // Both forms give the same ticks.
    const times = rng.chance(0.5) ? { everyMs } : { cron: `*/${everyMs / 1000} * * * * *` };
    Promise.all([
      workload.hasSchedule &&
        this.#graft
          .schedule("schedule", { ...times, catchUp, retries, timeoutMs: 3 * everyMs })
          .run((tick) => this.#runTick(tick), options),
      shards.length > 0 && this.#group().run((grant) => this.#runShard(grant), options),
    ]).catch((error: unknown) => checkers.report("client", `${name} threw ${String(error)}`));
  }

  /** Sets how far the wall clock is ahead of true time. */
  skewClock(skewMs: number): void {
    this.host.setWall(skewMs - this.#skewMs);
    this.#skewMs = skewMs;
  }

  close(): void {
    this.isLeaving = true;
    this.host.input(() => void this.#graft.close().then(() => this.kill()));
  }

  /** Ends both jobs, but keeps the client and its lease. */
  stop(): void {
    this.isLeaving = true;
    this.host.input(() => this.#stop.abort());
  }

  #group(): Pick<Shards<string | number>, "run"> {
    return this.count === null ? this.#graft.shards("shards", this.listed) : this.#graft.shards("shards", this.count);
  }

  async #runTick(tick: TickGrant): Promise<void> {
    const { ticks, everyMs } = this.#workload;
    const { dueAt, fencingToken: token, triggered } = tick;
    const attempt = { dueMs: dueAt.getTime(), runner: this.name, token, triggered, isFinished: false };
    ticks.attempts.push(attempt);
    if (this.isBroken) throw new Error("the replica is broken");
    const end = this.#begin("the schedule", tick, `the tick ${attempt.dueMs}`);
    const { signal } = this.rng.chance(0.3) ? new AbortController() : tick;
    await this.#goWrong(0.05);
    await abortablePause(this.host.clock, everyMs * this.rng.between(0, this.#misbehaves(0.3) ? 2 : 0.1), signal);
    end();
    if (this.#misbehaves(0.15)) throw new Error("the tick has failed");
    attempt.isFinished = !signal.aborted;
  }

  /** Blocks the event loop, crashes the process or hangs, each with this chance. */
  async #goWrong(chance: number): Promise<void> {
    if (this.#misbehaves(chance)) return this.block(this.#workload.ttlMs * this.rng.between(0.5, 2));
    if (this.#misbehaves(chance)) return this.kill();
    if (this.#misbehaves(chance)) await new Promise(() => {});
  }

  async #runShard(grant: ShardGrant<string | number>): Promise<void> {
    const { ttlMs } = this.#workload;
    const { shard, signal, lost } = grant;
    if (this.isBroken) throw new Error("the replica is broken");
    const subject = typeof shard === "number" ? shardName(shard) : shard;
    const end = this.#begin(subject, grant, subject, this.count ?? undefined);
    await this.#goWrong(0.01);
    await abortablePause(this.host.clock, this.#misbehaves(0.2) ? ttlMs * this.rng.unit() : FOREVER_MS, signal);
    if (this.#misbehaves(0.3)) await abortablePause(this.host.clock, 2 * ttlMs * this.rng.unit(), lost);
    end();
    if (this.#misbehaves(0.3)) throw new Error("the shard has failed");
  }

  #begin(subject: string, grant: Grant, what: string, count?: number): () => void {
    const { environment, owners } = this.#workload;
    environment.trace.write(`${this.name} begins ${what} with token ${grant.fencingToken}`);
    const isValid = (): boolean => this.host.isAlive && remainingMsOf(grant) > 0;
    return owners.begin({ subject, replica: this.name, count, isValid });
  }

  #misbehaves(chance: number): boolean {
    return !this.#workload.isCalm && this.rng.chance(chance);
  }
}
