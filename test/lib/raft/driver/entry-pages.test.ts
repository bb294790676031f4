import { expect, onTestFinished, test } from "vitest";
import { allocateEntry, fitEntryPages } from "../../../../src/lib/raft/driver/apply/entry-pages.ts";

const KIB = 1024;

test("large entries share a page until it is full, and a small container gets small pages", () => {
  fitEntryPages(64 * KIB * KIB);
  onTestFinished(() => fitEntryPages(Number.POSITIVE_INFINITY));
  // This fills a page of its own, whatever was allocated before.
  allocateEntry(33 * KIB * KIB);
  const entries = Array.from({ length: 3 }, () => allocateEntry(400 * KIB));
  expect(entries.map(({ byteOffset }) => byteOffset)).toEqual([0, 400 * KIB, 0]);
  expect(entries.map(({ buffer }) => buffer === entries[0]?.buffer)).toEqual([true, true, false]);
  expect(entries[0]?.buffer.byteLength).toBe(KIB * KIB);
});
