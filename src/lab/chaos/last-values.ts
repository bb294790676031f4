/**
 * What may be read under a key when all is over. Law: a write that was acknowledged is there, unless one that began after that
 * was acknowledged, or may have been executed, wrote over it; one that was refused is not, and one of unknown end may be.
 */
import type { Call, KvOperation } from "../checkers/history.ts";

/** null: nothing. */
type Value = string | null;

/** undefined: it changes nothing. */
const writes = (call: Call): Value | undefined =>
  call.type === "get" ? undefined : call.type === "delete" ? null : call.value;

/** `operations`: of one key. */
export function lastValues(operations: readonly KvOperation[]): Set<Value> {
  const all = operations.filter(({ call, outcome }) => writes(call) !== undefined && mayHaveWritten(outcome.type));
  const done = all.filter(({ outcome }) => outcome.type === "done");
  const isWrittenOver = (one: KvOperation): boolean =>
    one.outcome.type === "done" && done.some((other) => other !== one && other.startMs >= one.endMs);
  const values = new Set(all.filter((one) => !isWrittenOver(one)).map(({ call }) => writes(call) ?? null));
  return done.length === 0 ? values.add(null) : values;
}

const mayHaveWritten = (outcome: KvOperation["outcome"]["type"]): boolean =>
  outcome === "done" || outcome === "unknown";
