/** A failed start reports its cause, and leaves no thread, connection or folder behind. */
import { cp, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../../src/lab/broker/server.ts";
import { type Cluster, type ClusterOptions, startCluster } from "../../../src/lab/cluster/cluster.ts";
import { FRAME_BYTES_SENT_MAX } from "../../../src/lib/node/assemble-driver.ts";
import { openNode } from "../../../src/lib/node/open-node.ts";
import type { Logger } from "../../../src/lib/platform/log.ts";
import {
  nobodysAddress,
  ownTemporaryFolder,
  QUICK,
  settledLeader,
  silentServer,
  testFolder,
} from "../../support/live-cluster.ts";

const QUIET: Logger = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };

async function started(options: Partial<ClusterOptions> = {}): Promise<Cluster> {
  const cluster = await startCluster({ size: 1, timing: QUICK, logLevel: "silent", ...options });
  onTestFinished(() => cluster.close());
  return cluster;
}

/** Lists the resources that keep this process alive, except the kinds that the test runner itself uses at any time. */
const resources = (): string[] =>
  process
    .getActiveResourcesInfo()
    .filter((type) => !["Timeout", "Immediate", "FSReqPromise"].includes(type))
    .sort();

describe("a data folder that a cluster is using", () => {
  test("is refused to a second cluster with DATA_FOLDER_IN_USE, and the first cluster is not affected", async () => {
    const dataDir = await testFolder();
    const first = await started({ dataDir });
    const leader = await settledLeader(first);
    const { term } = await first.node(leader).report();
    const second = startCluster({ size: 1, timing: QUICK, logLevel: "silent", dataDir });
    await expect(second).rejects.toMatchObject({
      code: "DATA_FOLDER_IN_USE",
      values: { folder: join(dataDir, "n1") },
    });
    expect(await first.node(leader).report()).toMatchObject({ role: "leader", term });
  });

  test("is free again once its cluster is closed", async () => {
    const dataDir = await testFolder();
    const first = await started({ dataDir });
    const { incarnation, clusterId } = await first.node("n1").report();
    await first.close();
    const second = await started({ dataDir });
    expect(await second.node("n1").report()).toMatchObject({ incarnation, clusterId });
  });

  test("is free again after its holder crashed", async () => {
    const cluster = await started();
    await cluster.node("n1").crash();
    await cluster.node("n1").restart();
    expect(await cluster.waitForLeader()).toBe("n1");
  });
});

describe("starting a cluster", () => {
  test("leaves no temporary folder, thread or connection if it fails", async () => {
    const temporary = await ownTemporaryFolder();
    const before = resources();
    const server = await nobodysAddress();
    await expect(startCluster({ size: 3, nats: [server], logLevel: "silent" })).rejects.toMatchObject({
      code: "NATS_UNREACHABLE",
    });
    expect(await readdir(temporary)).toEqual([]);
    expect(resources()).toEqual(before);
  });

  test("leaves no temporary folder, thread or connection after a successful start and a close", async () => {
    const temporary = await ownTemporaryFolder();
    const before = resources();
    const cluster = await started({ size: 3 });
    expect(await readdir(temporary)).toHaveLength(1);
    expect(resources().length).toBeGreaterThan(before.length);
    await cluster.close();
    expect(await readdir(temporary)).toEqual([]);
    expect(resources()).toEqual(before);
  });

  test("fails with the path if the system's temporary folder is missing", async () => {
    const temporary = await ownTemporaryFolder();
    await rm(temporary, { recursive: true });
    await expect(startCluster({})).rejects.toMatchObject({
      code: "DATA_FOLDER_UNREADABLE",
      values: { folder: temporary, reason: expect.stringContaining("ENOENT") },
    });
  });

  test("with the wrong size fails, and keeps the stored cluster intact", async () => {
    const dataDir = await testFolder();
    const first = await started({ dataDir, size: 3 });
    const { clusterId } = await first.node("n1").report();
    await first.close();
    await expect(started({ dataDir, size: 1 })).rejects.toMatchObject({
      code: "CLUSTER_SIZE_DIFFERS",
      values: { folder: dataDir, size: 1, found: 3 },
    });
    const again = await started({ dataDir, size: 3 });
    expect(await again.node("n1").report()).toMatchObject({ clusterId });
  });

  test("fails if the data folder mixes the nodes of two clusters", async () => {
    const dataDir = await testFolder();
    const other = await testFolder();
    for (const folder of [dataDir, other]) await (await started({ dataDir: folder, size: 3 })).close();
    await cp(join(other, "n3"), join(dataDir, "n3"), { recursive: true, force: true });
    await expect(started({ dataDir, size: 3 })).rejects.toMatchObject({ code: "DATA_FOLDER_OF_ANOTHER" });
    const again = await started({ dataDir: other, size: 3 });
    expect(await again.waitForLeader()).toMatch(/^n[123]$/);
  });
});

test("a NATS server whose max_payload is too small is refused with both sizes, and the exact minimum is accepted", async () => {
  const serverFor = async (payloadBytesMax: number): Promise<string> => {
    const broker = await startBroker({ payloadBytesMax });
    onTestFinished(() => broker.close());
    return broker.url;
  };
  await expect(started({ size: 3, nats: [await serverFor(FRAME_BYTES_SENT_MAX - 1)] })).rejects.toMatchObject({
    code: "NATS_PAYLOAD_TOO_SMALL",
    values: { allowedBytes: FRAME_BYTES_SENT_MAX - 1, neededBytes: FRAME_BYTES_SENT_MAX },
  });
  const cluster = await started({ size: 3, nats: [await serverFor(FRAME_BYTES_SENT_MAX)] });
  expect(await cluster.waitForLeader()).toMatch(/^n[123]$/);
});

describe("an unreachable NATS server", () => {
  test("is reported with its address if nothing listens on the port", async () => {
    const server = await nobodysAddress();
    await expect(started({ size: 3, nats: [server] })).rejects.toMatchObject({
      code: "NATS_UNREACHABLE",
      message: expect.stringContaining(server.replace("nats://", "")),
      values: { servers: expect.stringContaining(server.replace("nats://", "")) },
    });
  });

  test("is reported with its address if the port accepts connections but stays silent", async () => {
    const server = await silentServer();
    const folder = await testFolder();
    const opening = openNode({
      nodeId: "n1",
      clusterName: "c",
      folder,
      natsServers: [server],
      timing: QUICK,
      snapshotEvery: 1000,
      priority: 0,
      log: QUIET,
      observer: { onLease: () => undefined, onAnnounce: () => undefined, onStopped: () => undefined },
    });
    await expect(opening).rejects.toMatchObject({
      code: "NATS_UNREACHABLE",
      message: expect.stringContaining(server.replace("nats://", "")),
    });
  });
});
