/**
 * One run of a schedule: calls the work, stops it at its time limit or when it is cancelled, and records how it has
 * ended.
 *
 * Invariants:
 * - Work that may have returned early because its signal aborted is never recorded as a success.
 * - The end is recorded only if the stored state is still the one that the start wrote. The write of the end is not
 *   fenced by the claim, so it succeeds even if the lease has lapsed in an outage or while the event loop was blocked.
 *   With a fence, the finished tick would run again.
 * - When the work throws, its signal aborts before the claim ends. If possible, the failure is recorded before that
 *   abort, because the abort can end the process: a promise that the work has left behind may reject unhandled. An
 *   unrecorded failure would then look like a crash, and the tick would be repeated.
 */
import { GraftError } from "../../../errors.ts";
import type { Timer } from "../../../platform/clock.ts";
import { workFailure } from "../../../platform/running-jobs.ts";
import { abortable, unlessAborted } from "../../../platform/signals.ts";
import { isInstanceOf } from "../../../thrown-value.ts";
import type { ClientClaim } from "../../claims/claim.ts";
import { performTask } from "../../claims/lazy-result.ts";
import { type Grant, type RunningWork, withSignal } from "../../claims/work.ts";
import { errorText } from "../../monitor/log-text.ts";
import { CANCELLED, type Ending, jitterOf, OUTAGE, SHUT_DOWN } from "./core.ts";
import type { ScheduleJob, TickGrant } from "./job.ts";
import { ScheduleRecord } from "./record.ts";
import { type ScheduleState, SKEW_MS_MAX, type StoredRun } from "./state.ts";

/**
 * Work throws this to have its tick run again, as after a shutdown. A non-empty message is recorded as the run's error.
 */
export class TickInterrupted extends Error {}

/** After the work has thrown, the abort of its signal waits at most this long for the failure to be recorded. */
const RECORD_WAIT_MS_MAX = 1000;

export class TickRun {
  readonly #job: ScheduleJob;
  readonly #claim: ClientClaim;
  readonly #state: ScheduleState;
  readonly #values: Pick<TickGrant, "dueAt" | "attempt">;
  readonly #revision: number;
  readonly #startedMs: number;
  readonly #timers = new Set<Timer>();
  #work: RunningWork<unknown> | undefined;
  #tick: TickGrant | undefined;
  /**
   * How the run has ended. If there are several causes, such as a time limit and then an error, the first one counts.
   */
  #ending: Ending | undefined;
  #recorded: Promise<void> | undefined;
  #hasThrown = false;

  constructor(job: ScheduleJob, claim: ClientClaim, state: ScheduleState, run: StoredRun) {
    this.#job = job;
    this.#claim = claim;
    this.#state = state;
    this.#values = { dueAt: new Date(run.dueMs), attempt: run.attempt };
    this.#revision = job.record.revisions.state;
    this.#startedMs = job.deps.context.clock.nowMs();
  }

  async perform(): Promise<Ending> {
    const { deps, stop, draining, drainMs } = this.#job;
    const options = { stop: draining, drainMs, interruptedBy: deps.context.closing };
    this.#work = deps.runner.start(this.#claim, (grant) => this.#call(grant), options);
    this.#watchOver();
    await Promise.race([this.#work.result, this.#work.drained]).finally(() => {
      for (const timer of this.#timers) timer.cancel();
    });
    // Only a shutdown ends the drain of a run that has no ending. Otherwise `#call` itself has failed, and its error
    // must stop the job. Recorded as a shutdown, the run would be repeated without counting towards `maxStarts`.
    if (this.#ending === undefined && !stop.aborted) await this.#work.result;
    if (this.#recorded === undefined) this.#job.gaveUpWork(this.#values);
    this.#ending ??= SHUT_DOWN;
    this.#recorded ??= this.#record(this.#ending);
    await unlessAborted(abortable(this.#recorded, stop), stop);
    return this.#ending;
  }

  /**
   * Reads the records, and stops the work if the run was cancelled, removed or taken over. A failed read is ignored,
   * because the next poll tries again.
   */
  onNews(): void {
    const latest = new ScheduleRecord(this.#job.settings.name, this.#job.deps);
    const { token, lost } = this.#claim;
    const cancel = (reason: string): void => this.#halt(CANCELLED, new DOMException(reason, "AbortError"));
    const haltIfUnwanted = (): void => {
      if (latest.control.cancel === token) cancel(CANCELLED.error);
      else if (lost.aborted && latest.revisions.state !== this.#revision) this.#halt(OUTAGE, this.#claim.loss);
      else if (latest.state?.lastRun?.token !== token) cancel("the schedule was removed, or the run was taken over");
    };
    if (this.#mayBeAtWork) latest.read().then(haltIfUnwanted, () => undefined);
  }

  /**
   * Whether the work may be running and has not been told to stop. This stays true after the work has thrown, until its
   * signal aborts, because the work may have left tasks running.
   */
  get #mayBeAtWork(): boolean {
    return this.#ending === undefined || (this.#hasThrown && this.#work?.signal.aborted === false);
  }

  async #call(grant: Grant): Promise<void> {
    const { deps, work, settings, stop, onError } = this.#job;
    const triggered = this.#state.lastRun?.trigger !== undefined;
    const dueAt = new Date(this.#values.dueAt); // A copy, because the work may change it.
    const tick = Object.assign(grant, this.#values, { name: settings.name, triggered, dueAt });
    this.#tick = tick;
    let abortIfThrown = (): void => {};
    try {
      // This turns a synchronous throw into a rejection, so the `catch` below runs only after `#work` is set.
      await performTask(work, tick);
      // Work that has blocked the event loop may have lost its claim. If it has never used `signal`, `lost` or `kv`, it
      // cannot have stopped early because of that loss, so its tick is complete.
      const mayKnowOfLoss = this.#claim.lost.aborted && this.#work?.mayKnowOfLoss !== false;
      const mayBeIncomplete = mayKnowOfLoss || this.#work?.isInterrupted;
      this.#ending ??= mayBeIncomplete ? this.#interruption() : { type: "succeeded", error: null };
    } catch (error) {
      if (this.#work?.signal.aborted || (stop.aborted && !onError)) this.#job.workDropped(error, tick);
      this.#ending ??= this.#endingBy(error);
      this.#hasThrown = true;
      abortIfThrown = () => this.#work?.signal.abort(() => workFailure(`the schedule "${settings.name}"`, error));
      if (this.#mayBeAtWork) this.#at(deps.context.clock.nowMs() + RECORD_WAIT_MS_MAX, abortIfThrown);
    }
    this.#job.warnIfBlocked(this.#claim, this.#startedMs, this.#values);
    this.#recorded ??= this.#record(this.#ending);
    await this.#recorded.finally(abortIfThrown);
  }

  #endingBy(error: unknown): Ending {
    const asksForRepeat = isInstanceOf(error, TickInterrupted);
    if (asksForRepeat && error.message !== "") return { ...SHUT_DOWN, error: errorText(error) };
    if (this.#claim.lost.aborted) return this.#interruption();
    if (asksForRepeat) return SHUT_DOWN;
    const { stop, onError } = this.#job;
    if (!stop.aborted) return this.#failure(error);
    // An error that follows an interruption is its effect, and must not raise an alert at each deployment.
    if (onError !== undefined && !this.#work?.isInterrupted) this.#failure(error);
    return { ...SHUT_DOWN, error: errorText(new Error(SHUT_DOWN.error, { cause: error })) };
  }

  #failure(error: unknown): Ending {
    // Give `onError` a fresh signal. The work's own signal is about to abort, which must not stop `onError` from
    // sending an alert.
    const tick = this.#tick && withSignal(this.#tick, new AbortController().signal);
    if (tick !== undefined) this.#job.workFailed(error, tick, this.#values);
    return { type: "failed", error: errorText(error) };
  }

  #interruption(): Ending {
    if (this.#job.stop.aborted) return SHUT_DOWN;
    if (this.#job.deps.context.outageAtMs > this.#startedMs) return OUTAGE;
    return { type: "interrupted", error: errorText(new Error("the run was interrupted", { cause: this.#claim.loss })) };
  }

  #watchOver(): void {
    const { timeoutMs, timetable } = this.#job.settings;
    const nowMs = this.#job.deps.wallMs() - jitterOf(this.#job.settings);
    if (timeoutMs !== undefined) this.#at(this.#startedMs + timeoutMs, () => this.#timeOut(timeoutMs));
    this.#warnAfter(Math.max(timetable.after(nowMs) - nowMs, SKEW_MS_MAX));
    this.#poll();
  }

  /**
   * Reads the records every `ttlMs`. No notification comes when another replica takes the run over, or when the state
   * is deleted without `remove`.
   */
  #poll(): void {
    const { clock, ttlMs } = this.#job.deps.context;
    this.#at(clock.nowMs() + ttlMs, () => {
      this.onNews();
      this.#poll();
    });
  }

  #timeOut(timeoutMs: number): void {
    const reason = `the run has exceeded its time limit of ${timeoutMs} ms`;
    const error = new GraftError("TIMED_OUT", reason, { reason, timeoutMs });
    this.#halt(this.#ending ?? this.#failure(error), error);
  }

  /**
   * Aborts the work's signal, and gives the work `drainMs` to return. Work that has already thrown needs no drain, and
   * its failure remains the run's ending.
   */
  #halt(ending: Ending, reason: unknown): void {
    if (!this.#mayBeAtWork) return;
    this.#ending ??= ending;
    if (this.#hasThrown) this.#work?.signal.abort(() => reason);
    else this.#work?.askToStop(reason);
  }

  #warnAfter(runningMs: number): void {
    this.#at(this.#startedMs + runningMs, () => {
      const values = { ...this.#values, runningMs: Math.round(runningMs) };
      this.#job.log("warn", values, "a run is holding up later ticks of its schedule; timeoutMs would end it");
      this.#warnAfter(2 * runningMs);
    });
  }

  /** Calls `action` at a time on the monotonic clock, unless the work has returned or was told to stop by then. */
  #at(atMs: number, action: () => void): void {
    const timer = this.#job.deps.context.clock.at(atMs, () => {
      this.#timers.delete(timer);
      if (this.#mayBeAtWork) action();
    });
    this.#timers.add(timer);
  }

  /**
   * Stores the end of the run, and repeats the write through outages. At a shutdown the first try bypasses the batcher,
   * so that it is sent in this turn of the event loop, before the release of the claim.
   */
  #record(ending: Ending): Promise<void> {
    const job = this.#job;
    const endedMs = this.#job.deps.wallMs();
    const { deps, dispatcher, record } = job;
    const asAtStart = { key: record.keys.state, revision: this.#revision };
    const onFull = (): void => job.log("warn", {}, "the store is full, so a run is left out of the history");
    const write = async (): Promise<void> => {
      // After a conflict, try again only if the state is unchanged. The conflict then came from an operator's change of
      // the control.
      for (; record.revisions.state === this.#revision; await record.read()) {
        const change = job.ended(this.#state, ending, endedMs);
        const expect = [asAtStart, ...(change.control ? record.unchanged("control") : [])];
        const kv = job.stop.aborted ? deps.kv : dispatcher.batcher.writerOf(null);
        if (await job.store(change, expect, { kv, onFull })) return;
      }
    };
    return job.persist(write, deps.context.closed);
  }
}
