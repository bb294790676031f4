/**
 * `service`: puts a fake of the outside world, such as a database or a bank, behind a simulated network.
 *
 * A request travels from a replica to the fake, whose method runs in the process of the setup, and the reply travels back. A callback
 * travels the other way. No fault strikes the setup, so a fake never freezes or dies with its caller.
 *
 * Invariant: the code of a replica runs only through its host, which holds it back during a freeze and drops it after the death.
 */
import { inspect } from "node:util";
import { neverSettled } from "../../../lib/client/simulation-seam.ts";
import { invalidOption, isRecord } from "../../../lib/errors.ts";
import type { Rng } from "../../rng.ts";
import { errorNameOf, isAssertion } from "./blame.ts";
import type { OutgoingCall } from "./moments.ts";
import type { SimulatedService } from "./options.ts";
import type { RunRecord } from "./record.ts";
import { ReplicaProcess } from "./replica.ts";
import { currentOwner } from "./sandbox.ts";

type AnyFunction = (...args: unknown[]) => unknown;

/** A caller waits this long for a reply that will not come. */
export const SERVICE_TIMEOUT_MS = 5000;

/** What the services keep for one process of a replica. */
interface Connection {
  /** A callback, or an object of callbacks, always gets the same stand-in, so that a fake can find it again to unsubscribe it. */
  readonly standIns: WeakMap<object, object>;
  /** Callbacks arrive in order, and no reply overtakes one. */
  lastCallbackMs: number;
}

export class Services {
  /** The number of calls whose method has yet to run or to return. */
  pendingCalls = 0;
  readonly #record: RunRecord;
  readonly #setup: ReplicaProcess;
  readonly #rng: Rng;
  readonly #connections = new WeakMap<ReplicaProcess, Connection>();
  /** The objects of callbacks, by their stand-ins. A callback gets its own object as `this`. */
  readonly #originals = new WeakMap<object, object>();

  constructor(record: RunRecord, setup: ReplicaProcess) {
    this.#record = record;
    this.#setup = setup;
    this.#rng = record.environment.rng.fork("services");
  }

  /** @throws GraftError INVALID_OPTION */
  readonly wrap = <Fake extends object>(name: string, fake: Fake): SimulatedService<Fake> => {
    if (typeof name !== "string" || name === "")
      throw invalidOption("name", name, 'a name for the service, such as "bank"');
    if (!isRecord(fake)) throw invalidOption("fake", fake, "an object with methods");
    const service = {};
    for (const key of memberNamesOf(fake)) {
      const invoke = async (args: unknown[]): Promise<unknown> => Reflect.apply(fake[key] as AnyFunction, fake, args);
      const method = (...args: unknown[]): Promise<unknown> => this.#call(`${name}.${key}`, invoke, args);
      const get = (): unknown => (typeof fake[key] === "function" ? method : fake[key]);
      const set = (value: unknown): boolean => Reflect.set(fake, key, value);
      Object.defineProperty(service, key, { enumerable: true, get, set });
    }
    return service as SimulatedService<Fake>;
  };

  #call(method: string, invoke: (args: unknown[]) => Promise<unknown>, args: unknown[]): Promise<unknown> {
    const caller = currentOwner();
    if (!(caller instanceof ReplicaProcess && caller.isReplica)) return invoke(args);
    if (!caller.isAlive) return neverSettled();
    const { loop } = this.#record.environment;
    const text = `${method}(${argumentsText(args)})`;
    const passed = args.map((value) => this.#withStandIns(value, method, caller));
    const call: OutgoingCall = {};
    caller.reach(`calls ${method}`, call);
    return new Promise((resolve, reject) => {
      const fail = (error: unknown): void => {
        caller.tell("callFails", { text: `${text}: ${errorNameOf(error)}` });
        reject(error);
      };
      const lose = (type: "requestLost" | "replyLost"): void => {
        this.#record.tell(caller.name, type, { text, forMs: SERVICE_TIMEOUT_MS, holding: caller.holding });
        caller.host.inputAfter(SERVICE_TIMEOUT_MS, () => fail(timeoutOf(method)));
      };
      const reply = (deliver: () => void): void => {
        this.pendingCalls -= 1;
        if (call.lostPart === "reply") lose("replyLost");
        else loop.at(this.#arrivalMs(caller), () => caller.host.input(deliver));
      };
      const onError = (cause: unknown): void => {
        // The caller could catch a failed assertion of the fake, or be dead.
        if (isAssertion(cause)) this.#record.fail("error", method, { cause });
        reply(() => fail(cause));
      };
      const arrive = (): void => {
        this.#record.tell(caller.name, "arrives", { text });
        caller.reach(`awaits ${method}`);
        this.#setup.call(() => invoke(passed)).then((result) => reply(() => resolve(result)), onError);
      };
      const send = (): void => {
        if (call.lostPart === "request") return lose("requestLost");
        this.pendingCalls += 1;
        loop.after(this.#travelMs(), arrive);
      };
      // A fault for this moment strikes first. A freeze then holds the request back, as it does in a real process that has already
      // checked its signal, whereas a kill does not.
      loop.after(0, () => (caller.host.isPaused ? caller.host.input(send) : send()));
    });
  }

  /** Replaces a callback, or the callbacks in an object of options such as `{ onMessage }`. Anything else is passed as it is. */
  #withStandIns(value: unknown, method: string, replica: ReplicaProcess): unknown {
    const replaced = (member: unknown): unknown =>
      isCallback(member) ? this.#standInFor(member, method, replica) : member;
    if (!isPlainObject(value) || !Object.values(value).some(isCallback)) return replaced(value);
    const { standIns } = this.#connectionOf(replica);
    const standIn = standIns.get(value) ?? {};
    standIns.set(value, standIn);
    this.#originals.set(standIn, value);
    for (const key of Object.keys(standIn)) Reflect.deleteProperty(standIn, key);
    for (const [key, member] of Object.entries(value)) Reflect.set(standIn, key, replaced(member));
    return standIn;
  }

  #standInFor(callback: AnyFunction, method: string, replica: ReplicaProcess): object {
    const { standIns } = this.#connectionOf(replica);
    const callBack = (receiver: object, args: unknown[]): Promise<unknown> =>
      this.#callBack(callback.bind(this.#originals.get(receiver) ?? receiver), args, method, replica);
    function created(this: object, ...args: unknown[]): Promise<unknown> {
      return callBack(this, args);
    }
    const standIn = standIns.get(callback) ?? created;
    standIns.set(callback, standIn);
    return standIn;
  }

  /** Settles as the callback does, or times out if its replica dies first. */
  #callBack(callback: AnyFunction, args: unknown[], method: string, replica: ReplicaProcess): Promise<unknown> {
    const { loop } = this.#record.environment;
    const arrivalMs = this.#arrivalMs(replica);
    this.#connectionOf(replica).lastCallbackMs = arrivalMs;
    const exchange = (resolve: (result: unknown) => void, reject: (error: unknown) => void): void => {
      const timeOut = (): void =>
        void loop.after(SERVICE_TIMEOUT_MS, () => reject(timeoutOf(`a callback of ${method}`)));
      if (!replica.isAlive) return timeOut();
      replica.endListeners.add(timeOut);
      const answer = (settle: (outcome: unknown) => void) => (outcome: unknown) => {
        replica.endListeners.delete(timeOut);
        if (replica.isAlive) loop.after(this.#travelMs(), () => settle(outcome));
      };
      const run = async (): Promise<unknown> => {
        replica.tell("calledBack", { text: `${method}: ${argumentsText(args)}` });
        replica.reach(`is called back by ${method}`);
        return await callback(...args);
      };
      loop.at(arrivalMs, () => replica.host.input(() => void run().then(answer(resolve), answer(reject))));
    };
    // The promise belongs to the replica. If the fake ignores it, an error of the callback is thus an unhandled one of the replica.
    if (replica.isAlive) return replica.scope.runInAsyncScope(() => new Promise(exchange));
    // Entering a dead replica would count as waking it. A fake may ignore this timeout.
    const timedOut = new Promise(exchange);
    timedOut.catch(() => undefined);
    return timedOut;
  }

  #connectionOf(replica: ReplicaProcess): Connection {
    const connection = this.#connections.get(replica) ?? { standIns: new WeakMap(), lastCallbackMs: 0 };
    this.#connections.set(replica, connection);
    return connection;
  }

  /** Returns the time at which something that a fake sends now reaches the replica. */
  #arrivalMs(replica: ReplicaProcess): number {
    return Math.max(this.#connectionOf(replica).lastCallbackMs, this.#record.environment.loop.nowMs + this.#travelMs());
  }

  #travelMs(): number {
    return this.#rng.chance(0.05) ? this.#rng.between(50, 500) : this.#rng.scaled(1, 50);
  }
}

const timeoutOf = (what: string): Error => new DOMException(`${what} has timed out`, "TimeoutError");

const argumentsText = (args: readonly unknown[]): string =>
  args.map((value) => inspect(value, { depth: 1, breakLength: Infinity, maxArrayLength: 5 })).join(", ");

/** A class, as in `db.find(User)`, is no callback. Unlike a function, it has a `prototype` that cannot be replaced. */
const isCallback = (value: unknown): value is AnyFunction =>
  typeof value === "function" && Object.getOwnPropertyDescriptor(value, "prototype")?.writable !== false;

/** Under Jest, `Object.prototype` is another object in each context, so it is recognized as the end of the chain. */
const isRootPrototype = (prototype: object | null): boolean =>
  prototype === null || Object.getPrototypeOf(prototype) === null;

const isPlainObject = (value: unknown): value is object =>
  isRecord(value) && isRootPrototype(Object.getPrototypeOf(value));

/** Includes the methods of the object's class and of its superclasses. */
function memberNamesOf(fake: object): Set<string> {
  const names = new Set(Object.getOwnPropertyNames(fake));
  for (let parent = Object.getPrototypeOf(fake); !isRootPrototype(parent); parent = Object.getPrototypeOf(parent))
    for (const name of Object.getOwnPropertyNames(parent)) if (name !== "constructor") names.add(name);
  return names;
}
