/**
 * Turns a node's log line into text for the terminal. The stack of an operating error, such as a full disk, tells the
 * user nothing and would fill the screen. The stack of a bug stays.
 */
import { printable } from "../../i18n/text-width.ts";
import { type ErrorCode, isRecord } from "../../lib/errors.ts";
import { LOG_LEVELS } from "../../lib/node/worker/protocol.ts";
import { jsonOrUndefined } from "../../lib/platform/json.ts";

/** These errors report a bug in the state machine or in this package. */
const BUG_CODES: ReadonlySet<unknown> = new Set<ErrorCode>([
  "APPLY_FAILED",
  "HOOK_FAILED",
  "INVARIANT_BROKEN",
  "MACHINE_UNUSABLE",
  "NODE_STOPPED",
  "SNAPSHOT_FAILED",
]);

/** The code of a failed system call, such as ENOSPC. */
const SYSTEM_CODE = /^E[A-Z]+$/;

const isOperatingError = ({ type, code }: Readonly<Record<string, unknown>>): boolean =>
  type === "GraftError" ? !BUG_CODES.has(code) : SYSTEM_CODE.test(String(code));

/**
 * Returns a text such as `n1 warn: lost NATS (reason: "closed")`, with the stack of a bug on further lines. A line that
 * is no record of a log stays as it is.
 */
export function readableLogLine(line: string): string {
  const record = jsonOrUndefined(line);
  if (!isRecord(record) || typeof record.msg !== "string") return line;
  const { level, time: _time, cluster: _cluster, node, msg, err, ...values } = record;
  const error = isRecord(err) ? err : { message: err };
  // pino numbers its levels 10, 20 and so on.
  const source = [node, LOG_LEVELS[Number(level) / 10 - 1]].filter((part) => part !== undefined).join(" ");
  const cause = typeof error.message === "string" && !msg.includes(error.message) ? error.message : "";
  const sentence = [source, msg, cause].filter((part) => part !== "").join(": ");
  const details = Object.entries(values).map(([key, value]) => `${key}: ${JSON.stringify(value)}`);
  const stack = typeof error.stack === "string" && !isOperatingError(error) ? error.stack.split("\n") : [];
  return [details.length === 0 ? sentence : `${sentence} (${details.join(", ")})`, ...stack].map(printable).join("\n");
}
