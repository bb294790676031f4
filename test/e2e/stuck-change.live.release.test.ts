/** A node dies just after the leader has checked a removal, so the cluster cannot leave joint consensus. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { connect as connectNats } from "nats";
import { expect, onTestFinished, test } from "vitest";
import { clusterStatus, connect, type RaftNode, type RaftNodeOptions, rescue, startNode } from "../../src/index.ts";
import { startBroker } from "../../src/lab/broker/server.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";

const CLUSTER = "stuck";

const votersOf = async (node: RaftNode): Promise<string[][]> => {
  const { voters, outgoing } = await node.report();
  return [voters, outgoing].map((members) => members.map(({ id }) => id));
};

/** Starts n1, n2 and n3, and lets n1 begin to remove n2. The removal needs n3, which stops before it acknowledges. */
async function stuckChange() {
  const broker = await startBroker({ port: 0 });
  onTestFinished(() => broker.close());
  const servers = broker.url;
  const folder = await testFolder();
  const dataDirOf = (id: string): string => join(folder, id);
  async function start(id: string, more: Partial<RaftNodeOptions> = {}): Promise<RaftNode> {
    const options = { cluster: { name: CLUSTER, size: 3 }, nats: { servers }, timing: STEADY, ...more };
    const node = await startNode({ dataDir: dataDirOf(id), thread: "same", logLevel: "silent", ...options });
    onTestFinished(() => node.close());
    return node;
  }

  const connection = await connectNats({ servers });
  onTestFinished(() => connection.close());
  const [n1, n2, n3] = await Promise.all([
    start("n1", { priority: 1 }),
    start("n2"),
    start("n3", { nats: { connection } }),
  ]);
  await n1.lead(() => undefined);
  const graft = await connect({ cluster: CLUSTER, servers, callTimeoutMs: 30_000 });
  onTestFinished(() => graft.close());
  const { kv } = graft;
  await kv.put("before", "kept");

  // n3 passes the leader's check, and falls silent once it has the joint configuration.
  const publish = connection.publish.bind(connection);
  connection.publish = (subject, data, ...rest) => {
    if (!subject.startsWith(`graft.${CLUSTER}.from.`)) return publish(subject, data, ...rest);
    const copy = Buffer.from(data);
    n3.report().then(
      ({ outgoing }) => outgoing.length === 0 && publish(subject, copy, ...rest),
      () => undefined,
    );
  };
  n1.changeMembers({ type: "remove", id: "n2" }).catch(() => undefined);
  await expect.poll(async () => (await n3.report()).outgoing).toHaveLength(3);
  await n3.close();
  // n2 stops by itself if its removal completes.
  n2.on("error", () => undefined);

  const status = () => clusterStatus({ cluster: CLUSTER, servers });
  await expect.poll(status).toMatchObject({ missingQuorum: { isChangeStuck: true, down: ["n3"] } });
  return { n1, n2, kv, start, dataDirOf, status };
}

test("a membership change that is stuck because a node is down completes when that node returns", async () => {
  const { n1, kv, start } = await stuckChange();
  await start("n3");
  await kv.put("after", "written");
  await expect.poll(() => votersOf(n1)).toEqual([["n1", "n3"], []]);
});

test("rescue() recovers the cluster and its data when a change is stuck on a node that has lost its folder", async () => {
  const { n1, n2, kv, start, dataDirOf, status } = await stuckChange();
  const joining = { cluster: { name: CLUSTER }, join: true };
  await rm(dataDirOf("n3"), { recursive: true });
  const giveUp = new AbortController();
  const waiting = start("n3", { ...joining, signal: giveUp.signal }).catch(() => undefined);
  await expect.poll(status).toMatchObject({ missingQuorum: { isChangeStuck: true, down: [], dataLost: ["n3"] } });
  giveUp.abort();
  await Promise.all([waiting, n1.close(), n2.close()]);

  for (const id of ["n2", "n3"]) await rm(dataDirOf(id), { recursive: true });
  await rescue(dataDirOf("n1"), { confirm: true });
  const rescued = await start("n1", joining);
  for (const id of ["n2", "n3"]) await start(id, joining);
  await kv.put("after", "written");
  expect((await kv.get("before"))?.string()).toBe("kept");
  await expect.poll(() => votersOf(rescued)).toEqual([["n1", "n2", "n3"], []]);
});
