/**
 * One schedule in one client: it decides when to check the records. Only the spread and the punctuality of the runs rest on this.
 *
 * Whenever something falls due, all replicas draw the same order from the roster. The first one checks at once, and the others a
 * little later, when they usually find the run begun. A replica that is unproven, or that has failed at this schedule, checks last.
 */
import { CallbackScope } from "../../../platform/shared-timer.ts";
import type { Timer } from "../../../raft/ports/clock.ts";
import { onAbort } from "../../calls/signals.ts";
import type { JobRun } from "../job.ts";
import { type CheckDeps, type CheckResult, ScheduleCheck, type SharedParts } from "./check.ts";
import { jitterOf, type ScheduleSettings } from "./core.ts";
import { type KeyVersion, ScheduleRecord } from "./record.ts";
import type { TickGrant } from "./run.ts";

export interface Dispatch extends SharedParts {
  /** Calls `beginCheck` when the limit of starts allows it. */
  enqueue(replica: ScheduleReplica): void;
}

type Phase =
  /** Waits for the first controls, for the end of a pause, or for a place. */
  | { readonly name: "waiting" }
  | { readonly name: "sleeping"; readonly timer: Timer; readonly untilMs: number }
  /** Another replica has the claim. */
  | { readonly name: "following"; readonly timer: Timer }
  /** Lets the replicas go first that are before it in the order. */
  | { readonly name: "yielding"; readonly timer: Timer }
  | { readonly name: "queued"; mustRead: boolean }
  | { readonly name: "checking"; readonly check: ScheduleCheck; mustRepeat: boolean }
  | { readonly name: "stopped" };

/** The first replica has this long to store its start, or a tenth of the interval if that is less. */
const HEAD_START_MS_MAX = 200;
/** A replica that has failed goes last for this many intervals, unless it succeeds. */
const INTERVALS_AS_LAST = 64;

export class ScheduleReplica implements CheckDeps {
  readonly shared: Dispatch;
  readonly settings: ScheduleSettings;
  readonly job: JobRun<TickGrant>;
  readonly record: ScheduleRecord;
  readonly ended: Promise<void>;
  readonly startedMs: number;
  wokenMs: number;
  hasStoredTimes = false;
  /** The work runs in the asynchronous context of the call of `run`. */
  readonly #scope = new CallbackScope("graft-ts schedule");
  readonly #intervalMs: number;
  #phase: Phase = { name: "waiting" };
  #goesLastUntilMs = 0;
  #failure: { readonly error: unknown } | undefined;
  #settle: (() => void) | undefined;

  constructor(shared: Dispatch, settings: ScheduleSettings, job: JobRun<TickGrant>) {
    this.shared = shared;
    this.settings = settings;
    this.job = job;
    this.record = new ScheduleRecord(settings.name, shared.deps);
    this.startedMs = shared.deps.wallMs();
    this.wokenMs = this.startedMs;
    const firstMs = settings.timetable.after(this.startedMs);
    this.#intervalMs = settings.timetable.after(firstMs) - firstMs;
    this.ended = new Promise((resolve, reject) => {
      this.#settle = () => (this.#failure === undefined ? resolve() : reject(this.#failure.error));
    });
    onAbort(job.stop, () => this.#phase.name === "checking" || this.#stop());
  }

  /** Ends the call of `run` with `error`, once the work is drained. */
  fail(error: unknown): void {
    this.#failure ??= { error };
    this.job.end();
  }

  setControl(version: KeyVersion): void {
    this.record.set("control", version);
    this.wake(version.revision);
  }

  onDeparture(): void {
    if (this.#phase.name === "following") this.wake(this.record.revisionOf("state"));
  }

  onClockJump(): void {
    if (this.#phase.name === "sleeping") this.#sleep(this.#phase.untilMs);
  }

  /** Checks the records after this replica's delay. `event` is a number that all replicas have for the cause. */
  wake(event: number, atMs = this.shared.deps.wallMs()): void {
    const { name } = this.#phase;
    if (name === "yielding" || name === "stopped") return;
    if (name === "queued" || name === "checking") return this.checkSoon();
    this.wokenMs = atMs;
    const delayMs = this.#delayMs(event);
    if (delayMs === 0) this.checkSoon();
    else this.#enter({ name: "yielding", timer: this.#after(delayMs, () => this.checkSoon()) });
  }

  checkSoon(): void {
    const phase = this.#phase;
    if (phase.name === "checking") {
      phase.mustRepeat = true;
      phase.check.run?.onNews();
    } else if (phase.name === "queued") phase.mustRead = true;
    else this.#enqueue(true);
  }

  /** Returns false if the schedule has stopped in the queue. */
  beginCheck(): boolean {
    if (this.#phase.name !== "queued") return false;
    const { mustRead } = this.#phase;
    const phase = { name: "checking" as const, check: new ScheduleCheck(this), mustRepeat: false };
    this.#enter(phase);
    void this.#scope.runInAsyncScope(async () => {
      const result = await phase.check.perform(mustRead).catch((error: unknown) => this.fail(error));
      this.shared.endStart(this);
      if (!result || this.job.stop.aborted) return this.#stop();
      this.#enter({ name: "waiting" });
      if (result.type !== "noPlace") this.shared.places.leave(this);
      this.#goOn(result);
      if (phase.mustRepeat) this.wake(this.record.revisionOf("control"));
    });
    return true;
  }

  #goOn(result: CheckResult): void {
    if (result.type === "sleep") return this.#sleep(result.untilMs);
    if (result.type === "taken") return this.#follow();
    if (result.type === "outdated") return this.#enqueue(true);
    if (result.type !== "ran") return;
    const { context, wallMs } = this.shared.deps;
    const { ending, isHandedOver } = result;
    if (ending.type === "succeeded") this.#goesLastUntilMs = 0;
    else if (ending.type !== "cancelled")
      this.#goesLastUntilMs = context.clock.nowMs() + INTERVALS_AS_LAST * this.#intervalMs;
    this.wokenMs = wallMs();
    if (isHandedOver) this.wake(this.record.revisionOf("state"));
    else this.#enqueue(false);
  }

  /** The others follow after one to two head starts, and the last ones after three to four. */
  #delayMs(event: number): number {
    const { roster, deps } = this.shared;
    if (roster.isAlone) return 0;
    const headStartMs = Math.min(HEAD_START_MS_MAX, this.#intervalMs / 10);
    const position = roster.positionFor(`${this.settings.name} ${event}`);
    if (!roster.isProven || deps.context.clock.nowMs() < this.#goesLastUntilMs) return (3 + position) * headStartMs;
    return position === 0 ? 0 : (1 + position) * headStartMs;
  }

  #sleep(untilMs: number): void {
    const leftMs = untilMs - this.shared.deps.wallMs();
    if (leftMs <= 0) this.wake(untilMs, untilMs);
    else this.#enter({ name: "sleeping", untilMs, timer: this.#after(Math.ceil(leftMs), () => this.#sleep(untilMs)) });
  }

  /** The run usually ends before the next tick. If it does not, it is checked as often as its runner's lease may end. */
  #follow(): void {
    const { context, wallMs } = this.shared.deps;
    const [nowMs, jitterMs] = [wallMs(), jitterOf(this.settings)];
    const seenMs = nowMs - (context.clock.nowMs() - this.record.changedAtMs);
    const begunMs = Math.min(this.record.state?.nextMs ?? 0, nowMs - jitterMs);
    const tickMs = this.settings.timetable.after(Math.max(begunMs, seenMs - jitterMs)) + jitterMs;
    const untilMs = tickMs > nowMs ? Math.min(tickMs, nowMs + context.ttlMs) : nowMs + context.ttlMs;
    this.#enter({ name: "following", timer: this.#after(untilMs - nowMs, () => this.wake(untilMs, untilMs)) });
  }

  #enqueue(mustRead: boolean): void {
    this.#enter({ name: "queued", mustRead });
    this.shared.enqueue(this);
  }

  #stop(): void {
    this.#enter({ name: "stopped" });
    this.shared.places.leave(this);
    this.#settle?.();
  }

  #enter(phase: Phase): void {
    if ("timer" in this.#phase) this.#phase.timer.cancel();
    this.#phase = phase;
  }

  #after(waitMs: number, callback: () => void): Timer {
    const { clock } = this.shared.deps.context;
    return clock.at(clock.nowMs() + waitMs, callback);
  }
}
