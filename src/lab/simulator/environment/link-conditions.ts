/**
 * The simulated network's effect on frames between two hosts: latency, loss, duplication and reordering. Only faults
 * add and remove rules, and all random choices come from the network's own generator. Without rules, every frame
 * arrives exactly once and in connection order, as with TCP.
 */
import type { Rng } from "../../rng.ts";

export interface Latency {
  /** The latency of one hop, to or from the broker. */
  readonly hopMs: readonly [min: number, max: number];
  /** The probability of a latency spike. `spikeMs` is its maximum length. */
  readonly spikeChance: number;
  readonly spikeMs: number;
}

export const LATENCIES: Readonly<Record<string, Latency>> = {
  machine: { hopMs: [0.02, 0.2], spikeChance: 0.001, spikeMs: 10 },
  lan: { hopMs: [0.1, 1], spikeChance: 0.002, spikeMs: 40 },
  cloud: { hopMs: [0.3, 8], spikeChance: 0.01, spikeMs: 150 },
  wan: { hopMs: [10, 60], spikeChance: 0.01, spikeMs: 400 },
};

export function latencyOf(network: string): Latency {
  const latency = LATENCIES[network];
  if (latency === undefined) throw new RangeError(`there is no network ${network}`);
  return latency;
}

/** A condition on the link from `from` to `to`. An end of null matches any host. */
export interface LinkRule {
  readonly from: string | null;
  readonly to: string | null;
  /** The probability of losing a frame. 1 cuts the link. */
  readonly loss: number;
  readonly duplication: number;
  /** The probability that a frame is delayed by up to `reorderMs`, so that later frames can overtake it. */
  readonly reordering: number;
  readonly reorderMs: number;
  /** The shortest delay of a reordered frame. Default: 0. */
  readonly reorderMinMs?: number;
  /** The rule applies only to frames larger than this. Default: all frames. */
  readonly overBytes?: number;
}

/** One delivered copy of a frame. `extraMs` is its out-of-order delay, or null if the copy arrives in order. */
export interface Copy {
  readonly extraMs: number | null;
}

const IN_ORDER: readonly Copy[] = [{ extraMs: null }];

const hitsFrame = (rule: LinkRule, from: string, to: string, bytes: number): boolean =>
  (rule.from ?? from) === from && (rule.to ?? to) === to && bytes > (rule.overBytes ?? 0);

export class LinkConditions {
  readonly #rng: Rng;
  readonly #latency: Latency;
  readonly #rules = new Set<LinkRule>();
  /** For each slow host, the extra latency of each hop between that host and the broker. */
  readonly extraHopMs = new Map<string, number>();
  /** Whether a hop can have a latency spike. */
  hasSpikes = true;

  constructor(rng: Rng, latency: Latency) {
    this.#rng = rng;
    this.#latency = latency;
  }

  begin(rule: LinkRule): void {
    this.#rules.add(rule);
  }

  end(rule: LinkRule): void {
    this.#rules.delete(rule);
  }

  clear(): void {
    this.#rules.clear();
  }

  /** Returns whether every frame from `from` to `to` is lost. */
  isCut(from: string, to: string): boolean {
    return [...this.#rules].some((rule) => rule.loss >= 1 && hitsFrame(rule, from, to, 1));
  }

  hopMs(host: string): number {
    const { hopMs, spikeChance, spikeMs } = this.#latency;
    const usualMs = this.#rng.between(hopMs[0], hopMs[1]) + (this.extraHopMs.get(host) ?? 0);
    return this.hasSpikes && this.#rng.chance(spikeChance) ? usualMs + this.#rng.unit() * spikeMs : usualMs;
  }

  /** Returns the copies of a frame that arrive. An empty list means that the frame is lost. */
  copies(from: string, to: string, bytes: number): readonly Copy[] {
    if (this.#rules.size === 0) return IN_ORDER;
    let copies: readonly Copy[] = IN_ORDER;
    for (const rule of this.#rules) {
      if (!hitsFrame(rule, from, to, bytes)) continue;
      copies = copies.flatMap((copy) => this.#through(rule, copy));
    }
    return copies;
  }

  #through({ loss, duplication, reordering, reorderMs, reorderMinMs = 0 }: LinkRule, copy: Copy): readonly Copy[] {
    if (this.#rng.chance(loss)) return [];
    const extraMs = this.#rng.chance(reordering)
      ? (copy.extraMs ?? 0) + this.#rng.between(reorderMinMs, reorderMs)
      : copy.extraMs;
    const twin = this.#rng.chance(duplication) ? [{ extraMs: this.#rng.unit() * reorderMs }] : [];
    return [{ extraMs }, ...twin];
  }
}

/** Returns a rule that cuts the link in one direction. */
export const cutLink = (from: string | null, to: string | null): LinkRule => ({
  from,
  to,
  loss: 1,
  duplication: 0,
  reordering: 0,
  reorderMs: 0,
});

export const cutBothWays = (one: string | null, other: string): LinkRule[] => [
  cutLink(one, other),
  cutLink(other, one),
];
