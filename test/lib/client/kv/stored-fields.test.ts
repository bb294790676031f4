/** An update of a JSON key writes only the top-level fields that its function changes, or is refused. */
import { randomUUID } from "node:crypto";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { z } from "zod";
import { StoredFields } from "../../../../src/lib/client/kv/stored-fields.ts";
import { checkedInput, checkedOrNull } from "../../../../src/lib/client/values/json-value.ts";
import type { InputSchema } from "../../../../src/lib/service/typed-machine/definition.ts";
import { repeats } from "../../../support/repeats.ts";
import { SEED } from "../../../support/seed.ts";

// biome-ignore lint/suspicious/noExplicitAny: each row has a shape of its own
type Doc = any;

const schemaOf = (parse: (value: Doc) => Doc): InputSchema<Doc> => ({
  "~standard": { validate: (value) => ({ value: parse(value) }) },
});

/** Strips the fields whose names begin with `_`. */
const strip = (value: unknown): Doc =>
  JSON.parse(JSON.stringify(value, (name, field) => (name.startsWith("_") ? undefined : field)));
const STRIPPING = schemaOf(strip);

const textOf = (value: unknown): string => (typeof value === "string" ? value : JSON.stringify(value));

async function updated(schema: InputSchema, stored: unknown, change: (value: Doc) => Doc): Promise<string> {
  const output = (await checkedOrNull(schema, "k", textOf(stored)))?.output;
  const fields = new StoredFields(schema, "k", textOf(stored), output);
  const result = change(output);
  return await fields.textWith(result, await checkedInput(schema, "k", fields.inputFor(result)));
}

/**
 * A value that is given as a string is a JSON text, and is compared as one. An outcome that is a RegExp is a refusal.
 */
type Row = [title: string, schema: InputSchema, stored: unknown, change: (value: Doc) => Doc, outcome: unknown];

/** `test.each` would shorten the titles, by which the mutants find their tests. */
function testRows(rows: readonly Row[]): void {
  for (const [title, schema, stored, change, outcome] of rows)
    test(title, async () => {
      const text = updated(schema, stored, change);
      if (outcome instanceof RegExp)
        await expect(text).rejects.toMatchObject({ code: "INVALID_VALUE", message: expect.stringMatching(outcome) });
      else expect(typeof outcome === "string" ? await text : JSON.parse(await text)).toEqual(outcome);
    });
}

const HIDES = /in which the schema hides stored data/;
const READS_DIFFERENTLY = /reads the result differently, or refuses it/;
const LOSES_DIGITS = /more digits than JavaScript keeps/;

const role = z.enum(["guest", "admin"]).catch("guest");
const withFlag = (x: z.ZodType) => z.object({ on: z.boolean(), x });
const off = (value: Doc): Doc => ({ ...value, on: false });
const withX = (change: (x: Doc) => Doc) => (value: Doc) => ({ ...value, x: change(value.x) });
const raised = (item: Doc): Doc => ({ ...item, n: item.n + 1 });
const appending = (item: unknown) => (all: Doc) => [...(all ?? []), item];
const item = z.object({ n: z.number() });
const mail = z.object({ type: z.literal("mail") });
const A = { n: 1, _: "a" };
const B = { n: 2, _: "b" };

/** Each has a schema, a stored value in which that hides something, and a change that would lose it. */
const HIDING: [string, z.ZodType, unknown, (x: Doc) => Doc][] = [
  ["an unknown field", item, A, raised],
  ["an unknown field of an item", z.array(item), [{ n: 0 }, A], (all) => all.map(raised)],
  ["an unknown field of an entry", z.record(z.string(), item), { a: A }, () => ({})],
  ["an unknown enum value", z.looseObject({ role }), { role: "owner", n: 1 }, raised],
  ["an unknown enum value in a list", z.array(role), ["admin", "owner"], appending("admin")],
  ["a list that falls back to none", z.array(mail).catch([]), [{ type: "sms" }], appending({ type: "mail" })],
  ["a list that falls back to null", z.array(z.number()).nullable().catch(null), ["a"], appending(1)],
  ["a list that falls back to a text", z.looseObject({ to: z.string().catch("") }), { to: ["a"], n: 1 }, raised],
  [
    "a value that falls back to undefined",
    item.extend({ m: z.number().optional().catch(undefined) }),
    { n: 1, m: "x" },
    ({ n }) => ({ n }),
  ],
  [
    "a filtered item",
    z.array(z.string()).transform((all) => all.filter((one) => one !== "new")),
    ["new", "a"],
    () => ["b"],
  ],
  [
    "a value that only another item may have",
    z.array(item.extend({ max: z.number() }).transform(({ n, max }) => ({ n: Math.min(n, max), max }))),
    [
      { n: 5, max: 9 },
      { n: 5, max: 3 },
    ],
    appending({ n: 0, max: 0 }),
  ],
  ["the digits of a text", z.looseObject({ id: z.coerce.number() }), { id: "812345678901234567", n: 1 }, raised],
];

describe("when the schema hides data in a field", () => {
  testRows(
    HIDING.flatMap(([what, schema, x, change]): Row[] => [
      [`a change of another field keeps ${what}`, withFlag(schema), { on: true, x }, off, { on: false, x }],
      [`a change of that field is refused for ${what}`, withFlag(schema), { on: true, x }, withX(change), HIDES],
    ]),
  );
  testRows([
    ["a change in place is refused", STRIPPING, { x: A }, (doc) => Object.assign(doc.x, { n: 2 }) && doc, HIDES],
    ["deleting the field is refused", STRIPPING, { x: A }, () => ({}), HIDES],
    ["an equal new object is refused", STRIPPING, { x: A }, () => ({ x: { n: 1 } }), HIDES],
    ["a swap of items that look alike is refused", STRIPPING, [A, { ...B, n: 1 }], (all) => all.reverse(), HIDES],
    ["a copy of a list is no change", STRIPPING, { x: [A, B] }, withX((all) => [...all]), { x: [A, B] }],
    ["a result that is no object is refused", STRIPPING, A, () => null, HIDES],
    [
      "moving a fallback to another field is refused",
      z.record(z.string(), z.array(z.object({ role }))),
      { open: [{ role: "owner" }], done: [] },
      ({ open }) => ({ open: [], done: open }),
      HIDES,
    ],
    [
      "data that is nested very deeply stays",
      withFlag(z.any().transform(() => [])),
      `{"on":true,"x":${"[".repeat(20_000)}${"]".repeat(20_000)}}`,
      off,
      `{"on":false,"x":${"[".repeat(20_000)}${"]".repeat(20_000)}}`,
    ],
  ]);
});

const renamed = ({ old, ...rest }: Doc): Doc => ({ ...strip(rest), n: old ?? rest.n });
const snakeCased = schemaOf((all) => all.map(({ user_id }: Doc) => ({ userId: user_id })));
const toSnakeCase = (all: Doc) => all.map(({ userId }: Doc) => ({ user_id: userId }));
const shapes = z.union([z.strictObject({ n: z.number() }), z.strictObject({ old: z.number() }).transform(renamed)]);
let draws = 0;

describe("top-level fields", () => {
  testRows([
    ["an unknown one stays, whatever the function returns", STRIPPING, A, () => ({ m: 2 }), { m: 2, _: "a" }],
    ["__proto__ stays like any other", STRIPPING, '{"__proto__":{"n":1}}', () => ({}), '{"__proto__":{"n":1}}'],
    ["one that falls back stays", withFlag(role), { on: true, x: "owner" }, off, { on: false, x: "owner" }],
    [
      "one that falls back to undefined stays",
      withFlag(z.number().optional().catch(undefined)),
      { on: true, x: "a" },
      () => ({ on: false }),
      { on: false, x: "a" },
    ],
    [
      "setting one to its fallback changes nothing",
      withFlag(role),
      { on: true, x: "owner" },
      withX(() => "guest"),
      { on: true, x: "owner" },
    ],
    [
      "one that falls back can be set, although a field that is left alone has the fallback",
      z.object({ role, other: z.object({ role }) }),
      { role: "owner", other: { role: "guest" } },
      (doc) => ({ ...doc, role: "admin" }),
      { role: "admin", other: { role: "guest" } },
    ],
    ["a trimmed one stays untrimmed", withFlag(z.string().trim()), { on: true, x: " a" }, off, { on: false, x: " a" }],
    ["a default is written", withFlag(z.number().default(5)), { on: true }, off, { on: false, x: 5 }],
    ...["2027-01-09T12:30:00.120Z", 1 / 3].map(
      (at): Row => [
        `a random default is written beside ${at} in one that is left alone`,
        withFlag(z.looseObject({ id: z.number().default(() => ++draws) })),
        { on: true, x: { at } },
        off,
        { on: false, x: { at, id: expect.any(Number) } },
      ],
    ),
    ["a renamed one goes, and an unknown one stays", schemaOf(renamed), { old: 1, _: "a" }, raised, { n: 2, _: "a" }],
    [
      "a renamed one goes if it would only regroup the items of the result",
      schemaOf(({ old, rows }) => ({ rows: old ?? rows })),
      { old: [[1, 2], [3]] },
      () => ({ rows: [[1], [2, 3]] }),
      { rows: [[1], [2, 3]] },
    ],
    ["one that the new shape of the value forbids goes", shapes, { old: 1 }, raised, { n: 2 }],
    [
      "the entries of a Map count as fields",
      schemaOf((doc) => new Map(Object.entries(strip(doc)))),
      { a: A, b: { n: 2 } },
      (map) => ({ a: map.get("a") }),
      { a: A },
    ],
    [
      "they stay if the output differs each time",
      schemaOf((doc) => ({ ...renamed(doc), draw: ++draws })),
      { old: 1, _: "a" },
      () => ({ n: 2 }),
      { n: 2, _: "a" },
    ],
    [
      "an update is refused if the stored ones would undo it",
      z.object({ on: z.boolean(), n: z.number() }).catch({ on: false, n: 0 }),
      { on: false, n: "many" },
      (doc) => ({ ...doc, on: true }),
      READS_DIFFERENTLY,
    ],
    [
      "an unknown one is not dropped because the schema throws",
      schemaOf((doc) => (doc.n === 2 && "_" in doc ? JSON.parse("") : strip(doc))),
      A,
      raised,
      /the schema has thrown/,
    ],
    [
      "too many renamed ones are refused without trying each",
      schemaOf((doc) => ({ all: Object.keys(doc) })),
      Object.fromEntries(Array.from({ length: 5000 }, (_, n) => [`k${n}`, n])),
      () => ({}),
      /too many to tell which/,
    ],
  ]);
});

describe("a change is written if the schema hides nothing in the field", () => {
  const row = (title: string, schema: z.ZodType, x: unknown, change: (x: Doc) => Doc, written: unknown): Row => [
    title,
    withFlag(schema),
    { on: true, x, _: 0 },
    withX(change),
    { on: true, x: written, _: 0 },
  ];
  const sorted = z.array(item).transform((all) => all.toSorted((a, b) => a.n - b.n));
  testRows([
    row("loose objects that are spread", z.array(item.loose()), [A, B], (all) => all.map(raised), [A, B].map(raised)),
    row("trimmed texts", z.array(z.string().trim()), [" a"], appending("b"), ["a", "b"]),
    row("texts in upper case", z.array(z.string().toUpperCase()), ["Maß"], appending("B"), ["MASS", "B"]),
    row("numbers made of texts", z.array(z.coerce.number()), ["1.50", "007"], appending(2), [1.5, 7, 2]),
    row("a replaced null", z.array(z.any().transform((n) => n ?? 0)), [null], appending(2), [0, 2]),
    row(
      "dropped duplicates",
      z.array(z.string()).transform((all) => new Set(all)),
      ["a", "a"],
      appending("b"),
      ["a", "b"],
    ),
    row(
      "an item that moves to the next list",
      z.array(z.array(z.string().trim())),
      [[" a", "b"], ["c"]],
      () => [["a"], ["b", "c"]],
      [["a"], ["b", "c"]],
    ),
    row(
      "an item that moves in place to the list of the next object",
      z.array(z.looseObject({ cards: z.array(z.string().trim()) })),
      [{ cards: [" a"] }, { cards: [] }],
      (all) => all[1].cards.push(all[0].cards.pop()) && all,
      [{ cards: [] }, { cards: ["a"] }],
    ),
    row("a sorted list", sorted, [{ n: 2 }, { n: 1 }], (all) => all.slice(1), [{ n: 2 }]),
    row(
      "a date that the function converts back",
      z.number().transform((ms) => new Date(ms)),
      5,
      (at) => +at + 1,
      6,
    ),
    ["renamed fields that the function names again", snakeCased, [{ user_id: 1 }], toSnakeCase, [{ user_id: 1 }]],
    ["but not beside an unknown field", snakeCased, [{ user_id: 1, _: "a" }], toSnakeCase, HIDES],
    [
      "an output with a cycle",
      schemaOf((doc) => Object.assign(doc, { x: Object.assign(doc.x, { up: doc }), _: undefined })),
      { x: { n: 1 }, _: null },
      ({ x }) => ({ x: { n: x.n + 1 } }),
      { x: { n: 2 }, _: null },
    ],
  ]);
});

/** JavaScript reads both as the same number. */
const ID = "812345678901234567";
const NEXT_ID = "812345678901234568";

describe("when a stored number does not survive JSON.parse", () => {
  testRows([
    ...[ID, `-${ID}`, "1.000000000000000001", "1.0", "1E3", "-0", "1e-400", "0.0000001", `[${ID}, ${NEXT_ID}]`].map(
      (x): Row => [
        `${x} stays in a field that is left alone`,
        schemaOf((doc) => doc),
        ` { "x" : ${x}, "on":true }`,
        off,
        `{"x":${x},"on":false}`,
      ],
    ),
    [
      "the text of an unknown field stays",
      STRIPPING,
      `{"_":{"a\\"]": [1e400]}}`,
      off,
      `{"on":false,"_":{"a\\"]": [1e400]}}`,
    ],
    ["an id that is moved keeps its digits", STRIPPING, `{"x":${ID}}`, withX((id) => [id]), `{"x":[${ID}]}`],
    ["an id can be replaced", STRIPPING, `{"x":${ID}}`, withX(() => 7), '{"x":7}'],
    [
      "one of two ids that are read alike is refused",
      STRIPPING,
      `[${ID},${NEXT_ID}]`,
      (all) => all.slice(1),
      LOSES_DIGITS,
    ],
    [
      "a short number that may be a rounded one is refused",
      STRIPPING,
      '{"x":1.000000000000000001}',
      withX((n) => [n]),
      LOSES_DIGITS,
    ],
    ["an id that has become a text is refused", STRIPPING, `{"x":${ID}}`, withX(String), LOSES_DIGITS],
    [
      "an id that is also stored as a text is written",
      STRIPPING,
      `[${ID},"${ID}"]`,
      (all) => all.reverse(),
      `["${ID}",${ID}]`,
    ],
  ]);
});

test("a refusal names the field, but not the key of a dictionary", async () => {
  const change = () => ({ on: true, x: { n: 2 } });
  await expect(updated(withFlag(item), { on: true, x: A }, change)).rejects.toThrow(/changes value\.x, .*looseObject/);
  await expect(updated(z.record(z.string(), item), { s3cret: A }, () => ({}))).rejects.toThrow("changes value.*, ");
});

test("the schema sees only the stored value, the result, and the result with stored fields", async () => {
  const seen: unknown[] = [];
  const recording = schemaOf((doc) => seen.push(structuredClone(doc)) && strip(doc));
  await updated(recording, { ...A, x: [B] }, raised);
  expect(seen).toEqual([
    { ...A, x: [B] },
    { n: 2, x: [{ n: 2 }] },
    { n: 2, _: "a", x: [B] },
  ]);
});

test("a random update stores what it would under a schema that strips nothing, or changes a field that hides data", async () => {
  const steps: Record<string, (doc: Doc) => Doc> = {
    count: raised,
    spread: (doc) => ({ ...doc, open: doc.open.map(raised) }),
    inPlace: (doc) => Object.assign(doc.owner, { n: 7 }) && doc,
    reverse: (doc) => ({ ...doc, open: doc.open.toReversed() }),
    cap: (doc) => ({ ...doc, open: [...doc.open, { n: 0 }].slice(-2) }),
    newOwner: (doc) => ({ ...doc, owner: { n: 0 } }),
  };
  const items = fc.record({ n: fc.nat(1), _: fc.nat() }, { requiredKeys: ["n"] });
  const docs = fc.record({ n: fc.nat(1), owner: items, open: fc.array(items, { maxLength: 3 }), _: fc.nat() });
  const programs = fc.array(fc.constantFrom(...Object.values(steps)), { minLength: 1, maxLength: 2 });
  const outcomes = new Set<string>();
  const holds = async (stored: Doc, program: readonly ((doc: Doc) => Doc)[]): Promise<void> => {
    const change = (first: Doc): Doc => program.reduce((doc, step) => step(doc), first);
    const text = await updated(STRIPPING, stored, change).catch((error: Error) => error);
    outcomes.add(typeof text);
    if (typeof text === "string") return void expect(JSON.parse(text)).toEqual(change(JSON.parse(textOf(stored))));
    const touchesOwner = program.some((step) => step === steps.inPlace || step === steps.newOwner);
    const touchesOpen = program.some((step) => step === steps.spread || step === steps.reverse || step === steps.cap);
    expect(JSON.stringify([touchesOwner && stored.owner, touchesOpen && stored.open])).toContain("_");
  };
  await fc.assert(fc.asyncProperty(docs, programs, holds), { seed: SEED, numRuns: repeats(300, 3000) });
  expect(outcomes.size).toBe(2);
});

describe("a field that the schema shows as something other than JSON", () => {
  const TIME = "2027-01-01T00:00:00Z";
  const NOT_JSON = /value\.x.* expected a JSON value/;
  const date = z.coerce.date();
  const url = z.string().transform((text) => new URL(text));
  const map = z.record(z.string(), z.number()).transform((all) => new Map(Object.entries(all)));
  const set = z.array(z.number()).transform((all) => new Set(all));
  const dates = z.array(z.object({ at: date }));
  class Secret {
    #text = "";
    set(text: string) {
      this.#text += text;
    }
  }
  const inPlace = (change: (x: Doc) => unknown) => (value: Doc) => {
    change(value.x);
    return off(value);
  };
  const KINDS: [string, z.ZodType, unknown, (x: Doc) => unknown][] = [
    ["a Date", date, TIME, (x) => x.setUTCMilliseconds(1)],
    ["a Date in a list", dates, [{ at: TIME, _: 1 }], (x) => x[0].at.setTime(Number.NaN)],
    ["a URL", url, "http://localhost", (x) => x.searchParams.set("a", "b")],
    ["a Map", map, { a: 1 }, (x) => x.set("b", 1).delete("a")],
    ["a Set", set, [1], (x) => x.add(2)],
  ];
  for (const [kind, schema, x, change] of KINDS)
    testRows([
      [`${kind} that is left alone stays as it is stored`, withFlag(schema), { on: true, x }, off, { on: false, x }],
      [`${kind} that is changed in place is refused`, withFlag(schema), { on: true, x }, inPlace(change), NOT_JSON],
    ]);
  const dated = (title: string, change: (value: Doc) => Doc, outcome: unknown): Row => [
    title,
    withFlag(date),
    { on: true, x: TIME },
    change,
    outcome,
  ];
  testRows([
    [
      "a Date beside a random default is refused",
      withFlag(z.object({ at: date, id: z.string().default(() => randomUUID()) })),
      { on: true, x: { at: TIME } },
      off,
      READS_DIFFERENTLY,
    ],
    ["a bigint stays", withFlag(z.coerce.bigint()), { on: true, x: "1" }, off, { on: false, x: "1" }],
    ["a whole value that is returned as it is stays", date, `"${TIME}"`, (same) => same, `"${TIME}"`],
    [
      "an object whose private fields may have changed is refused",
      withFlag(z.string().transform(() => new Secret())),
      { on: true, x: "a" },
      inPlace((x) => x.set("b")),
      NOT_JSON,
    ],
    [
      "an object whose toJSON leaves out a private field is refused",
      withFlag(
        z.string().transform(
          () =>
            new (class extends Secret {
              toJSON() {
                return "hidden";
              }
            })(),
        ),
      ),
      { on: true, x: "a" },
      inPlace((x) => x.set("b")),
      NOT_JSON,
    ],
    dated(
      "an equal copy of a Date is refused",
      withX((x) => new Date(x)),
      NOT_JSON,
    ),
    dated(
      "a Date that is written as a text is stored",
      withX(() => "2028-01-01"),
      { on: true, x: "2028-01-01" },
    ),
    dated(
      "a Date that is copied to another field is refused",
      (value) => ({ ...value, y: value.x }),
      /value\.y is a Date/,
    ),
    dated("a result that is no plain object is refused", (value) => new Map(Object.entries(value)), /value is a Map/),
  ]);
});

describe("the advice of a refusal", () => {
  const LOOSE = "make its objects loose";
  const REPLACE_NOTHING = "replace or drop no value";
  test.each<[string, z.ZodType, unknown, string[]]>([
    ["a stripped name", item, { n: 1, _: { a: 1 } }, [LOOSE]],
    ["a replaced value", z.looseObject({ role }), { role: "owner", n: 1 }, [REPLACE_NOTHING]],
    [
      "a replaced object",
      z.looseObject({ to: z.string().catch("") }),
      { to: { a: { b: 1 } }, n: 1 },
      [REPLACE_NOTHING],
    ],
    ["both", item.extend({ role }), { ...A, role: "owner" }, [LOOSE, REPLACE_NOTHING]],
  ])("fits %s, and names the plain update", async (_, schema, x, remedies) => {
    const { message } = await updated(withFlag(schema), { on: true, x }, withX(raised)).catch((error) => error);
    expect([LOOSE, REPLACE_NOTHING].filter((remedy) => message.includes(remedy))).toEqual(remedies);
    expect(message).toContain("use the plain kv.update");
  });
});
