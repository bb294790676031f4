/**
 * The current code must read what release 0.2.0 wrote, which is at feature level 2. The fixtures must never change.
 *
 * Leases, claims, TTLs, limits, sessions and a typed state machine are both in the snapshots and in the logs of the
 * data folders.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { type Graft, type LockState, type Member, restore } from "../../src/index.ts";
import { readFolder } from "../../src/lib/storage/read-folder.ts";
import { realFileSystem } from "../../src/lib/storage/real-file-system.ts";
import { fromHex, toHex } from "../lib/wire/bytes.ts";
import { testFolder } from "../support/live-cluster.ts";
import { clusterOn } from "./fixture-cluster.ts";
import { type Exchange, fixturesOf, okResponse, rawClient } from "./fixture-files.ts";
import type definition from "./stock-machine.mjs";

interface Manifest {
  readonly clusterId: string;
  readonly voters: readonly Member[];
  /** The key, the revision and the value in hex of every entry of the store. */
  readonly entries: readonly string[];
  readonly locks: readonly LockState[];
  readonly machine: object;
  /**
   * A watch cursor for the prefix `late/`. `changes` has the key, the revision and the kind of each change after it.
   */
  readonly cursor: string;
  readonly changes: readonly string[];
  /** Requests that clients of release 0.2.0 sent, and the leader's responses, in hex. */
  readonly commands: Record<"inSnapshot" | "inLog", Exchange>;
  readonly reads: Record<"get" | "locks" | "limits" | "machine" | "watch" | "election", Exchange>;
}

const { manifest, unzipped, dataFolderOf } = fixturesOf<Manifest>("0.2.0");
const { clusterId, voters } = manifest;
const OPTIONS = { stateMachine: new URL("stock-machine.mjs", import.meta.url) };

/**
 * Checks the part of the state that must also survive a restore from a backup: keys, state machine, limits and `once`
 * jobs.
 */
async function expectState(graft: Graft, entries: readonly string[]): Promise<void> {
  const { items } = await graft.kv.list();
  expect(items.map(({ key, revision, value }) => `${key} ${revision} ${toHex(value)}`)).toEqual(entries);
  expect(await graft.machine<typeof definition>().queries.all()).toEqual(manifest.machine);
  expect(await graft.limits.get()).toMatchObject({ watchers: 77, holders: 88 });
  for (const name of ["early", "late"]) expect(await graft.once(name, () => undefined)).toMatchObject({ ran: false });
}

test("the fixtures of release 0.2.0 contain a snapshot and every type of log entry that feature level 2 introduced", async () => {
  const snapshot = unzipped("a", "snapshot.dat.gz");
  expect({ data: snapshot[0], file: snapshot.readUInt16LE(snapshot.length - 6) }).toEqual({ data: 2, file: 3 });
  const { recovered, snapshots, configuration, close } = await readFolder(realFileSystem, await dataFolderOf("a"));
  await close();
  const later = recovered.entries.filter(({ index }) => index > (snapshots.latest?.last.index ?? 0));
  const envelopes = later.flatMap((entry) => (entry.type === "command" ? [entry.command[0]] : []));
  expect([configuration?.featureLevel, new Set(envelopes)]).toEqual([2, new Set([4, 5, 6])]);
});

test("the current code starts a cluster on the data folders of release 0.2.0, with their keys, locks, sessions, watch cursors and state machine", async () => {
  const { servers, nodes, graft } = await clusterOn(
    await Promise.all(voters.map(({ id }) => dataFolderOf(id))),
    OPTIONS,
  );
  for (const node of nodes) expect(await node.report()).toMatchObject({ clusterId, voters });
  expect(await graft.locks.query()).toMatchObject(manifest.locks);

  const watch = graft.kv.watch({ prefix: "late/", after: manifest.cursor });
  const { value: batch } = await watch.next();
  await watch.return();
  if (batch?.type !== "changes") throw new Error("the cursor gave a reset");
  const changes = batch.changes.map((one) => `${one.key} ${one.revision} ${one.type === "put" ? "put" : one.cause}`);
  expect(changes).toEqual(manifest.changes);

  const send = await rawClient(servers);
  // A command that is sent again gets its first response, and is not executed a second time.
  for (const exchange of Object.values(manifest.commands))
    await expect.poll(() => send("propose", exchange)).toEqual(okResponse(fromHex(exchange.response)));
  // Do not compare the recorded read of the limits, because later releases may return more limits.
  const { limits: _, ...reads } = manifest.reads;
  for (const [name, exchange] of Object.entries(reads)) {
    const { result } = okResponse(fromHex(exchange.response));
    await expect.poll(() => send("read", exchange), { message: name }).toMatchObject({ result });
  }
  await expectState(graft, manifest.entries);
});

async function restoredBackup(): Promise<string> {
  const file = join(await testFolder(), "fixture.backup");
  writeFileSync(file, unzipped("fixture.backup.gz"));
  return (await restore(file, { dataDir: join(await testFolder(), "restored"), maxTtlMs: 0 })).folder;
}

test.each([
  ["a backup is restored", restoredBackup],
  ["a restored folder opens", () => dataFolderOf("restored")],
])(
  "with data from release 0.2.0, %s without its ephemeral keys, and a key with a TTL still expires",
  async (_, folder) => {
    const { graft } = await clusterOn([await folder()], OPTIONS);
    await expect.poll(() => graft.kv.get("soon")).toBeNull();
    await expectState(
      graft,
      manifest.entries.filter((entry) => !entry.includes("/ephemeral ")),
    );
  },
);
