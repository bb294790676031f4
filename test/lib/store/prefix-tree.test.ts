import fc from "fast-check";
import { expect, test } from "vitest";
import { PrefixTree } from "../../../src/lib/store/prefix-tree.ts";

test("after any additions and deletions, PrefixTree finds the same prefixes of a key as a full scan does", () => {
  const text = fc.string({ unit: fc.constantFrom("a", "b"), maxLength: 5 });
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.constantFrom("add", "delete"), text, text), { minLength: 60 }), (steps) => {
      const tree = new PrefixTree();
      const model = new Set<string>();
      for (const [change, prefix, key] of steps) {
        for (const set of [tree, model]) set[change](prefix);
        expect(tree.prefixesOf(key)).toEqual([...model].filter((each) => key.startsWith(each)).sort());
      }
    }),
  );
});
