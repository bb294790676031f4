/**
 * `update` on JSON keys keeps what its function cannot see, or refuses. In these tests, the fields that the schema does
 * not know begin with `_`.
 */
import { describe, expect, test } from "vitest";
import { z } from "zod";
import type { InputSchema } from "../../../../src/lib/store/machine/definition.ts";
import { present, simulated } from "../simulated.ts";

// biome-ignore lint/suspicious/noExplicitAny: each row has a shape of its own
type Doc = any;

const strip = (value: unknown): Doc =>
  JSON.parse(JSON.stringify(value, (name, field) => (name.startsWith("_") ? undefined : field)));

const schemaOf = (parse: (value: Doc) => Doc): InputSchema<Doc> => ({
  "~standard": { validate: (value) => ({ value: parse(value) }) },
});

interface Row<Value> {
  what: string;
  stored: Value;
  schema?: InputSchema<Doc>;
  compute: (value: Doc) => Doc;
  /** Absent if the update is refused. */
  written?: Value;
}

/** Updates the stored text, and passes `check` the new text, or null if the update was refused and wrote nothing. */
const updated = (
  text: string,
  { schema = schemaOf(strip), compute }: Row<unknown>,
  check: (text: string | null) => void,
) =>
  simulated(async (sim) => {
    const { kv } = sim.client();
    const revision = await kv.put("doc/1", text);
    const update = kv.json("doc/", schema).update("1", (entry) => compute(present(entry).value));
    const refusal = await update.then(
      () => null,
      (error: unknown) => error,
    );
    const entry = present(await kv.get("doc/1"));
    if (refusal !== null)
      expect([refusal, entry.revision]).toMatchObject([
        { code: "INVALID_VALUE", values: { reason: expect.stringContaining("the update might") } },
        revision,
      ]);
    check(refusal === null ? entry.string() : null);
  }, "cluster of 1")();

/** `test.each` would shorten the titles, by which the mutants find their tests. */
const testRows =
  <Value>(rows: readonly Row<Value>[]) =>
  (run: (row: Row<Value>) => Promise<void>): void => {
    for (const row of rows) test(row.what, () => run(row));
  };

const A = { n: 1, _: "a" };
const B = { n: 2, _: "b" };
const TEA = { name: "tea", n: 1, _: "a gift" };
const MILK = { name: "milk", n: 2, _: "cold" };
const SALT = { name: "salt", n: 3 };
const numbered = (items: Doc[]): Doc[] => items.map((item, at) => ({ ...item, id: at + 1 }));
const event = (at: number): Doc => ({ level: "info", at, from: { host: "a", _: at } });
const raised = (item: Doc): Doc => ({ ...item, n: item.n + 1 });
const renamed = ({ old, ...rest }: Doc): Doc => ({ ...strip(rest), n: old ?? rest.n });
const camelCased = z
  .array(z.object({ unit_price: z.number(), gift_note: z.string().optional() }))
  .transform((items) => items.map((item) => ({ unitPrice: item.unit_price, giftNote: item.gift_note })));
let draws = 0;

describe("when a schema strips fields from a stored value, update()", () => {
  testRows<object>([
    {
      what: "keeps unknown fields at each level",
      stored: { ...A, inner: B },
      compute: () => ({ n: 5, inner: { n: 6 } }),
      written: { n: 5, _: "a", inner: { n: 6, _: "b" } },
    },
    {
      what: "does not bring back what it has deleted",
      stored: { ...A, inner: B },
      compute: (value) => {
        delete value.inner;
        return value;
      },
      written: A,
    },
    {
      what: "keeps the unknown fields of items that it moves",
      stored: [A, B],
      compute: (items) => [{ n: 3 }, ...items.reverse()],
      written: [{ n: 3 }, B, A],
    },
    { what: "removes an item", stored: [A, B], compute: (items) => items.slice(1), written: [B] },
    {
      what: "keeps the fields of an item that it changes in place",
      stored: [TEA],
      compute: ([item]) => [Object.assign(item, { name: "coffee" })],
      written: [{ ...TEA, name: "coffee" }],
    },
    {
      what: "recognises unchanged copies",
      stored: [A, B],
      compute: (items) => structuredClone(items).reverse(),
      written: [B, A],
    },
    {
      what: "recognises changed copies by their texts",
      stored: { items: [TEA, MILK] },
      schema: z.object({ items: z.array(z.object({ name: z.string(), n: z.number() })) }),
      compute: ({ items }) => ({ items: items.map(raised).reverse() }),
      written: { items: [MILK, TEA].map(raised) },
    },
    {
      what: "recognises a changed copy by its id, and keeps the fields of the objects in it",
      stored: [{ id: 1, ...TEA, inner: [B] }],
      compute: (items) => [{ ...structuredClone(items[0]), name: "coffee" }],
      written: [{ id: 1, ...TEA, name: "coffee", inner: [B] }],
    },
    {
      what: "replaces an item with one that has another id",
      stored: [{ id: 1, ...TEA }],
      compute: () => [{ id: 2, name: "milk", n: 1 }],
      written: [{ id: 2, name: "milk", n: 1 }],
    },
    {
      what: "replaces an item that has no unknown fields",
      stored: [TEA, { name: "milk" }],
      compute: ([tea]) => [tea, { name: "salt" }],
      written: [TEA, { name: "salt" }],
    },
    { what: "refuses a new item that may be a changed copy", stored: [TEA], compute: () => [{ name: "salt", n: 1 }] },
    { what: "refuses a copy with a new id", stored: [{ id: 1, ...TEA }], compute: ([item]) => [{ ...item, id: 2 }] },
    {
      what: "does not take an item for another whose texts it shares",
      stored: [{ userId: 1, ...TEA }],
      compute: () => [{ userId: 2, name: "tea", n: 1 }],
    },
    {
      what: "refuses a copy that has come to look like another item",
      stored: [{ n: 1 }, B],
      compute: (items) => items.map(raised),
    },
    {
      what: "refuses to guess which of two equal items is left",
      stored: [A, { ...A, _: "b" }],
      compute: (items) => [{ ...items[1] }],
    },
    {
      what: "refuses a copy in another array",
      stored: { open: [TEA], done: [] },
      compute: ({ open }) => ({ open: [], done: open.map(raised) }),
    },
    {
      what: "refuses a copy in another array whose text has changed",
      stored: { open: [TEA], done: [] },
      compute: ({ open }) => ({ open: [], done: [{ ...open[0], name: "tea (done)" }] }),
    },
    {
      what: "refuses a changed copy of the item that has left a shifted list",
      stored: { open: [TEA, MILK], done: [] },
      compute: ({ open }) => ({ open: [open[1], SALT], done: [{ ...open[0], name: "tea (done)" }] }),
    },
    {
      what: "refuses copies whose ids it has renumbered",
      stored: numbered([TEA, MILK, SALT]),
      compute: (items) => numbered(items.slice(1)),
    },
    {
      what: "refuses renumbered copies of which another text has changed too",
      stored: numbered([TEA, MILK].map((item) => ({ ...item, state: "open" }))),
      compute: (items) => numbered([{ ...items[1], state: "first" }]),
    },
    {
      what: "refuses renumbered copies that have no texts",
      stored: numbered([A, B]),
      compute: (items) => numbered(items.reverse()),
    },
    {
      what: "refuses renumbered copies behind a new item",
      stored: numbered([A, B]),
      compute: (items) => numbered([{ n: 9 }, ...items]),
    },
    {
      what: "keeps the fields of items that it renumbers in place",
      stored: numbered([TEA, MILK]),
      compute: (items) => [Object.assign(items[1], { id: 1 })],
      written: numbered([MILK]),
    },
    {
      what: "trusts the ids if a count becomes that of another item",
      stored: numbered([A, B]),
      compute: (items) => items.map(raised),
      written: numbered([A, B]).map(raised),
    },
    {
      what: "trusts the ids if two items exchange a state",
      stored: numbered([
        { ...TEA, state: "open" },
        { ...MILK, state: "done" },
      ]),
      compute: (items) => items.map((item: Doc) => ({ ...item, state: item.state === "open" ? "done" : "open" })),
      written: numbered([
        { ...TEA, state: "done" },
        { ...MILK, state: "open" },
      ]),
    },
    {
      what: "refuses an object with another id, even if all its other fields have changed",
      stored: { owner: { id: "ann", _: "admin", rights: A } },
      compute: () => ({ owner: { id: "bob", rights: { n: 2 } } }),
    },
    {
      what: "refuses an object with another id that may be a copy",
      stored: { owner: { id: "ann", ...TEA } },
      compute: ({ owner }) => ({ owner: { ...owner, id: "bob" } }),
    },
    {
      what: "refuses an object with another id that has kept one of its other fields",
      stored: { id: 1, ...TEA },
      compute: (value) => ({ ...raised(value), id: 2 }),
    },
    {
      what: "refuses a whole value with another id, even if all its other fields have changed",
      stored: { id: 1, n: 5, _: "a" },
      compute: (value) => ({ ...value, id: 2, n: 6 }),
    },
    {
      what: "refuses an object with another id that has no other field",
      stored: { last: { id: 1, _: "a" } },
      compute: ({ last }) => ({ last: { ...last, id: 2 } }),
    },
    {
      what: "keeps the fields of an object whose text it changes",
      stored: { first: TEA, second: MILK },
      compute: (value) => ({ ...value, first: { ...value.first, name: "salt" } }),
      written: { first: { ...TEA, name: "salt" }, second: MILK },
    },
    {
      what: "gives a new object nothing of the one that has moved from its place",
      stored: { current: TEA },
      compute: ({ current }) => ({ current: SALT, previous: current }),
      written: { current: SALT, previous: TEA },
    },
    {
      what: "refuses an object that may be a copy of the one that has moved from its place",
      stored: { current: A },
      compute: ({ current }) => ({ current: raised(current), previous: current }),
    },
    {
      what: "follows swapped copies by their ids",
      stored: { first: { id: 1, ...A }, second: { id: 2, ...B } },
      compute: ({ first, second }) => structuredClone({ first: second, second: first }),
      written: { first: { id: 2, ...B }, second: { id: 1, ...A } },
    },
    {
      what: "refuses swapped copies without ids",
      stored: { first: TEA, second: MILK },
      compute: ({ first, second }) => structuredClone({ first: second, second: first }),
    },
    {
      what: "refuses a changed copy with its id in another place",
      stored: { open: numbered([TEA]), done: [] },
      compute: ({ open }) => ({ open: [], done: [{ ...open[0], name: "tea (done)" }] }),
    },
    {
      what: "removes one entry of a dictionary and adds another",
      stored: { a: TEA, b: MILK },
      compute: ({ b }) => ({ b, c: SALT }),
      written: { b: MILK, c: SALT },
    },
    { what: "refuses a copy under another key", stored: { a: TEA }, compute: ({ a }) => ({ b: raised(a) }) },
    {
      what: "removes an item and adds an object of another kind",
      stored: { items: [TEA], log: [] },
      compute: () => ({ items: [], log: [{ action: "removed", name: "tea" }] }),
      written: { items: [], log: [{ action: "removed", name: "tea" }] },
    },
    ...Object.entries<Row<object>["compute"]>({
      "in a new array": (items) => [...items, SALT].slice(-2),
      "in place": (items) => {
        items.shift();
        items.push(SALT);
        return items;
      },
      "in a copy": (items) => [...structuredClone(items), SALT].slice(-2),
    }).map(([how, compute]) => ({
      what: `shifts a list ${how}`,
      stored: [TEA, MILK],
      compute,
      written: [MILK, SALT],
    })),
    {
      what: "shifts two lists, whose items share a text and hold objects",
      stored: { a: [event(1), event(2)], b: [event(3), event(4)] },
      compute: ({ a, b }) => ({ a: [a[1], strip(event(5))], b: [strip(event(6)), b[0]] }),
      written: { a: [event(2), strip(event(5))], b: [strip(event(6)), event(3)] },
    },
    {
      what: "shifts a list whose items differ only in their ids",
      stored: numbered([TEA, TEA]),
      compute: (items) => [items[1], { id: 3, ...strip(TEA) }],
      written: [
        { id: 2, ...TEA },
        { id: 3, ...strip(TEA) },
      ],
    },
    {
      what: "refuses to guess whether the item that has left a shifted list has come back",
      stored: [TEA, MILK],
      compute: (items) => [items[1], { name: "tea", n: 7 }],
    },
    {
      what: "keeps the fields of items that the schema sorts",
      stored: [B, A],
      schema: schemaOf((value) => strip(value).sort((a: Doc, b: Doc) => a.n - b.n)),
      compute: (items) => items,
      written: [A, B],
    },
    {
      what: "keeps the fields of items whose texts the schema trims",
      stored: [
        { ...TEA, name: "tea " },
        { ...MILK, name: " milk" },
      ],
      schema: z.array(z.object({ name: z.string().trim(), n: z.number() })),
      compute: (items) => items.map(raised),
      written: [TEA, MILK].map(raised),
    },
    {
      what: "refuses if the schema changes the items beyond recognition",
      stored: [A, B],
      schema: schemaOf((value) => value.map(({ n }: Doc) => ({ n: n * 100 }))),
      compute: (items) => items,
    },
    {
      what: "drops a field that the schema renames, and keeps an unknown one beside it",
      stored: { old: 1, _: "a" },
      schema: schemaOf(renamed),
      compute: () => ({ n: 2 }),
      written: { n: 2, _: "a" },
    },
    {
      what: "replaces items whose fields the schema only renames",
      stored: [{ unit_price: 1, gift_note: "for Ann" }],
      schema: camelCased,
      compute: () => [{ unit_price: 2 }],
      written: [{ unit_price: 2 }],
    },
    {
      what: "keeps the unknown fields of items whose other fields the schema renames",
      stored: [{ unit_price: 1, gift_note: "for Ann", _: "a" }],
      schema: camelCased,
      compute: ([item]) => [{ unit_price: 2, gift_note: item.giftNote }],
      written: [{ unit_price: 2, gift_note: "for Ann", _: "a" }],
    },
    {
      what: "keeps unknown fields, but no deleted ones, if the schema's output has another type",
      stored: { a: A, b: B },
      schema: schemaOf((value) => new Map(Object.entries(strip(value)))),
      compute: (map) => ({ a: raised(map.get("a")) }),
      written: { a: raised(A) },
    },
    {
      what: "keeps unknown fields if the schema's output differs each time",
      stored: { old: 1, _: "a" },
      schema: schemaOf((value) => ({ ...renamed(value), draw: ++draws })),
      compute: () => ({ n: 2 }),
      written: { n: 2, _: "a" },
    },
    {
      what: "keeps __proto__ as an ordinary field",
      stored: JSON.parse('{"__proto__":{"n":1}}'),
      compute: () => ({}),
      written: JSON.parse('{"__proto__":{"n":1}}'),
    },
  ])((row) =>
    updated(JSON.stringify(row.stored), row, (text) => expect(JSON.parse(text ?? "null")).toEqual(row.written ?? null)),
  );
});

describe("when update() removes half of 2,000 entries, it calls the schema a few times", () => {
  const entries = Array.from({ length: 2000 }, (_, n) => [`session-${n}`, { n, _: n }] as const);
  test.each<[string, (entries: [string, Doc][]) => Doc, (output: Doc) => [string, Doc][]]>([
    ["a Map", (all) => new Map(all), (map) => [...map]],
    ["a list", (all) => all, (all) => all],
    ["a Map in an object", (all) => ({ map: new Map(all) }), ({ map }) => [...map]],
  ])("if that turns them into %s", (what, convert, entriesOf) => {
    let calls = 0;
    const schema = schemaOf((value) => {
      calls += 1;
      return convert(Object.entries(strip(value)));
    });
    const stored = Object.fromEntries(entries);
    const compute = (output: Doc): Doc => Object.fromEntries(entriesOf(output).slice(1000));
    return updated(JSON.stringify(stored), { what, stored, schema, compute }, (text) => {
      expect(text).toBe(JSON.stringify(Object.fromEntries(entries.slice(1000))));
      expect(calls).toBeLessThan(8);
    });
  });
});

/** JavaScript reads both as the same number. */
const ID = "812345678901234567";
const NEXT_ID = "812345678901234568";

describe("when a stored number does not survive JSON.parse, update()", () => {
  testRows<string>([
    {
      what: "keeps the text of an unknown field",
      stored: `{"on":false,"_":{"id": ${ID}, "a\\"]": [1e400]}}`,
      compute: () => ({ on: true }),
      written: `{"on":true,"_":{"id": ${ID}, "a\\"]": [1e400]}}`,
    },
    ...[ID, `-${ID}`, "9007199254740993", "1.000000000000000001", "1.0", "1E3", "-0", "1e-400", "0.0000001"].map(
      (n) => ({
        what: `keeps ${n} in a field that it carries over`,
        stored: `{"n": ${n},"on":false}`,
        compute: (value: Doc) => ({ ...value, on: true }),
        written: `{"n":${n},"on":true}`,
      }),
    ),
    {
      what: "writes a number that it has changed",
      stored: `{"n":${ID}}`,
      compute: () => ({ n: 7 }),
      written: '{"n":7}',
    },
    {
      what: "keeps an id that it copies to another place",
      stored: `{"owner":${ID}}`,
      compute: ({ owner }) => ({ owner: 1, former: [owner] }),
      written: `{"owner":1,"former":[${ID}]}`,
    },
    {
      what: "keeps two ids that are read as one number",
      stored: `[5,${ID},${NEXT_ID}]`,
      compute: (ids) => [...ids.slice(1), 6],
      written: `[${ID},${NEXT_ID},6]`,
    },
    {
      what: "does not give a new number the digits of a stored one",
      stored: '{"balance":1.000000000000000001}',
      compute: (value) => ({ ...value, count: 1 }),
      written: '{"balance":1.000000000000000001,"count":1}',
    },
    {
      what: "refuses to guess which of two such ids is left",
      stored: `[${ID},${NEXT_ID}]`,
      compute: (ids) => ids.slice(1),
    },
    {
      what: "refuses a number that may have moved",
      stored: '{"a":1.000000000000000001}',
      compute: ({ a }) => ({ b: a }),
    },
    {
      what: "refuses an id that the schema has turned into a string",
      stored: `{"id":${ID}}`,
      schema: z.object({ id: z.coerce.string() }),
      compute: (value) => value,
    },
  ])((row) => updated(row.stored, row, (text) => expect(text).toBe(row.written ?? null)));
});
