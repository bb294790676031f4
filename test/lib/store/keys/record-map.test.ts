import fc from "fast-check";
import { expect, test, vi } from "vitest";
import type { KvItem } from "../../../../src/lib/store/keys/format.ts";
import { KeyRecord } from "../../../../src/lib/store/keys/record.ts";
import { RecordMap } from "../../../../src/lib/store/keys/record-map.ts";

const NAMES = ["\0", "1\0", "\xff", "\xc3\xa9", ...Array.from({ length: 36 }, (_, at) => String(at))];
const KIB = 1024;
/** The revisions begin just below 2 ** 32, so that both of their 32-bit halves are tested. */
const FIRST_REVISION = 2 ** 32 - 50;

const itemOf = (key: string, bytes: number, revision = 1): KvItem => ({
  key,
  revision,
  value: new Uint8Array(bytes).fill(revision % 251),
});
const shown = (item: KvItem | null | undefined): string | null =>
  item ? `${item.key} ${item.revision} ${Buffer.from(item.value).toString("hex")}` : null;
const keyAt = (at: number): string => String(at).padStart(6, "0");

test("a record map behaves like a sorted map while values change their sizes", () => {
  const name = fc.constantFrom(...NAMES);
  const write = fc.tuple(name, fc.constantFrom(0, 1, 7, 8, 9, 30, 600));
  // Each run is a series of writes or a series of deletions, so that many of the map's blocks split and merge.
  const run = fc.record({ isSet: fc.boolean(), writes: fc.array(write, { maxLength: 60, size: "max" }), from: name });
  fc.assert(
    fc.property(fc.integer({ min: 2, max: 8 }), fc.array(run, { maxLength: 8 }), (blockLength, runs) => {
      const model = new Map<string, KvItem>();
      const map = new RecordMap(blockLength);
      let revision = FIRST_REVISION;
      for (const { isSet, writes, from } of runs) {
        for (const [key, bytes] of writes) {
          const item = itemOf(key, bytes, ++revision);
          isSet ? model.set(key, item) : model.delete(key);
          isSet ? map.set(item, item.revision - FIRST_REVISION) : map.delete(key);
        }
        const rest = [...model.keys()].sort().filter((key) => key >= from);
        const ends = NAMES.filter((to) => to >= from);
        expect(map.size).toBe(model.size);
        expect(NAMES.map((key) => shown(map.get(key)))).toEqual(NAMES.map((key) => shown(model.get(key))));
        expect(Array.from(map.from(from), shown)).toEqual(rest.map((key) => shown(model.get(key))));
        for (const { revision: last } of model.values())
          expect(Array.from(map.from(from, last - FIRST_REVISION), ({ key }) => key).join()).toBe(
            rest.filter((key) => (model.get(key)?.revision ?? 0) <= last).join(),
          );
        expect(ends.map((to) => map.count(from, to))).toEqual(ends.map((to) => rest.filter((key) => key < to).length));
      }
    }),
    { numRuns: 100 },
  );
});

test("listing only the old records of a map skips 10,000 newer records without visiting each one", () => {
  const map = new RecordMap();
  for (const key of ["", "z"]) map.set(itemOf(key, 0), 0);
  for (let at = 0; at < 10_000; at += 1) map.set(itemOf(keyAt(at), 0), 1);
  const visits = vi.spyOn(KeyRecord.prototype, "generation", "get");
  expect(Array.from(map.from("", 0), ({ key }) => key)).toEqual(["", "z"]);
  expect(visits.mock.calls.length).toBeLessThanOrEqual(512);
  visits.mockRestore();
});

test("a map with a few small keys takes less than 4 KiB", () => {
  const map = new RecordMap();
  for (let at = 0; at < 10; at += 1) map.set(itemOf(keyAt(at), 10 * at), 0);
  expect(map.allocatedBytes).toBeLessThan(4 * KIB);
});

test("the memory of a map stays close to the size of its data when every value changes its size", () => {
  const map = new RecordMap();
  for (const bytes of [256, 3000, 1000, 256]) {
    for (let at = 0; at < 3000; at += 1) map.set(itemOf(keyAt((at * 7) % 3000), bytes), 0);
    expect(map.allocatedBytes).toBeLessThan(1.3 * 3000 * bytes);
  }
});

test("deleting all but a few scattered keys frees almost all of the map's memory", () => {
  const map = new RecordMap();
  for (let at = 0; at < 20_000; at += 1) map.set(itemOf(keyAt(at), 100), 0);
  for (let at = 0; at < 20_000; at += 1) if (at % 200 !== 0) map.delete(keyAt(at));
  expect(map.size).toBe(100);
  expect(map.allocatedBytes).toBeLessThan(32 * KIB);
});

test("inserting 2,000 keys in descending order does not waste memory on nearly empty blocks", () => {
  const map = new RecordMap();
  for (let at = 0; at < 255; at += 1) map.set(itemOf(keyAt(at), 0), 0);
  for (let at = 2255; at >= 255; at -= 1) map.set(itemOf(keyAt(at), 0), 0);
  expect(map.allocatedBytes).toBeLessThan(200 * KIB);
});

test("deleting a large value frees its buffer at once, even if something still refers to that buffer", () => {
  const map = new RecordMap();
  map.set(itemOf("large", 200 * KIB), 0);
  const page = map.get("large")?.value.buffer;
  map.delete("large");
  expect(page?.byteLength).toBe(0);
});
