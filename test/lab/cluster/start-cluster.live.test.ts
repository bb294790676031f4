/** The effect of each option of `startCluster` that needs no nats-server, and of the ways to end a cluster. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type ClusterEvent, type ClusterOptions, startCluster, verify } from "../../../src/index.ts";
import { startBroker } from "../../../src/lab/broker/server.ts";
import { freePort } from "../../support/free-port.ts";
import { CALM, ownTemporaryFolder, STEADY, settledLeader, testFolder } from "../../support/live-cluster.ts";
import { PATIENT } from "./shared-cluster.ts";

const SABOTEUR = new URL("../../lib/operations/diagnostics/leader-change/machines/saboteur.mjs", import.meta.url);

async function start(options: ClusterOptions) {
  const events: ClusterEvent[] = [];
  const onEvent = (event: ClusterEvent): void => void events.push(event);
  const cluster = await startCluster({ size: 1, timing: CALM, logLevel: "silent", onEvent, ...options });
  onTestFinished(() => cluster.close());
  return { cluster, events, leader: cluster.node(await cluster.waitForLeader(PATIENT)) };
}

test("a cluster runs with the given name, port, leaseMs and featureLevel, and close() keeps its dataDir", async () => {
  const dataDir = await testFolder();
  const port = await freePort();
  const lines: string[] = [];
  const log = { logLevel: "info", onLog: (line: string) => lines.push(line) } as const;
  const given = { leaseMs: 4321, featureLevel: 4 };
  const { cluster, events, leader } = await start({ name: "zy", port, dataDir, ...given, ...log });
  const nats = `nats://127.0.0.1:${port}`;
  expect(events).toContainEqual({ type: "clusterStarted", size: 1, name: "zy", nats });
  await expect.poll(() => leader.report()).toMatchObject({ clusterName: "zy", ...given });
  await expect(leader.dumpRecording()).rejects.toMatchObject({ code: "NOT_RECORDING" });
  await leader.put("kept", "1");
  await cluster.close();
  expect([leader.running, events.at(-1)]).toEqual([false, { type: "clusterStopped" }]);
  expect(lines.map((line) => JSON.parse(line))).toContainEqual(expect.objectContaining({ node: "n1" }));
  expect(await verify(join(dataDir, "n1"))).toMatchObject({ cluster: "zy" });

  const again = await start({ name: "zy", port, dataDir, size: undefined });
  expect([again.cluster.nodeIds, (await again.leader.get("kept"))?.string()]).toEqual([["n1"], "1"]);
});

test("a cluster uses the given NATS server, and closes after drainMs although its work never returns", async () => {
  const temporary = await ownTemporaryFolder();
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const { cluster, leader } = await start({ nats: [broker.url], drainMs: 20 });
  const graft = await cluster.connect();
  expect([broker.stats().connections, readdirSync(temporary).length]).toEqual([2, 1]);
  await expect(cluster.broker.restart()).rejects.toMatchObject({ code: "INVALID_OPTION" });
  await new Promise<void>((started) => void leader.lead(() => new Promise(() => started())));
  const beganMs = performance.now();
  await cluster[Symbol.asyncDispose]();
  // The default of drainMs is 10 s.
  expect(performance.now() - beganMs).toBeLessThan(9000);
  expect([leader.running, readdirSync(temporary)]).toEqual([false, []]);
  await expect(graft.kv.get("a")).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
  await expect(cluster.waitForLeader()).rejects.toMatchObject({ code: "CLUSTER_STOPPED" });
});

test("leadership returns to the highest of priorities, and a node behind keepEntries receives a snapshot", async () => {
  const options = { size: 3, timing: STEADY, priorities: { n3: 5 }, snapshotEvery: 100, keepEntries: 0 };
  const { cluster } = await start(options);
  const leader = cluster.node("n3");
  if ((await settledLeader(cluster)) === "n3") await leader.transferLeadership("n2");
  await leader.lead(() => undefined);
  await cluster.node("n1").crash();
  const { kv } = await cluster.connect();
  await Promise.all(Array.from({ length: 300 }, (_, at) => kv.put("count", String(at))));
  await expect.poll(async () => (await leader.report()).snapshotIndex).toBeGreaterThan(99);
  await cluster.heal();
  await cluster.waitForSync(PATIENT);
  expect(cluster.timeline()).toContain("n1 installed the leader's snapshot up to index");
});

test("a worker that its stateMachine ends is restarted as often as `restart` allows, and then given up", async () => {
  const restart = { max: 1, withinMs: 600_000 };
  const { cluster, events, leader } = await start({ stateMachine: SABOTEUR, restart });
  const typesOf = (...types: string[]) => events.filter(({ type }) => types.includes(type));
  const query = Buffer.from("n1 exit");
  for (const starts of [1, 2]) {
    await expect.poll(() => typesOf("nodeStarted")).toHaveLength(starts);
    await cluster.waitForSync(PATIENT);
    await leader.ask({ type: "read", consistency: "stale", query }).catch(() => undefined);
  }
  await expect.poll(() => typesOf("nodeGivenUp")).toMatchObject([{ error: { code: "RESTARTS_EXHAUSTED" } }]);
  expect(typesOf("nodeStopped")).toMatchObject(Array(2).fill({ node: "n1", error: { values: { exitCode: 7 } } }));
  expect(leader.running).toBe(false);
});

test("a node that is silent for hungAfterMs is reported as hung until it answers, and kill() ends it", async () => {
  const { cluster, events, leader } = await start({ hungAfterMs: 100 });
  await leader.pause({ force: true });
  await expect.poll(() => cluster.hungNodes).toEqual(["n1"]);
  // The default of hungAfterMs is 2 s.
  const hung = events.findLast((event) => event.type === "nodeHung");
  expect(hung).toSatisfy(({ silentMs }) => silentMs >= 100 && silentMs < 2000);
  await leader.resume();
  await expect.poll(() => cluster.hungNodes).toEqual([]);
  expect(events).toContainEqual(expect.objectContaining({ type: "nodeAnswers", node: "n1" }));
  cluster.kill();
  await expect.poll(() => leader.running).toBe(false);
});
