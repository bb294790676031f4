/**
 * The context of one call of `Schedule.run`: the settings, the record and the dispatcher that its checks and runs
 * share.
 */
import type { Grant } from "../../claims/work.ts";
import type { KvCondition } from "../../kv/transactions.ts";
import { type JobDeps, type JobOptions, JobRun } from "../job.ts";
import { type Ending, ended, lastRunOf, type RecordChange, type ScheduleSettings } from "./core.ts";
import { Dispatcher, dispatchers } from "./dispatcher.ts";
import { ScheduleRecord, type WriteOptions } from "./record.ts";
import type { ScheduleState } from "./state.ts";
import { hasTimesOf, isTickOf } from "./ticks.ts";

/**
 * What the work of a schedule receives. Its `signal` aborts when the claim is gone, when the work throws, and at
 * `timeoutMs`, `cancel` and `remove`. At a shutdown it aborts only after `drainMs`.
 */
export interface TickGrant extends Grant {
  /** The time of the tick. It is the same in every attempt, so it can serve as an idempotency key. */
  readonly dueAt: Date;
  /**
   * 1, plus the number of this tick's earlier runs that threw or exceeded `timeoutMs`. Interrupted runs do not count.
   */
  readonly attempt: number;
  /** True if `trigger` asked for the run. */
  readonly triggered: boolean;
}

export class ScheduleJob extends JobRun<TickGrant> {
  readonly startedMs = this.deps.wallMs();
  readonly settings: ScheduleSettings;
  readonly record: ScheduleRecord;
  #dispatcher: Dispatcher | undefined;

  constructor(deps: JobDeps, settings: ScheduleSettings, work: ScheduleJob["work"], options?: JobOptions<TickGrant>) {
    super(deps, { schedule: settings.name }, work, options);
    this.settings = settings;
    this.record = new ScheduleRecord(settings.name, deps);
    for (const warning of settings.timetable.warnings) this.log("warn", {}, warning);
  }

  /** Is chosen at the first use, because an earlier call of `run` may end the client's dispatcher while it drains. */
  get dispatcher(): Dispatcher {
    this.#dispatcher ??= dispatchers.get(this.deps) ?? new Dispatcher(this.deps);
    return this.#dispatcher;
  }

  get isAlone(): boolean {
    return this.dispatcher.peers.of(this.settings.name).length === 0;
  }

  /** Returns the change that ends the run of `state`. */
  ended(state: ScheduleState, ending: Ending, endedMs = this.deps.wallMs()): RecordChange {
    const { control } = this.record;
    return ended({ state, control }, this.settings, ending, { endedMs, random: this.deps.random() });
  }

  /** Writes `change`, and logs what the change means. Returns false if a condition in `expect` has failed. */
  async store(change: RecordChange, expect: KvCondition[], options?: WriteOptions): Promise<boolean> {
    const before = this.record.state;
    const isDone = await this.record.write(change, expect, { ...options, hasRoom: this.dispatcher.hasRoom });
    if (isDone && before && change.state) {
      this.#reportTicks(before, change.state);
      if (change.state.runs !== before.runs) this.#reportInterruption(change.state);
    }
    return isDone;
  }

  /**
   * Logs a warning if a stored change shows that the schedule is behind, that its times have changed, or that the
   * replicas may differ in their time zone data. Also announces new times to the peers.
   */
  #reportTicks(before: ScheduleState, { nextMs, decidedMs, times }: ScheduleState): void {
    const warn = (message: string, values: object): void => this.log("warn", values, message);
    const { timetable } = this.settings;
    const nextAt = new Date(nextMs);
    const hasDecided = decidedMs > before.decidedMs;
    if (hasDecided && timetable.after(nextMs) <= decidedMs)
      warn("a schedule is behind, and runs the ticks that it has missed", { behindMs: decidedMs - nextMs });
    const hasNewTimes = !hasTimesOf(before, { times });
    const replacedAt = new Date(before.nextMs);
    if (hasNewTimes)
      warn("the times of a schedule have changed", { from: before.times, to: times, replacedAt, nextAt });
    const misfit = "a stored tick does not fit this replica's times; the replicas may differ in their time zone data";
    if (hasDecided && hasTimesOf(before, timetable) && !isTickOf(timetable, before.nextMs)) warn(misfit, { nextAt });
    if (!hasNewTimes) return;
    // Let the peers know that this client runs the schedule. A peer that believes it is alone would store its own times
    // again.
    this.dispatcher.publishNames();
    if (!this.isAlone) void this.record.announce();
  }

  #reportInterruption(state: ScheduleState): void {
    const last = lastRunOf(state);
    if (last === null || last.type === "running" || last.result !== "interrupted") return;
    const { dueMs, runner, interruptions, error: reason } = last.run;
    const values = { dueAt: new Date(dueMs), runner, interruptions, reason };
    if (last.type === "waiting") this.log("warn", values, "a run was interrupted, and its tick will run again");
    else this.log("error", values, "a tick has failed, because it was interrupted as often as maxStarts allows");
  }
}
