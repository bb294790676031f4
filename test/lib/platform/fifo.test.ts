import { array, assert, boolean, property } from "fast-check";
import { expect, test } from "vitest";
import { Fifo } from "../../../src/lib/platform/fifo.ts";

test("a Fifo has the same items and size as an array after any pushes and shifts", () => {
  assert(
    property(array(boolean(), { size: "large" }), (pushes) => {
      const fifo = new Fifo<number>();
      const items: number[] = [];
      for (const [item, isPush] of pushes.entries()) {
        if (isPush) for (const queue of [fifo, items]) queue.push(item);
        else expect(fifo.shift()).toBe(items.shift());
        expect([fifo.size, fifo.first]).toEqual([items.length, items[0]]);
      }
    }),
  );
});
