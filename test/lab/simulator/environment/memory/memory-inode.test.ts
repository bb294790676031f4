/** How a file of the in-memory file system grows. */
import { expect, test } from "vitest";
import {
  changeInode,
  crashInode,
  newInode,
  syncInode,
} from "../../../../../src/lab/simulator/environment/memory/memory-inode.ts";

test("a file that grows by 1,024 appends is copied only when it has doubled", () => {
  const inode = newInode("file");
  const allocations = new Set<ArrayBufferLike>();
  for (let position = 0; position < 1024; position++) {
    changeInode(inode, { bytes: Buffer.of(position), position });
    syncInode(inode);
    allocations.add(inode.visible.buffer).add(inode.durable.buffer);
  }
  expect(allocations.size).toBe(2 * 11);
  expect([...inode.durable]).toEqual(Array.from({ length: 1024 }, (_, position) => position % 256));
});

test("a write beyond the end of a file leaves zeros, also where a crash has lost a write", () => {
  const inode = newInode("file");
  changeInode(inode, { bytes: Buffer.of(1, 2), position: 0 });
  syncInode(inode);
  changeInode(inode, { bytes: Buffer.of(3), position: 2 });
  crashInode(inode, () => 0);
  changeInode(inode, { bytes: Buffer.of(4), position: 3 });
  expect([...inode.visible]).toEqual([1, 2, 0, 4]);
});
