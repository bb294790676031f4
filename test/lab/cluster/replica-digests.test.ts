/** Tests which state hashes `waitForSync` compares between nodes, and when it skips the comparison for lack of time. */
import { expect, test, vi } from "vitest";
import { digestsOf, divergenceIn } from "../../../src/lab/cluster/replica-digests.ts";

const digest = (node: string, index: number, digest: string) => ({ node, index, digest, part: "machine" }) as const;

test("the state hashes of two nodes are compared only if they are of the same log index and the same part (store or state machine)", () => {
  const others = [digest("n2", 6, "b"), { ...digest("n3", 5, "c"), part: "store" } as const];
  expect(divergenceIn([digest("n1", 5, "a"), ...others])).toBeNull();
  expect(divergenceIn([digest("n1", 5, "a"), digest("n2", 5, "b"), digest("n3", 5, "a")])).toMatchObject({
    code: "STATE_DIVERGED",
    values: { nodes: "n1, n3 | n2", index: 5, part: "machine" },
  });
});

/** A replica whose state has ten chunks, each of which takes 100 ms to produce. */
function slowReplica(bytes: number) {
  let nowMs = 0;
  async function* chunks() {
    for (let count = 0; count < 10; count++, nowMs += 100) yield Uint8Array.of(count);
  }
  const capture = vi.fn(() => [["machine", chunks()]] as never);
  const clock = { nowMs: () => nowMs, afterInput: setImmediate, at: vi.fn() };
  const within = (ms: number) => digestsOf({ index: () => 5, state: { capture, bytes: () => bytes } }, ms, clock);
  return { within, capture, clock };
}

test("a node's state is hashed if there is enough time, and hashing stops when the time limit is reached", async () => {
  expect(await slowReplica(10).within(2000)).toMatchObject([{ part: "machine", index: 5 }]);
  const late = slowReplica(10);
  expect(await late.within(250)).toEqual([]);
  expect(late.clock.nowMs()).toBe(300);
});

test("a node's state is not even captured if it is too large to be hashed within the time limit", async () => {
  const { within, capture } = slowReplica(1e9);
  expect(await within(10_000)).toEqual([]);
  expect(capture).not.toHaveBeenCalled();
});
