/** The share of the memory budget, for made-up readings. Both limits are 1000 bytes. */
import { expect, test } from "vitest";
import { MemoryBudget } from "../../../../../src/lib/raft/driver/memory/memory-budget.ts";

const reading = (heapBytes: number, residentBytes = 0) => ({
  heapBytes,
  heapLimitBytes: 1000,
  residentBytes,
  residentLimitBytes: 1000,
});
const held = (bytes: number) => ({ bytes, heapBytes: bytes });

test("the budget is 70% of the heap limit or 80% of the container's limit, whichever is more used", () => {
  const percents = [reading(350, 200), reading(700, 200), reading(350, 800)].map((one) =>
    new MemoryBudget().percent(one, held(0)),
  );
  expect(percents).toEqual([50, 100, 100]);
});

test("garbage in the heap does not count, and keys that were written after the last collection do", () => {
  const budget = new MemoryBudget();
  budget.collected(350, held(300));
  expect(budget.percent(reading(900), held(300))).toBe(50);
  expect(budget.percent(reading(900), held(650))).toBe(100);
});

test("deleted keys stop counting before they are collected", () => {
  const budget = new MemoryBudget();
  budget.collected(700, held(600));
  expect(budget.percent(reading(700, 800), held(600))).toBe(100);
  expect(budget.percent(reading(700, 800), held(200))).toBe(50);
});

test("freed memory that the process returns to the operating system is not subtracted twice", () => {
  const budget = new MemoryBudget();
  budget.percent(reading(0, 800), held(600));
  expect(budget.percent(reading(0, 400), held(200))).toBe(50);
  expect(budget.percent(reading(0, 800), held(200))).toBe(100);
});

test("at 92% of the container's limit the budget is used up, whatever has been freed", () => {
  const budget = new MemoryBudget();
  budget.percent(reading(0, 800), held(600));
  expect(budget.percent(reading(0, 919), held(0))).toBeLessThan(50);
  expect(budget.percent(reading(0, 920), held(0))).toBe(100);
});
