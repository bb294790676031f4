import { expect, onTestFinished, test } from "vitest";
import { allocateEntry, fitEntryPages } from "../../../src/lib/platform/entry-pages.ts";

const KIB = 1024;

test("under a memory limit of 64 MiB, allocateEntry packs large log entries into shared buffers of 1 MiB", () => {
  fitEntryPages(64 * KIB * KIB);
  onTestFinished(() => fitEntryPages(Number.POSITIVE_INFINITY));
  // Allocate an entry so large that it fills a buffer of its own, so that the next entry starts a new buffer.
  allocateEntry(33 * KIB * KIB);
  const entries = Array.from({ length: 3 }, () => allocateEntry(400 * KIB));
  expect(entries.map(({ byteOffset }) => byteOffset)).toEqual([0, 400 * KIB, 0]);
  expect(entries.map(({ buffer }) => buffer === entries[0]?.buffer)).toEqual([true, true, false]);
  expect(entries[0]?.buffer.byteLength).toBe(KIB * KIB);
});
