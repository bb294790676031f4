/**
 * Tests what percentage of its memory budget a node has used, for made-up memory readings. The heap limit and the
 * container's limit are both 1000 bytes.
 */
import { expect, test } from "vitest";
import { MemoryBudget } from "../../../../src/lib/service/memory/memory-budget.ts";

const reading = (heapBytes: number, residentBytes = 0) => ({
  heapBytes,
  heapLimitBytes: 1000,
  residentBytes,
  residentLimitBytes: 1000,
});
const held = (bytes: number) => ({ bytes, heapBytes: bytes });

test("memory use is measured against 70% of the heap limit and 80% of the container's limit, and the higher percentage counts", () => {
  const percents = [reading(350, 200), reading(700, 200), reading(350, 800)].map((one) =>
    new MemoryBudget().percent(one, held(0)),
  );
  expect(percents).toEqual([50, 100, 100]);
});

test("garbage in the heap does not count against the memory budget, but keys written since the last garbage collection do", () => {
  const budget = new MemoryBudget();
  budget.collected(350, held(300));
  expect(budget.percent(reading(900), held(300))).toBe(50);
  expect(budget.percent(reading(900), held(650))).toBe(100);
});

test("deleted keys stop counting against the memory budget before they are garbage-collected", () => {
  const budget = new MemoryBudget();
  budget.collected(700, held(600));
  expect(budget.percent(reading(700, 800), held(600))).toBe(100);
  expect(budget.percent(reading(700, 800), held(200))).toBe(50);
});

test("the memory budget credits the memory of deleted keys only once, even when the process later returns it to the operating system", () => {
  const budget = new MemoryBudget();
  budget.percent(reading(0, 800), held(600));
  expect(budget.percent(reading(0, 400), held(200))).toBe(50);
  expect(budget.percent(reading(0, 800), held(200))).toBe(100);
});

test("the memory budget counts as used up when the process reaches 92% of the container's limit, however many keys were deleted", () => {
  const budget = new MemoryBudget();
  budget.percent(reading(0, 800), held(600));
  expect(budget.percent(reading(0, 919), held(0))).toBeLessThan(50);
  expect(budget.percent(reading(0, 920), held(0))).toBe(100);
});
