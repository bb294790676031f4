/**
 * Warns of a call of the application's state machine that has outlasted the shortest election timeout. The node sends
 * no heartbeat during a call, so such a call can depose a leader.
 *
 * A pause of the process looks the same as a slow call, so the warning says only how long the call took. It never shows
 * the input, which may be secret. A call is decoded only after it has turned out to be slow.
 */
import type { ServerState } from "../core/state.ts";
import type { Index } from "../core/types.ts";
import type { Clock } from "../ports/clock.ts";
import type { CommandNames } from "../ports/command-names.ts";
import type { Logger } from "../ports/log.ts";
import { decodeEnvelope } from "./apply/envelope.ts";
import { commandIn, isForStateMachine } from "./requests/log-forecast.ts";

const SLOW_CALL = "a call of the state machine took longer than the shortest election timeout";

/** The same method and handler cause at most one warning in this time. */
const QUIET_MS = 60_000;

interface Call {
  readonly method: "apply" | "trial" | "query";
  /** The name of a typed command or query. */
  readonly handler: string | undefined;
  /** The index of a command's entry, or of the state that a query has read. A command on trial has none yet. */
  readonly index?: Index;
}

interface QuietPeriod {
  readonly endMs: number;
  suppressed: number;
}

interface SlowCallDeps {
  readonly state: ServerState;
  readonly clock: Pick<Clock, "nowMs">;
  readonly log: Logger;
  readonly commandNames?: CommandNames | undefined;
}

export class SlowCalls {
  readonly #deps: SlowCallDeps;
  /** By method and handler. Only the handlers of the definition have names here, which bounds this map. */
  readonly #periods = new Map<string, QuietPeriod>();

  constructor(deps: SlowCallDeps) {
    this.#deps = deps;
  }

  /** `entry` is the command of a log entry, which may also be meant for the store or the sessions. */
  applied(entry: Uint8Array, index: Index, tookMs: number): void {
    if (!this.#isSlow(tookMs)) return;
    const request = commandIn(decodeEnvelope(entry));
    if (request === null || !isForStateMachine(request)) return;
    this.#warn({ method: "apply", handler: this.#handlerOf("command", request.command), index }, tookMs);
  }

  tried(command: Uint8Array, tookMs: number): void {
    if (this.#isSlow(tookMs)) this.#warn({ method: "trial", handler: this.#handlerOf("command", command) }, tookMs);
  }

  queried(query: Uint8Array, index: Index, tookMs: number): void {
    if (this.#isSlow(tookMs)) this.#warn({ method: "query", handler: this.#handlerOf("query", query), index }, tookMs);
  }

  #isSlow(tookMs: number): boolean {
    return tookMs > this.#deps.state.timing.electionTimeoutMinMs;
  }

  #handlerOf(kind: "command" | "query", call: Uint8Array): string | undefined {
    return this.#deps.commandNames?.handlerOf(kind, call);
  }

  /** The first warning after some were left out gives their number as `suppressed`. */
  #warn(call: Call, tookMs: number): void {
    const { state, clock, log } = this.#deps;
    const key = `${call.method} ${call.handler ?? ""}`;
    const period = this.#periods.get(key);
    if (period !== undefined && clock.nowMs() < period.endMs) {
      period.suppressed += 1;
      return;
    }
    this.#periods.set(key, { endMs: clock.nowMs() + QUIET_MS, suppressed: 0 });
    const { electionTimeoutMinMs } = state.timing;
    const suppressed = period?.suppressed ?? 0;
    const values = { ...call, tookMs: Math.ceil(tookMs), electionTimeoutMinMs, ...(suppressed > 0 && { suppressed }) };
    log.warn(values, SLOW_CALL);
  }
}
