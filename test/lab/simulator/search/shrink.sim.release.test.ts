/** Shrinking a failing run: which faults are left out, and that the rest replays the same run. */

import { describe, expect, test } from "vitest";
import { shrunkJson, shrunkText } from "../../../../src/cli/commands/simulate/shrink-report.ts";
import { translatorFor } from "../../../../src/i18n/messages.ts";
import type { RecordedFault } from "../../../../src/lab/simulator/faults/random-faults.ts";
import { type SimulationOptions, simulate, type Verdict } from "../../../../src/lab/simulator/search/run.ts";
import {
  parseRanges,
  rangesText,
  replayCommand,
  runRecipe,
  type Simulate,
  shrink,
} from "../../../../src/lab/simulator/search/shrink.ts";
import type { Setup } from "../../../../src/lab/simulator/workloads/setup.ts";
import { DEFAULT_TIMING } from "../../../../src/lib/raft/core/types.ts";

/** Settings with which a run is cheap and has at least four faults, whatever the seed. */
const MANY_FAULTS = {
  workloads: ["bystander"],
  timing: DEFAULT_TIMING,
  leaseMs: 300,
  syncMs: [0.1, 1],
  network: "lan",
  faultMs: 17_000,
} as const;

async function planOf(
  options: SimulationOptions,
  changes: Partial<Setup> = {},
): Promise<{ verdict: Verdict; plan: readonly RecordedFault[]; lines: string[] }> {
  let plan: readonly RecordedFault[] = [];
  const lines: string[] = [];
  const onPlan = (drawn: readonly RecordedFault[]): void => {
    plan = drawn;
  };
  const verdict = await simulate(
    { ...options, onPlan, onLine: (line) => lines.push(line) },
    { ...MANY_FAULTS, ...changes },
  );
  return { verdict, plan, lines };
}

const faultLines = (lines: readonly string[]): string[] => lines.filter((line) => / fault \w+: /.test(line));

describe("a fault plan", () => {
  test.each([3, 11])("of seed %i reproduces the same run when it is replayed in full", async (seed) => {
    const drawn = await planOf({ seed, nodes: null });
    expect(drawn.plan.length).toBeGreaterThan(3);
    const again = await planOf({ seed, nodes: null, plan: drawn.plan });
    // The numbers of events are not compared, because the replay lacks the one event that detects the end of the
    // faults.
    expect({ ...again.verdict, events: 0 }).toEqual({ ...drawn.verdict, events: 0 });
    expect(again.plan).toEqual(drawn.plan);
  });

  test("with half of its faults removed injects no more faults than it still lists, starting with the same first fault", async () => {
    const { plan, lines } = await planOf({ seed: 11, nodes: 3 });
    const half = plan.filter(({ number }) => number % 2 === 1);
    const thinned = await planOf({ seed: 11, nodes: 3, plan: half });
    const left = faultLines(thinned.lines);
    expect(left.length).toBeLessThanOrEqual(half.length);
    expect(left[0]).toBe(faultLines(lines)[0]);
    expect(thinned.verdict.violations).toEqual([]);
    expect((await planOf({ seed: 11, nodes: 3, plan: [] })).verdict.faults).toEqual({});
  });

  test("ends its faults after faultMs", async () => {
    const calmAtMs = async (faultMs: number): Promise<number> => {
      const { lines } = await planOf({ seed: 11, nodes: 3, faultMs }, { isSelfFormed: false });
      return Number.parseFloat(lines.find((line) => line.endsWith(" calm")) ?? "");
    };
    // Both runs take the same time to form the cluster, so only the faults' duration makes a difference.
    expect((await calmAtMs(700)) - (await calmAtMs(500))).toBeCloseTo(200, 0);
  });
});

const fault = (number: number, kind: string): RecordedFault => {
  const place = [0, 0, 0, 0] as const;
  return { number, phase: "main", atMs: number * 100, kind, from: place, to: place };
};

const PLAN = Array.from({ length: 23 }, (_, at) => fault(at + 1, at === 6 ? "kill" : at === 17 ? "pause" : "storm"));

/** A fake simulator whose run fails if `isBad` returns true for its faults. Every seed draws the faults in PLAN. */
function fakeSimulator(isBad: (plan: readonly RecordedFault[], options: SimulationOptions) => boolean): Simulate {
  return async (options) => {
    const plan = options.plan ?? PLAN;
    options.onPlan?.(plan, options.nodes ?? 5);
    options.onLine?.("1.000 something");
    const violations = isBad(plan, options) ? [{ checker: "leases", atMs: 1, what: "two" }] : [];
    const { seed } = options;
    return { seed, violations, simulatedMs: 9, events: 1, operations: 1, recoveryMs: 1, faults: {}, traceHash: "ab" };
  };
}

const needsBoth = (plan: readonly RecordedFault[]): boolean =>
  ["kill", "pause"].every((kind) => plan.some((one) => one.kind === kind));

const LIMITS = { runsMax: 300 };

describe("shrinking a failing run", () => {
  test("keeps only the faults that the failure needs, and gives the command that replays it", async () => {
    const run = fakeSimulator((plan, { nodes }) => needsBoth(plan) && nodes !== 3);
    const shrunk = await shrink({ seed: 42, nodes: null, profile: null }, LIMITS, run);
    expect(shrunk?.faults.map(({ number }) => number)).toEqual([7, 18]);
    expect(shrunk?.recipe).toMatchObject({ seed: 42, nodes: 4, faultMs: 1_801 });
    expect(shrunk?.voters).toBe(4);
    if (shrunk === null) throw new Error("it fails");
    expect(replayCommand(shrunk.recipe, "npm run simulate --")).toBe(
      "npm run simulate -- --seed 42 --nodes 4 --skip 1-6,8-17,19-23 --fault-ms 1801 --trace trace.txt",
    );
    expect((await runRecipe(shrunk.recipe, run)).violations).toHaveLength(1);
    expect(shrunkText(shrunk, translatorFor("en"), "graft simulate")).toMatch(
      /4 nodes, 2 of 23 faults, 9 ms\n {4}700\.000 ms: kill \(7\)\n/,
    );
    expect(shrunkJson(shrunk, ["1.000 something"], "graft simulate")).toMatchObject({
      faults: [{ number: 7 }, { number: 18 }],
      trace: [{ atMs: 1, what: "something" }],
    });
  });

  test("does not accept a violation of another checker as the same failure", async () => {
    const run: Simulate = async (options) => {
      const verdict = await fakeSimulator(() => true)(options);
      const checker = needsBoth(options.plan ?? PLAN) && options.nodes === null ? "leases" : "other";
      return { ...verdict, violations: [{ checker, atMs: 1, what: "" }] };
    };
    const shrunk = await shrink({ seed: 42, nodes: null, profile: null }, LIMITS, run);
    expect(shrunk?.faults.map(({ number }) => number)).toEqual([7, 18]);
    expect(shrunk?.recipe.nodes).toBeNull();
  });

  test("stops at its limit of runs, and returns null for a run that does not fail", async () => {
    let runs = 0;
    const onRun = (count: number): void => {
      runs = count;
    };
    const shrunk = await shrink({ seed: 1, nodes: 3, profile: null }, { runsMax: 10, onRun }, fakeSimulator(needsBoth));
    expect(runs).toBeLessThanOrEqual(11);
    expect(shrunk?.faults.length).toBeGreaterThanOrEqual(2);
    expect(
      await shrink(
        { seed: 1, nodes: 3, profile: null },
        LIMITS,
        fakeSimulator(() => false),
      ),
    ).toBeNull();
  });

  test("keeps no fault if the failure needs none", async () => {
    const shrunk = await shrink(
      { seed: 1, nodes: 3, profile: null },
      LIMITS,
      fakeSimulator(() => true),
    );
    expect(shrunk?.faults).toEqual([]);
  });
});

describe("a list of fault numbers", () => {
  test("is printed as ranges, and parsed back", () => {
    expect(rangesText([7, 1, 2, 3, 9, 8])).toBe("1-3,7-9");
    expect(parseRanges("1-3,7")).toEqual([1, 2, 3, 7]);
    expect(rangesText([])).toBe("");
  });

  test.each(["", "a", "3-1", "1,,2", "-3"])("%j is refused", (text) => {
    expect(parseRanges(text)).toBeNull();
  });
});
