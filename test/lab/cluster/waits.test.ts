/**
 * Tests what the timeline and the errors say about a `waitForSync` or `waitForLeader` that is pending or has failed.
 */
import { describe, expect, test } from "vitest";
import { ReturnedNodes } from "../../../src/lab/cluster/returned-nodes.ts";
import { RunTimeline } from "../../../src/lab/cluster/text/run-timeline.ts";
import { ClusterWaits } from "../../../src/lab/cluster/waits.ts";

test("the timeline shows waitForSync as pending while the nodes hash their states", async () => {
  let finishHashing = () => {};
  const hashed = new Promise((resolve) => {
    finishHashing = () => resolve([]);
  });
  const node = { readIndex: async () => 1, report: async () => ({ appliedIndex: 1 }), digests: () => hashed };
  const ids = ["n1", "n2"];
  const nodes = { ids, all: ids.map((id) => ({ ...node, id, running: true })), get: () => node };
  const timeline = new RunTimeline();
  const waits = new ClusterWaits({ timeline, nodes, leaders: { leader: "n1" }, ending: new AbortController().signal });
  const synced = waits.forSync({ timeoutMs: "1m" });
  await expect.poll(() => timeline.text("en")).toContain("to hash their states");
  finishHashing();
  await synced;
  expect(timeline.text("en")).toBe("");
});

describe("if a state machine has thrown, and a wait for the cluster then fails", () => {
  const FRAME = "withdraw (file:///bank.mjs:4:9)";
  const FATAL_STACK = "Error: a bug\n    at apply (file:///bank.mjs:9:1)";

  /** Returns the waits of a cluster without a leader, whose only node has died after installing a snapshot. */
  function failingWaits() {
    const timeline = new RunTimeline();
    timeline.handlerThrew("n1", { handler: "withdraw", stack: `Error: no funds\n    at ${FRAME}` });
    const returned = new ReturnedNodes();
    returned.snapshotInstalled("n1");
    const error = { code: "APPLY_FAILED", message: "a bug", stack: FATAL_STACK };
    returned.observe({ type: "nodeStopped", node: "n1", error });
    const node = { id: "n1", running: false, report: async () => null };
    const nodes = { ids: ["n1"], all: [node], get: () => node };
    const leaders = { leader: null, wait: async () => null };
    const ending = new AbortController().signal;
    return new ClusterWaits({ timeline, nodes, leaders, returned, faults: () => [], ending });
  }

  test.each([
    ["TIMED_OUT", "forLeader"],
    ["APPLY_FAILED", "forSync"],
  ])(
    "the wait's error %s has the state machine's stack in its message, but not in its own stack",
    async (code, wait) => {
      const error = await failingWaits()
        [wait]({ timeoutMs: 1 })
        .catch((thrown) => thrown);
      expect(error).toMatchObject({ code, message: expect.stringContaining(FRAME) });
      expect(error.stack).not.toMatch(/^\s*at .*bank/m);
    },
  );

  test("the `cause` of APPLY_FAILED has the stack of the exception that stopped the node", async () => {
    await expect(failingWaits().forSync({ timeoutMs: 1 })).rejects.toMatchObject({ cause: { stack: FATAL_STACK } });
  });
});
