/**
 * Knows which simulated process the running code belongs to, and keeps that code inside the simulation.
 *
 * Every promise and callback inherits the owner of the code that created it. Code without an owner, such as the test runner, is left
 * alone. An owner gets the timers, the uncaught errors and the calls of its code, and learns of real I/O and of endless loops.
 */
import { AsyncLocalStorage, AsyncResource, createHook, executionAsyncResource } from "node:async_hooks";
import { channel } from "node:diagnostics_channel";
import { runInThisContext } from "node:vm";
import type { TracedCall } from "../../../lib/client/monitor/call-tracer.ts";
import type { EventLoop } from "../event-loop.ts";
import type { NestedRequest } from "./deadlocks.ts";
import { VirtualTimers } from "./timers.ts";
import { replaceGlobals, type VirtualProcess } from "./virtual-globals.ts";

export interface CodeOwner extends VirtualProcess {
  readonly name: string;
  readonly nestedRequests: NestedRequest[];
  onTimer(): void;
  onCall(call: TracedCall, hasEnded: boolean): void;
  onError(error: unknown): void;
  onEndlessLoop(): void;
}

const OWNER = Symbol("simulated process");
type Owned = { [OWNER]?: CodeOwner | undefined };

const currentOwner = (): CodeOwner | undefined => (executionAsyncResource() as Owned)[OWNER];

/** Returns a context in which code runs for `owner`. */
export const scopeOf = (owner: CodeOwner | undefined): AsyncResource =>
  Object.assign(new AsyncResource("GraftSimulation"), { [OWNER]: owner });

/** The types of Node's asynchronous resources that stand for files, sockets, name lookups, processes and threads. */
const REAL_IO =
  /^(FSREQ|FSEVENT|TCP(CONNECT|SERVER)|PIPE(CONNECT|SERVER)|UDP|GETADDRINFO|QUERYWRAP|PROCESSWRAP|WORKER$)/;

/** Code that creates this many promises, or reads the clock this often, without any time passing is in an endless loop. */
const STEPS_MAX = 1_000_000;

/** Jest gives a test a copy of `process`, which receives no events. */
const realProcess: NodeJS.EventEmitter = runInThisContext("process");

/** Only one sandbox may be open at a time. Returns the function that restores everything. */
export function openSandbox(loop: EventLoop): () => void {
  // Node loads this class on its first use and then compiles WebAssembly, which would count as real I/O.
  Reflect.get(globalThis, "Response");
  const timers = new VirtualTimers();
  const outside = scopeOf(undefined);
  let [event, steps] = [0, 0];
  let latest: CodeOwner | undefined;
  let [wasInBatch, exitCode] = [false, process.exitCode];

  /** Undoes what a batch of simulated events has set. Between batches, the test runner may set the code for another test. */
  function keepExitCode(isInBatch: boolean): void {
    if (isInBatch === wasInBatch) return;
    wasInBatch = isInBatch;
    if (isInBatch) exitCode = process.exitCode;
    else process.exitCode = exitCode;
  }

  function isEndless(owner: CodeOwner): boolean {
    if (event !== loop.events) [event, steps] = [loop.events, 0];
    if (++steps === STEPS_MAX) owner.onEndlessLoop();
    return steps >= STEPS_MAX;
  }

  function init(_id: number, type: string, _trigger: number, resource: Owned): void {
    const owner = currentOwner();
    if (owner === undefined) return;
    if (type === "Timeout" || type === "Immediate") {
      timers.takeOver(resource, owner.host);
      return owner.onTimer();
    }
    resource[OWNER] = owner;
    if (type !== "PROMISE" && REAL_IO.test(type)) owner.onRealIo();
    if (!isEndless(owner)) return;
    if (type === "PROMISE") neverResume(resource);
    // Nothing can stop a loop that awaits no new promise. An exception in this hook ends the real process, which would otherwise hang.
    if (steps > 10 * STEPS_MAX) throw new Error(`${owner.name} is in an endless loop that simulate cannot stop`);
  }

  function before(): void {
    const owner = currentOwner();
    keepExitCode(loop.isInBatch);
    latest = owner ?? latest;
    if (!loop.isInBatch) owner?.onRealIo();
  }

  function caller(): CodeOwner | undefined {
    const owner = currentOwner();
    if (owner !== undefined && isEndless(owner)) throw new Error(`${owner.name} is in an endless loop`);
    return owner;
  }

  const hook = createHook({ init, before }).enable();
  const restorers = [
    () => hook.disable(),
    () => timers.close(),
    () => keepExitCode(false),
    ...Array.from(new Set([process, realProcess]), dropListeners),
    replaceGlobals(caller, outside),
    divertErrors("unhandledRejection", (promise) => (promise as Owned)[OWNER]),
    // The context of a microtask is gone when its exception arrives.
    divertErrors("uncaughtException", () => currentOwner() ?? (loop.isInBatch ? latest : undefined)),
    followCalls(),
  ];
  return () => {
    for (const restore of restorers) restore();
  };
}

/** `await` calls the `then` of a promise that has a foreign constructor. */
function neverResume(promise: object): void {
  // biome-ignore lint/suspicious/noThenProperty: the object is a promise
  Object.assign(promise, { constructor: undefined, then: () => promise });
}

/** Removes each listener that a simulated process adds, before a signal or an error of the real process can reach it. */
function dropListeners(emitter: NodeJS.EventEmitter): () => void {
  const drop = (event: string, listener: () => void): void => {
    if (currentOwner() !== undefined) void Promise.resolve().then(() => emitter.off(event, listener));
  };
  emitter.on("newListener", drop);
  return () => emitter.off("newListener", drop);
}

/** Gives the errors of simulated processes to their owners, and all others to the listeners of the test runner. */
function divertErrors(event: string, ownerOf: (detail: unknown) => CodeOwner | undefined): () => void {
  const listeners = realProcess.rawListeners(event) as ((error: unknown, detail: unknown) => void)[];
  const restore = (): void => {
    realProcess.off(event, divert);
    for (const listener of listeners) realProcess.on(event, listener);
  };
  const divert = (error: unknown, detail: unknown): void => {
    const owner = ownerOf(detail);
    if (owner !== undefined) return owner.onError(error);
    if (listeners.length === 0 && realProcess.listenerCount(event) === 1) throw error;
    for (const listener of listeners) listener(error, detail);
  };
  realProcess.removeAllListeners(event).on(event, divert);
  return restore;
}

function followCalls(): () => void {
  const [started, ended] = [channel("tracing:graft-ts:call:start"), channel("tracing:graft-ts:call:asyncStart")];
  const requests = new AsyncLocalStorage<NestedRequest | undefined>();
  const onEnded = (call: unknown): void => currentOwner()?.onCall(call as TracedCall, true);
  ended.subscribe(onEnded);
  started.bindStore(requests, (call) => {
    const request = { call: call as TracedCall, outer: requests.getStore() };
    currentOwner()?.onCall(request.call, false);
    if (request.call.operation !== "locks.request") return request.outer;
    if (request.outer !== undefined) currentOwner()?.nestedRequests.push(request);
    return request;
  });
  return () => {
    ended.unsubscribe(onEnded);
    started.unbindStore(requests);
    requests.disable();
  };
}
