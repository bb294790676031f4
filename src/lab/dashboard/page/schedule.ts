/**
 * Stretches an interval of the trace for slow motion. A message takes a fraction of a millisecond and a timeout most of a
 * second, so no single speed can show both. Instead, each message gets enough screen time to be followed by eye, and
 * waiting is slowed only a little.
 *
 * Invariant: screen time increases with real time, so events keep their real order.
 */
import type { MessageView, TraceRecord } from "../../../lib/raft/ports/trace.ts";
import { linkState, type Model } from "./model.ts";
import { describeStep, isHeartbeat } from "./steps.ts";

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
const WAIT_MAX = 2500;
const SLOWDOWN = 4;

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
  /** Pairs of a real time and its screen time. Between them, time passes evenly. */
  readonly #points: [atMs: number, at: number][];

  constructor(model: Model, fromMs: number, untilMs: number, withHeartbeats: boolean) {
    this.fromMs = fromMs;
    this.untilMs = untilMs;
    this.#points = [[fromMs, 0]];
    const departures = new Map<string, number>();
    let nextStepAt = 0;
    for (const record of model.history.between(fromMs, untilMs)) {
      const { sent, received, node, atMs } = record;
      if (sent !== undefined) {
        if (isHeartbeat(sent) && !withHeartbeats) continue;
        const start = this.#advance(atMs, 0);
        for (const { to, isLost } of receiversOf(model, record, sent)) {
          departures.set(keyOf(sent, to), start);
          if (isLost) this.flights.push({ message: sent, to, start, end: start + FLIGHT, isLost });
        }
        continue;
      }
      const text = describeStep(model.history, record, withHeartbeats);
      if (text === null) continue;
      // The departure of a sampled message may be missing. The message then leaves at the previous event.
      const start = received && (departures.get(keyOf(received, node)) ?? this.#points.at(-1)?.[1] ?? 0);
      const at = this.#advance(atMs, Math.max(nextStepAt, start === undefined ? 0 : start + FLIGHT));
      if (received && start !== undefined)
        this.flights.push({ message: received, to: node, start, end: at, isLost: false });
      this.steps.push({ at, node, text });
      const isNewRole = record.view?.role !== model.history.viewBefore(record)?.role;
      nextStepAt = at + (isNewRole ? AFTER_CHANGE_OF_ROLE : BETWEEN_STEPS);
    }
    this.#advance(untilMs, 0);
  }

  screenTime(atMs: number): number {
    return this.#interpolate(atMs, 0, 1);
  }

  realTime(at: number): number {
    return this.#interpolate(at, 1, 0);
  }

  /** Adds a point that lies no earlier than `earliest` on the screen, and returns its screen time. */
  #advance(atMs: number, earliest: number): number {
    const [lastMs, last] = this.#points.at(-1) ?? [atMs, 0];
    const at = Math.max(earliest, last + Math.min(WAIT_MAX, (atMs - lastMs) * SLOWDOWN));
    this.#points.push([atMs, at]);
    return at;
  }

  #interpolate(value: number, from: 0 | 1, to: 0 | 1): number {
    const index = this.#points.findLastIndex((point) => point[from] <= value);
    const [before, after] = [this.#points[index], this.#points[index + 1]];
    if (before === undefined || after === undefined) return (before ?? after)?.[to] ?? 0;
    return before[to] + ((after[to] - before[to]) * (value - before[from])) / (after[from] - before[from]);
  }
}
