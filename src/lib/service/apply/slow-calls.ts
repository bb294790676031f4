/**
 * Warns of a call of the application's state machine that has outlasted the shortest election timeout. The node sends
 * no heartbeat during a call, so such a call can depose a leader. It also passes on the time of each typed call,
 * however short, so that the status can name a handler that fills the node's time.
 *
 * A pause of the process looks the same as a slow call, so the warning says only how long the call took. It never shows
 * the input, which may be secret.
 */

import type { Clock } from "../../platform/clock.ts";
import type { Logger } from "../../platform/log.ts";
import { QuietPeriods } from "../../platform/quiet-periods.ts";
import type { ServerState } from "../../raft/core/state.ts";
import type { Index } from "../../raft/core/types.ts";
import { commandIn, decodeEnvelope, isForStateMachine, type ProposeRequest } from "./envelope.ts";
import { type HandlerName, HandlerNames } from "./handler-names.ts";
import type { Sessions } from "./sessions.ts";

const SLOW_CALL = "a call of the state machine took longer than the shortest election timeout";

/**
 * The time of a command includes that of its validator, and of finding out what it has changed. `sessionId` is present
 * for a command on trial.
 */
export type HandlerTimeListener = (handler: HandlerName, tookMs: number, sessionId?: number) => void;

interface Call {
  readonly method: "apply" | "trial" | "query";
  /** The index of a command's entry, or of the state that a query has read. A command on trial has none yet. */
  readonly index?: Index;
}

interface SlowCallDeps {
  readonly state: ServerState;
  readonly clock: Pick<Clock, "nowMs">;
  readonly log: Logger;
  readonly stateMachine: Pick<Sessions, "handlerOf" | "appliesTypedCommands">;
  readonly onHandlerTime?: HandlerTimeListener | undefined;
}

export class SlowCalls {
  readonly #deps: SlowCallDeps;
  /** By method and handler. Only the handlers of the definition have names here, which bounds the keys. */
  readonly #quiet: QuietPeriods;
  readonly #names: HandlerNames;

  constructor(deps: SlowCallDeps) {
    this.#deps = deps;
    this.#quiet = new QuietPeriods(deps.clock);
    this.#names = new HandlerNames(deps.stateMachine);
  }

  /** `entry` is the command of a log entry, which may also be meant for the store or the sessions. */
  applied(entry: Uint8Array, index: Index, tookMs: number): void {
    const { state, stateMachine } = this.#deps;
    // An entry that runs no typed handler is decoded only for the warning.
    if (!stateMachine.appliesTypedCommands && tookMs <= state.timing.electionTimeoutMinMs) return;
    const request = commandIn(decodeEnvelope(entry));
    if (request !== null && isForStateMachine(request)) this.#note({ method: "apply", index }, request.command, tookMs);
  }

  tried({ command, clientId }: ProposeRequest, tookMs: number): void {
    this.#note({ method: "trial" }, command, tookMs, clientId);
  }

  queried(query: Uint8Array, index: Index, tookMs: number): void {
    this.#note({ method: "query", index }, query, tookMs);
  }

  #note(call: Call, bytes: Uint8Array, tookMs: number, sessionId?: number): void {
    const { state, log, onHandlerTime } = this.#deps;
    const named = this.#names.of(call.method === "query" ? "query" : "command", bytes);
    if (named !== undefined) onHandlerTime?.(named, tookMs, sessionId);
    const { electionTimeoutMinMs } = state.timing;
    if (tookMs <= electionTimeoutMinMs) return;
    const handler = named?.name;
    const admitted = this.#quiet.admit(`${call.method} ${handler ?? ""}`);
    if (admitted === null) return;
    log.warn({ ...call, handler, tookMs: Math.ceil(tookMs), electionTimeoutMinMs, ...admitted }, SLOW_CALL);
  }
}
