/**
 * Runs the handlers of a typed state machine. A command runs on an Immer draft of the state.
 *
 * Invariants:
 * - Whatever a handler or a validator throws or returns, the call gets a result, and a rejected call leaves the state
 *   as it was.
 * - The exception is a command that fails with an error that depends on the host (`host-error.ts`). Another node may
 *   have executed that command successfully, so the error is rethrown. If the command is in the log, this stops the
 *   node.
 */
import { Immer } from "immer";
import { reasonOf } from "../../errors.ts";
import { type InputSchema, issuesText } from "./definition.ts";
import { encodeMachineResult, RESULT_BYTES_MAX, type Rejection, type RejectionCause } from "./format.ts";
import { hostErrorIn } from "./host-error.ts";
import { canonicalJson, canonicalOrAbsent, type Json, NotJson } from "./json.ts";

export type Handler = (state: unknown, input: unknown) => unknown;

/** The longest text of a rejection. It is limited, because sessions store results. */
const REASON_CHARACTERS_MAX = 1024;

/**
 * Freezing is left to `canonicalJson`, which freezes its own copy. Immer would also freeze the application's objects
 * that a handler puts into the state.
 */
const replayingImmer = new Immer({ autoFreeze: false });

let hasForeignRead = false;

/**
 * Runs the commands that are not in the log yet. Another copy of Immer mistakes our drafts for its own: its `produce`
 * may change the state itself, and its `current` may return undefined. The build makes a draft call `onForeignRead`
 * when such a copy reads it (scripts/bundles.mjs). A logged command must still do what it did when it was logged.
 */
const checkingImmer = Object.assign(new Immer({ autoFreeze: false }), {
  onForeignRead(): void {
    hasForeignRead = true;
  },
});

class ForeignImmer extends Error {
  constructor() {
    super("another copy of Immer cannot work on the state: give it a copy, as in JSON.parse(JSON.stringify(value))");
  }
}

/** Fails only after `call` has ended, so neither the handler nor the other Immer can catch the error. */
function refusingForeignImmer<T>(call: () => T): T {
  hasForeignRead = false;
  try {
    const value = call();
    if (!hasForeignRead) return value;
  } catch (error) {
    if (!hasForeignRead) throw error;
  }
  throw new ForeignImmer();
}

/** Why a command runs: it is in the log, or its outcome will be logged. */
type Purpose = "replay" | "outcome";

const promised = (source: string): string => `the ${source} returned a promise, but it must be synchronous`;

class Rejected extends Error {
  readonly why: RejectionCause;

  constructor(why: RejectionCause, reason: string) {
    super(reason);
    this.why = why;
  }
}

/**
 * Runs a command, and returns the next state and the encoded result.
 * @throws the command's error, if that depends on the host
 */
export function runMachineCommand(
  handler: Handler,
  schema: InputSchema | undefined,
  state: Json,
  input: unknown,
  purpose: Purpose,
): { readonly state: Json; readonly result: Uint8Array } {
  const immer = purpose === "replay" ? replayingImmer : checkingImmer;
  try {
    const validInput = schema === undefined ? input : validated(schema, input);
    let returned: Json | undefined;
    const changed: unknown = immer.produce<unknown>(state, (draft) => {
      // Copy the result now. It may refer to drafts, which become invalid when this function returns.
      returned = refusingForeignImmer(() =>
        canonicalOrAbsent("result", synchronous("handler", handler(draft, validInput))),
      );
    });
    return { state: canonicalJson("state", changed, state), result: accepted(returned) };
  } catch (error) {
    const cause = hostErrorIn(error);
    if (cause !== null) throw cause;
    return { state, result: encodeMachineResult(rejectionOf(error)) };
  }
}

/** Runs a query, and returns its encoded result. The state is frozen, so the handler cannot change it. */
export function runQuery(handler: Handler, state: Json, input: unknown): Uint8Array {
  try {
    return accepted(canonicalOrAbsent("result", synchronous("handler", handler(state, input))));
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
