/**
 * What a chaos run fails, excuses and warns of. The broken clusters are imitated here, and
 * `test/mutants/catalogue/recovery.txt` has the builds that are really broken.
 */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { ChaosLoad } from "../../../src/lab/chaos/load.ts";
import { type ChaosOptions, runChaos } from "../../../src/lab/chaos/run-chaos.ts";
import { type Cluster, startCluster } from "../../../src/lab/cluster/cluster.ts";
import type { LabWorker } from "../../../src/lab/cluster/lab-worker.ts";
import { NO_FAULTS } from "../../../src/lab/faults/node-plan.ts";
import * as session from "../../../src/lib/client/session/connect.ts";
import { KvClient } from "../../../src/lib/client/session/kv-client.ts";
import { GraftError } from "../../../src/lib/errors.ts";
import { eventually } from "../../support/eventually.ts";
import { STEADY } from "../../support/live-cluster.ts";

/** A run that goes straight to its recovery. */
const EMPTY = { level: "gentle", seed: 1, durationMs: 0, clients: 0 } as const;
const NO_FAULT = expect.stringMatching(/^No fault was injected.*durationMs/);
const NO_OPERATION = expect.stringMatching(/^The clients ran no operation.*durationMs/);
const FORCED = { force: true };

async function start(): Promise<Cluster> {
  const cluster = await startCluster({ size: 1, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  onTestFinished(() => void vi.restoreAllMocks());
  await cluster.waitForSync({ timeoutMs: "1m" });
  vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
  return cluster;
}

/** Runs chaos without clients for as long as `work` takes. */
async function runDuring(cluster: Cluster, work: () => Promise<unknown>) {
  const ending = new AbortController();
  const observe = vi.spyOn(cluster, "observe");
  const options: ChaosOptions = { level: "gentle", seed: 1, clients: 0, signal: ending.signal };
  // The run's own faults would depend on how long the work takes.
  const inject = cluster.inject.bind(cluster);
  vi.spyOn(cluster, "inject").mockImplementation((fault, ...rest) =>
    (rest[0] as typeof FORCED | undefined)?.force ? inject(fault, ...rest) : Promise.resolve(),
  );
  const running = runChaos(cluster, options);
  await expect.poll(() => observe.mock.calls.length).toBe(1);
  await work().finally(() => ending.abort());
  return running;
}

/** Stops the node with STORAGE_FAILED, without a fault that the cluster knows of. */
async function failStorage(cluster: Cluster): Promise<void> {
  const node = cluster.node("n1");
  const worker: LabWorker = Reflect.get(node, "worker");
  await cluster.waitForSync({ timeoutMs: "1m" });
  await worker.call((api) => api.setFaults({ ...NO_FAULTS, disk: { ...NO_FAULTS.disk, failsFsync: true } }));
  await node.put("a", "1").catch(() => undefined);
  await worker.ended;
}

/** Refuses all writes. Each refusal moves the clock by 25 s, so that the deadline of the recovery comes soon. */
function refuseWrites() {
  const now = performance.now.bind(performance);
  const put = vi.spyOn(KvClient.prototype, "put").mockRejectedValue(new GraftError("DISK_FULL", "the disk is full"));
  vi.spyOn(performance, "now").mockImplementation(() => now() + 25_000 * put.mock.calls.length);
  return put;
}

/** The clients also work during the recovery, so one that connects before the load ends would run an operation. */
function connectOnlyAfterTheLoad(): void {
  const { connectKv } = session;
  const end = vi.spyOn(ChaosLoad.prototype, "end");
  vi.spyOn(session, "connectKv").mockImplementation(async (options) => {
    await eventually(() => expect(end).toHaveBeenCalled());
    return connectKv(options);
  });
}

describe("the warnings of a chaos run", () => {
  test("say that no fault and no operation has run, in the report and as process warnings", async () => {
    const cluster = await start();
    connectOnlyAfterTheLoad();
    const report = await runChaos(cluster, { level: "rough", signal: AbortSignal.abort() });
    expect(report).toMatchObject({ verdict: "ok", operations: 0, warnings: [NO_FAULT, NO_OPERATION] });
    const options = { type: "GraftWarning", code: "GRAFT_CHAOS" };
    expect(vi.mocked(process.emitWarning).mock.calls).toEqual(report.warnings.map((warning) => [warning, options]));
  });

  test("ask for no operation if there are no clients", async () => {
    expect(await runChaos(await start(), EMPTY)).toMatchObject({ verdict: "ok", warnings: [NO_FAULT] });
  });

  test("count a fault that the test itself injects during the run", async () => {
    const cluster = await start();
    const report = await runDuring(cluster, () => cluster.node("n1").disk("slow", { ms: 1, ...FORCED }));
    expect(report).toMatchObject({ verdict: "ok", warnings: [] });
  });
});

describe("the write at the end of a chaos run", () => {
  test("is retried until the deadline, and then fails a cluster that refuses every write", async () => {
    const cluster = await start();
    const put = refuseWrites();
    const what = "a new key could not be written after all faults were healed: DISK_FULL: the disk is full";
    const violations = [{ checker: "recovery", what }];
    expect(await runChaos(cluster, EMPTY)).toMatchObject({ verdict: "violated", violations, warnings: [] });
    expect(put.mock.calls.length).toBeGreaterThan(1);
  });

  test("succeeds after a disk that was full before the run, counts as no operation, and leaves no key", async () => {
    const cluster = await start();
    const { kv } = await cluster.connect();
    await cluster.node("n1").disk("full", FORCED);
    cluster
      .node("n1")
      .put("a", "1")
      .catch(() => undefined);
    await expect.poll(async () => (await cluster.node("n1").report()).diskFull).toBe(true);
    expect(await runChaos(cluster, EMPTY)).toMatchObject({ verdict: "ok", warnings: [], operations: 0 });
    expect(await kv.count({ prefix: "chaos-" })).toBe(0);
  });

  test("does not fail a store that has reached its limit", async () => {
    const cluster = await start();
    const graft = await cluster.connect();
    await graft.limits.set({ storeBytes: 1 });
    await expect(graft.kv.put("a", "1")).rejects.toMatchObject({ code: "LIMIT_EXCEEDED" });
    expect(await runChaos(cluster, EMPTY)).toMatchObject({ verdict: "ok", warnings: [NO_FAULT] });
  });

  test("does not fail a cluster whose NATS user may not write", async () => {
    const cluster = await start();
    refuseWrites().mockRejectedValue(new GraftError("NATS_REFUSED", "Permissions Violation"));
    expect(await runChaos(cluster, EMPTY)).toMatchObject({ verdict: "ok" });
  });

  test("ends with CLUSTER_STOPPED when the cluster is closed", async () => {
    const cluster = await start();
    vi.spyOn(KvClient.prototype, "put").mockImplementation(() => {
      void cluster.close();
      return new Promise(() => {});
    });
    await expect(runChaos(cluster, EMPTY)).rejects.toMatchObject({ code: "CLUSTER_STOPPED" });
  });
});

describe("a node that stops with STORAGE_FAILED during a chaos run", () => {
  const violations = [{ checker: "node", what: expect.stringMatching(/^n1 stopped: .*EIO/) }];

  test("is a violation if its disk had no fault", async () => {
    const cluster = await start();
    expect(await runDuring(cluster, () => failStorage(cluster))).toMatchObject({ verdict: "violated", violations });
  });

  test("is a violation if it has restarted since its disk fault", async () => {
    const cluster = await start();
    const node = cluster.node("n1");
    const report = await runDuring(cluster, async () => {
      await node.disk("full", FORCED);
      await node.heal();
      await node.crash();
      await node.restart();
      await failStorage(cluster);
    });
    expect(report).toMatchObject({ verdict: "violated", violations });
  });

  test("is excused by a disk fault that had ended before the run began", async () => {
    const cluster = await start();
    await cluster.node("n1").disk("full", FORCED);
    await cluster.heal();
    expect(await runDuring(cluster, () => failStorage(cluster))).toMatchObject({ verdict: "ok" });
  });

  test("is excused and restarted if it notices a healed disk fault only at the end of the recovery", async () => {
    const cluster = await start();
    await cluster.node("n1").disk("full", FORCED);
    vi.spyOn(KvClient.prototype, "delete").mockImplementation(() => failStorage(cluster).then(() => null));
    const { verdict, timeline } = await runChaos(cluster, EMPTY);
    expect(timeline).toContainEqual(expect.objectContaining({ type: "nodeStopped", code: "STORAGE_FAILED" }));
    expect(verdict).toBe("ok");
  });

  test("is excused by a disk fault that began before its start", async () => {
    const cluster = await start();
    const node = cluster.node("n1");
    await node.disk("slow", { ms: 1 });
    await node.crash();
    await node.restart();
    expect(await runDuring(cluster, () => failStorage(cluster))).toMatchObject({ verdict: "ok" });
  });

  test("is excused by the test's own fault, and is named with its error if the recovery then fails", async () => {
    const cluster = await start();
    const node = cluster.node("n1");
    const report = await runDuring(cluster, async () => {
      await node.disk("failsFsync", FORCED);
      await node.put("a", "1").catch(() => undefined);
      await expect.poll(() => node.running).toBe(false);
      refuseWrites();
    });
    const what = expect.stringMatching(/^a new key could not be written.*\nn1 had halted with STORAGE_FAILED: .*EIO/);
    expect(report.violations).toMatchObject([{ checker: "recovery", what }]);
  });
});
