/**
 * A cluster of the latest release is upgraded one node at a time. Meanwhile clients of both versions write keys, send
 * commands to a large typed state, and hold or wait for locks in a namespace. Operators of both versions create and
 * delete other namespaces, and take backups.
 */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type definition from "../released/ledger-machine.mjs";
import { eventually } from "../support/eventually.ts";
import { testFolder } from "../support/live-cluster.ts";
import { distOf, libraryOf, releasedMissing, releasedSkipNote, type Version } from "./released.ts";
import { CLUSTER, MixedCluster, RELEASED_CONFIGURATION } from "./upgrade-cluster.ts";
import { expectRenewals, Holder, LONG_TTL_MS } from "./upgrade-holder.ts";
import { Load } from "./upgrade-load.ts";

const STATE_MACHINE = fileURLToPath(new URL("../released/ledger-machine.mjs", import.meta.url));
const WITHOUT_COMMANDS = fileURLToPath(new URL("../released/ledger-reader.mjs", import.meta.url));
const IDS = ["n1", "n2", "n3"];
/** The number of writes that each client makes between two steps of the upgrade. */
const ROUNDS = 5;
/** More keys than a single log entry removes when a prefix or a namespace is deleted. */
const MANY_KEYS = 2_500;
/** So many accounts make the ledger's map and its history large, which a node holds in trees. */
const IDLE_ACCOUNTS = Array.from({ length: 1_100 }, (_, n) => (n % 4 === 0 ? `${2 * n}` : `idle-${n}`));

type Steps = Record<string, () => Promise<unknown>>;

const inShop = (cluster: MixedCluster) => ({ ...cluster.login("shop"), namespace: "shop", ttlMs: LONG_TTL_MS });

/** Starts the client and the operator of one version. */
async function startUser(cluster: MixedCluster, version: Version) {
  const library = await libraryOf(version);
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

  await graft.once(version, () => undefined);
  const ttlRevision = await graft.kv.put(`ttl/${version}`, "", { ttlMs: 3_600_000 });
  // Only the clients of the default namespace can reach the state machine.
  const ledger = (await cluster.connect({}, version)).machine<typeof definition>();

  async function expectWorking(): Promise<void> {
    await graft.ping();
    await expect(ledger.commands.add({ account: "empty", n: -1 })).rejects.toMatchObject({
      code: "MACHINE_REJECTED",
      values: { errorCode: "OVERDRAWN" },
    });
    // A numeric key goes between the others, and a removal shifts the positions of all later keys.
    const passing = version === "current" ? "1001" : "passing";
    expect(await ledger.commands.add({ account: passing, n: 3 })).toBe(3);
    await ledger.commands.remove(passing);
    await holder.expectIntact();
    expect(await graft.once(version, () => undefined)).toMatchObject({ ran: false });
    expect(await graft.kv.get(`ttl/${version}`)).toMatchObject({ revision: ttlRevision });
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
    const scratch = `scratch-${version}`;
    await operator.createNamespace(scratch);
    await operator.deleteNamespace(scratch);
    await expect.poll(() => library.clusterStatus(admin)).toMatchObject({ state: "healthy" });
  }

  const backUp = async () =>
    library.backup(join(await testFolder(), "cluster.backup"), { ...admin, callTimeoutMs: 30_000 });
  return { operator, graft, holder, reader, mirrored, ledger, expectWorking, backUp };
}

/** Lets a new client queue for a lock, and returns the promise of its fencing token. */
async function queueFor(cluster: MixedCluster, version: Version, name: string): Promise<{ token: Promise<number> }> {
  const { locks } = await cluster.connect(inShop(cluster), version);
  const token = locks.request(name, ({ fencingToken }) => fencingToken);
  token.catch(() => undefined); // A test that fails earlier closes the client.
  await expect.poll(() => locks.query({ prefix: name })).toMatchObject([{ waiterCount: 1 }]);
  return { token };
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

/** Waits until no node would run a command of the state machine again after a restart. */
const expectOutcomes = (cluster: MixedCluster): Promise<void> =>
  eventually(async () => {
    const { clusterStatus } = await libraryOf("current");
    const { nodes } = await clusterStatus({ cluster: CLUSTER, ...cluster.login("admin") });
    expect(nodes.map(({ detail }) => detail?.machine?.logs)).toEqual(IDS.map(() => "outcomes"));
  });

describe.skipIf(releasedMissing)(`an upgrade from the latest release${releasedSkipNote}`, { timeout: 360_000 }, () => {
  beforeAll(() => distOf("released"));

  test("fails no call and loses no write, lock, queued request, ephemeral key or watch of a client of either version", async () => {
    const cluster = await MixedCluster.open(RELEASED_CONFIGURATION, { stateMachine: STATE_MACHINE });
    await Promise.all(IDS.map((id) => cluster.start(id, "released")));
    const old = await startUser(cluster, "released");
    const current = await startUser(cluster, "current");
    const users = [old, current];
    const writer = await queueFor(cluster, "current", "document");
    const oldWaiter = await queueFor(cluster, "released", current.holder.name);
    // This client opens its session now and is idle until the end, so the upgraded nodes can learn of the session only
    // from snapshots.
    const idle = await cluster.connect(inShop(cluster), "released");
    const idleRevision = await idle.kv.put("idle", "before");
    await Promise.all(IDLE_ACCOUNTS.map((account) => old.ledger.commands.add({ account, n: 0 })));
    // Write enough to trigger a snapshot, so that the upgraded nodes must load the namespace and its locks from a
    // snapshot of the old release.
    await Promise.all(Array.from({ length: 200 }, () => old.graft.kv.increment("filler")));
    for (const id of IDS)
      await expect.poll(async () => (await cluster.node(id).call("report")).snapshotIndex).toBeGreaterThan(0);
    const load = new Load(users.map(({ graft, ledger }) => ({ kv: graft.kv, ledger })));

    const leadMixed = async (id: string): Promise<void> => {
      await cluster.makeLeader(id);
      await expectRenewals(cluster, inShop(cluster));
      await removeManyKeys(cluster);
      for (const user of users) expect(await user.backUp()).toMatchObject({ namespaces: 1, featureLevel: 4 });
      await load.paused(() => expectSameState(cluster));
    };
    const steps: Steps = {
      "a follower is upgraded": () => cluster.makeLeader("n3").then(() => cluster.restartAs("n1", "current")),
      "the upgraded node leads two old ones": () => leadMixed("n1"),
      "it is rolled back while the others are still old": () => cluster.restartAs("n1", "released"),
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
    await load.verify({ kv: old.graft.kv, ledger: old.ledger }, IDLE_ACCOUNTS);
    await old.reader.release();
    const revision = await current.reader.kv.put("end", "");
    await current.reader.release();
    expect(await writer.token).toBeGreaterThan(revision);
    for (const { holder, operator } of users) {
      await holder.sees({ revision });
      load.verifyWatched(holder.changes);
      expect(await operator.namespaces()).toMatchObject([
        { name: "default", keys: 0 },
        { name: "shop", limits: { watchers: 77 } },
      ]);
    }

    // Closing a client ends the lease that the release granted, with its lock and its ephemeral key.
    await current.graft.close();
    expect(await oldWaiter.token).toBeGreaterThan(revision);
    await old.holder.sees({ key: current.holder.name, cause: "closed" });

    await expectOutcomes(cluster);
    await Promise.all(IDS.map((id) => cluster.node(id).kill()));
    // The nodes have left the old commands behind, so a state machine without any of them has the same state.
    await Promise.all(IDS.map((id) => cluster.start(id, "current", { stateMachine: WITHOUT_COMMANDS })));
    await load.verify({ kv: old.graft.kv, ledger: old.ledger }, IDLE_ACCOUNTS);
    const expectation = { type: "revision", revision: idleRevision } as const;
    expect(await idle.kv.compareAndSet("idle", expectation, "after")).toMatchObject({ done: true });
    await expectSameState(cluster);
    expect(cluster.failures).toEqual([]);
  });
});
