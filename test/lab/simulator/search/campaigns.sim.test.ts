/** The seeds of the gate: 200 mixed ones, and some of each preset that no seed draws. */
import { expect, test } from "vitest";
import { PROFILE_NAMES, PROFILES } from "../../../../src/lab/simulator/faults/profiles.ts";
import type { RecordedFault } from "../../../../src/lab/simulator/faults/random-faults.ts";
import { simulate, type Verdict } from "../../../../src/lab/simulator/search/run.ts";
import { SEED } from "../../../support/seed.ts";
import { QUICK_SEEDS, seedPlayer } from "./campaign.ts";

const expectNoViolation = seedPlayer();

const kindsOfFaultIn = (verdicts: readonly Verdict[]): string[] => [
  ...new Set(verdicts.flatMap(({ faults }) => Object.keys(faults))),
];

test.each([
  [QUICK_SEEDS.mixed, 50],
  [50, 100],
  [100, 150],
  [150, 200],
])("the mixed seeds from offset %i to %i find no violation", async (from, to) => {
  const verdicts = await expectNoViolation(null, to - from, SEED + from);
  expect(kindsOfFaultIn(verdicts).length).toBeGreaterThan(30);
  expect(verdicts.reduce((sum, { operations }) => sum + operations, 0)).toBeGreaterThan(3_000);
});

// Each seed draws only some kinds of locks, watches and writes, so this workload needs more seeds than the others.
test("the rest of 60 seeds with locks and watches find no violation", () =>
  expectNoViolation("coordination", 60 - QUICK_SEEDS.coordination, SEED + QUICK_SEEDS.coordination));

test.each(PROFILE_NAMES.filter((name) => !(name in PROFILES) && name !== "jobs"))(
  "16 seeds of the preset %s find no violation",
  async (name) => {
    const verdicts = await expectNoViolation(name, 16);
    if (name === "greedy") expect(kindsOfFaultIn(verdicts)).toHaveLength(6);
  },
);

test("16 or more seeds of the preset jobs pass under kills, pauses, outages and skewed clocks", async () => {
  const verdicts = await expectNoViolation("jobs", 16);
  const lacking = () =>
    ["killReplica", "pauseReplica", "outage", "skewReplica"].filter((kind) => !kindsOfFaultIn(verdicts).includes(kind));
  while (lacking().length > 0 && verdicts.length < 100)
    verdicts.push(...(await expectNoViolation("jobs", 2, SEED + verdicts.length)));
  expect(lacking()).toEqual([]);
});

test("a seed of the preset jobs gives the same trace again, also from its recorded faults", async () => {
  const plan: RecordedFault[] = [];
  const options = { seed: 1, nodes: null, profile: "jobs" };
  const { traceHash } = await simulate({ ...options, onPlan: (drawn) => plan.push(...drawn) });
  const again = [...(await expectNoViolation("jobs", 1, 1)), await simulate({ ...options, plan })];
  expect(again).toMatchObject([{ traceHash }, { traceHash }]);
});
