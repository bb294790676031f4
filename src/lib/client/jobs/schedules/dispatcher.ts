/**
 * Serves all schedules of one client. The dispatcher watches the controls and the peers, limits how many due schedules
 * start at a time, and paces the calls of their work. An idle schedule costs one timer and no messages.
 */

import { nextTurn } from "../../../platform/clock.ts";
import { abortablePause, onAbort } from "../../../platform/signals.ts";
import { WriteBatcher } from "../../kv/write-batcher.ts";
import { mayPass } from "../../lease/release-retries.ts";
import { limitsOf } from "../../limits.ts";
import { type JobDeps, JobTask } from "../job.ts";
import type { ScheduleSettings } from "./core.ts";
import { SchedulePeers } from "./peers.ts";
import { RunSlots, type SlotOwner } from "./run-slots.ts";
import { CHANGED_KEY, CONTROLS_PREFIX, SCHEDULES_PREFIX, SKEW_MS_MAX } from "./state.ts";

/**
 * The most schedules that may be checking their records at once. The others wait in a queue, which takes far less
 * memory than their requests would take in the session.
 */
const STARTS_UNDER_WAY_MAX = 256;
/**
 * Work is called in groups of up to 16 calls, one group every 16 ms. Runs that begin together often end together, and
 * their results then share one log entry.
 */
const CALLS_PER_GROUP = 16;
/**
 * A shift of the wall clock against the monotonic clock by this much counts as a jump, after which the timers are set
 * again.
 */
const JUMP_MS_MIN = 50;

/** A schedule, as its dispatcher sees it. */
export interface Dispatched {
  readonly job: JobTask & { readonly settings: ScheduleSettings };
  /** Is called when the records may have changed. `event` identifies the cause, and is the same on all replicas. */
  onNews(event: number): void;
  /** Is called when another client has stopped running schedules, or has died. */
  onDeparture(): void;
  onClockJump(): void;
}

/** The dispatcher of each client. It exists only while the client runs at least one schedule. */
export const dispatchers = new WeakMap<JobDeps, Dispatcher>();

export class Dispatcher extends JobTask {
  readonly peers = new SchedulePeers(this, SCHEDULES_PREFIX);
  /**
   * Limits the checks in progress. A schedule holds a slot from the beginning of a check until the check ends or calls
   * the work.
   */
  readonly starts = new RunSlots(this.deps.context.clock, STARTS_UNDER_WAY_MAX);
  /**
   * Limits the runs to `maxRuns`. A schedule takes a slot before it takes the claim, and holds it until its run has
   * ended.
   */
  readonly runs = new RunSlots(this.deps.context.clock, this.deps.maxRuns);
  readonly batcher = new WriteBatcher(this.deps);
  /** True if, at the last `readQuota`, the store had no quota or used less than half of it. */
  hasRoom = false;
  readonly #schedules = new Map<string, Dispatched>();
  #isWatching = false;
  #mustPublish = false;
  #quotaRead: Promise<unknown> | null = null;
  #lastCall = Promise.resolve();
  #group = { endMs: 0, calls: 0 };

  constructor(deps: JobDeps) {
    super(deps, {});
    dispatchers.set(deps, this);
    onAbort(this.stop, () => dispatchers.delete(deps));
    this.peers.onChange = () => (this.#mustPublish = true);
    this.#follow().catch((error: unknown) => {
      if (!this.stop.aborted) this.#forAll(({ job }) => job.fail(error));
      this.end();
    });
  }

  named(name: string): Dispatched | undefined {
    return this.#schedules.get(name);
  }

  add(schedule: Dispatched): void {
    this.#schedules.set(schedule.job.settings.name, schedule);
    this.#mustPublish = true;
    if (this.#isWatching) schedule.onNews(0);
  }

  remove(schedule: Dispatched): void {
    this.#mustPublish = true;
    this.#schedules.delete(schedule.job.settings.name);
    if (this.#schedules.size === 0) this.end();
  }

  leaveSlots(owner: SlotOwner): void {
    this.starts.leave(owner);
    this.runs.leave(owner);
  }

  publishNames(): void {
    if (this.#mustPublish)
      this.peers.publish([...this.#schedules.keys()]).catch((error) => (this.#mustPublish ||= mayPass(error)));
    this.#mustPublish = false;
  }

  readQuota(): Promise<unknown> {
    const read = async (): Promise<void> => {
      const { usedBytes, storeBytes } = limitsOf(await this.deps.context.store.query({ getLimits: {} }));
      this.hasRoom = storeBytes === 0 || usedBytes < storeBytes / 2;
    };
    this.#quotaRead ??= Promise.allSettled([read()]).then(() => (this.#quotaRead = null));
    return this.#quotaRead;
  }

  /**
   * Resolves when the next work may be called. A group of calls ends when it is full, or when its time is over. In the
   * second case the event loop gets a turn first, so that the sockets are read after work that has blocked the loop.
   */
  pace(): Promise<void> {
    const { clock } = this.deps.context;
    this.#lastCall = this.#lastCall.then(async () => {
      const leftMs = this.#group.endMs - clock.nowMs();
      if (this.stop.aborted || (leftMs > 0 && ++this.#group.calls <= CALLS_PER_GROUP)) return;
      if (leftMs > 0) await abortablePause(clock, leftMs, this.stop);
      else await nextTurn(clock);
      this.#group = { endMs: clock.nowMs() + CALLS_PER_GROUP, calls: 1 };
    });
    return this.#lastCall;
  }

  #forAll(action: (schedule: Dispatched) => void): void {
    for (const schedule of [...this.#schedules.values()]) action(schedule);
  }

  async #follow(): Promise<void> {
    await this.peers.join();
    await this.persist(() => this.peers.follow(() => this.#forAll((schedule) => schedule.onDeparture())));
    await Promise.all([this.persist(() => this.#watchControls()), this.#maintain()]);
  }

  /**
   * Once a second, makes sure that the client has a lease, publishes changed names, and checks for a jump of the wall
   * clock.
   */
  async #maintain(): Promise<void> {
    const { context, wallMs } = this.deps;
    const offsetMs = (): number => wallMs() - context.clock.nowMs();
    for (let knownMs = offsetMs(); !this.stop.aborted; await abortablePause(context.clock, SKEW_MS_MAX, this.stop)) {
      // The age of the lease shows how long the client has been connected. So the client needs a lease even if a full
      // store has refused the marks of `roster.ts`.
      context.lease();
      this.publishNames();
      if (Math.abs(offsetMs() - knownMs) < JUMP_MS_MIN) continue;
      knownMs = offsetMs();
      this.#forAll((schedule) => schedule.onClockJump());
    }
  }

  /**
   * Notifies each schedule of changes. The watched prefix covers the controls and `CHANGED_KEY`, but not the states.
   */
  async #watchControls(): Promise<void> {
    for await (const batch of this.deps.kv.watch({ prefix: SCHEDULES_PREFIX.replace(/\/$/, "-"), signal: this.stop })) {
      this.#isWatching = true;
      if (batch.type === "reset") this.#forAll((schedule) => schedule.onNews(0));
      for (const change of batch.type === "reset" ? [] : batch.changes) {
        const announced = change.key === CHANGED_KEY && change.type === "put" ? change.string() : "";
        const name = change.key.startsWith(CONTROLS_PREFIX) ? change.key.slice(CONTROLS_PREFIX.length) : announced;
        this.named(name)?.onNews(change.revision);
      }
    }
  }
}
