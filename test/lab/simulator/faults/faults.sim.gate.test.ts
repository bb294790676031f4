/** The simulator's faults: how often each kind is drawn, and the effects of some kinds. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { Rng } from "../../../../src/lab/rng.ts";
import { cutLink, LATENCIES, LinkConditions } from "../../../../src/lab/simulator/environment/link-conditions.ts";
import { drawWeights, PROFILES, pickWeighted } from "../../../../src/lab/simulator/faults/profiles.ts";
import { simulate } from "../../../../src/lab/simulator/search/run.ts";
import * as hints from "../../../../src/lib/raft/core/extensions/hint.ts";

const KINDS = ["kill", "partition", "suspend", "slowDisk", "transfer", "storm"];

describe("a fault profile", () => {
  test("draws the same weights for the same seed, and different weights for another", () => {
    const drawn = (name: string) => [...drawWeights(new Rng(name), "any", KINDS)];
    expect(drawn("a")).toEqual(drawn("a"));
    expect(new Set(["a", "b", "c", "d"].map((name) => JSON.stringify(drawn(name)))).size).toBe(4);
  });

  test("gives its own kinds of fault most of the weight, and other kinds some", () => {
    let main = 0;
    let rest = 0;
    for (let seed = 0; seed < 300; seed++)
      for (const [kind, weight] of drawWeights(new Rng(`w${seed}`), "network", KINDS))
        if (PROFILES.network?.kinds.includes(kind) === true) main += weight;
        else rest += weight;
    expect(main).toBeGreaterThan(3 * rest);
    expect(rest).toBeGreaterThan(0);
  });

  test("picks each kind of fault in proportion to its weight", () => {
    const rng = new Rng("pick");
    const weights = new Map([
      ["often", 3],
      ["seldom", 1],
    ]);
    const picked = Array.from({ length: 4_000 }, () => pickWeighted(rng, weights));
    const often = picked.filter((kind) => kind === "often").length;
    expect(often).toBeGreaterThan(2_850);
    expect(often).toBeLessThan(3_150);
  });

  test("always enables at least one kind of fault", () => {
    for (let seed = 0; seed < 300; seed++)
      expect(drawWeights(new Rng(`s${seed}`), "any", KINDS).size).toBeGreaterThan(0);
  });
});

test("a link that drops large frames passes small ones, and all frames in the other direction", () => {
  const climate = LATENCIES.machine;
  if (climate === undefined) throw new Error("no climate");
  const conditions = new LinkConditions(new Rng("w"), climate);
  conditions.begin({ ...cutLink("a", "b"), overBytes: 200 });
  expect([
    conditions.copies("a", "b", 200),
    conditions.copies("a", "b", 201),
    conditions.copies("b", "a", 201),
  ]).toEqual([[{ extraMs: null }], [], [{ extraMs: null }]]);
});

test("busy routes alone make a follower get its leader's messages after the disconnect event", async () => {
  const dropsTerm = vi.spyOn(hints, "dropsTerm");
  onTestFinished(() => dropsTerm.mockRestore());
  const idle = { isSelfFormed: false, workloads: [], episodes: [], drills: [], strayId: null, faultMs: 3_000 };
  let hasDropped = false;
  for (let seed = 1; seed <= 40 && !hasDropped; seed++) {
    const options = { seed, nodes: 3, profile: "crashes" };
    let plan = [];
    const onPlan = (drawn) => (plan = drawn.slice(0, 5).map((fault) => ({ ...fault, kind: "busyRoutes" })));
    await simulate({ ...options, onPlan }, idle);
    dropsTerm.mockClear();
    expect((await simulate({ ...options, plan }, idle)).violations).toEqual([]);
    hasDropped = dropsTerm.mock.results.some(({ value }) => value);
  }
  expect(hasDropped).toBe(true);
});

test("a node with a flipped bit in its log may refuse to start, and then gets a new disk", {
  timeout: 1_200_000,
}, async () => {
  const lines: string[] = [];
  const isShown = () =>
    [/fault damagedLog: /, /does not start: LOG_DAMAGED/].every((form) => lines.some((line) => form.test(line)));
  for (let seed = 1; seed <= 300 && !isShown(); seed++) {
    const verdict = await simulate({ seed, nodes: 3, profile: "disks", onLine: (line) => lines.push(line) });
    expect(verdict.violations).toEqual([]);
  }
  const ofLog = lines.filter((line) => /fault damagedLog: \/data\/n\d+\/segment-\d+\.log at/.test(line));
  const refused = lines.filter((line) => line.includes("does not start: LOG_DAMAGED"));
  expect(ofLog.length).toBeGreaterThan(0);
  expect(refused.length).toBeGreaterThan(0);
  const after = lines.slice(lines.indexOf(refused[0] ?? ""));
  const [id = ""] = /n\d+/.exec(refused[0] ?? "") ?? [];
  expect(after.some((line) => line.includes(`${id} gets a new disk`))).toBe(true);
});
