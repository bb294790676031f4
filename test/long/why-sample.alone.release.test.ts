/**
 * Injects random faults that depose the leader, one at a time, into real worker threads. The record of each leader
 * change (`why`) must name the fault as its cause in at least 95% of the trials, and a final record must never blame
 * another node. WHY_FAULTS sets the number of faults (10 by default) and TEST_SEED selects them. Both values are
 * printed.
 */
import { expect, test } from "vitest";
import { PAST_STEADY_TIMEOUT_MS } from "../support/live-cluster.ts";
import { repeats } from "../support/repeats.ts";
import { SEED } from "../support/seed.ts";
import { allTrials, runTrials, TRIAL_MS_MAX, type Trial } from "./why-trials.ts";

/** The number of wrongly explained faults that is always allowed, because a short run may exceed 5% by chance. */
const MISSES_MIN = 2;
const COUNT = Number(process.env.WHY_FAULTS ?? repeats(10, 40));

/** Returns a seeded generator (mulberry32) of numbers in [0, 1). */
function seededRandom(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

function drawTrial(roll: () => number): Trial {
  const all = allTrials(PAST_STEADY_TIMEOUT_MS + Math.floor(roll() * 2_000));
  const drawn = all[Math.floor(roll() * all.length)];
  if (drawn === undefined) throw new Error("nothing drawn");
  return drawn;
}

test(
  `after each of ${COUNT} random faults, the record of the leader change nearly always names the right cause, and never blames the wrong node (seed ${SEED})`,
  async () => {
    const roll = seededRandom(SEED);
    const { misses, wronged } = await runTrials(Array.from({ length: COUNT }, () => drawTrial(roll)));
    process.stderr.write(
      `why: seed ${SEED}, named ${COUNT - misses.length} of ${COUNT}, blamed wrongly ${wronged.length}\n`,
    );
    for (const miss of misses) process.stderr.write(`  ${miss}\n`);
    expect(wronged, `seed ${SEED}`).toEqual([]);
    expect(misses.length, `seed ${SEED}`).toBeLessThanOrEqual(Math.max(MISSES_MIN, COUNT * 0.05));
  },
  COUNT * TRIAL_MS_MAX,
);
