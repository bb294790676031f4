/** `close({ leave: true })` on real nodes. */
import { once } from "node:events";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { KvClient } from "../../src/lib/client/session/kv-client.ts";
import type { RaftNode } from "../../src/lib/node/raft-node.ts";
import { REAL_SERVERS } from "../conformance/servers.ts";
import { QUICK, STEADY, testFolder } from "../support/live-cluster.ts";
import { EXAMPLE, withNewKeys } from "../support/nats-keys.ts";
import { ownCluster } from "./own-cluster.ts";

const kvOf = (node: RaftNode): KvClient =>
  new KvClient({ execute: (command) => node.propose(command), query: (query, how) => node.read(query, how) });

/** Commits a write through `node`, and returns the ids of the voters that it knows. */
async function votersOf(node: RaftNode): Promise<string[]> {
  await kvOf(node).put("key", Buffer.from("value"));
  const { voters, outgoing } = await node.report();
  return [...new Set([...voters, ...outgoing].map(({ id }) => id))];
}

test("seven of ten nodes, including the leader, can leave the cluster at the same time without an error", async () => {
  // Ten nodes share one thread, so on a busy host a round of heartbeats takes longer than the usual lease.
  const timing = { ...STEADY, electionTimeoutMinMs: 8_000, electionTimeoutMaxMs: 16_000, heartbeatMs: 500 };
  const { nodes, leader } = await ownCluster(10, { thread: "same", timing });
  const staying = nodes.filter((node) => node !== leader).slice(0, 3);
  const errors: unknown[] = [];
  for (const node of nodes) node.on("error", (error) => errors.push(error));
  let wasDrained = false;
  let running: Promise<void> = Promise.resolve();
  await new Promise<void>((started) => {
    running = leader.run(async ({ signal, lost }) => {
      started();
      await once(signal, "abort");
      await kvOf(leader).put("last", Buffer.from("word"));
      wasDrained = !lost.aborted;
    });
  });
  await Promise.all(nodes.filter((node) => !staying.includes(node)).map((node) => node.close({ leave: true })));
  await running;
  expect([wasDrained, errors]).toEqual([true, []]);
  const ids = staying.map(({ id }) => id).sort();
  await expect.poll(() => votersOf(staying[0] as RaftNode)).toEqual(ids);
});

test("when all nodes leave at once, the last voter stays a member, and all nodes stop", async () => {
  const { nodes } = await ownCluster(3);
  const outcomes = await Promise.all(
    nodes.map((node) =>
      node.close({ leave: true }).then(
        () => "left",
        ({ code }) => code,
      ),
    ),
  );
  expect(outcomes.sort()).toEqual(["LAST_VOTER", "left", "left"]);
  expect(nodes.map(({ state }) => state)).toEqual(["stopped", "stopped", "stopped"]);
});

test("a node that cannot leave the cluster stops anyway, and says why it could not leave", async () => {
  const { nodes } = await ownCluster(2, { thread: "same", timing: QUICK });
  const [first, second] = nodes as [RaftNode, RaftNode];
  await first.close();
  await expect(first.close({ leave: true })).rejects.toMatchObject({ code: "NODE_STOPPED" });
  await expect.poll(() => second.leader).toBe(null);
  await expect(second.close({ leave: true, timeoutMs: 50 })).rejects.toMatchObject({ code: "NO_LEADER" });
  expect(second.state).toBe("stopped");
  await second.close();
});

describe.each(REAL_SERVERS)("on $name", ({ executable }) => {
  test.skipIf(executable === null)("a follower leaves under the permissions of examples/nats-server.conf", async () => {
    const folder = await testFolder();
    const configuration = withNewKeys(EXAMPLE, folder);
    const server = await startNatsServer({ executable: executable ?? "", configuration });
    onTestFinished(() => server.close());
    const nats = { servers: server.url, nkeyFile: join(folder, "{node}.nk") };
    const { nodes, leader } = await ownCluster(3, { thread: "same", cluster: { name: "graft", size: 3 }, nats });
    const follower = nodes.find((node) => node !== leader) as RaftNode;
    await follower.close({ leave: true });
    expect((await leader.report()).voters.map(({ id }) => id)).not.toContain(follower.id);
  });
});
