/**
 * One schedule in one client: it decides when to check the records. Only the spread and the punctuality of the runs rest on this.
 *
 * Whenever something falls due, all replicas draw the same order. The first one checks at once, and the others a
 * little later, when they usually find the run begun. A replica that is unproven, or that has failed at this schedule, checks last.
 */
import { CallbackScope } from "../../../platform/shared-timer.ts";
import type { Timer } from "../../../raft/ports/clock.ts";
import { ScheduleCheck } from "./check.ts";
import { type Ending, jitterOf } from "./core.ts";

/**
 * A replica is "waiting" for news or for a place among the runs, "sleeping" until something is due, "following" another replica's run,
 * "yielding" to those before it in the order, or "queued" for a place among the starts.
 */
type Phase = "waiting" | "sleeping" | "following" | "yielding" | "queued" | "checking";

/** The first replica has this long to store its start, or a tenth of the interval if that is less. */
const HEAD_START_MS_MAX = 200;
/** A replica that has failed goes last for this many intervals, unless it succeeds. */
const INTERVALS_AS_LAST = 64;

export class ScheduleReplica extends ScheduleCheck {
  /** The work runs in the asynchronous context of the call of `run`. */
  readonly #scope = new CallbackScope("graft-ts schedule");
  readonly #firstTickMs = this.job.settings.timetable.after(this.job.startedMs);
  readonly #intervalMs = this.job.settings.timetable.after(this.#firstTickMs) - this.#firstTickMs;
  #phase: Phase = "waiting";
  #timer: Timer | undefined;
  #sleepsUntilMs = 0;
  #goesLastUntilMs = 0;
  #isFirst = false;
  #checked: Promise<void> | undefined;

  /** Resolves when the job has stopped, and its work is drained. */
  serve(): Promise<void> {
    const { dispatcher } = this.job;
    dispatcher.add(this);
    return this.job.untilDrained(async () => {
      await this.#checked;
      this.#enter("waiting");
      for (const places of [dispatcher.starts, dispatcher.runs]) places.leave(this);
      dispatcher.remove(this);
    });
  }

  onNews(event: number): void {
    this.newsMs = this.job.deps.wallMs();
    this.unread.add("control");
    this.#wake(event);
    this.run?.onNews();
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
    const result = await this.check(this.#isFirst);
    this.#isFirst = false;
    this.#enter("waiting");
    dispatcher.starts.leave(this);
    if (result.type !== "noPlace") dispatcher.runs.leave(this);
    if (result.type === "ran") this.#noteRun(result.ending);
    if (this.unread.size > 0 || result.type === "outdated") this.#wake(record.revisions.state);
    else if (result.type === "ran") this.checkSoon();
    else if (result.type === "sleep") this.#sleep(result.untilMs);
    // A wait to run apart from other interrupted ticks also ends with time.
    else if (result.type === "taken" || (result.type === "noPlace" && result.kind === "last")) this.#follow();
    else this.unread.add("state");
    // A place may have become free while the check was ending.
    if (result.type === "noPlace" && dispatcher.runs.take(this, result.kind)) this.checkSoon();
  }

  #noteRun({ type }: Ending): void {
    const untilMs = this.job.deps.context.clock.nowMs() + INTERVALS_AS_LAST * this.#intervalMs;
    if (type !== "cancelled") this.#goesLastUntilMs = type === "succeeded" ? 0 : untilMs;
    this.wokenMs = this.job.deps.wallMs();
    this.hasYielded = false;
  }

  /** Checks the state after this replica's delay. */
  #wake(event: number, atMs = this.job.deps.wallMs(), isTick = false): void {
    this.unread.add("state");
    if (this.#phase === "yielding" || this.#phase === "queued" || this.#phase === "checking") return;
    this.wokenMs = atMs;
    const delayMs = this.#delayMs(event);
    this.hasYielded = delayMs > 0;
    this.#isFirst = isTick && delayMs === 0 && Number(this.job.record.state?.nextMs) <= atMs;
    if (delayMs === 0) this.checkSoon();
    else this.#enter("yielding", delayMs, () => this.checkSoon());
  }

  /** The others follow after one to two head starts, and the last ones after three to four. */
  #delayMs(event: number): number {
    const { peers, deps } = this.job.dispatcher;
    if (this.job.isAlone) return 0;
    const headStartMs = Math.min(HEAD_START_MS_MAX, this.#intervalMs / 10);
    const position = peers.positionFor(this.job.settings.name, event);
    if (!peers.isProven || deps.context.clock.nowMs() < this.#goesLastUntilMs) return (3 + position) * headStartMs;
    return position === 0 ? 0 : (1 + position) * headStartMs;
  }

  #sleep(untilMs: number): void {
    const leftMs = untilMs - this.job.deps.wallMs();
    this.#sleepsUntilMs = untilMs;
    if (leftMs <= 0) this.#wake(untilMs, untilMs, true);
    else this.#enter("sleeping", Math.ceil(leftMs), () => this.#sleep(untilMs));
  }

  /** The run usually ends before the next tick. If it does not, it is checked as often as its runner's lease may end. */
  #follow(): void {
    const { context, wallMs } = this.job.deps;
    const [nowMs, jitterMs] = [wallMs(), jitterOf(this.job.settings)];
    const seenMs = nowMs - (context.clock.nowMs() - this.job.record.changedAtMs);
    const begunMs = Math.min(this.job.record.state?.nextMs ?? 0, nowMs - jitterMs);
    const tickMs = this.job.settings.timetable.after(Math.max(begunMs, seenMs - jitterMs)) + jitterMs;
    const untilMs = tickMs > nowMs ? Math.min(tickMs, nowMs + context.ttlMs) : nowMs + context.ttlMs;
    this.#enter("following", untilMs - nowMs, () => this.#wake(untilMs, untilMs, untilMs === tickMs));
  }

  #enter(phase: Phase, waitMs = 0, afterWait?: () => void): void {
    const { clock } = this.job.deps.context;
    this.#phase = phase;
    this.#timer?.cancel();
    this.#timer = afterWait && clock.at(clock.nowMs() + waitMs, afterWait);
  }
}
