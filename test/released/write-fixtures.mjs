/**
 * Writes the fixtures of a release with feature level 1: the data folders of a three-node cluster, a recording, and a
 * sample of its NATS messages.
 *
 *     node test/released/write-fixtures.mjs DIST_OF_THE_RELEASE test/released/fixtures/COMMIT
 *
 * Run it once for each release. Never write the fixtures of a release again with later code.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { copyFolder, copyZipped, hexOf, startTap } from "./capture.mjs";

const [dist, target] = process.argv.slice(2);
const { startCluster, startNode, connectKv, connectMembers } = await import(pathToFileURL(resolve(dist, "index.js")));
const IDS = ["a", "b", "c"];
const data = mkdtempSync(join(tmpdir(), "graft-fixtures-"));

// This cluster is only here for its embedded broker.
const host = await startCluster({ name: "host", size: 1 });
const { servers } = (await host.access()).nats;
const { tap, traffic, exchange } = await startTap(servers);

const cluster = { name: "fixture", size: 3 };
const options = { cluster, nats: { servers }, snapshotEvery: 100, record: { bytes: 65_536 } };
const nodes = await Promise.all(IDS.map((id) => startNode({ ...options, dataDir: join(data, id) })));
const access = { servers, name: "fixture", cluster: cluster.name };
const [early, late, pooled] = await Promise.all([1, 1, 4].map((concurrency) => connectKv({ ...access, concurrency })));
const members = await connectMembers(access);

// The next writes come before the snapshot, so the snapshot holds these keys and the session of the client `early`.
await early.client.put("配置/ü", Uint8Array.of(0, 255, 10));
await early.client.put("empty", new Uint8Array());
await early.client.put("deleted-later", Buffer.from("x"));
const inSnapshot = await exchange(/\.propose/, () => early.client.put("early", Buffer.from("in the snapshot")));
const fill = (from, count) =>
  Promise.all(Array.from({ length: count }, (_, i) => pooled.client.put(`key/${from + i}`, Buffer.from(`${i}`))));
await fill(0, 110);
const batch = await exchange(/\.propose/, () => fill(110, 4));
for (const node of nodes) while ((await node.report()).snapshotIndex === 0) await pause(10);

// The next commands, one of each kind, come after the snapshot. Only the log holds them and the session of the client
// `late`.
await late.client.delete("deleted-later");
await late.client.compareAndSet("key/1", { type: "value", value: Buffer.from("1") }, Buffer.from("swapped"));
await late.client.compareAndSet("created", { type: "absent" }, Buffer.from("new"));
await late.client.compareAndDelete("key/2", { type: "revision", revision: (await late.client.get("key/2")).revision });
const inLog = await exchange(/\.propose/, () => late.client.put("late", Buffer.from("in the log")));
const get = await exchange(/\.read/, () => late.client.get("early"));
const list = await exchange(/\.read/, () => late.client.list({ prefix: "key/1", limit: 3 }));
const membersList = await exchange(/\.members$/, () => members.client.list());

const entries = (await late.client.list()).items.map(
  ({ key, revision, value }) => `${key} ${revision} ${hexOf(value)}`,
);
const leader = nodes.find((node) => node.state === "leader");
const { clusterId, voters, snapshotIndex } = await leader.report();
const recording = await leader.dumpRecording(join(data, "recording.graft"));
for (const each of [early, late, pooled, members, ...nodes.filter((node) => node !== leader), leader, tap, host])
  await each.close();

const formation = [
  ...new Set(traffic.filter(({ subject }) => /^graft\.fixture\.form\./.test(subject)).map(({ hex }) => hex)),
];
const exchanges = { inSnapshot, inLog, batch, get, list, membersList };
mkdirSync(target, { recursive: true });
const manifest = { clusterId, voters, snapshotIndex, exchanges, formation, entries };
writeFileSync(join(target, "manifest.json"), `${JSON.stringify(manifest, null, 2)}\n`);
copyZipped(recording, join(target, "recording.graft"));
for (const id of IDS) copyFolder(join(data, id), join(target, id));
rmSync(data, { recursive: true });
