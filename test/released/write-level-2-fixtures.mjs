/**
 * Writes the fixtures of a release with feature level 2: the data folders of a three-node cluster with leases, claims
 * and a typed state machine, a backup, a restored folder, a recording, and a sample of its NATS messages.
 *
 *     node test/released/write-level-2-fixtures.mjs DIST_OF_THE_RELEASE test/released/fixtures/COMMIT
 *
 * Run it once for each release. Never write the fixtures of a release again with later code.
 */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { copyFolder, copyZipped, firstOf, hexOf, sample, sampleOfFrames, startTap, until } from "./capture.mjs";

const [dist, target] = process.argv.slice(2);
const release = await import(pathToFileURL(resolve(dist, "index.js")));
const IDS = ["a", "b", "c"];
const DAY_MS = 86_400_000;
const data = mkdtempSync(join(tmpdir(), "graft-fixtures-"));
mkdirSync(target, { recursive: true });

// This cluster is only here for its embedded broker.
const host = await release.startCluster({ name: "host", size: 1 });
const { servers } = (await host.access()).nats;
const { tap, traffic, exchange } = await startTap(servers);

const options = {
  cluster: { name: "fixture", size: 3 },
  nats: { servers },
  stateMachine: new URL("stock-machine.mjs", import.meta.url),
  snapshotEvery: 300,
  record: { bytes: 262_144 },
};
const start = (id, more) => release.startNode({ ...options, id, dataDir: join(data, id), ...more });
const nodes = await Promise.all(IDS.map((id) => start(id)));
const access = { servers, cluster: "fixture", callTimeoutMs: 30_000 };
const [early, late] = await Promise.all(
  ["early", "late"].map((name) => release.connect({ ...access, name, ttlMs: 600_000 })),
);
const leader = () => nodes.find((node) => node.state === "leader");
const forEver = () => new Promise(() => {});

/**
 * Uses each feature of the store once through the client `graft`. The first client to do so holds the lock `queue`, and
 * the second waits for that lock.
 */
async function useEverything(graft, name) {
  await graft.kv.put(`${name}/配置`, Uint8Array.of(0, 255, 10));
  await graft.kv.put(`${name}/ttl`, "a day", { ttlMs: DAY_MS });
  await graft.kv.put(`${name}/ephemeral`, name, { ephemeral: true });
  await graft.kv.transact({
    write: [
      { put: `${name}/a`, value: "1" },
      { put: `${name}/b`, value: "" },
    ],
  });
  await graft.kv.delete(`${name}/a`);
  await graft.kv.put(`${name}/expired`, "", { ttlMs: 1 });
  await until(async () => (await graft.kv.get(`${name}/expired`)) === null);
  await graft.once(name, () => undefined, { keepMs: DAY_MS });
  await new Promise((held) => graft.locks.request(`semaphore/${name}`, { limit: 2 }, () => held() ?? forEver()));
  await new Promise((held) => graft.election(name).run(() => held() ?? forEver(), { value: `${name}:80` }));
  void graft.locks.request("queue", forEver);
  await graft.machine().commands.add({ item: name, n: 2 });
  await assert.rejects(graft.machine().commands.add({ item: name, n: -1 }));
}

// The writes of the client `early` come before the snapshot. Watch first, because the store keeps a history of changes
// only from the first watch on.
await firstOf(early.kv.watch());
await useEverything(early, "early");
await early.limits.set({ watchers: 77 });
const inSnapshot = await exchange(/\.propose/, () => early.machine().commands.add({ item: "tea", n: 5 }));
for (let round = 0; round < 3; round++)
  await Promise.all(Array.from({ length: 100 }, (_, i) => late.kv.put(`key/${i % 10}`, `${round}.${i}`)));
for (const node of nodes) await until(async () => (await node.report()).snapshotIndex > 0);

// The writes of the client `late` come after the snapshot and stay in the log, so a watch can resume from this cursor.
const { cursor } = await firstOf(late.kv.watch({ prefix: "late/" }));
await useEverything(late, "late");
await late.limits.set({ holders: 88 });
const closed = await release.connect(access);
await closed.kv.put("late/closed", "", { ephemeral: true });
await closed.close();

// Transfer leadership, to record a vote in which the old leader gives up its leader lease.
const successor = nodes.find((node) => node !== leader());
await leader().transferLeadership(successor.id);
await until(() => leader() === successor);

/** Sends an operator's request to the leader, and returns it with the reply as text. */
async function operate(verb, request) {
  const reply = "graft-operator.fixture.fixtures";
  const subject = `graft.fixture.operator.${verb}.${successor.id}`;
  const answer = await tap.request(subject, request, { reply, noMux: true, timeout: 10_000 });
  return { request, response: answer.string() };
}
const traceRequest = JSON.stringify({ observer: "fixture", sentAtMs: 12.5, storeOf: successor.id, prefix: "early/" });
await operate("trace", traceRequest);
// This must be the last command of the client `late`, because a session keeps only the result of its last command.
const inLog = await exchange(/\.propose/, () => late.machine().commands.add({ item: "tea", n: 1 }));
const operator = { trace: await operate("trace", traceRequest), status: await operate("status", "") };
operator.members = {
  request: "",
  response: (await tap.request("graft.fixture.members", "", { timeout: 10_000 })).string(),
};

const results = {};
const reads = {};
const read = async (name, call) => {
  reads[name] = await exchange(/\.read/, async () => {
    results[name] = await call();
  });
};
await read("get", () => late.kv.get("early/配置"));
await read("locks", () => late.locks.query());
await read("limits", () => late.limits.get());
await read("machine", () => late.machine().queries.all());
await read("watch", () => firstOf(late.kv.watch({ prefix: "late/", after: cursor })));
await read("election", () => firstOf(late.election("early").observe()));
const entries = (await late.kv.list()).items.map(({ key, revision, value }) => `${key} ${revision} ${hexOf(value)}`);
const changes = results.watch.changes.map(({ key, revision, type, cause }) => `${key} ${revision} ${cause ?? type}`);

const { clusterId, voters } = await successor.report();
copyZipped(await successor.dumpRecording(join(data, "recording.graft")), join(target, "recording.graft"));
// Stop the nodes without closing the clients, so that the clients' leases remain in the data folders.
for (const node of [...nodes.filter((node) => node !== successor), successor]) await node.close();
for (const id of IDS) copyFolder(join(data, id), join(target, id));

// Take the backup only after the folders are copied, because a backup makes a node write a new snapshot. The backup
// also holds a key that is about to expire.
const restarted = await Promise.all(IDS.map((id) => start(id)));
const file = join(data, "fixture.backup");
await late.kv.put("soon", "", { ttlMs: 1_500 });
assert.equal((await release.backup(file, access)).keys, entries.length + 1);
await Promise.all(restarted.map((node) => node.close()));
copyZipped(file, join(target, "fixture.backup"));
await release.restore(file, { dataDir: join(data, "restored"), maxTtlMs: 0 });
copyFolder(join(data, "restored"), join(target, "restored"));

// Let a node join the restored cluster, to record a snapshot transfer: a restored cluster has no old log to send.
await start("restored", { cluster: { name: "fixture" } });
await start("joined", { cluster: { name: "fixture" }, join: true });
await tap.flush();

const { locks, machine } = results;
const manifest = {
  clusterId,
  voters,
  entries,
  locks,
  machine,
  cursor,
  changes,
  commands: { inSnapshot, inLog },
  reads,
  operator,
  frames: sampleOfFrames(traffic),
  events: sampleOfEvents(),
  applied: traffic.find(({ subject }) => /^graft\.fixture\..*applied/.test(subject)).hex,
};
writeFileSync(join(target, "manifest.json"), `${JSON.stringify(manifest, null, 2)}\n`);
rmSync(data, { recursive: true });
process.exit(0);

function sampleOfEvents() {
  const events = sample(traffic, /^graft\.fixture\.events\./, (bytes) => {
    const { type, testimony } = JSON.parse(bytes);
    return `${type} ${testimony?.type}`;
  });
  return events.map((hex) => Buffer.from(hex, "hex").toString());
}
