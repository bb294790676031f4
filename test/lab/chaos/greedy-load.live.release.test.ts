/** Tests the chaos level `greedy`, in which clients flood a live cluster with requests. */
import { expect, onTestFinished, test } from "vitest";
import { runChaos, startCluster } from "../../../src/lab/index.ts";
import { STEADY } from "../../support/live-cluster.ts";

test("the chaos level `greedy` injects no fault except clients that flood the cluster, and reports a leader change as a violation", {
  timeout: 120_000,
}, async () => {
  const cluster = await startCluster({ size: 3, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  const end = new AbortController();
  const report = await runChaos(cluster, {
    level: "greedy",
    seed: 1,
    clients: 0,
    signal: end.signal,
    onTimeline(entry) {
      if (entry.type === "faultBegan" && entry.statement.startsWith("greedy"))
        cluster
          .node(cluster.leader ?? "n1")
          .transferLeadership()
          .catch(() => undefined);
      if (entry.type === "violation" && entry.checker === "stable leader") end.abort();
    },
  });
  expect(report.verdict).toBe("violated");
  expect(Object.keys(report.faults)).not.toEqual([]);
  expect(Object.keys(report.faults).filter((kind) => !kind.startsWith("greedy "))).toEqual([]);
});
