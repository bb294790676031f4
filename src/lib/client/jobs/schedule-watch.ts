/** Keeps the records of all of a client's schedules up to date with one watch, so that an idle schedule costs no message. */
import { abortablePause, linkSignals, sharedController } from "../calls/signals.ts";
import type { WatchBatch } from "../watch/watch.ts";
import { type JobDeps, JobReporter } from "./job.ts";
import { JOBS_PREFIX } from "./records.ts";
import { markStart, probationMsAfter } from "./roster.ts";
import { ABSENT, ScheduleRecord } from "./schedules/record.ts";
import { CONTROLS_PREFIX, SCHEDULES_PREFIX } from "./schedules/state.ts";
import { WriteBatcher } from "./schedules/write-batcher.ts";
import { StepLimit } from "./step-limit.ts";

/** Covers the states, the controls and `JOINED_KEY`. */
const WATCHED_PREFIX = `${JOBS_PREFIX}schedules`;
/** A replica writes this key when it is ready to take its share. */
const JOINED_KEY = `${WATCHED_PREFIX}-joined`;

/** Timers do not follow the wall clock, so it is checked for a jump this often. */
const CLOCK_CHECK_MS = 1000;
const JUMP_MS_MIN = 50;

const watches = new WeakMap<JobDeps, ScheduleWatch>();

export class ScheduleWatch {
  /** Changes whenever a replica has joined. */
  joinedRevision = 0;
  isOnProbation = false;
  readonly steps: StepLimit;
  readonly batcher: WriteBatcher;
  /** Resolves when the records have their first state. */
  readonly ready: Promise<void>;
  readonly #deps: JobDeps;
  readonly #records = new Map<string, ScheduleRecord>();
  /** The number of calls of `run` for each name. */
  readonly #users = new Map<string, number>();
  readonly #ended = sharedController();

  static of(deps: JobDeps): ScheduleWatch {
    const watch = watches.get(deps) ?? new ScheduleWatch(deps);
    watches.set(deps, watch);
    return watch;
  }

  private constructor(deps: JobDeps) {
    this.#deps = deps;
    this.steps = new StepLimit(deps.context.clock, this.ended);
    this.batcher = new WriteBatcher(deps);
    const { signal, unlink } = linkSignals(this.#ended.signal, deps.context.closing);
    this.ready = new Promise((resolve) => {
      void this.#follow(resolve, signal)
        .catch((error: unknown) => signal.aborted || this.#end(error))
        .finally(unlink);
    });
  }

  /** Aborts with the error that has ended the watch, or when its last record is closed. */
  get ended(): AbortSignal {
    return this.#ended.signal;
  }

  /** The number of schedules that this client runs. */
  get size(): number {
    return this.#users.size;
  }

  open(name: string): ScheduleRecord {
    this.#users.set(name, (this.#users.get(name) ?? 0) + 1);
    return this.#recordOf(name);
  }

  close(record: ScheduleRecord): void {
    const users = (this.#users.get(record.name) ?? 0) - 1;
    if (users > 0) this.#users.set(record.name, users);
    else this.#users.delete(record.name);
    this.#dropIfUnused(record);
    if (this.#users.size === 0) this.#end();
  }

  #end(reason?: unknown): void {
    if (!this.ended.aborted) watches.delete(this.#deps);
    this.#ended.abort(reason);
  }

  async #follow(onReady: () => void, signal: AbortSignal): Promise<void> {
    const reporter = new JobReporter(this.#deps, {});
    const deaths = await markStart(this.#deps, SCHEDULES_PREFIX, signal);
    void this.#join(deaths, reporter, signal);
    void this.#followClock(signal);
    await reporter.persist(async () => {
      for await (const batch of this.#deps.kv.watch({ prefix: WATCHED_PREFIX, signal })) {
        await this.steps.run("watch", signal, async () => this.#apply(batch));
        onReady();
      }
    }, signal);
  }

  async #join(deaths: number, reporter: JobReporter, signal: AbortSignal): Promise<void> {
    const { context, kv } = this.#deps;
    if (deaths > 0) {
      this.isOnProbation = true;
      reporter.beganProbation(deaths, probationMsAfter(deaths));
      await abortablePause(context.clock, probationMsAfter(deaths), signal);
      this.isOnProbation = false;
      this.#notifyAll();
    }
    // If a full store refuses the key, the work is only spread less evenly.
    await context.store.persist(() => kv.put(JOINED_KEY, ""), signal).catch(() => undefined);
  }

  async #followClock(signal: AbortSignal): Promise<void> {
    const { context, wallMs } = this.#deps;
    const offsetMs = (): number => wallMs() - context.clock.nowMs();
    for (let knownMs = offsetMs(); !signal.aborted; ) {
      await abortablePause(context.clock, CLOCK_CHECK_MS, signal);
      if (Math.abs(offsetMs() - knownMs) < JUMP_MS_MIN) continue;
      knownMs = offsetMs();
      this.#notifyAll();
    }
  }

  #apply(batch: WatchBatch): void {
    const changed = new Set(batch.type === "reset" ? this.#records.values() : []);
    for (const record of changed) for (const part of ["state", "control"] as const) record.set(part, ABSENT);
    for (const change of batch.type === "reset" ? batch.entries : batch.changes) {
      const { key, revision } = change;
      if (key === JOINED_KEY) this.joinedRevision = revision;
      const [part, prefix] = key.startsWith(SCHEDULES_PREFIX)
        ? (["state", SCHEDULES_PREFIX] as const)
        : (["control", CONTROLS_PREFIX] as const);
      if (!key.startsWith(prefix)) continue;
      const record = this.#recordOf(key.slice(prefix.length));
      if (revision <= record.revisionOf(part)) continue;
      record.set(part, "value" in change ? { revision, text: change.string() } : ABSENT);
      changed.add(record);
    }
    for (const record of changed) {
      record.notify();
      this.#dropIfUnused(record);
    }
  }

  #notifyAll(): void {
    for (const record of this.#records.values()) record.notify();
  }

  #recordOf(name: string): ScheduleRecord {
    const record = this.#records.get(name) ?? new ScheduleRecord(name, this.#deps);
    this.#records.set(name, record);
    return record;
  }

  #dropIfUnused(record: ScheduleRecord): void {
    const isAbsent = record.revisionOf("state") === 0 && record.revisionOf("control") === 0;
    if (isAbsent && !this.#users.has(record.name)) this.#records.delete(record.name);
  }
}
