/**
 * The storage on a disk that enforces the rules of Windows: an open file is neither renamed, replaced nor removed,
 * and no folder is synced.
 */
import { readdirSync, statSync } from "node:fs";
import { expect, test } from "vitest";
import { openElectionFolder } from "../../../src/lib/node/compat/data-folder.ts";
import { saveInFolder } from "../../../src/lib/operations/diagnostics/recorder/recording-file.ts";
import { openFormationFile } from "../../../src/lib/storage/formation-file.ts";
import { io } from "../../../src/lib/storage/io.ts";
import type { Io } from "../../../src/lib/storage/io-calls.ts";
import { DiskFileSystem, realFileSystem } from "../../../src/lib/storage/real-file-system.ts";
import { scratchFolder } from "./scratch.ts";
import { append, commands, formation, INCARNATION, NOTHING, open, takeSnapshot, write } from "./support.ts";

function windowsDisk() {
  const openPaths = new Map<unknown, unknown>();
  /** The removals that this disk has refused. The storage ignores such failures, so the test must check this list. */
  const refusedRemovals: unknown[] = [];
  const isOpen = (path: unknown): boolean => [...openPaths.values()].includes(path);
  const strict: Io = async (name, ...args) => {
    const [first] = args;
    const syncsFolder = name === "fsync" && statSync(String(openPaths.get(first))).isDirectory();
    if (syncsFolder || ((name === "rename" || name === "unlink") && args.some(isOpen))) {
      if (name === "unlink") refusedRemovals.push(first);
      throw Object.assign(new Error(`EPERM: operation not permitted, ${name}`), { code: "EPERM" });
    }
    const result = await io(name, ...args);
    if (name === "open") openPaths.set(result, first);
    if (name === "close") openPaths.delete(first);
    return result;
  };
  return { fileSystem: new DiskFileSystem(strict), folder: scratchFolder(), openPaths, refusedRemovals };
}

test("under the file rules of Windows, the storage switches segments and replaces a snapshot that is open", async () => {
  const { fileSystem, folder, openPaths, refusedRemovals } = windowsDisk();
  const errors: Error[] = [];
  for (const first of [1, 21]) {
    const storage = await open(fileSystem, { folder });
    storage.onLost((error) => errors.push(error));
    if (first === 1) await append(storage, { ...NOTHING, formation });
    for (let index = first; index < first + 20; index++) {
      await append(storage, write(...commands(1, index, index, 1000)));
      if (index % 9 > 0) continue;
      await takeSnapshot(storage, { index, term: 1 });
      expect(Buffer.from(await storage.snapshots.read(0, 100)).toString()).toBe(`state at ${index}`);
      storage.forget({ index, term: 1 });
    }
    await storage.snapshots.begin({ index: 50, term: 1 }, formation.configuration);
    await storage.close();
  }
  expect({ errors, refusedRemovals, open: openPaths.size }).toEqual({ errors: [], refusedRemovals: [], open: 0 });
  expect(readdirSync(folder).filter((name) => !/^segment-\d+\.log$/.test(name))).toEqual(["snapshot.dat"]);
  const storage = await open(realFileSystem, { folder });
  await storage.close();
  expect(storage.snapshots.latest?.last.index).toBe(36);
  expect(storage.recovered.entries).toEqual(commands(1, 37, 40, 1000));
});

test("under the file rules of Windows, the formation file, a recording and the state file of protocol graft can be written", async () => {
  const { fileSystem, folder } = windowsDisk();
  for (let start = 1; start <= 2; start++) {
    await (await openFormationFile({ fileSystem, folder, incarnation: INCARNATION })).save({ type: "free" });
    await saveInFolder(fileSystem, folder, "n1", Buffer.from("recorded"));
    const election = await openElectionFolder({ fileSystem, folder, clusterName: "zy", id: "n1", makeId: () => "" });
    expect(election.ballot.term).toBe(start - 1);
    await election.save({ term: start, votedFor: "n1" });
    await election.close();
  }
});
