/**
 * One schedule in one client: it decides when to check the records. Only the spread and the punctuality of the runs rest on this.
 *
 * Whenever something falls due, all replicas draw the same order. The first one checks at once, and the others a
 * little later, when they usually find the run begun. A replica that is unproven, or that has failed at this schedule
 * (`last-place.ts`), checks last.
 */
import { CallbackScope } from "../../../platform/shared-timer.ts";
import type { Timer } from "../../../raft/ports/clock.ts";
import { type CheckOwner, type CheckResult, type CheckTurn, ScheduleCheck } from "./check.ts";
import { type Ending, jitterOf, patienceMsOf } from "./core.ts";
import type { Dispatched } from "./dispatcher.ts";
import type { ScheduleJob } from "./job.ts";
import { LastPlace } from "./last-place.ts";
import { SKEW_MS_MAX } from "./state.ts";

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
/** Every replica has had its turn after this many head starts. */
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
  /** Until when the previous check has left a due run to the others, if it has. */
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

  earliestStartMs(readyMs: number): number {
    return this.#lastPlace.mustAllowForSkew ? readyMs + SKEW_MS_MAX + HEAD_STARTS_OF_ALL * this.#headStartMs : readyMs;
  }

  async #performCheck(): Promise<void> {
    const { dispatcher, record } = this.job;
    const result = await this.#check.perform(this.#turn);
    this.#turn = { ...this.#turn, isFirst: false };
    this.#enter("waiting");
    dispatcher.starts.leave(this);
    // A run that waits for a place has had its turn. If it needed another when the place is free, it would lose the place.
    if (result.type === "noPlace") this.#turn = { ...this.#turn, wokenMs: this.job.deps.wallMs() };
    else dispatcher.runs.leave(this);
    if (result.type === "ran") this.#noteRun(result.ending);
    this.#leftToOthersUntilMs = result.type === "tooEarly" ? result.untilMs : null;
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
      case "tooEarly":
        return this.#yieldAgain(result.untilMs);
      case "taken":
        return this.#follow();
      case "noPlace":
        // A last start also stops waiting for other interrupted ticks when it becomes overdue.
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

  /** The replica checks again before `untilMs`, because a failure of another replica may end its wait. */
  #yieldAgain(untilMs: number): void {
    const waitMs = Math.min(untilMs - this.job.deps.wallMs(), HEAD_STARTS_OF_ALL * this.#headStartMs);
    this.#check.markStateStale();
    this.#turn = { ...this.#turn, hasYielded: true };
    this.#enter("yielding", waitMs, () => this.checkSoon());
  }

  /** The first replica has no delay. The others follow after one to two head starts, and the last ones after three to four. */
  #delayMs(event: number): number {
    const { peers } = this.job.dispatcher;
    if (this.job.isAlone) return 0;
    const position = peers.positionFor(this.job.settings.name, event);
    if (!peers.isProven || this.#lastPlace.applies) return (3 + position) * this.#headStartMs;
    return position === 0 ? 0 : (1 + position) * this.#headStartMs;
  }

  /** The timer runs on the monotonic clock, so the wall clock is read again when it fires. */
  #sleep(untilMs: number): void {
    const leftMs = untilMs - this.job.deps.wallMs();
    this.#sleepsUntilMs = untilMs;
    if (leftMs <= 0) this.#wake(untilMs, untilMs, { isDue: true });
    else this.#enter("sleeping", Math.ceil(leftMs), () => this.#sleep(untilMs));
  }

  /** The run usually ends before the next tick. If it does not, it is checked as often as its runner's lease may end. */
  #follow(latestMs = Number.POSITIVE_INFINITY): void {
    const nowMs = this.job.deps.wallMs();
    const tickMs = this.#tickAfterRun(nowMs);
    const pollMs = Math.min(nowMs + this.job.deps.context.ttlMs, latestMs);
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
