/** What the storage reports, and what it releases, when the disk fails during a start, a probe for space or a close. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { MemoryFileSystem } from "../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import type { File, OpenMode } from "../../../src/lib/storage/file-system.ts";
import { isFolderLocked } from "../../../src/lib/storage/folder-lock.ts";
import type { Io } from "../../../src/lib/storage/io-calls.ts";
import { poolIo } from "../../../src/lib/storage/io-pool.ts";
import { DiskFileSystem } from "../../../src/lib/storage/real-file-system.ts";
import { testFolder } from "../../support/live-cluster.ts";
import { append, commands, FOLDER, formation, open, takeSnapshot, write } from "./support.ts";

const LAST = { index: 2, term: 1 };

const errorOf = (code: string): Error => Object.assign(new Error(code), { code });

/** Knows which files are open, and can fail the reads of the snapshot. */
class WatchedDisk extends MemoryFileSystem {
  readonly openFiles = new Map<File, string>();
  snapshotReadError: Error | null = null;

  override async open(path: string, mode: OpenMode): Promise<File> {
    const file = await super.open(path, mode);
    this.openFiles.set(file, path);
    return {
      ...file,
      read: async (buffer, position) => {
        if (this.snapshotReadError !== null && path.endsWith("snapshot.dat")) throw this.snapshotReadError;
        return file.read(buffer, position);
      },
      close: () => {
        this.openFiles.delete(file);
        return file.close();
      },
    };
  }
}

async function withSnapshot() {
  const disk = new WatchedDisk();
  const storage = await open(disk);
  await append(storage, write(...commands(1, 1, 3)));
  await takeSnapshot(storage, LAST);
  return { disk, storage };
}

test("a close releases all files and the lock, even if the unfinished snapshot cannot be removed", async () => {
  const { disk, storage } = await withSnapshot();
  storage.snapshots.pin();
  await takeSnapshot(storage, { index: 3, term: 1 });
  await storage.snapshots.begin({ index: 3, term: 1 }, formation.configuration);
  disk.failOperation = () => errorOf("EROFS");
  await storage.close();
  expect([...disk.openFiles.values()]).toEqual([]);
  expect(await disk.lock(FOLDER)).not.toBeNull();
});

test("a snapshot that cannot be read at the start is reported as unreadable, not as damaged, and opens later", async () => {
  const { disk, storage } = await withSnapshot();
  await storage.close();
  disk.snapshotReadError = errorOf("EIO");
  await expect(open(disk)).rejects.toMatchObject({ code: "DATA_FOLDER_UNREADABLE", values: { reason: "EIO" } });
  expect([...disk.openFiles.values()]).toEqual([]);
  disk.snapshotReadError = null;
  expect((await open(disk)).snapshots.latest?.last).toEqual(LAST);
});

test("a probe for a snapshot's space tells a full disk from a failed one, and leaves no file", async () => {
  const { disk, storage } = await withSnapshot();
  const names = () => disk.names(FOLDER).filter((name) => name.startsWith("snapshot"));
  const probe = (code: string | null): Promise<boolean> => {
    disk.failOperation = ({ type, path }) =>
      code !== null && type === "write" && path.includes("snapshot") ? errorOf(code) : null;
    return storage.snapshots.hasSpaceFor({ last: LAST, configuration: formation.configuration, bytes: 1000 });
  };
  expect([await probe(null), names()]).toEqual([true, ["snapshot.dat"]]);
  expect([await probe("ENOSPC"), names()]).toEqual([false, ["snapshot.dat"]]);
  await expect(probe("EIO")).rejects.toMatchObject({ code: "STORAGE_FAILED" });
  expect(names()).toEqual(["snapshot.dat"]);
});

test("a failed sync of a folder, or of a new folder's parent, is reported", async () => {
  const closedDescriptor = 2 ** 30;
  const io = ((name, ...args) => (name === "fsync" ? poolIo(name, closedDescriptor) : poolIo(name, ...args))) as Io;
  const disk = new DiskFileSystem(io);
  const folder = await testFolder();
  await expect(disk.syncFolder(folder)).rejects.toMatchObject({ code: "EBADF" });
  await expect(disk.makeFolder(join(folder, "n1"))).rejects.toMatchObject({ code: "EBADF" });
});

test("a lock whose last step fails does not stay held", async () => {
  const folder = await testFolder();
  const io = ((name, ...args) => (name === "stat" ? poolIo(name, join(folder, "gone")) : poolIo(name, ...args))) as Io;
  await expect(new DiskFileSystem(io).lock(folder)).rejects.toMatchObject({ code: "ENOENT" });
  expect(await isFolderLocked(folder)).toBe(false);
});
