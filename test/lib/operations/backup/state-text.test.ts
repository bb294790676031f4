/** Compares the text that is made of a snapshot's triples with what `JSON.stringify` makes of the state. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { StateText } from "../../../../src/lib/operations/backup/state-text.ts";
import { SnapshotParser, writeSnapshot } from "../../../../src/lib/service/typed-machine/snapshot.ts";
import { canonicalJson, type Json } from "../../../../src/lib/service/typed-machine/state/json.ts";
import { SEED } from "../../../support/seed.ts";

function textOf(state: Json, keys: readonly string[], indent = ""): string | number {
  const parser = new SnapshotParser(new StateText(keys, indent));
  for (const chunk of writeSnapshot({ state, inUse: [], chain: null })) parser.add(chunk);
  const part = parser.finish().state;
  return part.type === "found" ? part.text.join("") : part.foundKeys;
}

function* partsOf(value: Json, keys: readonly string[] = []): Generator<readonly [readonly string[], Json]> {
  yield [keys, value];
  if (typeof value !== "object" || value === null) return;
  for (const [key, child] of Object.entries(value)) yield* partsOf(child, [...keys, key]);
}

test("each part of any state has the text that JSON.stringify gives it, with and without indentation", () => {
  const states = fc.array(fc.jsonValue({ maxDepth: 3, stringUnit: "binary" }), { maxLength: 3 });
  const property = fc.property(states, fc.constantFrom("", "  "), (value, indent) => {
    const state = canonicalJson("state", value);
    for (const [keys, part] of partsOf(state))
      expect(textOf(state, keys, indent)).toBe(JSON.stringify(part, null, indent));
  });
  fc.assert(property, { seed: SEED });
});

test("a text of many pieces is complete", () => {
  const state = Array.from({ length: 8000 }, (_, n) => ({ n, name: "茶🍵" }));
  expect(textOf(state, [])).toBe(JSON.stringify(state));
});

test.each([
  [["nothing", "n"], 0],
  [["toString"], 0],
  [["a", "n"], 1],
  [["a", "list", "2"], 2],
  [["a", "list", "01"], 2],
  [["a", "list", "length"], 2],
  [["a", "list", "0", "0"], 3],
])("of the keys %j the state has only the first %i", (keys, foundKeys) => {
  expect(textOf({ a: { list: ["x", "y"] }, b: { n: 1 } }, keys)).toBe(foundKeys);
});

test.each(["[]", "[1,null,{}]", "[0,null,{},0,null,{}]", "[0,null,{},2,null,1]", "[0,null,{},1,null,1]"])(
  "the triples %s are refused",
  (triples) => {
    const parser = new SnapshotParser(new StateText([], ""));
    expect(() => {
      parser.add(Buffer.from(`{"typedMachine":1,"inUse":[]}\n${triples}\nnull\n`));
      parser.finish();
    }).toThrow("its state is malformed");
  },
);
