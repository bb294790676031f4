/**
 * Tests the size of the writes that fill a spare segment, the file that is prepared in the background for the log to
 * continue in. On a slow disk, the number of writes decides how long that takes.
 */
import { expect, test, vi } from "vitest";
import { io } from "../../../src/lib/storage/io.ts";
import { DiskFileSystem } from "../../../src/lib/storage/real-file-system.ts";
import { scratchFolder } from "./scratch.ts";
import { append, commands, formation, NOTHING, open, write } from "./support.ts";

const KIB = 1024;

/** Appends entries until the storage starts to prepare a spare segment of 2 MiB, and blocks the first write to it. */
async function creatingSpare() {
  const chunksKib = [];
  let held = null;
  let resume = () => {};
  const fileSystem = new DiskFileSystem(async (name, ...args) => {
    if (held !== null && name === "write" && args[1].every((byte) => byte === 0)) {
      chunksKib.push(args[1].length / KIB);
      await held;
    }
    return io(name, ...args);
  });
  const storage = await open(fileSystem, {
    folder: scratchFolder(),
    segmentBytes: 256 * KIB,
    segmentBytesMax: 2048 * KIB,
  });
  await append(storage, { ...NOTHING, formation });
  held = new Promise((resolve) => {
    resume = resolve;
  });
  let index = 0;
  const add = (bytes) => append(storage, write(...commands(1, ++index, index, bytes)));
  for (const bytes of [238 * KIB, 3 * KIB]) await add(bytes);
  await vi.waitFor(() => expect(chunksKib).toEqual([32]), 10_000);
  return { storage, add, resume, chunksKib };
}

test.each([
  [100, 32],
  [60_000, 480],
])(
  "when each append has %i bytes, the next segment file is preallocated in the background in writes of %i KiB",
  async (bytes, chunkKib) => {
    const { storage, add, resume, chunksKib } = await creatingSpare();
    await add(bytes);
    resume();
    await vi.waitFor(() => expect(chunksKib.slice(1, 4)).toEqual([chunkKib, chunkKib, chunkKib]), 10_000);
    await storage.close();
  },
);

test.each(["an append", "closing"])(
  "the background preallocation of the next segment file speeds up when %s has to wait for it",
  async (waiter) => {
    const { storage, add, resume, chunksKib } = await creatingSpare();
    const waiting = waiter === "closing" ? storage.close() : add(300 * KIB);
    resume();
    await waiting;
    await storage.close();
    expect(chunksKib.slice(0, 3)).toEqual([32, 1024, 992]);
  },
);
