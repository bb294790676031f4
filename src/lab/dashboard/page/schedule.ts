/**
 * Stretches an interval of the trace for slow motion. A message takes a fraction of a millisecond and a timeout most of
 * a second, so no single speed can show both. Instead, each message gets enough screen time to be followed by eye, and
 * waiting is slowed only a little.
 */
import type { MessageView, TraceRecord } from "../../../lib/operations/diagnostics/trace/views.ts";
import type { Model } from "./model.ts";
import { linkState } from "./reach.ts";
import { describeStep, isHeartbeat } from "./steps.ts";
import { TimeScale } from "./time-scale.ts";

/** A message on its way. Its times are screen times. */
export interface MessageFlight {
  readonly message: MessageView;
  readonly to: string;
  readonly start: number;
  readonly end: number;
  /** The message never arrives, because the link is cut or the receiver is down. */
  readonly isLost: boolean;
}

export interface Step {
  readonly at: number;
  readonly node: string;
  readonly text: string;
}

/** Screen times, in ms at normal speed. */
const FLIGHT = 1100;
const BETWEEN_STEPS = 550;
const AFTER_CHANGE_OF_ROLE = 1300;

const keyOf = ({ kind, from, term, index, count, ok }: MessageView, to: string): string =>
  [kind, from, to, term, index, count, ok].join();

/** Returns the receivers of a message, each with whether the message is lost on the way. */
export function receiversOf(model: Model, { atMs }: TraceRecord, { from, to }: MessageView) {
  const faults = model.faultsAt(atMs);
  return model.history
    .nodesAt(atMs)
    .filter(({ id }) => (to === null ? id !== from : id === to))
    .map(({ id, isDown }) => ({ to: id, isLost: isDown || linkState(faults, from, id) === "cut" }));
}

export class ScreenSchedule {
  readonly fromMs: number;
  readonly untilMs: number;
  readonly flights: MessageFlight[] = [];
  readonly steps: Step[] = [];
  readonly #scale: TimeScale;

  constructor(model: Model, fromMs: number, untilMs: number, withHeartbeats: boolean) {
    this.fromMs = fromMs;
    this.untilMs = untilMs;
    this.#scale = new TimeScale(fromMs);
    const departures = new Map<string, number>();
    let nextStepAt = 0;
    for (const record of model.history.between(fromMs, untilMs)) {
      const { sent, received, node, atMs } = record;
      if (sent !== undefined) {
        if (isHeartbeat(sent) && !withHeartbeats) continue;
        const start = this.#scale.advance(atMs);
        for (const { to, isLost } of receiversOf(model, record, sent)) {
          departures.set(keyOf(sent, to), start);
          if (isLost) this.flights.push({ message: sent, to, start, end: start + FLIGHT, isLost });
        }
        continue;
      }
      const text = describeStep(model.history, record, withHeartbeats);
      if (text === null) continue;
      // The departure of a sampled message may be missing. The message then leaves at the previous event.
      const start = received && (departures.get(keyOf(received, node)) ?? this.#scale.end);
      const at = this.#scale.advance(atMs, Math.max(nextStepAt, start === undefined ? 0 : start + FLIGHT));
      if (received && start !== undefined)
        this.flights.push({ message: received, to: node, start, end: at, isLost: false });
      this.steps.push({ at, node, text });
      const isNewRole = record.view?.role !== model.history.viewBefore(record)?.role;
      nextStepAt = at + (isNewRole ? AFTER_CHANGE_OF_ROLE : BETWEEN_STEPS);
    }
    this.#scale.advance(untilMs);
  }

  screenTime(atMs: number): number {
    return this.#scale.screenTime(atMs);
  }

  realTime(at: number): number {
    return this.#scale.realTime(at);
  }
}
