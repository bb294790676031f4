/**
 * Removes members from a cluster that mixes the current code with release 0.9.0. A leader of that release does not
 * check that enough live voters remain, so its membership change can get stuck.
 */
import { rm } from "node:fs/promises";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { clusterStatus, connectMembers, rescue } from "../../src/index.ts";
import { distOf, releasedLibrary, releasedMissing, releasedSkipNote, type Version } from "./released.ts";
import { CLUSTER, MixedCluster } from "./upgrade-cluster.ts";

const OLD = "0.9.0";

/**
 * Starts a cluster in which n1 is the leader and runs the version `leader`. The other nodes and the operator's client
 * run the version `others`.
 */
async function start(leader: Version, others: Version, size = 3) {
  const cluster = await MixedCluster.openSteady();
  const ids = Array.from({ length: size }, (_, at) => `n${at + 1}`);
  await Promise.all(
    ids.map((id) => cluster.start(id, id === "n1" ? leader : others, { cluster: { name: CLUSTER, size } })),
  );
  await cluster.atNewestLevel(ids);
  await cluster.makeLeader("n1");
  const { kv } = await cluster.connect();
  await kv.put("before", "kept");
  for (const id of ids) await cluster.caughtUp(id);
  const library = others === "current" ? { connectMembers } : await releasedLibrary(others);
  const { client, close } = await library.connectMembers({ cluster: CLUSTER, servers: cluster.url, name: "admin" });
  onTestFinished(close);
  const members = async () => (await client.list()).members.map(({ id }) => id);
  const status = () => clusterStatus({ cluster: CLUSTER, servers: cluster.url });
  return { cluster, kv, client, members, status };
}

async function stuckChange() {
  const started = await start(OLD, "current");
  await started.cluster.node("n3").kill();
  await expect(started.client.remove("n2")).rejects.toMatchObject({ code: "UNCERTAIN" });
  await expect.poll(started.status).toMatchObject({ missingQuorum: { isChangeStuck: true, down: ["n3"] } });
  return started;
}

describe.skipIf(releasedMissing)(`with nodes of release ${OLD}${releasedSkipNote}`, { timeout: 120_000 }, () => {
  beforeAll(() => distOf(OLD), 180_000);

  test.each([
    ["current", OLD],
    [OLD, "current"],
  ] as const)(
    "a leader (version %s) removes a follower (version %s), lets another follower leave, and removes itself",
    async (leader, others) => {
      const { cluster, kv, client, members } = await start(leader, others, 5);
      await client.remove("n5");
      await cluster.node("n4").call("close", { leave: true });
      await client.remove("n1");
      await kv.put("after", "written");
      expect(await members()).toEqual(["n2", "n3"]);
    },
  );

  test("a current leader refuses to remove a live follower, or to let it leave, when the third node has just died", async () => {
    const { cluster, kv, client, members } = await start("current", OLD);
    await cluster.node("n3").kill();
    await expect(client.remove("n2")).rejects.toMatchObject({ code: "TOO_FEW_VOTERS", values: { nodes: "n3" } });
    await kv.put("after", "written");
    expect(await members()).toEqual(["n1", "n2", "n3"]);
    await expect(cluster.node("n2").call("close", { leave: true })).rejects.toMatchObject({ code: "TOO_FEW_VOTERS" });
    await expect.poll(() => cluster.node("n1").log.join()).toMatch(/n2 may not leave: .* from n3/);
  });

  test("a membership change that is stuck because a node is down completes when that node returns", async () => {
    const { cluster, kv, members } = await stuckChange();
    await cluster.start("n3", "current");
    await kv.put("after", "written");
    await expect.poll(members).toEqual(["n1", "n3"]);
  });

  test("rescue() recovers the cluster and its data when a membership change is stuck on a node that has lost its data folder", async () => {
    const { cluster, members, status } = await stuckChange();
    const join = (id: string) => cluster.start(id, "current", { cluster: { name: CLUSTER }, join: true });
    await rm(cluster.dataDir("n3"), { recursive: true });
    join("n3").catch(() => undefined);
    await expect.poll(status).toMatchObject({ missingQuorum: { isChangeStuck: true, down: [], dataLost: ["n3"] } });
    for (const id of ["n1", "n2", "n3"]) await cluster.node(id).kill();
    for (const id of ["n2", "n3"]) await rm(cluster.dataDir(id), { recursive: true });
    await rescue(cluster.dataDir("n1"), { confirm: true });
    for (const id of ["n1", "n2", "n3"]) await join(id);
    const { kv } = await cluster.connect();
    await kv.put("after", "written");
    expect(new TextDecoder().decode((await kv.get("before"))?.value)).toBe("kept");
    expect(await members()).toEqual(["n1", "n2", "n3"]);
  });
});
