/**
 * A check of a schedule reads the state, and performs the steps of `core.ts` until it must wait or has made one run. It takes the claim
 * only to begin a run or to end an interrupted one.
 *
 * Invariant: a run begins by a fenced write that expects both keys to be unchanged. It therefore follows neither a late completion of
 * the same tick nor a pause.
 */
import type { ClientClaim } from "../../claims/claim.ts";
import * as core from "./core.ts";
import type { ScheduleJob } from "./job.ts";
import type { RecordPart } from "./record.ts";
import { TickRun } from "./run.ts";
import { RUNS_KEPT, type ScheduleState, SKEW_MS_MAX, type StoredRun } from "./state.ts";
import { hasTimesOf } from "./ticks.ts";

type CheckResult =
  | { readonly type: "sleep"; readonly untilMs: number }
  | { readonly type: "ran"; readonly ending: core.Ending }
  | { readonly type: "noPlace"; readonly kind: core.StartKind }
  /** "taken": another replica has the claim. "outdated": the check must be repeated. */
  | { readonly type: "paused" | "taken" | "outdated" };

export abstract class ScheduleCheck {
  readonly job: ScheduleJob;
  /** The keys that may have changed since they were read. */
  protected readonly unread = new Set<RecordPart>();
  /** The replica has let the others go first for what was due by this time. */
  protected wokenMs = 0;
  protected hasYielded = false;
  /** When the watch last reported a change, such as a removal. */
  protected newsMs = 0;
  protected run: TickRun | undefined;
  /** A replica stores its times once, so that the status shows them. After that, replicas with different times leave them alone. */
  #hasStoredTimes = false;
  #claim: ClientClaim | null = null;
  #released: Promise<void> | undefined;

  constructor(job: ScheduleJob) {
    this.job = job;
  }

  abstract checkSoon(): void;

  /** A replica that is first for a tick asks for the claim while it reads, which saves a round trip. */
  protected async check(isFirst: boolean): Promise<CheckResult> {
    const read = this.#read(...this.unread);
    read.catch(() => undefined);
    this.unread.clear();
    try {
      if (isFirst && this.job.dispatcher.runs.take(this)) await this.#takeClaim(true);
      await read;
      for (;;) {
        const result = await this.#step();
        if (result !== null) return result;
      }
    } catch (error) {
      if (this.#isOver) return { type: "outdated" };
      throw error;
    } finally {
      // Commands keep their order, so only a read of the holder must wait for the release.
      this.#released = this.#claim?.release() ?? this.#released;
      [this.#claim, this.run] = [null, undefined];
      if (this.job.stop.aborted) await this.#released;
    }
  }

  get #isOver(): boolean {
    return this.job.stop.aborted || this.#claim?.lost.aborted === true;
  }

  /** Returns null if another step follows. */
  async #step(): Promise<CheckResult | null> {
    const { deps, record, settings, startedMs, isAlone } = this.job;
    const [{ state, control }, nowMs] = [record, deps.wallMs()];
    // If the key was deleted unannounced while this replica slept, the tick that has woken it counts.
    const newSinceMs = Math.min(nowMs, Math.max(this.newsMs, this.wokenMs - core.jitterOf(settings) - 1));
    if (state === null) return await this.#write({ state: core.newScheduleState(settings, newSinceMs) });
    this.#hasStoredTimes ||= hasTimesOf(state, settings.timetable);
    const connectedMs = Math.floor(nowMs - deps.context.lease().validForMs);
    const seenMs = Math.floor(nowMs - (deps.context.clock.nowMs() - record.changedAtMs));
    const view = { nowMs, startedMs, connectedMs, seenMs, decidesAtOnce: isAlone || !this.#hasStoredTimes };
    const step = core.nextStep({ state, control }, settings, view);
    if (step.type === "update") return await this.#write(step.change, step.missed);
    if (step.type === "start") return await this.#begin(step, nowMs);
    if (step.type === "running") return await this.#handleRunning(state, step.run);
    const aheadMs = state.decidedMs - nowMs;
    if (aheadMs > SKEW_MS_MAX) this.job.log("warn", { aheadMs }, "a schedule is ahead of this replica's clock");
    return step;
  }

  async #begin(step: core.StartStep, nowMs: number): Promise<CheckResult | null> {
    const { deps, dispatcher, record, settings } = this.job;
    const { state, kind, missed, readyMs } = step;
    if (this.#claim === null && this.wokenMs < readyMs && readyMs <= nowMs) return { type: "sleep", untilMs: readyMs };
    // A tick that must wait for a place is stored as owed, so that no later replica takes it for missed.
    if (!dispatcher.runs.take(this, kind))
      return state === record.state ? { type: "noPlace", kind } : await this.#write({ state }, missed);
    if (this.#claim === null) return await this.#acquire(false);
    if (this.#isOver) return { type: "outdated" };
    const begun = core.begun(step, settings, { runner: deps.clientName, startedMs: nowMs, token: this.#claim.token });
    return await this.#write({ state: begun }, missed).catch((error: unknown) => {
      this.#withdraw(begun);
      throw error;
    });
  }

  async #handleRunning(state: ScheduleState, run: StoredRun): Promise<CheckResult | null> {
    const { deps, record } = this.job;
    if (this.#claim === null) return await this.#acquire(true);
    if (run.token === this.#claim.token) return await this.#perform(this.#claim, state, run);
    // A run that began as the cluster failed may have been seen only after the outage.
    const cause = deps.context.outageAtMs > record.changedAtMs - deps.context.ttlMs ? core.OUTAGE : core.RUNNER_GONE;
    return await this.#write(this.job.ended(state, run.token === record.control.cancel ? core.CANCELLED : cause));
  }

  async #perform(claim: ClientClaim, state: ScheduleState, run: StoredRun): Promise<CheckResult> {
    const { deps, dispatcher, record, settings } = this.job;
    await dispatcher.pace();
    dispatcher.starts.leave(this);
    if (this.#isOver || claim.remainingMs === 0) return this.#withdraw(state);
    this.run = new TickRun(this.job, claim, state, run);
    if (this.unread.size > 0) this.run.onNews();
    const ending = await this.run.perform();
    // If more is due now, the other replicas do not know that. Only short runs that succeed follow each other on one replica.
    const latest = record.state ?? state;
    const { nextMs } = latest;
    const isFinal = core.lastRunOf(latest)?.type === "final";
    const mayFollow = ending.type === "succeeded" && deps.wallMs() - run.startedMs < nextMs - run.dueMs;
    const isTickDue = nextMs + core.jitterOf(settings) <= deps.wallMs();
    if ((!isFinal || (isTickDue && !mayFollow)) && !this.job.isAlone) {
      void Promise.all([claim.release(), record.announce()]);
      this.unread.add("state");
    }
    return { type: "ran", ending };
  }

  /** A refused request costs a log entry, so a claim that may be held is read first. Returns null if the check can go on. */
  async #acquire(isRunning: boolean): Promise<CheckResult | null> {
    const { dispatcher, record, stop } = this.job;
    const revision = record.revisions.state;
    const hasTrigger = record.control.triggers.length > 0;
    const mayBeHeld = isRunning || hasTrigger || this.hasYielded;
    if (mayBeHeld) await this.#released;
    const holder = mayBeHeld ? await this.#persist(() => record.readHolder(stop)) : null;
    if (holder !== null) {
      // A replica of 0.4.0 knows no triggers, and never leaves the claim free, so a trigger queues behind it.
      if (holder.value.length > 0 || !hasTrigger) return { type: "taken" };
      for (const places of [dispatcher.starts, dispatcher.runs]) places.leave(this);
    } else if (isRunning) await this.#read("state");
    if (record.revisions.state !== revision) return null;
    await this.#takeClaim(holder === null);
    return this.#claim === null ? { type: "taken" } : null;
  }

  async #takeClaim(ifAvailable: boolean): Promise<void> {
    const { dispatcher, record, stop } = this.job;
    const quotaRead = record.state?.kept === RUNS_KEPT ? null : dispatcher.readQuota();
    this.#claim = await this.job.acquire(record.keys.state, stop, ifAvailable);
    if (this.#claim !== null) await quotaRead;
  }

  /** Makes a change if the records are still as they are known now, and otherwise reads them. */
  async #write(change: core.RecordChange, skipped = 0): Promise<null> {
    const { dispatcher, record, stop: signal } = this.job;
    const [expect, kv] = [record.unchanged("state", "control"), dispatcher.batcher.writerOf(this.#claim)];
    const isDone = await this.#persist(() => this.job.store(change, expect, { kv, signal }));
    if (!isDone) await this.#read("state", "control");
    else if (skipped > 0) this.job.log("warn", { skipped }, "a schedule has skipped ticks that it had missed");
    return null;
  }

  /** Takes back a start that may have been stored, but whose work was never called. It would otherwise count as a crash. */
  #withdraw(state: ScheduleState): CheckResult {
    const { dispatcher, record, stop } = this.job;
    const isKnown = record.state === state;
    const expect = isKnown ? record.unchanged("state") : [{ key: record.keys.state, value: record.textOf(state) }];
    const change = this.job.ended(state, stop.aborted ? core.SHUT_DOWN : core.OUTAGE);
    record.write(change, expect, { hasRoom: dispatcher.hasRoom }).catch(() => undefined);
    return { type: "outdated" };
  }

  #read(...parts: RecordPart[]): Promise<void> {
    return this.#persist(() => this.job.record.read(this.job.stop, parts));
  }

  /** A schedule that waits for a limit, as a new one does in a full store, must not hold the others up. */
  #persist<T>(call: () => Promise<T>): Promise<T> {
    return this.job.persist(call, this.job.stop, () => this.job.dispatcher.starts.leave(this));
  }
}
