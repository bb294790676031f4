/**
 * A cluster of version 0.2.0, under the server configuration of that release, is upgraded one node at a time.
 * Meanwhile clients of both versions hold locks, ephemeral keys and watches, and the current client tries the
 * calls that the release lacks.
 */
import { join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { clusterStatus, connectOperator, type Graft, type Operator, restore } from "../../src/index.ts";
import { eventually } from "../support/eventually.ts";
import { testFolder } from "../support/live-cluster.ts";
import { distOf, releasedLibrary, releasedMissing, releasedSkipNote } from "./released.ts";
import { CLUSTER, MixedCluster } from "./upgrade-cluster.ts";
import { extendedChecks } from "./upgrade-extended.ts";
import { expectRenewals, Holder, LONG_TTL_MS } from "./upgrade-holder.ts";
import { keyChecks } from "./upgrade-keys.ts";
import { Load } from "./upgrade-load.ts";
import { lockChecks } from "./upgrade-locks.ts";

const CONFIGURATION = new URL("../released/fixtures/nats-server-d01bc547.conf", import.meta.url);
const IDS = ["n1", "n2", "n3"];
/** The number of writes that each client makes between two steps of the upgrade. */
const ROUNDS = 10;

const entriesOf = async ({ kv }: Graft): Promise<string[]> =>
  (await kv.list()).items.map((entry) => `${entry.key} ${entry.revision} ${entry.string()}`);

/**
 * Checks that `clusterStatus`, of both the current code and release 0.2.0, reports a healthy cluster whose nodes are
 * all at feature level 2, the highest that release 0.2.0 supports.
 */
async function expectHealthyAtLevel2(cluster: MixedCluster): Promise<void> {
  for (const library of [{ clusterStatus }, await releasedLibrary("0.2.0")])
    await eventually(async () => {
      const { state, nodes } = await library.clusterStatus({ cluster: CLUSTER, ...cluster.login("admin") });
      expect([state, ...nodes.map(({ detail }) => detail?.report?.featureLevel)]).toEqual(["healthy", 2, 2, 2]);
    });
}

/**
 * Checks that the operator's client lists only the namespace `default`, with as many keys as a client of that namespace
 * counts.
 */
async function expectAllInDefault(cluster: MixedCluster): Promise<Operator> {
  const operator = await connectOperator({ cluster: CLUSTER, ...cluster.login("admin"), callTimeoutMs: 30_000 });
  onTestFinished(() => operator.close());
  const keys = await (await cluster.connect({ namespace: "default" })).kv.count();
  expect(keys).toBeGreaterThan(0);
  expect(await operator.namespaces()).toMatchObject([{ name: "default", keys }]);
  return operator;
}

describe.skipIf(releasedMissing)(`an upgrade from version 0.2.0${releasedSkipNote}`, { timeout: 180_000 }, () => {
  beforeAll(() => distOf("0.2.0"), 180_000);

  test("preserves every client's locks, queued lock requests, ephemeral keys and watches, and enables the new calls once all nodes are upgraded", async () => {
    const cluster = await MixedCluster.open(CONFIGURATION);
    await Promise.all(IDS.map((id) => cluster.start(id, "0.2.0")));
    const [old, current] = await Promise.all([
      Holder.start(await cluster.connect({ ttlMs: LONG_TTL_MS }, "0.2.0"), "old"),
      Holder.start(await cluster.connect({ ttlMs: LONG_TTL_MS }), "current"),
    ]);
    const holders = [old, current];
    await Promise.all(holders.map((holder) => holder.watch()));
    const nextToken = current.graft.locks.request(old.name, ({ fencingToken }) => fencingToken);
    nextToken.catch(() => undefined); // A test that fails earlier closes the client.
    const waiting = [{ holders: [{ fencingToken: old.lock.fencingToken }], waiterCount: 1 }];
    const expectWaiting = async (): Promise<void> =>
      expect(await old.graft.locks.query({ prefix: old.name })).toMatchObject(waiting);
    await eventually(expectWaiting);
    const features = await Promise.all(
      [keyChecks, lockChecks, extendedChecks].map((checksOf) => checksOf(current.graft, old.graft)),
    );
    const load = new Load([old.graft.kv, current.graft.kv]);
    await load.progress(ROUNDS);
    // Write enough to trigger a snapshot, so that the upgraded nodes must load the leases and locks from a snapshot of
    // the old release.
    await Promise.all(Array.from({ length: 200 }, (_, n) => old.graft.kv.put("filler", String(n))));
    for (const id of IDS)
      await eventually(async () => expect((await cluster.node(id).call("report")).snapshotIndex).toBeGreaterThan(0));

    const steps: Record<string, () => Promise<unknown>> = {
      "a follower is upgraded": async () => {
        await cluster.makeLeader("n3");
        await cluster.restartAs("n1", "current");
      },
      "the upgraded node leads two old ones": () =>
        cluster.makeLeader("n1").then(() => expectRenewals(cluster, "0.2.0")),
      "it is rolled back while the others are still old": () => cluster.restartAs("n1", "0.2.0"),
      "it is upgraded again": () => cluster.restartAs("n1", "current"),
      "a second node is upgraded": () => cluster.restartAs("n2", "current"),
      "the last old node leads two upgraded ones": async () => {
        await cluster.makeLeader("n3");
        const checks = features.map((feature) => feature.whileMixed("n3", true));
        await Promise.all([expectRenewals(cluster, "0.2.0"), expectHealthyAtLevel2(cluster), ...checks]);
      },
      "an upgraded node leads the last old one": async () => {
        await cluster.makeLeader("n1");
        await Promise.all(features.map((feature) => feature.whileMixed("n3", false)));
      },
      "the last old node is upgraded while it leads": async () => {
        await cluster.makeLeader("n3");
        await cluster.restartAs("n3", "current");
        await cluster.atNewestLevel(IDS);
        await Promise.all([expectRenewals(cluster, "0.2.0"), ...features.map((feature) => feature.afterwards())]);
      },
    };
    for (const [name, step] of Object.entries(steps)) {
      try {
        await step();
        await Promise.all([load.progress(ROUNDS), expectWaiting(), ...holders.map((holder) => holder.expectIntact())]);
      } catch (cause) {
        throw new Error(`failed at the step "${name}"; node failures: [${cluster.failures.join("; ")}]`, { cause });
      }
    }

    await load.stop();
    await load.verify(old.graft.kv);
    const written = await current.graft.kv.put("end", "v");
    for (const holder of holders) {
      await holder.sees({ revision: written });
      load.verifyWatched(holder.changes);
    }
    const operator = await expectAllInDefault(cluster);
    expect(await operator.locks({ namespace: "default", prefix: old.name })).toMatchObject(waiting);
    await old.graft.close();
    expect(await nextToken).toBeGreaterThan(written);
    await current.sees({ key: old.name, cause: "closed" });
    await eventually(async () => {
      const [first, ...others] = await Promise.all(IDS.map((id) => cluster.node(id).call("stateHash")));
      expect(others).toEqual([first, first]);
    });
    expect(cluster.failures).toEqual([]);
  });

  test("can restore a backup of the old release into the default namespace, where both old and current clients find its data", async () => {
    const cluster = await MixedCluster.open(CONFIGURATION);
    const alone = { cluster: { name: CLUSTER, size: 1 } };
    await cluster.start("n1", "0.2.0", alone);
    const old = await cluster.connect({}, "0.2.0");
    await old.kv.put("配置/plain", "kept");
    await old.kv.put("with-ttl", "kept", { ttlMs: 3_600_000 });
    await old.once("report", () => undefined);
    await old.limits.set({ watchers: 77 });
    const entries = await entriesOf(old);
    const holder = await Holder.start(await cluster.connect({}, "0.2.0"), "ephemeral");
    const file = join(await testFolder(), "old.backup");
    const { backup } = await releasedLibrary("0.2.0");
    expect(await backup(file, { cluster: CLUSTER, ...cluster.login("admin"), callTimeoutMs: 30_000 })).toMatchObject({
      keys: 3,
      featureLevel: 2,
    });
    await holder.graft.close();
    await old.kv.put("after-the-backup", "lost");
    await cluster.node("n1").kill();

    const { node, folder } = await restore(file, { dataDir: cluster.dataDir("restored/n1"), maxTtlMs: 0 });
    await cluster.start(node, "current", { ...alone, dataDir: folder });
    await cluster.atNewestLevel([node]);
    const operator = await expectAllInDefault(cluster);
    expect(await operator.namespace("default")).toMatchObject({ keys: entries.length, limits: { watchers: 77 } });
    for (const graft of [old, await cluster.connect()]) {
      expect(await entriesOf(graft)).toEqual(entries);
      expect(await graft.once("report", () => undefined)).toMatchObject({ ran: false });
      expect(await graft.limits.get()).toMatchObject({ watchers: 77 });
      const token = await graft.locks.request(holder.name, ({ fencingToken }) => fencingToken);
      expect(token).toBeGreaterThan(holder.lock.fencingToken);
    }
    expect(cluster.failures).toEqual([]);
  });
});
