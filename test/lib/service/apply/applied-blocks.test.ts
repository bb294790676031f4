/** A node reports a digest for each complete block of 256 applied entries. Equal entries give equal digests. */
import { describe, expect, test } from "vitest";
import type { Entry } from "../../../../src/lib/raft/core/entry.ts";
import { AppliedBlocks } from "../../../../src/lib/service/apply/applied-blocks.ts";
import type { AppliedBlock } from "../../../../src/lib/service/ports/applied.ts";

const entry = (index: number, text = "x", term = 1): Entry => ({
  type: "command",
  index,
  term,
  command: Buffer.from(text),
});

function toldOf(entries: readonly Entry[], appliedIndex = 0): AppliedBlock[] {
  const reported: AppliedBlock[] = [];
  const blocks = new AppliedBlocks(appliedIndex, (block) => reported.push(block));
  for (const one of entries) blocks.applied(one);
  return reported;
}

const run = (from: number, to: number): Entry[] => Array.from({ length: to - from + 1 }, (_, at) => entry(from + at));

describe("the digests that a node computes for each block of 256 applied entries", () => {
  test("are reported as soon as the last entry of a block is applied", () => {
    expect(toldOf(run(1, 255))).toEqual([]);
    expect(toldOf(run(1, 600)).map(({ from, to }) => [from, to])).toEqual([
      [1, 256],
      [257, 512],
    ]);
  });

  test("match on two nodes, even if one began applying in the middle of an earlier block", () => {
    const [, second] = toldOf(run(1, 512));
    expect(toldOf(run(100, 512), 99)).toEqual([second]);
  });

  test("are not reported for a block of which the node skipped entries by restoring a snapshot", () => {
    expect(toldOf([...run(1, 100), ...run(200, 512)]).map(({ from }) => from)).toEqual([257]);
  });

  test.each([
    ["a command", entry(7, "y")],
    ["a term", entry(7, "x", 2)],
    ["a length", entry(7, "")],
    ["a kind", { type: "noOp", index: 7, term: 1 } as const],
  ])("differ if one entry of the block differs in %s", (_, other) => {
    const [whole] = toldOf(run(1, 256));
    const [changed] = toldOf(run(1, 256).map((one) => (one.index === 7 ? other : one)));
    expect(changed?.digest).toMatch(/^[0-9a-f]{16}$/);
    expect(changed?.digest).not.toBe(whole?.digest);
  });

  test("differ if two commands of the block are swapped", () => {
    const swapped = run(1, 256).map((one) => (one.index === 7 ? entry(7, "a") : one.index === 8 ? entry(8, "b") : one));
    const back = run(1, 256).map((one) => (one.index === 7 ? entry(7, "b") : one.index === 8 ? entry(8, "a") : one));
    expect(toldOf(swapped)[0]?.digest).not.toBe(toldOf(back)[0]?.digest);
  });
});
