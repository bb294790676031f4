/** Tests that each read of a snapshot verifies its checksums, however long ago the file was written or opened. */
import { randomBytes } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, truncateSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { describe, expect, onTestFinished, test } from "vitest";
import { MemoryFileSystem } from "../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { BLOCK_BYTES } from "../../../src/lib/storage/block-checksums.ts";
import type { FileSystem } from "../../../src/lib/storage/file-system.ts";
import { readFolder } from "../../../src/lib/storage/read-folder.ts";
import { realFileSystem } from "../../../src/lib/storage/real-file-system.ts";
import { append, commands, FOLDER, formation, open, refusal, write } from "./support.ts";

const DATA = randomBytes(3 * BLOCK_BYTES + 100);
const PATH = join(FOLDER, "snapshot.dat");

/** Returns a storage with a snapshot of `DATA`, written in chunks that do not line up with the checksummed blocks. */
async function written(disk: FileSystem, folder = FOLDER) {
  const storage = await open(disk, { folder });
  await append(storage, write(...commands(1, 1, 3)));
  const sink = await storage.snapshots.begin({ index: 2, term: 1 }, formation.configuration);
  for (let at = 0; at < DATA.length; at += 5000) await sink.write(DATA.subarray(at, at + 5000));
  await sink.commit();
  return storage;
}

const READERS = {
  "the node that wrote it": async (disk: FileSystem) => (await written(disk)).snapshots,
  "a pin": async (disk: FileSystem) => (await written(disk)).snapshots.pin(),
  "a restarted node": async (disk: FileSystem) => {
    await (await written(disk)).close();
    return (await open(disk)).snapshots;
  },
  "a rescue": async (disk: FileSystem) => {
    await (await written(disk)).close();
    return (await readFolder(disk, FOLDER)).snapshots;
  },
};

describe.each(Object.entries(READERS))("a read of the snapshot by %s", (_, readerOn) => {
  test("returns any requested range of an undamaged snapshot", async () => {
    const reader = await readerOn(new MemoryFileSystem());
    for (const offset of [0, 1, BLOCK_BYTES - 1, BLOCK_BYTES, DATA.length - 1, DATA.length, DATA.length + 1])
      for (const length of [0, 1, BLOCK_BYTES, 2 * DATA.length])
        expect(DATA.subarray(offset, offset + length).equals(await reader.read(offset, length))).toBe(true);
  });

  test.each([0, BLOCK_BYTES - 1, BLOCK_BYTES, DATA.length - 1])(
    "fails after byte %d of the file was corrupted, with LOG_DAMAGED",
    async (at) => {
      const disk = new MemoryFileSystem();
      const reader = await readerOn(disk);
      await reader.read(0, DATA.length);
      disk.corrupt(PATH, at, Uint8Array.of((DATA[at] ?? 0) ^ 1));
      const error = { code: "LOG_DAMAGED", values: { file: PATH, offset: at - (at % BLOCK_BYTES) } };
      expect(await refusal(reader.read(at, 1))).toEqual(error);
      expect(await refusal(reader.read(0, DATA.length))).toEqual(error);
    },
  );
});

test("a read of a snapshot that was truncated on a real disk fails, and does not return fewer bytes", async () => {
  const folder = mkdtempSync(join(tmpdir(), "graft-reads-"));
  const storage = await written(realFileSystem, folder);
  onTestFinished(() => storage.close().then(() => rmSync(folder, { recursive: true })));
  const file = join(folder, "snapshot.dat");
  expect(storage.snapshots.pin().dataCrc).toBe(crc32(readFileSync(file).subarray(0, DATA.length)));
  truncateSync(file, BLOCK_BYTES);
  const error = { code: "LOG_DAMAGED", values: { file, offset: BLOCK_BYTES } };
  expect(await refusal(storage.snapshots.read(BLOCK_BYTES, 10))).toEqual(error);
});

test("opening the storage reads each byte of the snapshot only once, so the bytes that it decodes are those that it has verified", async () => {
  const disk = new MemoryFileSystem();
  await (await written(disk)).close();
  const openFile = disk.open.bind(disk);
  let bytesRead = 0;
  disk.open = async (path, mode) => {
    const file = await openFile(path, mode);
    const read = (buffer: Uint8Array, position: number) => {
      bytesRead += buffer.length;
      return file.read(buffer, position);
    };
    return path === PATH ? { ...file, read } : file;
  };
  await open(disk);
  expect(bytesRead).toBe(disk.contents(PATH).length);
});
