/**
 * The current code must read what each release since 0.3.0 wrote. Those releases are at feature level 3, and from
 * 0.16.0 on at level 4. The fixtures come from `write-fixtures.mjs` and must never change.
 *
 * Namespaces, their sessions, deletions, evictions, counters and all kinds of claims are both in the snapshots and in
 * the logs. At level 4, so are writes with a lifetime rule.
 */
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { releasesSince } from "../../scripts/releases.mjs";
import { connect, connectOperator, type Graft, type LockState, type Member, restore } from "../../src/index.ts";
import { readFolder } from "../../src/lib/storage/read-folder.ts";
import { realFileSystem } from "../../src/lib/storage/real-file-system.ts";
import { fromHex, toHex } from "../lib/wire/bytes.ts";
import { testFolder } from "../support/live-cluster.ts";
import { clusterOn } from "./fixture-cluster.ts";
import { type Exchange, fixturesOf, okResponse, rawClient } from "./fixture-files.ts";

interface NamespaceFixture {
  /** Every key of the namespace, with its revision and its value in hex. */
  readonly entries: readonly string[];
  readonly locks: readonly LockState[];
  /**
   * A watch cursor for the prefix `late/`. `changes` has the key, the revision and the kind of each change after it.
   */
  readonly cursor: string;
  readonly changes: readonly string[];
  /** Requests that the release's clients sent, and the leader's responses, in hex. The commands are increments. */
  readonly commands: Record<"inSnapshot" | "inLog", Exchange>;
  readonly reads: Record<"get" | "count" | "list" | "locks", Exchange>;
}

interface Manifest {
  readonly clusterId: string;
  readonly voters: readonly Member[];
  readonly namespaces: Record<"default" | "shop", NamespaceFixture>;
  /** The namespaces and the clients that the release listed to an operator. */
  readonly listed: readonly object[];
  readonly clients: readonly object[];
}

const ACCESS = { cluster: "fixture", callTimeoutMs: 30_000 };

/** Checks the part of the state that must also survive a restore from a backup: keys, `once` jobs and a counter. */
async function expectState(graft: Graft, entries: readonly string[]): Promise<void> {
  await using mirror = await graft.kv.mirror();
  expect([...mirror].map(([key, { revision, value }]) => `${key} ${revision} ${toHex(value)}`)).toEqual(entries);
  for (const name of ["early", "late"]) expect(await graft.once(name, () => undefined)).toMatchObject({ ran: false });
  expect(await graft.kv.increment("counter")).toBe(15);
}

/** Checks that the updated keys have kept their TTL or their lease, and that the permanent counters have got a TTL. */
async function expectLifetimes({ kv }: Graft): Promise<void> {
  const { items } = await kv.listWithTtl({ prefix: "", after: "", consistency: "linearizable" });
  const withTtl = items.filter(({ ttlMs }) => ttlMs > 0).map(({ key }) => key);
  expect(withTtl).toEqual(["early/hits", "early/ttl", "late/hits", "late/ttl"]);
  expect(items.filter(({ ephemeral }) => ephemeral).map(({ key }) => key)).toEqual([
    "early/ephemeral",
    "late/ephemeral",
  ]);
}

describe.each(releasesSince("0.3.0"))("with the fixtures of the release %s", (version) => {
  const { manifest, dataFolderOf } = fixturesOf<Manifest>(version);
  const { clusterId, voters } = manifest;
  const isAtLevel4 = releasesSince("0.16.0").includes(version);

  test("the data folders are at the release's feature level, and contain a snapshot and every type of log entry that the store uses at that level", async () => {
    const { recovered, snapshots, configuration, close } = await readFolder(realFileSystem, await dataFolderOf("a"));
    await close();
    const later = recovered.entries.filter(({ index }) => index > (snapshots.latest?.last.index ?? index));
    const envelopes = new Set(later.flatMap((entry) => (entry.type === "command" ? [entry.command[0]] : [])));
    expect([configuration?.featureLevel, envelopes]).toEqual(
      isAtLevel4 ? [4, new Set([4, 5, 6, 7, 12])] : [3, new Set([4, 5, 6, 7])],
    );
  });

  test("the current code starts a cluster on the data folders, with the keys, locks, sessions and watch cursors of each namespace", async () => {
    const { servers, nodes } = await clusterOn(await Promise.all(voters.map(({ id }) => dataFolderOf(id))));
    for (const node of nodes) expect(await node.report()).toMatchObject({ clusterId, voters });
    const operator = await connectOperator({ ...ACCESS, servers });
    onTestFinished(() => operator.close());
    expect(await operator.namespaces()).toMatchObject(manifest.listed);
    expect(await operator.clients()).toMatchObject(manifest.clients);

    for (const [namespace, { locks, cursor, changes, commands, reads, entries }] of Object.entries(
      manifest.namespaces,
    )) {
      await using graft = await connect({ ...ACCESS, servers, namespace });
      expect(await graft.locks.query()).toMatchObject(locks);
      const { value: batch } = await graft.kv.watch({ prefix: "late/", after: cursor }).next();
      const seen = batch?.type === "changes" ? batch.changes : [];
      expect(seen.map((one) => `${one.key} ${one.revision} ${one.type === "put" ? "put" : one.cause}`)).toEqual(
        changes,
      );

      const send = await rawClient(servers, namespace);
      // An increment that is sent again gets its first response, and does not count a second time.
      for (const command of Object.values(commands))
        await expect.poll(() => send("propose", command)).toEqual(okResponse(fromHex(command.response)));
      for (const read of Object.values(reads))
        await expect
          .poll(() => send("read", read))
          .toMatchObject({ result: okResponse(fromHex(read.response)).result });
      await expectState(graft, entries);
      if (isAtLevel4) await expectLifetimes(graft);

      const isFree = (name: string, options = {}): Promise<boolean> =>
        graft.locks.request(name, { ...options, ifAvailable: true }, (lock) => lock !== null);
      expect(await isFree("document", { mode: "shared" })).toBe(true);
      expect([await isFree("document"), await isFree("pool", { limit: 3 })]).toEqual([false, false]);
    }
  });

  async function restoredBackup(): Promise<string> {
    const file = join(import.meta.dirname, `fixtures/${version}/fixture.backup.gz`);
    return (await restore(file, { dataDir: join(await testFolder(), "restored"), maxTtlMs: 0 })).folder;
  }

  test.each([
    ["a backup is restored", restoredBackup],
    ["a restored folder opens", () => dataFolderOf("restored")],
  ])("%s with its namespaces and keys, but without its leases", async (_, folder) => {
    const { servers } = await clusterOn([await folder()]);
    const operator = await connectOperator({ ...ACCESS, servers });
    onTestFinished(() => operator.close());
    const shop = { name: "shop", leases: 0, limits: { storeBytes: 2 ** 27, sessions: 77 } };
    await expect.poll(() => operator.namespaces()).toMatchObject([{ name: "default", leases: 0 }, shop]);
    for (const [namespace, { entries }] of Object.entries(manifest.namespaces)) {
      await using graft = await connect({ ...ACCESS, servers, namespace });
      const kept = entries.filter((entry) => !entry.includes("/ephemeral "));
      await expectState(graft, kept);
    }
  });
});
