/**
 * Warns of a call of the application's state machine that has outlasted the shortest election timeout. The node sends
 * no heartbeat during a call, so such a call can depose a leader. It also passes on the time of each typed handler, so
 * that the status can name one that holds up the event loop.
 *
 * A pause of the process looks the same as a slow call, so the warning says only how long the call took. It never shows
 * the input, which may be secret. A call is decoded only after it has turned out to be slow.
 */

import type { Clock } from "../../platform/clock.ts";
import type { Logger } from "../../platform/log.ts";
import { QuietPeriods } from "../../platform/quiet-periods.ts";
import type { ServerState } from "../../raft/core/state.ts";
import type { Index } from "../../raft/core/types.ts";
import { commandIn, decodeEnvelope, isForStateMachine } from "./envelope.ts";
import type { Sessions } from "./sessions.ts";

const SLOW_CALL = "a call of the state machine took longer than the shortest election timeout";

/** A quicker call is not worth the decoding that finds its handler. */
export const COUNTED_MS_MIN = 5;

export interface HandlerName {
  readonly kind: "command" | "query";
  readonly name: string;
}

/** The time of a command includes that of its validator, and of finding out what it has changed. */
export type HandlerTimeListener = (handler: HandlerName, tookMs: number) => void;

interface Call {
  readonly method: "apply" | "trial" | "query";
  /** The index of a command's entry, or of the state that a query has read. A command on trial has none yet. */
  readonly index?: Index;
}

interface SlowCallDeps {
  readonly state: ServerState;
  readonly clock: Pick<Clock, "nowMs">;
  readonly log: Logger;
  readonly stateMachine: Pick<Sessions, "handlerOf">;
  readonly onHandlerTime?: HandlerTimeListener | undefined;
}

export class SlowCalls {
  readonly #deps: SlowCallDeps;
  /** By method and handler. Only the handlers of the definition have names here, which bounds the keys. */
  readonly #quiet: QuietPeriods;

  constructor(deps: SlowCallDeps) {
    this.#deps = deps;
    this.#quiet = new QuietPeriods(deps.clock);
  }

  /** `entry` is the command of a log entry, which may also be meant for the store or the sessions. */
  applied(entry: Uint8Array, index: Index, tookMs: number): void {
    if (tookMs < COUNTED_MS_MIN) return;
    const request = commandIn(decodeEnvelope(entry));
    if (request !== null && isForStateMachine(request)) this.#note({ method: "apply", index }, request.command, tookMs);
  }

  tried(command: Uint8Array, tookMs: number): void {
    if (tookMs >= COUNTED_MS_MIN) this.#note({ method: "trial" }, command, tookMs);
  }

  queried(query: Uint8Array, index: Index, tookMs: number): void {
    if (tookMs >= COUNTED_MS_MIN) this.#note({ method: "query", index }, query, tookMs);
  }

  #note(call: Call, bytes: Uint8Array, tookMs: number): void {
    const { state, log, stateMachine, onHandlerTime } = this.#deps;
    const kind = call.method === "query" ? "query" : "command";
    const handler = stateMachine.handlerOf(kind, bytes);
    if (handler !== undefined) onHandlerTime?.({ kind, name: handler }, tookMs);
    const { electionTimeoutMinMs } = state.timing;
    if (tookMs <= electionTimeoutMinMs) return;
    const admitted = this.#quiet.admit(`${call.method} ${handler ?? ""}`);
    if (admitted === null) return;
    log.warn({ ...call, handler, tookMs: Math.ceil(tookMs), electionTimeoutMinMs, ...admitted }, SLOW_CALL);
  }
}
