/**
 * Draws the load and the links of a greedy run. Sizes and bandwidths are scaled down together, so a large value
 * occupies a link about as long as 200 kB do at 100 Mbit/s, and a run is cheap.
 */

import type { Rng } from "../../rng.ts";
import { GREEDY_KINDS, type GreedyKind, type GreedySizes } from "./greedy-client.ts";

export interface GreedyLoad {
  readonly kind: GreedyKind;
  readonly sizes: GreedySizes;
  /** The bandwidth of each node's link, in bytes per second. */
  readonly nodeRate: number;
  /** The same for the greedy client's link. It may be infinite. */
  readonly clientRate: number;
}

type Range = readonly [min: number, max: number];

/** Small calls fill only a slow link. The rates are in bytes per second. */
const NODE_RATES: Readonly<Record<GreedyKind, Range>> = {
  reads: [1_000_000, 2_000_000],
  writes: [1_000_000, 2_000_000],
  watches: [1_000_000, 2_000_000],
  resumes: [250_000, 1_000_000],
  // At 2 Mbit/s a burst can cost the leader its lease, as docs/reference/limits.md states. This floor is twice that.
  burst: [500_000, 1_000_000],
  locks: [250_000, 1_000_000],
};

/** The time for which one large value occupies a node's link. */
const VALUE_MS: Range = [8, 24];
/** The greedy client's bandwidth, relative to a node's. */
const CLIENT_FACTORS = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, 1, 0.25];

/** The kinds take turns, so any six consecutive seeds cover all of them. `share` scales the number of calls. */
export function drawGreedyLoad(seed: number, rng: Rng, share = 1): GreedyLoad {
  const kind = GREEDY_KINDS[seed % GREEDY_KINDS.length] ?? "reads";
  const whole = (min: number, max: number): number => Math.ceil(share * rng.scaled(min, max));
  const nodeRate = Math.round(rng.scaled(...NODE_RATES[kind]));
  const sizes: GreedySizes = {
    valueBytes: Math.round((nodeRate * rng.between(...VALUE_MS)) / 1000),
    reads: whole(100, 600),
    writes: whole(32, 128),
    watches: whole(100, 200),
    watchConnections: whole(1, 50),
    resumes: whole(100, 400),
    missedWrites: whole(100, 500),
    burst: whole(1_000, 3_000),
    locks: whole(200, 1_200),
  };
  return { kind, sizes, nodeRate, clientRate: Math.round(nodeRate * rng.pick(CLIENT_FACTORS)) };
}
