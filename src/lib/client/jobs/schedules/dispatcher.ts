/**
 * Serves all schedules of one client. It watches the controls and the roster, lets a fixed number of due schedules start at a time, and
 * paces the calls of their work. An idle schedule costs a timer, and no message.
 */
import { Fifo } from "../../../platform/fifo.ts";
import { nextTurn } from "../../../raft/ports/clock.ts";
import { abortablePause, onAbort, sharedController } from "../../calls/signals.ts";
import { limitsOf } from "../../limits.ts";
import type { WatchBatch } from "../../watch/watch.ts";
import { type JobDeps, JobReporter, type JobRun } from "../job.ts";
import { ReplicaRoster } from "../roster.ts";
import type { ScheduleSettings } from "./core.ts";
import { ABSENT, type KeyVersion } from "./record.ts";
import { type Dispatch, ScheduleReplica } from "./replica.ts";
import type { TickGrant } from "./run.ts";
import { RunPlaces } from "./run-places.ts";
import { CHANGED_KEY, CONTROLS_PREFIX, SCHEDULES_PREFIX, SKEW_MS_MAX } from "./state.ts";
import { WriteBatcher } from "./write-batcher.ts";

/** Covers the controls and `CHANGED_KEY`, but not the states. */
const WATCHED_PREFIX = SCHEDULES_PREFIX.replace(/\/$/, "-");

/** A start that waits in the session takes far more memory than a place in the queue. */
const STARTS_UNDER_WAY_MAX = 256;
/** Work is called this often in as many milliseconds. Runs that begin together can also end by one log entry. */
const CALLS_PER_GROUP = 8;
/** The timers are set again when the wall clock has moved this far from the monotonic one. */
const JUMP_MS_MIN = 50;

const dispatchers = new WeakMap<JobDeps, Dispatcher>();

/** Returns the settings of a schedule that the client runs. */
export const startedSettings = (deps: JobDeps, name: string): ScheduleSettings | undefined =>
  dispatchers.get(deps)?.replicasOf(name)[0]?.settings;

/** Resolves when `job` has stopped, and its work is drained. */
export function runSchedule(deps: JobDeps, settings: ScheduleSettings, job: JobRun<TickGrant>): Promise<void> {
  const dispatcher = dispatchers.get(deps) ?? new Dispatcher(deps);
  dispatchers.set(deps, dispatcher);
  return dispatcher.run(settings, job);
}

class Dispatcher implements Dispatch {
  readonly deps: JobDeps;
  readonly roster: ReplicaRoster;
  readonly places: RunPlaces;
  readonly batcher: WriteBatcher;
  hasRoom = false;
  readonly #replicas = new Map<string, ScheduleReplica[]>();
  readonly #due = new Fifo<ScheduleReplica>();
  readonly #starting = new Set<ScheduleReplica>();
  readonly #stop = sharedController();
  /** Null until the watch has brought its first state. */
  #controls: Map<string, KeyVersion> | null = null;
  #quotaRead: Promise<void> | null = null;
  #lastCall = Promise.resolve();
  #group = { endMs: 0, calls: 0 };

  constructor(deps: JobDeps) {
    const { signal } = this.#stop;
    const reporter = new JobReporter(deps, {});
    this.deps = deps;
    this.roster = new ReplicaRoster(deps, reporter, SCHEDULES_PREFIX, signal);
    this.places = new RunPlaces(deps.maxRuns);
    this.batcher = new WriteBatcher(deps);
    const unlink = onAbort(deps.context.closing, () => this.#end());
    onAbort(signal, unlink);
    this.#follow(reporter, signal).catch((error: unknown) => {
      if (!signal.aborted) for (const replica of this.#all) replica.fail(error);
      this.#end();
    });
  }

  replicasOf(name: string): ScheduleReplica[] {
    return this.#replicas.get(name) ?? [];
  }

  async run(settings: ScheduleSettings, job: JobRun<TickGrant>): Promise<void> {
    const { name } = settings;
    const replica = new ScheduleReplica(this, settings, job);
    this.#replicas.set(name, [...this.replicasOf(name), replica]);
    if (this.#controls !== null) replica.setControl(this.#controls.get(name) ?? ABSENT);
    try {
      await replica.ended;
    } finally {
      const others = this.replicasOf(name).filter((other) => other !== replica);
      if (others.length > 0) this.#replicas.set(name, others);
      else this.#replicas.delete(name);
      if (this.#replicas.size === 0) this.#end();
    }
  }

  enqueue(replica: ScheduleReplica): void {
    this.#due.push(replica);
    this.#startDue();
  }

  endStart(replica: ScheduleReplica): void {
    if (this.#starting.delete(replica)) this.#startDue();
  }

  readQuota(): Promise<void> {
    const read = async (): Promise<void> => {
      const { usedBytes, storeBytes } = limitsOf(await this.deps.context.store.query({ getLimits: {} }));
      this.hasRoom = storeBytes === 0 || usedBytes < storeBytes / 2;
    };
    this.#quotaRead ??= Promise.allSettled([read()]).then(() => {
      this.#quotaRead = null;
    });
    return this.#quotaRead;
  }

  /** A group also ends when its time is over, so the sockets are read after work that has blocked the event loop. */
  pace(): Promise<void> {
    const { clock } = this.deps.context;
    this.#lastCall = this.#lastCall.then(async () => {
      const leftMs = this.#group.endMs - clock.nowMs();
      if (this.#stop.signal.aborted || (leftMs > 0 && ++this.#group.calls <= CALLS_PER_GROUP)) return;
      if (leftMs > 0) await abortablePause(clock, leftMs, this.#stop.signal);
      else await nextTurn(clock);
      this.#group = { endMs: clock.nowMs() + CALLS_PER_GROUP, calls: 1 };
    });
    return this.#lastCall;
  }

  get #all(): ScheduleReplica[] {
    return [...this.#replicas.values()].flat();
  }

  #startDue(): void {
    while (this.#starting.size < STARTS_UNDER_WAY_MAX) {
      const replica = this.#due.shift();
      if (replica === undefined) return;
      if (replica.beginCheck()) this.#starting.add(replica);
    }
  }

  #end(): void {
    if (!this.#stop.signal.aborted) dispatchers.delete(this.deps);
    this.#stop.abort();
  }

  async #follow(reporter: JobReporter, signal: AbortSignal): Promise<void> {
    await this.roster.join();
    await this.roster.follow(() => {
      for (const replica of this.#all) replica.onDeparture();
    });
    const followControls = async (): Promise<void> => {
      for await (const batch of this.deps.kv.watch({ prefix: WATCHED_PREFIX, signal })) this.#apply(batch);
    };
    await Promise.all([reporter.persist(followControls, signal), this.#followClock(signal)]);
  }

  async #followClock(signal: AbortSignal): Promise<void> {
    const { context, wallMs } = this.deps;
    const offsetMs = (): number => wallMs() - context.clock.nowMs();
    for (let knownMs = offsetMs(); !signal.aborted; await abortablePause(context.clock, SKEW_MS_MAX, signal)) {
      // The lease shows since when the client is connected, so it is needed even if a full store has refused the roster's marks.
      context.lease();
      if (Math.abs(offsetMs() - knownMs) < JUMP_MS_MIN) continue;
      knownMs = offsetMs();
      for (const replica of this.#all) replica.onClockJump();
    }
  }

  #apply(batch: WatchBatch): void {
    const isReset = batch.type === "reset";
    if (isReset || this.#controls === null) this.#controls = new Map();
    for (const change of isReset ? batch.entries : batch.changes) {
      const { key, revision } = change;
      const text = "value" in change ? change.string() : undefined;
      if (key === CHANGED_KEY) for (const replica of this.replicasOf(text ?? "")) replica.wake(revision);
      if (!key.startsWith(CONTROLS_PREFIX)) continue;
      const name = key.slice(CONTROLS_PREFIX.length);
      if (text === undefined) this.#controls.delete(name);
      else this.#controls.set(name, { revision, text });
      for (const replica of this.replicasOf(name))
        if (revision > replica.record.revisionOf("control")) replica.setControl(this.#controls.get(name) ?? ABSENT);
    }
    if (isReset) for (const replica of this.#all) replica.setControl(this.#controls.get(replica.record.name) ?? ABSENT);
  }
}
