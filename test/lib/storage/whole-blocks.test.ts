/**
 * Tests that the log writes whole disk blocks. To overwrite part of a block, the kernel would first read the block from
 * the disk, and the writing thread would wait for that.
 */
import { expect, test, vi } from "vitest";
import { io } from "../../../src/lib/storage/io.ts";
import { DiskFileSystem, realFileSystem } from "../../../src/lib/storage/real-file-system.ts";
import { scratchFolder } from "./scratch.ts";
import { append, commands, formation, NOTHING, open, write } from "./support.ts";

test("every write to the log ends on a 4 KiB block boundary, even for a large batch or a new segment", async () => {
  const options = { folder: scratchFolder(), segmentBytes: 2 << 20, segmentBytesMax: 2 << 20 };
  const spy = vi.fn(io);
  const storage = await open(new DiskFileSystem(spy), options);
  spy.mockClear();
  const entries = [40, 5000, 600_000, 600_000, 1_500_000, 40].flatMap((bytes, at) =>
    commands(1, at + 1, at + 1, bytes),
  );
  await append(storage, { ...NOTHING, formation });
  for (const entry of entries) await append(storage, write(entry));
  await storage.close();

  const ends = spy.mock.calls.flatMap(([name, , bytes, position]) => (name === "write" ? position + bytes.length : []));
  expect(ends.length).toBeGreaterThan(10);
  expect(ends.filter((end) => end % 4096 !== 0)).toEqual([]);
  const again = await open(realFileSystem, options);
  await again.close();
  expect(again.recovered.tornBytes).toBe(0);
  expect(again.recovered.entries.map(({ command }) => command.length)).toEqual([
    40, 5000, 600_000, 600_000, 1_500_000, 40,
  ]);
});
