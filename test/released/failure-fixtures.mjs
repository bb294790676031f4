/**
 * The part of `write-fixtures.mjs` that makes a cluster of the release fail, for the formats that a healthy
 * cluster never writes.
 */
import { closeSync, cpSync, openSync, writeFileSync, writeSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { copyFolder, copyZipped, hexOf, until } from "./capture.mjs";

/** A node keeps 4,096 entries before its snapshot for a follower that lags. */
const ENTRIES_BEYOND_TRAILING = 4_200;

async function expectRefusal(promise, code) {
  const error = await promise.then(
    () => null,
    (reason) => reason,
  );
  if (error?.code !== code) throw new Error(`expected ${code}`, { cause: error });
}

/** Returns the nodes with their leader first. */
async function leaderFirst(nodes) {
  await until(() => nodes.some(({ state }) => state === "leader"));
  return nodes.toSorted((one, other) => (other.state === "leader") - (one.state === "leader"));
}

/**
 * Stops one of three nodes, and lets another ask to leave. Returns that node's request and the leader's refusal, in
 * hex. All nodes are closed afterwards.
 */
export async function refusedDeparture(nodes, { tap, traffic }) {
  const [leader, leaving, stopped] = await leaderFirst(nodes);
  await stopped.close();
  const before = traffic.length;
  await expectRefusal(leaving.close({ leave: true, timeoutMs: 60_000 }), "TOO_FEW_VOTERS");
  await tap.flush();
  // These two are the longest announcements of their senders, because only they have the fields of a departure.
  const longestOf = ({ id }) =>
    traffic
      .slice(before)
      .filter(({ subject }) => subject === `graft.fixture.form.${id}`)
      .reduce((longest, { hex }) => (hex.length > longest.length ? hex : longest), "");
  const departure = { member: leaving.id, leader: leader.id, request: longestOf(leaving), refusal: longestOf(leader) };
  await Promise.all([leaving.close(), leader.close()]);
  return departure;
}

/** Starts a node on a copy of `folder` while a restored cluster runs, and saves the folder with its verdict. */
export async function saveVerdict({ start, folder, code, target }) {
  const dataDir = join(dirname(folder), "copies", basename(folder));
  cpSync(folder, dataDir, { recursive: true });
  const stopped = start(dataDir).then((node) => new Promise((_, reject) => node.once("error", reject)));
  await expectRefusal(stopped, code);
  copyFolder(dataDir, target);
}

/**
 * Records a leader that steps down because of its damaged snapshot: its only running follower needs that snapshot, so
 * the leader cannot commit the entry that a new snapshot requires.
 */
export async function recordUnusableSnapshot({ release, servers, data, target }) {
  const start = (id) =>
    release.startNode({
      cluster: { name: "damaged", size: 3 },
      nats: { servers },
      id,
      dataDir: join(data, "damaged", id),
      snapshotEvery: ENTRIES_BEYOND_TRAILING,
      // The leader must outlast the moment in which neither follower runs.
      timing: { electionTimeoutMinMs: 3_000, electionTimeoutMaxMs: 4_000 },
      record: { bytes: 2 ** 16 },
    });
  const [leader, follower, lagging] = await leaderFirst(await Promise.all(["a", "b", "c"].map(start)));
  await lagging.close();
  const { kv } = await release.connect({ servers, cluster: "damaged" });
  // The last write must be the one that causes the snapshot.
  while ((await leader.report()).commitIndex < ENTRIES_BEYOND_TRAILING) await kv.put("key", "");
  await until(async () => (await leader.report()).snapshotIndex > 0);

  const snapshot = openSync(join(data, "damaged", leader.id, "snapshot.dat"), "r+");
  writeSync(snapshot, "damage", 0);
  closeSync(snapshot);
  await follower.close();
  const restarted = await start(lagging.id);
  await until(() => leader.state !== "leader");
  copyZipped(await leader.dumpRecording(join(data, "unusable-snapshot.graft")), target);
  await Promise.all([leader.close(), restarted.close()]);
}

/**
 * Returns two statuses of a node whose cluster does not form. In the first, one of its peers only joins and the other
 * has a cluster key. In the second, it has heard the question of a member that restarts. The nodes go on waiting.
 */
export async function statusesWhileWaiting({ release, servers, data }, { tap, traffic }) {
  const start = (id, more) =>
    release.startNode({ cluster: { name: "fixture", size: 3 }, nats: { servers }, dataDir: join(data, id), ...more });
  const question = traffic.find(({ subject, hex }) => subject.includes(".form.") && hex.includes(hexOf("restarting")));
  const clusterKeyFile = join(data, "cluster.keys");
  writeFileSync(clusterKeyFile, "ab".repeat(32), { mode: 0o600 });
  void start("waiting", { id: "waiting" });
  void start("joining", { id: "joining", cluster: { name: "fixture" }, join: true });
  void start("keyed", { id: "keyed", clusterKeyFile });

  async function statusOnce(isWanted) {
    const asOperator = { reply: "graft-operator.fixture.waits", noMux: true, timeout: 10_000 };
    let status = null;
    await until(async () => {
      const reply = await tap.request("graft.fixture.operator.status.waiting", "", asOperator).catch(() => null);
      status = reply?.string() ?? null;
      return status !== null && isWanted(JSON.parse(status).waitingFor ?? {});
    });
    return status;
  }

  const members = await statusOnce(({ joining, keyMismatch }) => joining && keyMismatch);
  const repeating = setInterval(() => tap.publish(question.subject, Buffer.from(question.hex, "hex")), 100);
  const proposer = await statusOnce(({ reason }) => reason);
  clearInterval(repeating);
  return { members, proposer };
}
