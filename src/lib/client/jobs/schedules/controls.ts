/**
 * The operators' calls on a schedule: reading it, storing requests for its replicas, and removing it. Any client can
 * make them, whether or not it runs the job.
 */
import { invalidOption, invalidValue } from "../../../errors.ts";
import type { JobDeps } from "../job.ts";
import { newScheduleState, type ScheduleSettings, unfinishedRun } from "./core.ts";
import { ScheduleRecord } from "./record.ts";
import { runStateOf } from "./run-state.ts";
import type { ScheduleControl, ScheduleRun, ScheduleState, ScheduleStatus, StoredRun } from "./state.ts";
import { idOfRun, pausesOf, runOf, scheduleStateOf, scheduleStatusOf, storedRunsOf } from "./state.ts";

/**
 * The most triggers that may be open, and the most earlier pauses that the control keeps. An earlier pause is needed
 * until a replica has skipped the ticks that fell into it.
 */
const REQUESTS_MAX = 16;

type Decide = (control: ScheduleControl, state: ScheduleState) => Partial<ScheduleControl> | null;

/** Performs one of these calls. `Schedule` creates a new instance for each call. */
export class ScheduleControls extends ScheduleRecord {
  readonly #settings: ScheduleSettings | null;
  readonly signal: AbortSignal | undefined;

  constructor(deps: JobDeps, name: string, settings: ScheduleSettings | null, signal: AbortSignal | undefined) {
    super(name, deps);
    this.#settings = settings;
    this.signal = signal;
  }

  async status(): Promise<ScheduleStatus> {
    return scheduleStatusOf(this.name, { state: await this.#read(), control: this.control }, this.deps.wallMs());
  }

  async history(isWanted = (_: StoredRun): boolean => true): Promise<ScheduleRun[]> {
    const runs = storedRunsOf(await this.#read(), [...(await this.readHistory(this.signal)).values()]);
    return runs.filter(isWanted).map((run) => runOf(run, this.deps.wallMs()));
  }

  /** Stores a request for an extra run, and returns the id of that trigger. */
  async trigger(dueAt: Date | undefined): Promise<string> {
    const askedMs = Math.floor(this.deps.wallMs());
    const trigger = { id: this.deps.context.randomId(), dueMs: dueAt?.getTime() ?? askedMs, askedMs };
    await this.#change(({ triggers }) => {
      if (triggers.length < REQUESTS_MAX) return { triggers: [...triggers, trigger] };
      throw invalidOption("trigger", triggers.length + 1, `at most ${REQUESTS_MAX} triggered runs that have not ended`);
    });
    return trigger.id;
  }

  /** Waits for the final run of a trigger. Retries its reads after a temporary error, and rejects with any other. */
  async runOfTrigger(id: string): Promise<ScheduleRun> {
    const { kv, context, wallMs } = this.deps;
    const isWanted = (run: StoredRun | null): boolean => run?.trigger === id && runStateOf(run).type === "final";
    const lookUp = async (): Promise<ScheduleRun | undefined> => {
      await this.read(this.signal);
      if (this.control.triggers.some((trigger) => trigger.id === id)) return undefined;
      const [run] = await this.history(isWanted);
      if (run !== undefined) return run;
      throw invalidValue(this.keys.control, "the trigger was removed, or its run has left the history");
    };
    for await (const batch of kv.watch({ key: this.keys.state, signal: this.signal })) {
      const puts = batch.type === "reset" ? batch.entries : batch.changes.filter((change) => change.type === "put");
      const hasGap = batch.type === "reset" || puts.length < batch.changes.length;
      const seen = puts.map((entry) => scheduleStateOf(entry).lastRun).find(isWanted);
      if (seen) return runOf(seen, wallMs());
      const found = hasGap && (await context.store.persist(lookUp, this.signal ?? context.closing));
      if (found) return found;
    }
    throw this.signal?.aborted ? this.signal.reason : context.closing.reason;
  }

  async pause(): Promise<void> {
    await this.#change((control, { nextMs }) => {
      if (control.paused) return null;
      const pauses = pausesOf(control).filter(({ untilMs }) => untilMs >= nextMs);
      return { paused: true, pausedMs: this.deps.wallMs(), resumedMs: null, pauses: pauses.slice(-REQUESTS_MAX) };
    });
  }

  async resume(): Promise<void> {
    await this.#change(({ paused }) => (paused ? { paused: false, resumedMs: this.deps.wallMs() } : null));
  }

  cancel(): Promise<boolean> {
    return this.#change((control, state) => {
      const run = unfinishedRun({ state, control })?.run;
      return run === undefined ? null : { cancel: idOfRun(run) };
    }, true);
  }

  /** Reads both keys, and returns the state. If none is stored but the client knows the times, returns a new state. */
  async #read(): Promise<ScheduleState> {
    await this.read(this.signal);
    if (this.state !== null) return this.state;
    if (this.#settings === null) throw invalidOption("name", this.name, "the name of a schedule that exists");
    return newScheduleState(this.#settings, this.deps.wallMs());
  }

  /**
   * Applies the change that `decide` returns to the control, and tries again after a conflict. Returns false if
   * `decide` returns null.
   */
  async #change(decide: Decide, dependsOnState = false): Promise<boolean> {
    for (;;) {
      const state = await this.#read();
      const changed = decide(this.control, state);
      if (changed === null) return false;
      const isNew = this.state === null;
      const change = { ...(isNew && { state }), control: { ...this.control, ...changed } };
      const expect = isNew || dependsOnState ? this.unchanged("state", "control") : this.unchanged("control");
      if (await this.write(change, expect, { signal: this.signal })) return true;
    }
  }
}
