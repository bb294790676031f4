/**
 * Remembers when the thread did one kind of work, so that its share of any interval in the
 * health window can be computed.
 */
import { HEALTH_WINDOW_MS } from "./observation.ts";
import type { TimeSpan } from "./stalls.ts";

/**
 * Pieces of work that end within this time of the start of a span are added to it, which limits the number of spans.
 */
const SPAN_MS = 50;

interface Span {
  readonly fromMs: number;
  untilMs: number;
  busyMs: number;
}

export class BusyTime {
  readonly #spans: Span[] = [];

  add(fromMs: number, untilMs: number): void {
    const last = this.#spans.at(-1);
    if (last !== undefined && untilMs - last.fromMs <= SPAN_MS) {
      last.untilMs = untilMs;
      last.busyMs += untilMs - fromMs;
      return;
    }
    this.#spans.push({ fromMs, untilMs, busyMs: untilMs - fromMs });
    while ((this.#spans[0]?.untilMs ?? untilMs) < untilMs - HEALTH_WINDOW_MS) this.#spans.shift();
  }

  /** Returns the time spent on the work during `time`. */
  within(time: TimeSpan): number {
    let busyMs = 0;
    for (const span of this.#spans) {
      const overlapMs = Math.min(span.untilMs, time.untilMs) - Math.max(span.fromMs, time.fromMs);
      if (overlapMs > 0) busyMs += (span.busyMs * overlapMs) / (span.untilMs - span.fromMs);
    }
    return busyMs;
  }
}
