/**
 * Run-time checks of the arguments of a node's public methods, for JavaScript callers.
 *
 * They run in the caller's thread, because a bad value may not even be transferable to the worker. Each throws
 * GraftError INVALID_OPTION, which names the argument, its value and what is allowed.
 */

import { MessageChannel } from "node:worker_threads";
import { invalidOption, isRecord } from "../errors.ts";
import { checkOptionNames } from "../platform/unknown-options.ts";
import type { MemberChange } from "../raft/core/event.ts";
import type { ClientRequest } from "../service/ports/client-listener.ts";
import { isName } from "../wire/names.ts";

/** Accepts the signals of polyfills and of other realms too. */
export const isSignal = (value: unknown): value is AbortSignal =>
  isRecord(value) && "aborted" in value && "addEventListener" in value && "throwIfAborted" in value;

export function checkSignal(signal: unknown): void {
  if (signal !== undefined && signal !== null && !isSignal(signal))
    throw invalidOption("signal", signal, "an AbortSignal, such as the `signal` of an AbortController");
}

/** Returns the signal of `{ signal }`. A signal that is passed without the braces is accepted as well. */
export function signalOf(
  call: string,
  options: { readonly signal?: AbortSignal } | undefined,
): AbortSignal | undefined {
  if (options === undefined || isSignal(options)) return options;
  if (!isRecord(options)) throw invalidOption("options", options, "an object such as { signal }");
  const { signal }: { readonly signal?: AbortSignal } = options;
  checkOptionNames(call, options, ["signal"]);
  checkSignal(signal);
  return signal ?? undefined;
}

export function checkTransferable(option: string, value: unknown): void {
  // `structuredClone` makes the same copy, but jsdom lacks it.
  const { port1 } = new MessageChannel();
  try {
    port1.postMessage(value);
  } catch {
    throw invalidOption(option, value, "plain values without functions, because they are copied to a worker thread");
  } finally {
    port1.close();
  }
}

export function checkTarget(to: unknown): void {
  if (to !== null && typeof to !== "string") throw invalidOption("to", to, "the id of a node, or nothing");
}

export function checkFile(file: unknown): void {
  if (file !== null && (typeof file !== "string" || file === "" || file.includes("\0")))
    throw invalidOption("file", file, "the path of a file, or nothing");
}

/** Returns a copy that holds the known fields only. */
export function checkedChange(change: MemberChange, timeoutMs: unknown): MemberChange {
  if (!isRecord(change)) throw invalidOption("change", change, '{ type: "add", member } or { type: "remove", id }');
  if (typeof timeoutMs !== "number" || Number.isNaN(timeoutMs)) throw invalidOption("timeoutMs", timeoutMs, "ms");
  const { type }: { readonly type: unknown } = change;
  if (change.type === "remove") return { type: "remove", id: memberName(change.id) };
  if (type !== "add") throw invalidOption("change.type", type, "add, remove");
  const { member } = change;
  return { type, member: { id: memberName(member?.id), incarnation: memberName(member?.incarnation) } };
}

function memberName(name: unknown): string {
  if (!isName(name)) throw invalidOption("member", name, "1 to 64 letters, digits, _ or -");
  return name;
}

/** Returns a copy that holds the known fields only. */
export function checkedRequest(request: ClientRequest): ClientRequest {
  if (!isRecord(request)) throw invalidOption("request", request, "an object with a type");
  const { type }: { readonly type: unknown } = request;
  switch (request.type) {
    case "register":
      return { type: "register" };
    case "propose": {
      const clientId = count("clientId", request.clientId);
      const sequence = count("sequence", request.sequence);
      return { type: "propose", clientId, sequence, command: bytes("command", request.command) };
    }
    case "read": {
      const { consistency, query } = request;
      if (consistency !== "linearizable" && consistency !== "stale")
        throw invalidOption("request.consistency", consistency, "linearizable, stale");
      return { type: "read", consistency, query: bytes("query", query) };
    }
    default:
      throw invalidOption("request.type", type, "register, propose, read");
  }
}

function count(field: string, value: number): number {
  if (!Number.isSafeInteger(value) || value < 0) throw invalidOption(`request.${field}`, value, "whole numbers from 0");
  return value;
}

function bytes(field: string, value: Uint8Array): Uint8Array {
  if (!ArrayBuffer.isView(value)) throw invalidOption(`request.${field}`, value, "a Uint8Array");
  return value;
}
