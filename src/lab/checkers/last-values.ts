/**
 * Computes the values that a key may hold at the end of a run. An acknowledged write must be present unless a later
 * write, acknowledged or of unknown outcome, replaced it. A refused write must be absent. A write of unknown outcome
 * may be present.
 */
import type { Call, KvOperation } from "./history.ts";

/** null means that the key is absent. */
type Value = string | null;

/** Returns the value that the call writes, or undefined for a read. */
const writes = (call: Call): Value | undefined =>
  call.type === "get" ? undefined : call.type === "delete" ? null : call.value;

/** All `operations` must concern the same key. */
export function lastValues(operations: readonly KvOperation[]): Set<Value> {
  const all = operations.filter(({ call, outcome }) => writes(call) !== undefined && mayHaveWritten(outcome.type));
  const done = all.filter(({ outcome }) => outcome.type === "done");
  // If any other write began after a write had ended, one of the two that began last did.
  const latest = done.toSorted((a, b) => b.startMs - a.startMs).slice(0, 2);
  const isWrittenOver = (one: KvOperation): boolean =>
    one.outcome.type === "done" && latest.some((other) => other !== one && other.startMs >= one.endMs);
  const values = new Set(all.filter((one) => !isWrittenOver(one)).map(({ call }) => writes(call) ?? null));
  return done.length === 0 ? values.add(null) : values;
}

const mayHaveWritten = (outcome: KvOperation["outcome"]["type"]): boolean =>
  outcome === "done" || outcome === "unknown";
