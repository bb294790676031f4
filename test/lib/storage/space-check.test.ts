/** What `hasSpaceFor` writes to find out whether a snapshot fits. */
import { brotliCompressSync, constants } from "node:zlib";
import { expect, test } from "vitest";
import { MemoryFileSystem } from "../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { SnapshotFiles } from "../../../src/lib/storage/snapshots.ts";
import { FOLDER, formation } from "./support.ts";

const SNAPSHOT = { last: { index: 9, term: 1 }, configuration: formation.configuration, bytes: 2.5 * 2 ** 20 + 7 };

/** Checks for space `count` times, and returns the file that each check has written and removed. */
async function filesOfChecks(count: number): Promise<Buffer[]> {
  const disk = new MemoryFileSystem();
  await disk.makeFolder(FOLDER);
  const files: Buffer[] = [];
  const remove = disk.remove.bind(disk);
  disk.remove = (path) => {
    if (disk.names(FOLDER).length > 0) files.push(Buffer.from(disk.contents(path)));
    return remove(path);
  };
  const snapshots = new SnapshotFiles(disk, FOLDER, null);
  for (let check = 0; check < count; check++) expect(await snapshots.hasSpaceFor(SNAPSHOT)).toBe(true);
  expect([files.length, disk.names(FOLDER)]).toEqual([count, []]);
  return files;
}

test("a check for space writes the snapshot's size in bytes that a volume cannot compress", async () => {
  const file = Buffer.concat(await filesOfChecks(1));
  const params = { [constants.BROTLI_PARAM_QUALITY]: 2, [constants.BROTLI_PARAM_LGWIN]: 24 };
  expect(brotliCompressSync(file, { params }).length).toBeGreaterThanOrEqual(SNAPSHOT.bytes);
  expect(file.length).toBeLessThan(SNAPSHOT.bytes + 1024);
});

test("checks for space never write a block twice, so a volume cannot deduplicate them", async () => {
  const blockBytes = 4096;
  const blocks = (await filesOfChecks(2)).flatMap((file) =>
    Array.from({ length: Math.floor(file.length / blockBytes) }, (_, at) =>
      file.toString("latin1", at * blockBytes, (at + 1) * blockBytes),
    ),
  );
  expect(new Set(blocks).size).toBe(blocks.length);
});
