/**
 * Runs the application's work under a claim, and drains it: the work is asked to stop, and keeps its claim until it returns or until
 * its time for that is over.
 */

import { callInFrame } from "../../platform/call-chain.ts";
import { newRunningJob, type RunningJob } from "../../platform/running-jobs.ts";
import { WAIT_MS_MAX } from "../../raft/core/types.ts";
import type { Timer } from "../../raft/ports/clock.ts";
import { checkedWhole } from "../calls/arguments.ts";
import { onAbort } from "../calls/signals.ts";
import type { ClientContext } from "../context.ts";
import type { Kv } from "../kv/kv.ts";
import type { ClientClaim } from "./claim.ts";
import { LazyAbort } from "./lazy-abort.ts";
import { lazyProperties } from "./lazy-properties.ts";

/**
 * What work receives when it holds a lock, leads an election, or runs as a `once`.
 * @example
 * await graft.locks.request("invoice/42", async ({ signal, fencingToken, kv }) => {
 *   await charge({ signal, fencingToken });
 *   await kv.put("invoice/42/state", "paid");
 * });
 */
export interface Grant {
  readonly name: string;
  /**
   * Aborts when the work should stop: the claim is lost, the client is closing, or the election's own signal has aborted. The work of a
   * `once` is left to finish while the client closes.
   */
  readonly signal: AbortSignal;
  /** Aborts, with LOCK_LOST, only when the claim is really gone. That happens before another client is granted it. */
  readonly lost: AbortSignal;
  /**
   * Greater than the token of every earlier holder, except that holders of a semaphore can share one. Give it to other systems, so that
   * they can refuse a former holder.
   */
  readonly fencingToken: number;
  /** The store. Its writes are refused with LOCK_LOST once the claim is over. */
  readonly kv: Kv;
}

export type GrantedWork<T> = (grant: Grant) => T | Promise<T>;

export interface WorkOptions {
  /** Begins a drain. */
  readonly stop: AbortSignal;
  readonly drainMs: number;
  /** A drain does not abort the work's signal, but only waits for the work. */
  readonly letFinish?: boolean;
  /** Called when the work has returned without an error. A drain waits for it as for the work. */
  readonly complete?: () => Promise<void>;
}

export interface RunningWork<T> {
  /** Whether the signal that the work received has aborted. */
  readonly signal: Pick<AbortSignal, "aborted">;
  /** Settles as the work does. */
  readonly result: Promise<T>;
  /** Resolves when the work has settled, or when the time of a drain is over. */
  readonly drained: Promise<void>;
}

const DRAIN_MS = 10_000;

export const checkedDrainMs = (drainMs: number | undefined): number =>
  checkedWhole("drainMs", drainMs ?? DRAIN_MS, 0, WAIT_MS_MAX);

const claims = new WeakMap<Grant, ClientClaim>();

/** Returns for how long the claim of a grant surely holds, even if this process stops now. */
export const remainingMsOf = (grant: Grant): number => claims.get(grant)?.remainingMs ?? 0;

const withLazyParts = lazyProperties<Pick<Grant, "kv" | "signal" | "lost">>(["kv", "signal", "lost"]);

/** Work that is not drained yet. */
interface Job extends RunningJob {
  readonly drained: Promise<void>;
  /** Stops waiting for the work after `drainMs` from now, instead of any earlier limit. */
  readonly limitDrain: (drainMs: number) => void;
  readonly giveUp: () => void;
}

export class WorkRunner {
  readonly #context: ClientContext;
  readonly #fencedKv: (claim: ClientClaim) => Kv;
  readonly #jobs = new Set<Job>();

  constructor(context: ClientContext, fencedKv: (claim: ClientClaim) => Kv) {
    this.#context = context;
    this.#fencedKv = fencedKv;
  }

  /** The caller releases the claim. */
  start<T>(claim: ClientClaim, work: GrantedWork<T>, options: WorkOptions): RunningWork<T> {
    const { name, lost, token: fencingToken } = claim;
    const signal = new LazyAbort();
    const unlinkLost = lost.forwardTo(signal);
    const unlinkStop = onAbort(options.letFinish ? undefined : options.stop, (reason) => signal.abort(() => reason));
    const unlink = (): void => {
      unlinkLost();
      unlinkStop();
    };
    let kv: Kv | undefined;
    const grant: Grant = withLazyParts(
      { name, fencingToken },
      { kv: () => (kv ??= this.#fencedKv(claim)), signal: () => signal.signal, lost: () => lost.signal },
    );
    claims.set(grant, claim);
    const { frame, drained, giveUp } = this.#register(options);
    const run = async (): Promise<T> => {
      try {
        // Work that outlasts its drain must still learn that it loses its claim, so the signals stay linked until it returns.
        const value = await callInFrame(frame, () => work(grant)).finally(unlink);
        await options.complete?.();
        return value;
      } finally {
        giveUp();
      }
    };
    return { signal, result: run(), drained };
  }

  get jobs(): RunningJob[] {
    return [...this.#jobs];
  }

  /** Gives all running work `drainMs` from now, instead of its own limit. */
  limitDrain(drainMs: number): void {
    for (const { limitDrain } of this.#jobs) limitDrain(drainMs);
  }

  /** Resolves when all work is drained. */
  async drained(): Promise<void> {
    await Promise.all([...this.#jobs].map(({ drained }) => drained));
  }

  #register({ stop, drainMs }: WorkOptions): Job {
    const { clock } = this.#context;
    let giveUp = (): void => {};
    const drained = new Promise<void>((resolve) => {
      giveUp = resolve;
    });
    let timer: Timer | undefined;
    const limitDrain = (ms: number): void => {
      timer?.cancel();
      timer = clock.at(clock.nowMs() + ms, giveUp);
    };
    const { frame, yielded, onYield } = newRunningJob();
    const job = { frame, yielded, onYield, drained, limitDrain, giveUp };
    this.#jobs.add(job);
    const cancel = onAbort(stop, () => limitDrain(drainMs));
    void drained.then(() => {
      this.#jobs.delete(job);
      job.onYield();
      timer?.cancel();
      cancel();
    });
    return job;
  }
}
