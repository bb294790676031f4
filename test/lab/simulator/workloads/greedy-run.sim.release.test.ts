/**
 * Tests the simulated runs in which a greedy client floods the cluster. Each kind of client completes its calls, and
 * the checkers report an overload that no flow control could prevent.
 */
import { expect, test } from "vitest";
import { simulate } from "../../../../src/lab/simulator/search/run.ts";
import { GREEDY_KINDS, type GreedySizes } from "../../../../src/lab/workload/greedy/greedy-client.ts";
import type { GreedyLoad } from "../../../../src/lab/workload/greedy/greedy-load.ts";

const SIZES: GreedySizes = {
  valueBytes: 1_000,
  reads: 11,
  writes: 12,
  watches: 14,
  watchConnections: 2,
  resumes: 15,
  missedWrites: 30,
  burst: 16,
  locks: 20,
};
const FAST = 1e9;

async function verdictOf(changes: Partial<GreedyLoad>) {
  const greedy: GreedyLoad = { kind: "reads", sizes: SIZES, nodeRate: FAST, clientRate: FAST, ...changes };
  const lines: string[] = [];
  const options = { seed: 1, nodes: 3, profile: "greedy", onLine: (line: string) => lines.push(line) };
  const { violations } = await simulate(options, { greedy, nodeRate: greedy.nodeRate });
  return { violations, operations: Number(/closes after (\d+) operations/.exec(lines.join("\n"))?.[1]) };
}

test.each(GREEDY_KINDS)("a small load of %s on fast links completes every call without a violation", async (kind) => {
  expect(await verdictOf({ kind })).toMatchObject({ violations: [], operations: SIZES[kind] });
});

test("the checker `stable leader` reports a violation if a large value blocks the leader's link for longer than its lease", async () => {
  const { violations } = await verdictOf({
    kind: "writes",
    sizes: { ...SIZES, valueBytes: 200_000 },
    nodeRate: 100_000,
  });
  expect(violations).toMatchObject([{ checker: "stable leader", what: expect.stringContaining("lost its lease") }]);
});

test("the checker `greedy client` reports a violation if the flooding client's link is too slow for even one call", async () => {
  const { violations } = await verdictOf({ kind: "reads", clientRate: 1 });
  expect(violations).toMatchObject([{ checker: "greedy client" }]);
});

test("the fault profile `greedy` gives the same run for the same seed, and injects nothing but a flooding client", async () => {
  const first = await simulate({ seed: 6, nodes: 3, profile: "greedy" });
  expect(first.faults).toEqual({ "greedy reads": 1 });
  expect(await simulate({ seed: 6, nodes: 3, profile: "greedy" })).toEqual(first);
});
