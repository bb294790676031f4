/** Generates random benchmark samples, and compares two sets of samples as the benchmark command does. */
import { compareCases } from "../../../bench/harness/compare.ts";
import { BenchRecorder } from "../../../bench/harness/record.ts";
import type { Better } from "../../../bench/harness/summary.ts";
import { Rng } from "../../../src/lab/rng.ts";
import { SEED } from "../../support/seed.ts";

export const rng = new Rng(`samples ${SEED}`);

export function spreadOf(samples: readonly number[], better: Better = "less") {
  const record = new BenchRecorder();
  record.spread("x", "ms", { better }).addAll(samples);
  return record.recorded;
}

export const compare = ([now], [before]) => [compareCases(now, before)];
export const medianVerdict = (now: number[], before: number[]) =>
  compare(spreadOf(now), spreadOf(before))[0].p50.verdict;

/** Returns random failover times. Each is the shorter of two random election timeouts, as with two followers. */
export const failovers = (count: number, minMs: number): number[] =>
  Array.from({ length: count }, () => minMs * (1 + Math.min(rng.unit(), rng.unit())));
