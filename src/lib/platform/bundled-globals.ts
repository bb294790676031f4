/**
 * The build substitutes these exports for the globals of the same names, in all bundled code. The sources, and the `nats` client, can
 * thus call a plain `setTimeout`, and the package still runs on real time under a test's fake timers.
 */
import { TextDecoder, TextEncoder } from "node:util";
import { type HostTime, hostTime } from "./host-time.ts";

// The global object of jsdom lacks these, and protobufjs needs them as soon as it is loaded.
if (!("TextDecoder" in globalThis)) Object.assign(globalThis, { TextDecoder });
if (!("TextEncoder" in globalThis)) Object.assign(globalThis, { TextEncoder });

export const setTimeout: HostTime["setTimeout"] = (...args) => hostTime.setTimeout(...args);
export const setInterval: HostTime["setInterval"] = (...args) => hostTime.setInterval(...args);
export const setImmediate: HostTime["setImmediate"] = (...args) => hostTime.setImmediate(...args);
export const queueMicrotask: HostTime["queueMicrotask"] = (callback) => hostTime.queueMicrotask(callback);

/** A timer's own method cannot be faked. */
export const clearTimeout = (timer?: Partial<NodeJS.Timeout> | null): void => void timer?.close?.();

const nowMs = (): number => hostTime.nowMs();
const wallMs = (): number => hostTime.wallMs();
const monotonicNs = (): bigint => hostTime.monotonicNs();

function timeoutSignal(ms: number): AbortSignal {
  const controller = new AbortController();
  const abort = (): void =>
    controller.abort(new DOMException("The operation was aborted due to timeout", "TimeoutError"));
  hostTime.setTimeout(abort, ms).unref();
  return controller.signal;
}

export {
  clearTimeout as clearInterval,
  monotonicNs as "process.hrtime.bigint",
  nowMs as "performance.now",
  timeoutSignal as "AbortSignal.timeout",
  wallMs as "Date.now",
};
