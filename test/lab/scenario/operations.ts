/** Builds the operations of a history. */
import type { Call, KvOperation, KvOutcome } from "../../../src/lab/checkers/history.ts";

/** Builds an operation on the key `k`. One of unknown outcome never ends, since it may take effect at any time. */
export const operation = (
  client: string,
  startMs: number,
  endMs: number,
  call: Call,
  outcome: KvOutcome,
): KvOperation => ({
  client,
  key: "k",
  call,
  isStale: false,
  startMs,
  endMs: outcome.type === "unknown" ? Number.POSITIVE_INFINITY : endMs,
  outcome,
});
