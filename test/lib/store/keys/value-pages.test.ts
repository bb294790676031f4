/** A snapshot moves values out of sparse pages, and leaves the others where they are. */
import { expect, test } from "vitest";
import { KvMachine, REPACK_BYTES_MAX } from "../../../../src/lib/store/keys/state-machine.ts";

const VALUE_BYTES = 1024;
const keysTo = (count: number): string[] => Array.from({ length: count }, (_, at) => `k${at}`);
const pagesOf = (machine: KvMachine, keys: string[]) => keys.map((key) => machine.get(key)?.value.buffer);

function filled(keys: string[]): KvMachine {
  const machine = new KvMachine();
  for (const [at, key] of keys.entries()) machine.set(key, Buffer.alloc(VALUE_BYTES, at), at + 1);
  return machine;
}

/** Takes a snapshot, and returns the number of `keys` whose values it has moved. */
function movedBySnapshot(machine: KvMachine, keys: string[]): number {
  const before = pagesOf(machine, keys);
  for (const _ of machine.snapshot());
  return pagesOf(machine, keys).filter((page, at) => page !== before[at]).length;
}

test("a snapshot of full pages copies no value", () => {
  const keys = keysTo(800);
  // The first values may share a page with those of another test.
  expect(movedBySnapshot(filled(keys), keys.slice(8))).toBe(0);
});

test.each([
  ["deleted", null],
  ["overwritten", Buffer.alloc(2000)],
])("the pages of %s values are freed, and the other values stay the same", (_, replacement) => {
  const keys = keysTo(800);
  const machine = filled(keys);
  const kept = keys.filter((_, at) => at % 8 === 0);
  for (const key of keys) if (!kept.includes(key)) machine.set(key, replacement, 1000);
  const hash = machine.hash();
  expect(new Set(pagesOf(machine, kept)).size).toBeLessThanOrEqual(15);
  expect(machine.hash()).toBe(hash);
});

test("one snapshot moves a limited amount", () => {
  const movedMax = REPACK_BYTES_MAX / VALUE_BYTES;
  const keys = keysTo(2 * movedMax + 200);
  const machine = filled(keys);
  for (const key of keys.filter((_, at) => at % 2 === 1)) machine.set(key, null, 1);
  expect(movedBySnapshot(machine, keys)).toBe(movedMax);
});
