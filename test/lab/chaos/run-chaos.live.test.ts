/**
 * The effect of each option of `runChaos`, in two short runs. `test/e2e/chaos.live.release.test.ts` has longer ones.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runChaos, startCluster, type TimelineEntry } from "../../../src/index.ts";
import { STEADY, testFolder } from "../../support/live-cluster.ts";

async function start(size: number) {
  const cluster = await startCluster({ size, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  await cluster.waitForSync({ timeoutMs: "1m" });
  return cluster;
}

test("a chaos run lasts for durationMs, and writes the operations of its clients to historyFile", async () => {
  const historyFile = join(await testFolder(), "history.jsonl");
  const cluster = await start(1);
  const beganMs = performance.now();
  const report = await runChaos(cluster, { level: "gentle", seed: 7, durationMs: 1000, clients: 2, historyFile });
  const tookMs = performance.now() - beganMs;
  expect(tookMs).toBeGreaterThanOrEqual(1000);
  expect(report.durationMs).toSatisfy((ms) => ms > 990 && ms <= tookMs);
  expect(report.longestOutageFromMs + report.longestOutageMs).toBeLessThanOrEqual(tookMs);
  expect(report).toMatchObject({ verdict: "ok", violations: [], seed: 7, level: "gentle" });
  const lines = readFileSync(historyFile, "utf8").trimEnd().split("\n");
  expect(lines).toHaveLength(report.operations);
  expect(report.sighted.committedIndex).toBeGreaterThan(0);
});

test("a chaos run that its signal ends at the first fault reports that fault, heals it and gives a verdict", async () => {
  const cluster = await start(3);
  const ending = new AbortController();
  const entries: TimelineEntry[] = [];
  const onTimeline = (entry: TimelineEntry): void => {
    entries.push(entry);
    if (entry.type === "faultBegan") ending.abort();
  };
  const report = await runChaos(cluster, { level: "rough", seed: 1, clients: 1, signal: ending.signal, onTimeline });
  expect(report.warnings.filter((warning) => warning.includes("No fault"))).toEqual([]);
  expect(report).toMatchObject({ verdict: "ok", violations: [], timeline: entries });
  expect(entries.map(({ type }) => type)).toEqual(expect.arrayContaining(["faultBegan", "faultEnded", "calm"]));
  expect(Object.values(report.faults).some((count) => count > 0)).toBe(true);
  expect([cluster.faults, cluster.nodeIds.filter((id) => !cluster.node(id).running)]).toEqual([[], []]);
});
