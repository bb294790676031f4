/** The seeds in which the nodes found and join their cluster by the formation protocol. */
import { afterEach, expect, test, vi } from "vitest";
import { FormationSafety } from "../../../../src/lab/checkers/formation.ts";
import { Rng } from "../../../../src/lab/rng.ts";
import type { RecordedFault } from "../../../../src/lab/simulator/faults/random-faults.ts";
import { type SimulationOptions, simulate, type Verdict } from "../../../../src/lab/simulator/search/run.ts";
import { drawSetup, type Setup } from "../../../../src/lab/simulator/workloads/setup.ts";
import { DEFAULT_TIMING, FEATURE_LEVEL_MAX } from "../../../../src/lib/raft/core/types.ts";
import { SEED } from "../../../support/seed.ts";

const SEEDS_MAX = 300;
const FAULT_IN_FOUNDING = / fault \w+: [\s\S]*founding end/;

/** Four nodes found a cluster of three. Without workloads a run is cheap. */
const IDLE: Partial<Setup> = {
  isSelfFormed: true,
  nodes: 4,
  workloads: [],
  episodes: [],
  drills: [],
  faultMs: 0,
  timing: DEFAULT_TIMING,
  leaseMs: 300,
  syncMs: [0.1, 5],
  network: "lan",
};

afterEach(() => vi.restoreAllMocks());

interface Run {
  readonly verdict: Verdict;
  readonly trace: string;
  readonly plan: readonly RecordedFault[];
}

async function run(options: Omit<SimulationOptions, "nodes">): Promise<Run> {
  const lines: string[] = [];
  const plan: RecordedFault[] = [];
  const verdict = await simulate(
    { ...options, nodes: 3, onLine: (line) => lines.push(line), onPlan: (drawn) => plan.push(...drawn) },
    IDLE,
  );
  expect(verdict.violations).toEqual([]);
  return { verdict, trace: lines.join("\n"), plan };
}

/** Tries seeds until the trace of one matches `pattern`. */
async function runWith(pattern: RegExp, options: Partial<SimulationOptions> = {}): Promise<Run> {
  for (let seed = SEED; seed < SEED + SEEDS_MAX; seed++) {
    const found = await run({ ...options, seed });
    if (pattern.test(found.trace)) return found;
  }
  return expect.fail(`no trace of ${SEEDS_MAX} seeds matches ${pattern}`);
}

test("about a quarter of the mixed seeds run formation, but none below the highest feature level or with --faults", () => {
  const selfFormed = (profile: string | null): Setup[] =>
    Array.from({ length: 1000 }, (_, seed) => drawSetup({ seed, nodes: null, profile }, new Rng(`${seed}`))).filter(
      ({ isSelfFormed }) => isSelfFormed,
    );
  const mixed = selfFormed(null);
  expect(mixed.length).toBeGreaterThan(200);
  expect(mixed.length).toBeLessThan(300);
  expect(mixed.filter(({ featureLevel }) => featureLevel < FEATURE_LEVEL_MAX)).toEqual([]);
  expect(selfFormed("jobs")).toEqual([]);
});

test("a node that the founders have left out is refused and then joins, and the checker sees both", async () => {
  const stored = vi.spyOn(FormationSafety.prototype, "stored");
  const findsClusterFull = vi.spyOn(FormationSafety.prototype, "findsClusterFull");
  const { trace } = await run({ seed: SEED, plan: [], faultMs: 10_000 });
  expect(trace).toMatch(/n4#1 does not start: CLUSTER_FULL[\s\S]* n4#\d+ belongs to cluster/);
  expect(stored.mock.calls.map(([{ id }]) => id).sort()).toEqual(["n1", "n2", "n3", "n4"]);
  expect(findsClusterFull).toHaveBeenCalledWith(expect.objectContaining({ id: "n4" }));
});

test("the nodes found their cluster although one dies while it is bound to a proposal", async () => {
  const { trace } = await runWith(/(n\d#\d+) waits: .*"bound":true.*\n(?:(?!.*belongs).*\n)*\S+ \1 dies/);
  expect(trace.match(/ belongs to cluster /g)?.length).toBeGreaterThanOrEqual(3);
});

test("the faults of a founding are replayed from the plan, and can be left out of it", async () => {
  const { verdict, plan } = await runWith(FAULT_IN_FOUNDING);
  const { seed, traceHash } = verdict;
  expect((await run({ seed, plan })).verdict.traceHash).toBe(traceHash);
  expect((await run({ seed, plan: [] })).verdict.faults).toEqual({});
});

test("with a faultMs of 0, no fault hits the founding", async () => {
  const { seed } = (await runWith(FAULT_IN_FOUNDING)).verdict;
  expect((await run({ seed, faultMs: 0 })).verdict.faults).toEqual({});
});

test("a removed node stops, is judged by the checker, and joins again on a new disk", async () => {
  const stopsAsRemoved = vi.spyOn(FormationSafety.prototype, "stopsAsRemoved");
  const rejoins = / (n\d)#\d+ has stopped: NODE_REMOVED[\s\S]* \1 gets a new disk[\s\S]* \1#\d+ belongs to cluster/;
  const { trace } = await runWith(rejoins, { profile: "members", faultMs: 20_000 });
  expect(stopsAsRemoved).toHaveBeenCalledWith(expect.objectContaining({ id: rejoins.exec(trace)?.[1] }));
});
