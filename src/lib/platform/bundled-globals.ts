/**
 * The build substitutes these exports for the globals of the same names, in all bundled code. The `nats` client, the
 * lab and the commands can thus call a plain `setTimeout`, and still run on real time under a test's fake timers. The
 * library imports them by name from `timers.ts` instead.
 */
import { TextDecoder, TextEncoder } from "node:util";
import { setTimeout } from "./timers.ts";

// The global object of jsdom lacks these, and protobufjs needs them as soon as it is loaded.
if (!("TextDecoder" in globalThis)) Object.assign(globalThis, { TextDecoder });
if (!("TextEncoder" in globalThis)) Object.assign(globalThis, { TextEncoder });

function timeoutSignal(ms: number): AbortSignal {
  const controller = new AbortController();
  const abort = (): void =>
    controller.abort(new DOMException("The operation was aborted due to timeout", "TimeoutError"));
  setTimeout(abort, ms).unref();
  return controller.signal;
}

export {
  clearInterval,
  clearTimeout,
  hostMonotonicNs as "process.hrtime.bigint",
  hostNowMs as "performance.now",
  hostWallMs as "Date.now",
  queueMicrotask,
  setImmediate,
  setInterval,
  setTimeout,
} from "./timers.ts";
export { timeoutSignal as "AbortSignal.timeout" };
