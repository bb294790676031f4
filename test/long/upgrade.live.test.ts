/** A cluster of release 0.1.0 is upgraded one node at a time, while old and current clients write and read. */
import { fileURLToPath } from "node:url";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { clusterStatus, connectClient, connectKv, type Graft } from "../../src/index.ts";
import { eventually } from "../support/eventually.ts";
import { Program } from "../support/program.ts";
import { distOf, releasedMissing, releasedSkipNote } from "./released.ts";
import { CLUSTER, MixedCluster } from "./upgrade-cluster.ts";
import { Load } from "./upgrade-load.ts";

const IDS = ["a", "b", "c"];
/**
 * The rounds of writes that each worker does between two steps of the upgrade. With seven workers, that is enough for
 * every node to take a snapshot.
 */
const ROUNDS = 30;

/** Each call uses one feature that release 0.1.0 lacks, and resolves if the feature works. */
const newFeatures = (graft: Graft): Record<string, () => Promise<unknown>> => ({
  ttl: () => graft.kv.put("new/ttl", "v", { ttlMs: 600_000 }),
  ephemeral: () => graft.kv.put("new/ephemeral", "v", { ephemeral: true }),
  transact: () => graft.kv.transact({ write: [{ put: "new/transact", value: "v" }] }),
  watch: async () => {
    for await (const batch of graft.kv.watch({ prefix: "new/" })) return batch;
  },
  lock: () => graft.locks.request("lock", () => undefined),
  once: () => graft.once("once", () => undefined),
  election: () => {
    const elected = new AbortController();
    return graft.election("election").run(() => elected.abort(), { signal: elected.signal });
  },
});

/**
 * Checks that each new feature is refused with an error that names the nodes of release 0.1.0. If the leader is one of
 * them, only the leader is named, because it does not know the versions of the others.
 */
async function expectRefusals(cluster: MixedCluster, graft: Graft): Promise<void> {
  const released = IDS.filter((id) => cluster.node(id).version === "0.1.0");
  for (const [feature, use] of Object.entries(newFeatures(graft))) {
    const error = await use().then(
      () => null,
      (refusal: unknown) => refusal,
    );
    expect(error, feature).toMatchObject({ code: "FEATURE_NOT_ENABLED" });
    const leader = await cluster.leader();
    const nodes = released.includes(leader) ? leader : released.join(", ");
    expect(error, feature).toMatchObject({ message: expect.stringContaining(nodes), values: { nodes } });
  }
  expect((await graft.kv.list({ prefix: "new/" })).items).toEqual([]);
}

/**
 * Checks that the cluster is reported as healthy. Nodes of release 0.1.0 do not answer `status`, and must not be taken
 * for nodes that are down.
 */
const expectHealthy = (cluster: MixedCluster): Promise<void> =>
  eventually(async () => {
    const { state, nodes } = await clusterStatus({ cluster: CLUSTER, servers: cluster.url, callTimeoutMs: 600 });
    expect(state).toBe("healthy");
    expect(nodes.map(({ version }) => version === "0.1.0")).toEqual(
      IDS.map((id) => cluster.node(id).version === "0.1.0"),
    );
  });

describe.skipIf(releasedMissing)(`an upgrade from version 0.1.0${releasedSkipNote}`, () => {
  beforeAll(() => distOf("0.1.0"), 180_000);

  test("causes no failed call and no lost write, and enables the new features once all nodes are upgraded", {
    timeout: 180_000,
  }, async () => {
    const cluster = await MixedCluster.openSteady();
    await Promise.all(IDS.map((id) => cluster.start(id, "0.1.0")));
    // This client opens its session now and is idle until the end, so the upgraded nodes can learn of the session only
    // from snapshots that release 0.1.0 wrote.
    const idle = await cluster.releasedClient();
    const firstRevision = await idle.put("idle", Buffer.from("before"));
    const [one, other, pooled] = await Promise.all([
      cluster.releasedClient(),
      cluster.releasedClient(),
      cluster.releasedClient(3),
    ]);
    const graft = await cluster.connect();
    const load = new Load([one, other, pooled, pooled, pooled, graft.kv, graft.kv]);
    await load.progress(ROUNDS);
    for (const id of IDS)
      await eventually(async () => {
        expect((await cluster.node(id).call("report")).snapshotIndex).toBeGreaterThan(firstRevision);
      });

    const steps: Record<string, () => Promise<unknown>> = {
      "a released node leads": () => cluster.makeLeader("c"),
      "a follower is upgraded": () => cluster.restartAs("a", "current"),
      "the upgraded node leads two released ones": () => cluster.makeLeader("a"),
      "it is rolled back while the others are still released": () => cluster.restartAs("a", "0.1.0"),
      "it is upgraded again": () => cluster.restartAs("a", "current"),
      "a second node is upgraded": () => cluster.restartAs("b", "current"),
      "the last released node leads two upgraded ones": () => cluster.makeLeader("c"),
      "that leader is upgraded": () => cluster.restartAs("c", "current"),
      "all nodes are killed and started again": async () => {
        await Promise.all(IDS.map((id) => cluster.node(id).kill()));
        await Promise.all(IDS.map((id) => cluster.start(id, "current")));
      },
    };
    for (const [name, step] of Object.entries(steps)) {
      try {
        await step();
        if (IDS.some((id) => cluster.node(id).version === "0.1.0")) await expectRefusals(cluster, graft);
        else for (const use of Object.values(newFeatures(graft))) await use();
        await Promise.all([load.progress(ROUNDS), expectHealthy(cluster)]);
      } catch (cause) {
        throw new Error(`failed at the step "${name}"; node failures: [${cluster.failures.join("; ")}]`, { cause });
      }
    }

    await load.stop();
    const { items } = await graft.kv.list({ prefix: "new/" });
    expect(items.map(({ key }) => key)).toEqual(["new/ephemeral", "new/transact", "new/ttl"]);
    const expectation = { type: "revision", revision: firstRevision } as const;
    expect(await idle.compareAndSet("idle", expectation, Buffer.from("after"))).toMatchObject({ done: true });
    await load.verify(await cluster.releasedClient());
    await eventually(async () => {
      const [first, ...others] = await Promise.all(IDS.map((id) => cluster.node(id).call("stateHash")));
      expect(others).toEqual([first, first]);
    });
    expect(cluster.failures).toEqual([]);
  });

  test("current clients refuse to send key-value commands to a not yet upgraded cluster that runs a custom state machine", async () => {
    const cluster = await MixedCluster.open();
    const stateMachine = fileURLToPath(new URL("upgrade-machine.mjs", import.meta.url));
    const options = { cluster: { name: CLUSTER, size: 1 }, stateMachine };
    const node = await cluster.start("a", "0.1.0", options);
    const access = { servers: cluster.url, cluster: CLUSTER, name: "test", callTimeoutMs: 30_000 };
    const [kv, pooled, own] = await Promise.all([
      connectKv(access),
      connectKv({ ...access, concurrency: 2 }),
      connectClient(access),
    ]);
    for (const { close } of [kv, pooled, own]) onTestFinished(close);
    const clients = [kv.client, pooled.client, (await cluster.connect()).kv];
    const execute = async (): Promise<string> =>
      Buffer.from((await own.client.execute(Buffer.from("{}"))).result).toString();
    expect(await execute()).toBe("1");

    const refusal = { code: "FEATURE_NOT_ENABLED" };
    for (const client of clients) {
      await expect(client.put("key", "value")).rejects.toMatchObject(refusal);
      await expect(client.delete("key")).rejects.toMatchObject(refusal);
      await expect(client.get("key")).rejects.toMatchObject(refusal);
    }
    const command = new Program("dist/kv.js", ["put", "key", "value", "--nats", cluster.url, "--json"]);
    expect(await command.exited).toBe(1);
    expect(JSON.parse(command.lines.join())).toMatchObject(refusal);
    expect(await execute()).toBe("2");

    await node.stop();
    await cluster.start("a", "current", options);
    await cluster.atNewestLevel(["a"]);
    for (const client of clients) await client.put("key", "value");
    expect(await execute()).toBe("3");
    expect(cluster.failures).toEqual([]);
  });
});
