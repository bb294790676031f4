/**
 * The entry that a leader logs in place of a command whose validator has returned a promise.
 *
 * Zod returns a promise when a transform throws, and also when it overflows the stack. In the second case a node with more stack
 * would run the handler, which no trial has run, so the command must stay out of the log. The placeholder uses up the command's
 * sequence number instead, and the client's later commands need not be sent again.
 *
 * The placeholder is not a well-formed command. Every version applies it in the same way, so it needs no feature level. The leader
 * logs no other malformed command, so the stored result identifies a placeholder, also for a retry at a later leader.
 */
import type { Placeholder } from "../../raft/ports/command-names.ts";
import { VALIDATOR_PROMISED } from "./calls.ts";
import { encodeMachineResult, malformedCall } from "./format.ts";

export const PLACEHOLDER: Placeholder = {
  command: new TextEncoder().encode('{"rejected":"async"}'),
  storedResult: encodeMachineResult({ ok: false, cause: "malformed", reason: malformedCall("command").problem }),
  reportedResult: encodeMachineResult({ ok: false, cause: "async", reason: VALIDATOR_PROMISED }),
};
