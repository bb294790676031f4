import { expect, test, vi } from "vitest";
import { Rng } from "../../../../src/lab/rng.ts";
import { type CodeOwner, inSandbox, scopeOf } from "../../../../src/lab/simulator/application/sandbox.ts";
import { EventLoop } from "../../../../src/lab/simulator/environment/event-loop.ts";

/** Lets a process draw these numbers of random values, each in an event of its own, and returns how it has escaped. */
async function escapesAfter(drawsPerEvent: number[]): Promise<string[]> {
  const escapes: string[] = [];
  const owner = {
    name: "replica-1",
    rng: new Rng("sandbox"),
    onResume: vi.fn(),
    onEscape: (reason: string) => escapes.push(reason),
  };
  const scope = scopeOf(owner as unknown as CodeOwner);
  const loop = new EventLoop();
  function draw(count: number): void {
    try {
      for (let drawn = 0; drawn < count; drawn++) Math.random();
    } catch (error) {
      escapes.push(String(error));
    }
  }
  for (const [at, count] of drawsPerEvent.entries()) loop.after(at, () => scope.runInAsyncScope(draw, null, count));
  await inSandbox(loop, () => loop.run(drawsPerEvent.length));
  return escapes;
}

test("a million steps in one event count as an endless loop", async () => {
  expect(await escapesAfter([1_000_000])).toEqual(["endlessLoop", "Error: replica-1 is in an endless loop"]);
});

test("the count of steps begins again with each event, so a long run is no endless loop", async () => {
  expect(await escapesAfter([600_000, 600_000])).toEqual([]);
});
