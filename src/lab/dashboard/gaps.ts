/**
 * The times in which the dashboard has not observed the cluster: no page was open, the process was suspended, or no
 * answer arrived. The server finds these gaps, and the page leaves them empty.
 */
import type { TimeRange } from "./history.ts";
import { KEPT, type ObservationGap } from "./protocol.ts";

/** An observation is made ten times a second, so a gap begins if there is none for this long. */
export const OBSERVED_FOR_MS = 1000;
/**
 * The nodes' last answers before a gap, and their first ones after it, do not arrive at the same moment. A change that
 * is noticed this near to a gap may therefore have happened in it.
 */
const EDGE_MS = 500;

export class GapFinder {
  #ended: ObservationGap[] = [];
  #observedAtMs = 0;
  #validUntilMs = 0;

  /** Notes an observation. A gap begins at `nowMs` unless the next observation follows within `forMs`. */
  observed(nowMs: number, forMs = OBSERVED_FOR_MS): void {
    if (nowMs > this.#validUntilMs) this.#add({ fromMs: this.#observedAtMs, untilMs: nowMs });
    this.#observedAtMs = nowMs;
    this.#validUntilMs = nowMs + forMs;
  }

  /** Returns the gaps up to `nowMs`, oldest first. */
  upTo(nowMs: number): readonly ObservationGap[] {
    return nowMs > this.#validUntilMs ? [...this.#ended, { fromMs: this.#observedAtMs, untilMs: null }] : this.#ended;
  }

  /** If there are too many gaps, the two oldest become one. Dropping a gap would make its time look observed. */
  #add(gap: ObservationGap): void {
    const all = [...this.#ended, gap];
    const [first = gap, second = gap, ...later] = all;
    this.#ended = all.length > KEPT.gaps ? [{ fromMs: first.fromMs, untilMs: second.untilMs }, ...later] : all;
  }
}

const endOf = ({ untilMs }: ObservationGap): number => untilMs ?? Number.POSITIVE_INFINITY;

/** Returns the parts of a range that lie in no gap. */
export function observedParts(gaps: readonly ObservationGap[], [fromMs, untilMs]: TimeRange): TimeRange[] {
  const parts: TimeRange[] = [];
  let startMs = fromMs;
  for (const gap of gaps) {
    if (endOf(gap) <= startMs || gap.fromMs >= untilMs) continue;
    if (gap.fromMs > startMs) parts.push([startMs, gap.fromMs]);
    startMs = endOf(gap);
  }
  return startMs <= untilMs ? [...parts, [startMs, untilMs]] : parts;
}

/** Whether a part of the range lies in a gap or at its edge. */
export const touchesGap = (gaps: readonly ObservationGap[], [fromMs, untilMs]: TimeRange): boolean =>
  gaps.some((gap) => gap.fromMs - EDGE_MS <= untilMs && fromMs <= endOf(gap) + EDGE_MS);

/** Whether all of the range lies in one gap or at its edges. */
export const liesInGap = (gaps: readonly ObservationGap[], [fromMs, untilMs]: TimeRange): boolean =>
  gaps.some((gap) => gap.fromMs - EDGE_MS <= fromMs && untilMs <= endOf(gap) + EDGE_MS);
