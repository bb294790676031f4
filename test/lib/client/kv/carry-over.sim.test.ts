/**
 * `update` on JSON keys keeps what its function cannot see, or refuses. In these tests, the fields that the schema does
 * not know begin with `_`.
 */
import { isDeepStrictEqual } from "node:util";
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
const raised = (item: Doc): Doc => ({ ...item, n: item.n + 1 });
const renamed = ({ old, ...rest }: Doc): Doc => ({ ...strip(rest), n: old ?? rest.n });
const camelCased = z
  .array(z.object({ unit_price: z.number(), gift_note: z.string().optional() }))
  .transform((items) => items.map((item) => ({ unitPrice: item.unit_price, giftNote: item.gift_note })));
const jobs = z.array(
  z.discriminatedUnion("type", [
    z.object({ type: z.literal("http"), n: z.number(), retries: z.number().default(3) }),
    z.object({ type: z.literal("mail"), n: z.number() }),
  ]),
);
let draws = 0;

const byId = (items: Doc[]): Map<string, Doc> => new Map(items.map((item) => [item.id, item]));
const Stock = z.array(z.object({ id: z.string(), n: z.number() }));
const byN = (items: Doc[]): Doc[] => items.toSorted((a, b) => a.n - b.n);
const date = z.number().transform((ms) => new Date(ms));
const withTimes = (items: Doc[]): Doc[] => items.map((item) => ({ ...item, at: item.at.getTime() }));
/** The odd ones have a further field. */
const events = Array.from({ length: 2000 }, (_, n) => ({ n, at: n, ...(n % 2 === 1 && { note: "late" }) }));
const Events = z.array(z.object({ n: z.number(), at: z.number(), note: z.string().optional() }));
const FALLBACK = { n: 0 };
const payments = z.array(
  z.discriminatedUnion("type", [
    z.object({ type: z.literal("card"), expires: z.number() }),
    z.object({ type: z.literal("bank") }),
  ]),
);
const PAYMENTS = [
  { type: "card", expires: 2030 },
  { type: "bank", expires: 2031 },
];

describe("when a schema strips fields from a stored value, update()", () => {
  testRows<object>([
    {
      what: "keeps a field in its object, although a copy goes where the schema would show it",
      stored: { owner: A, log: [] },
      schema: z.object({ owner: z.object({ n: z.number() }), log: z.array(z.unknown()) }),
      compute: (doc) => ({ ...doc, log: [{ ...doc.owner, at: 5 }] }),
      written: { owner: A, log: [{ n: 1, at: 5 }] },
    },
    {
      what: "keeps the fields of the whole value, whatever it returns",
      stored: { id: 1, ...A },
      compute: () => ({ id: 2 }),
      written: { id: 2, _: "a" },
    },
    {
      what: "keeps unknown fields at each level",
      stored: { ...A, inner: B },
      compute: ({ inner }) => ({ n: 5, inner: raised(inner) }),
      written: { n: 5, _: "a", inner: raised(B) },
    },
    {
      what: "does not bring back what it has deleted",
      stored: { ...A, inner: B },
      compute: ({ inner: _, ...rest }) => rest,
      written: A,
    },
    {
      what: "keeps the unknown fields of items that it moves",
      stored: [A, B],
      compute: (items) => [{ n: 3 }, ...items.reverse()],
      written: [{ n: 3 }, B, A],
    },
    {
      what: "keeps the fields of an item that it changes in place, also if the schema freezes it",
      stored: [TEA],
      schema: z.array(z.object({ name: z.string(), n: z.number() }).readonly()),
      compute: ([item]) => [Object.assign(item, { name: "coffee" })],
      written: [{ ...TEA, name: "coffee" }],
    },
    {
      what: "keeps the fields of each object in a transfer",
      stored: { a: A, b: B },
      compute: ({ a, b }) => ({ a: { ...a, n: 2 }, b: Object.assign({}, b, { n: 1 }) }),
      written: { a: { ...A, n: 2 }, b: { ...B, n: 1 } },
    },
    {
      what: "gives a merged object the fields of both, and lets the later one win",
      stored: { a: { ...A, _a: 1 }, b: B },
      compute: ({ a, b }) => ({ both: { ...a, ...b } }),
      written: { both: { ...B, _a: 1 } },
    },
    {
      what: "lets an object win that is spread first and last",
      stored: { a: A, b: B },
      compute: ({ a, b }) => ({ both: { ...a, ...b, ...a } }),
      written: { both: A },
    },
    {
      what: "lets the whole value win over defaults that are spread before it",
      stored: { ...A, defaults: B },
      compute: (value) => ({ ...value.defaults, ...value }),
      written: { ...A, defaults: B },
    },
    {
      what: "does not take the spread of an item without unknown fields for a new object",
      stored: [TEA, SALT],
      compute: (items) => items.slice(1).map(raised),
      written: [raised(SALT)],
    },
    {
      what: "removes an item and adds an object of another kind",
      stored: { items: [TEA], log: [] },
      compute: () => ({ items: [], log: [{ action: "removed" }] }),
      written: { items: [], log: [{ action: "removed" }] },
    },
    {
      what: "removes an item whose unknown field holds an object like a new one",
      stored: { items: [{ n: 1, _: { action: "added", by: { action: "import" } } }], log: [] },
      compute: () => ({ items: [], log: [{ action: "removed" }] }),
      written: { items: [], log: [{ action: "removed" }] },
    },
    {
      what: "replaces an item that has no unknown fields",
      stored: [TEA, { name: "milk" }],
      compute: ([tea]) => [tea, { name: "salt" }],
      written: [TEA, { name: "salt" }],
    },
    {
      what: "gives a new object nothing of the one that has moved from its place",
      stored: { current: TEA },
      compute: ({ current }) => ({ current: SALT, previous: current }),
      written: { current: SALT, previous: TEA },
    },
    {
      what: "leaves objects that have nothing to do with unknown fields equal to their like",
      stored: { _: "a", tags: [{ tag: "new" }], item: TEA },
      compute: (value) => ({ ...value, has: isDeepStrictEqual(value.tags, [{ tag: "new" }]) }),
      written: { _: "a", tags: [{ tag: "new" }], item: TEA, has: true },
    },
    {
      what: "refuses a new object in the place of one that is gone",
      stored: { owner: { user: "ann", _: "admin" } },
      compute: () => ({ owner: { team: "sales" } }),
    },
    {
      what: "refuses a new object with a field name of one that is gone",
      stored: { open: [TEA], done: [] },
      compute: ({ open }) => ({ open: [], done: [{ name: open[0].name }] }),
    },
    {
      what: "refuses a new object with a field name that the schema has added to one that is gone",
      stored: { open: [{ _: "a" }], done: [] },
      schema: z.record(z.string(), z.array(z.object({ n: z.number().default(0) }))),
      compute: ({ open }) => ({ open: [], done: [{ n: open[0].n }] }),
    },
    { what: "refuses a deep copy", stored: { inner: A }, compute: (value) => structuredClone(value) },
    { what: "refuses a capped list", stored: [TEA, MILK], compute: (items) => [...items, SALT].slice(-2) },
    {
      what: "refuses items that the schema sorts",
      stored: [B, A],
      schema: schemaOf((value) => strip(value).sort((a: Doc, b: Doc) => a.n - b.n)),
      compute: (items) => items,
    },
    {
      what: "refuses items that the schema sorts and numbers anew",
      stored: [3, 1, 2].map((n, rank) => ({ n, rank, _: n })),
      schema: z
        .array(z.object({ n: z.number(), rank: z.number() }))
        .transform((items) => items.toSorted((a, b) => a.n - b.n).map((item, rank) => ({ ...item, rank }))),
      compute: (items) => items,
    },
    {
      what: "refuses items that the schema sorts by a field that it renames",
      stored: [3, 1, 2].map((old) => ({ old, _: old })),
      schema: schemaOf((items) => items.map(({ old }: Doc) => ({ n: old })).sort((a: Doc, b: Doc) => a.n - b.n)),
      compute: (items) => items.map(({ n, ...rest }: Doc) => ({ ...rest, old: n })),
    },
    ...[2, 3, 4].map((length) => ({
      what: `refuses ${length} items that the schema reverses`,
      stored: Array.from({ length }, (_, n) => ({ n, _: n })),
      schema: schemaOf((value) => strip(value).reverse()),
      compute: (items: Doc) => items,
    })),
    {
      what: "refuses the items of a list that the schema sorts inside a list that it only converts",
      stored: [{ parts: [B, A] }, { parts: [A, B] }],
      schema: schemaOf((value) =>
        strip(value).map(({ parts }: Doc) => ({ parts: parts.sort((a: Doc, b: Doc) => a.n - b.n) })),
      ),
      compute: (items) => items,
    },
    {
      what: "keeps the fields of converted items that have no id, beside a sorted list and a random default",
      stored: { users: ["Ann", "Bob", "ann"].map((name) => ({ name, _: name })), top: [{ n: 2 }, { n: 1 }] },
      schema: z.object({
        users: z.array(z.object({ name: z.string().toLowerCase(), draw: z.number().default(() => ++draws) })),
        top: z.array(z.object({ n: z.number() })).transform((items) => items.toSorted((a, b) => a.n - b.n)),
      }),
      compute: ({ users, top }) => ({ users: users.map((user: Doc) => ({ ...user, draw: 0 })), top }),
      written: {
        users: ["Ann", "Bob", "ann"].map((name) => ({ name: name.toLowerCase(), draw: 0, _: name })),
        top: [{ n: 1 }, { n: 2 }],
      },
    },
    {
      what: "refuses a sorted list with a field that only another kind of item knows",
      stored: [
        { type: "card", n: 2, expires: 2030 },
        { type: "bank", n: 1, expires: 2031 },
      ],
      schema: z
        .array(
          z.discriminatedUnion("type", [
            z.object({ type: z.literal("card"), n: z.number(), expires: z.number() }),
            z.object({ type: z.literal("bank"), n: z.number() }),
          ]),
        )
        .transform((items) => items.toSorted((a, b) => a.n - b.n)),
      compute: (items) => items,
    },
    {
      what: "refuses a filtered list with a field that only another kind of item knows",
      stored: [
        { type: "http", n: 0, retries: 1 },
        { type: "http", n: 1, retries: 2 },
        { type: "mail", n: 2, retries: 7 },
      ],
      schema: jobs.transform((items) => items.filter(({ n }) => n > 0)),
      compute: (items) => items,
    },
    {
      what: "refuses a sorted list with a field that another kind of item gets by default",
      stored: [
        { type: "mail", n: 2, retries: 3 },
        { type: "http", n: 1 },
      ],
      schema: jobs.transform((items) => items.toSorted((a, b) => a.n - b.n)),
      compute: (items) => items,
    },
    {
      what: "refuses a sorted list with a field whose name has a default deeper in the item",
      stored: [2, 1].map((n) => ({ n, unit: "px", size: {} })),
      schema: z
        .array(z.object({ n: z.number(), size: z.object({ unit: z.string().default("px") }) }))
        .transform((items) => items.toSorted((a, b) => a.n - b.n)),
      compute: (items) => items,
    },
    {
      what: "writes a long list without unknown fields that the schema sorts, filters and gives a default",
      stored: Array.from({ length: 2000 }, (_, at) => ({ n: 2000 - at, type: "http" })),
      schema: jobs.transform((items) => items.filter(({ n }) => n <= 1000).sort((a, b) => a.n - b.n)),
      compute: (items) => items,
      written: Array.from({ length: 1000 }, (_, at) => ({ n: at + 1, type: "http", retries: 3 })),
    },
    {
      what: "writes a long sorted list without unknown fields whose items the schema converts",
      stored: Array.from({ length: 2000 }, (_, at) => ({ n: 1999 - at, name: " tea" })),
      schema: z
        .array(z.object({ n: z.number().catch(0), name: z.string().trim() }))
        .transform((items) => items.toSorted((a, b) => a.n - b.n)),
      compute: (items) => items,
      written: Array.from({ length: 2000 }, (_, n) => ({ n, name: "tea" })),
    },
    {
      what: "writes a sorted list whose items refer to each other in the output",
      stored: [1, 0].map((n) => ({ n, partner: 1 - n })),
      schema: schemaOf((items) => {
        items.sort((a: Doc, b: Doc) => a.n - b.n);
        for (const item of items) item.partner = items[item.partner];
        return items;
      }),
      compute: (items) => items.map(({ n, partner }: Doc) => ({ n, partner: partner.n })),
      written: [0, 1].map((n) => ({ n, partner: 1 - n })),
    },
    {
      what: "passes the schema's own output to the function if nothing is hidden",
      stored: { items: [{ n: 1, name: " tea", at: "2027-01-08T10:00:20.000Z" }] },
      schema: z
        .object({ items: z.array(z.object({ n: z.number(), name: z.string().trim(), at: z.string() })) })
        .transform(({ items }) => ({ items, last: items.at(-1) })),
      compute: ({ items, last }) => {
        last.n = 2;
        return { items };
      },
      written: { items: [{ n: 2, name: "tea", at: "2027-01-08T10:00:20.000Z" }] },
    },
    {
      what: "keeps a change through an index that the schema adds, and the unknown fields of that item",
      stored: { items: [{ id: "a", ...A }] },
      schema: z.object({ items: Stock }).transform(({ items }) => ({ items, index: byId(items) })),
      compute: ({ items, index }) => {
        index.get("a").n = 5;
        return { items };
      },
      written: { items: [{ id: "a", ...A, n: 5 }] },
    },
    {
      what: "shows the current result of a getter that the schema adds, also in a frozen object",
      stored: { items: [{ id: "a", ...A }] },
      schema: z.object({ items: z.array(Stock.element.readonly()) }).transform(({ items }) =>
        Object.freeze({
          items: Object.freeze(items),
          get first() {
            return this.items[0];
          },
        }),
      ),
      compute: (value) => ({ items: [raised(value.first)] }),
      written: { items: [{ id: "a", ...raised(A) }] },
    },
    {
      what: "keeps the fields of two objects that the schema has made one",
      stored: { a: A, b: { ...A, _: "b" } },
      schema: schemaOf(({ a }) => {
        const both = strip(a);
        return { a: both, b: both };
      }),
      compute: (value) => value,
      written: { a: A, b: { ...A, _: "b" } },
    },
    {
      what: "keeps a change through an index that has been stored too",
      stored: { items: [{ id: "a", ...A }], last: { id: "a", ...A } },
      schema: z.object({ items: Stock }).transform(({ items }) => ({ items, last: items.at(-1) })),
      compute: (value) => {
        value.last.n = 5;
        return value;
      },
      written: { items: [{ id: "a", ...A, n: 5 }], last: { id: "a", ...A, n: 5 } },
    },
    {
      what: "gives a constant of the program nothing of the stored object that the schema has replaced with it",
      stored: [{ n: "none", _: "a" }],
      schema: z.array(z.object({ n: z.number() }).catch(FALLBACK)),
      compute: (items) => [...items, FALLBACK, { ...FALLBACK }],
      written: [{ n: 0, _: "a" }, { n: 0 }, { n: 0 }],
    },
    {
      what: "keeps the fields of a sealed object in its spread",
      stored: [A],
      schema: z.array(z.object({ n: z.number() }).transform(Object.seal)),
      compute: (items) => items.map(raised),
      written: [raised(A)],
    },
    {
      what: "writes a long list that one variant of a union wraps",
      stored: events,
      schema: z.union([z.object({ items: Events }), Events.transform((items) => ({ items }))]),
      compute: ({ items }) => ({ items }),
      written: { items: events },
    },
    {
      what: "writes a long list that the schema wraps before it converts the items",
      stored: events,
      schema: z.preprocess(
        (value) => (Array.isArray(value) ? { items: value } : value),
        z.object({ items: z.array(Events.element.extend({ at: date })) }),
      ),
      compute: ({ items }) => ({ items: withTimes(items) }),
      written: { items: events },
    },
    {
      what: "refuses a converted object with a field whose name only another list knows",
      stored: { users: [{ id: "u", name: "Ann" }], groups: [{ id: "g", name: "Ops" }] },
      schema: z.object({
        users: z.array(z.object({ id: z.string(), name: z.string() })).transform(byId),
        groups: z.array(z.object({ id: z.string() })).transform(byId),
      }),
      compute: ({ groups }) => ({ users: [], groups: [...groups.values()] }),
    },
    ...Object.entries({
      "checks its type": payments,
      "moves the items before it checks them": z.preprocess((items: Doc) => items.toReversed(), payments),
      "accepts any value for it": z
        .array(z.any())
        .transform((items) => items.map((item) => (item.type === "card" ? item : { type: "bank" }))),
    }).map(([how, list]) => ({
      what: `refuses a renamed list with a field that only another kind of item knows, if the schema ${how}`,
      stored: { old: PAYMENTS },
      schema: z.object({ old: list }).transform(({ old }) => ({ items: old.map(({ type, ...rest }) => [type, rest]) })),
      compute: ({ items }: Doc) => ({ old: items.map(([type, rest]) => ({ type, ...rest })) }),
    })),
    {
      what: "writes a list that the schema turns into a Map, although a field accepts any value",
      stored: ["a", "b"].map((id) => ({ id, n: 0, at: 1 })),
      schema: z.array(z.object({ id: z.string(), n: z.number().catch(0), at: date })).transform(byId),
      compute: (items) => withTimes([raised(items.get("b"))]),
      written: [{ id: "b", n: 1, at: 1 }],
    },
    {
      what: "writes a long list that the schema renames before it checks it",
      stored: { old: events },
      schema: z.preprocess(({ old, items }: Doc) => ({ items: old ?? items }), z.object({ items: Events })),
      compute: ({ items }) => ({ items: items.slice(1) }),
      written: { items: events.slice(1) },
    },
    {
      what: "writes a long sorted list whose converted items have an optional field",
      stored: events.toReversed(),
      schema: z.array(z.object({ n: z.number(), at: date, note: z.string().optional() })).transform(byN),
      compute: withTimes,
      written: events,
    },
    {
      what: "writes a long sorted list whose converted items keep any field",
      stored: events.toReversed(),
      schema: z.array(z.looseObject({ n: z.number(), at: date })).transform(byN),
      compute: withTimes,
      written: events,
    },
    {
      what: "refuses a sorted list in which the schema turns a number into an object",
      stored: [B, 1],
      schema: schemaOf((items) =>
        items.map((item: Doc) => ({ n: item.n ?? item })).sort((a: Doc, b: Doc) => a.n - b.n),
      ),
      compute: (items) => items,
    },
    {
      what: "writes a long sorted list of dictionaries that has no unknown field",
      stored: Array.from({ length: 300 }, (_, at) => ({ n: 299 - at, m: { [`k${299 - at}`]: 1 } })),
      schema: schemaOf((items) => items.sort((a: Doc, b: Doc) => a.n - b.n)),
      compute: (items) => items,
      written: Array.from({ length: 300 }, (_, n) => ({ n, m: { [`k${n}`]: 1 } })),
    },
    {
      what: "keeps the fields of converted items with ids, although the schema allows no other order or length",
      stored: { pair: [A, B], tagged: ["tag", A] },
      schema: z.object({
        pair: z.tuple([1, 2].map((n) => z.object({ n: z.literal(n), on: z.boolean().default(true) }))),
        tagged: z.tuple([z.string(), z.object({ n: z.number(), on: z.boolean().default(true) })]),
      }),
      compute: (value) => value,
      written: { pair: [A, B].map((item) => ({ ...item, on: true })), tagged: ["tag", { ...A, on: true }] },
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
      what: "refuses the items of a list that the schema renames",
      stored: { old: [A] },
      schema: schemaOf((value) => renamed(strip(value))),
      compute: ({ n }) => ({ old: n }),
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
      what: "refuses rebuilt items that have an unknown field beside the renamed ones",
      stored: [{ unit_price: 1, gift_note: "for Ann", _: "a" }],
      schema: camelCased,
      compute: ([item]) => [{ unit_price: 2, gift_note: item.giftNote }],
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

describe("when update() removes half of 2,000 entries", () => {
  const entries = Array.from({ length: 2000 }, (_, n) => [`session-${n}`, { n, _: n }] as const);
  const stored = Object.fromEntries(entries);
  const compute = (output: Iterable<[string, Doc]>): Doc => Object.fromEntries([...output].slice(1000));

  test("from a Map, it calls the schema a few times", () => {
    let calls = 0;
    const schema = schemaOf((value) => {
      calls += 1;
      return new Map(Object.entries(strip(value)));
    });
    return updated(JSON.stringify(stored), { what: "", stored, schema, compute }, (text) => {
      expect(text).toBe(JSON.stringify(Object.fromEntries(entries.slice(1000))));
      expect(calls).toBeLessThan(8);
    });
  });

  test(
    "that the schema has turned into a list, it gives up instead of asking about each",
    simulated(async (sim) => {
      const { kv } = sim.client();
      await kv.put("doc", JSON.stringify(stored));
      const update = kv.json("", schemaOf(Object.entries)).update("doc", (entry) => compute(present(entry).value));
      await expect(update).rejects.toThrow("the schema hides too many stored fields");
    }, "cluster of 1"),
  );
});

test(
  "a refusal names the field and the remedies, and an object of an update can be written to another key",
  simulated(async (sim) => {
    const { kv } = sim.client();
    const docs = kv.json("", schemaOf(strip));
    await kv.put("doc", JSON.stringify([A]));
    const update = docs.update("doc", async (entry) => {
      await docs.put("copy", present(entry).value);
      return [{ n: 2 }];
    });
    await expect(update).rejects.toThrow(/with a spread, or use a schema that keeps unknown fields .*"_"/);
    expect((await kv.get("copy"))?.json()).toEqual([{ n: 1 }]);
  }, "cluster of 1"),
);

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
      what: "keeps two ids that are read as one number in their list",
      stored: `[${ID},${NEXT_ID}]`,
      compute: (ids) => [...ids, 6],
      written: `[${ID},${NEXT_ID},6]`,
    },
    {
      what: "keeps two such ids in their objects",
      stored: `[{"id":${ID},"n":1},{"id":${NEXT_ID},"n":2}]`,
      compute: (items) => items.map(raised).reverse(),
      written: `[{"id":${NEXT_ID},"n":3},{"id":${ID},"n":2}]`,
    },
    {
      what: "keeps a long fraction in a list of lists",
      stored: '[[1.000000000000000001,"a"]]',
      compute: (points) => [...points, []],
      written: '[[1.000000000000000001,"a"],[]]',
    },
    {
      what: "keeps an id that is also stored as a string",
      stored: `{"id":${ID},"text":"${ID}"}`,
      compute: ({ id, text }) => ({ id, moved: text }),
      written: `{"id":${ID},"moved":"${ID}"}`,
    },
    {
      what: "does not give a new number the digits of a stored one",
      stored: '{"balance":1.000000000000000001}',
      compute: (value) => ({ ...value, count: 1 }),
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
    { what: "refuses such a string in another place", stored: `{"id":${ID}}`, compute: ({ id }) => ({ was: `${id}` }) },
  ])((row) => updated(row.stored, row, (text) => expect(text).toBe(row.written ?? null)));
});
