/**
 * One run of a schedule's work: it calls the work, watches over it, and records how it has ended.
 *
 * Invariants:
 * - Work that may have stopped early for its signal is never recorded as a success.
 * - The end is recorded only while the state is still that of the start. It has no fence, so that it outlasts an outage or a blocked
 *   event loop in which the lease lapses. Otherwise the tick would run again.
 */
import { GraftError } from "../../../errors.ts";
import { workFailure } from "../../../platform/running-jobs.ts";
import type { Timer } from "../../../raft/ports/clock.ts";
import { abortable, unlessAborted } from "../../calls/signals.ts";
import type { ClientClaim } from "../../claims/claim.ts";
import { type Grant, type RunningWork, withSignal } from "../../claims/work.ts";
import type { JobDeps, JobRun } from "../job.ts";
import { errorText } from "../records.ts";
import { CANCELLED, type Ending, ended, jitterOf, OUTAGE, type ScheduleSettings, SHUT_DOWN } from "./core.ts";
import type { Dispatcher } from "./dispatcher.ts";
import { ScheduleRecord } from "./record.ts";
import { reportChange } from "./reports.ts";
import { type ScheduleState, SKEW_MS_MAX, type StoredRun } from "./state.ts";

/**
 * What the work of a schedule receives. Its `signal` aborts when the claim is gone, when the work throws, and at `timeoutMs`, `cancel`
 * and `remove`, but not at a shutdown.
 */
export interface TickGrant extends Grant {
  /** The time of the tick. It is the same in every attempt, so it can serve as an idempotency key. */
  readonly dueAt: Date;
  /** 1, plus the number of times that the work has thrown for this tick. */
  readonly attempt: number;
  /** True if `trigger` asked for the run. */
  readonly triggered: boolean;
}

/** Work throws this to leave its tick to the next run, as a shutdown does. A message is recorded as the cause. */
export class TickInterrupted extends Error {}

export interface RunDeps {
  readonly dispatcher: Dispatcher;
  readonly settings: ScheduleSettings;
  readonly job: JobRun<TickGrant>;
  readonly record: ScheduleRecord;
}

export class TickRun {
  readonly #replica: RunDeps;
  readonly #deps: JobDeps;
  readonly #claim: ClientClaim;
  readonly #state: ScheduleState;
  readonly #run: StoredRun;
  readonly #revision: number;
  readonly #startedMs: number;
  readonly #timers = new Set<Timer>();
  #work: RunningWork<unknown> | undefined;
  #tick: TickGrant | undefined;
  /** The first cause of the end counts. */
  #ending: Ending | undefined;
  #recorded: Promise<void> | undefined;

  constructor(replica: RunDeps, claim: ClientClaim, state: ScheduleState, run: StoredRun) {
    this.#replica = replica;
    this.#deps = replica.dispatcher.deps;
    this.#claim = claim;
    this.#state = state;
    this.#run = run;
    this.#revision = replica.record.revisions.state;
    this.#startedMs = this.#deps.context.clock.nowMs();
  }

  async perform(): Promise<Ending> {
    const { job } = this.#replica;
    const { stop, drainMs } = job;
    const options = { stop, drainMs, letFinish: true };
    this.#work = this.#deps.runner.start(this.#claim, (grant) => this.#workAndRecord(grant), options);
    this.#watchOver();
    await Promise.race([this.#work.result, this.#work.drained]).finally(() => {
      for (const timer of this.#timers) timer.cancel();
    });
    if (this.#recorded === undefined) job.gaveUpWork(this.#values);
    this.#ending ??= SHUT_DOWN;
    this.#recorded ??= this.#record(this.#ending);
    await unlessAborted(abortable(this.#recorded, stop), stop);
    return this.#ending;
  }

  /** Reads the records, and begins a drain if the run is no longer wanted. After a failed read, the next poll tries again. */
  onNews(): void {
    const latest = new ScheduleRecord(this.#replica.settings.name, this.#deps);
    const { token, lost } = this.#claim;
    const cancel = (reason: string): void => this.#halt(CANCELLED, new DOMException(reason, "AbortError"));
    const haltIfUnwanted = (): void => {
      if (latest.control.cancel === token) cancel(CANCELLED.error);
      else if (lost.aborted && latest.revisions.state !== this.#revision) this.#halt(OUTAGE, this.#claim.loss);
      else if (latest.state?.lastRun?.token !== token) cancel("the schedule was removed, or the run was taken over");
    };
    if (this.#ending === undefined) latest.read().then(haltIfUnwanted, () => undefined);
  }

  get #values(): Pick<TickGrant, "dueAt" | "attempt"> {
    return { dueAt: new Date(this.#run.dueMs), attempt: this.#run.attempt };
  }

  async #workAndRecord(grant: Grant): Promise<void> {
    const { job, settings } = this.#replica;
    const { work } = job;
    const tick = Object.assign(grant, this.#values, {
      name: settings.name,
      triggered: this.#run.trigger !== undefined,
    });
    this.#tick = tick;
    // Work that throws at once is handled only when `#work` is set.
    const call = async (): Promise<unknown> => await work(tick);
    try {
      await call();
      const mayBeIncomplete = this.#claim.lost.aborted && this.#work?.mayKnowOfLoss !== false;
      this.#ending ??= mayBeIncomplete ? this.#interruption() : { type: "succeeded", error: null };
    } catch (error) {
      this.#ending ??= this.#endingBy(error);
      this.#work?.signal.abort(() => workFailure(error));
    }
    job.warnIfBlocked(this.#claim, this.#startedMs, this.#values);
    this.#recorded ??= this.#record(this.#ending);
    await this.#recorded;
  }

  #endingBy(error: unknown): Ending {
    if (error instanceof TickInterrupted && error.message !== "") return { ...SHUT_DOWN, error: errorText(error) };
    if (this.#claim.lost.aborted) return this.#interruption();
    if (error instanceof TickInterrupted) return SHUT_DOWN;
    const { stop, onError } = this.#replica.job;
    if (!stop.aborted) return this.#failure(error);
    if (onError !== undefined) this.#failure(error);
    return { ...SHUT_DOWN, error: errorText(new Error(SHUT_DOWN.error, { cause: error })) };
  }

  #failure(error: unknown): Ending {
    // The signal of the work is about to abort, which must not stop `onError` from sending an alert.
    const tick = this.#tick && withSignal(this.#tick, new AbortController().signal);
    if (tick !== undefined) this.#replica.job.workFailed(error, tick, this.#values);
    return { type: "failed", error: errorText(error) };
  }

  #interruption(): Ending {
    if (this.#replica.job.stop.aborted) return SHUT_DOWN;
    if (this.#deps.context.outageAtMs > this.#startedMs) return OUTAGE;
    return { type: "interrupted", error: errorText(new Error("the run was interrupted", { cause: this.#claim.loss })) };
  }

  #watchOver(): void {
    const { settings } = this.#replica;
    const { timeoutMs, timetable } = settings;
    const nowMs = this.#deps.wallMs() - jitterOf(settings);
    if (timeoutMs !== undefined) this.#at(this.#startedMs + timeoutMs, () => this.#timeOut(timeoutMs));
    this.#warnAfter(Math.max(timetable.after(nowMs) - nowMs, SKEW_MS_MAX));
    this.#poll();
  }

  /** Nobody announces that a run was taken over, or that its key was deleted by other means than `remove`. */
  #poll(): void {
    const { clock, ttlMs } = this.#deps.context;
    this.#at(clock.nowMs() + ttlMs, () => {
      this.onNews();
      this.#poll();
    });
  }

  #timeOut(timeoutMs: number): void {
    const reason = `the run has exceeded its time limit of ${timeoutMs} ms`;
    const error = new GraftError("TIMED_OUT", reason, { reason, timeoutMs });
    this.#halt(this.#failure(error), error);
  }

  #halt(ending: Ending, reason: unknown): void {
    if (this.#ending !== undefined) return;
    this.#ending = ending;
    this.#work?.signal.abort(() => reason);
    const { stop, drainMs } = this.#replica.job;
    if (!stop.aborted) this.#work?.limitDrain(drainMs);
  }

  #warnAfter(runningMs: number): void {
    this.#at(this.#startedMs + runningMs, () => {
      const values = { ...this.#values, runningMs: Math.round(runningMs) };
      this.#replica.job.log("warn", values, "a run is holding up later ticks of its schedule; timeoutMs would end it");
      this.#warnAfter(2 * runningMs);
    });
  }

  /** Calls `action` at a time on the monotonic clock, unless the run has ended by then. */
  #at(atMs: number, action: () => void): void {
    const timer = this.#deps.context.clock.at(atMs, () => {
      this.#timers.delete(timer);
      if (this.#ending === undefined) action();
    });
    this.#timers.add(timer);
  }

  /** At a shutdown the first try is sent in this turn of the event loop, so that it precedes the release of the claim. */
  #record(ending: Ending): Promise<void> {
    const { dispatcher, job, record, settings } = this.#replica;
    const { deps, batcher, hasRoom } = dispatcher;
    const moment = { endedMs: deps.wallMs(), random: deps.random() };
    const asAtStart = { key: record.keys.state, revision: this.#revision };
    const onFull = (): void => job.log("warn", {}, "the store is full, so a run is left out of the history");
    const write = async (): Promise<void> => {
      for (;;) {
        const change = ended({ state: this.#state, control: record.control }, settings, ending, moment);
        const expect = [asAtStart, ...(change.control ? record.unchanged("control") : [])];
        const kv = job.stop.aborted ? deps.kv : batcher.writerOf(null);
        if (await record.write(change, expect, { kv, hasRoom, onFull }))
          return reportChange(job, settings.timetable, this.#state, change.state ?? this.#state);
        await record.read();
        // An operator's request has come between only if the state is still the same.
        if (record.revisions.state !== this.#revision) return;
      }
    };
    return job.persist(write, deps.context.closed);
  }
}
