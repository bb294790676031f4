/**
 * One turn of a replica at a schedule: it holds the schedule's claim, brings the state up to date, waits for the next tick or trigger,
 * and begins one run.
 *
 * Invariant: a run begins by a write that expects both keys to be unchanged. It therefore follows neither a late completion of the same
 * tick nor a pause.
 */
import { abortablePause } from "../calls/signals.ts";
import type { ClientClaim } from "../claims/claim.ts";
import { pauseMsAfter } from "./job.ts";
import {
  begun,
  CANCELLED,
  type Ending,
  ended,
  hasTimesOf,
  isCancelled,
  isRunning,
  isTickOf,
  MISSED_TICKS_KEPT,
  OUTAGE,
  SHUT_DOWN,
  unfinishedRun,
  withTimesOf,
} from "./schedules/core.ts";
import type { RecordChange } from "./schedules/record.ts";
import { type RunDeps, reportInterruption, TickRun } from "./schedules/run.ts";
import type { ScheduleControl, ScheduleState, StoredRun } from "./schedules/state.ts";

export interface TurnDeps extends RunDeps {
  /** When the replica started. */
  readonly sinceMs: number;
  /** How many schedules its client runs. */
  readonly scheduleCount: number;
  /** Returns the time until a holder of the claim has something to do, which is minus infinity if that does not depend on a clock. */
  dueInMs(state: ScheduleState): number;
}

/** The news of a run that began as the cluster failed can arrive this long after the outage. */
const LATE_NEWS_MS = 5000;

/** Runs that were interrupted together begin again apart. Otherwise one that crashes its process would use up the starts of all. */
const SPREAD_MS_PER_SCHEDULE = 50;
const SPREAD_MS_MAX = 10_000;

const RUNNER_GONE: Ending = {
  type: "interrupted",
  error: "the run was interrupted: its runner died, was cut off, or blocked its event loop for longer than ttlMs",
};

export class ScheduleTurn {
  readonly #replica: TurnDeps;
  readonly #claim: ClientClaim;
  /** A tick from this time on is not missed, because this replica has waited for it. */
  readonly #beganMs: number;
  /** No step is taken before this time on the monotonic clock. */
  #notBeforeMs = Number.NEGATIVE_INFINITY;

  constructor(replica: TurnDeps, claim: ClientClaim, beganMs: number) {
    this.#replica = replica;
    this.#claim = claim;
    this.#beganMs = beganMs;
  }

  /** Releases the claim at its end. Returns how the run has ended, or null if the turn had none. */
  async take(mustLeave: () => boolean): Promise<Ending | null> {
    const { record, job, steps } = this.#replica;
    this.#claim.lost.forwardTo({ abort: () => record.notify() });
    try {
      if (this.#shouldRead) await steps.run("other", job.stop, () => this.#readIfDue());
      for (let { state } = record; state !== null; { state } = record) {
        if (state.lastRun?.token === this.#claim.token && isRunning(state))
          return await this.#run(state, state.lastRun);
        if (this.#isOver || mustLeave()) break;
        const waitMs = this.#waitMs(state);
        await (waitMs > 0 ? record.changed(waitMs, job.stop) : steps.run("start", job.stop, () => this.#step()));
      }
    } catch (error) {
      if (!this.#isOver) throw error;
    } finally {
      await steps.run("other", job.stop, () => this.#claim.release());
    }
    return null;
  }

  #waitMs(state: ScheduleState): number {
    const { settings, deps } = this.#replica;
    const dueInMs = hasTimesOf(state, settings.timetable) ? this.#replica.dueInMs(state) : 0;
    return Math.max(dueInMs, this.#notBeforeMs - deps.context.clock.nowMs());
  }

  get #isDue(): boolean {
    const { state } = this.#replica.record;
    return state !== null && this.#waitMs(state) <= 0;
  }

  /**
   * A grant can overtake the watch, so what seems due may be done already. A write finds that out too, but spoils its batch. A schedule
   * that is catching up takes that risk if the client's other schedules are idle, because each round trip saved lets it gain on its ticks.
   */
  get #shouldRead(): boolean {
    const { record, steps } = this.#replica;
    const { state } = record;
    const isCatchingUp = state !== null && !isRunning(state) && state.nextMs <= state.decidedMs;
    return this.#isDue && !(isCatchingUp && steps.isIdle);
  }

  async #readIfDue(): Promise<void> {
    const { record, job } = this.#replica;
    if (this.#isDue) await job.persist(() => record.read(job.stop), job.stop);
  }

  get #isOver(): boolean {
    return this.#replica.job.stop.aborted || this.#claim.lost.aborted;
  }

  async #run(state: ScheduleState, run: StoredRun): Promise<Ending | null> {
    const { settings, deps, job } = this.#replica;
    if (this.#isOver) return this.#withdraw(state);
    const ending = await new TickRun(this.#replica, this.#claim, state, run).perform();
    if (ending.type === "failed" && run.attempt <= settings.retries)
      await abortablePause(deps.context.clock, pauseMsAfter(run.attempt), job.stop);
    return ending;
  }

  async #step(): Promise<void> {
    const { state, control } = this.#replica.record;
    if (state === null || this.#isOver) return;
    await (isRunning(state) || isCancelled(state, control)
      ? this.#endEarlierRun(state, control)
      : this.#advance(state, control));
  }

  async #endEarlierRun(state: ScheduleState, control: ScheduleControl): Promise<void> {
    const { record, settings, deps, job } = this.#replica;
    const wasOutage = deps.context.outageAtMs > record.changedAtMs - LATE_NEWS_MS;
    const ending = isCancelled(state, control) ? CANCELLED : wasOutage ? OUTAGE : RUNNER_GONE;
    const change = ended(state, control, settings, ending, deps.wallMs());
    if (!(await this.#writer()(change))) return;
    reportInterruption(job, change);
    const spreadMs = Math.min(SPREAD_MS_PER_SCHEDULE * (this.#replica.scheduleCount - 1), SPREAD_MS_MAX);
    if (ending === RUNNER_GONE) this.#notBeforeMs = deps.context.clock.nowMs() + spreadMs * deps.random();
  }

  /** Stores what has become due. */
  async #advance(stored: ScheduleState, control: ScheduleControl): Promise<void> {
    const { settings, deps, sinceMs } = this.#replica;
    const { timetable, jitterMs, timeoutMs } = settings;
    const write = this.#writer();
    const timed = withTimesOf(stored, timetable, sinceMs);
    // A tick that had begun before a pause is finished first.
    const isResuming = control.resumedMs !== null && !control.paused && unfinishedRun(timed, control) === null;
    const resumed = isResuming ? await this.#skipped(timed, Math.min(control.resumedMs, deps.wallMs()), 0) : timed;
    const isHeld = control.paused || (control.resumedMs !== null && !isResuming);
    const decided = isHeld ? resumed : await this.#caughtUp(resumed);
    const startedMs = deps.wallMs();
    const started = begun(decided, control, {
      startedMs,
      followingMs: timetable.after(startedMs),
      runner: deps.clientName,
      token: this.#claim.token,
    });
    const state = { ...(started ?? decided), jitterMs, timeoutMs };
    try {
      if (await write({ state, control: isResuming ? { ...control, resumedMs: null } : undefined }))
        this.#report(stored, timed, resumed, state);
    } catch (error) {
      if (started !== null) this.#withdraw(state);
      throw error;
    }
  }

  /** Decides which of the ticks that have become due will run. */
  async #caughtUp(state: ScheduleState): Promise<ScheduleState> {
    const { nextMs, decidedMs } = state;
    const nowMs = this.#replica.nowMs();
    if (nextMs <= decidedMs || nextMs > nowMs) return state;
    if (nextMs >= this.#beganMs) return { ...state, decidedMs: nextMs };
    return await this.#skipped(
      state,
      Math.min(nowMs, this.#beganMs),
      MISSED_TICKS_KEPT[this.#replica.settings.catchUp],
    );
  }

  /** Skips the ticks up to `untilMs`, except for the last `keep` of them. */
  async #skipped(state: ScheduleState, untilMs: number, keep: number): Promise<ScheduleState> {
    const { settings, deps } = this.#replica;
    const { nextMs, decidedMs } = state;
    if (nextMs > untilMs) return state;
    const { count, last } = await settings.timetable.between(nextMs, untilMs, keep, deps.context.clock);
    const kept = count < keep ? [nextMs, ...last] : last;
    const skipped = state.skipped + 1 + count - kept.length;
    return {
      ...state,
      nextMs: kept[0] ?? settings.timetable.after(untilMs),
      decidedMs: Math.max(decidedMs, untilMs),
      skipped,
    };
  }

  #report(stored: ScheduleState, timed: ScheduleState, resumed: ScheduleState, state: ScheduleState): void {
    const { job, settings } = this.#replica;
    const [skipped, nextAt] = [state.skipped - resumed.skipped, new Date(timed.nextMs)];
    if (skipped > 0) job.log("warn", { skipped }, "a schedule has skipped ticks that it had missed");
    if (state.decidedMs > resumed.decidedMs && settings.timetable.after(state.nextMs) <= state.decidedMs)
      job.log(
        "warn",
        { behindMs: state.decidedMs - state.nextMs },
        "a schedule is behind, and runs the ticks that it has missed",
      );
    if (timed !== stored)
      job.log(
        "warn",
        { from: stored.times, to: timed.times, replacedAt: new Date(stored.nextMs), nextAt },
        "the times of a schedule have changed",
      );
    else if (!isTickOf(settings.timetable, stored.nextMs))
      job.log(
        "warn",
        { nextAt },
        "a stored tick does not fit this replica's times; the replicas may differ in their time zone data",
      );
  }

  /** Takes back a start that may have been stored, but whose work was never called. It would otherwise count as a crash. */
  #withdraw(state: ScheduleState): null {
    const { record, settings, deps, job } = this.#replica;
    const change = ended(state, record.control, settings, job.stop.aborted ? SHUT_DOWN : OUTAGE, deps.wallMs());
    record.write(change, [{ key: record.keyOf("state"), value: record.textOf(state) }], deps.kv).catch(() => undefined);
    return null;
  }

  /** Returns a function that makes a change if the record is still as it is known now. Otherwise that reads the record, and returns false. */
  #writer(): (change: RecordChange) => Promise<boolean> {
    const { record, batcher, job } = this.#replica;
    const expect = record.unchanged("state", "control");
    return (change) =>
      job.persist(async () => {
        const isDone = (await record.write(change, expect, batcher.writerOf(this.#claim), job.stop)) !== "conflict";
        if (!isDone) await record.read(job.stop);
        return isDone;
      }, job.stop);
  }
}
