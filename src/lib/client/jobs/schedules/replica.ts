/**
 * Runs one schedule in one client, and decides when to check its records. This timing affects only how punctual the
 * runs are and how they spread over the replicas. No safety rule depends on it.
 *
 * Whenever something falls due, all replicas compute the same random order. The first replica checks at once. The
 * others check a little later, and usually find that the run has begun. A replica checks last if it is not yet proven
 * (`roster.ts`), or has recently failed at this schedule (`last-place.ts`).
 */

import type { Timer } from "../../../platform/clock.ts";
import { CallbackScope } from "../../../platform/shared-timer.ts";
import { type CheckOwner, type CheckResult, type CheckTurn, ScheduleCheck } from "./check.ts";
import { type Ending, jitterOf, patienceMsOf } from "./core.ts";
import type { Dispatched } from "./dispatcher.ts";
import type { ScheduleJob } from "./job.ts";
import { LastPlace } from "./last-place.ts";
import { SKEW_MS_MAX } from "./state.ts";

type Phase =
  /** The replica has no timer set. It waits for a notification, or for a slot in the dispatcher's `runs`. */
  | "waiting"
  /** The replica waits until a tick or a retry is due. */
  | "sleeping"
  /** The replica waits for the end of another replica's run, or for a slot for a last start. */
  | "following"
  /** Something is due, and the replica gives those before it in the order time to begin the run. */
  | "yielding"
  /** The replica's turn has come, and it waits for a slot in the dispatcher's `starts`. */
  | "queued"
  /** The replica checks the records, and makes a run if one is due. */
  | "checking";

/**
 * The head start is the time that the first replica has to store its start before the next one checks. It is a tenth of
 * the schedule's interval, but no more than this.
 */
const HEAD_START_MS_MAX = 200;
/** After this many head starts, even the last replica has checked. */
const HEAD_STARTS_OF_ALL = 4;

export class ScheduleReplica implements Dispatched, CheckOwner {
  readonly job: ScheduleJob;
  readonly #check: ScheduleCheck;
  /** The work runs in the asynchronous context of the call of `run`. */
  readonly #scope = new CallbackScope("graft-ts schedule");
  readonly #lastPlace: LastPlace;
  readonly #headStartMs: number;
  #phase: Phase = "waiting";
  #timer: Timer | undefined;
  #turn: CheckTurn = { wokenMs: 0, hasYielded: false, isFirst: false };
  #sleepsUntilMs = 0;
  /**
   * If the previous check returned "tooEarly", the time until which it left the run to the other replicas. Otherwise
   * null.
   */
  #leftToOthersUntilMs: number | null = null;
  #checked: Promise<void> | undefined;

  constructor(job: ScheduleJob) {
    const { timetable } = job.settings;
    const firstTickMs = timetable.after(job.startedMs);
    const intervalMs = timetable.after(firstTickMs) - firstTickMs;
    this.job = job;
    this.#check = new ScheduleCheck(job, this);
    this.#lastPlace = new LastPlace(job, intervalMs);
    this.#headStartMs = Math.min(HEAD_START_MS_MAX, intervalMs / 10);
  }

  get patienceMs(): number {
    const { timetable } = this.job.settings;
    return patienceMsOf(timetable, this.job.record.state?.nextMs ?? timetable.after(this.job.startedMs));
  }

  /** Resolves when the job has stopped, and its work is drained. */
  serve(): Promise<void> {
    const { dispatcher } = this.job;
    dispatcher.add(this);
    return this.job.untilDrained(async () => {
      await this.#checked;
      this.#enter("waiting");
      dispatcher.leaveSlots(this);
      dispatcher.remove(this);
    });
  }

  onNews(event: number): void {
    this.#check.onNews();
    this.#wake(event);
  }

  onDeparture(): void {
    if (this.#phase === "following") this.#wake(this.job.record.revisions.state);
  }

  onClockJump(): void {
    if (this.#phase === "sleeping") this.#sleep(this.#sleepsUntilMs);
  }

  checkSoon(): void {
    if (this.#phase === "checking" || this.job.stop.aborted) return;
    if (!this.job.dispatcher.starts.take(this)) return this.#enter("queued");
    this.#enter("checking");
    this.#checked = this.#scope.runInAsyncScope(() => this.#performCheck()).catch(this.job.fail);
  }

  earliestStartMs(readyMs: number): number {
    return this.#lastPlace.mustAllowForSkew ? readyMs + SKEW_MS_MAX + HEAD_STARTS_OF_ALL * this.#headStartMs : readyMs;
  }

  async #performCheck(): Promise<void> {
    const { dispatcher, record } = this.job;
    const result = await this.#check.perform(this.#turn);
    this.#turn = { ...this.#turn, isFirst: false };
    this.#enter("waiting");
    dispatcher.starts.leave(this);
    // Extend the current turn while the run waits for a slot. If the replica had to wait for a new turn when the slot
    // becomes free, it would lose the slot again.
    if (result.type === "noSlot") this.#turn = { ...this.#turn, wokenMs: this.job.deps.wallMs() };
    else dispatcher.runs.leave(this);
    if (result.type === "ran") this.#noteRun(result.ending);
    this.#leftToOthersUntilMs = result.type === "tooEarly" ? result.untilMs : null;
    if (this.#check.hasStaleKeys) this.#wake(record.revisions.state);
    else this.#continueAfter(result);
    // A slot may have become free while the check was ending.
    if (result.type === "noSlot" && dispatcher.runs.take(this, result.kind)) this.checkSoon();
  }

  #continueAfter(result: CheckResult): void {
    switch (result.type) {
      case "outdated":
        return this.#wake(this.job.record.revisions.state);
      case "ran":
        return this.checkSoon();
      case "sleep":
        return this.#sleep(result.untilMs);
      case "tooEarly":
        return this.#yieldAgain(result.untilMs);
      case "taken":
        return this.#follow();
      case "noSlot":
        // A last start needs a timer, because it stops waiting for other interrupted ticks when it becomes overdue.
        return result.kind === "last" ? this.#follow(result.overdueMs) : this.#check.markStateStale();
      case "paused":
        return this.#check.markStateStale();
    }
  }

  #noteRun(ending: Ending): void {
    const startedMs = this.job.record.state?.lastRun?.startedMs ?? 0;
    if (this.#leftToOthersUntilMs !== null && startedMs >= this.#leftToOthersUntilMs) this.#lastPlace.noteVainWait();
    this.#lastPlace.noteRun(ending);
    this.#turn = { wokenMs: this.job.deps.wallMs(), hasYielded: false, isFirst: false };
  }

  /**
   * Begins a turn, unless one has begun already: the replica waits for the delay that its position in the order gives
   * it, and then checks. `event` identifies the cause and determines the order, so it must be the same on all replicas.
   * `isDue` is true if the cause is that a tick or a retry has fallen due.
   */
  #wake(event: number, wokenMs = this.job.deps.wallMs(), { isDue = false } = {}): void {
    this.#check.markStateStale();
    if (this.#phase === "yielding" || this.#phase === "queued" || this.#phase === "checking") return;
    const delayMs = this.#delayMs(event);
    const isTickDue = isDue && Number(this.job.record.state?.nextMs) <= wokenMs;
    this.#turn = { wokenMs, hasYielded: delayMs > 0, isFirst: isTickDue && delayMs === 0 };
    if (delayMs === 0) this.checkSoon();
    else this.#enter("yielding", delayMs, () => this.checkSoon());
  }

  /**
   * Waits for the other replicas until `untilMs`, but checks in between, because a failure of one of them may end the
   * wait.
   */
  #yieldAgain(untilMs: number): void {
    const waitMs = Math.min(untilMs - this.job.deps.wallMs(), HEAD_STARTS_OF_ALL * this.#headStartMs);
    this.#check.markStateStale();
    this.#turn = { ...this.#turn, hasYielded: true };
    this.#enter("yielding", waitMs, () => this.checkSoon());
  }

  /**
   * Returns how long this replica waits before it checks. A replica without peers does not wait. One that is unproven
   * or in last place waits for three to four head starts. Of the rest, the first does not wait, and the others wait for
   * one to two head starts.
   */
  #delayMs(event: number): number {
    const { peers } = this.job.dispatcher;
    if (this.job.isAlone) return 0;
    const position = peers.positionFor(this.job.settings.name, event);
    if (!peers.isProven || this.#lastPlace.applies) return (3 + position) * this.#headStartMs;
    return position === 0 ? 0 : (1 + position) * this.#headStartMs;
  }

  /**
   * Sleeps until `untilMs` on the wall clock. The timer uses the monotonic clock, so the time is checked again when it
   * fires.
   */
  #sleep(untilMs: number): void {
    const leftMs = untilMs - this.job.deps.wallMs();
    this.#sleepsUntilMs = untilMs;
    if (leftMs <= 0) this.#wake(untilMs, untilMs, { isDue: true });
    else this.#enter("sleeping", Math.ceil(leftMs), () => this.#sleep(untilMs));
  }

  /**
   * Waits while another replica runs a tick, or while a last start has no slot. The replica wakes at the earliest of
   * three times:
   * - the next tick, because a run usually ends before then;
   * - after `ttlMs`, when the lease of a dead runner may have ended;
   * - `latestMs`.
   */
  #follow(latestMs = Number.POSITIVE_INFINITY): void {
    const nowMs = this.job.deps.wallMs();
    const tickMs = this.#tickAfterRun(nowMs);
    const pollMs = Math.min(nowMs + this.job.deps.context.ttlMs, latestMs);
    const untilMs = tickMs > nowMs ? Math.min(tickMs, pollMs) : pollMs;
    this.#enter("following", untilMs - nowMs, () => this.#wake(untilMs, untilMs, { isDue: untilMs === tickMs }));
  }

  /** Returns the due time, with jitter, of the first tick after the run that this replica last saw. */
  #tickAfterRun(nowMs: number): number {
    const { deps, record, settings } = this.job;
    const jitterMs = jitterOf(settings);
    const seenMs = nowMs - (deps.context.clock.nowMs() - record.changedAtMs);
    const begunMs = Math.min(record.state?.nextMs ?? 0, nowMs - jitterMs);
    return settings.timetable.after(Math.max(begunMs, seenMs - jitterMs)) + jitterMs;
  }

  #enter(phase: Phase, waitMs = 0, afterWait?: () => void): void {
    const { clock } = this.job.deps.context;
    this.#phase = phase;
    this.#timer?.cancel();
    this.#timer = afterWait && clock.at(clock.nowMs() + waitMs, afterWait);
  }
}
