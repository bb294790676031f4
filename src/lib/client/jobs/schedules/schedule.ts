/**
 * Schedules: their options and their public calls. This comment is also the map of the folder.
 *
 * A schedule is two keys and a claim. The *state* holds the next tick and the last run. Only replicas advance it,
 * although an operator's call may create or delete it. The *control* holds what operators have asked for: a pause,
 * triggers and a cancellation. The *claim* is an election that a replica holds for one run. A *tick* is a due time, and
 * a *run* is one call of the work. In this folder, each call of `Schedule.run` counts as one *replica*.
 *
 * The life of one tick:
 *
 * 1. Every replica sleeps until the tick is due. All then draw the same order (`peers.ts`). The first one goes on at
 *    once, and the others after a short delay (`replica.ts`).
 * 2. The replica checks the schedule (`check.ts`). It reads the state (`record.ts`), and asks `core.ts` for the next
 *    step. `ticks.ts` decides there whether the tick is owed, or is skipped because it was missed or fell into a pause.
 * 3. The replica takes a slot among its client's runs (`run-slots.ts`) and the claim, and stores the run as
 *    *running*. The others find the claim taken or the tick done, and wait for the next tick.
 * 4. `run.ts` calls the work, watches its time limit and the control, and stores how it has ended (`run-state.ts`).
 * 5. After a success, or a failure without a retry, the run is *final*, and the same write moves the state to the next
 *    tick. Otherwise the run is *waiting*, and the tick returns to step 1 after a delay. In both cases the replica
 *    releases the claim.
 * 6. If the runner dies instead, the run stays stored as running, and its claim ends with the runner's lease. The
 *    replica that gets the claim next stores the run as interrupted. The tick then returns to step 1, unless it
 *    has used up `maxStarts`.
 *
 * `state.ts` has the JSON of both keys, and `controls.ts` the operators' calls. `job.ts` holds what the steps above
 * share for one replica, and `dispatcher.ts` what all schedules of one client share.
 */

import { types } from "node:util";
import { invalidOption } from "../../../errors.ts";
import { KEY_TTL_MS_MAX } from "../../../store/limits.ts";
import { bindMethods } from "../../calls/bind-methods.ts";
import { errorAfterChange } from "../../calls/store-access.ts";
import { type CallOptions, signalIn } from "../../session/arguments.ts";
import { checkedFlag, checkedOptions, checkedWhole } from "../../values/arguments.ts";
import { checkedJobName, type JobDeps, type JobOptions } from "../job.ts";
import { runAlone } from "../sole-run.ts";
import { type ScheduleTimes, timetableOf } from "../timetable.ts";
import { ScheduleControls } from "./controls.ts";
import type { ScheduleSettings } from "./core.ts";
import { dispatchers } from "./dispatcher.ts";
import { ScheduleJob, type TickGrant } from "./job.ts";
import { ScheduleReplica } from "./replica.ts";
import type { ScheduleRun, ScheduleStatus } from "./state.ts";
import { type CatchUp, MISSED_TICKS_KEPT } from "./ticks.ts";

/** The options of `Graft.schedule`. */
export interface ScheduleOptions extends ScheduleTimes {
  /** What becomes of ticks that were missed in an outage, a deployment or a long run. The default is "latest". */
  readonly catchUp?: CatchUp | undefined;
  /** How often a tick is repeated if its work throws or exceeds `timeoutMs`, from 0 to 100. The default is 0. */
  readonly retries?: number | undefined;
  /**
   * The delay before the first retry, in ms from 0 to a day. It doubles with each retry, up to 30 times this value. The
   * default is 1000.
   */
  readonly retryDelayMs?: number | undefined;
  /**
   * A tick fails when this many of its runs were interrupted by a crash or a lost claim, from 1 to 100. The default is
   * 10, or 3 if a later tick is due and `catchUp` is not "all".
   */
  readonly maxStarts?: number | undefined;
  /**
   * After this time a run fails: its `signal` aborts, and it keeps its claim for at most `drainMs`. By
   * default there is no limit.
   */
  readonly timeoutMs?: number | undefined;
  /**
   * The longest delay that is added to each tick, in ms from 0 to a day. The actual delay is computed from the
   * schedule's name, so it is the same for every tick and replica. `dueAt` does not include the delay.
   */
  readonly jitterMs?: number | undefined;
}

/** The options of `Schedule.trigger`. */
export interface TriggerOptions extends CallOptions {
  /** The `dueAt` that the work receives, such as that of a failed tick. The default is now. */
  readonly dueAt?: Date | undefined;
  /** Waits until a replica has ended the run and its retries, even while NATS or the cluster is down. */
  readonly wait?: boolean | undefined;
}

export const REPEATS_MAX = 100;
export const TICK_DELAY_MS_MAX = 86_400_000;

export const isCatchUp = (value: unknown): value is CatchUp =>
  typeof value === "string" && Object.hasOwn(MISSED_TICKS_KEPT, value);

const RANGES = {
  retries: [0, REPEATS_MAX],
  retryDelayMs: [0, TICK_DELAY_MS_MAX],
  maxStarts: [1, REPEATS_MAX],
  timeoutMs: [1, KEY_TTL_MS_MAX],
  jitterMs: [0, TICK_DELAY_MS_MAX],
} satisfies Record<string, [min: number, max: number]>;

function settingsOf(name: string, options: ScheduleOptions): ScheduleSettings {
  const numbers = Object.keys(RANGES) as (keyof typeof RANGES)[];
  const given = checkedOptions("options", options, ["cron", "timeZone", "everyMs", "catchUp", ...numbers]);
  const { catchUp = "latest", retries = 0, retryDelayMs, maxStarts, timeoutMs, jitterMs } = given;
  if (!isCatchUp(catchUp)) throw invalidOption("catchUp", catchUp, Object.keys(MISSED_TICKS_KEPT).join(", "));
  for (const option of numbers) if (given[option] !== undefined) checkedWhole(option, given[option], ...RANGES[option]);
  return { name, timetable: timetableOf(given), catchUp, retries, retryDelayMs, maxStarts, timeoutMs, jitterMs };
}

/**
 * A job that is due at given times, called ticks. One replica runs each tick. `graft.schedule(name, options)` returns
 * it.
 * @example
 * await graft.schedule("report", { cron: "0 3 * * *" }).run(({ signal }) => sendReport({ signal }));
 */
export class Schedule {
  readonly name: string;
  readonly #settings: ScheduleSettings | null;
  readonly #deps: JobDeps;

  /** Use `graft.schedule`. @internal */
  constructor(name: string, options: ScheduleOptions | undefined, deps: JobDeps) {
    this.name = checkedJobName("name", name);
    this.#settings = options === undefined ? null : settingsOf(name, options);
    this.#deps = deps;
    bindMethods(this, ["run", "status", "history", "trigger", "pause", "resume", "cancel", "remove"]);
  }

  /**
   * Runs the schedule together with the other replicas. For each tick that is not skipped, one of them calls `work`, in
   * the order of the ticks. A tick may be repeated after a failure or an interruption. This call continues while
   * NATS or the cluster is down, and after `work` throws. It resolves when `options.signal` has aborted or the client
   * is closed.
   * @throws GraftError INVALID_OPTION, also if this client runs the schedule already; FEATURE_NOT_ENABLED,
   * CLIENT_CLOSED; INVALID_VALUE if the schedule's key holds something else; NATS_REFUSED if NATS refuses a permission,
   * even briefly
   * @example
   * await graft.schedule("sweep", { everyMs: 60_000 }).run(({ signal }) => sweep(signal), { signal: shutdown });
   */
  run(work: (tick: TickGrant) => unknown, options?: JobOptions<TickGrant>): Promise<void> {
    return this.#deps.context.tracer.call("schedule.run", this.name, async () => {
      const settings = this.#settings ?? settingsOf(this.name, {});
      const job = new ScheduleJob(this.#deps, settings, work, options);
      await runAlone(job, "schedule", this.name, () => new ScheduleReplica(job).serve());
    });
  }

  /**
   * Returns the last run and the next tick. It writes nothing.
   * @example
   * const { lastRun, nextAt } = await graft.schedule("report", { cron: "0 3 * * *" }).status();
   */
  status(options?: CallOptions): Promise<ScheduleStatus> {
    return this.#call("schedule.status", options, (controls) => controls.status());
  }

  /**
   * Returns the latest 20 runs, newest first.
   * @example
   * const failed = (await graft.schedule("report").history()).find(({ outcome }) => outcome === "failed");
   */
  history(options?: CallOptions): Promise<ScheduleRun[]> {
    return this.#call("schedule.history", options, (controls) => controls.history());
  }

  /**
   * Asks for one extra run, even in a pause, and resolves when the request is stored. With `wait` it resolves with the
   * ended run, which may have failed. At most 16 requests can be open.
   * @throws GraftError UNCERTAIN if the wait is aborted or fails. That does not withdraw the request.
   * @example
   * const { outcome, error } = await graft.schedule("report").trigger({ wait: true });
   */
  trigger(options: TriggerOptions & { readonly wait: true }): Promise<ScheduleRun>;
  trigger(options?: TriggerOptions): Promise<ScheduleRun | undefined>;
  trigger(options?: TriggerOptions): Promise<ScheduleRun | undefined> {
    return this.#deps.context.tracer.call("schedule.trigger", this.name, async () => {
      const { dueAt, wait, ...rest } = checkedOptions("options", options, ["dueAt", "wait", "signal"]);
      if (dueAt !== undefined && (!types.isDate(dueAt) || Number.isNaN(dueAt.getTime())))
        throw invalidOption("dueAt", dueAt, "a valid Date");
      const waits = checkedFlag("wait", wait);
      const controls = this.#controls(rest);
      const id = await controls.trigger(dueAt);
      if (!waits) return undefined;
      return await controls.runOfTrigger(id).catch((error: unknown) => {
        throw errorAfterChange("the trigger is stored, but its run was not seen to end", error);
      });
    });
  }

  /**
   * Pauses the schedule until `resume`, even across deployments. Ticks that fall due meanwhile are skipped. A tick that
   * was due before the pause does not start, and is not retried, until `resume`. A run that has started goes on.
   * @example
   * await graft.schedule("report").pause();
   */
  pause(options?: CallOptions): Promise<void> {
    return this.#call("schedule.pause", options, (controls) => controls.pause());
  }

  /**
   * Ends a pause. The schedule goes on with its next tick.
   * @example
   * await graft.schedule("report").resume();
   */
  resume(options?: CallOptions): Promise<void> {
    return this.#call("schedule.resume", options, (controls) => controls.resume());
  }

  /**
   * Cancels the current run: its `signal` aborts, and it fails without a retry. A run that waits to be repeated is
   * cancelled too. Resolves with true once the request is stored, or with false if there is no such run.
   * @example
   * await graft.schedule("report").cancel();
   */
  cancel(options?: CallOptions): Promise<boolean> {
    return this.#call("schedule.cancel", options, (controls) => controls.cancel());
  }

  /**
   * Deletes the schedule with its history, its pause and its triggers, aborts its run, and returns whether it existed.
   * Replicas that still run it bring it back as a new schedule, so stop those first to remove it for good.
   * @example
   * await graft.schedule("report").remove();
   */
  remove(options?: CallOptions): Promise<boolean> {
    return this.#call("schedule.remove", options, (controls) => controls.remove(controls.signal));
  }

  #call<T>(call: string, options: CallOptions | undefined, use: (calls: ScheduleControls) => Promise<T>): Promise<T> {
    return this.#deps.context.tracer.call(call, this.name, async () => await use(this.#controls(options)));
  }

  #controls(options: CallOptions | undefined): ScheduleControls {
    const settings = this.#settings ?? dispatchers.get(this.#deps)?.named(this.name)?.job.settings ?? null;
    const signal = signalIn(checkedOptions("options", options, ["signal"]));
    return new ScheduleControls(this.#deps, this.name, settings, signal);
  }
}
