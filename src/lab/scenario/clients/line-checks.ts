/**
 * Decides after which lines of a scenario the coordination checkers run, and finds the line that caused a violation.
 *
 * The checkers read the whole history, so running them after every line takes quadratic time. A long history is
 * therefore checked only when it has doubled. If that check fails, a binary search over the lines since the last check
 * finds the one after which the history was first wrong.
 *
 * That relies on a wrong history staying wrong as it grows, so the events of a line are stamped later than those of the
 * lines before it (`Recorder.endInstant`).
 */

import type { Finding } from "../backend.ts";

/** A history of up to this many events is checked after every line, so that the play ends at the line that fails. */
const SHORT_HISTORY_EVENTS = 250;

export interface CheckedHistory {
  readonly eventCount: number;
  /** Checks the history as it was when it had `eventCount` events. */
  violations(eventCount: number): readonly Finding[];
}

export class LineChecks<Line> {
  readonly #history: CheckedHistory;
  /** The lines since the last check that have added events, each with the length of the history at its end. */
  #unchecked: { readonly line: Line; readonly eventCount: number }[] = [];
  #checkedCount = 0;

  constructor(history: CheckedHistory) {
    this.#history = history;
  }

  lineEnded(line: Line): void {
    const { eventCount } = this.#history;
    const before = this.#unchecked.at(-1)?.eventCount ?? this.#checkedCount;
    if (eventCount > before) this.#unchecked.push({ line, eventCount });
  }

  get isDue(): boolean {
    const { eventCount } = this.#history;
    return eventCount <= SHORT_HISTORY_EVENTS || eventCount >= 2 * this.#checkedCount;
  }

  /** Checks the lines since the last check. Returns the first that ended with a violation, or null. */
  check(): { readonly line: Line; readonly finding: Finding } | null {
    const lines = this.#unchecked;
    this.#unchecked = [];
    this.#checkedCount = lines.at(-1)?.eventCount ?? this.#checkedCount;
    const failureAt = (at: number): { line: Line; finding: Finding } | null => {
      const ended = lines[at];
      const finding = ended && this.#history.violations(ended.eventCount)[0];
      return finding === undefined || ended === undefined ? null : { line: ended.line, finding };
    };
    let passed = -1;
    let failed = lines.length - 1;
    let failure = failureAt(failed);
    while (failure !== null && failed - passed > 1) {
      const middle = (passed + failed) >> 1;
      const earlier = failureAt(middle);
      if (earlier === null) passed = middle;
      else {
        failed = middle;
        failure = earlier;
      }
    }
    return failure;
  }
}
