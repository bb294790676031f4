/**
 * Checks a schedule: reads its records, and performs the steps that `core.ts` returns until the replica must wait or
 * has made one run. A check needs the claim only to begin a run or to end an interrupted one. `replica.ts` decides when
 * to check, and what to do with the result.
 *
 * Invariant: a run begins with a fenced write that expects both keys to be unchanged. So no run begins if another
 * replica has meanwhile completed the same tick, or an operator has paused the schedule.
 */
import type { ClientClaim } from "../../claims/claim.ts";
import * as core from "./core.ts";
import type { ScheduleJob } from "./job.ts";
import type { RecordPart } from "./record.ts";
import { TickRun } from "./run.ts";
import type { SlotOwner } from "./run-slots.ts";
import { idOfRun, RUNS_KEPT, type ScheduleState, SKEW_MS_MAX, type StoredRun } from "./state.ts";
import { hasTimesOf } from "./ticks.ts";

/**
 * What a check needs from its replica. The check takes places in the dispatcher's `starts` and `runs` for this owner.
 */
export interface CheckOwner extends SlotOwner {
  /** Returns when the replica may begin a run that became due at `readyMs`, given the records that it has just read. */
  earliestStartMs(readyMs: number): number;
}

/** A replica's turn to check the schedule. Replicas take turns in the order that `peers.ts` draws. */
export interface CheckTurn {
  /** When the replica woke, on the wall clock. A run that falls due after this time needs a new turn. */
  readonly wokenMs: number;
  /** True if the replica has waited for the replicas before it in the order. One of them may then hold the claim. */
  readonly hasYielded: boolean;
  /** True if a tick has just fallen due, and this replica is the first in the order for that tick. */
  readonly isFirst: boolean;
}

export type CheckResult =
  /** Nothing is due in this turn. */
  | { readonly type: "sleep"; readonly untilMs: number }
  | { readonly type: "ran"; readonly ending: core.Ending }
  /** A run is due, but must wait for a slot in the dispatcher's `runs`. */
  | { readonly type: "noSlot"; readonly kind: core.StartKind; readonly overdueMs: number }
  /**
   * A run is due, but this replica has failed recently, and must give the other replicas until `untilMs` to begin it.
   */
  | { readonly type: "tooEarly"; readonly untilMs: number }
  | { readonly type: "paused" }
  /** Another replica has the claim. */
  | { readonly type: "taken" }
  /** The claim was lost or the job has stopped, so the check has decided nothing. */
  | { readonly type: "outdated" };

export class ScheduleCheck {
  readonly #job: ScheduleJob;
  readonly #owner: CheckOwner;
  /** The keys that may have changed since they were read. */
  readonly #stale = new Set<RecordPart>();
  /** When the watch last reported that the records may have changed or been removed, on the wall clock. */
  #newsMs = 0;
  /**
   * True once this replica has seen its own times in the stored state. Until then the replica stores its times at once,
   * so that the status shows them. Afterwards it waits before it replaces another replica's times, so that the two do
   * not keep overwriting each other.
   */
  #hasStoredTimes = false;
  #claim: ClientClaim | null = null;
  #released: Promise<void> | undefined;
  #run: TickRun | undefined;

  constructor(job: ScheduleJob, owner: CheckOwner) {
    this.#job = job;
    this.#owner = owner;
  }

  /** Whether a key may have changed since the last check read it. */
  get hasStaleKeys(): boolean {
    return this.#stale.size > 0;
  }

  /** Makes the next check read the state. */
  markStateStale(): void {
    this.#stale.add("state");
  }

  /** Handles a notification that either key may have changed. A run in progress checks at once whether it must stop. */
  onNews(): void {
    this.#newsMs = this.#job.deps.wallMs();
    this.#stale.add("control").add("state");
    this.#run?.onNews();
  }

  /** Makes one check. The caller must not begin another before this one has ended. */
  async perform(turn: CheckTurn): Promise<CheckResult> {
    const read = this.#read(...this.#stale);
    read.catch(() => undefined);
    this.#stale.clear();
    try {
      // The first replica asks for the claim while it reads, which saves a round trip.
      if (turn.isFirst && this.#job.dispatcher.runs.take(this.#owner)) await this.#takeClaim();
      await read;
      for (;;) {
        const result = await this.#step(turn);
        if (result !== null) return result;
      }
    } catch (error) {
      if (this.#isOver) return { type: "outdated" };
      throw error;
    } finally {
      // The release is awaited only if the job has stopped. Later commands cannot overtake it, but a read can, so
      // `#acquire` waits for `#released` before it reads the holder.
      this.#released = this.#claim?.release() ?? this.#released;
      this.#claim = null;
      this.#run = undefined;
      if (this.#job.stop.aborted) await this.#released;
    }
  }

  get #isOver(): boolean {
    return this.#job.stop.aborted || this.#claim?.lost.aborted === true;
  }

  /** Performs one step. This method and its helpers return the result of the check, or null if another step follows. */
  async #step(turn: CheckTurn): Promise<CheckResult | null> {
    const { deps, record, settings } = this.#job;
    const { state, control } = record;
    const nowMs = deps.wallMs();
    if (state === null) {
      // No state is stored, so create one. If the key was deleted without a notification while this replica slept, the
      // new state begins just before the tick that woke the replica, so that this tick still runs.
      const beforeTickMs = turn.wokenMs - core.jitterOf(settings) - 1;
      const newSinceMs = Math.min(nowMs, Math.max(this.#newsMs, beforeTickMs));
      return await this.#write({ state: core.newScheduleState(settings, newSinceMs) });
    }
    this.#hasStoredTimes ||= hasTimesOf(state, settings.timetable);
    const step = core.nextStep({ state, control }, settings, this.#viewAt(nowMs));
    if (step.type === "update") return await this.#write(step.change, step.missed);
    if (step.type === "start") return await this.#begin(step, turn, nowMs);
    if (step.type === "running") return await this.#handleRunning(state, step.run, turn);
    const aheadMs = state.decidedMs - nowMs;
    if (aheadMs > SKEW_MS_MAX) this.#job.log("warn", { aheadMs }, "a schedule is ahead of this replica's clock");
    return step;
  }

  #viewAt(nowMs: number): core.ReplicaView {
    const { deps, record, startedMs, isAlone } = this.#job;
    const connectedMs = Math.floor(nowMs - deps.context.lease().validForMs);
    const seenMs = Math.floor(nowMs - (deps.context.clock.nowMs() - record.changedAtMs));
    return { nowMs, startedMs, connectedMs, seenMs, decidesAtOnce: isAlone || !this.#hasStoredTimes };
  }

  /**
   * Begins a run: takes a slot, takes the claim, and stores the start. The next step then finds a run with the token
   * of this claim, and calls the work.
   */
  async #begin(step: core.StartStep, turn: CheckTurn, nowMs: number): Promise<CheckResult | null> {
    const { deps, dispatcher, record, settings } = this.#job;
    const { state, kind, missed, readyMs, overdueMs } = step;
    if (this.#claim === null && readyMs <= nowMs) {
      if (turn.wokenMs < readyMs) return { type: "sleep", untilMs: readyMs };
      const earliestMs = this.#owner.earliestStartMs(readyMs);
      if (nowMs < earliestMs) return { type: "tooEarly", untilMs: earliestMs };
    }
    // If no slot is free, store that the tick is owed. Without that write, a replica that starts later would count the
    // tick as missed.
    if (!dispatcher.runs.take(this.#owner, kind))
      return state === record.state ? { type: "noSlot", kind, overdueMs } : await this.#write({ state }, missed);
    if (this.#claim === null) return await this.#acquire(turn, { isRunning: false });
    if (this.#isOver) return { type: "outdated" };
    const begun = core.begun(step, settings, { runner: deps.clientName, startedMs: nowMs, token: this.#claim.token });
    return await this.#write({ state: begun }, missed).catch((error: unknown) => {
      this.#withdraw(begun);
      throw error;
    });
  }

  /**
   * Handles a run that is stored as running. If this replica has begun the run, it calls the work. If another replica
   * has begun it and the claim is free, that runner is gone. The run is then stored as interrupted, or as cancelled if
   * an operator has asked for that.
   */
  async #handleRunning(state: ScheduleState, run: StoredRun, turn: CheckTurn): Promise<CheckResult | null> {
    const { deps, record } = this.#job;
    if (this.#claim === null) return await this.#acquire(turn, { isRunning: true });
    if (run.token === this.#claim.token) return await this.#runWork(this.#claim, state, run);
    // Blame an outage if there was one since `ttlMs` before this replica first saw the run. A run that began just as
    // the cluster failed may have become visible only after the outage.
    const cause = deps.context.outageAtMs > record.changedAtMs - deps.context.ttlMs ? core.OUTAGE : core.RUNNER_GONE;
    return await this.#write(this.#job.ended(state, idOfRun(run) === record.control.cancel ? core.CANCELLED : cause));
  }

  async #runWork(claim: ClientClaim, state: ScheduleState, run: StoredRun): Promise<CheckResult> {
    const { dispatcher, record } = this.#job;
    await dispatcher.pace();
    dispatcher.starts.leave(this.#owner);
    if (this.#isOver || claim.remainingMs === 0) return this.#withdraw(state);
    this.#run = new TickRun(this.#job, claim, state, run);
    if (this.hasStaleKeys) this.#run.onNews();
    const ending = await this.#run.perform();
    if (this.#leavesWorkForPeers(record.state ?? state, run, ending) && !this.#job.isAlone) {
      void Promise.all([claim.release(), record.announce()]);
      this.markStateStale();
    }
    return { type: "ran", ending };
  }

  /**
   * Whether the other replicas must be notified that `run` has ended, because it will be repeated or the next tick is
   * already due. The exception is a success that took less than the interval: this replica then runs the next tick
   * itself.
   */
  #leavesWorkForPeers(state: ScheduleState, run: StoredRun, ending: core.Ending): boolean {
    if (core.lastRunOf(state)?.type !== "final") return true;
    const nowMs = this.#job.deps.wallMs();
    const isTickDue = state.nextMs + core.jitterOf(this.#job.settings) <= nowMs;
    const wasShort = nowMs - run.startedMs < state.nextMs - run.dueMs;
    return isTickDue && !(ending.type === "succeeded" && wasShort);
  }

  /**
   * Tries to take the claim. If another replica may hold it, the holder is read first, because a read is cheap and a
   * refused request costs a log entry.
   */
  async #acquire(turn: CheckTurn, { isRunning }: { readonly isRunning: boolean }): Promise<CheckResult | null> {
    const { record, stop } = this.#job;
    const revision = record.revisions.state;
    const hasTrigger = record.control.triggers.length > 0;
    const mayBeHeld = isRunning || hasTrigger || turn.hasYielded;
    if (mayBeHeld) await this.#released;
    const holder = mayBeHeld ? await this.#persist(() => record.readHolder(stop)) : null;
    if (holder !== null) return { type: "taken" };
    if (isRunning) await this.#read("state");
    if (record.revisions.state !== revision) return null;
    await this.#takeClaim();
    return this.#claim === null ? { type: "taken" } : null;
  }

  async #takeClaim(): Promise<void> {
    const { dispatcher, record, stop } = this.#job;
    const quotaRead = record.state?.kept === RUNS_KEPT ? null : dispatcher.readQuota();
    this.#claim = await this.#job.acquire(record.keys.state, stop, true);
    if (this.#claim !== null) await quotaRead;
  }

  /** Writes `change` if both keys are unchanged since they were read. After a conflict, reads them again. */
  async #write(change: core.RecordChange, skipped = 0): Promise<null> {
    const { dispatcher, record, stop: signal } = this.#job;
    const expect = record.unchanged("state", "control");
    const kv = dispatcher.batcher.writerOf(this.#claim);
    const isDone = await this.#persist(() => this.#job.store(change, expect, { kv, signal }));
    if (!isDone) await this.#read("state", "control");
    else if (skipped > 0) this.#job.log("warn", { skipped }, "a schedule has skipped ticks that it had missed");
    return null;
  }

  /**
   * Ends a run whose start may have been stored, but whose work was never called. The run is stored as interrupted by a
   * shutdown or an outage, because it would otherwise count as a crash.
   */
  #withdraw(state: ScheduleState): CheckResult {
    const { dispatcher, record, stop } = this.#job;
    const isKnown = record.state === state;
    const expect = isKnown ? record.unchanged("state") : [{ key: record.keys.state, value: record.textOf(state) }];
    const change = this.#job.ended(state, stop.aborted ? core.SHUT_DOWN : core.OUTAGE);
    record.write(change, expect, { hasRoom: dispatcher.hasRoom }).catch(() => undefined);
    return { type: "outdated" };
  }

  #read(...parts: RecordPart[]): Promise<void> {
    return this.#persist(() => this.#job.record.read(this.#job.stop, parts));
  }

  /**
   * Repeats `call` through outages. If a limit refuses the call, as a full store refuses a new schedule, the schedule
   * gives up its slot in `starts`, so that it does not hold up the other schedules.
   */
  #persist<T>(call: () => Promise<T>): Promise<T> {
    return this.#job.persist(call, this.#job.stop, () => this.#job.dispatcher.starts.leave(this.#owner));
  }
}
