/**
 * Checks that leader leases never overlap in real time (docs/internals/architecture.md, The leader's
 * lease). Each interval of true time in which a server could have claimed the lease is passed to this
 * checker when the interval ends.
 */
import type { ReportViolation } from "./server-view.ts";

interface Stretch {
  readonly fromMs: number;
  readonly untilMs: number;
}

export class LeaderLeases {
  /** The sum of all intervals. */
  totalMs = 0;
  readonly #report: ReportViolation;
  /** The intervals of each instance. Adjacent intervals are merged. */
  readonly #held = new Map<string, Stretch[]>();
  readonly #reportedPairs = new Set<string>();

  constructor(report: ReportViolation) {
    this.#report = report;
  }

  /**
   * Records that `instance` held a lease during [fromMs, untilMs) of true time. Each overlapping pair is reported once.
   */
  held(instance: string, fromMs: number, untilMs: number): void {
    if (untilMs <= fromMs) return;
    this.totalMs += untilMs - fromMs;
    for (const [other, stretches] of this.#held) {
      const both =
        other === instance ? undefined : stretches.findLast((one) => one.fromMs < untilMs && fromMs < one.untilMs);
      if (both !== undefined)
        this.#overlap(instance, other, Math.max(fromMs, both.fromMs), Math.min(untilMs, both.untilMs));
    }
    this.#keep(instance, { fromMs, untilMs });
  }

  #keep(instance: string, stretch: Stretch): void {
    const own = this.#held.get(instance);
    const last = own?.at(-1);
    if (own === undefined) this.#held.set(instance, [stretch]);
    else if (last !== undefined && last.untilMs === stretch.fromMs)
      own[own.length - 1] = { fromMs: last.fromMs, untilMs: stretch.untilMs };
    else own.push(stretch);
  }

  #overlap(instance: string, other: string, fromMs: number, untilMs: number): void {
    const pair = [instance, other].sort().join(" and ");
    if (this.#reportedPairs.has(pair)) return;
    this.#reportedPairs.add(pair);
    this.#report(`${pair} both hold a lease from ${fromMs.toFixed(3)} to ${untilMs.toFixed(3)} ms`);
  }
}
