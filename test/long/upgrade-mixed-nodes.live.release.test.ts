/** Nodes of the latest release and of the current code work together as members of one cluster. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { eventually } from "../support/eventually.ts";
import { testFolder } from "../support/live-cluster.ts";
import { distOf, libraryOf, releasedMissing, releasedSkipNote, type Version } from "./released.ts";
import { CLUSTER, MixedCluster, RELEASED_CONFIGURATION } from "./upgrade-cluster.ts";

const LARGE_VALUE = Buffer.alloc(128 * 1024);

const machineThatAnswers = (answer: string): string => `export const createStateMachine = () => ({
  apply: () => Buffer.from("${answer}"),
  query: () => Buffer.alloc(0),
  snapshot: () => [],
  restore: async () => {},
});`;

/** Forms a cluster in which n1 leads. The other nodes and the operator's client run the version `others`. */
async function startMixed(leader: Version, others: Version, size: 3 | 5) {
  // The configuration has users for only three nodes.
  const cluster = await MixedCluster.openSteady(size === 3 ? RELEASED_CONFIGURATION : undefined);
  const ids = Array.from({ length: size }, (_, at) => `n${at + 1}`);
  await Promise.all(
    ids.map((id) => cluster.start(id, id === "n1" ? leader : others, { cluster: { name: CLUSTER, size } })),
  );
  await cluster.makeLeader("n1");
  const { kv } = await cluster.connect();
  await kv.put("before", "kept");
  for (const id of ids) await cluster.caughtUp(id);
  const { connectMembers } = await libraryOf(others);
  const { client, close } = await connectMembers({ cluster: CLUSTER, ...cluster.login("admin"), name: "admin" });
  onTestFinished(close);
  const members = async (): Promise<string[]> => (await client.list()).members.map(({ id }) => id);
  return { cluster, kv, client, members };
}

describe.skipIf(releasedMissing)(`beside the latest release${releasedSkipNote}`, { timeout: 120_000 }, () => {
  beforeAll(() => distOf("released"));

  describe.each([
    ["current", "released"],
    ["released", "current"],
  ] as const)("a %s node among %s nodes", (one, others) => {
    test("publishes a large value only once while it leads, and both followers apply it", async () => {
      const { cluster, kv } = await startMixed(one, others, 3);
      const followers = ["n2", "n3"];
      const trafficOf = async (id: string) => (await cluster.node(id).call("report")).traffic;
      await eventually(async () => {
        await cluster.makeLeader("n1");
        const before = await trafficOf("n1");
        await kv.put("key", LARGE_VALUE);
        for (const id of followers) await cluster.caughtUp(id);
        const after = await trafficOf("n1");
        expect(Math.floor((after.bytesSent - before.bytesSent) / LARGE_VALUE.length)).toBe(1);
      });
      for (const id of followers) expect(await trafficOf(id)).toMatchObject({ malformed: 0, misaddressed: 0 });
      expect(cluster.failures).toEqual([]);
    });

    test("removes a follower while it leads, lets another follower leave, and removes itself", async () => {
      const { cluster, kv, client, members } = await startMixed(one, others, 5);
      await client.remove("n5");
      await cluster.node("n4").call("close", { leave: true });
      await client.remove("n1");
      await kv.put("after", "written");
      expect(await members()).toEqual(["n2", "n3"]);
    });

    test("refuses to remove a live follower, or to let it leave, when the third node has just died", async () => {
      const { cluster, kv, client, members } = await startMixed(one, others, 3);
      await cluster.node("n3").kill();
      await expect(client.remove("n2")).rejects.toMatchObject({ code: "TOO_FEW_VOTERS", values: { nodes: "n3" } });
      await kv.put("after", "written");
      expect(await members()).toEqual(["n1", "n2", "n3"]);
      await expect(cluster.node("n2").call("close", { leave: true })).rejects.toMatchObject({ code: "TOO_FEW_VOTERS" });
      await expect.poll(() => cluster.node("n1").log.join()).toMatch(/n2 may not leave: .* from n3/);
    });

    test("is named by all nodes when its state machine diverges, in a cluster that signs its messages", async () => {
      const folder = await testFolder();
      const write = (name: string, content: string): string => {
        writeFileSync(join(folder, name), content, { mode: 0o600 });
        return join(folder, name);
      };
      const clusterKeyFile = write("cluster.keys", "ab".repeat(32));
      const cluster = await MixedCluster.open(RELEASED_CONFIGURATION, { clusterKeyFile });
      const usual = { stateMachine: write("usual.mjs", machineThatAnswers("usual")) };
      await Promise.all([
        cluster.start("n1", one, { stateMachine: write("odd.mjs", machineThatAnswers("odd")) }),
        cluster.start("n2", others, usual),
        cluster.start("n3", others, usual),
      ]);
      const { connectClient } = await libraryOf(one);
      const options = { ...cluster.login("client"), cluster: CLUSTER, name: "test", callTimeoutMs: 30_000 };
      const { client, close } = await connectClient(options);
      onTestFinished(close);
      const { index } = await client.execute(Buffer.from("anything"));

      for (const id of ["n1", "n2", "n3"]) {
        const node = cluster.node(id);
        const alarms = (): unknown[] => node.log.flatMap((line) => JSON.parse(line).divergence ?? []);
        await expect.poll(alarms).toContainEqual(expect.objectContaining({ node: "n1", index, isOutvoted: true }));
        expect((await node.call("report")).traffic).toMatchObject({ malformed: 0, unauthenticated: 0 });
      }
    });
  });
});
