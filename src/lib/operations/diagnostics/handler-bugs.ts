/**
 * Counts and logs the errors of typed handlers that are probably bugs. The caller gets only the message of such an
 * error, so without the log nobody could find its line.
 *
 * Invariant: the message is never logged, because it can quote the input or the state.
 */
import { types } from "node:util";
import type { HandlerName } from "../../raft/driver/apply/slow-calls.ts";
import { QuietPeriods } from "../../raft/driver/quiet-periods.ts";
import type { Clock } from "../../raft/ports/clock.ts";
import type { Logger } from "../../raft/ports/log.ts";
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
  return lines.slice(0, FRAMES_MAX).map((line) => line.slice(FRAME_START.length).slice(0, FRAME_CHARACTERS_MAX));
}
