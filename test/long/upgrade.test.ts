/** A cluster of the released version is upgraded one node at a time, while released clients write and read. */
import { beforeAll, describe, expect, test } from "vitest";
import { distOf, releasedMissing, releasedSkipNote } from "./released.ts";
import { eventually, MixedCluster } from "./upgrade-cluster.ts";
import { Load } from "./upgrade-load.ts";

const IDS = ["a", "b", "c"];
/** The rounds that each worker does between two steps. With five workers, every node takes a snapshot in that time. */
const ROUNDS = 50;

describe.skipIf(releasedMissing)(`an upgrade from the released version${releasedSkipNote}`, () => {
  beforeAll(() => distOf("released"), 180_000);

  test("fails no call and loses no write", { timeout: 180_000 }, async () => {
    const cluster = await MixedCluster.open();
    await Promise.all(IDS.map((id) => cluster.start(id, "released")));
    // This client opens its session now and is idle until the end, so only the released version's snapshots have the session.
    const idle = await cluster.releasedClient();
    const firstRevision = await idle.put("idle", Buffer.from("before"));
    const [one, other, pooled] = await Promise.all([
      cluster.releasedClient(),
      cluster.releasedClient(),
      cluster.releasedClient(3),
    ]);
    const load = new Load([one, other, pooled, pooled, pooled]);
    await load.progress(ROUNDS);
    for (const id of IDS)
      await eventually(async () => {
        expect((await cluster.node(id).call("report")).snapshotIndex).toBeGreaterThan(firstRevision);
      });

    const steps: Record<string, () => Promise<unknown>> = {
      "a released node leads": () => cluster.makeLeader("c"),
      "a follower is upgraded": () => cluster.restartAs("a", "current"),
      "the upgraded node leads two released ones": () => cluster.makeLeader("a"),
      "it is rolled back while the others are still released": () => cluster.restartAs("a", "released"),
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
        await load.progress(ROUNDS);
      } catch (cause) {
        throw new Error(`failed at the step "${name}"; node failures: [${cluster.failures.join("; ")}]`, { cause });
      }
    }

    await load.stop();
    const expectation = { type: "revision", revision: firstRevision } as const;
    expect(await idle.compareAndSet("idle", expectation, Buffer.from("after"))).toMatchObject({ done: true });
    await load.verify(await cluster.releasedClient());
    await eventually(async () => {
      const [first, ...others] = await Promise.all(IDS.map((id) => cluster.node(id).call("stateHash")));
      expect(others).toEqual([first, first]);
    });
    expect(cluster.failures).toEqual([]);
  });
});
