/**
 * One check of a schedule: it reads the state, and performs the steps of `core.ts` until it must wait or has made one run. It takes
 * the claim only to begin a run or to end an interrupted one.
 *
 * Invariant: a run begins by a fenced write that expects both keys to be unchanged. It therefore follows neither a late completion of
 * the same tick nor a pause.
 */
import { hasCode } from "../../calls/store-access.ts";
import type { ClientClaim } from "../../claims/claim.ts";
import {
  begun,
  CANCELLED,
  type Ending,
  ended,
  jitterOf,
  newScheduleState,
  nextStep,
  OUTAGE,
  type RecordChange,
  type ReplicaView,
  SHUT_DOWN,
  type StartStep,
} from "./core.ts";
import type { RecordPart } from "./record.ts";
import { reportChange } from "./reports.ts";
import { type RunDeps, TickRun } from "./run.ts";
import { RUNS_KEPT, type ScheduleState, SKEW_MS_MAX, type StoredRun } from "./state.ts";
import { hasTimesOf } from "./ticks.ts";

export interface CheckDeps extends RunDeps {
  /** The keys that may have changed since they were read. */
  readonly unread: Set<RecordPart>;
  readonly startedMs: number;
  /** The replica has let the others go first for what was due by this time. */
  readonly wokenMs: number;
  readonly hasYielded: boolean;
  /** True if it is first for a tick. It then asks for the claim while it reads, which saves a round trip. */
  readonly expectsRun: boolean;
  /** When the watch last reported a change, such as a removal. */
  readonly newsMs: number;
  /** A replica stores its times once, so that the status shows them. After that, replicas with different times leave them alone. */
  hasStoredTimes: boolean;
  checkSoon(): void;
}

export type CheckResult =
  | { readonly type: "sleep"; readonly untilMs: number }
  | { readonly type: "ran"; readonly ending: Ending }
  | { readonly type: "noPlace"; readonly kind: StartStep["kind"] }
  /** "taken": another replica has the claim. "outdated": the check must be repeated. */
  | { readonly type: "paused" | "taken" | "outdated" };

const RUNNER_GONE: Ending = {
  type: "interrupted",
  error: "the run was interrupted: its runner died, was cut off, or blocked its event loop for longer than ttlMs",
};

export class ScheduleCheck {
  run: TickRun | undefined;
  readonly #replica: CheckDeps;
  #claim: ClientClaim | null = null;

  constructor(replica: CheckDeps) {
    this.#replica = replica;
  }

  async perform(): Promise<CheckResult> {
    const { dispatcher, job, unread, expectsRun } = this.#replica;
    const parts = [...unread];
    unread.clear();
    try {
      const read = this.#read(...parts);
      read.catch(() => undefined);
      if (expectsRun && dispatcher.runs.take(this.#replica)) await this.#takeClaim(true);
      await read;
      for (;;) {
        const result = await this.#step();
        if (result !== null) return result;
      }
    } catch (error) {
      if (this.#isOver) return { type: "outdated" };
      throw error;
    } finally {
      // Commands keep their order, so the next check need not wait for the release.
      const released = this.#claim?.release();
      if (job.stop.aborted) await released;
    }
  }

  get #isOver(): boolean {
    return this.#replica.job.stop.aborted || this.#claim?.lost.aborted === true;
  }

  /** Returns null if another step follows. */
  async #step(): Promise<CheckResult | null> {
    const { record, settings, job } = this.#replica;
    const { state, control } = record;
    if (state === null) return await this.#write({ state: this.#newState() });
    const view = this.#viewOf(state);
    const step = nextStep({ state, control }, settings, view);
    if (step.type === "update") return await this.#write(step.change, step.missed);
    if (step.type === "start") return await this.#start(step, view.nowMs);
    if (step.type === "running") return await this.#handleRunning(state, step.run);
    const aheadMs = state.decidedMs - view.nowMs;
    if (aheadMs > SKEW_MS_MAX) job.log("warn", { aheadMs }, "a schedule is ahead of this replica's clock");
    return step;
  }

  /** If the key was deleted unannounced while this replica slept, the tick that has woken it counts. */
  #newState(): ScheduleState {
    const { settings, newsMs, wokenMs, dispatcher } = this.#replica;
    const fromMs = Math.max(newsMs, wokenMs - jitterOf(settings) - 1);
    return newScheduleState(settings, Math.min(fromMs, dispatcher.deps.wallMs()));
  }

  #viewOf(state: ScheduleState): ReplicaView {
    const { dispatcher, record, settings, startedMs } = this.#replica;
    const { context, wallMs } = dispatcher.deps;
    const nowMs = wallMs();
    this.#replica.hasStoredTimes ||= hasTimesOf(state, settings.timetable);
    return {
      nowMs,
      startedMs,
      connectedMs: Math.floor(nowMs - context.lease().validForMs),
      seenMs: Math.floor(nowMs - (context.clock.nowMs() - record.changedAtMs)),
      decidesAtOnce: !dispatcher.peers.hasAny(record.name) || !this.#replica.hasStoredTimes,
    };
  }

  async #start(step: StartStep, nowMs: number): Promise<CheckResult | null> {
    const { dispatcher, record, settings, wokenMs } = this.#replica;
    if (this.#claim === null && wokenMs < step.readyMs && step.readyMs <= nowMs)
      return { type: "sleep", untilMs: step.readyMs };
    // A tick that must wait for a place is stored as owed, so that no later replica takes it for missed.
    if (!dispatcher.runs.take(this.#replica, step.kind))
      return step.state === record.state
        ? { type: "noPlace", kind: step.kind }
        : await this.#write({ state: step.state }, step.missed);
    if (this.#claim === null) return await this.#acquire(false);
    if (this.#isOver) return { type: "outdated" };
    const state = begun(step, settings, {
      runner: dispatcher.deps.clientName,
      startedMs: nowMs,
      token: this.#claim.token,
    });
    try {
      return await this.#write({ state }, step.missed);
    } catch (error) {
      this.#withdraw(state);
      throw error;
    }
  }

  async #handleRunning(state: ScheduleState, run: StoredRun): Promise<CheckResult | null> {
    const { dispatcher, record } = this.#replica;
    if (this.#claim === null) return await this.#acquire(true);
    if (run.token === this.#claim.token) return await this.#run(this.#claim, state, run);
    const { outageAtMs, ttlMs } = dispatcher.deps.context;
    // A run that began as the cluster failed may have been seen only after the outage.
    const cause = outageAtMs > record.changedAtMs - ttlMs ? OUTAGE : RUNNER_GONE;
    return await this.#write(this.#ended(state, run.token === record.control.cancel ? CANCELLED : cause));
  }

  async #run(claim: ClientClaim, state: ScheduleState, run: StoredRun): Promise<CheckResult> {
    const { dispatcher, record, settings, unread } = this.#replica;
    await dispatcher.pace();
    dispatcher.starts.leave(this.#replica);
    if (this.#isOver || claim.remainingMs === 0) {
      this.#withdraw(state);
      return { type: "outdated" };
    }
    this.run = new TickRun(this.#replica, claim, state, run);
    if (unread.size > 0) this.run.onNews();
    const ending = await this.run.perform();
    // If more is due now, the other replicas do not know that. Only short runs that succeed follow each other on one replica.
    const { lastRun, nextMs } = record.state ?? state;
    const nowMs = dispatcher.deps.wallMs();
    const isLong = nowMs - run.startedMs >= nextMs - run.dueMs;
    const isTickDue = nextMs + jitterOf(settings) <= nowMs;
    if (
      dispatcher.peers.hasAny(record.name) &&
      (!lastRun?.isFinal || (isTickDue && (isLong || ending.type !== "succeeded")))
    ) {
      void Promise.all([claim.release(), record.announce()]);
      unread.add("state");
    }
    return { type: "ran", ending };
  }

  /** A refused request costs a log entry, so a claim that may be held is read first. Returns null if the check can go on. */
  async #acquire(isRunning: boolean): Promise<CheckResult | null> {
    const { dispatcher, record, job } = this.#replica;
    const revision = record.revisions.state;
    const hasTrigger = record.control.triggers.length > 0;
    const mayBeHeld = isRunning || hasTrigger || this.#replica.hasYielded;
    const holder = mayBeHeld ? await this.#persist(() => record.readHolder(job.stop)) : null;
    if (holder !== null) {
      // A replica of 0.4.0 knows no triggers, and never leaves the claim free, so a trigger queues behind it.
      if (holder.value.length > 0 || !hasTrigger) return { type: "taken" };
      dispatcher.starts.leave(this.#replica);
      dispatcher.runs.leave(this.#replica);
    } else if (isRunning) await this.#read("state");
    if (record.revisions.state !== revision) return null;
    await this.#takeClaim(holder === null);
    return this.#claim === null ? { type: "taken" } : null;
  }

  async #takeClaim(ifAvailable: boolean): Promise<void> {
    const { dispatcher, record, job } = this.#replica;
    const quotaRead = record.state?.kept === RUNS_KEPT ? null : dispatcher.readQuota();
    this.#claim = await job.acquire(record.keys.state, job.stop, ifAvailable);
    if (this.#claim !== null) await quotaRead;
  }

  /** Makes a change if the records are still as they are known now, and otherwise reads them. */
  async #write(change: RecordChange, missed = 0): Promise<null> {
    const { dispatcher, record, settings, job } = this.#replica;
    const [before, expect] = [record.state, record.unchanged("state", "control")];
    const options = { kv: dispatcher.batcher.writerOf(this.#claim), signal: job.stop, hasRoom: dispatcher.hasRoom };
    if (!(await this.#persist(() => record.write(change, expect, options)))) await this.#read("state", "control");
    else if (before !== null && change.state !== undefined) {
      reportChange(job, settings.timetable, before, change.state, missed);
      if (change.state.times !== before.times && dispatcher.peers.hasAny(record.name)) void record.announce();
    }
    return null;
  }

  /** Takes back a start that may have been stored, but whose work was never called. It would otherwise count as a crash. */
  #withdraw(state: ScheduleState): void {
    const { dispatcher, record, job } = this.#replica;
    const isKnown = record.state === state;
    const expect = isKnown ? record.unchanged("state") : [{ key: record.keys.state, value: record.textOf(state) }];
    const change = this.#ended(state, job.stop.aborted ? SHUT_DOWN : OUTAGE);
    record.write(change, expect, { hasRoom: dispatcher.hasRoom }).catch(() => undefined);
  }

  #ended(state: ScheduleState, ending: Ending): RecordChange {
    const { dispatcher, record, settings } = this.#replica;
    const { wallMs, random } = dispatcher.deps;
    return ended({ state, control: record.control }, settings, ending, { endedMs: wallMs(), random: random() });
  }

  #read(...parts: RecordPart[]): Promise<void> {
    const { record, job } = this.#replica;
    return this.#persist(() => record.read(job.stop, parts));
  }

  /** A schedule that waits for a limit, as a new one does in a full store, must not hold the others up. */
  #persist<T>(call: () => Promise<T>): Promise<T> {
    const { dispatcher, job } = this.#replica;
    const onError = (error: unknown): never => {
      if (hasCode(error, "LIMIT_EXCEEDED")) dispatcher.starts.leave(this.#replica);
      throw error;
    };
    return job.persist(() => call().catch(onError), job.stop);
  }
}
