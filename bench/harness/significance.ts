/**
 * The statistical tests of a comparison. Each returns the two-sided probability that chance alone
 * gives a result as extreme.
 */

/** The exact test takes about the square of this many steps. */
const EXACT_SIZE_MAX = 5000;

/**
 * The Mann-Whitney U test, which assumes nothing about the shape of the distributions. It is exact for few samples,
 * also with ties, and uses the normal approximation for many.
 */
export function rankTest(one: readonly number[], other: readonly number[]): number {
  const [fewer, more] = one.length <= other.length ? [one, other] : [other, one];
  const pooled = [...fewer, ...more];
  const rankOf = doubledRanks(pooled);
  const ranks = pooled.map((value) => rankOf.get(value) ?? 0);
  const count = fewer.length;
  const meanRank = pooled.length + 1;
  const distance = Math.abs(sum(ranks.slice(0, count)) - count * meanRank);
  if (distance === 0) return 1;
  if (count * pooled.length <= EXACT_SIZE_MAX) {
    const ways = waysOfRankSums(ranks, count);
    return sum(ways.filter((_, rankSum) => Math.abs(rankSum - count * meanRank) >= distance)) / sum(ways);
  }
  const squares = sum(ranks.map((rank) => (rank - meanRank) ** 2));
  const variance = (count * more.length * squares) / (pooled.length * (pooled.length - 1));
  return normalTails((distance - 1) / Math.sqrt(variance));
}

/** Equal values share the mean of their ranks. Each rank is doubled, so that such a mean is a whole number. */
function doubledRanks(values: readonly number[]): Map<number, number> {
  const sorted = Float64Array.from(values).sort();
  const ranks = new Map<number, number>();
  let first = 0;
  for (const [last, value] of sorted.entries()) {
    if (sorted[last + 1] === value) continue;
    ranks.set(value, first + last + 2);
    first = last + 1;
  }
  return ranks;
}

/** Returns, for each sum, the number of ways to choose `count` of the ranks that have this sum. */
function waysOfRankSums(ranks: readonly number[], count: number): Float64Array {
  const sumMax = sum(ranks.toSorted((a, b) => b - a).slice(0, count));
  const ways = Array.from({ length: count + 1 }, () => new Float64Array(sumMax + 1));
  ways[0]?.set([1]);
  for (const rank of ranks)
    for (let chosen = count; chosen >= 1; chosen -= 1) {
      const before = ways[chosen - 1] ?? [];
      const after = ways[chosen] ?? [];
      for (let total = rank; total <= sumMax; total += 1)
        after[total] = (after[total] ?? 0) + (before[total - rank] ?? 0);
    }
  return ways[count] ?? new Float64Array();
}

/** Returns the probability of a standard normal value beyond ±z (Abramowitz and Stegun, formula 26.2.16). */
function normalTails(z: number): number {
  const t = 1 / (1 + 0.33267 * z);
  const density = Math.exp((-z * z) / 2) / Math.sqrt(2 * Math.PI);
  return Math.min(1, 2 * density * t * (0.4361836 + t * (-0.1201676 + t * 0.937298)));
}

/** How often something happened in a number of trials. */
export interface Occurrences {
  readonly hits: number;
  readonly trials: number;
}

/** Fisher's exact test of two shares, with twice the smaller tail. */
export function shareTest(one: Occurrences, other: Occurrences): number {
  const hits = one.hits + other.hits;
  const least = Math.max(0, hits - other.trials);
  // The logarithms of the hypergeometric weights, for `least` and more of all hits in `one`.
  const logWeights = [0];
  for (let own = least; own < Math.min(hits, one.trials); own += 1) {
    const step = ((hits - own) * (one.trials - own)) / ((own + 1) * (other.trials - hits + own + 1));
    logWeights.push((logWeights.at(-1) ?? 0) + Math.log(step));
  }
  const largest = logWeights.reduce((a, b) => Math.max(a, b));
  const weights = logWeights.map((logWeight) => Math.exp(logWeight - largest));
  const seen = one.hits - least;
  return Math.min(1, (2 * Math.min(sum(weights.slice(0, seen + 1)), sum(weights.slice(seen)))) / sum(weights));
}

function sum(values: Iterable<number>): number {
  let total = 0;
  for (const value of values) total += value;
  return total;
}
