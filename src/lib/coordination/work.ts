/**
 * Runs the application's work under a claim, and drains it: the work is asked to stop, and keeps its claim until it returns or until
 * its time for that is over.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import type { Timer } from "../ports/clock.ts";
import type { Claim } from "./claim.ts";
import type { ClientContext } from "./context.ts";
import type { Kv } from "./kv.ts";
import { linkSignals, onAbort } from "./signals.ts";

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

export type Work<T> = (grant: Grant) => T | Promise<T>;

export interface WorkOptions {
  /** Begins a drain. */
  readonly stop: AbortSignal;
  readonly drainMs: number;
  /** A drain does not abort the work's signal, but only waits for the work. */
  readonly letFinish?: boolean;
}

export interface RunningWork<T> {
  /** The signal that the work received. */
  readonly signal: AbortSignal;
  /** Settles as the work does. */
  readonly result: Promise<T>;
  /** Resolves when the work has settled, or when the time of a drain is over. */
  readonly drained: Promise<void>;
}

export const DRAIN_MS = 10_000;

/** The work that the current asynchronous call chain belongs to. There are several if one work takes another lock. */
const callers = new AsyncLocalStorage<readonly object[]>();

const claims = new WeakMap<Grant, Claim>();

/** Returns for how long the claim of a grant surely holds, even if this process stops now. */
export const remainingMsOf = (grant: Grant): number => claims.get(grant)?.remainingMs ?? 0;

export class WorkRunner {
  readonly #context: ClientContext;
  readonly #fencedKv: (claim: Claim) => Kv;
  /** Maps each work that is not drained to the function that stops waiting for it. */
  readonly #running = new Map<object, { readonly drained: Promise<void>; readonly giveUp: () => void }>();

  constructor(context: ClientContext, fencedKv: (claim: Claim) => Kv) {
    this.#context = context;
    this.#fencedKv = fencedKv;
  }

  /** The caller releases the claim. */
  start<T>(claim: Claim, work: Work<T>, { stop, drainMs, letFinish = false }: WorkOptions): RunningWork<T> {
    const { clock } = this.#context;
    const { name, lost, token: fencingToken } = claim;
    const { signal, unlink } = linkSignals(lost, letFinish ? undefined : stop);
    const grant: Grant = { name, signal, lost, fencingToken, kv: this.#fencedKv(claim) };
    claims.set(grant, claim);
    let giveUp = (): void => {};
    const drained = new Promise<void>((resolve) => {
      // No value is passed on: `resolve` would wait for a thenable that the work has thrown.
      giveUp = () => resolve();
    });
    this.#running.set(grant, { drained, giveUp });
    let timer: Timer | undefined;
    const cancel = onAbort(stop, () => {
      timer = clock.at(clock.nowMs() + drainMs, giveUp);
    });
    const outer = (callers.getStore() ?? []).filter((each) => this.#running.has(each));
    const result = callers.run([...outer, grant], async () => work(grant));
    result.then(giveUp, giveUp);
    // Work that outlasts its drain must still learn that it loses its claim.
    result.then(unlink, unlink);
    void drained.then(() => {
      this.#running.delete(grant);
      timer?.cancel();
      cancel();
    });
    return { signal, result, drained };
  }

  /** Stops waiting for the work that the caller is part of, which would otherwise wait for itself. */
  exemptCaller(): void {
    for (const grant of callers.getStore() ?? []) this.#running.get(grant)?.giveUp();
  }

  /** Resolves when all work is drained. */
  async drained(): Promise<void> {
    await Promise.all([...this.#running.values()].map(({ drained }) => drained));
  }
}
