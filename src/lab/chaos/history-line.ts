/**
 * Formats an operation as a line of `history.jsonl`, for external checkers. The fields are a published format
 * (`docs/reference/files.md`) and keep their names and meanings. Times are in ms since the start of the run. A write
 * with an unknown outcome has no end time.
 */
import type { KvOperation } from "../checkers/history.ts";

export function historyLine({ client, key, call, isStale, startMs, endMs, outcome }: KvOperation): string {
  const isRead = outcome.type === "read";
  const fields = {
    client,
    key,
    kind: isStale ? "staleGet" : call.type,
    value: isRead ? outcome.value : "value" in call ? call.value : null,
    ...(call.type === "cas" ? { expected: call.expected } : {}),
    invoked: rounded(startMs),
    returned: Number.isFinite(endMs) ? rounded(endMs) : null,
    outcome: OUTCOMES[outcome.type],
    ...("revision" in outcome ? { revision: outcome.revision } : {}),
    ...(outcome.type === "refused" ? { code: outcome.code } : {}),
  };
  return `${JSON.stringify(fields)}\n`;
}

/**
 * These are Jepsen's terms: "ok" was executed, "fail" was certainly not executed, and "info" may have been or may still
 * be.
 */
const OUTCOMES = { read: "ok", done: "ok", conflict: "conflict", refused: "fail", unknown: "info" } as const;

const rounded = (ms: number): number => Math.round(ms * 1000) / 1000;
