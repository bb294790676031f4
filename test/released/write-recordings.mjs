/**
 * Writes recordings of a release under write load, while its disks and links are slow. Each
 * holds all steps of one node.
 *
 *     node test/released/write-recordings.mjs DIST_OF_THE_RELEASE test/released/fixtures/COMMIT [NAME...]
 *
 * Names select some of the situations. Run it once for each release. Never write the fixtures of a
 * release again with later code.
 */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { copyZipped } from "./capture.mjs";

const [dist, target, ...names] = process.argv.slice(2);
const release = await import(pathToFileURL(resolve(dist, "index.js")));
const scratch = mkdtempSync(join(tmpdir(), "graft-fixtures-"));
mkdirSync(target, { recursive: true });

/**
 * Runs `situation` on a new cluster, and saves recordings of some nodes. `situation` may return those nodes as `{ role:
 * id }`. By default they are the first leader and one of its followers.
 */
async function record(name, options, situation) {
  if (names.length > 0 && !names.includes(name)) return;
  const cluster = await release.startCluster({ size: 3, record: { bytes: 16 * 2 ** 20 }, ...options });
  const { kv } = await cluster.connect({ callTimeoutMs: 60_000 });
  const write = (count, bytes) =>
    Promise.all(Array.from({ length: count }, (_, at) => kv.put(`key/${at % 20}`, new Uint8Array(bytes))));
  await write(1, 1);
  const leader = await cluster.waitForLeader();
  const follower = cluster.nodeIds.find((id) => id !== leader);
  const chosen = await situation({ cluster, leader, follower, kv, write });
  for (const [role, id] of Object.entries(chosen ?? { leader, follower })) {
    const file = `${name}-${role}.graft`;
    copyZipped(await cluster.node(id).dumpRecording(join(scratch, file)), join(target, file));
  }
  await cluster.close();
}

await record("load", { snapshotEvery: 500 }, async ({ cluster, leader, follower, kv, write }) => {
  await write(1000, 256);
  await cluster.links(leader, null).delay(10, 30);
  await Promise.all([write(200, 65_536), kv.get("key/0")]);
  await cluster.heal();
  await cluster.link(leader, follower).drop(0.3);
  for (let round = 0; round < 20; round++) await write(10, 4096);
  await cluster.node(follower).isolate();
  await write(1000, 1024);
  await cluster.heal();
  await pause(1500);
});

await record("slow-disk", {}, async ({ cluster, leader, follower, write }) => {
  const slowDown = async (ids, ms, rounds) => {
    for (const id of ids) await cluster.node(id).disk("slow", { ms, force: true });
    for (let round = 0; round < rounds; round++) await write(10, 1024);
    await pause(2 * ms);
    await cluster.heal();
  };
  await slowDown(cluster.nodeIds, 30, 15);
  await slowDown([follower], 400, 10);
  await slowDown([leader], 400, 10);
  // The leader steps down, because its disk takes longer than an election timeout.
  await slowDown([leader], 2500, 5);
  // Now slow down the disks of all nodes, so that candidates and voters wait for their disks too.
  for (const id of cluster.nodeIds) await cluster.node(id).disk("slow", { ms: 1500, force: true });
  await Promise.all([write(5, 1024), pause(6000).then(() => cluster.heal())]);
});

await record("priorities", { priorities: { n3: 5 } }, async ({ cluster, write }) => {
  const preferredLeads = async () => {
    while ((await cluster.waitForLeader()) !== "n3") await write(5, 256).then(() => pause(100));
  };
  await preferredLeads();
  await cluster.node("n3").pause(2500);
  await write(5, 256);
  await preferredLeads();
});

await record("lost-transfer", { size: 5, priorities: { n1: 10, n2: 5 } }, async ({ cluster }) => {
  for (const id of ["n3", "n4", "n5"]) await cluster.links("n1", id).cut({ forMs: null });
  await pause(12_000);
  return { preferred: "n1" };
});

rmSync(scratch, { recursive: true });
