/** The interfaces through which the driver shows the core's steps: to the flight recorder, and to the dashboard. */

import type { Effect } from "../core/effect.ts";
import type { Event } from "../core/event.ts";
import type { Message } from "../core/message.ts";

/** The error that stopped the node. */
export interface RecordedFailure {
  readonly code: string;
  readonly message: string;
}

export interface StepRecorder {
  /** Called before the core handles `event`. */
  recordEvent(event: Event, nowMs: number): void;
  /** Called after the step, unless the step threw an exception. */
  recordEffects(effects: readonly Effect[]): void;
  /**
   * Writes the recording to `file`, which must not exist yet, and returns the path. If `file` is null, a name is
   * generated. `fault` is null if the node is still running.
   * @throws GraftError NOT_RECORDING or RECORDING_NOT_WRITTEN
   */
  dump(fault: RecordedFailure | null, file: string | null): Promise<string>;
}

/** Observes a node's steps and messages. It must not change them, and must not throw. */
export interface StepTracer {
  /** Called after the core has handled `event`, and before its `effects` are performed. */
  stepped(event: Event, effects: readonly Effect[]): void;
  sent(message: Message): void;
}
