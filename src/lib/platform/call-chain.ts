/**
 * Finds out which running work waits for the current code. A drain needs that, because work that awaits `close()` would
 * otherwise wait for itself.
 *
 * The answer comes from the engine's asynchronous stack trace, which lists the functions that have called or await
 * the current one. AsyncLocalStorage answers another question: it also names the work in every listener, timer and
 * server that the work once created. It slows down each `await` of the whole process too, whereas a stack trace costs
 * nothing until it is taken.
 *
 * The engine's trace ends at a promise that has several handlers, and at an `await` that a compiler has replaced by a
 * generator. Such work is not found, so the drain waits for it until its time is over.
 */
import { randomUUID } from "node:crypto";

/** Keeps the names apart from those of another copy of this package. */
const PREFIX = `graftWork_${randomUUID().slice(0, 8)}_`;
let calls = 0;

/** The name of the stack frame under which one piece of work runs. */
export type FrameName = string;

export const newFrameName = (): FrameName => `${PREFIX}${++calls}`;

/**
 * Calls `work` at once, under a stack frame of that name. Give the result only one handler, or outer work is not found.
 */
export function callInFrame<T>(name: FrameName, work: () => T | Promise<T>): Promise<T> {
  // Without the `await`, the frame would be gone as soon as `work` has returned its promise.
  const frame = async (): Promise<T> => await work();
  return Object.defineProperty(frame, "name", { value: name })();
}

/** Returns those of `running` that await the current function. Give the result only one handler. */
export async function awaitersAmong<Work extends { readonly frame: FrameName }>(
  running: Iterable<Work>,
): Promise<Work[]> {
  const all = [...running];
  if (all.length === 0) return all;
  // A listener runs on the stack of the work that emits its event, so the trace is taken only when that stack is gone.
  await null;
  // An async function that has returned a promise needs one more microtask to attach itself to that promise.
  await null;
  const frames = new Set(stackTrace().match(new RegExp(`${PREFIX}\\d+`, "g")));
  return all.filter(({ frame }) => frames.has(frame));
}

/**
 * The application's settings could shorten the trace or rename its frames. `Reflect.set` does not
 * throw if `Error` is frozen.
 */
function stackTrace(): string {
  const { stackTraceLimit, prepareStackTrace } = Error;
  const functionNames = (_: Error, sites: NodeJS.CallSite[]): string =>
    sites.map((site) => site.getFunctionName()).join();
  Reflect.set(Error, "stackTraceLimit", Number.POSITIVE_INFINITY);
  Reflect.set(Error, "prepareStackTrace", functionNames);
  try {
    return String(new Error().stack);
  } finally {
    Reflect.set(Error, "stackTraceLimit", stackTraceLimit);
    Reflect.set(Error, "prepareStackTrace", prepareStackTrace);
  }
}

/** Creates an error without taking a stack trace. */
export function withoutStack<T extends Error>(create: () => T): T {
  const { stackTraceLimit } = Error;
  Reflect.set(Error, "stackTraceLimit", 0);
  try {
    return create();
  } finally {
    Reflect.set(Error, "stackTraceLimit", stackTraceLimit);
  }
}
