/**
 * Runs work that only the leader may do: starts it while the lease is held, and aborts it before a
 * hand-over or when the lease ends.
 *
 * Invariant: work starts only under a lease and outside a drain. A timer in this thread reads the shared lease, so the
 * work is aborted when the lease expires even if the Raft thread hangs. No signal reaches a suspended machine, so
 * external writes must carry the fencing token. Each call yields to the event loop once; otherwise short work in a loop
 * would starve this thread.
 */

import { checkFunction } from "../client/values/arguments.ts";
import { GraftError } from "../errors.ts";
import { awaitersAmong, callInFrame } from "../platform/call-chain.ts";
import { within } from "../platform/deadline.ts";
import { LazyAbort } from "../platform/lazy-abort.ts";
import { newRunningJob, type RunningJob, workFailure } from "../platform/running-jobs.ts";
import { abortable, unlessAborted } from "../platform/signals.ts";
import { clearTimeout, setImmediate, setTimeout } from "../platform/timers.ts";
import { asWorkSignal, workEnded } from "../platform/work-signals.ts";
import type { MemberChange } from "../raft/core/event.ts";
import { signalOf } from "./arguments.ts";
import type { LeaseCell, LeaseReading } from "./lease-cell.ts";

/** The argument that `lead()` and `run()` pass to the work. */
export interface Lead {
  /**
   * Aborted when the work should stop: before a planned hand-over, while the lease is still held, or when the lease is
   * lost. Its reason is a GraftError LEAD_LOST, or the reason of the signal that was given to `run()`. Work that
   * throws gets an AbortError.
   */
  readonly signal: AbortSignal;
  /**
   * Aborted only when the lease is really gone, with a GraftError LEAD_LOST. Pass it to calls that
   * may finish during a drain.
   */
  readonly lost: AbortSignal;
  /**
   * The leader's term, which grows with every leader. Send it with each external write, and let the
   * receiver refuse a smaller one.
   */
  readonly fencingToken: number;
}

/** The options of `RaftNode.lead`. */
export interface LeadOptions {
  /** Ends the wait for the lease. Work that has started continues. */
  readonly signal?: AbortSignal;
}

/** The options of `RaftNode.run`. */
export interface RunOptions {
  /** Ends the loop, and aborts the work that is running. */
  readonly signal?: AbortSignal;
}

export type Work<T> = (lead: Lead) => Promise<T> | T;

export const DRAIN_MS_DEFAULT = 10_000;

/** A lease that is being written is read again after this long. */
const RETRY_MS = 1;

interface Waiter {
  readonly begin: (lease: LeaseReading) => void;
  readonly giveUp: (reason: unknown) => void;
}

/** One call of the work, until it returns. */
interface Job extends RunningJob {
  readonly term: number;
  /** The cell's count when the job began. */
  readonly revocations: bigint;
  readonly stop: AbortController;
  readonly lost: AbortController;
  /** Aborts when the work has settled or has lost the lease, which ends its mirrors. */
  readonly ended: LazyAbort;
  /** A drain waits for the job only while this is 0. Each hand-over that the job itself is waiting for adds 1. */
  exemptions: number;
}

const nextTurn = (): Promise<void> => new Promise((resolve) => void setImmediate(() => resolve()));

export class LeaseGuard {
  readonly #nodeId: string;
  readonly #cell: LeaseCell;
  readonly #drainMs: number;
  readonly #waiting = new Set<Waiter>();
  readonly #jobs = new Set<Job>();
  /** One controller for each `run()` loop. */
  readonly #loops = new Set<AbortController>();
  /**
   * Aborted by `abandonWork`. Each `run()` waits for this, and a promise would keep the async context of every such
   * caller until the node stops.
   */
  readonly #abandoned = new AbortController();
  #timer: NodeJS.Timeout | null = null;
  #isClosed = false;
  /** The last drain, set once the node is closing. No work starts after that. */
  #drained: Promise<void> | null = null;
  #isOverdue = false;
  #onDrained: () => void = () => undefined;
  #onStopped: (failure: GraftError | null) => void = () => undefined;
  readonly #stopped = new Promise<GraftError | null>((resolve) => {
    this.#onStopped = resolve;
  });

  constructor(nodeId: string, cell: LeaseCell, drainMs = DRAIN_MS_DEFAULT) {
    this.#nodeId = nodeId;
    this.#cell = cell;
    this.#drainMs = drainMs;
  }

  get jobs(): RunningJob[] {
    return [...this.#jobs];
  }

  isLeader(): boolean {
    return !this.#isClosed && this.#held() !== null;
  }

  /** See `RaftNode.lead`. */
  async lead<T>(work: Work<T>, options?: LeadOptions): Promise<T> {
    checkFunction("work", work);
    return this.#underLease((job) => work(leadOf(job)), signalOf("lead", options));
  }

  /** See `RaftNode.run`. */
  async run(work: Work<unknown>, options?: RunOptions): Promise<void> {
    checkFunction("work", work);
    const signal = signalOf("run", options);
    const loop = new AbortController();
    const ended = new Promise((resolve) => loop.signal.addEventListener("abort", resolve));
    const end = (): void => loop.abort(signal?.reason);
    signal?.addEventListener("abort", end);
    this.#loops.add(loop);
    if (signal?.aborted === true || this.#isEnding) end();
    try {
      const repeating = this.#repeat(work, loop.signal);
      await Promise.race([repeating, ended]);
      const abandoned = this.#abandoned.signal;
      await within(unlessAborted(abortable(repeating, abandoned), abandoned), this.#drainMs);
    } finally {
      signal?.removeEventListener("abort", end);
      this.#loops.delete(loop);
    }
    const failure = signal?.aborted === true ? null : await this.#stopped;
    if (failure !== null) throw failure;
  }

  /** Calls `handOver`. If running work awaits this call, no drain waits for that work until `handOver` has settled. */
  async exemptingCaller<T>(handOver: () => Promise<T>): Promise<T> {
    const handedOver = handOver();
    const jobs = await awaitersAmong(this.#jobs);
    for (const job of jobs) this.#exempt(job, 1);
    try {
      return await handedOver;
    } finally {
      for (const job of jobs) this.#exempt(job, -1);
      // The worker's answer may overtake its notification that the lease has ended.
      this.poll();
    }
  }

  /** Calls `begin`. A change that removes or replaces this node is a hand-over, so it exempts the caller. */
  changingMembers(change: MemberChange, begin: () => Promise<void>): Promise<void> {
    const id = change.type === "add" ? change.member.id : change.id;
    return id === this.#nodeId ? this.exemptingCaller(begin) : begin();
  }

  /**
   * Prepares for the node's stop: aborts all work and starts no more. Resolves when the work has returned, `drainMs`
   * after the first call, or when the node has stopped.
   */
  drain(): Promise<void> {
    // Work that is overdue must not delay a later step of the stop by another drain.
    if (this.#isOverdue) for (const job of this.#jobs) this.#exempt(job, 1);
    this.#drained ??= this.#untilReturned();
    this.#endWork();
    return this.#drained;
  }

  /**
   * Reacts to a change of the lease or of the drain. The lease is read once, because a second reading could show a
   * change for which the first has only set the timer.
   */
  poll(): void {
    const found = this.#isClosed ? null : this.#cell.poll();
    const held = found === "beingWritten" ? null : begun(found);
    // The timer is set before any listener runs, because a listener may be slow or may call this method again.
    this.#schedulePoll(found === null ? null : nextPollMs(found));
    const isDraining = this.#drained !== null || this.#cell.work.isDraining();
    for (const job of [...this.#jobs])
      if (job.term !== held?.term || job.revocations !== this.#cell.revocations()) this.#abortLost(job);
      else if (isDraining && !job.stop.signal.aborted) job.stop.abort(handingOver(this.#nodeId));
    if (held !== null && !isDraining) for (const { begin } of [...this.#waiting]) begin(held);
  }

  /**
   * Ends all work and rejects all waiting callers. It is called when the node has stopped, on request or because of
   * `failure`.
   */
  close(failure: GraftError | null = null): void {
    this.#isClosed = true;
    this.#onStopped(this.#drained === null ? failure : null);
    this.#onDrained();
    this.#endWork();
    const error = new GraftError("NODE_STOPPED", `${this.#nodeId} is not running`, { node: this.#nodeId });
    for (const { giveUp } of [...this.#waiting]) giveUp(error);
  }

  /** Lets each `run()` end with the node, without waiting for its work to return. */
  abandonWork(): void {
    this.#abandoned.abort();
  }

  get #isEnding(): boolean {
    return this.#isClosed || this.#drained !== null;
  }

  #endWork(): void {
    this.poll();
    for (const loop of [...this.#loops]) loop.abort();
  }

  async #underLease<T>(work: (job: Job) => Promise<T> | T, signal: AbortSignal | undefined): Promise<T> {
    await nextTurn();
    let job: Job | null = null;
    while (job === null) {
      const { term } = await this.#lease(signal);
      // Other callers start in the same turn. They may have aborted the signal, or blocked this thread
      // until the lease expired.
      signal?.throwIfAborted();
      job = this.#register(term);
    }
    this.poll();
    try {
      return await callInFrame(job.frame, work.bind(undefined, job));
    } catch (error) {
      job.stop.abort(workFailure("the leader's lease", error));
      throw error;
    } finally {
      this.#unregister(job);
      this.poll();
    }
  }

  /** The job is counted before the checks. So either this thread sees the drain, or the Raft thread sees the job. */
  #register(term: number): Job | null {
    const job = {
      ...newRunningJob(),
      term,
      revocations: this.#cell.revocations(),
      stop: new AbortController(),
      lost: new AbortController(),
      ended: new LazyAbort(),
      exemptions: 0,
    };
    this.#jobs.add(job);
    this.#publishCounts();
    if (!this.#isEnding && !this.#cell.work.isDraining() && this.#held()?.term === term) return job;
    this.#unregister(job);
    return null;
  }

  #unregister(job: Job): void {
    this.#jobs.delete(job);
    job.onYield();
    job.ended.abort(workEnded);
    this.#publishCounts();
  }

  #exempt(job: Job, change: 1 | -1): void {
    if (!this.#jobs.has(job)) return;
    job.exemptions += change;
    this.#publishCounts();
  }

  #publishCounts(): void {
    const awaited = [...this.#jobs].filter(({ exemptions }) => exemptions === 0).length;
    this.#cell.work.setCounts(this.#jobs.size, awaited);
    if (awaited === 0) this.#onDrained();
  }

  async #untilReturned(): Promise<void> {
    if (this.#isClosed || !this.#cell.work.isAwaited()) return;
    const returned = new Promise<void>((resolve) => {
      this.#onDrained = resolve;
    });
    this.#isOverdue = (await within(returned, this.#drainMs)) === "late";
  }

  async #repeat(work: Work<unknown>, end: AbortSignal): Promise<void> {
    const once = async (job: Job): Promise<void> => {
      const stop = (): void => job.stop.abort(end.reason);
      end.addEventListener("abort", stop);
      try {
        await work(leadOf(job));
      } catch (error) {
        // The work may have noticed the loss of the lease before the timer did.
        this.poll();
        if (!job.stop.signal.aborted) throw error;
      } finally {
        end.removeEventListener("abort", stop);
      }
    };
    try {
      for (;;) await this.#underLease(once, end);
    } catch (error) {
      if (!end.aborted) throw error;
    }
  }

  #held(): LeaseReading | null {
    return begun(this.#cell.read());
  }

  #lease(signal: AbortSignal | undefined): Promise<LeaseReading> {
    return new Promise((resolve, reject) => {
      const abort = (): void => waiting.giveUp(signal?.reason);
      const settle = (): void => {
        this.#waiting.delete(waiting);
        signal?.removeEventListener("abort", abort);
      };
      const waiting: Waiter = {
        begin: (lease) => {
          settle();
          resolve(lease);
        },
        giveUp: (reason) => {
          settle();
          reject(reason);
        },
      };
      this.#waiting.add(waiting);
      signal?.addEventListener("abort", abort);
      if (signal?.aborted === true) abort();
      else if (this.#isClosed) this.close();
      else this.poll();
    });
  }

  #abortLost({ stop, lost, ended }: Job): void {
    if (lost.signal.aborted) return;
    const node = this.#nodeId;
    const reason = new GraftError("LEAD_LOST", `${node} has lost its leader lease`, { node });
    // `lost` comes first, so that a listener of `signal` can tell a loss from a drain.
    lost.abort(reason);
    stop.abort(reason);
    ended.abort(() => reason);
  }

  /** Sets the timer for the next `poll`. With null, only a notification causes a poll. */
  #schedulePoll(ms: number | null): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    const isWanted = ms !== null && this.#waiting.size + this.#jobs.size > 0;
    this.#timer = isWanted ? setTimeout(() => this.poll(), ms) : null;
  }
}

const leadOf = ({ stop, lost, term, ended }: Job): Lead => ({
  signal: asWorkSignal(stop.signal, ended),
  lost: asWorkSignal(lost.signal, ended),
  fencingToken: term,
});

const handingOver = (node: string): GraftError =>
  new GraftError("LEAD_LOST", `${node} is about to give up leadership`, { node, reason: "handover" });

const begun = (lease: LeaseReading | null): LeaseReading | null => (lease?.beginsInMs === 0 ? lease : null);

/** Returns the time until the lease begins, for waiting callers, or until it may end, for running work. */
function nextPollMs(found: LeaseReading | "beingWritten"): number {
  if (found === "beingWritten") return RETRY_MS;
  return Math.ceil(found.beginsInMs > 0 ? found.beginsInMs : found.endsInMs);
}
