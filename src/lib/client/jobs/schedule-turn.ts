/**
 * One turn of a replica at a schedule: it holds the schedule's claim, waits for the next tick, and makes one attempt at it.
 *
 * Invariants:
 * - `nextMs` lies after every completed tick. A clock decides when a tick runs, but cannot bring one back.
 * - Every write expects the revision that this turn saw last. A late completion and the next holder's start of the same tick therefore
 *   never both succeed.
 */
import { reasonOf } from "../../errors.ts";
import { abortablePause } from "../calls/signals.ts";
import type { ClientClaim } from "../claims/claim.ts";
import type { Grant } from "../claims/work.ts";
import type { Kv } from "../kv/kv.ts";
import { type JobDeps, type JobRun, pauseMsAfter } from "./job.ts";
import { type ScheduleState, type StoredRun, scheduleStateOf } from "./schedule-state.ts";
import type { Timetable } from "./timetable.ts";

/** Which missed ticks a schedule runs: the latest one, the latest 1000, or none. */
export type CatchUp = "latest" | "all" | "none";

/** What the work of a schedule receives. Its `signal` aborts only when the claim is gone, so a shutdown lets it finish. */
export interface TickGrant extends Grant {
  /** The time of the tick. It is the same in every attempt, so it can serve as an idempotency key. */
  readonly dueAt: Date;
  /** 1, plus the number of times that the work has thrown for this tick. */
  readonly attempt: number;
}

export interface ScheduleSettings {
  readonly name: string;
  readonly timetable: Timetable;
  readonly catchUp: CatchUp;
  readonly retries: number;
}

/** Work throws this to leave its tick to the next turn, as if its process had died. */
export class TickInterrupted extends Error {}

export const MISSED_TICKS_KEPT: Readonly<Record<CatchUp, number>> = { latest: 1, all: 1000, none: 0 };

/** A waiting replica reads the state and the wall clock this often, to notice a reset or a jump. */
const POLL_MS = 5000;
const ERROR_CHARACTERS_MAX = 500;

export const newScheduleState = ({ times, after }: Timetable, nowMs: number): ScheduleState => ({
  times,
  nextMs: after(nowMs),
  decidedMs: nowMs,
  skipped: 0,
  lastRun: null,
});

export class ScheduleTurn {
  readonly #deps: JobDeps;
  readonly #settings: ScheduleSettings;
  readonly #job: JobRun<TickGrant>;
  /** The key of the state has the name of this claim. */
  readonly #claim: ClientClaim;
  readonly #over: AbortSignal;
  readonly #kv: Kv;
  readonly #beganMs: number;
  #revision: number | null = null;

  constructor(
    deps: JobDeps,
    settings: ScheduleSettings,
    job: JobRun<TickGrant>,
    claim: ClientClaim,
    over: AbortSignal,
  ) {
    this.#deps = deps;
    this.#settings = settings;
    this.#job = job;
    this.#claim = claim;
    this.#over = over;
    this.#kv = deps.kvOf(claim);
    this.#beganMs = deps.wallMs();
  }

  async take(): Promise<void> {
    const { context, wallMs } = this.#deps;
    for (;;) {
      const stored = await this.#read();
      const state = await this.#caughtUp(this.#withOwnTimes(stored));
      const run = state.nextMs <= state.decidedMs ? this.#nextAttempt(state) : null;
      const changed = run === null ? state : { ...state, lastRun: run };
      if (changed !== stored && !(await this.#write(changed, this.#kv, this.#over))) continue;
      const skipped = state.skipped - (stored?.skipped ?? 0);
      if (skipped > 0) this.#job.log("warn", { skipped }, "a schedule has skipped ticks that it had missed");
      if (run !== null) return await this.#attempt(state, run);
      await abortablePause(context.clock, Math.min(state.nextMs - wallMs(), POLL_MS), this.#over);
      // If it is this replica's clock that is wrong, the next replica can go on.
      const aheadMs = state.decidedMs - wallMs();
      if (aheadMs > 0 && !this.#over.aborted)
        return this.#job.log("warn", { aheadMs }, "a schedule is ahead of this replica's clock");
    }
  }

  /** Other times apply from now on. A tick that is already due stays. */
  #withOwnTimes(stored: ScheduleState | null): ScheduleState {
    const { timetable } = this.#settings;
    const nowMs = this.#deps.wallMs();
    if (stored === null) return newScheduleState(timetable, nowMs);
    if (JSON.stringify(stored.times) === JSON.stringify(timetable.times)) return stored;
    const fromMs = Math.max(nowMs, stored.decidedMs);
    const nextMs = stored.nextMs <= fromMs ? stored.nextMs : timetable.after(fromMs);
    return { ...stored, times: timetable.times, nextMs, decidedMs: Math.min(stored.decidedMs, nextMs) };
  }

  /** Decides which of the ticks that have become due will run. */
  async #caughtUp(state: ScheduleState): Promise<ScheduleState> {
    const { timetable, catchUp } = this.#settings;
    const { nextMs, decidedMs } = state;
    const nowMs = this.#deps.wallMs();
    if (nextMs <= decidedMs || nextMs > nowMs) return state;
    // A tick for which this replica has waited is not missed.
    if (nextMs >= this.#beganMs) return { ...state, decidedMs: nextMs };
    const keep = MISSED_TICKS_KEPT[catchUp];
    const untilMs = Math.min(nowMs, this.#beganMs);
    const { count, last } = await timetable.between(nextMs, untilMs, keep, this.#deps.context.clock);
    const kept = count < keep ? [nextMs, ...last] : last;
    const skipped = state.skipped + 1 + count - kept.length;
    return { ...state, nextMs: kept[0] ?? timetable.after(untilMs), decidedMs: untilMs, skipped };
  }

  #nextAttempt({ nextMs: dueMs, lastRun }: ScheduleState): StoredRun {
    const { clientName: runner, wallMs } = this.#deps;
    const attempt = lastRun?.dueMs === dueMs ? lastRun.attempt + (lastRun.outcome === "failed" ? 1 : 0) : 1;
    return { dueMs, startedMs: wallMs(), endedMs: null, runner, outcome: "running", attempt, error: null };
  }

  async #attempt(state: ScheduleState, run: StoredRun): Promise<void> {
    const { context, runner, kvOf } = this.#deps;
    const { timetable, retries } = this.#settings;
    const { stop, drainMs } = this.#job;
    this.#over.throwIfAborted();
    const drainEnded = new AbortController();
    const workAndRecord = async (grant: Grant): Promise<void> => {
      const lastRun = await this.#callWork(grant, run);
      if (lastRun === null) return;
      const isComplete = lastRun.outcome === "succeeded" || run.attempt > retries;
      const nextMs = isComplete ? timetable.after(run.dueMs) : run.dueMs;
      // This write has no fence, so that it outlasts an outage in which the lease lapses. Otherwise the tick would run again.
      await this.#write({ ...state, nextMs, lastRun }, kvOf(null), drainEnded.signal);
      if (!isComplete) await abortablePause(context.clock, pauseMsAfter(run.attempt), this.#over);
    };
    const { result, drained } = runner.start(this.#claim, workAndRecord, { stop, drainMs, letFinish: true });
    await Promise.race([result, drained.then(() => (stop.aborted ? drainEnded.abort() : result))]);
  }

  /** Returns the ended run, or null if it was cut short and must be repeated. */
  async #callWork(grant: Grant, run: StoredRun): Promise<StoredRun | null> {
    const { wallMs } = this.#deps;
    const values = { dueAt: new Date(run.dueMs), attempt: run.attempt };
    const tick = Object.assign(grant, values, { name: this.#settings.name });
    const { work } = this.#job;
    try {
      await work(tick);
      return this.#claim.lost.aborted ? null : { ...run, endedMs: wallMs(), outcome: "succeeded" };
    } catch (error) {
      if (this.#claim.lost.aborted || error instanceof TickInterrupted) return null;
      this.#job.workFailed(error, tick, values);
      const message = String(reasonOf(error)).slice(0, ERROR_CHARACTERS_MAX);
      return { ...run, endedMs: wallMs(), outcome: "failed", error: message };
    }
  }

  async #read(): Promise<ScheduleState | null> {
    const signal = this.#over;
    const entry = await this.#job.persist(() => this.#kv.get(this.#claim.name, { signal }), signal);
    this.#revision = entry?.revision ?? null;
    return entry && scheduleStateOf(entry);
  }

  /** Returns false if the key has changed, perhaps by an earlier try of this write whose answer was lost. */
  async #write(state: ScheduleState, kv: Kv, signal: AbortSignal): Promise<boolean> {
    const key = this.#claim.name;
    const expect = [this.#revision === null ? { key, absent: true as const } : { key, revision: this.#revision }];
    const write = [{ put: key, value: JSON.stringify(state) }];
    const { done, revision } = await this.#job.persist(() => kv.transact({ expect, write }, { signal }), signal);
    if (done) this.#revision = revision;
    return done;
  }
}
