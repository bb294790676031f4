/**
 * `backup` against a cluster of three nodes in this process, with something going wrong in the middle of the transfer.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough, Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { type Cluster, type Graft, restore, startCluster } from "../../../../src/index.ts";
import { backup, backupOver, sourcesIn } from "../../../../src/lib/operations/backup/backup.ts";
import { TRANSFERS_MAX } from "../../../../src/lib/operations/backup/backup-source.ts";
import { Download } from "../../../../src/lib/operations/backup/download.ts";
import { decodeRequest } from "../../../../src/lib/operations/backup/transfer-messages.ts";
import { verify } from "../../../../src/lib/operations/backup/verify.ts";
import { openOperatorChannel } from "../../../../src/lib/operations/operator/channel.ts";
import type { Alarm } from "../../../../src/lib/operations/operator/node-status.ts";
import { clusterStatus } from "../../../../src/lib/operations/operator/status.ts";
import { NamedStream } from "../../../../src/lib/platform/named-stream.ts";
import { eventually } from "../../../support/eventually.ts";
import { STEADY, testFolder } from "../../../support/live-cluster.ts";

let dataDir: string;
let cluster: Cluster;
let graft: Graft;
let target: { cluster: string; servers: readonly string[]; callTimeoutMs: number };

const healthy = () =>
  eventually(async () => {
    const status = await clusterStatus(target);
    expect(status.state).toBe("healthy");
    return status;
  });

beforeAll(async () => {
  dataDir = mkdtempSync(join(tmpdir(), "graft-test-"));
  cluster = await startCluster({ size: 3, dataDir, timing: STEADY, logLevel: "silent" });
  target = { cluster: cluster.name, servers: (await cluster.access()).nats.servers, callTimeoutMs: 30_000 };
  graft = await cluster.connect({ callTimeoutMs: 30_000 });
  for (const key of ["a", "b", "c"]) await graft.kv.put(key, Buffer.alloc(100_000, key));
  await healthy();
});

afterAll(async () => {
  await cluster.close();
  rmSync(dataDir, { recursive: true, force: true });
});

const newFile = async (): Promise<string> => join(await testFolder(), "backup");

async function openChannel() {
  const channel = await openOperatorChannel(target);
  onTestFinished(() => channel.close());
  return channel;
}

/** Takes a backup, and calls `disturb` with the node that supplies it after the first part has been read. */
async function disturbed(disturb: (node: string) => Promise<unknown>) {
  const channel = await openChannel();
  const file = await newFile();
  const request = channel.request.bind(channel);
  let first: { node: string; done: Promise<unknown> } | undefined;
  channel.request = async (verb, node, bytes, timeoutMs) => {
    const step = decodeRequest(bytes);
    if (step.type === "read" && step.offset > 100_000) {
      first ??= { node: node.id, done: disturb(node.id) };
      await first.done;
    }
    return request(verb, node, bytes, timeoutMs);
  };
  const info = await backupOver(channel, file, target);
  expect(await verify(file)).toEqual(info);
  return { info, disturbedNode: first?.node };
}

test("a backup is taken from a follower, and has the same state hash as that node", async () => {
  const { leader } = await healthy();
  const progress: unknown[] = [];
  const info = await backup(await newFile(), { ...target, onProgress: (step) => progress.push(step) });
  expect(info).toMatchObject({ keys: 3, voters: ["n1", "n2", "n3"], featureLevel: 4, hasStateMachine: false });
  expect(info.node).not.toBe(leader);
  expect(await cluster.node(info.node).stateHash()).toEqual({ appliedIndex: info.index, hash: info.stateHash });
  expect(progress.at(-1)).toSatisfy(({ bytes, totalBytes }) => bytes === totalBytes && bytes > 300_000);
});

test("a backup tries a node with an alarm last, and never uses a node whose state has diverged from the majority", async () => {
  const status = await healthy();
  const [first = "", second, leader] = sourcesIn(status).map(({ id }) => id);
  const orderWith = (type: Alarm["type"], side: string) =>
    sourcesIn({ ...status, alarms: [{ type, node: first, message: "", values: { side } }] }).map(({ id }) => id);
  expect(orderWith("diskFull", "")).toEqual([second, leader, first]);
  expect(orderWith("diverged", "minority")).toEqual([second, leader]);
});

test("a node that compacts during the transfer still supplies the snapshot that it began with", async () => {
  let revision = 0;
  const { info, disturbedNode } = await disturbed(async (id) => {
    await graft.kv.put("a", Buffer.alloc(100_000, "x"));
    revision = (await cluster.node(cluster.leader ?? id).report()).commitIndex;
    await eventually(async () => {
      await cluster.node(id).takeSnapshot();
      expect((await cluster.node(id).report()).snapshotIndex).toBeGreaterThanOrEqual(revision);
    });
  });
  expect(info.node).toBe(disturbedNode);
  expect(info.index).toBeLessThan(revision);
});

test("a backup switches to another node if the first node's snapshot is damaged on disk", async () => {
  const { info, disturbedNode = "" } = await disturbed(async (id) => {
    const file = join(dataDir, id, "snapshot.dat");
    writeFileSync(file, readFileSync(file).fill("!", 250_000, 250_010), { flag: "r+" });
  });
  expect(info.node).not.toBe(disturbedNode);
  expect(info.stateHash).toBe((await cluster.node(info.node).stateHash()).hash);
  // Write a key, so that the next test's backup takes a new snapshot in place of the damaged one.
  await graft.kv.put("b", Buffer.alloc(100_000, "y"));
});

test("a backup to a stream fails, and tries no other node, if the supplying node fails during the transfer", async () => {
  const channel = await openChannel();
  const stream = new PassThrough();
  const request = channel.request.bind(channel);
  const written = buffer(stream);
  let first: string | undefined;
  channel.request = async (verb, node, bytes, timeoutMs) => {
    const step = decodeRequest(bytes);
    first ??= node.id;
    // Partway through the transfer, make the first node answer reads with an empty chunk.
    const isBroken = node.id === first && step.type === "read" && step.offset > 100_000;
    return isBroken ? Uint8Array.of(0) : request(verb, node, bytes, timeoutMs);
  };
  await expect(backupOver(channel, new NamedStream("pipe", stream), target)).rejects.toMatchObject({
    code: "BACKUP_FAILED",
    values: { details: expect.stringMatching(/^n\d: SNAPSHOT_UNREADABLE[^;]*$/) },
  });
  stream.end();
  const copy = new NamedStream("pipe", Readable.from(await written));
  await expect(verify(copy)).rejects.toMatchObject({ values: { reason: "truncated" } });
});

test("a cancelled backup leaves no file", async () => {
  const folder = await testFolder();
  const cancel = new AbortController();
  const onProgress = ({ bytes }: { bytes: number }) => bytes > 0 && cancel.abort(new Error("enough"));
  await expect(backup(join(folder, "backup"), { ...target, onProgress, signal: cancel.signal })).rejects.toThrow(
    "enough",
  );
  expect(readdirSync(folder)).toEqual([]);
});

test("a backup with a wrong cluster name fails with BACKUP_FAILED and the reason noAnswer", async () => {
  const refusal = { code: "BACKUP_FAILED", values: { cluster: "other", reason: "noAnswer" } };
  await expect(backup(await newFile(), { ...target, cluster: "other" })).rejects.toMatchObject(refusal);
});

test("a backup fails with an error that names each node when all nodes are at their limit of concurrent backups", async () => {
  const channel = await openChannel();
  const { clusterId } = await healthy();
  const downloads = cluster.nodeIds.flatMap((id) =>
    Array.from(
      { length: TRANSFERS_MAX },
      () => new Download({ channel, clusterId: clusterId ?? "", node: { id }, timeoutMs: 30_000 }),
    ),
  );
  await Promise.all(downloads.map((download) => download.open()));
  const error = await backup(await newFile(), target).catch((thrown) => thrown);
  for (const download of downloads) download.close();
  expect(error).toMatchObject({ code: "BACKUP_FAILED", values: { reason: "nodesFailed" } });
  for (const node of cluster.nodeIds) expect(error.values.details).toContain(`${node}: OVERLOADED`);
});

test("a backup switches to another node if the first node dies during the transfer", async () => {
  const { info, disturbedNode } = await disturbed((id) => cluster.node(id).crash());
  expect(disturbedNode).toBeDefined();
  expect(info.node).not.toBe(disturbedNode);
  expect(info.stateHash).toBe((await cluster.node(info.node).stateHash()).hash);
});

test("a value that was deleted before a backup is in no file of the restored folder", async () => {
  const secret = "stored by mistake";
  const filesWithSecret = (folder: string): string[] =>
    readdirSync(folder, { withFileTypes: true })
      .filter((file) => file.isFile() && readFileSync(join(folder, file.name)).includes(secret))
      .map(({ name }) => name);
  await graft.kv.put("secret", secret);
  // This backup leaves a snapshot with the value, which the next backup must not use.
  await backup(await newFile(), target);
  await graft.kv.delete("secret");
  const file = await newFile();
  await backup(file, target);
  expect(filesWithSecret(join(dataDir, await cluster.waitForLeader()))).not.toEqual([]);
  const { folder } = await restore(file, { dataDir: join(await testFolder(), "n1") });
  expect(filesWithSecret(folder)).toEqual([]);
});
