/**
 * Shortens a node's log line for the terminal. The stack of an operating error, such as a full disk, tells the user
 * nothing and would fill the screen. The stack of a bug stays.
 */
import { type ErrorCode, isRecord } from "../../lib/errors.ts";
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

function isOperatingError(err: unknown): boolean {
  if (!isRecord(err)) return false;
  return err.type === "GraftError" ? !BUG_CODES.has(err.code) : SYSTEM_CODE.test(String(err.code));
}

/** Leaves a text that is not JSON as it is. */
export function withoutNeedlessStack(line: string): string {
  const fields = jsonOrUndefined(line);
  if (!isRecord(fields) || !isOperatingError(fields.err)) return line;
  return JSON.stringify(fields, (key, value: unknown) => (key === "stack" ? undefined : value));
}
