import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { byteStringOf, KvWriter } from "../../../../src/lib/store/keys/bytes.ts";
import {
  decodeCommand,
  decodeQuery,
  decodeResult,
  type Expectation,
  encodeCommand,
  encodeQuery,
  KEY_BYTES_MAX,
  type KvCommand,
  VALUE_BYTES_MAX,
} from "../../../../src/lib/store/keys/format.ts";
import { encodeHeader } from "../../../../src/lib/store/keys/snapshot.ts";
import { KvMachine, storedBytes } from "../../../../src/lib/store/keys/state-machine.ts";

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

const key = fc.constantFrom("a", "b", "ab", "é", "\u{1f600}", "\uffff").map(byteStringOf);
const value = fc.uint8Array({ maxLength: 4 });
const expectation: fc.Arbitrary<Expectation> = fc.oneof(
  fc.constant({ type: "absent" } as const),
  fc.nat(40).map((revision) => ({ type: "revision", revision }) as const),
  value.map((one) => ({ type: "value", value: one }) as const),
);
const command: fc.Arbitrary<KvCommand> = fc.oneof(
  fc.record({ type: fc.constant("put" as const), key, value }),
  fc.record({ type: fc.constant("delete" as const), key }),
  fc.record({ type: fc.constant("cas" as const), key, expectation, value }),
  fc.record({ type: fc.constant("cad" as const), key, expectation }),
);
const commands = fc.array(command, { maxLength: 40 });

async function* streamed(chunks: Iterable<Uint8Array>, cut = Number.POSITIVE_INFINITY) {
  for (const chunk of chunks)
    for (let at = 0; at < chunk.length; at += cut) yield chunk.subarray(at, Math.min(chunk.length, at + cut));
}

function machineAfter(history: readonly KvCommand[]): KvMachine {
  const machine = new KvMachine();
  for (const [at, one] of history.entries()) machine.apply(encodeCommand(one), at + 1);
  return machine;
}

const list = (machine: KvMachine, prefix = "", after = "", limit = 1000) => {
  const query = { type: "list", prefix: byteStringOf(prefix), after, limit, withValues: true } as const;
  const page = decodeResult(machine.query(encodeQuery(query)));
  if (page?.type !== "page") throw new Error("not a page");
  return page;
};

/** A model of the state machine, built on a plain map. */
class Twin {
  readonly entries = new Map<string, { revision: number; value: Uint8Array }>();

  apply(one: KvCommand, index: number) {
    const stored = this.entries.get(one.key);
    if ((one.type === "cas" || one.type === "cad") && !this.#met(one.expectation, stored))
      return { type: "conflict", revision: stored?.revision ?? 0 };
    if (one.type === "delete" || one.type === "cad") {
      this.entries.delete(one.key);
      return { type: "written", revision: stored?.revision ?? 0 };
    }
    this.entries.set(one.key, { revision: index, value: one.value });
    return { type: "written", revision: index };
  }

  #met(expected: Expectation, stored: { revision: number; value: Uint8Array } | undefined): boolean {
    if (expected.type === "absent") return stored === undefined;
    if (stored === undefined) return false;
    return expected.type === "revision"
      ? stored.revision === expected.revision
      : String([...stored.value]) === String([...expected.value]);
  }
}

describe("the key-value state machine", () => {
  test("does what a plain map would do, and lists in the order of the keys' bytes", () => {
    fc.assert(
      fc.property(commands, (history) => {
        const machine = new KvMachine();
        const twin = new Twin();
        for (const [at, one] of history.entries())
          expect(decodeResult(machine.apply(encodeCommand(one), at + 1))).toEqual(twin.apply(one, at + 1));
        const expected = [...twin.entries].sort(([a], [b]) =>
          Buffer.compare(Buffer.from(a, "latin1"), Buffer.from(b, "latin1")),
        );
        const items = list(machine).items.map((item) => [item.key, { revision: item.revision, value: item.value }]);
        expect(items).toEqual(expected);
        expect(machine.size).toBe(expected.length);
      }),
    );
  });

  test("answers an undecodable command with invalid, and changes nothing", () => {
    const machine = machineAfter([{ type: "put", key: "a", value: bytes("1") }]);
    const before = machine.hash();
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 40 }), (noise) => {
        fc.pre(decodeCommand(noise) === null);
        expect(decodeResult(machine.apply(noise, 2))).toEqual({ type: "invalid" });
      }),
    );
    expect(machine.hash()).toBe(before);
  });

  test.each([
    ["an empty key", { type: "put", key: "", value: bytes("") }],
    ["a key that is too long", { type: "delete", key: "k".repeat(1025) }],
    ["a key that is not UTF-8", { type: "delete", key: "\xff" }],
    ["a value that is too long", { type: "put", key: "k", value: new Uint8Array(VALUE_BYTES_MAX + 1) }],
  ] as const)("does not decode a command with %s", (_, one) => {
    expect(decodeCommand(encodeCommand(one))).toBeNull();
  });

  test("does not decode a command with trailing bytes", () => {
    expect(decodeCommand(Buffer.concat([encodeCommand({ type: "delete", key: "k" }), Uint8Array.of(0)]))).toBeNull();
  });

  test("refuses a query that it does not understand", () => {
    expect(() => new KvMachine().query(Uint8Array.of(9))).toThrow(expect.objectContaining({ code: "INVALID_OPTION" }));
  });

  test("pages through a prefix, and returns each of its keys once and no other key", () => {
    const machine = machineAfter(
      ["p1", "p2", "p3", "q", "o"].map((name) => ({ type: "put", key: name, value: bytes(name) })),
    );
    const seen: string[] = [];
    for (let after = "", more = true; more; after = seen.at(-1) ?? "") {
      const page = list(machine, "p", after, 2);
      seen.push(...page.items.map((item) => item.key));
      more = page.more;
    }
    expect(seen).toEqual(["p1", "p2", "p3"]);
  });

  test("ends a page at the size limit, but always returns at least one key", () => {
    const large = new Uint8Array(VALUE_BYTES_MAX);
    const machine = machineAfter(["a", "b"].map((name) => ({ type: "put", key: name, value: large })));
    const page = list(machine);
    expect([page.items.length, page.more]).toEqual([1, true]);
  });
});

describe("a stored value", () => {
  const found = (machine: KvMachine, name: string) =>
    decodeResult(machine.query(encodeQuery({ type: "get", key: name })));

  test("is a copy of the command's bytes, whether it is new or overwrites another", () => {
    const machine = new KvMachine();
    for (const [at, text] of ["first", "other", "longer"].entries()) {
      const encoded = encodeCommand({ type: "put", key: "a", value: bytes(text) });
      machine.apply(encoded, at + 1);
      encoded.fill(0);
      expect(found(machine, "a")).toEqual({ type: "found", revision: at + 1, value: bytes(text) });
    }
  });

  test("is returned in its own buffer, so transferring it to a worker detaches no other value", () => {
    const machine = machineAfter(["a", "b"].map((name) => ({ type: "put", key: name, value: bytes(name) }) as const));
    const one = found(machine, "a");
    const other = found(machine, "b");
    const [first, second] = list(machine).items;
    const values = [one?.type === "found" && one.value, first?.value].map((each) => each || bytes("none"));
    structuredClone(values, { transfer: values.map(({ buffer }) => buffer as ArrayBuffer) });
    expect(values.map(({ length }) => length)).toEqual([0, 0]);
    expect(other).toMatchObject({ value: bytes("b") });
    expect(second).toMatchObject({ value: bytes("b") });
    expect(found(machine, "a")).toMatchObject({ value: bytes("a") });
  });

  test("stays unchanged in an open snapshot when its key is overwritten, also in a restored state machine", async () => {
    const machine = machineAfter([{ type: "put", key: "a", value: bytes("one") }]);
    const before = machine.snapshot();
    const other = new KvMachine();
    await other.restore(streamed(machine.snapshot()));
    const between = other.snapshot();
    for (const each of [machine, other]) {
      each.apply(encodeCommand({ type: "put", key: "a", value: bytes("two") }), 2);
      each.apply(encodeCommand({ type: "put", key: "a", value: bytes("six") }), 3);
      expect(found(each, "a")).toEqual({ type: "found", revision: 3, value: bytes("six") });
    }
    expect(Buffer.concat([...before])).toEqual(Buffer.concat([...between]));
    expect(machine.hash()).toBe(other.hash());
  });
});

describe("a snapshot", () => {
  test("restores to the same state, however its chunks are cut", async () => {
    await fc.assert(
      fc.asyncProperty(commands, fc.integer({ min: 1, max: 50 }), async (history, cut) => {
        const machine = machineAfter(history);
        const other = machineAfter([{ type: "put", key: "old", value: bytes("old") }]);
        await other.restore(streamed(machine.snapshot(), cut));
        expect(other.hash()).toBe(machine.hash());
        expect(list(other)).toEqual(list(machine));
      }),
      { numRuns: 50 },
    );
  });

  test("does not include commands that are applied while it is being read", () => {
    fc.assert(
      fc.property(commands, commands, (before, later) => {
        const machine = machineAfter(before);
        const expected = Buffer.concat([...machine.snapshot()]);
        const chunks = machine.snapshot();
        for (const [at, one] of later.entries()) machine.apply(encodeCommand(one), 100 + at);
        expect(Buffer.concat([...chunks])).toEqual(expected);
      }),
    );
  });

  test("has the same bytes for the same state, in whatever order it was written", () => {
    const put = (machine: KvMachine, name: string, index: number) =>
      machine.apply(encodeCommand({ type: "put", key: name, value: bytes(name) }), index);
    const one = new KvMachine();
    const other = new KvMachine();
    for (const at of [1, 2, 3, 4, 5]) put(one, `k${at}`, at);
    put(other, "gone", 1);
    for (const at of [5, 3, 1, 2, 4]) put(other, `k${at}`, at);
    expect(other.hash()).not.toBe(one.hash());
    other.apply(encodeCommand({ type: "delete", key: "gone" }), 9);
    expect(other.hash()).toBe(one.hash());
  });

  const record = (name: string, size = 1, revisionHigh = 0): KvWriter =>
    new KvWriter().key(name).u32(revisionHigh).u32(1).value(new Uint8Array(size));
  function snapshotOf(records: readonly KvWriter[]): AsyncIterable<Uint8Array> {
    const writer = new KvWriter().raw(encodeHeader(records.length));
    for (const each of records) writer.value(each.bytes());
    return streamed([writer.bytes()], writer.length);
  }

  test("with the longest key, the largest value and the highest revision is restored, and its bytes count towards the quota", async () => {
    const machine = new KvMachine();
    const longest = "k".repeat(KEY_BYTES_MAX);
    await machine.restore(snapshotOf([record("k", 0), record(longest, VALUE_BYTES_MAX, 2 ** 21 - 1)]));
    expect(machine.get(longest)?.revision).toBe(2 ** 53 - 2 ** 32 + 1);
    expect(machine.bytes).toBe(storedBytes("k", "") + storedBytes(longest, { length: VALUE_BYTES_MAX }));
  });

  test.each([
    ["keys that are out of order", [record("b"), record("a")]],
    ["a key after a longer one that begins with it", [record("ab"), record("a")]],
    ["the same key twice", [record("a"), record("a")]],
    ["a key that is not UTF-8", [record("a\xff")]],
    ["a key that is too long", [record("k".repeat(KEY_BYTES_MAX + 1))]],
    ["a value that is too large", [record("a", VALUE_BYTES_MAX + 1)]],
    ["a revision that is not a safe integer", [record("a", 1, 2 ** 21)]],
    ["bytes after a value", [record("a").u8(0)]],
    ["a record that ends after its key", [new KvWriter().key("a")]],
  ])("with %s is refused", async (_, records) => {
    await expect(new KvMachine().restore(snapshotOf(records))).rejects.toMatchObject({ code: "SNAPSHOT_UNREADABLE" });
  });

  test("that is cut short is refused, and the state is kept", async () => {
    const machine = machineAfter([{ type: "put", key: "a", value: bytes("1") }]);
    const whole = Buffer.concat([...machine.snapshot()]);
    const kept = machine.hash();
    for (let end = 0; end < whole.length; end += 1) {
      const cut = streamed([whole.subarray(0, end)]);
      await expect(machine.restore(cut)).rejects.toMatchObject({ code: "SNAPSHOT_UNREADABLE" });
    }
    expect(machine.hash()).toBe(kept);
  });
});

describe("decoding", () => {
  test("returns a value or null for random bytes, and never throws", () => {
    const versioned = fc.uint8Array({ maxLength: 60 }).map((noise) => Uint8Array.of(1, ...noise));
    fc.assert(
      fc.property(fc.oneof(fc.uint8Array(), versioned), (noise) => {
        for (const decode of [decodeCommand, decodeQuery, decodeResult]) expect(() => decode(noise)).not.toThrow();
      }),
      { numRuns: 500 },
    );
  });

  test("gives back what was encoded", () => {
    fc.assert(
      fc.property(command, (one) => {
        expect(decodeCommand(encodeCommand(one))).toEqual(one);
      }),
    );
  });
});

test("a put and a get are encoded as exactly the bytes that the documentation shows", () => {
  const hex = (one: Uint8Array): string => Buffer.from(one).toString("hex");
  expect(hex(encodeCommand({ type: "put", key: "k", value: bytes("v") }))).toBe("010100016b0000000176");
  expect(hex(encodeQuery({ type: "get", key: "k" }))).toBe("011000016b");
});
