/**
 * Counts and logs the errors of typed handlers that are probably bugs. The caller gets only the message of such an
 * error, so without the log nobody could find its line.
 *
 * Invariant: only the places in the code are logged. The message can quote the input or the state, and so can the name
 * of a function, because V8 names a function after the key under which it was found.
 */
import { types } from "node:util";
import type { Clock } from "../../platform/clock.ts";
import type { Logger } from "../../platform/log.ts";
import { QuietPeriods } from "../../platform/quiet-periods.ts";
import type { HandlerName } from "../../service/apply/handler-names.ts";
import { textPropertyOf } from "../../thrown-value.ts";

const HANDLER_BUG = "a handler of the state machine threw an error that looks like a bug";

const FRAME_START = "    at ";
const FRAMES_MAX = 20;
const FRAME_CHARACTERS_MAX = 500;

export class HandlerBugs {
  /** By the name of the error. Other errors are taken for refusals that the handler has meant. */
  readonly #counts = new Map([
    ["TypeError", 0],
    ["ReferenceError", 0],
    ["RangeError", 0],
  ]);
  readonly #log: Logger;
  readonly #quiet: QuietPeriods;

  constructor(clock: Pick<Clock, "nowMs">, log: Logger) {
    this.#log = log;
    this.#quiet = new QuietPeriods(clock);
  }

  get counts(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.#counts);
  }

  /** Never throws, whatever the handler has thrown. */
  note({ kind, name: handler }: HandlerName, thrown: unknown): void {
    if (!types.isNativeError(thrown)) return;
    const error = textPropertyOf(thrown, "name") ?? "";
    const count = this.#counts.get(error);
    if (count === undefined) return;
    this.#counts.set(error, count + 1);
    const admitted = this.#quiet.admit(`${error} ${kind} ${handler}`);
    if (admitted !== null) this.#log.warn({ kind, handler, error, frames: framesOf(thrown), ...admitted }, HANDLER_BUG);
  }
}

/**
 * A stack is the line `TypeError: MESSAGE` or `TypeError [CODE]: MESSAGE`, and then one line for each frame. The
 * message may have lines that look like frames, so it is cut off by its length. If the message or the stack has been
 * changed since, so that they do not fit each other, nothing says where the frames begin, and none are returned.
 */
function framesOf(error: Error): string[] {
  const message = textPropertyOf(error, "message");
  const stack = textPropertyOf(error, "stack")?.replace(/^\w+( \[\w+\])?/, "");
  if (typeof message !== "string" || typeof stack !== "string") return [];
  const head = message === "" && stack.startsWith("\n") ? "\n" : `: ${message}\n`;
  if (!stack.startsWith(head)) return [];
  const lines = stack.slice(head.length).split("\n");
  // More lines than the engine records include the end of a message that was shortened.
  if (lines.length > Error.stackTraceLimit || !lines.every((line) => line.startsWith(FRAME_START))) return [];
  return lines.flatMap((line) => placeOf(line.slice(FRAME_START.length)) ?? []).slice(0, FRAMES_MAX);
}

/**
 * Returns `FILE:LINE:COLUMN` of a frame, or undefined for a built-in function. A frame has one of these forms:
 *
 *     file:///app/rules.js:3:14
 *     Object.NAME [as KEY] (file:///app/rules.js:3:14)
 *     NAME (eval at NAME (file:///app/rules.js:3:14), <anonymous>:1:1)
 *
 * A name may hold any text, so only what follows the last ` (` is surely none. A path that has ` (` loses its start.
 */
function placeOf(frame: string): string | undefined {
  const afterNames = frame.split(" (").at(-1) ?? "";
  return /^(?:async )?(.+?:\d+:\d+)(?:\)|$)/.exec(afterNames)?.[1]?.slice(-FRAME_CHARACTERS_MAX);
}
