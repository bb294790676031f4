/** Schedules: the replicas take turns at one claim, and its holder runs the next tick. */
import { invalidOption } from "../../errors.ts";
import { checkedOptions, checkedWhole } from "../calls/arguments.ts";
import { bindMethods } from "../calls/bind-methods.ts";
import type { CallOptions } from "../session/arguments.ts";
import { checkedJobName, type JobDeps, type JobOptions, JobRun } from "./job.ts";
import { SCHEDULES_PREFIX, type ScheduleStatus, scheduleStateOf, scheduleStatusOf } from "./schedule-state.ts";
import {
  type CatchUp,
  MISSED_TICKS_KEPT,
  newScheduleState,
  type ScheduleSettings,
  ScheduleTurn,
  type TickGrant,
} from "./schedule-turn.ts";
import { type ScheduleTimes, timetableOf } from "./timetable.ts";

/** The options of `Graft.schedule`. */
export interface ScheduleOptions extends ScheduleTimes {
  /** What becomes of ticks that were missed in an outage, a deployment or a long run. The default is "latest". */
  readonly catchUp?: CatchUp | undefined;
  /** How often a tick is repeated if its work throws, from 0 to 100. The default is 0. */
  readonly retries?: number | undefined;
}

export const TICK_RETRIES_MAX = 100;

export const isCatchUp = (value: unknown): value is CatchUp =>
  typeof value === "string" && Object.hasOwn(MISSED_TICKS_KEPT, value);

/**
 * A job that one of all replicas runs at each tick. `graft.schedule(name, options)` returns it.
 * @example
 * await graft.schedule("report", { cron: "0 3 * * *" }).run(({ signal }) => sendReport({ signal }));
 */
export class Schedule {
  readonly name: string;
  readonly #settings: ScheduleSettings;
  readonly #deps: JobDeps;

  /** Use `graft.schedule`. @internal */
  constructor(name: string, options: ScheduleOptions, deps: JobDeps) {
    this.name = checkedJobName("name", name);
    const given = checkedOptions("options", options, ["cron", "timeZone", "everyMs", "catchUp", "retries"]);
    const { catchUp = "latest", retries = 0 } = given;
    if (!isCatchUp(catchUp)) throw invalidOption("catchUp", catchUp, Object.keys(MISSED_TICKS_KEPT).join(", "));
    checkedWhole("retries", retries, 0, TICK_RETRIES_MAX);
    this.#settings = { name, timetable: timetableOf(given), catchUp, retries };
    this.#deps = deps;
    bindMethods(this, ["run", "status"]);
  }

  /**
   * Takes turns with the other replicas at calling `work`, once for each tick and in order. It goes on through any outage and after
   * work that throws, and resolves when `options.signal` has aborted or the client is closed.
   * @throws GraftError INVALID_OPTION, FEATURE_NOT_ENABLED, CLIENT_CLOSED; INVALID_VALUE if the schedule's key holds something else
   * @example
   * await graft.schedule("sweep", { everyMs: 60_000 }).run(({ signal }) => sweep(signal), { signal: shutdown });
   */
  run(work: (tick: TickGrant) => unknown, options?: JobOptions<TickGrant>): Promise<void> {
    return this.#deps.context.tracer.call("schedule.run", this.name, async () => {
      const job = new JobRun(this.#deps, { schedule: this.name }, work, options);
      await job
        .takeTurns(SCHEDULES_PREFIX + this.name, job.stop, (claim, over) =>
          new ScheduleTurn(this.#deps, this.#settings, job, claim, over).take(),
        )
        .finally(() => job.end());
    });
  }

  /**
   * Returns the last run and the next tick. It writes nothing.
   * @example
   * const { lastRun, nextAt } = await graft.schedule("report", { cron: "0 3 * * *" }).status();
   */
  status(options?: CallOptions): Promise<ScheduleStatus> {
    const { context, kvOf, wallMs } = this.#deps;
    return context.tracer.call("schedule.status", this.name, async () => {
      const entry = await kvOf(null).get(SCHEDULES_PREFIX + this.name, checkedOptions("options", options, ["signal"]));
      const state = entry === null ? newScheduleState(this.#settings.timetable, wallMs()) : scheduleStateOf(entry);
      return scheduleStatusOf(this.name, state, wallMs());
    });
  }
}
