import fc from "fast-check";
import { expect, test } from "vitest";
import { NumberedQueue } from "../../../../src/lib/service/requests/numbered-queue.ts";

const step = fc.record({ type: fc.constantFrom("set", "set", "take", "take", "takeAll"), place: fc.nat(12) });

test("a NumberedQueue behaves like a Map that is sorted by its numeric keys, for any sequence of set, take and takeAll", () => {
  fc.assert(
    fc.property(fc.constantFrom(0, 2 ** 52), fc.array(step, { maxLength: 80, size: "max" }), (from, steps) => {
      const queue = new NumberedQueue<number>();
      const twin = new Map<number, number>();
      const numbers = (): number[] => [...twin.keys()].sort((a, b) => a - b);
      const take = (number: number): number | undefined => {
        const value = twin.get(number);
        twin.delete(number);
        return value;
      };
      for (const [value, { type, place }] of steps.entries()) {
        const number = from + place;
        const isWanted = (each: number): boolean => each % (place + 1) === 0;
        if (type === "take") expect(queue.take(number)).toBe(take(number));
        else if (type === "set") for (const each of [queue, twin]) each.set(number, value);
        else expect(queue.takeAll((_, each) => isWanted(each))).toEqual(numbers().filter(isWanted).map(take));
        expect([queue.size, queue.first]).toEqual([twin.size, twin.get(numbers()[0] ?? -1)]);
      }
    }),
    { numRuns: 300 },
  );
});
