/** A listener of a mirror that falls far behind, with a scripted watch. */
import { setImmediate as turn } from "node:timers/promises";
import { expect, test } from "vitest";
import type { ClientContext } from "../../../../src/lib/client/context.ts";
import { type MirrorBatch, type MirrorChange, openMirror } from "../../../../src/lib/client/watch/mirror.ts";
import { deferred } from "../simulated.ts";

type Entry = { readonly n: number };

const batchOf = (key: string, n: number | null): MirrorBatch<Entry> => ({
  isReset: false,
  cursor: "",
  items: [[key, n === null ? null : { n }]],
});

test("a listener that hangs for over 10,000 events gets the latest change of each key, one call at a time", async () => {
  let nowMs = 0;
  const clock = { nowMs: () => nowMs };
  const monitor = { listenerOwner: { clock, isClosing: () => false, warn() {} }, onWrongCluster: new Set() };
  const listening = deferred();
  const emitted = deferred();
  const hanging = deferred();
  const mirror = await openMirror<Entry>(
    { clock, monitor, closing: new AbortController().signal } as unknown as ClientContext,
    {},
    async function* (_, { onCurrent }) {
      yield* [batchOf("changed", 0), batchOf("deleted", 0)];
      onCurrent(0);
      await listening.promise;
      yield batchOf("first", 1);
      await turn();
      nowMs = 60_000;
      yield* [batchOf("changed", 1), batchOf("deleted", null), batchOf("brief", 1), batchOf("brief", null)];
      for (let n = 1; n <= 25_000; n++) yield batchOf("counter", n);
      emitted.resolve();
    },
  );
  const copy = new Map(mirror);
  const events: (readonly MirrorChange<Entry>[])[] = [];
  const wrongPrevious: string[] = [];
  mirror.on("change", async (changes) => {
    events.push(changes);
    await hanging.promise;
    for (const { key, entry, previous } of changes) {
      if (previous !== copy.get(key)) wrongPrevious.push(key);
      if (entry === undefined) copy.delete(key);
      else copy.set(key, entry);
    }
  });
  listening.resolve();
  await emitted.promise;
  expect(events).toHaveLength(1);
  hanging.resolve();
  await turn();
  expect([copy, wrongPrevious]).toEqual([new Map(mirror), []]);
  expect(events[1]?.map(({ key }) => key)).toEqual(["changed", "deleted", "counter"]);
});
