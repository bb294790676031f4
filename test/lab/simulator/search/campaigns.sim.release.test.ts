/**
 * The simulator runs of the release tier: 200 seeds with random faults and workloads, and some seeds of each preset, a
 * fault profile that is never picked at random.
 */
import { expect, test } from "vitest";
import { PROFILE_NAMES, PROFILES } from "../../../../src/lab/simulator/faults/profiles.ts";
import type { RecordedFault } from "../../../../src/lab/simulator/faults/random-faults.ts";
import { simulate, type Verdict } from "../../../../src/lab/simulator/search/run.ts";
import { SEED } from "../../../support/seed.ts";
import { seedPlayer } from "./campaign.ts";

const expectNoViolation = seedPlayer();

const kindsOfFaultIn = (verdicts: readonly Verdict[]): string[] => [
  ...new Set(verdicts.flatMap(({ faults }) => Object.keys(faults))),
];

test.each([
  [0, 50],
  [50, 100],
  [100, 150],
  [150, 200],
])(
  "simulations with random faults and workloads find no violation, for the seeds from offset %i to %i",
  async (from, to) => {
    const verdicts = await expectNoViolation(null, to - from, SEED + from);
    expect(kindsOfFaultIn(verdicts).length).toBeGreaterThan(30);
    expect(verdicts.reduce((sum, { operations }) => sum + operations, 0)).toBeGreaterThan(3_000);
  },
);

// Each seed draws only some kinds of locks, watches and writes, so this workload needs more seeds than the others.
test("simulations with locks and watches find no violation in 60 seeds", () => expectNoViolation("coordination", 60));

test.each(PROFILE_NAMES.filter((name) => !(name in PROFILES) && name !== "jobs"))(
  "simulations with the fault profile %s find no violation in 16 seeds",
  async (name) => {
    const verdicts = await expectNoViolation(name, 16);
    if (name === "greedy") expect(kindsOfFaultIn(verdicts)).toHaveLength(6);
  },
);

test("simulations of schedules and shards pass under kills, pauses, outages and skewed clocks, for at least 16 seeds", async () => {
  const verdicts = await expectNoViolation("jobs", 16);
  const lacking = () =>
    ["killReplica", "pauseReplica", "outage", "skewReplica"].filter((kind) => !kindsOfFaultIn(verdicts).includes(kind));
  while (lacking().length > 0 && verdicts.length < 100)
    verdicts.push(...(await expectNoViolation("jobs", 2, SEED + verdicts.length)));
  expect(lacking()).toEqual([]);
});

test("a simulation with the profile `jobs` gives the same trace when it is repeated, and when its recorded faults are replayed", async () => {
  const plan: RecordedFault[] = [];
  const options = { seed: 1, nodes: null, profile: "jobs" };
  const { traceHash } = await simulate({ ...options, onPlan: (drawn) => plan.push(...drawn) });
  const again = [...(await expectNoViolation("jobs", 1, 1)), await simulate({ ...options, plan })];
  expect(again).toMatchObject([{ traceHash }, { traceHash }]);
});
