/**
 * The callbacks that a replica passes to a service. The fake gets a stand-in for each, whose
 * calls travel to the replica.
 *
 * Invariant: the code of a replica runs only through its host, which holds it back during a freeze and drops it after
 * the death.
 */
import { AsyncLocalStorage, AsyncResource } from "node:async_hooks";
import { isPlainObject } from "./objects.ts";
import type { RunRecord } from "./record.ts";
import type { ReplicaProcess } from "./replica.ts";
import { SERVICE_TIMEOUT_MS, type ServiceNetwork, timeoutOf } from "./service-network.ts";
import { argumentsText } from "./story.ts";
import type { UnwrappedFakes } from "./unwrapped-fakes.ts";

export type AnyFunction = (...args: unknown[]) => unknown;

/** The call of a service in which a replica has passed callbacks. */
export interface CallbackSource {
  readonly replica: ReplicaProcess;
  readonly method: string;
  readonly callbacks: readonly AnyFunction[];
  /** The asynchronous context of the call. Its callbacks run in it, and so see the caller's `AsyncLocalStorage`. */
  readonly scope: AsyncResource;
}

/** What is kept for one process of a replica. */
interface Passed {
  /** A callback, or an object of callbacks, always gets the same stand-in, so that a fake can unsubscribe it. */
  readonly standIns: WeakMap<object, object>;
  readonly latestSources: WeakMap<AnyFunction, CallbackSource>;
}

/** The call that a fake is serving. Concurrent calls may pass the same callback, each from a context of its own. */
export const servedCall = new AsyncLocalStorage<CallbackSource>();

export class Callbacks {
  readonly #record: RunRecord;
  readonly #network: ServiceNetwork;
  readonly #unwrapped: UnwrappedFakes;
  readonly #passed = new WeakMap<ReplicaProcess, Passed>();
  /** The objects of callbacks, by their stand-ins. A callback gets its own object as `this`. */
  readonly #originals = new WeakMap<object, object>();

  constructor(record: RunRecord, network: ServiceNetwork, unwrapped: UnwrappedFakes) {
    this.#record = record;
    this.#network = network;
    this.#unwrapped = unwrapped;
  }

  /** Must be called in the context of the call. Returns null if the arguments hold no callback. */
  sourceOf(replica: ReplicaProcess, method: string, args: readonly unknown[]): CallbackSource | null {
    const callbacks = args
      .flatMap((value) => (isPlainObject(value) ? Object.values(value) : [value]))
      .filter(isCallback);
    return callbacks.length === 0 ? null : { replica, method, callbacks, scope: new AsyncResource("GraftCallback") };
  }

  /** Replaces a callback, or the callbacks in an object such as `{ onMessage }`. Anything else is returned as it is. */
  withStandIns(value: unknown, source: CallbackSource): unknown {
    const replaced = (member: unknown): unknown => (isCallback(member) ? this.#standInFor(member, source) : member);
    if (!isPlainObject(value) || !Object.values(value).some(isCallback)) return replaced(value);
    const { standIns } = this.#passedBy(source.replica);
    const standIn = standIns.get(value) ?? {};
    standIns.set(value, standIn);
    this.#originals.set(standIn, value);
    for (const key of Object.keys(standIn)) Reflect.deleteProperty(standIn, key);
    for (const [key, member] of Object.entries(value)) Reflect.set(standIn, key, replaced(member));
    return standIn;
  }

  #standInFor(callback: AnyFunction, source: CallbackSource): object {
    const { standIns, latestSources } = this.#passedBy(source.replica);
    latestSources.set(callback, source);
    const callBack = (receiver: object, args: unknown[]): Promise<unknown> => {
      const served = servedCall.getStore();
      const isServed = served?.replica === source.replica && served.callbacks.includes(callback);
      const bound = callback.bind(this.#originals.get(receiver) ?? receiver);
      return this.#callBack(bound, args, isServed ? served : (latestSources.get(callback) ?? source));
    };
    function created(this: object, ...args: unknown[]): Promise<unknown> {
      return callBack(this, args);
    }
    const standIn = standIns.get(callback) ?? created;
    standIns.set(callback, standIn);
    return standIn;
  }

  /** Settles as the callback does, or times out if its replica dies first. */
  #callBack(callback: AnyFunction, args: unknown[], { replica, method, scope }: CallbackSource): Promise<unknown> {
    const { loop } = this.#record.environment;
    const arrivalMs = this.#network.callbackArrivalMs(replica);
    const run = async (): Promise<unknown> => {
      replica.tell("calledBack", { text: `${method}: ${argumentsText(args)}`, digest: this.#record.digestOf(args) });
      replica.reach(`is called back by ${method}`);
      for (const value of args) this.#unwrapped.onReceived(value, method, "argument");
      const result = await callback(...args);
      this.#unwrapped.onSent(result, method);
      return result;
    };
    const exchange = (resolve: (result: unknown) => void, reject: (error: unknown) => void): void => {
      const timeOut = (): void =>
        void loop.after(SERVICE_TIMEOUT_MS, () => reject(timeoutOf(`a callback of ${method}`)));
      if (!replica.isAlive) return timeOut();
      replica.endListeners.add(timeOut);
      const answer = (settle: (outcome: unknown) => void) => (outcome: unknown) => {
        replica.endListeners.delete(timeOut);
        if (replica.isAlive) loop.after(this.#network.travelMs(), () => settle(outcome));
      };
      const answerError = (error: unknown): void => {
        this.#record.errors.note(error, "replica");
        answer(reject)(error);
      };
      const deliver = (): void => void scope.runInAsyncScope(run).then(answer(resolve), answerError);
      loop.at(arrivalMs, () => replica.host.input(deliver));
    };
    // The promise belongs to the replica. If the fake ignores it, an error of the callback is thus an unhandled one of
    // the replica.
    if (replica.isAlive) return replica.scope.runInAsyncScope(() => new Promise(exchange));
    // Entering a dead replica would count as waking it. A fake may ignore this timeout.
    const timedOut = new Promise(exchange);
    timedOut.catch(() => undefined);
    return timedOut;
  }

  #passedBy(replica: ReplicaProcess): Passed {
    const passed = this.#passed.get(replica) ?? { standIns: new WeakMap(), latestSources: new WeakMap() };
    this.#passed.set(replica, passed);
    return passed;
  }
}

/** A class, as in `db.find(User)`, is no callback. Unlike a function, it has a `prototype` that cannot be replaced. */
const isCallback = (value: unknown): value is AnyFunction =>
  typeof value === "function" && Object.getOwnPropertyDescriptor(value, "prototype")?.writable !== false;
