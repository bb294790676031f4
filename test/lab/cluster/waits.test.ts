/** A test runner that gives up during a wait must find that wait in the timeline. */
import { expect, test } from "vitest";
import { RunTimeline } from "../../../src/lab/cluster/text/run-timeline.ts";
import { ClusterWaits } from "../../../src/lab/cluster/waits.ts";

test("waitForSync stays in the timeline while the nodes hash their states", async () => {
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
