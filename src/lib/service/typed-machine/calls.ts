/**
 * Runs the handlers of a typed state machine. A command runs on a draft of the state (`draft.ts`).
 *
 * Invariants:
 * - Whatever a handler or a validator throws or returns, the call gets a result, and a rejected call leaves the state
 *   as it was.
 * - The exception is a command that fails with an error that depends on the host (`host-error.ts`). Another node may
 *   have executed that command successfully, so the error is rethrown. If the command is in the log, this stops the
 *   node.
 */
import { reasonOf } from "../../errors.ts";
import { type InputSchema, issuesText } from "./definition.ts";
import { encodeMachineResult, RESULT_BYTES_MAX, type Rejection, type RejectionCause } from "./format.ts";
import { hostErrorIn } from "./host-error.ts";
import { diff, EQUAL, openDraft, type ValueDifference } from "./state/diff.ts";
import { DraftScope } from "./state/draft-scope.ts";
import { canonicalOrAbsent, type Json, NotJson } from "./state/json.ts";
import { withSecondRun } from "./state/second-run.ts";
import { withoutProxy } from "./state/views.ts";

export type Handler = (state: unknown, input: unknown) => unknown;

/** The longest text of a rejection. It is limited, because sessions store results. */
const REASON_CHARACTERS_MAX = 1024;

const USED_IMMER = "Immer cannot work on the state: give it a copy, as in JSON.parse(JSON.stringify(value))";

/** What a command has done. Only `applyDelta` makes the next state of it. */
export interface CommandEffect extends ValueDifference {
  readonly result: Uint8Array;
  /** Whether the command is rejected because it has passed a draft to the application's own Immer. */
  readonly hasUsedImmer?: true;
}

const promised = (source: string): string => `the ${source} returned a promise, but it must be synchronous`;

class Rejected extends Error {
  readonly why: RejectionCause;

  constructor(why: RejectionCause, reason: string) {
    super(reason);
    this.why = why;
  }
}

/** @throws the command's error, if that depends on the host */
export function runMachineCommand(
  handler: Handler,
  schema: InputSchema | undefined,
  state: Json,
  input: unknown,
): CommandEffect {
  const drafts = new DraftScope();
  let effect: CommandEffect;
  try {
    effect = effectOf(handler, state, schema === undefined ? input : validated(schema, input), drafts);
  } catch (error) {
    const cause = hostErrorIn(error);
    if (cause !== null) throw cause;
    effect = { ...EQUAL, result: encodeMachineResult(rejectionOf(error)) };
  }
  // Immer freezes what it returns, which a draft refuses. A handler that caught that error would give a wrong result.
  return drafts.wasReadByImmer ? { ...EQUAL, result: rejected("threw", USED_IMMER), hasUsedImmer: true } : effect;
}

function effectOf(handler: Handler, state: Json, input: unknown, drafts: DraftScope): CommandEffect {
  try {
    const draft = drafts.draftOf(state);
    const returned = canonicalOrAbsent("result", synchronous("handler", handler(draft, input)), openDraft);
    drafts.endWrites();
    const { delta, growthBytes } = diff(state, draft);
    return { delta, growthBytes, result: accepted(returned) };
  } finally {
    drafts.end();
  }
}

/** Runs a query, and returns its encoded result. The state is frozen, so the handler cannot change it. */
export function runQuery(handler: Handler, state: Json, input: unknown): Uint8Array {
  try {
    const query = (seen: Json): Json | undefined =>
      canonicalOrAbsent("result", synchronous("handler", handler(seen, input)), withoutProxy);
    return accepted(withSecondRun(state, query));
  } catch (error) {
    return encodeMachineResult(rejectionOf(error));
  }
}

export const rejected = (cause: RejectionCause, reason: string): Uint8Array =>
  encodeMachineResult({ ok: false, cause, reason });

function accepted(value: Json | undefined): Uint8Array {
  const bytes = encodeMachineResult({ ok: true, value });
  if (bytes.length <= RESULT_BYTES_MAX) return bytes;
  throw new Rejected("tooLarge", `the result has ${bytes.length} bytes, but the limit is ${RESULT_BYTES_MAX}`);
}

function synchronous<T>(source: "handler" | "validator", value: T | Promise<T>): T {
  if (typeof (value as Partial<Promise<T>> | null | undefined)?.then !== "function") return value as T;
  // Nothing awaits the promise, and its rejection must not end the process.
  Promise.resolve(value).catch(() => undefined);
  throw new Rejected("async", promised(source));
}

function validated(schema: InputSchema, input: unknown): unknown {
  const result = synchronous("validator", schema["~standard"].validate(input));
  if (result.issues === undefined) return result.value;
  throw new Rejected("invalidInput", issuesText("input", result.issues));
}

function rejectionOf(error: unknown): Rejection {
  try {
    const reason = String(reasonOf(error)).slice(0, REASON_CHARACTERS_MAX);
    if (error instanceof Rejected) return { ok: false, cause: error.why, reason };
    if (error instanceof NotJson) return { ok: false, cause: "notJson", reason };
    const code = (error as { readonly code?: unknown } | null | undefined)?.code;
    const errorCode = typeof code === "string" ? { errorCode: code.slice(0, REASON_CHARACTERS_MAX) } : {};
    return { ok: false, cause: "threw", reason, ...errorCode };
  } catch {
    // Reading the thrown value has failed. It may be a draft, which cannot be read once its handler has ended.
    return { ok: false, cause: "threw", reason: "the handler threw a value that cannot be read" };
  }
}
