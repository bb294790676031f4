/**
 * One replica of a schedule: it decides when to be in the queue for the schedule's claim. Only the spread of the work rests on this.
 *
 * About a minute before a tick, each replica joins the queue after a random delay, so each is equally likely to be first. While the ticks
 * are closer together than that, the replicas stay in the queue and take turns. They draw their places again when another one has joined.
 * A replica whose run has failed joins after the others. One on probation takes the claim only if it is free when the tick is due:
 * if it died in the queue, it would hold the others up until its lease has ended.
 */
import { crc32 } from "node:zlib";
import { abortable, onAbort } from "../../calls/signals.ts";
import type { ClientClaim } from "../../claims/claim.ts";
import type { JobDeps, JobRun } from "../job.ts";
import { ScheduleTurn, type TurnDeps } from "../schedule-turn.ts";
import type { ScheduleWatch } from "../schedule-watch.ts";
import type { StepLimit } from "../step-limit.ts";
import { hasTimesOf, isCancelled, isRunning, newScheduleState, type ScheduleSettings, withTimesOf } from "./core.ts";
import type { ScheduleRecord } from "./record.ts";
import type { TickGrant } from "./run.ts";
import { type ScheduleState, SKEW_MS_MAX } from "./state.ts";
import type { WriteBatcher } from "./write-batcher.ts";

const FIRST_DRAW = -1;
const LEAD_MS = 70_000;
const DRAW_MS = 5000;
/** A draw for thousands of schedules takes longer. Otherwise their requests would pile up, and the fastest replica would win most. */
const DRAW_MS_PER_SCHEDULE = 3;
/** If a run is due already, a replica that stands back gives the others this long to begin it. */
const STAND_BACK_MS = 250;
/** A replica on probation that finds the claim taken tries again after this time. */
const TAKEN_PAUSE_MS = 1000;
const STAND_BACK_TICKS_MAX = 64;

export class ScheduleReplica implements TurnDeps {
  readonly deps: JobDeps;
  readonly settings: ScheduleSettings;
  readonly job: JobRun<TickGrant>;
  readonly record: ScheduleRecord;
  readonly sinceMs: number;
  readonly #watch: ScheduleWatch;
  /** This schedule's part of `jitterMs`, which is the same on every replica. */
  readonly #delayMs: number;
  /** The `joinedRevision` at which this replica drew its place, or null if it has none. */
  #drawnAt: number | null = null;
  #hasSetTimes = false;
  #lastToken = 0;
  #failures = 0;
  /** The first tick for which this replica competes again. Runs cannot be counted instead, because replicas of 0.4.0 number none. */
  #standsBackUntilMs = 0;

  constructor(deps: JobDeps, settings: ScheduleSettings, job: JobRun<TickGrant>, watch: ScheduleWatch) {
    this.deps = deps;
    this.settings = settings;
    this.job = job;
    this.record = watch.open(settings.name);
    this.#watch = watch;
    this.#delayMs = Math.floor((crc32(settings.name) / 2 ** 32) * (settings.jitterMs ?? 0));
    this.sinceMs = deps.wallMs();
  }

  get steps(): StepLimit {
    return this.#watch.steps;
  }

  get batcher(): WriteBatcher {
    return this.#watch.batcher;
  }

  get scheduleCount(): number {
    return this.#watch.size;
  }

  nowMs(): number {
    return this.deps.wallMs() - this.#delayMs;
  }

  async run(): Promise<void> {
    const { job, record } = this;
    const cancel = onAbort(this.#watch.ended, () => job.end());
    try {
      await abortable(this.#watch.ready, job.stop);
      for (;;) {
        const { joinedRevision } = this.#watch;
        await this.#untilTimeToQueue();
        // If a newcomer kept its first place while the others draw again, it would be first everywhere.
        this.#drawnAt = this.#drawnAt === null ? FIRST_DRAW : joinedRevision;
        await this.#takeTurn();
      }
    } catch (error) {
      this.#watch.ended.throwIfAborted();
      if (!job.stop.aborted) throw error;
    } finally {
      cancel();
      this.#watch.close(record);
    }
  }

  async #untilTimeToQueue(): Promise<void> {
    const { deps, job, record } = this;
    const { clock } = deps.context;
    const lot = deps.random();
    for (let queueAtMs = Number.POSITIVE_INFINITY; ; ) {
      job.stop.throwIfAborted();
      const { state } = record;
      if (state === null) {
        await job.persist(() => this.steps.run("other", job.stop, () => this.#create()), job.stop);
        continue;
      }
      const [nowMs, farMs, aheadMs] = [clock.nowMs(), this.#farMs(state), state.decidedMs - deps.wallMs()];
      if (aheadMs > SKEW_MS_MAX) job.log("warn", { aheadMs }, "a schedule is ahead of this replica's clock");
      if (farMs > 0) this.#drawnAt = null;
      const isDrawing = farMs <= 0 && !this.#isLastResort(state);
      queueAtMs = isDrawing ? Math.min(queueAtMs, nowMs + this.#drawnDelayMs(state, lot)) : Number.POSITIVE_INFINITY;
      const waitMs = isDrawing ? queueAtMs - nowMs : farMs > 0 ? farMs : this.#lastResortInMs(state);
      if (waitMs <= 0) return;
      await record.changed(waitMs, job.stop);
    }
  }

  async #create(): Promise<void> {
    const { deps, job, record, settings } = this;
    if (record.state !== null) return;
    const state = newScheduleState(settings, deps.wallMs());
    if (
      (await record.write({ state }, record.unchanged("state"), this.batcher.writerOf(null), job.stop)) === "conflict"
    )
      await record.read(job.stop);
  }

  async #acquire(mustLeave: () => boolean, ifAvailable: boolean): Promise<ClientClaim | null> {
    const { job, record } = this;
    const leave = new AbortController();
    const cancelLeave = record.when(mustLeave, () => leave.abort(null));
    const cancelStop = onAbort(job.stop, (reason) => leave.abort(reason));
    try {
      const claim = await job.acquire(record.keyOf("state"), leave.signal, ifAvailable);
      if (claim === null) await record.changed(TAKEN_PAUSE_MS, leave.signal);
      return claim;
    } finally {
      cancelLeave();
      cancelStop();
    }
  }

  async #takeTurn(): Promise<void> {
    const { record } = this;
    const first = record.state;
    if (first === null) return;
    // A tick that this replica has left to the others on purpose is not missed.
    const graceMs = this.#isLastResort(first) ? STAND_BACK_MS + SKEW_MS_MAX : 0;
    const { nextMs } = first;
    const mustLeave = (): boolean => {
      const { state } = record;
      return state === null || this.#farMs(state) > 0 || (state.nextMs !== nextMs && !this.#keepsPlace(state));
    };
    const claim = await this.#acquire(mustLeave, this.#isLastResort(first));
    if (claim === null) return;
    this.#lastToken = claim.token;
    const turn = new ScheduleTurn(this, claim, this.nowMs() - graceMs);
    const ending = await turn.take(mustLeave);
    if (ending?.type === "succeeded") [this.#failures, this.#standsBackUntilMs] = [0, 0];
    if (ending?.type === "failed" || ending?.type === "interrupted") this.#standBack(record.state?.nextMs ?? nextMs);
  }

  #standBack(fromMs: number): void {
    this.#standsBackUntilMs = fromMs;
    for (let ticks = Math.min(4 ** ++this.#failures, STAND_BACK_TICKS_MAX); ticks > 0; ticks--)
      this.#standsBackUntilMs = this.settings.timetable.after(this.#standsBackUntilMs);
  }

  dueInMs(state: ScheduleState): number {
    const { control } = this.record;
    const { timetable } = this.settings;
    this.#hasSetTimes ||= hasTimesOf(state, timetable);
    if (isRunning(state) || control.triggers.length > 0 || isCancelled(state, control)) return Number.NEGATIVE_INFINITY;
    if (control.paused) return Number.POSITIVE_INFINITY;
    // A replica that starts with other times stores them at once, so that the status shows them.
    if (!this.#hasSetTimes || control.resumedMs !== null || state.nextMs <= state.decidedMs)
      return Number.NEGATIVE_INFINITY;
    return Math.min(state.nextMs, withTimesOf(state, timetable, this.sinceMs).nextMs) - this.nowMs();
  }

  /** Returns for how long this replica has no reason to be in the queue. With a clock that is behind, it would only hold the others up. */
  #farMs(state: ScheduleState): number {
    const dueInMs = this.dueInMs(state);
    return dueInMs <= 0 ? 0 : Math.max(dueInMs - LEAD_MS, state.decidedMs - SKEW_MS_MAX - this.deps.wallMs());
  }

  #drawnDelayMs(state: ScheduleState, lot: number): number {
    if (this.#keepsPlace(state)) return 0;
    const drawMs = Math.min(this.dueInMs(state) / 2, Math.max(DRAW_MS, DRAW_MS_PER_SCHEDULE * this.scheduleCount));
    if (!this.#standsBack(state)) return Math.max(drawMs, 0) * lot;
    return drawMs > 0 ? drawMs * (1 + lot / 2) : STAND_BACK_MS;
  }

  #lastResortInMs(state: ScheduleState): number {
    const quietMs = this.deps.context.clock.nowMs() - this.record.changedAtMs;
    return isRunning(state) ? DRAW_MS - quietMs : Math.max(this.dueInMs(state), -quietMs) + STAND_BACK_MS;
  }

  #keepsPlace(state: ScheduleState): boolean {
    return this.#drawnAt === this.#watch.joinedRevision && !this.#standsBack(state) && !this.#isLastResort(state);
  }

  #standsBack({ nextMs }: ScheduleState): boolean {
    return nextMs < this.#standsBackUntilMs;
  }

  /** If the last run was left to this replica, there is no other to wait for. */
  #isLastResort({ lastRun }: ScheduleState): boolean {
    return this.#watch.isOnProbation && lastRun?.token !== this.#lastToken;
  }
}
