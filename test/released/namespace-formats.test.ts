/**
 * The current code reads the entries, the snapshot and the backup with which namespaces were first stored. The
 * fixtures must never change.
 */
import { join } from "node:path";
import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { MemoryFileSystem } from "../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { restoreBackup } from "../../src/lib/node/restore/restore.ts";
import { verify } from "../../src/lib/operations/backup/verify.ts";
import { environmentOn, FOLDER, Replica, startOn } from "../lib/node/restore/old-cluster.ts";
import { fromHex, toHex } from "../lib/wire/bytes.ts";
import { fixturesOf } from "./fixture-files.ts";

interface Manifest {
  readonly entries: readonly string[];
  readonly results: readonly string[];
  readonly snapshot: string;
}

const { manifest } = fixturesOf<Manifest>("namespaces");

test("namespace entries that an earlier version logged still give their recorded results, and build the same state as its snapshot", async () => {
  const replayed = new Replica();
  const restored = new Replica();
  const responses = manifest.entries.map((entry, at) => replayed.sessions.apply(fromHex(entry), at + 1));
  expect(responses.map((response) => response.type === "ok" && toHex(response.result))).toEqual(manifest.results);
  await restored.sessions.restore(Readable.from([fromHex(manifest.snapshot)]));
  for (const replica of [replayed, restored]) {
    expect(toHex(await replica.data())).toBe(manifest.snapshot);
    const namespaces = replica.store.namespaces.all().map(({ name, isDeleting, limits, state }) => ({
      name,
      isDeleting,
      limits,
      keys: state.keys.size,
      clockMs: state.clockMs,
      evicted: [...state.leases.all()].map(({ isEvicted }) => isEvicted),
    }));
    expect(namespaces).toMatchObject([
      { name: "default", isDeleting: false, limits: { sessions: 500 }, keys: 2, clockMs: 0, evicted: [] },
      { name: "shop", isDeleting: false, limits: { storeBytes: 2 ** 32 }, keys: 3, clockMs: 250, evicted: [true] },
      { name: "old", isDeleting: true, limits: { storeBytes: 2 ** 26 }, keys: 3, clockMs: 0, evicted: [false] },
    ]);
  }
});

test("a backup with namespaces from an earlier version passes verify(), and is restored without its ephemeral keys", async () => {
  const file = join(import.meta.dirname, "fixtures/namespaces/fixture.backup.gz");
  expect(await verify(file)).toMatchObject({ featureLevel: 3, namespaces: 1, keys: 5 });
  const disk = new MemoryFileSystem();
  expect(await restoreBackup(file, { dataDir: FOLDER }, environmentOn(disk))).toMatchObject({ namespaces: 1, keys: 4 });
  const shop = (await startOn(disk)).replica.store.namespaces.get("shop");
  expect(Buffer.from(shop?.state.keys.get("plain")?.value ?? []).toString()).toBe("shop");
});
