/**
 * The entry that a leader logs in place of a command whose validator has returned a promise.
 *
 * Zod returns a promise when a transform throws, and also when it overflows the stack. In the second case, a node with
 * more stack would pass the validation and run the handler, which the leader has never tried. So the command must stay
 * out of the log. The placeholder uses up the command's sequence number instead, so the client's later commands need
 * not be sent again.
 *
 * The placeholder is deliberately malformed. Every version rejects it in the same way, so it needs no feature level.
 * The leader logs no other malformed command, so a session's stored result identifies a placeholder, even when a retry
 * reaches a later leader.
 */
import type { Placeholder } from "../../raft/ports/command-names.ts";
import { VALIDATOR_PROMISED } from "./calls.ts";
import { encodeMachineResult, malformedCall } from "./format.ts";

export const PLACEHOLDER: Placeholder = {
  command: new TextEncoder().encode('{"rejected":"async"}'),
  storedResult: encodeMachineResult({ ok: false, cause: "malformed", reason: malformedCall("command").problem }),
  reportedResult: encodeMachineResult({ ok: false, cause: "async", reason: VALIDATOR_PROMISED }),
};
