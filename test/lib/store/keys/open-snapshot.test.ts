import fc from "fast-check";
import { expect, test } from "vitest";
import { encodeLeaderCommand } from "../../../../src/lib/service/apply/envelope.ts";
import { Sessions } from "../../../../src/lib/service/apply/sessions.ts";
import { KvWriter } from "../../../../src/lib/store/keys/bytes.ts";
import { decodeResult, encodeCommand, type KvItem, putItem } from "../../../../src/lib/store/keys/format.ts";
import { KvMachine } from "../../../../src/lib/store/keys/state-machine.ts";
import { Store } from "../../../../src/lib/store/store.ts";
import { JournalMachine } from "../../raft/driver/journal-machine.ts";

const KIB = 1024;
const keyAt = (at: number): string => String(at).padStart(4, "0");

/**
 * Returns the snapshot chunks that the releases 0.1 and 0.2 write for these items. The current code must write the
 * same.
 */
function releasedChunks(model: ReadonlyMap<string, KvItem>): Buffer[] {
  const chunks = [new KvWriter().value(new KvWriter().u8(1).u64(model.size).bytes())];
  let chunk = chunks[0] ?? new KvWriter();
  for (const item of [...model.values()].sort((a, b) => (a.key < b.key ? -1 : 1))) {
    if (chunk.length >= 64 * KIB) {
      chunk = new KvWriter();
      chunks.push(chunk);
    }
    chunk.value(putItem(new KvWriter(), item).bytes());
  }
  return chunks.map((each) => each.bytes());
}

/** Writes 1000 keys of 1 KiB. */
function fill(machine: KvMachine, revision: number): KvMachine {
  for (let at = 0; at < 1000; at += 1) machine.set(keyAt(at), Buffer.alloc(KIB, revision), revision);
  return machine;
}

test("a snapshot shows the state at its beginning although writes go on while it is read, and keeps the chunk format of releases 0.1 and 0.2", () => {
  const key = fc.constantFrom("\0", "1\0", "1\0\0", "\xc3\xa9", ...Array.from({ length: 12 }, (_, at) => String(at)));
  const bytes = fc.constantFrom(null, 0, 5, 22_000, 22_001, 33_000, 70_000);
  const step = fc.oneof(
    { weight: 8, arbitrary: fc.record({ type: fc.constant("write"), key, bytes }) },
    { weight: 1, arbitrary: fc.record({ type: fc.constant("begin") }) },
    { weight: 3, arbitrary: fc.record({ type: fc.constant("read"), which: fc.nat() }) },
  );
  fc.assert(
    fc.property(fc.array(step, { maxLength: 100, size: "max" }), (steps) => {
      const model = new Map<string, KvItem>();
      const machine = new KvMachine();
      const open: { chunks: IterableIterator<Uint8Array>; read: Uint8Array[]; expected: Buffer[] }[] = [];
      for (const [revision, each] of steps.entries()) {
        if (each.type === "begin") open.push({ chunks: machine.snapshot(), read: [], expected: releasedChunks(model) });
        else if (each.type === "read") {
          const snapshot = open[each.which % open.length];
          const next = snapshot?.chunks.next();
          if (next?.done === false) snapshot?.read.push(next.value);
        } else {
          const value = each.bytes === null ? null : Buffer.alloc(each.bytes, revision);
          machine.set(each.key, value, revision);
          value === null ? model.delete(each.key) : model.set(each.key, { key: each.key, revision, value });
        }
      }
      for (const { chunks, read, expected } of open) {
        const all = [...read, ...chunks];
        expect(all.map(({ length }) => length)).toEqual(expected.map(({ length }) => length));
        expect(Buffer.concat(all).equals(Buffer.concat(expected))).toBe(true);
      }
    }),
    { numRuns: 100 },
  );
});

test("an open snapshot retains one old value for each key that is overwritten before the snapshot reaches it, and frees that value once read", () => {
  const machine = fill(new KvMachine(), 1);
  const bytes = machine.allocatedBytes;
  const chunks = machine.snapshot();
  const extraKib = (): number => (machine.allocatedBytes - bytes) / KIB;
  expect(extraKib()).toBeLessThan(4);
  for (let count = 0; count < 8; count += 1) chunks.next();
  for (const revision of [2, 3, 4]) fill(machine, revision);
  expect(extraKib()).toBeGreaterThan(400);
  expect(extraKib()).toBeLessThan(650);
  for (let count = 0; count < 7; count += 1) chunks.next();
  expect(extraKib()).toBeLessThan(100);
  expect([...chunks]).toHaveLength(1);
  expect(extraKib()).toBe(0);
});

test("an open snapshot is not affected by a restore, or by the writes after it", async () => {
  const machine = fill(new KvMachine(), 1);
  const expected = Buffer.concat([...machine.snapshot()]);
  const chunks = machine.snapshot();
  await machine.restore(
    (async function* () {
      yield* fill(new KvMachine(), 2).snapshot();
    })(),
  );
  fill(machine, 3);
  expect(Buffer.concat([...chunks]).equals(expected)).toBe(true);
});

test.each([0, 4])(
  "a node's snapshot that is abandoned after %i chunks keeps no old values in any namespace",
  async (count) => {
    const store = new Store();
    const sessions = new Sessions(new JournalMachine(), store);
    sessions.apply(encodeLeaderCommand(new Uint8Array()), 1);
    const machines = [store.state.keys, store.namespaces.add("other", 1).state.keys];
    for (const machine of machines) fill(machine, 1);
    const before = store.footprint();
    expect(before.bytes).toBeGreaterThan(2000 * KIB);
    const chunks = sessions.snapshot();
    for (let read = 0; read < count; read += 1) await chunks.next();
    await chunks.return();
    for (const machine of machines) fill(machine, 2);
    expect(store.footprint()).toEqual(before);
  },
);

test("a delete returns the revision of the deleted key, although another key's record is moved into the freed memory", () => {
  const machine = new KvMachine();
  for (const [at, key] of ["a", "b"].entries()) machine.set(key, new Uint8Array(1), at + 1);
  const command = encodeCommand({ type: "delete", key: "a" });
  expect(decodeResult(machine.apply(command, 3))).toEqual({ type: "written", revision: 1 });
});
