/**
 * Writes the fixtures of a release: the data folders of a three-node cluster with namespaces, shared locks and
 * counters, a backup, a restored folder, a recording, the removal of a member, a sample of its NATS messages, a record
 * of used keys, the failures of `failure-fixtures.mjs`, the typed state machine of `machine-fixtures.mjs`, and the
 * shards of `job-fixtures.mjs`.
 *
 *     node test/released/write-fixtures.mjs DIST_OF_THE_RELEASE test/released/fixtures/VERSION
 *
 * Run it once for each release. Never write the fixtures of a release again with later code.
 */
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { copyFolder, copyZipped, firstOf, hexOf, sampleOfEvents, sampleOfFrames, startTap, until } from "./capture.mjs";
import { recordUnusableSnapshot, refusedDeparture, saveVerdict, statusesWhileWaiting } from "./failure-fixtures.mjs";
import { writeShardCounts } from "./job-fixtures.mjs";
import { writeMachineFixtures } from "./machine-fixtures.mjs";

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

const options = { cluster: { name: "fixture", size: 3 }, nats: { servers }, snapshotEvery: 300, record: true };
const start = (id, more) => release.startNode({ ...options, id, dataDir: join(data, id), ...more });
const nodes = await Promise.all(IDS.map((id) => start(id)));
const access = { servers, cluster: "fixture", callTimeoutMs: 30_000 };
const operator = await release.connectOperator(access);
const connect = (namespace, name) => release.connect({ ...access, namespace, name, ttlMs: 600_000 });

/**
 * Uses each feature of the store once through a new client. Returns the request and the response of the client's last
 * command, whose result its session keeps.
 */
async function useEverything(namespace, name) {
  const graft = await connect(namespace, name);
  const { kv, locks } = graft;
  await kv.put(`${name}/配置`, namespace);
  await kv.compareAndSet(`${name}/ttl`, { type: "absent" }, "a day", { ttlMs: DAY_MS });
  await kv.put(`${name}/ephemeral`, name, { ephemeral: true });
  // The updates and the second increment are logged with a lifetime rule.
  for (const key of ["ttl", "ephemeral"]) await kv.update(`${name}/${key}`, () => "updated");
  await kv.increment(`${name}/hits`);
  await kv.increment(`${name}/hits`, 1, { ttlMs: DAY_MS });
  await Promise.all([1, 2].map((n) => kv.put(`${name}/swept/${n}`, "")));
  await kv.deletePrefix(`${name}/swept/`);
  await kv.put(`${name}/expired`, "", { ttlMs: 1 });
  await until(async () => (await kv.get(`${name}/expired`)) === null);
  await graft.once(name, () => undefined, { keepMs: DAY_MS });
  await locks.acquire("document", { mode: "shared" });
  await locks.acquire("pool", { limit: name === "early" ? 3 : 2 });
  // The client `early` gets both locks. The client `late` comes second, and has to wait for the lock `account`.
  void locks.acquire(["account", `account/${name}`]);
  await locks.query();

  const evicted = await connect(namespace, `evicted-${name}`);
  await evicted.locks.acquire(`evicted/${name}`);
  await operator.evict((await operator.clients({ namespace, client: `evicted-${name}` }))[0]);
  return exchange(/\.propose/, () => kv.increment("counter", 7));
}

/** Deletes one namespace, and leaves another half deleted: its deletion waits for a client's lease to end. */
async function deleteNamespaces(name) {
  for (const [namespace, ephemeral] of Object.entries({ [`gone-${name}`]: false, [`going-${name}`]: true })) {
    await operator.createNamespace(namespace);
    await (await connect(namespace, name)).kv.put("key", "", { ephemeral });
    const stop = new AbortController();
    const onProgress = () => ephemeral && stop.abort();
    await operator.deleteNamespace(namespace, { signal: stop.signal, onProgress }).catch((error) => {
      if (!stop.signal.aborted) throw error;
    });
  }
}

// The writes of the clients named `early` come before the snapshot. Each namespace is watched first, because the store
// keeps a history of changes only from the first watch on.
await operator.createNamespace("shop", { storeBytes: 2 ** 27 });
const readers = { default: await connect("default", "reader"), shop: await connect("shop", "reader") };
const namespaces = {};
for (const [namespace, { kv }] of Object.entries(readers)) {
  await firstOf(kv.watch());
  namespaces[namespace] = { commands: { inSnapshot: await useEverything(namespace, "early") } };
}
await deleteNamespaces("early");
await Promise.all(Array.from({ length: 300 }, (_, n) => readers.shop.kv.put(`key/${n % 3}`, String(n))));
for (const node of nodes) await until(async () => (await node.report()).snapshotIndex > 0);

const leader = nodes.find((node) => node.state === "leader");
const asOperator = { reply: "graft-operator.fixture.fixtures", noMux: true, timeout: 10_000 };
const ask = async (verb, request) =>
  (await tap.request(`graft.fixture.operator.${verb}.${leader.id}`, request, asOperator)).string();
// A node traces from the first request on, so the second one gets the steps of the write between them.
const traceRequest = JSON.stringify({ observer: "fixture", sentAtMs: 12.5, storeOf: leader.id, prefix: "early/" });
await ask("trace", traceRequest);

// The remaining writes come after the snapshot, so they are stored only in the log. A restarted node replays them, and
// a watch can therefore resume from the cursors that are saved below.
await operator.setLimits("shop", { sessions: 77 });
const trace = await ask("trace", traceRequest);
await deleteNamespaces("late");
for (const [namespace, { kv, locks }] of Object.entries(readers)) {
  const { cursor } = await firstOf(kv.watch({ prefix: "late/" }));
  namespaces[namespace].commands.inLog = await useEverything(namespace, "late");
  const { changes } = await firstOf(kv.watch({ prefix: "late/", after: cursor }));
  Object.assign(namespaces[namespace], {
    cursor,
    changes: changes.map(({ key, revision, type, cause }) => `${key} ${revision} ${cause ?? type}`),
    entries: (await kv.list()).items.map(({ key, revision, value }) => `${key} ${revision} ${hexOf(value)}`),
    locks: await locks.query(),
    reads: {
      get: await exchange(/\.read/, () => kv.get("early/配置")),
      count: await exchange(/\.read/, () => kv.count({ prefix: "late/" })),
      list: await exchange(/\.read/, () => kv.list({ prefix: "late/" })),
      locks: await exchange(/\.read/, () => locks.query()),
    },
  });
}

const listed = (await operator.namespaces()).map(({ name, id, isDeleting, keys, bytes, leases, limits }) => ({
  name,
  id,
  isDeleting,
  keys,
  bytes,
  leases,
  limits,
}));
const clients = (await operator.clients()).map(({ namespace, client, leaseId, isEvicted }) => ({
  namespace,
  client,
  leaseId,
  isEvicted,
}));
const status = await ask("status", "");
const addressed = { to: leader.id, ...(await exchange(/\.operator\.manage\./, () => operator.namespaces())) };
const { clusterId, voters } = await leader.report();
// The nodes publish the digests of their state once the log stands still.
await until(() => sampleOfEvents(traffic).some((text) => JSON.parse(text).type === "digests"));
copyZipped(await leader.dumpRecording(join(data, "recording.graft")), join(target, "recording.graft"));
// Stop the nodes without closing the clients, so that the clients' leases remain in the data folders.
for (const node of [...nodes.filter((node) => node !== leader), leader]) await node.close();
for (const id of IDS) copyFolder(join(data, id), join(target, id));

// Take the backup only after the folders are copied, because a backup makes a node write a new snapshot.
const restarted = await Promise.all(IDS.map((id) => start(id)));
const file = join(data, "fixture.backup");
await release.backup(file, access);
const departure = await refusedDeparture(restarted, { tap, traffic });
copyZipped(file, join(target, "fixture.backup"));
await release.restore(file, { dataDir: join(data, "restored"), maxTtlMs: 0 });
copyFolder(join(data, "restored"), join(target, "restored"));

// Let a node join the restored cluster, to record a snapshot transfer: a restored cluster has no old log to send.
const restored = await start("restored", { cluster: { name: "fixture" } });
const joined = await start("joined", { cluster: { name: "fixture" }, join: true });

// Remove a voter. The leader first logs its configuration again to check the remaining voters, so the fixtures get that
// entry in the log and in the recording.
joined.on("error", () => undefined);
const { client: members } = await release.connectMembers(access);
await members.remove("joined");
await tap.flush();
const isRemoval = ({ subject, hex }) => subject.endsWith(".members") && hex.includes(hexOf('"remove"'));
const removal = traffic.findLast(isRemoval).hex;
copyZipped(await restored.dumpRecording(join(data, "removal.graft")), join(target, "removal.graft"));

// While the restored cluster runs, an old member and a second restore of the backup each get a verdict.
await release.restore(file, { dataDir: join(data, "second"), maxTtlMs: 0 });
for (const [name, code] of Object.entries({ a: "CLUSTER_SUPERSEDED", second: "OLD_CLUSTER_RUNNING" }))
  await saveVerdict({
    start: (dataDir) => release.startNode({ cluster: { name: "fixture" }, nats: { servers }, dataDir }),
    folder: join(data, name),
    code,
    target: join(target, "verdicts", name),
  });
await restored.close();
copyFolder(join(data, "restored"), join(target, "after-removal/restored"));

const frames = sampleOfFrames(traffic);
const events = sampleOfEvents(traffic);
const applied = traffic.find(({ subject }) => /^graft\.fixture\.from\.\w+\.applied$/.test(subject)).hex;
await recordUnusableSnapshot({ release, servers, data, target: join(target, "unusable-snapshot.graft") });
const waits = await statusesWhileWaiting({ release, servers, data }, { tap, traffic });
const manifest = {
  clusterId,
  voters,
  namespaces,
  listed,
  clients,
  status,
  trace,
  waits,
  addressed,
  removal,
  departure,
  frames,
  events,
  applied,
};
writeFileSync(join(target, "manifest.json"), `${JSON.stringify(manifest, null, 2)}\n`);

await writeMachineFixtures({ release, data, target: join(target, "typed") });
await writeShardCounts({ release, target: join(target, "job-records-with-counts.json") });

// The second configuration revokes the key of `batch`.
const natsConfig = [resolve(dist, "graft.js"), "nats-config", "--keys", join(data, "keys"), "--read-write"];
for (const users of ["shop,batch", "shop"]) execFileSync(process.execPath, [...natsConfig, users]);
copyFileSync(join(data, "keys/graft-keys.txt"), join(target, "graft-keys.txt"));
rmSync(data, { recursive: true });
process.exit(0);
