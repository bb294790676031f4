/** A chaos run of the level `greedy` blames no sound cluster. Its bystander would suffer from a busy neighbour too. */
import { expect, onTestFinished, test } from "vitest";
import { runChaos, startCluster } from "../../../src/lab/index.ts";
import { GREEDY_KINDS } from "../../../src/lab/workload/greedy/greedy-client.ts";
import { STEADY } from "../../support/live-cluster.ts";

test("a sound cluster passes a whole round of each kind of greedy client", { timeout: 300_000 }, async () => {
  const cluster = await startCluster({ size: 3, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  await cluster.waitForSync({ timeoutMs: "1m" });
  const end = new AbortController();
  const ended: string[] = [];
  const report = await runChaos(cluster, {
    level: "greedy",
    seed: 1,
    clients: 1,
    signal: end.signal,
    onTimeline(entry) {
      if (entry.type === "faultEnded" && ended.push(entry.statement) === GREEDY_KINDS.length) end.abort();
    },
  });
  expect(report).toMatchObject({ verdict: "ok", violations: [] });
  expect(ended.toSorted()).toEqual(GREEDY_KINDS.map((kind) => `greedy ${kind}`).toSorted());
  expect(report.operations).toBeGreaterThan(0);
});
