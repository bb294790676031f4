/** Limits a warning that may recur with every call to one a minute for each key. The keys must be bounded. */
import type { Clock } from "./clock.ts";

const QUIET_MS = 60_000;

interface QuietPeriod {
  readonly endMs: number;
  suppressed: number;
}

export class QuietPeriods {
  readonly #clock: Pick<Clock, "nowMs">;
  readonly #periods = new Map<string, QuietPeriod>();

  constructor(clock: Pick<Clock, "nowMs">) {
    this.#clock = clock;
  }

  /**
   * Returns null if the warning is to be left out, and otherwise the values to add to it. The first warning after some
   * were left out gives their number as `suppressed`.
   */
  admit(key: string): { readonly suppressed?: number } | null {
    const nowMs = this.#clock.nowMs();
    const period = this.#periods.get(key);
    if (period !== undefined && nowMs < period.endMs) {
      period.suppressed += 1;
      return null;
    }
    this.#periods.set(key, { endMs: nowMs + QUIET_MS, suppressed: 0 });
    return period?.suppressed ? { suppressed: period.suppressed } : {};
  }
}
