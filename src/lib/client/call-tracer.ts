/**
 * Counts the application's calls, and publishes them on a tracing channel of `node:diagnostics_channel`.
 *
 * The application gets `kv`, `locks` and the like behind a proxy, so every method of those classes is a call without any code of its
 * own. The methods run on the object itself, so what they call in turn is not counted again.
 *
 * Invariant: a call starts synchronously, so the order of a client's writes does not depend on subscribers.
 */
import { tracingChannel } from "node:diagnostics_channel";
import type { ClientMonitor } from "./monitor.ts";

/** What subscribers of the tracing channel `graft-ts:call` receive. Node.js adds `result` or `error` when the call has settled. */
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

/** The methods that return no promise, but an iterator or an object with further calls. */
const ITERATORS: readonly string[] = ["watch", "observe"];
const FACTORIES: readonly string[] = ["json"];

/** The methods that wait through any outage, and so never report one. */
const ENDLESS: readonly string[] = [...ITERATORS, "mirror", "run"];

type Method = (...args: unknown[]) => unknown;
type Iteration = AsyncGenerator<unknown, unknown>;

export class CallTracer {
  readonly #cluster: string;
  readonly #monitor: ClientMonitor;

  constructor(cluster: string, monitor: ClientMonitor) {
    this.#cluster = cluster;
    this.#monitor = monitor;
  }

  /** Makes one call. `subject` is its first argument. */
  run<T>(operation: string, subject: unknown, call: () => Promise<T>): Promise<T> {
    this.#monitor.counts.calls += 1;
    if (!hasSubscribers()) return call().catch(this.#onFailure);
    const context = { operation, cluster: this.#cluster, target: targetOf(subject) };
    // The declaration of `tracePromise` omits its result.
    return (channel.tracePromise(call, context) as unknown as Promise<T>).catch(this.#onFailure);
  }

  /** Returns `object` with each method as the call `<scope>.<method>`. `name` is the target of all of them, if it is given. */
  traced<T extends object>(scope: string, object: T, name?: string): T {
    const calls = new Map<unknown, Method>();
    return new Proxy(object, {
      get: (_, key) => {
        const value: unknown = Reflect.get(object, key);
        if (typeof value !== "function" || key in Object.prototype || Object.hasOwn(object, key)) return value;
        let call = calls.get(value);
        if (call === undefined) {
          const method: Method = value.bind(object);
          call = typeof key === "string" ? this.#callOf(scope, key, method, name) : method;
          calls.set(value, call);
        }
        return call;
      },
    });
  }

  #callOf(scope: string, key: string, method: Method, name: string | undefined): Method {
    const operation = `${scope}.${key}`;
    if (FACTORIES.includes(key)) return (...args) => this.traced(operation, method(...args) as object);
    if (ENDLESS.includes(key)) this.#monitor.hasEndlessCall = true;
    if (ITERATORS.includes(key))
      return (...args) => this.#iterate(operation, name ?? args[0], method(...args) as Iteration);
    return (...args) => this.run(operation, name ?? args[0], () => method(...args) as Promise<unknown>);
  }

  /** An iteration is one call, from its first `next()` until it ends. */
  #iterate(operation: string, subject: unknown, iteration: Iteration): Iteration {
    let settle: { resolve(): void; reject(error: unknown): void } | undefined;
    const whole = (): Promise<void> =>
      new Promise((resolve, reject) => {
        settle = { resolve, reject };
      });
    for (const key of ["next", "return", "throw"] as const) {
      const step = iteration[key].bind(iteration);
      iteration[key] = async (value?: unknown) => {
        if (settle === undefined) this.run(operation, subject, whole).catch(() => undefined);
        try {
          const result = await step(value);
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

  readonly #onFailure = (error: unknown): never => {
    this.#monitor.callFailed(error);
    throw error;
  };
}

function targetOf(subject: unknown): TracedCall["target"] {
  if (Array.isArray(subject)) return subject.filter((name) => typeof name === "string");
  const { key, prefix } = Object(subject);
  return [subject, key, prefix].find((name) => typeof name === "string");
}
