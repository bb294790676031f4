/** Short but complete chaos runs on a live cluster. The long runs are in `test/long/chaos.live.release.test.ts`. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runChaos } from "../../src/lab/chaos/run-chaos.ts";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { STEADY } from "../support/live-cluster.ts";
import { Running } from "./run-cluster.ts";

/** The faults that this seed generates include a wiped disk and a membership change early in the run. */
const MEMBERS_SEED = 580;
const TIMING = { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 300, heartbeatMs: 30 };

async function chaosCluster() {
  const cluster = await startCluster({ size: 3, timing: TIMING, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  await cluster.waitForLeader();
  return cluster;
}

test("a short chaos run finds no violation, and reports its operations, faults and history", {
  timeout: 90_000,
}, async () => {
  const folder = mkdtempSync(join(tmpdir(), "graft-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const historyFile = join(folder, "history.jsonl");
  const report = await runChaos(await chaosCluster(), { level: "rough", seed: 5, durationMs: 12_000, historyFile });
  expect(report).toMatchObject({ verdict: "ok", violations: [], warnings: [], seed: 5, level: "rough" });
  const { operations, faults, leases, sighted, timeline } = report;
  expect(operations).toBeGreaterThan(50);
  expect(Object.values(faults).reduce((sum, one) => sum + one, 0)).toBeGreaterThan(0);
  expect(leases.held).toBeGreaterThan(0);
  expect(report.coordination.grants).toBeGreaterThan(0);
  expect(report.coordination.changes).toBeGreaterThan(0);
  expect(sighted.committedIndex).toBeGreaterThan(20);
  expect(timeline.map(({ type }) => type)).toContain("calm");
  const lines = readFileSync(historyFile, "utf8").trimEnd().split("\n");
  expect(lines.length).toBe(operations);
  expect(JSON.parse(lines[0] ?? "")).toMatchObject({ client: expect.any(String), outcome: expect.any(String) });
});

test("an aborted chaos run heals its faults, and still gives a verdict", { timeout: 90_000 }, async () => {
  const cluster = await chaosCluster();
  const ending = new AbortController();
  const report = await runChaos(cluster, {
    level: "rough",
    seed: 1,
    signal: ending.signal,
    onTimeline: ({ type }) => {
      if (type === "faultBegan") ending.abort();
    },
  });
  expect(report.verdict).toBe("ok");
  expect(cluster.faults).toEqual([]);
  expect(cluster.nodeIds.every((id) => cluster.node(id).running)).toBe(true);
});

test("a chaos command that ends before its first fault warns in its JSON, prints no process warning, and exits with 0", async () => {
  const args = ["--size", "1", "--chaos", "gentle", "--duration", "1ms", "--json", "--log-level", "silent"];
  const { code, lines, stderr } = await new Running(args).finished();
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  expect(lines.at(-1)?.warnings).toContainEqual(expect.stringContaining("No fault was injected"));
});

test("a second chaos run with the same seed passes despite the data that the first one left", async () => {
  const cluster = await startCluster({ size: 1, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  await cluster.waitForLeader();
  for (const run of ["first", "second"]) {
    const { verdict, violations } = await runChaos(cluster, { level: "gentle", seed: 1, durationMs: 1_500 });
    expect({ run, verdict, violations }).toEqual({ run, verdict: "ok", violations: [] });
  }
});

test("chaos rejects with CLUSTER_STOPPED when the cluster is closed", async () => {
  const cluster = await chaosCluster();
  const running = runChaos(cluster, {
    level: "rough",
    seed: 1,
    onTimeline: ({ type }) => {
      if (type === "faultBegan") void cluster.close();
    },
  });
  await expect(running).rejects.toMatchObject({ code: "CLUSTER_STOPPED" });
});

test("chaos refuses a cluster with a custom state machine, and writes nothing to it", async () => {
  const stateMachine = new URL("machines/fragile.mjs", import.meta.url);
  const cluster = await startCluster({ size: 1, timing: STEADY, logLevel: "silent", stateMachine });
  onTestFinished(() => cluster.close());
  const node = cluster.node(await cluster.waitForLeader());
  const { lastIndex } = await node.report();
  await expect(runChaos(cluster, { level: "gentle", seed: 1, durationMs: 1_000 })).rejects.toMatchObject({
    code: "INVALID_OPTION",
    values: { option: "stateMachine", value: stateMachine.href },
  });
  expect((await node.report()).lastIndex).toBe(lastIndex);
});

test("chaos that wipes a disk and changes members while clients write finds no violation", {
  timeout: 90_000,
}, async () => {
  const cluster = await startCluster({ size: 5, timing: TIMING, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  await cluster.waitForLeader();
  const ending = new AbortController();
  const seen = new Set<string>();
  const forget = cluster.observe((event) => {
    if (event.type === "faultBegan" && event.statement.startsWith("wipe")) seen.add("wipe");
    if (event.type === "nodeRemoved") seen.add("removed");
    if (seen.size === 2) ending.abort();
  });
  const report = await runChaos(cluster, {
    level: "rough",
    seed: MEMBERS_SEED,
    durationMs: 60_000,
    signal: ending.signal,
  });
  forget();
  expect(report).toMatchObject({ verdict: "ok", violations: [] });
  expect([...seen].sort()).toEqual(["removed", "wipe"]);
  expect(cluster.nodeIds.length).toBeGreaterThanOrEqual(5);
});
