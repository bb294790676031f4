/**
 * Counts the calls of the client's public methods, and publishes them on a tracing channel of
 * `node:diagnostics_channel`. Schedules and shards use these methods too, so their calls count like the application's.
 *
 * Each public method of the client goes through `call` or `iterate` once, and uses no other public method.
 *
 * Invariant: a call starts synchronously, so the order of a client's writes does not depend on subscribers.
 *
 * A lock's callback runs in the context of its call, so a store that is bound to `start` makes spans nest. A watch is
 * one call, from its first `next()` until it ends.
 */
import { tracingChannel } from "node:diagnostics_channel";
import type { Clock } from "../../platform/clock.ts";
import { errorCopy } from "../../platform/error-copy.ts";
import { isRefusedBySimulation, neverSettled } from "../simulation-seam.ts";
import type { ClientMonitor } from "./monitor.ts";

/**
 * What subscribers of the tracing channel `graft-ts:call` receive. Node.js adds `result` or `error`
 * when the call has settled.
 */
export interface TracedCall {
  /** The method, such as "kv.put", "locks.request" or "once". */
  readonly operation: string;
  readonly cluster: string;
  /** The key, the prefix or the names that the call concerns, if there are any. */
  readonly target: string | readonly string[] | undefined;
  readonly result?: unknown;
  readonly error?: unknown;
}

const channel = tracingChannel<unknown, TracedCall>("graft-ts:call");

/** `channel.hasSubscribers` is missing in some runtimes. */
const hasSubscribers = (): boolean =>
  channel.start.hasSubscribers ||
  channel.end.hasSubscribers ||
  channel.asyncStart.hasSubscribers ||
  channel.asyncEnd.hasSubscribers ||
  channel.error.hasSubscribers;

/** The caller gets the error itself, and the subscribers get a copy, because they may record all its fields. */
function traced<T>(perform: () => Promise<T>, context: TracedCall): Promise<T> {
  let failure: unknown;
  const performForSubscribers = (): Promise<T> =>
    perform().catch((error: unknown) => {
      failure = error;
      throw errorCopy(error);
    });
  // The declaration of `tracePromise` omits its result.
  const call = channel.tracePromise(performForSubscribers, context) as unknown as Promise<T>;
  return call.catch(() => Promise.reject(failure));
}

export class CallTracer {
  readonly #cluster: string;
  readonly #monitor: ClientMonitor;
  readonly #clock: Clock;

  constructor(cluster: string, monitor: ClientMonitor, clock: Clock) {
    this.#cluster = cluster;
    this.#monitor = monitor;
    this.#clock = clock;
  }

  /** Makes one call. `subject` is its first argument. `perform` must reject instead of throwing. */
  call<T>(operation: string, subject: unknown, perform: () => Promise<T>): Promise<T> {
    if (isRefusedBySimulation(this.#clock)) return neverSettled();
    this.#monitor.counts.calls += 1;
    if (!hasSubscribers()) return perform().catch(this.#onFailure);
    const context = { operation, cluster: this.#cluster, target: targetOf(subject) };
    return traced(perform, context).catch(this.#onFailure);
  }

  /**
   * Makes one call that lasts from the first `next()` of an iteration until its end.
   *
   * `generate` receives a signal that aborts when the consumer leaves, and must then finish without waiting for
   * anything. By itself a generator queues `return()` behind a pending `next()`, so a destroyed stream would keep it
   * running until its next value.
   */
  iterate<T>(
    operation: string,
    subject: unknown,
    generate: (left: AbortSignal) => AsyncGenerator<T, void>,
  ): AsyncGenerator<T, void> {
    const left = new AbortController();
    const iteration = generate(left.signal);
    let settle: { resolve(): void; reject(error: unknown): void } | undefined;
    const whole = (): Promise<void> =>
      new Promise((resolve, reject) => {
        settle = { resolve, reject };
      });
    for (const key of ["next", "return", "throw"] as const) {
      const step: (value: never) => Promise<IteratorResult<T, void>> = iteration[key].bind(iteration);
      iteration[key] = async (value?: unknown) => {
        if (settle === undefined) this.call(operation, subject, whole).catch(() => undefined);
        if (key !== "next") left.abort();
        try {
          const result = await step(value as never);
          if (result.done) settle?.resolve();
          return result;
        } catch (error) {
          settle?.reject(error);
          throw error;
        }
      };
    }
    return iteration;
  }

  readonly #onFailure = (error: unknown): Promise<never> => {
    if (this.#monitor.simulator.isHalted?.()) return neverSettled();
    this.#monitor.callFailed(error);
    throw error;
  };
}

function targetOf(subject: unknown): TracedCall["target"] {
  if (Array.isArray(subject)) return subject.filter((name) => typeof name === "string");
  const { key, prefix, write } = Object(subject);
  return [subject, key, prefix, write?.[0]?.put, write?.[0]?.delete].find((name) => typeof name === "string");
}
