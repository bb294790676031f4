/**
 * The bytes of a typed state machine's commands, queries and results. Each is one JSON object in UTF-8.
 *
 *     command   {"command": NAME, "input": VALUE}      "input" may be absent
 *     query     {"query": NAME, "input": VALUE}
 *     result    {"ok": true, "value": VALUE}           "value" may be absent
 *               {"ok": false, "cause": CAUSE, "reason": TEXT, "errorCode": TEXT}
 *     in use    {"inUse": [NAME, ...]}                 a command that a leader made below feature level 4
 *
 * Invariant: what counts as a command never changes. Otherwise nodes of two versions would apply one log differently.
 */
import { GraftError, isRecord } from "../../errors.ts";
import { decodeResult } from "../../store/keys/format.ts";
import { isKnownOrLater, isText, oneOf, optional, shaped } from "../../wire/json-checks.ts";
import { NO_STATE_MACHINE } from "../ports/store.ts";
import { isHandlerName, NAME_CHARACTERS_MAX } from "./definition.ts";
import { canonicalOrAbsent, type Json, NotJson } from "./state/json.ts";

export type CallKind = "command" | "query";

export interface MachineCall {
  readonly name: string;
  readonly input: unknown;
}

export interface Problem {
  readonly problem: string;
}

/** Why a call was rejected. Nothing was changed in any of these cases. */
export type RejectionCause = "threw" | "invalidInput" | "async" | "notJson" | "tooLarge" | "tooSlow" | "malformed";

export interface Rejection {
  readonly ok: false;
  readonly cause: RejectionCause;
  readonly reason: string;
  /** The `code` of the error that the handler threw, if it has one. */
  readonly errorCode?: string;
}

export type MachineResult = { readonly ok: true; readonly value?: Json | undefined } | Rejection;

export const RESULT_BYTES_MAX = 256 * 1024;

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { fatal: true });

const encode = (value: object): Uint8Array => encoder.encode(JSON.stringify(value));

/** Returns null if the bytes are not a JSON object. */
function decode(bytes: Uint8Array): Readonly<Record<string, unknown>> | null {
  try {
    const value: unknown = JSON.parse(decoder.decode(bytes));
    return isRecord(value) ? value : null;
  } catch {
    return null;
  }
}

/** @throws NotJson */
export const encodeCall = (kind: CallKind, name: string, input: unknown): Uint8Array =>
  encode({ [kind]: name, input: canonicalOrAbsent("input", input) });

/**
 * Returns the reason for refusing bytes that are not a well-formed call. Sessions store this text, so it must be the
 * same in all versions.
 */
function malformedCall(kind: CallKind): Problem {
  const form = `{"${kind}": NAME, "input": VALUE}, with a name of 1 to ${NAME_CHARACTERS_MAX} characters`;
  return { problem: `the cluster runs a typed state machine, and a ${kind} must be the JSON ${form}` };
}

export function decodeCall(kind: CallKind, bytes: Uint8Array): MachineCall | Problem {
  const { [kind]: name, input, ...others } = decode(bytes) ?? {};
  if (!isHandlerName(name) || Object.keys(others).length > 0) return malformedCall(kind);
  try {
    // Check the input, because JSON.parse accepts any depth, and turns 1e999 into Infinity.
    canonicalOrAbsent("input", input);
  } catch (error) {
    if (error instanceof NotJson) return { problem: error.message };
    throw error;
  }
  return { name, input };
}

/** Returns the names in an "in use" command, or null if the bytes are anything else. */
export function decodeInUse(bytes: Uint8Array): readonly string[] | null {
  const names = decode(bytes)?.inUse;
  return Array.isArray(names) && names.every(isHandlerName) ? names : null;
}

export const encodeMachineResult = (result: MachineResult): Uint8Array => encode(result);

const REJECTION_START = new TextEncoder().encode('{"ok":false');

/** Whether an encoded result is a rejection. This is much faster than decoding the result. */
export const isRejection = (bytes: Uint8Array): boolean => REJECTION_START.every((byte, at) => bytes[at] === byte);

/** Recognises an accepted result. Its `value` needs no check, because whatever `JSON.parse` returns is valid. */
const isAccepted = shaped<{ readonly ok: true }>({ ok: oneOf(true) });
const isRejected = shaped<Rejection>({
  ok: oneOf(false),
  cause: isKnownOrLater,
  reason: isText,
  errorCode: optional(isText),
});

/** Decodes a result. Returns null if the bytes come from another kind of state machine. */
export function decodeMachineResult(bytes: Uint8Array): MachineResult | null {
  const result = decode(bytes);
  return isAccepted(result) || isRejected(result) ? result : null;
}

const OTHER_MACHINE =
  "the node that answered has no state machine that was made with defineMachine: check its option stateMachine (--state-machine FILE)";

/**
 * Returns the value in a handler's encoded result.
 * @throws GraftError MACHINE_REJECTED
 */
export function valueIn(kind: CallKind, handler: string, bytes: Uint8Array): unknown {
  const result = decodeMachineResult(bytes);
  if (result === null) {
    // A node without a state machine passes a command to the key-value store, which does not understand it.
    const reason = decodeResult(bytes)?.type === "invalid" ? NO_STATE_MACHINE : OTHER_MACHINE;
    // Another kind of state machine may have executed the bytes with unknown effect, so a command is UNCERTAIN.
    throw new GraftError(kind === "command" ? "UNCERTAIN" : "INVALID_REQUEST", reason, { reason });
  }
  if (result.ok) return result.value;
  const { cause, reason, errorCode } = result;
  const values = { handler, cause, reason, ...(errorCode === undefined ? {} : { errorCode }) };
  throw new GraftError("MACHINE_REJECTED", `the ${kind} ${handler} was rejected: ${reason}`, values);
}
