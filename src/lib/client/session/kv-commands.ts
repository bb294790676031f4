/** Builds the commands of the compact format from a caller's arguments, and reads their results. */
import { invalidOption, reasonError } from "../../errors.ts";
import { limitExceeded, tooLarge } from "../../limit-errors.ts";
import { checkedStoreOptions } from "../../platform/unknown-options.ts";
import { DEFAULT_NAMESPACE } from "../../service/ports/store.ts";
import { textOf } from "../../store/keys/bytes.ts";
import {
  decodeResult,
  type Expectation,
  encodeCommand,
  type KvCommand,
  type KvResult,
} from "../../store/keys/format.ts";
import { COMMAND_BYTES_MAX } from "../../wire/client-codec.ts";
import { checkedExpectation, checkedKey, checkedValue, type Value } from "../values/kv-arguments.ts";
import type { CallOptions } from "./arguments.ts";

/** The result of a conditional write. */
export type CasOutcome =
  | { readonly done: true; readonly revision: number }
  /** Nothing was changed. `revision` is the current revision of the key, or null if the key is absent. */
  | { readonly done: false; readonly revision: number | null };

/** The options of `delete`. */
export interface DeleteOptions extends CallOptions {
  /** Deletes the key only if it has this revision. `compareAndDelete` also reports the current revision. */
  readonly revision?: number;
}

export const putCommand = (key: string, value: Value): KvCommand => ({
  type: "put",
  key: checkedKey(key),
  value: checkedValue(value, { what: "value", key }),
});

export function deleteCommand(key: string, options: DeleteOptions | undefined): KvCommand {
  const { revision } = checkedStoreOptions("delete", options, ["revision", "signal"]);
  if (revision === undefined) return { type: "delete", key: checkedKey(key) };
  return compareAndDeleteCommand(key, { type: "revision", revision });
}

export function compareAndSetCommand(key: string, given: Expectation<Value>, value: Value): KvCommand {
  const expectation = checkedExpectation(key, given);
  return { type: "cas", key: checkedKey(key), expectation, value: checkedValue(value, { what: "value", key }) };
}

export function compareAndDeleteCommand(key: string, given: Expectation<Value>): KvCommand {
  const expectation = checkedExpectation(key, given);
  if (expectation.type === "absent") throw invalidOption("expectation.type", expectation.type, "revision, value");
  return { type: "cad", key: checkedKey(key), expectation };
}

/** A value and an expected value may each be small enough, and yet too large together. */
export function encodeWrite(command: KvCommand): Uint8Array {
  const bytes = encodeCommand(command);
  if (bytes.length > COMMAND_BYTES_MAX)
    throw tooLarge({ what: "write", key: textOf(command.key) }, bytes.length, COMMAND_BYTES_MAX);
  return bytes;
}

export const writtenRevision = (result: KvResult): number =>
  result.type === "written" ? result.revision : unexpected(result);

export const deletedRevision = (result: KvResult): number | null =>
  result.type === "conflict" ? null : writtenRevision(result) || null;

export const casOutcomeOf = (result: KvResult): CasOutcome =>
  result.type === "conflict"
    ? { done: false, revision: result.revision || null }
    : { done: true, revision: writtenRevision(result) };

/**
 * The code of the error for a result in another format, which means that the cluster runs another state machine. A
 * command then fails with UNCERTAIN, and a read never does.
 */
type GarbledCode = "UNCERTAIN" | "INVALID_REQUEST";

export function checkedResult(
  { result }: { readonly result: Uint8Array },
  code: GarbledCode = "UNCERTAIN",
  namespace = DEFAULT_NAMESPACE,
): KvResult {
  const decoded = decodeResult(result);
  if (decoded === null) throw reasonError(code, "the answer is not in the compact format");
  if (decoded.type === "invalid") throw reasonError("INVALID_REQUEST", "the state machine does not know this command");
  if (decoded.type === "full")
    throw limitExceeded(decoded.allowed === 0 ? "memory" : "storeBytes", decoded.bytes, decoded.allowed, namespace);
  return decoded;
}

export function unexpected(result: KvResult, code: GarbledCode = "UNCERTAIN"): never {
  throw reasonError(code, `the answer "${result.type}" does not fit the request`);
}
