/**
 * Replaces the clocks and the sources of randomness. Each replacement calls the original unless a
 * simulated process is the caller.
 */
import type { AsyncResource } from "node:async_hooks";
import crypto from "node:crypto";
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { performance } from "node:perf_hooks";
import timerPromises from "node:timers/promises";
import * as realGlobals from "../../../lib/platform/bundled-globals.ts";
import { "AbortSignal.timeout" as timeoutSignal } from "../../../lib/platform/bundled-globals.ts";
import * as realPromises from "../../../lib/platform/bundled-timer-promises.ts";
import { replaceProperty } from "../../../lib/platform/replace-property.ts";
import type { Rng } from "../../rng.ts";
import type { Host } from "../environment/host.ts";

export interface VirtualProcess {
  readonly host: Host;
  readonly rng: Rng;
  exit(code: unknown): never;
}

interface Call {
  readonly args: unknown[];
  readonly isNew: boolean;
  /** Calls the original, by default with the same arguments. */
  readonly original: (args?: unknown[]) => unknown;
}

type Replacement = readonly [object: object, name: string, virtual: (caller: VirtualProcess, call: Call) => unknown];

const uuid = ({ rng }: VirtualProcess): string => rng.hex().replace(/(.{8})(.{4}).(.{3}).(.{3})/, "$1-$2-4$3-8$4-");
const nowMs = ({ host }: VirtualProcess): number => host.clock.nowMs();
const wallMs = ({ host }: VirtualProcess): number => host.clock.wallMs();

function date(caller: VirtualProcess, { args, isNew, original }: Call): unknown {
  return isNew ? original(args.length === 0 ? [wallMs(caller)] : args) : new Date().toString();
}

const closeTimer: Replacement[2] = (_, { args: [timer], original }) =>
  "close" in Object(timer) ? void (timer as NodeJS.Timeout).close() : original();

function redirect(object: object, name: string, to: (...args: never[]) => unknown): Replacement {
  return [object, name, (_, { args }) => to(...(args as never[]))];
}

const CONSOLE = ["log", "info", "warn", "error", "debug", "trace", "dir", "table"];

const replacements = (outside: AsyncResource): Replacement[] => [
  [Date, "now", wallMs],
  [globalThis, "Date", date],
  [performance, "now", nowMs],
  [globalThis.performance, "now", nowMs],
  [process.hrtime, "bigint", (caller) => BigInt(Math.round(nowMs(caller) * 1e6))],
  [Math, "random", ({ rng }) => rng.unit()],
  [crypto, "randomUUID", uuid],
  [crypto.webcrypto, "randomUUID", uuid],
  [process, "exit", (caller, { args: [code] }) => caller.exit(code)],
  // Whether the original fires depends on the garbage collector.
  redirect(AbortSignal, "timeout", timeoutSignal),
  // A test may have installed fake timers, and `timers.ts` takes over only real ones.
  redirect(globalThis, "setTimeout", realGlobals.setTimeout),
  redirect(globalThis, "setInterval", realGlobals.setInterval),
  redirect(globalThis, "setImmediate", realGlobals.setImmediate),
  redirect(timerPromises, "setTimeout", realPromises.setTimeout),
  [globalThis, "clearTimeout", closeTimer],
  [globalThis, "clearInterval", closeTimer],
  // Loggers such as pino write to the standard streams in this way.
  [fs, "write", (_, { args: [fd], original }) => (Number(fd) <= 2 ? outside.runInAsyncScope(original) : original())],
  // The console of a test runner uses timers and sockets.
  ...CONSOLE.map((name): Replacement => [console, name, (_, { original }) => outside.runInAsyncScope(original)]),
];

/** Returns the functions that restore the originals, in order. */
export function replaceGlobals(callerOf: () => VirtualProcess | undefined, outside: AsyncResource): (() => void)[] {
  const restorers = replacements(outside).map((replacement) => replace(replacement, callerOf));
  syncBuiltinESMExports();
  return [replaceProperty(Date.prototype, "constructor", Date), ...restorers.reverse(), syncBuiltinESMExports];
}

function replace([object, name, virtual]: Replacement, callerOf: () => VirtualProcess | undefined): () => void {
  const real = Reflect.get(object, name);
  if (typeof real !== "function") return () => undefined;
  function replaced(this: unknown, ...args: unknown[]): unknown {
    const original = (given = args): unknown =>
      new.target ? Reflect.construct(real, given, new.target) : Reflect.apply(real, this, given);
    const caller = callerOf();
    return caller === undefined ? original() : virtual(caller, { args, isNew: !!new.target, original });
  }
  // This keeps `Date.parse`, `instanceof Date` and `promisify(setTimeout)` working.
  Object.setPrototypeOf(replaced, real).prototype = real.prototype;
  return replaceProperty(object, name, Object.defineProperty(replaced, "name", { value: real.name }));
}
