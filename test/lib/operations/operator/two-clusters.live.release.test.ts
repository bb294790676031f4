/** The operator's tools beside a stray cluster that has the same name and the same node ids. */
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { statusLines } from "../../../../src/cli/terminal/status-lines.ts";
import { startBroker } from "../../../../src/lab/broker/server.ts";
import { startCluster } from "../../../../src/lab/cluster/cluster.ts";
import { connectMembers } from "../../../../src/lib/client/session/connect.ts";
import { backup } from "../../../../src/lib/operations/backup/backup.ts";
import { connectOperator } from "../../../../src/lib/operations/manage/operator.ts";
import { clusterStatus } from "../../../../src/lib/operations/operator/status.ts";
import { STEADY, settledLeader, testFolder } from "../../../support/live-cluster.ts";

/** A call that is refused waits this long for the stray to go away. */
const REFUSED = { callTimeoutMs: 2000 };

async function start(dataDir, servers) {
  const cluster = await startCluster({ name: "app", size: 3, dataDir, nats: servers && { servers }, timing: STEADY });
  onTestFinished(() => cluster.close());
  await settledLeader(cluster);
  return cluster;
}

async function clientsOf(options) {
  const members = await connectMembers({ ...options, name: "admin" });
  const operator = await connectOperator(options);
  onTestFinished(() => Promise.all([members.close(), operator.close()]));
  return { members: members.client, operator };
}

const codeOf = (call) => call.then(String, ({ code }) => code);

test("the operator's tools stay with their cluster or the named one, and refuse to guess", async () => {
  const folder = await testFolder();
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const target = { cluster: "app", servers: [broker.url] };
  await (await start(join(folder, "stray"))).close();
  const own = await start(join(folder, "own"), broker.url);
  const { clusterId } = await clusterStatus(target);
  const pinned = await clientsOf(target);
  await Promise.all([pinned.members.list(), pinned.operator.namespaces()]);
  await start(join(folder, "stray"), broker.url);
  const leadersWithRivals = async () =>
    (await clusterStatus(target)).nodes.filter(({ role, detail }) => role === "leader" && detail?.rivalId).length;
  await expect.poll(leadersWithRivals).toBe(2);

  const fresh = await clientsOf({ ...target, ...REFUSED });
  const guesses = [
    fresh.members.remove("n2"),
    fresh.operator.createNamespace("guess"),
    backup(join(folder, "guess.backup"), { ...target, ...REFUSED }),
  ];
  expect(await Promise.all(guesses.map(codeOf))).toEqual(guesses.map(() => "AMBIGUOUS_CLUSTER"));

  const status = await clusterStatus({ ...target, clusterId });
  expect(status.clusterId).toBe(clusterId);
  const serverLine = `    n2 is connected to NATS at ${new URL(broker.url).host}`;
  expect(statusLines(status, "en").filter((line) => line === serverLine)).toHaveLength(2);

  const strayId = status.otherClusters[0].clusterId;
  const stray = await clientsOf({ ...target, clusterId: strayId });
  await pinned.operator.createNamespace("shop");
  const namespacesOf = async ({ operator }) => (await operator.namespaces()).map(({ name }) => name);
  expect([await namespacesOf(pinned), await namespacesOf(stray)]).toEqual([["default", "shop"], ["default"]]);
  const termOf = async ({ members }) => (await members.list()).term;
  const ownTerm = await termOf(pinned);
  const strayTerm = await termOf(stray);
  await stray.members.lead();
  await expect.poll(() => termOf(stray)).toBeGreaterThan(strayTerm);
  expect(await termOf(pinned)).toBe(ownTerm);
  for (const id of [clusterId, strayId])
    expect(await backup(join(folder, `${id}.backup`), { ...target, clusterId: id })).toMatchObject({ clusterId: id });

  await own.close();
  const options = { ...target, ...REFUSED, clusterId };
  const named = await clientsOf(options);
  const calls = [
    named.members.remove("n2"),
    named.operator.createNamespace("late"),
    backup(join(folder, "late.backup"), options),
    clusterStatus(options),
  ];
  expect(await Promise.all(calls.map(codeOf))).toEqual(calls.map(() => "WRONG_CLUSTER"));
  expect(await namespacesOf(stray)).toEqual(["default"]);
}, 120_000);
