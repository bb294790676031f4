/**
 * Leases never overlap in real time (DESIGN 4): at no moment do two servers both say of themselves that they are the leader
 * by their lease. It is told of each stretch of true time in which one could have said so, once that is over.
 */
import type { ReportViolation } from "./server-view.ts";

interface Stretch {
  readonly fromMs: number;
  readonly untilMs: number;
}

export class Leases {
  readonly #report: ReportViolation;
  /** By life; those that follow one another without a gap are one. */
  readonly #held = new Map<string, Stretch[]>();
  readonly #reportedPairs = new Set<string>();

  constructor(report: ReportViolation) {
    this.#report = report;
  }

  /** `life` held a lease in [fromMs, untilMs) of true time. Each pair of lives is told of once. */
  held(instance: string, fromMs: number, untilMs: number): void {
    if (untilMs <= fromMs) return;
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
