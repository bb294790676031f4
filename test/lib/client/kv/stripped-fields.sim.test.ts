/**
 * `update` on JSON keys keeps stored fields that the schema does not know. In these tests, such fields begin with `_`.
 */
import { expect, test } from "vitest";
import { present, simulated } from "../simulated.ts";

interface Doc {
  n?: number;
  inner?: Doc;
  items?: Doc[];
}

const strip = (value: unknown): Doc =>
  JSON.parse(JSON.stringify(value, (name, field) => (name.startsWith("_") ? undefined : field)));

interface Row {
  what: string;
  stored: object;
  parse?: (value: unknown) => Doc;
  compute: (value: Doc) => Doc;
  written: object;
  warnings?: number;
}

const A = { n: 1, _: "a" };
const B = { n: 2, _: "b" };

test.each<Row>([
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
    stored: { items: [A, B] },
    compute: ({ items = [] }) => ({ items: [{ n: 3 }, ...items.reverse()] }),
    written: { items: [{ n: 3 }, B, A] },
  },
  {
    what: "removes an item without a warning",
    stored: { items: [A, B] },
    compute: ({ items = [] }) => ({ items: items.slice(1) }),
    written: { items: [B] },
  },
  {
    what: "warns if it replaces an item that has unknown fields",
    stored: { items: [A] },
    compute: () => ({ items: [{ n: 3 }] }),
    written: { items: [{ n: 3 }] },
    warnings: 1,
  },
  {
    what: "warns instead of mixing up items that the schema sorts",
    stored: { items: [B, A] },
    parse: (value) => ({ items: present(strip(value).items).sort((a, b) => Number(a.n) - Number(b.n)) }),
    compute: (value) => value,
    written: { items: [{ n: 1 }, { n: 2 }] },
    warnings: 1,
  },
  {
    what: "does not bring back a field that the schema renames",
    stored: { old: 1 },
    parse: (value) => ({ n: Object(value).old ?? Object(value).n }),
    compute: () => ({ n: 2 }),
    written: { n: 2 },
    warnings: 1,
  },
  {
    what: "keeps __proto__ as an ordinary field",
    stored: JSON.parse('{"__proto__":{"n":1}}'),
    compute: () => ({}),
    written: JSON.parse('{"__proto__":{"n":1}}'),
  },
])(
  "when a schema strips unknown fields from a stored JSON value, update() $what",
  ({ stored, parse = strip, compute, written, warnings = 0 }) =>
    simulated(async (sim) => {
      const warned: unknown[] = [];
      const { kv } = sim.client({
        logger: { debug() {}, info() {}, error() {}, warn: (values: object) => warned.push(values) },
      });
      const validate = (value: unknown) => ({ value: parse(value) });
      await kv.put("doc/1", JSON.stringify(stored));
      await kv
        .json<Doc, Doc>("doc/", { "~standard": { version: 1, vendor: "test", validate } })
        .update("1", (entry) => compute(present(entry).value));
      expect((await kv.get("doc/1"))?.json()).toEqual(written);
      expect(warned).toMatchObject(Array(warnings).fill({ key: "doc/1" }));
    }, "cluster of 1")(),
);
