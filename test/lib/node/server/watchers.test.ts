/** Tests how the leader serves a read that combines several watches, each with its own prefix and cursor. */
import { expect, test } from "vitest";
import { POLL_KEY_BYTES_MAX, Watchers } from "../../../../src/lib/node/server/coordinator/watchers.ts";
import { SEARCHED_CHANGES_MAX } from "../../../../src/lib/store/history.ts";
import { StoreState } from "../../../../src/lib/store/state.ts";
import type { Cursor, Decoded, StoreResult } from "../../../../src/lib/wire/store-codec.ts";

function rig() {
  const state = new StoreState();
  state.applyLeaderCommand({ elapsedMs: 0, expiredLeases: [], history: 7 }, 1);
  const watchers = new Watchers(state, {
    messageBytesMax: () => 1_000_000,
    slotsTaken: () => 0,
    requestPoll: () => {},
  });
  const turns: (() => void)[] = [];
  const results: StoreResult[] = [];
  const reply = {
    untilMs: 3000,
    send: (result: StoreResult) => results.push(result),
    push: (result: StoreResult) => void results.push(result),
    enqueue: (serve: () => void) => turns.push(serve),
    retry: () => {},
  };
  const cursor = () => state.history?.cursorAt(state.history.position) as Decoded<Cursor>;
  const put = (key: string) => {
    state.write([{ key, value: new Uint8Array(), ttlMs: 0, lease: null }], cursor().position + 2);
    watchers.poll(0);
    return cursor();
  };
  const ask = (prefixes: string[], after: Decoded<Cursor>[], id = "") =>
    watchers.serveMany({ prefixes, keys: [], after, id }, reply, 0);
  const changes = () => results.map(({ watch }) => watch?.changes?.map(({ key, position }) => `${position} ${key}`));
  /** Writes `key` `count` times, without letting the watchers see the changes in between. */
  const rewrite = (key: string, count: number) => {
    for (let at = 0; at < count; at += 1) state.write([{ key, value: new Uint8Array(), ttlMs: 0, lease: null }], 2);
  };
  /** Runs the watchers until they have no work left, sends their answers, and returns the number of steps taken. */
  const settle = (nowMs = 0) => {
    let polls = 0;
    for (; watchers.wakeAtMs <= nowMs; polls += 1) watchers.poll(nowMs);
    for (const turn of turns.splice(0)) turn();
    return polls;
  };
  return { rewrite, settle, watchers, turns, results, cursor, put, ask, changes };
}

test("a request that combines several watches returns each change only once, even if two of their prefixes match it", () => {
  const { put, ask, changes } = rig();
  const cursors = [put("a/old"), put("a/b/1"), put("other"), put("c/2")];
  ask(["a/", "a/b/", "c/"], cursors.slice(0, 3).reverse());
  expect(changes()).toEqual([["2 a/b/1", "4 c/2"]]);
});

test("a request that combines several watches is answered with a reset if one of its cursors does not match the store's history", () => {
  const { put, ask, results } = rig();
  const good = put("a/1");
  const later = put("a/2");
  ask(["a/", "a/"], [good, { ...later, digest: later.digest + 1 }]);
  expect(results).toEqual([{ watch: { reset: true } }]);
});

test("a waiting watch request gets one answer with all the changes that were made until its turn came", () => {
  const { watchers, turns, cursor, put, ask, changes } = rig();
  ask(["a/", "b/"], [cursor()]);
  expect(watchers.size).toBe(2);
  for (const key of ["other", "b/1", "a/2"]) put(key);
  expect([watchers.size, turns.length, changes()]).toEqual([0, 1, []]);
  turns[0]?.();
  expect(changes()).toEqual([["2 b/1", "3 a/2"]]);
});

test("a new watch read replaces a waiting one only if both have the same id", () => {
  const { watchers, results, cursor, ask } = rig();
  for (const id of ["x", "y", "", ""]) ask(["a/"], [cursor()], id);
  expect([watchers.size, results]).toEqual([4, []]);
  ask(["a/", "b/"], [cursor()], "x");
  expect([watchers.size, results]).toEqual([5, [{ watch: {} }]]);
});

test("a watch read is refused if it has no prefixes, too many prefixes, or no cursors", () => {
  const { cursor, ask } = rig();
  const refusal = (name: string) => expect.objectContaining({ refusal: expect.objectContaining({ name }) });
  expect(() => ask([], [cursor()])).toThrow(refusal("the number of prefixes"));
  expect(() => ask(Array(1025).fill("a"), [cursor()])).toThrow(refusal("the number of prefixes"));
  expect(() => ask(["a"], [])).toThrow(refusal("the number of cursors"));
});

test("the leader matches a large number of changed keys against the waiting watches in several steps", () => {
  const { cursor, ask, rewrite, settle, changes } = rig();
  ask(["a/"], [cursor()]);
  rewrite("k".repeat(1024), (3 * POLL_KEY_BYTES_MAX) / 1024);
  rewrite("a/1", 1);
  expect([settle(), changes()]).toEqual([4, [[`${cursor().position} a/1`]]]);
});

test("a watch that is far behind is searched for changes in several steps, and gets its answer only when the search is done", () => {
  const { watchers, cursor, ask, rewrite, settle, changes, results } = rig();
  const start = cursor();
  rewrite("other", 3 * SEARCHED_CHANGES_MAX);
  rewrite("a7/", 1);
  for (const letter of "ab")
    ask(
      Array.from({ length: 100 }, (_, at) => `${letter}${at}/`),
      [start],
    );
  expect([settle(3000), changes()]).toEqual([6, [[`${cursor().position} a7/`], []]]);
  expect([results[1]?.watch?.cursor, watchers.size]).toEqual([cursor(), 0]);
});
