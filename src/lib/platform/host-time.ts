/**
 * The host's real timers and clocks, even while a test replaces them with fakes.
 *
 * Leases are a contract with other threads and processes, whose time goes on. A client on a fake clock would stop
 * renewing its lease and still believe that it holds its locks. Every timer and clock of the package therefore goes
 * through `hostTime`. The library imports them from `timers.ts`, and the build gives them to all other bundled code
 * (see `bundled-globals.ts`).
 *
 * The functions are captured when this module loads. If they are already faked then, the real ones are recovered.
 */
import { Socket } from "node:net";
import { performance } from "node:perf_hooks";
import timers from "node:timers";
import timerPromises from "node:timers/promises";
import { promisify } from "node:util";
import { runInNewContext } from "node:vm";
import { privateFieldsChanged } from "./private-fields.ts";

type StartTimer = (callback: (...args: unknown[]) => void, ms?: number, ...args: unknown[]) => NodeJS.Timeout;

export interface HostTime {
  setTimeout: StartTimer;
  setInterval: StartTimer;
  setImmediate(callback: (...args: unknown[]) => void, ...args: unknown[]): unknown;
  queueMicrotask(callback: () => void): void;
  /** `performance.now` */
  nowMs(): number;
  /** `Date.now` */
  wallMs(): number;
  /** `process.hrtime.bigint` */
  monotonicNs(): bigint;
}

/** Node's internal class of timers. An instance starts when it is refreshed. */
type TimeoutClass = new (
  callback: unknown,
  ms: number | undefined,
  args: unknown[],
  repeats: boolean,
  isRefed: boolean,
) => NodeJS.Timeout;

const SAMPLE_MS = 1234;

const ignore = (): void => {};

/**
 * The fakes of Vitest, Jest and Sinon come from `@sinonjs/fake-timers`. Each points to its clock,
 * which keeps the original.
 */
function original<Owner, Name extends keyof Owner & string>(owner: Owner, name: Name): Owner[Name] {
  let current = owner[name];
  while (Object(current).clock?.[`_${name}`] !== undefined) current = Object(current).clock[`_${name}`];
  return current;
}

/**
 * Returns Node's own function, or a substitute for it if `node:test` has replaced it, which keeps
 * the original out of reach.
 */
function realTimer(name: "setTimeout" | "setInterval"): StartTimer {
  const start: StartTimer = original(timers, name);
  const sample = start(ignore, 1);
  original(timers, name === "setTimeout" ? "clearTimeout" : "clearInterval")(sample);
  if (isRealTimeout(sample)) return start;
  const Timeout = timeoutClass();
  if (Timeout !== null)
    return (callback, ms, ...args) => new Timeout(callback, ms, args, name === "setInterval", true).refresh();
  // The private fields have changed. That must not stop a program without fakes, whose `setTimeout` has
  // this documented property.
  if (promisify.custom in original(timers, "setTimeout")) return start;
  return () => {
    throw privateFieldsChanged("stay on real time under these fake timers");
  };
}

/**
 * The idle timer of a socket is a real one, and reveals its class. Returns null unless that class
 * works as `TimeoutClass` says.
 */
function timeoutClass(): TimeoutClass | null {
  const socket = new Socket().setTimeout(1);
  const idleTimer = Reflect.ownKeys(socket)
    .map((key): unknown => Reflect.get(socket, key))
    .find(isRealTimeout);
  socket.setTimeout(0);
  if (idleTimer === undefined) return null;
  const Timeout = idleTimer.constructor as TimeoutClass;
  const args = ["argument"];
  const sample = new Timeout(ignore, SAMPLE_MS, args, true, true);
  const expected = { _onTimeout: ignore, _idleTimeout: SAMPLE_MS, _timerArgs: args, _repeat: SAMPLE_MS };
  const isKnown = Object.entries(expected).every(([field, value]) => Reflect.get(sample, field) === value);
  sample.refresh().close();
  return isKnown ? Timeout : null;
}

const isRealTimeout = (value: unknown): value is NodeJS.Timeout => "_onTimeout" in Object(value);

/** No fake replaces `scheduler.yield`, which waits for a real immediate. */
function realImmediate(): HostTime["setImmediate"] {
  const start = original(timers, "setImmediate");
  const sample = start(ignore);
  original(timers, "clearImmediate")(sample);
  if ("_onImmediate" in Object(sample)) return start;
  return (callback, ...args) => timerPromises.scheduler.yield().then(() => callback(...args));
}

/** A new context has a `Date` of its own. */
const realWallClock = (): (() => number) =>
  /^function now\(\) \{\s*\[native code]/.test(String(globalThis.Date.now))
    ? globalThis.Date.now
    : runInNewContext("Date.now");

/** The simulator replaces these functions with traps while it runs. */
export const hostTime: HostTime = {
  setTimeout: realTimer("setTimeout"),
  setInterval: realTimer("setInterval"),
  setImmediate: realImmediate(),
  queueMicrotask: original(globalThis, "queueMicrotask").bind(globalThis),
  // A spy is a property of the object itself, so the prototype still has the real method.
  nowMs: (Object.getPrototypeOf(performance).now ?? performance.now).bind(performance),
  wallMs: realWallClock(),
  monotonicNs: original(process, "hrtime").bigint,
};
