import { expect, test } from "vitest";
import { holds } from "../../../src/lab/scenario/conditions.ts";

test.each([
  ["=", [false, true, false]],
  ["!=", [true, false, true]],
  [">", [false, false, true]],
  ["<", [true, false, false]],
  [">=", [false, true, true]],
  ["<=", [true, true, false]],
] as const)("the condition `n1 term %s 5` gives %j for the terms 4, 5 and 6", (compare, expected) => {
  const condition = { type: "term", node: "n1", compare, term: 5 };
  const bindings = { node: (name) => name, term: (term) => term, answer: () => undefined };
  expect([4, 5, 6].map((term) => holds(condition, { nodes: [{ id: "n1", isRunning: true, term }] }, bindings))).toEqual(
    expected,
  );
});
