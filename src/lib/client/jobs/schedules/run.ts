/**
 * One run of a schedule's work: it calls the work, watches over it, and records how it has ended.
 *
 * Invariants:
 * - Work that may have stopped early for its signal is never recorded as a success.
 * - The end is recorded only while the state is still that of the start. It has no fence, so that it outlasts an outage or a blocked
 *   event loop in which the lease lapses. Otherwise the tick would run again.
 */
import { GraftError } from "../../../errors.ts";
import type { Timer } from "../../../raft/ports/clock.ts";
import { abortable, unlessAborted } from "../../calls/signals.ts";
import type { ClientClaim } from "../../claims/claim.ts";
import type { Grant, RunningWork } from "../../claims/work.ts";
import type { JobDeps, JobRun } from "../job.ts";
import { errorText } from "../records.ts";
import type { StepLimit } from "../step-limit.ts";
import { CANCELLED, type Ending, ended, OUTAGE, type ScheduleSettings, SHUT_DOWN } from "./core.ts";
import type { RecordChange, ScheduleRecord } from "./record.ts";
import type { ScheduleState, StoredRun } from "./state.ts";
import type { WriteBatcher } from "./write-batcher.ts";

/** What the work of a schedule receives. Its `signal` aborts when the claim is gone, at `timeoutMs` and at `cancel`, but not at a shutdown. */
export interface TickGrant extends Grant {
  /** The time of the tick. It is the same in every attempt, so it can serve as an idempotency key. */
  readonly dueAt: Date;
  /** 1, plus the number of times that the work has thrown for this tick. */
  readonly attempt: number;
  /** True if `trigger` asked for the run. */
  readonly triggered: boolean;
}

/** Work throws this to leave its tick to the next turn, as a shutdown does. */
export class TickInterrupted extends Error {}

export interface RunDeps {
  readonly deps: JobDeps;
  readonly settings: ScheduleSettings;
  readonly job: JobRun<TickGrant>;
  readonly record: ScheduleRecord;
  readonly steps: StepLimit;
  readonly batcher: WriteBatcher;
  /** Returns the time by which ticks are due: the wall clock, less the jitter. */
  nowMs(): number;
}

/** A shorter run causes no warning, even if it outlasts a tick. */
const LONG_RUN_MS_MIN = 1000;

export function reportInterruption(job: JobRun<TickGrant>, { state }: RecordChange): void {
  if (!state?.lastRun?.isInterrupted) return;
  const { dueMs, runner, interruptions, error: reason, isFinal } = state.lastRun;
  const values = { dueAt: new Date(dueMs), runner, interruptions, reason };
  if (isFinal) job.log("error", values, "a tick has failed, because it was interrupted as often as maxStarts allows");
  else job.log("warn", values, "a run was interrupted, and its tick will run again");
}

export class TickRun {
  readonly #replica: RunDeps;
  readonly #claim: ClientClaim;
  readonly #state: ScheduleState;
  readonly #run: StoredRun;
  readonly #revision: number;
  readonly #startedMs: number;
  #work: RunningWork<unknown> | undefined;
  #tick: TickGrant | undefined;
  #warningTimer: Timer | undefined;
  /** The first cause of the end counts. */
  #ending: Ending | undefined;
  #recorded: Promise<void> | undefined;

  constructor(replica: RunDeps, claim: ClientClaim, state: ScheduleState, run: StoredRun) {
    this.#replica = replica;
    this.#claim = claim;
    this.#state = state;
    this.#run = run;
    this.#revision = replica.record.revisionOf("state");
    this.#startedMs = replica.deps.context.clock.nowMs();
  }

  async perform(): Promise<Ending> {
    const { deps, job } = this.#replica;
    const { stop, drainMs } = job;
    const work = deps.runner.start(this.#claim, (grant) => this.#workAndRecord(grant), {
      stop,
      drainMs,
      letFinish: true,
    });
    this.#work = work;
    await Promise.race([work.result, work.drained]).finally(this.#watchOver());
    if (this.#recorded === undefined) job.gaveUpWork(this.#values);
    this.#ending ??= SHUT_DOWN;
    this.#recorded ??= this.#record(this.#ending);
    await unlessAborted(abortable(this.#recorded, stop), stop);
    return this.#ending;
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
    try {
      await work(tick);
      const mayBeIncomplete = this.#claim.lost.aborted && this.#work?.mayKnowOfLoss !== false;
      this.#ending ??= mayBeIncomplete ? this.#interruption() : { type: "succeeded", error: null };
    } catch (error) {
      if (this.#claim.lost.aborted) this.#ending ??= this.#interruption();
      else this.#ending ??= error instanceof TickInterrupted ? SHUT_DOWN : this.#failure(error);
    }
    job.warnIfBlocked(this.#claim, this.#startedMs, this.#values);
    this.#recorded ??= this.#record(this.#ending);
    await this.#recorded;
  }

  #failure(error: unknown): Ending {
    if (this.#tick !== undefined) this.#replica.job.workFailed(error, this.#tick, this.#values);
    return { type: "failed", error: errorText(error) };
  }

  #interruption(): Ending {
    if (this.#replica.deps.context.outageAtMs > this.#startedMs) return OUTAGE;
    return { type: "interrupted", error: errorText(new Error("the run was interrupted", { cause: this.#claim.loss })) };
  }

  /** Begins a drain at the time limit or a cancellation, or when another replica has gone on. Returns what stops this. */
  #watchOver(): () => void {
    const { deps, record, settings } = this.#replica;
    const { timeoutMs, timetable } = settings;
    const { token, lost } = this.#claim;
    const isTakenOver = (): boolean => lost.aborted && record.state?.lastRun?.token !== token;
    const timer =
      timeoutMs === undefined
        ? null
        : deps.context.clock.at(this.#startedMs + timeoutMs, () => this.#timeOut(timeoutMs));
    const cancels = [
      record.when(
        () => record.control.cancel === token,
        () => this.#halt(CANCELLED, new DOMException(CANCELLED.error, "AbortError")),
      ),
      record.when(isTakenOver, () => this.#halt(this.#interruption(), this.#claim.loss)),
    ];
    // The cancellation may have arrived before the answer to the start.
    record.notify();
    const nowMs = this.#replica.nowMs();
    this.#warnAfter(Math.max(timetable.after(nowMs) - nowMs, LONG_RUN_MS_MIN));
    return () => {
      for (const cancel of cancels) cancel();
      timer?.cancel();
      this.#warningTimer?.cancel();
    };
  }

  #timeOut(timeoutMs: number): void {
    const reason = `the run has exceeded its time limit of ${timeoutMs} ms`;
    const error = new GraftError("TIMED_OUT", reason, { reason, timeoutMs });
    if (this.#ending === undefined) this.#halt(this.#failure(error), error);
  }

  #halt(ending: Ending, reason: unknown): void {
    if (this.#ending !== undefined) return;
    this.#ending = ending;
    this.#work?.signal.abort(() => reason);
    const { stop, drainMs } = this.#replica.job;
    if (!stop.aborted) this.#work?.limitDrain(drainMs);
  }

  #warnAfter(runningMs: number): void {
    const { deps, job } = this.#replica;
    this.#warningTimer = deps.context.clock.at(this.#startedMs + runningMs, () => {
      if (this.#ending !== undefined) return;
      const values = { ...this.#values, runningMs: Math.round(runningMs) };
      job.log("warn", values, "a run is holding up later ticks of its schedule; timeoutMs would end it");
      this.#warnAfter(2 * runningMs);
    });
  }

  /** At a shutdown the first try is sent in this turn of the event loop, so that it precedes the release of the claim. */
  #record(ending: Ending): Promise<void> {
    const { deps, job, record, settings, steps, batcher } = this.#replica;
    const endedMs = deps.wallMs();
    const asAtStart = { key: record.keyOf("state"), revision: this.#revision };
    const write = async (): Promise<void> => {
      for (;;) {
        const change = ended(this.#state, record.control, settings, ending, endedMs);
        const expect = [asAtStart, ...(change.control ? record.unchanged("control") : [])];
        const outcome = await record.write(change, expect, job.stop.aborted ? deps.kv : batcher.writerOf(null));
        if (outcome === "shortened") job.log("warn", {}, "the store is full, so a run is left out of the history");
        if (outcome !== "conflict") return reportInterruption(job, change);
        await record.read();
        // An operator's request has come between only if the state is still the same.
        if (record.revisionOf("state") !== this.#revision) return;
      }
    };
    return job.persist(() => steps.run("other", job.stop, write), deps.context.closed);
  }
}
