import { expect, test } from "vitest";
import { Tree } from "../../../src/lib/kv/tree.ts";

test("what was found before is not found again once it is replaced or deleted", () => {
  const tree = new Tree<number>();
  tree.set("a", 1);
  const frozen = tree.frozen();
  expect(tree.get("a")).toBe(1);
  tree.set("a", 2);
  expect([tree.get("a"), frozen.get("a")]).toEqual([2, 1]);
  tree.delete("a");
  expect([tree.get("a"), frozen.get("a")]).toEqual([null, 1]);
});
