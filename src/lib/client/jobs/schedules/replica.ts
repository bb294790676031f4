/**
 * One schedule in one client: it decides when to check the records. Only the spread and the punctuality of the runs rest on this.
 *
 * Whenever something falls due, all replicas draw the same order. The first one checks at once, and the others a
 * little later, when they usually find the run begun. A replica that is unproven, or that has failed at this schedule, checks last.
 */
import { CallbackScope } from "../../../platform/shared-timer.ts";
import type { Timer } from "../../../raft/ports/clock.ts";
import { type CheckResult, type CheckTurn, ScheduleCheck } from "./check.ts";
import { type Ending, jitterOf } from "./core.ts";
import type { Dispatched } from "./dispatcher.ts";
import type { ScheduleJob } from "./job.ts";
import type { PlaceOwner } from "./run-places.ts";

type Phase =
  /** It waits, without a timer, for news or for a place among the runs. */
  | "waiting"
  /** It waits until something is due. */
  | "sleeping"
  /** It waits for the end of another replica's run. */
  | "following"
  /** Something is due, and it leaves time for the replicas before it in the order. */
  | "yielding"
  /** Its turn has come, and it waits for a place among the starts. */
  | "queued"
  /** It checks the records, which may include a run. */
  | "checking";

/** The first replica has this long to store its start, or a tenth of the interval if that is less. */
const HEAD_START_MS_MAX = 200;
/** A replica that has failed goes last for this many intervals, unless it succeeds. */
const INTERVALS_AS_LAST = 64;

export class ScheduleReplica implements Dispatched, PlaceOwner {
  readonly job: ScheduleJob;
  readonly #check: ScheduleCheck;
  /** The work runs in the asynchronous context of the call of `run`. */
  readonly #scope = new CallbackScope("graft-ts schedule");
  readonly #intervalMs: number;
  #phase: Phase = "waiting";
  #timer: Timer | undefined;
  #turn: CheckTurn = { wokenMs: 0, hasYielded: false, isFirst: false };
  #sleepsUntilMs = 0;
  #goesLastUntilMs = 0;
  #checked: Promise<void> | undefined;

  constructor(job: ScheduleJob) {
    const { timetable } = job.settings;
    const firstTickMs = timetable.after(job.startedMs);
    this.job = job;
    this.#check = new ScheduleCheck(job, this);
    this.#intervalMs = timetable.after(firstTickMs) - firstTickMs;
  }

  /** Resolves when the job has stopped, and its work is drained. */
  serve(): Promise<void> {
    const { dispatcher } = this.job;
    dispatcher.add(this);
    return this.job.untilDrained(async () => {
      await this.#checked;
      this.#enter("waiting");
      dispatcher.leavePlaces(this);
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

  async #performCheck(): Promise<void> {
    const { dispatcher, record } = this.job;
    const result = await this.#check.perform(this.#turn);
    this.#turn = { ...this.#turn, isFirst: false };
    this.#enter("waiting");
    dispatcher.starts.leave(this);
    if (result.type !== "noPlace") dispatcher.runs.leave(this);
    if (result.type === "ran") this.#noteRun(result.ending);
    if (this.#check.hasStaleKeys) this.#wake(record.revisions.state);
    else this.#continueAfter(result);
    // A place may have become free while the check was ending.
    if (result.type === "noPlace" && dispatcher.runs.take(this, result.kind)) this.checkSoon();
  }

  #continueAfter(result: CheckResult): void {
    switch (result.type) {
      case "outdated":
        return this.#wake(this.job.record.revisions.state);
      case "ran":
        return this.checkSoon();
      case "sleep":
        return this.#sleep(result.untilMs);
      case "taken":
        return this.#follow();
      case "noPlace":
        // A wait to run apart from other interrupted ticks also ends with time.
        return result.kind === "last" ? this.#follow() : this.#check.markStateStale();
      case "paused":
        return this.#check.markStateStale();
    }
  }

  #noteRun({ type }: Ending): void {
    const untilMs = this.job.deps.context.clock.nowMs() + INTERVALS_AS_LAST * this.#intervalMs;
    if (type !== "cancelled") this.#goesLastUntilMs = type === "succeeded" ? 0 : untilMs;
    this.#turn = { wokenMs: this.job.deps.wallMs(), hasYielded: false, isFirst: false };
  }

  /**
   * Begins a turn, unless one has begun already. The replica checks the state after its delay in the order for `event`, which is a number
   * that all replicas have for the cause. `isDue` says that the cause is the time of a tick or of a retry.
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

  /** The first replica has no delay. The others follow after one to two head starts, and the last ones after three to four. */
  #delayMs(event: number): number {
    const { peers, deps } = this.job.dispatcher;
    if (this.job.isAlone) return 0;
    const headStartMs = Math.min(HEAD_START_MS_MAX, this.#intervalMs / 10);
    const position = peers.positionFor(this.job.settings.name, event);
    if (!peers.isProven || deps.context.clock.nowMs() < this.#goesLastUntilMs) return (3 + position) * headStartMs;
    return position === 0 ? 0 : (1 + position) * headStartMs;
  }

  /** The timer runs on the monotonic clock, so the wall clock is read again when it fires. */
  #sleep(untilMs: number): void {
    const leftMs = untilMs - this.job.deps.wallMs();
    this.#sleepsUntilMs = untilMs;
    if (leftMs <= 0) this.#wake(untilMs, untilMs, { isDue: true });
    else this.#enter("sleeping", Math.ceil(leftMs), () => this.#sleep(untilMs));
  }

  /** The run usually ends before the next tick. If it does not, it is checked as often as its runner's lease may end. */
  #follow(): void {
    const nowMs = this.job.deps.wallMs();
    const tickMs = this.#tickAfterRun(nowMs);
    const pollMs = nowMs + this.job.deps.context.ttlMs;
    const untilMs = tickMs > nowMs ? Math.min(tickMs, pollMs) : pollMs;
    this.#enter("following", untilMs - nowMs, () => this.#wake(untilMs, untilMs, { isDue: untilMs === tickMs }));
  }

  /** Returns when the first tick falls due after the run that this replica has seen. */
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
