/**
 * A cluster of version 0.3.0 or later, under its server configuration, is upgraded one node at a time. Meanwhile
 * clients of both versions share a lock, a counter and mirrors in a namespace, and operators of both versions create
 * and delete other namespaces.
 */
import { join } from "node:path";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import * as currentLibrary from "../../src/index.ts";
import { eventually } from "../support/eventually.ts";
import { testFolder } from "../support/live-cluster.ts";
import { distOf, type Release, releasedLibrary, releasedMissing, releasedSkipNote, type Version } from "./released.ts";
import { CLUSTER, MixedCluster } from "./upgrade-cluster.ts";
import { expectRenewals, Holder, LONG_TTL_MS } from "./upgrade-holder.ts";
import { Load } from "./upgrade-load.ts";

const CONFIGURATION = new URL("../released/fixtures/nats-server-93c15a27.conf", import.meta.url);
const IDS = ["n1", "n2", "n3"];
/** The number of writes that each client makes between two steps of the upgrade. */
const ROUNDS = 5;
/** More keys than a single log entry removes when a prefix or a namespace is deleted. */
const MANY_KEYS = 2_500;

const inShop = (cluster: MixedCluster) => ({ ...cluster.login("shop"), namespace: "shop", ttlMs: LONG_TTL_MS });

/** Starts the client and the operator of one version. */
async function startUser(cluster: MixedCluster, version: Version) {
  const library = version === "current" ? currentLibrary : await releasedLibrary(version);
  const admin = { cluster: CLUSTER, ...cluster.login("admin") };
  const operator = await library.connectOperator({ ...admin, callTimeoutMs: 30_000 });
  onTestFinished(() => operator.close());
  await operator.createNamespace("shop", { watchers: 77 });
  const graft = await cluster.connect(inShop(cluster), version);
  const holder = await Holder.start(graft, version);
  await holder.watch();
  const reader = await graft.locks.acquire("document", { mode: "shared", drainMs: 0 });
  const leaders = graft.election(version).observe();
  await leaders.next();
  const mirror = await graft.kv.mirror({ prefix: "config/" });
  const mirrored: unknown[] = [];
  mirror.on("change", (changes) => mirrored.push(...changes.map(({ entry }) => entry?.json())));
  mirror.on("error", (error) => mirrored.push(error));

  async function expectWorking(): Promise<void> {
    await holder.expectIntact();
    await reader.kv.put(`swept/${version}`, "");
    expect(await graft.kv.deletePrefix(`swept/${version}`)).toBe(1);
    await graft.locks.request(["from", "to"], ({ kv }) => kv.put("moved", version));
    expect(await operator.locks({ namespace: "shop", prefix: "document" })).toMatchObject([
      { holders: [{ mode: "shared" }, { mode: "shared" }], waiters: [{ mode: "exclusive" }] },
    ]);
    const elected = leaders.next();
    const resign = new AbortController();
    await graft
      .election(version)
      .run(() => elected.then(() => resign.abort()), { value: version, signal: resign.signal });
    expect([await elected, await leaders.next()]).toMatchObject([{ value: { value: version } }, { value: null }]);
    const scratch = `scratch-${version.replaceAll(".", "")}`;
    await operator.createNamespace(scratch);
    await operator.deleteNamespace(scratch);
    await expect.poll(() => library.clusterStatus(admin)).toMatchObject({ state: "healthy" });
  }

  const backUp = async () =>
    library.backup(join(await testFolder(), "cluster.backup"), { ...admin, callTimeoutMs: 30_000 });
  return { operator, graft, holder, reader, mirrored, expectWorking, backUp };
}

/** Deletes many keys at once, to check that old and upgraded nodes apply such log entries in the same way. */
async function removeManyKeys(cluster: MixedCluster): Promise<void> {
  const graft = await cluster.connect({ ttlMs: LONG_TTL_MS });
  const fill = (ephemeral: boolean): Promise<unknown> =>
    Promise.all(
      Array.from({ length: MANY_KEYS / 100 }, (_, batch) => {
        const write = Array.from({ length: 100 }, (_, at) => ({ put: `many/${batch}.${at}`, value: "", ephemeral }));
        return graft.kv.transact({ write });
      }),
    );
  await fill(false);
  expect(await graft.kv.deletePrefix("many/")).toBe(MANY_KEYS);
  await fill(true);
  await graft.close();
}

const expectSameState = (cluster: MixedCluster): Promise<void> =>
  eventually(async () => {
    const hashes = await Promise.all(IDS.map((id) => cluster.node(id).call("stateHash")));
    expect(hashes).toEqual(IDS.map(() => hashes[0]));
  });

export function testUpgradeFrom(release: Release): void {
  describe.skipIf(releasedMissing)(`an upgrade from version ${release}${releasedSkipNote}`, { timeout: 360_000 }, () =>
    defineTests(release),
  );
}

function defineTests(release: Release): void {
  beforeAll(() => distOf(release));

  test("the clients in a namespace keep their locks, counters and mirrored keys while the nodes are upgraded", async () => {
    const cluster = await MixedCluster.open(CONFIGURATION);
    await Promise.all(IDS.map((id) => cluster.start(id, release)));
    const old = await startUser(cluster, release);
    const current = await startUser(cluster, "current");
    const users = [old, current];
    const writer = await cluster.connect(inShop(cluster));
    const writerToken = writer.locks.request("document", ({ fencingToken }) => fencingToken);
    writerToken.catch(() => undefined); // A test that fails earlier closes the client.
    await expect.poll(() => writer.locks.query({ prefix: "document" })).toMatchObject([{ waiterCount: 1 }]);
    // Write enough to trigger a snapshot, so that the upgraded nodes must load the namespace and its locks from a
    // snapshot of the old release.
    await Promise.all(Array.from({ length: 200 }, () => old.graft.kv.increment("filler")));
    for (const id of IDS)
      await expect.poll(async () => (await cluster.node(id).call("report")).snapshotIndex).toBeGreaterThan(0);
    const load = new Load([old.graft.kv, current.graft.kv]);

    const leadMixed = async (id: string): Promise<void> => {
      await cluster.makeLeader(id);
      await expectRenewals(cluster, release, inShop(cluster));
      await removeManyKeys(cluster);
      for (const user of users) expect(await user.backUp()).toMatchObject({ namespaces: 1, featureLevel: 3 });
      await load.paused(() => expectSameState(cluster));
    };
    const steps: Record<string, () => Promise<unknown>> = {
      "a follower is upgraded": () => cluster.makeLeader("n3").then(() => cluster.restartAs("n1", "current")),
      "the upgraded node leads two old ones": () => leadMixed("n1"),
      "it is rolled back while the others are still old": () => cluster.restartAs("n1", release),
      "it is upgraded again": () => cluster.restartAs("n1", "current"),
      "a second node is killed and upgraded": async () => {
        await cluster.node("n2").kill();
        await cluster.start("n2", "current");
      },
      "the last old node leads two upgraded ones": () => leadMixed("n3"),
      "it is upgraded while it leads": () => cluster.restartAs("n3", "current").then(() => cluster.atNewestLevel(IDS)),
    };
    const sums: number[] = [];
    for (const [name, step] of Object.entries(steps)) {
      try {
        await step();
        for (const { graft } of users) {
          sums.push(sums.length + 1);
          expect(await graft.kv.increment("config/counter")).toBe(sums.length);
          await expect.poll(() => users.map(({ mirrored }) => mirrored)).toEqual([sums, sums]);
        }
        await Promise.all([load.progress(ROUNDS), ...users.map((user) => user.expectWorking())]);
      } catch (cause) {
        throw new Error(`failed at the step "${name}"; node failures: [${cluster.failures.join("; ")}]`, { cause });
      }
    }

    await load.stop();
    await load.verify(old.graft.kv);
    await old.reader.release();
    const revision = await current.reader.kv.put("end", "");
    await current.reader.release();
    expect(await writerToken).toBeGreaterThan(revision);
    for (const { holder, operator } of users) {
      await holder.sees({ revision });
      load.verifyWatched(holder.changes);
      expect(await operator.namespaces()).toMatchObject([
        { name: "default", keys: 0 },
        { name: "shop", limits: { watchers: 77 } },
      ]);
    }
    await expectSameState(cluster);
    expect(cluster.failures).toEqual([]);
  });
}
