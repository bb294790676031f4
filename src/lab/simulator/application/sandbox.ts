/**
 * Knows which simulated process the running code belongs to, and keeps that code inside the simulation.
 *
 * Every promise and callback inherits the owner of the code that created it. Code without an owner, such as the test
 * runner, is left alone. An owner gets the timers, the uncaught errors and the calls of its code, and learns of real
 * I/O and of endless loops.
 */
import { AsyncLocalStorage, AsyncResource, createHook, executionAsyncResource } from "node:async_hooks";
import { channel } from "node:diagnostics_channel";
import { runInThisContext } from "node:vm";
import type { TracedCall } from "../../../lib/client/monitor/call-tracer.ts";
import { registerSimulator, type SimulatedCaller } from "../../../lib/client/simulation-seam.ts";
import type { CallKind } from "../../../lib/service/typed-machine/format.ts";
import type { EventLoop } from "../environment/event-loop.ts";
import { pendingPart, type RequestChain } from "./deadlocks.ts";
import { checkTimerFields } from "./timer-fields.ts";
import { VirtualTimers } from "./timers.ts";
import { replaceGlobals, type VirtualProcess } from "./virtual-globals.ts";

export interface CodeOwner extends VirtualProcess, SimulatedCaller {
  readonly name: string;
  readonly nestedRequests: RequestChain[];
  /** Called before each callback or continuation of the owner. */
  onResume(): void;
  onTimer(delayMs: number): void;
  onCall(call: TracedCall, hasEnded: boolean): void;
  /** Called when the owner sends a request to the state machine, through the client of any process. */
  onMachineRequest(kind: CallKind, request: Uint8Array): void;
  onError(error: unknown): void;
  onEscape(reason: "realIo" | "endlessLoop"): void;
}

const OWNER = Symbol("simulated process");
type Owned = { [OWNER]?: CodeOwner | undefined };

export const currentOwner = (): CodeOwner | undefined => (executionAsyncResource() as Owned)[OWNER];

/** Returns a context in which code runs for `owner`. */
export const scopeOf = (owner: CodeOwner | undefined): AsyncResource =>
  Object.assign(new AsyncResource("GraftSimulation"), { [OWNER]: owner });

/** The types of Node's asynchronous resources that stand for files, sockets, name lookups, processes and threads. */
const REAL_IO =
  /^(FSREQ|FSEVENT|TCP(CONNECT|SERVER)|PIPE(CONNECT|SERVER)|UDP|GETADDRINFO|QUERYWRAP|PROCESSWRAP|WORKER$)/;

/**
 * Code that creates this many promises, or reads the clock this often, without any time passing is in an endless loop.
 */
const STEPS_MAX = 1_000_000;

/** Jest gives a test a copy of `process`, which receives no events. */
const realProcess: NodeJS.EventEmitter = runInThisContext("process");

/**
 * Real I/O calls back after its run has failed and ended. That code must keep its owner, or its next call of `connect`
 * would reach a real cluster. So once there has been real I/O, this hook passes owners on between the sandboxes too.
 */
const afterRealIo = createHook({
  init(_id: number, _type: string, _trigger: number, resource: Owned): void {
    const owner = currentOwner();
    if (owner !== undefined) resource[OWNER] = owner;
  },
});
let hasSeenRealIo = false;

function onRealIo(owner: CodeOwner): void {
  hasSeenRealIo = true;
  owner.onEscape("realIo");
}

/** Only one sandbox may be open at a time. Everything is restored when `run` has ended. */
export async function inSandbox(loop: EventLoop, run: () => Promise<unknown>): Promise<void> {
  checkTimerFields();
  // Node loads this class on its first use and then compiles WebAssembly, which would count as real I/O.
  Reflect.get(globalThis, "Response");
  const timers = new VirtualTimers();
  let event = 0;
  let steps = 0;
  let latest: CodeOwner | undefined;

  function isEndless(owner: CodeOwner): boolean {
    if (event !== loop.events) {
      event = loop.events;
      steps = 0;
    }
    if (++steps === STEPS_MAX) owner.onEscape("endlessLoop");
    return steps >= STEPS_MAX;
  }

  function init(_id: number, type: string, _trigger: number, resource: Owned): void {
    const owner = currentOwner();
    if (owner === undefined) return;
    if (type === "Timeout" || type === "Immediate") return owner.onTimer(timers.takeOver(resource, owner.host));
    resource[OWNER] = owner;
    if (type !== "PROMISE" && REAL_IO.test(type)) onRealIo(owner);
    // Nothing can stop a loop of promises that ignores its signal. An exception in this hook ends the real process,
    // which would otherwise hang.
    if (isEndless(owner) && steps > 2 * STEPS_MAX) throw new Error(`${owner.name} is in an endless loop`);
  }

  function before(): void {
    const owner = currentOwner();
    if (owner === undefined) return;
    latest = owner;
    if (loop.isInBatch) owner.onResume();
    else onRealIo(owner);
  }

  function caller(): CodeOwner | undefined {
    const owner = currentOwner();
    if (owner !== undefined && isEndless(owner)) throw new Error(`${owner.name} is in an endless loop`);
    return owner;
  }

  registerSimulator(currentOwner);
  const hook = createHook({ init, before }).enable();
  afterRealIo.disable();
  const restorers = [
    () => hasSeenRealIo && afterRealIo.enable(),
    () => hook.disable(),
    () => timers.close(),
    ...Array.from(new Set([process, realProcess]), dropListeners),
    ...replaceGlobals(caller, scopeOf(undefined)),
    divertErrors("unhandledRejection", (promise) => (promise as Owned)[OWNER]),
    // The context of a microtask is gone when its exception arrives.
    divertErrors("uncaughtException", () => currentOwner() ?? (loop.isInBatch ? latest : undefined)),
    followCalls(),
  ];
  await run().finally(() => restorers.map((restore) => restore()));
}

/**
 * Removes each listener that a simulated process adds, before a signal or an error of the real process can reach it.
 */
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
  const started = channel("tracing:graft-ts:call:start");
  const ended = channel("tracing:graft-ts:call:asyncStart");
  const requests = new AsyncLocalStorage<RequestChain>();
  const onEnded = (call: unknown): void => currentOwner()?.onCall(call as TracedCall, true);
  ended.subscribe(onEnded);
  started.bindStore(requests, (message) => {
    const call = message as TracedCall;
    const outer = pendingPart(requests.getStore() ?? []);
    currentOwner()?.onCall(call, false);
    if (call.operation !== "locks.request") return outer;
    if (outer.length > 0) currentOwner()?.nestedRequests.push([call, ...outer]);
    return [call, ...outer];
  });
  return () => {
    ended.unsubscribe(onEnded);
    started.unbindStore(requests);
    requests.disable();
  };
}
