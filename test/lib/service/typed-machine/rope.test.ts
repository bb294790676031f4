import fc from "fast-check";
import { expect, test } from "vitest";
import {
  countBefore,
  heightOf,
  itemsOf,
  RopeBuilder,
  RopeReader,
} from "../../../../src/lib/service/typed-machine/state/rope.ts";
import { repeats } from "../../../support/repeats.ts";

const range = (length: number, from = 0) => Array.from({ length }, (_, n) => from + n);

function ropeWith(items) {
  const builder = new RopeBuilder();
  for (const item of items) builder.add(item);
  return builder.finish();
}

function spliced(rope, from, to, items) {
  const builder = new RopeBuilder();
  builder.addRange(rope, 0, from);
  for (const item of items) builder.add(item);
  builder.addRange(rope, to, new RopeReader(rope).size);
  return builder.finish();
}

const nodesOf = (rope) => (Array.isArray(rope) ? [rope] : [rope, ...rope.children.flatMap(nodesOf)]);

/** Whether all leaves have the same depth, and each node is half full unless it holds the last item. */
function isBalanced(rope, holdsLast = true) {
  const children = Array.isArray(rope) ? rope : rope.children;
  if (children.length > 32 || (children.length < 16 && !holdsLast)) return false;
  if (Array.isArray(rope)) return true;
  return children.every(
    (child, at) => heightOf(child) === rope.height - 1 && isBalanced(child, holdsLast && at === children.length - 1),
  );
}

test("a rope that is built from any ranges and items equals the array, is balanced, and leaves the old one as it was", () => {
  const piece = fc.record({ from: fc.nat(), count: fc.nat(), added: fc.oneof(fc.nat(2), fc.nat(1500)) });
  const edits = fc.array(fc.array(piece, { maxLength: 4 }), { maxLength: 5 });
  const property = fc.property(fc.oneof(fc.nat(70), fc.nat(2500), fc.constant(34_000)), edits, (size, all) => {
    let array = range(size);
    let rope = ropeWith(array);
    for (const pieces of all) {
      const builder = new RopeBuilder();
      let next = [];
      for (const { from, count, added } of pieces) {
        const start = from % (array.length + 1);
        const end = start + (count % (array.length - start + 1));
        builder.addRange(rope, start, end);
        for (const item of range(added, -added)) builder.add(item);
        next = next.concat(array.slice(start, end), range(added, -added));
      }
      const built = builder.finish();
      const reader = new RopeReader(built);
      expect(itemsOf(rope).join()).toBe(array.join());
      expect(next.findLastIndex((item, at) => reader.at(at) !== item)).toBe(-1);
      expect([reader.size, reader.at(next.length), isBalanced(built)]).toEqual([next.length, undefined, true]);
      expect(itemsOf(built, 30, 1100).join()).toBe(next.slice(30, 1100).join());
      array = next;
      rope = built;
    }
  });
  fc.assert(property, { numRuns: repeats(60, 2000) });
});

test.each([
  ["at its start", () => 0],
  ["in its middle", (size) => size >> 1],
  ["at its end", (size) => size],
])("a rope that grows one item at a time %s stays balanced", (_, placeIn) => {
  let rope = ropeWith([]);
  for (let size = 0; size < 3000; size += 1) rope = spliced(rope, placeIn(size), placeIn(size), [size]);
  expect([isBalanced(rope), heightOf(rope)]).toEqual([true, 2]);
});

test("a rope that loses nearly all its items becomes one leaf", () => {
  expect(spliced(ropeWith(range(50_000)), 2, 49_998, [])).toEqual([0, 1, 49_998, 49_999]);
});

test("a change of one item among 100,000 makes only a few new nodes", () => {
  const rope = ropeWith(range(100_000));
  const old = new Set(nodesOf(rope));
  expect(nodesOf(spliced(rope, 50_000, 50_001, [-1])).filter((node) => !old.has(node)).length).toBeLessThan(12);
});

test("countBefore finds a position in a sorted rope", () => {
  const rope = ropeWith(range(5000));
  const limits = [-1, 0, 31, 32, 1024, 4999, 6000];
  expect(limits.map((limit) => countBefore(rope, (item) => item < limit))).toEqual([0, 0, 31, 32, 1024, 4999, 5000]);
});
