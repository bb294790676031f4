import fc from "fast-check";
import { expect, test } from "vitest";
import { Tree } from "../../../../src/lib/store/keys/tree.ts";

const NAMES = Array.from({ length: 41 }, (_, at) => (at === 40 ? "" : String(at)));

function expectTree(tree: Tree<number>, items: readonly [string, number][], from: string): void {
  expect({
    all: [...tree.from("")],
    size: tree.size,
    rest: [...tree.from(from)],
    found: NAMES.map((name) => tree.get(name)),
  }).toEqual({
    all: items,
    size: items.length,
    rest: items.filter(([name]) => name >= from),
    found: NAMES.map((name) => new Map(items).get(name) ?? null),
  });
}

test("a tree behaves like a sorted map, and its frozen versions never change", () => {
  const name = fc.constantFrom(...NAMES);
  // Each run is a series of writes or a series of deletions, so that the tree grows by several levels and loses whole
  // branches.
  const run = fc.record({ isSet: fc.boolean(), names: fc.array(name, { maxLength: 60, size: "max" }), from: name });
  fc.assert(
    fc.property(fc.integer({ min: 3, max: 6 }), fc.array(run, { maxLength: 8 }), (width, runs) => {
      const map = new Map<string, number>();
      const tree = new Tree<number>(width);
      const versions: [Tree<number>, [string, number][]][] = [];
      let value = 0;
      for (const { isSet, names, from } of runs) {
        for (const key of names) {
          for (const each of [tree, map]) isSet ? each.set(key, value) : each.delete(key);
          value += 1;
        }
        const items = [...map].sort(([a], [b]) => (a < b ? -1 : 1));
        expectTree(tree, items, from);
        versions.push([tree.frozen(), items]);
      }
      for (const [version, items] of versions) expectTree(version, items, "2");
    }),
    { numRuns: 200 },
  );
});

test("changes to a frozen copy of a tree do not affect the original", () => {
  const tree = new Tree<number>(3);
  for (const [at, name] of ["a", "b", "c", "d"].entries()) tree.set(name, at);
  const other = tree.frozen();
  other.set("b", 20);
  other.delete("c");
  expect(Object.fromEntries(tree.from(""))).toEqual({ a: 0, b: 1, c: 2, d: 3 });
  expect(Object.fromEntries(other.from(""))).toEqual({ a: 0, b: 20, d: 3 });
});

test("a tree's height stays small when keys are added at one end and deleted at the other", () => {
  const tree = new Tree<number>();
  const name = (at: number): string => String(at).padStart(6, "0");
  for (let at = 0; at < 200_000; at += 1) {
    tree.set(name(at), at);
    if (at >= 10_000) tree.delete(name(at - 10_000));
  }
  expect([tree.size, tree.height]).toEqual([10_000, 3]);
});
