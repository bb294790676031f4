import { expect, test } from "vitest";
import { WriteBatcher } from "../../../../src/lib/client/kv/write-batcher.ts";
import { GraftError } from "../../../../src/lib/errors.ts";

/**
 * Returns a WriteBatcher over a fake store. `answer` gets the keys of each transaction, and returns whether it
 * succeeds.
 */
function rig(answer = (_keys: string[]) => true) {
  const sent = [];
  const writerOf = (claim) => ({
    async transact({ expect: conditions, write }) {
      const keys = write.map(({ put }) => put);
      expect(conditions.map(({ key }) => key)).toEqual(keys);
      sent.push([claim?.token, ...keys]);
      return { done: answer(keys), revision: sent.length };
    },
  });
  const batcher = new WriteBatcher({ writerOf, context: { clock: { afterInput: setImmediate } } });
  const write = (key, claim = null, signal = undefined) =>
    batcher
      .writerOf(claim)
      .transact({ expect: [{ key, absent: true }], write: [{ put: key, value: "" }] }, { signal })
      .then(
        ({ done }) => done,
        ({ code }) => code,
      );
  return { sent, write };
}

const claim = (leaseId: string, token: number) => ({ token, fence: () => ({ leaseId }) });

test("writes under different locks of one lease are batched into one transaction, which carries the highest of their fencing tokens", async () => {
  const { sent, write } = rig();
  const claims = [claim("x", 2), claim("x", 7), claim("y", 9), null, claim("x", 3), null];
  await Promise.all(claims.map((each, at) => write("abcdef"[at], each)));
  expect(sent).toEqual([
    [7, "a", "b", "e"],
    [9, "c"],
    [undefined, "d", "f"],
  ]);
});

test("70 writes form batches of at most 32", async () => {
  const { sent, write } = rig();
  await Promise.all(Array.from({ length: 70 }, (_, at) => write(`${at}`)));
  expect(sent.map(({ length }) => length - 1)).toEqual([32, 32, 6]);
});

test("a conflict in a batch fails only the write that has caused it", async () => {
  const { write } = rig((keys) => !keys.includes("b"));
  expect(await Promise.all([write("a"), write("b")])).toEqual([true, false]);
});

test.each([
  ["LIMIT_EXCEEDED", true],
  ["UNCERTAIN", "UNCERTAIN"],
])(
  "if one of two batched writes makes the transaction fail with %s, the outcome of the other write is %s",
  async (code, other) => {
    const { write } = rig((keys) => {
      if (keys.includes("b")) throw new GraftError(code, "", {});
      return true;
    });
    expect(await Promise.all([write("a"), write("b")])).toEqual([other, code]);
  },
);

test("a write is left out of its batch if its caller has given up before the batch is sent", async () => {
  const { sent, write } = rig();
  const stop = new AbortController();
  const writes = [write("a", claim("x", 1), stop.signal), write("b", claim("x", 2))];
  stop.abort();
  await Promise.all(writes);
  expect(sent).toEqual([[2, "b"]]);
});
