/** The loop in which the operator's clients repeat a request until it is answered or its time is up. */
import type { GraftError } from "../../errors.ts";
import type { Clock } from "../../platform/clock.ts";
import { abortablePause } from "../../platform/signals.ts";

export type AttemptResult<Answer> =
  | { readonly type: "answered"; readonly answer: Answer }
  /** `error` ends the call if no time is left for another attempt. */
  | { readonly type: "failed"; readonly error: GraftError; readonly pauseMs: number };

export interface RetriedCall<Answer> {
  readonly clock: Clock;
  /** Returns the time until the call's deadline, which an attempt may extend. */
  readonly leftMs: () => number;
  /** A retry is made only if more than this time is left. */
  readonly retryNeedsMs: number;
  /** Ends a pause early. The attempt that follows must then end the call. */
  readonly signal: AbortSignal;
  /** Rejects if the request must not be repeated. */
  readonly attempt: () => Promise<AttemptResult<Answer>>;
}

export async function retryUntilAnswered<Answer>(call: RetriedCall<Answer>): Promise<Answer> {
  for (;;) {
    const result = await call.attempt();
    if (result.type === "answered") return result.answer;
    if (call.leftMs() <= call.retryNeedsMs) throw result.error;
    if (result.pauseMs > 0) await abortablePause(call.clock, result.pauseMs, call.signal);
  }
}
