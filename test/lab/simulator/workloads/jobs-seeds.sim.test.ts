/** Seeds with a schedule and shards. */
import { beforeAll, expect, test } from "vitest";
import type { RecordedFault } from "../../../../src/lab/simulator/faults/random-faults.ts";
import { simulate, type Verdict } from "../../../../src/lab/simulator/search/run.ts";

const KINDS = ["killReplica", "pauseReplica", "outage", "skewReplica"];
const verdicts: Verdict[] = [];
const violations = () => verdicts.flatMap(({ seed, violations }) => violations.map((one) => ({ seed, ...one })));

beforeAll(async () => {
  const lacksKind = () => KINDS.some((kind) => !verdicts.some(({ faults }) => kind in faults));
  for (let seed = 1; seed <= 8 || (seed <= 100 && lacksKind()); seed++)
    verdicts.push(await simulate({ seed, nodes: null, profile: "jobs" }));
}, 1_200_000);

test("the seeds pass under kills, pauses, outages and skewed clocks", () => {
  expect(violations()).toEqual([]);
  const kinds = verdicts.flatMap(({ faults }) => Object.keys(faults));
  expect(kinds).toEqual(expect.arrayContaining(KINDS));
});

test("a seed gives the same trace again, also from its recorded faults", async () => {
  const plan: RecordedFault[] = [];
  const options = { seed: 1, nodes: null, profile: "jobs" };
  const { traceHash } = await simulate({ ...options, onPlan: (drawn) => plan.push(...drawn) });
  expect([verdicts[0], await simulate({ ...options, plan })]).toMatchObject([{ traceHash }, { traceHash }]);
});
