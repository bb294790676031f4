/** The history of client operations, which is checked while chaos runs. */
import { describe, expect, test } from "vitest";
import { historyLine } from "../../../src/lab/chaos/history-line.ts";
import { OperationHistory } from "../../../src/lab/chaos/operation-history.ts";
import type { Call, KvOperation, KvOutcome } from "../../../src/lab/checkers/history.ts";
import { lastValues } from "../../../src/lab/checkers/last-values.ts";
import { operation } from "../scenario/operations.ts";

const put = (value: string): Call => ({ type: "put", value });
const get: Call = { type: "get" };
const done = (revision: number): KvOutcome => ({ type: "done", revision });
const read = (value: string | null, revision: number | null = null): KvOutcome => ({ type: "read", value, revision });

function newHistory() {
  const found: string[] = [];
  const reported: KvOperation[] = [];
  const clock = { nowMs: 0 };
  const history = new OperationHistory({
    run: "r1",
    slots: 1,
    nowMs: () => {
      clock.nowMs += 1;
      return clock.nowMs;
    },
    report: (checker, what) => found.push(`${checker}: ${what.split("\n")[0]}`),
    onOperation: (operation) => reported.push(operation),
  });
  return { history, found, reported, clock };
}

/** Writes to the current key until the history moves on to a new key and checks the old one. Returns the old key. */
function fill({ history }: ReturnType<typeof newHistory>, last: string): string {
  const key = history.key(0);
  for (let at = 0; history.key(0) === key; at += 1) history.begin("c1", 0, put(`${last}-${at}`))(done(at + 1));
  return key;
}

describe("a history of operations", () => {
  test("reports nothing for a linearizable history", () => {
    const { history, found } = newHistory();
    history.begin("c1", 0, put("a"))(done(1));
    history.begin("c2", 0, get)(read("a", 1));
    history.readBack("reader", history.key(0))(read("a", 1));
    history.finish();
    expect(found).toEqual([]);
  });

  test("reports a read that no linear order explains", () => {
    const { history, found } = newHistory();
    history.begin("c1", 0, put("a"))(done(1));
    history.begin("c1", 0, put("b"))(done(2));
    history.begin("c2", 0, get)(read("a", 1));
    history.finish();
    expect(found).toEqual(["linearizability: no order of the operations on chaos-r1-0.0 explains their results:"]);
  });

  test("reports an acknowledged write that is missing in the final read", () => {
    const { history, found } = newHistory();
    history.begin("c1", 0, put("a"))(done(1));
    history.readBack("reader", history.key(0))(read(null));
    history.finish();
    expect(found).toEqual(["linearizability: no order of the operations on chaos-r1-0.0 explains their results:"]);
  });

  test("switches the clients to a new key after many operations, and still checks the old key's final value", () => {
    const made = newHistory();
    const key = fill(made, "a");
    expect(made.history.key(0)).not.toBe(key);
    made.history.readBack("reader", key)(read("a-3", 4));
    made.history.finish();
    expect(made.found).toEqual([`acknowledged: ${key} is a-3 at the end, but should be a-199`]);
    expect(made.history.keys).toEqual([key]);
  });

  test("checks a key that is no longer used only after the pending operations on it have ended", () => {
    const made = newHistory();
    const late = made.history.begin("c2", 0, put("late"));
    const key = fill(made, "a");
    made.history.begin("c3", 0, get)(read("x", 1));
    late({ type: "unknown" });
    made.history.readBack("reader", key)(read("late", 999));
    made.history.finish();
    expect(made.found).toEqual(["linearizability: no order of the operations on chaos-r1-0.1 explains their results:"]);
  });

  test("measures the longest time in which no write was acknowledged", () => {
    const { history, clock } = newHistory();
    history.begin("c1", 0, put("a"))(done(1));
    clock.nowMs = 500;
    history.begin("c1", 0, put("b"))(done(2));
    expect(history.longestOutage.forMs).toBeCloseTo(500, -1);
    expect(history.longestOutage.fromMs).toBeLessThan(10);
    clock.nowMs = 2_000;
    history.begin("c1", 0, get)(read("b", 2));
    expect(history.longestOutage.forMs).toBeCloseTo(1_500, -1);
  });
});

describe("the allowed final values of a key", () => {
  const by = (call: Call, outcome: KvOutcome, startMs: number, endMs: number): KvOperation =>
    operation("c", startMs, endMs, call, outcome);

  test("consist of null alone if no write took effect", () => {
    expect([...lastValues([by(get, read(null), 0, 1)])]).toEqual([null]);
    expect([...lastValues([by(put("a"), { type: "refused", code: "NO_LEADER" }, 0, 1)])]).toEqual([null]);
  });

  test("are the last of sequential writes, or any of overlapping writes", () => {
    const a = by(put("a"), done(1), 0, 1);
    const b = by(put("b"), done(2), 2, 3);
    expect([...lastValues([a, b])]).toEqual(["b"]);
    expect([...lastValues([a, by(put("b"), done(2), 0.5, 3)])]).toEqual(["a", "b"]);
    expect([...lastValues([a, by({ type: "delete" }, done(2), 2, 3)])]).toEqual([null]);
  });

  test("leave out a write that took no time, if the next one began in the same instant", () => {
    const writes = [by(put("a"), done(1), 1, 1), by(put("b"), done(2), 1, 2)];
    expect([...lastValues(writes)]).toEqual(["b"]);
    expect([...lastValues(writes.toReversed())]).toEqual(["b"]);
  });

  test("include the value of a write whose outcome is unknown, even if a later write has succeeded", () => {
    const unknown = by(put("u"), { type: "unknown" }, 0, 0);
    expect([...lastValues([unknown, by(put("b"), done(2), 2, 3)])]).toEqual(["u", "b"]);
    expect([...lastValues([unknown])]).toEqual(["u", null]);
  });
});

describe("a line of history.jsonl", () => {
  const base = { client: "c1", key: "k", isStale: false, startMs: 1, endMs: 2.5 } as const;

  test.each<[string, KvOperation, object]>([
    ["a write", { ...base, call: put("a"), outcome: done(7) }, { kind: "put", value: "a", outcome: "ok", revision: 7 }],
    ["a read", { ...base, call: get, outcome: read("a", 7) }, { kind: "get", value: "a", outcome: "ok", revision: 7 }],
    [
      "a compare-and-set that met something else",
      { ...base, call: { type: "cas", expected: "a", value: "b" }, outcome: { type: "conflict", revision: 8 } },
      { kind: "cas", expected: "a", value: "b", outcome: "conflict", revision: 8 },
    ],
    [
      "what was refused",
      { ...base, call: { type: "delete" }, outcome: { type: "refused", code: "NO_LEADER" } },
      { kind: "delete", value: null, outcome: "fail", code: "NO_LEADER" },
    ],
    [
      "a write of unknown outcome, which has no end",
      { ...base, endMs: Number.POSITIVE_INFINITY, call: put("a"), outcome: { type: "unknown" } },
      { kind: "put", value: "a", outcome: "info", returned: null },
    ],
  ])("records %s", (_, operation, expected) => {
    const line = historyLine(operation);
    expect(line.endsWith("\n")).toBe(true);
    expect(JSON.parse(line)).toEqual({ client: "c1", key: "k", invoked: 1, returned: 2.5, ...expected });
  });
});
