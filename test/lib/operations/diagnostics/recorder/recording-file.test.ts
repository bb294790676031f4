/** Recording files get numbered names, are limited in number, and never overwrite an existing file. */
import { normalize } from "node:path";
import { describe, expect, test } from "vitest";
import { MemoryFileSystem } from "../../../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { saveAs, saveInFolder } from "../../../../../src/lib/operations/diagnostics/recorder/recording-file.ts";
import type { FileSystem } from "../../../../../src/lib/storage/file-system.ts";

const BYTES = Uint8Array.of(1, 2, 3);

async function contents(files: FileSystem, path: string): Promise<number[]> {
  const file = await files.open(path, "existing");
  const bytes = new Uint8Array(await file.size());
  await file.read(bytes, 0);
  await file.close();
  return [...bytes];
}

describe("saving a recording in a folder", () => {
  test("gives the file the first unused number, and returns its path", async () => {
    const files = new MemoryFileSystem();
    expect(await saveInFolder(files, "/data/n1", "n1", BYTES)).toBe(normalize("/data/n1/recording-n1-1.graft"));
    expect(await saveInFolder(files, "/data/n1", "n1", Uint8Array.of(9))).toBe(
      normalize("/data/n1/recording-n1-2.graft"),
    );
    expect(await saveInFolder(files, "/data/n1", "n2", BYTES)).toBe(normalize("/data/n1/recording-n2-1.graft"));
    expect(await contents(files, "/data/n1/recording-n1-1.graft")).toEqual([1, 2, 3]);
    expect(await contents(files, "/data/n1/recording-n1-2.graft")).toEqual([9]);
  });

  test("is refused when the node already has ten recordings, so that repeated failures cannot fill the disk", async () => {
    const files = new MemoryFileSystem();
    for (let number = 1; number <= 10; number++) await saveInFolder(files, "/d", "n1", BYTES);
    await expect(saveInFolder(files, "/d", "n1", BYTES)).rejects.toMatchObject({
      code: "RECORDING_NOT_WRITTEN",
      values: { file: "/d", reason: "there are 10 recordings of n1 already" },
    });
    expect(await files.list("/d")).toHaveLength(10);
  });
});

describe("saving a recording fails", () => {
  test("if the file already exists, and leaves that file unchanged", async () => {
    const files = new MemoryFileSystem();
    await files.makeFolder("/d");
    expect(await saveAs(files, "/d/mine", BYTES)).toBe("/d/mine");
    const refused = saveAs(files, "/d/mine", Uint8Array.of(7));
    await expect(refused).rejects.toMatchObject({ code: "RECORDING_NOT_WRITTEN", values: { file: "/d/mine" } });
    expect(await contents(files, "/d/mine")).toEqual([1, 2, 3]);
  });

  test("if the disk is full, and leaves no file behind", async () => {
    const files = new MemoryFileSystem();
    const full: FileSystem = {
      makeFolder: (path) => files.makeFolder(path),
      list: (path) => files.list(path),
      open: async (path, mode) => {
        const file = await files.open(path, mode);
        const sync = (): Promise<void> => Promise.reject(new Error("ENOSPC"));
        const write = (bytes: Uint8Array, position: number): Promise<void> => file.write(bytes, position);
        return {
          read: (b, p) => file.read(b, p),
          write,
          sync,
          size: () => file.size(),
          close: () => file.close(),
        };
      },
      rename: (from, to) => files.rename(from, to),
      remove: (path) => files.remove(path),
      syncFolder: (path) => files.syncFolder(path),
      lock: (folder) => files.lock(folder),
    };
    const refused = saveInFolder(full, "/d", "n1", BYTES);
    await expect(refused).rejects.toMatchObject({ code: "RECORDING_NOT_WRITTEN", values: { reason: "ENOSPC" } });
    expect(await files.list("/d")).toEqual([]);
  });
});
