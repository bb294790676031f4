/** Simulated failovers take the time that the fault, the timeouts and the network imply. */
import { expect, test } from "vitest";
import { type FailoversTask, simulateFailovers } from "../../../src/lab/timing/simulated-failovers.ts";
import { SEED } from "../../support/seed.ts";

const setting = { electionTimeoutMinMs: 500, electionTimeoutMaxMs: 1000, heartbeatMs: 100, leaseMs: 300 };
const conditions = { rttMs: 20, jitterMs: 0, loss: 0, syncMs: 0, pauseMs: 0, pauseEveryMs: 3000 };
const simulate = (changes: Partial<FailoversTask>) =>
  simulateFailovers({ nodes: 3, setting, conditions, failure: "pause", trials: 5, seed: SEED, ...changes });

test.each([
  ["crash", 20, 200],
  ["nats-lost", 20, 200],
  ["pause", 500, 1100],
  ["cut-out", 500, 1100],
  ["cut-in", 1000, 3100],
] as const)(
  'after the leader fault "%s", the median time to a new leader is between %i and %i ms',
  async (failure, leastMs, mostMs) => {
    const trials = await simulate({ failure });
    const medianMs = trials.map(({ ledMs }) => ledMs).sort((a, b) => a - b)[2];
    expect(medianMs).toBeGreaterThan(leastMs);
    expect(medianMs).toBeLessThan(mostMs);
    for (const { noticedMs, ledMs, leasedMs, writes } of trials) {
      // The election takes at least one round trip of 20 ms. Getting the lease or the first commit takes another.
      expect(ledMs - noticedMs).toBeGreaterThanOrEqual(20);
      expect(Math.min(leasedMs, writes.wroteMs) - ledMs).toBeGreaterThanOrEqual(20);
      expect(leasedMs).toBeGreaterThan(250);
    }
  },
);

test.each(["crash", "nats-lost"] as const)(
  'the leader fault "%s" is noticed after half a round trip, and a vote takes one more',
  async (failure) => {
    const trials = await simulate({ failure, conditions: { ...conditions, rttMs: 200 }, trials: 11 });
    const ledMs = trials.map((trial) => trial.ledMs).sort((a, b) => a - b);
    expect(Math.min(...trials.map(({ noticedMs }) => noticedMs))).toBeGreaterThanOrEqual(100);
    expect(ledMs[0]).toBeGreaterThanOrEqual(300);
    expect(ledMs[5]).toBeLessThan(310);
  },
);

test.each([
  { rttMs: 80, jitterMs: 0 },
  { rttMs: 10, jitterMs: 40 },
])("a round trip of $rttMs ms and a jitter of $jitterMs ms split no vote after a crash", async (distance) => {
  const trials = await simulate({ failure: "crash", conditions: { ...conditions, ...distance }, trials: 20 });
  expect(trials.filter(({ lostTerms }) => lostTerms > 0)).toEqual([]);
});

test.each([
  ["by half of its change if nobody writes", true, 120],
  ["not at all if a client writes", false, 0],
])(
  "a longer heartbeat interval changes how soon followers notice a paused leader: %s",
  async (_, isIdle, expectedMs) => {
    const meanMs = async (heartbeatMs: number): Promise<number> => {
      const narrow = { electionTimeoutMinMs: 900, electionTimeoutMaxMs: 910, heartbeatMs, leaseMs: 890 };
      const trials = await simulate({ setting: narrow, isIdle, trials: 100 });
      expect(trials.filter(({ writes }) => writes === null)).toHaveLength(isIdle ? 100 : 0);
      return trials.reduce((sum, { noticedMs }) => sum + noticedMs, 0) / trials.length;
    };
    // The standard error of the difference is below 9 ms.
    expect(Math.abs((await meanMs(50)) - (await meanMs(290)) - expectedMs)).toBeLessThan(50);
  },
);

test("on a network that loses many messages, some elections have a term without a leader", async () => {
  const lossy = { nodes: 5, conditions: { ...conditions, rttMs: 100, loss: 0.4 }, trials: 5 };
  const lostTerms = new Set<number>();
  for (let seed = SEED; seed < SEED + 40 && lostTerms.size < 2; seed += 1)
    for (const trial of await simulate({ ...lossy, seed })) lostTerms.add(Math.sign(trial.lostTerms));
  expect(lostTerms).toEqual(new Set([0, 1]));
});

test("simulated failovers give the same results for the same seed, and different results for another seed", async () => {
  const first = await simulate({ trials: 2 });
  expect(await simulate({ trials: 2 })).toEqual(first);
  expect(await simulate({ trials: 2, seed: SEED + 1 })).not.toEqual(first);
});

test("the measurement of failovers rejects if the simulated cluster never becomes healthy", async () => {
  await expect(simulate({ conditions: { ...conditions, loss: 1 } })).rejects.toThrow("waited 60000 simulated ms");
});
