/**
 * The entry that a leader logs in place of a command whose validator has returned a promise.
 *
 * A Zod validator does that when a transform throws or the stack overflows. After an overflow on the leader, a node
 * with more stack could pass the validation, and run a handler that the leader has never tried. So the command must
 * stay out of the log. The placeholder uses up the command's sequence number, so the client need not send its later
 * commands again.
 *
 * The placeholder is deliberately malformed. Every version rejects it in the same way, so it needs no feature level. No
 * other malformed command is logged. So any leader that finds `storedResult` in a session knows that it came from a
 * placeholder, and gives the client `reportedResult` instead.
 */
import type { Placeholder } from "../../raft/ports/command-names.ts";
import { VALIDATOR_PROMISED } from "./calls.ts";
import { encodeMachineResult, malformedCall } from "./format.ts";

export const PLACEHOLDER: Placeholder = {
  command: new TextEncoder().encode('{"rejected":"async"}'),
  storedResult: encodeMachineResult({ ok: false, cause: "malformed", reason: malformedCall("command").problem }),
  reportedResult: encodeMachineResult({ ok: false, cause: "async", reason: VALIDATOR_PROMISED }),
};
