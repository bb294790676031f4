/**
 * `service`: puts a fake of the outside world, such as a database or a bank, behind a simulated network.
 *
 * A request travels from a replica to the fake, whose method runs in the process of the setup, and the reply travels
 * back. No fault hits the setup, so a fake never freezes or dies with its caller.
 *
 * Invariant: the code of a replica runs only through its host, which holds it back during a freeze and drops it after
 * the death.
 */
import { inspect } from "node:util";
import { neverSettled } from "../../../lib/client/simulation-seam.ts";
import { checkedOptions } from "../../../lib/client/values/arguments.ts";
import { invalidOption, isRecord } from "../../../lib/errors.ts";
import { errorNameOf, errorTextOf, isAssertion } from "./blame.ts";
import { type AnyFunction, Callbacks, servedCall } from "./callbacks.ts";
import { remember } from "./copies.ts";
import { LateRequests } from "./late-requests.ts";
import type { OutgoingCall, ServiceState } from "./moments.ts";
import { isObject, prototypesOf } from "./objects.ts";
import type { ServiceOptions, SimulatedService } from "./options.ts";
import type { RunRecord } from "./record.ts";
import { ReplicaProcess } from "./replica.ts";
import { currentOwner } from "./sandbox.ts";
import { SERVICE_TIMEOUT_MS, ServiceNetwork, timeoutOf } from "./service-network.ts";
import { argumentsText, inspectedText, type StoryEvent } from "./story.ts";
import { rowOfService } from "./tally.ts";
import { UnwrappedFakes } from "./unwrapped-fakes.ts";

type Invoke = (args: unknown[]) => Promise<unknown>;

/** A method of a service. */
interface Endpoint {
  readonly service: ServiceState;
  /** Such as "bank.pay". */
  readonly method: string;
  readonly lateRequests: boolean;
  readonly invoke: Invoke;
}

/** A replica's call of a method of a service. */
interface ServiceCall extends OutgoingCall, Endpoint {
  readonly caller: ReplicaProcess;
  /** The method with its arguments, for the story. */
  readonly text: string;
  readonly digest: string;
  readonly args: unknown[];
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: unknown) => void;
}

type Outcome = { readonly type: "returns" | "throws"; readonly value: unknown };

/** The story shows a result as deep as the columns in `{ rows: [{ id }] }`. */
const RESULT_DEPTH = 2;

export class Services {
  /** The number of calls whose method has yet to run or to return. */
  pendingCalls = 0;
  readonly unwrapped = new UnwrappedFakes();
  readonly #record: RunRecord;
  readonly #setup: ReplicaProcess;
  readonly #network: ServiceNetwork;
  readonly #callbacks: Callbacks;
  readonly #lateRequests: LateRequests;
  /** By name. Fakes that share a name, such as the connections of a pool, are down together. */
  readonly #states = new Map<string, ServiceState>();
  readonly #services = new WeakSet<object>();

  constructor(record: RunRecord, setup: ReplicaProcess) {
    this.#record = record;
    this.#setup = setup;
    this.#network = new ServiceNetwork(record.environment);
    this.#callbacks = new Callbacks(record, this.#network, this.unwrapped);
    this.#lateRequests = new LateRequests(record.tally);
  }

  /** @throws GraftError INVALID_OPTION */
  readonly wrap = <Fake extends object>(name: string, fake: Fake, options?: ServiceOptions): SimulatedService<Fake> => {
    if (typeof name !== "string" || name === "")
      throw invalidOption("name", name, 'a name for the service, such as "bank"');
    if (!isRecord(fake)) throw invalidOption("fake", fake, "an object with methods");
    // What a replica creates, or a fake on its behalf, is usually a connection, on which no call overtakes a late one.
    const isConnection = callingReplica() !== null || (currentOwner() === this.#setup && this.pendingCalls > 0);
    const { lateRequests = !isConnection } = checkedOptions("options", options, ["lateRequests"]);
    if (typeof lateRequests !== "boolean") throw invalidOption("lateRequests", lateRequests, "true or false");
    const state = this.#states.get(name) ?? { tally: rowOfService(this.#record.tally, name), downUntilMs: -Infinity };
    this.#states.set(name, state);
    const service = Object.defineProperty({}, inspect.custom, { value: () => `[service ${name}]` });
    for (const key of memberNamesOf(fake)) {
      const invoke: Invoke = async (args) => Reflect.apply(fake[key] as AnyFunction, fake, args);
      const endpoint: Endpoint = { service: state, method: `${name}.${key}`, lateRequests, invoke };
      const method = (...args: unknown[]): Promise<unknown> => this.#call(endpoint, args);
      const get = (): unknown => {
        const member = fake[key];
        if (typeof member === "function") return method;
        if (callingReplica() !== null) this.unwrapped.onReceived(member, `${name}.${key}`, "member");
        return member;
      };
      const set = (value: unknown): boolean => Reflect.set(fake, key, value);
      Object.defineProperty(service, key, { enumerable: true, get, set });
    }
    this.#services.add(service);
    this.unwrapped.onWrapped(fake, service);
    return service as SimulatedService<Fake>;
  };

  #call(endpoint: Endpoint, given: unknown[]): Promise<unknown> {
    const { service, method } = endpoint;
    const caller = callingReplica();
    if (caller === null) return endpoint.invoke(given);
    if (!caller.isAlive) return neverSettled();
    service.tally.calls += 1;
    this.#record.tally.calls += 1;
    for (const value of given) this.unwrapped.onSent(value, method);
    const text = `${method}(${argumentsText(given)})`;
    const digest = this.#record.digestOf(given);
    const { args, invoke } = this.#withStandIns(caller, endpoint, given);
    return new Promise((resolve, reject) => {
      const call: ServiceCall = { ...endpoint, caller, text, digest, args, invoke, resolve, reject };
      this.#lateRequests.onRequest(call);
      caller.reach(`calls ${method}`, call);
      // A fault for this moment hits first. A freeze then holds the request back, as it does in a real process that
      // has already checked its signal, whereas a kill does not.
      const send = (): void => this.#send(call);
      this.#record.environment.loop.after(0, () => (caller.host.isPaused ? caller.host.input(send) : send()));
    });
  }

  /** The methods of a service that is an argument, as in `pool.release(connection)`, are no callbacks. */
  #withStandIns(
    caller: ReplicaProcess,
    { method, invoke }: Endpoint,
    args: unknown[],
  ): Pick<ServiceCall, "args" | "invoke"> {
    const isOwn = (value: unknown): boolean => !(isObject(value) && this.#services.has(value));
    const source = this.#callbacks.sourceOf(caller, method, args.filter(isOwn));
    if (source === null) return { args, invoke };
    return {
      args: args.map((value) => (isOwn(value) ? this.#callbacks.withStandIns(value, source) : value)),
      invoke: (passed) => servedCall.run(source, invoke, passed),
    };
  }

  #send(call: ServiceCall): void {
    const { service, fault } = call;
    if (this.#record.nowMs < service.downUntilMs) this.#sendIntoOutage(call);
    else if (fault === undefined || fault.type === "replyLost") this.#sendInTime(call);
    else if (fault.type === "requestLate" && this.#lateRequests.mayBeLate(call))
      this.#sendLate(call, fault.afterTimeoutMs);
    else this.#timeOut(call, "requestLost");
  }

  /** The caller may give up from now on, because it may have a shorter timeout of its own. */
  #sendIntoOutage(call: ServiceCall): void {
    const { service, caller, text, digest } = call;
    this.#record.tell(caller.name, "meetsOutage", { text, digest });
    caller.outagesMet.set(service, this.#record.nowMs);
    caller.host.inputAfter(SERVICE_TIMEOUT_MS, () => {
      caller.outagesMet.set(service, this.#record.nowMs);
      this.#fail(call, timeoutOf(call.method));
    });
  }

  #sendInTime(call: ServiceCall): void {
    const { caller, method } = call;
    const { loop } = this.#record.environment;
    const receive = ({ type, value }: Outcome): void => {
      caller.outagesMet.delete(call.service);
      if (type === "throws") return this.#fail(call, value);
      this.unwrapped.onReceived(value, method, "result");
      call.resolve(value);
    };
    const reply = (outcome: Outcome): void => {
      if (call.fault?.type === "replyLost") this.#timeOut(call, "replyLost");
      else loop.at(this.#network.replyArrivalMs(caller), () => caller.host.input(() => receive(outcome)));
    };
    this.pendingCalls += 1;
    loop.after(this.#network.travelMs(), () => {
      caller.reach(`awaits ${method}`);
      this.#serve(call, "arrives", call.args, reply);
    });
  }

  /** After its timeout the caller may reuse the arguments, but a real request would have left with their old values. */
  #sendLate(call: ServiceCall, afterTimeoutMs: number): void {
    const delayMs = SERVICE_TIMEOUT_MS + afterTimeoutMs;
    const sent = call.args.map(remember);
    this.#timeOut(call, "requestLate", delayMs);
    this.pendingCalls += 1;
    this.#record.environment.loop.after(delayMs, () => {
      const args = sent.map((asSent) => asSent());
      this.#serve(call, "arrivesLate", args);
    });
  }

  /** Runs the method of a request that has arrived, and adds its outcome to the story. */
  #serve(
    { caller, method, text, digest, invoke }: ServiceCall,
    arrival: StoryEvent["type"],
    args: unknown[],
    reply?: (outcome: Outcome) => void,
  ): void {
    const event = this.#record.tell(caller.name, arrival, { text, digest });
    const end = (outcome: Outcome): void => {
      const { type, value } = outcome;
      this.pendingCalls -= 1;
      if (type === "throws") {
        this.#record.errors.note(value, "fake");
        const errorText = errorTextOf(value);
        this.#record.tellOutcome(event, { type }, errorText, () => errorText);
      } else this.#record.tellOutcome(event, { type }, value, () => inspectedText(value, RESULT_DEPTH));
      // The caller could catch a failed assertion of the fake, or be dead.
      if (type === "throws" && isAssertion(value)) this.#record.fail("error", method, { cause: value });
      reply?.(outcome);
    };
    this.#setup
      .call(() => invoke(args))
      .then(
        (value) => end({ type: "returns", value }),
        (value: unknown) => end({ type: "throws", value }),
      );
  }

  #timeOut(call: ServiceCall, fault: StoryEvent["type"], forMs = SERVICE_TIMEOUT_MS): void {
    const { caller, text } = call;
    this.#record.tell(caller.name, fault, { text, forMs, holding: caller.holding });
    caller.host.inputAfter(SERVICE_TIMEOUT_MS, () => this.#fail(call, timeoutOf(call.method)));
  }

  #fail({ caller, text, digest, reject }: ServiceCall, error: unknown): void {
    caller.tell("callFails", { text: `${text}: ${errorNameOf(error)}`, digest });
    reject(error);
  }
}

/** Returns null if the running code belongs to the test or to a fake. */
function callingReplica(): ReplicaProcess | null {
  const owner = currentOwner();
  return owner instanceof ReplicaProcess && owner.isReplica ? owner : null;
}

/** Includes the methods of the object's class and of its superclasses. */
function memberNamesOf(fake: object): Set<string> {
  const inherited = prototypesOf(fake).flatMap((prototype) => Object.getOwnPropertyNames(prototype));
  return new Set([...Object.getOwnPropertyNames(fake), ...inherited.filter((name) => name !== "constructor")]);
}
