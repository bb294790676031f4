/** The linearizability checker: on fixed histories, against a brute-force search, and on long histories. */
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Call, KvOperation, KvOutcome } from "../../../src/lab/checkers/history.ts";
import { linearizabilityViolation } from "../../../src/lab/checkers/linearizability.ts";
import { operation as op } from "../scenario/operations.ts";

type Outcome = KvOutcome;

const put = (value: string): Call => ({ type: "put", value });
const cas = (expected: string | null, value: string): Call => ({ type: "cas", expected, value });
const GET: Call = { type: "get" };
const DELETE: Call = { type: "delete" };
const done = (revision: number | null): Outcome => ({ type: "done", revision });
const read = (value: string | null, revision: number | null): Outcome => ({ type: "read", value, revision });
const UNKNOWN: Outcome = { type: "unknown" };

describe("a linearizable history is accepted", () => {
  test.each<[string, KvOperation[]]>([
    ["an empty history", []],
    ["a read of what was written", [op("a", 0, 1, put("x"), done(1)), op("b", 2, 3, GET, read("x", 1))]],
    [
      "a read during a write sees the old value",
      [op("a", 0, 9, put("x"), done(1)), op("b", 2, 3, GET, read(null, null))],
    ],
    ["a read during a write sees the new value", [op("a", 0, 9, put("x"), done(1)), op("b", 2, 3, GET, read("x", 1))]],
    ["a write of unknown outcome is seen late", [op("a", 0, 1, put("x"), UNKNOWN), op("b", 20, 30, GET, read("x", 1))]],
    [
      "a write of unknown outcome is never seen",
      [op("a", 0, 1, put("x"), UNKNOWN), op("b", 20, 30, GET, read(null, null))],
    ],
    [
      "a write of unknown outcome that nobody read explains a conflict",
      [
        op("a", 0, 1, put("x"), done(1)),
        op("b", 2, 3, put("y"), UNKNOWN),
        op("c", 4, 5, cas("x", "z"), { type: "conflict", revision: 7 }),
      ],
    ],
    [
      "a deletion of unknown outcome explains a missing key",
      [op("a", 0, 1, put("x"), done(1)), op("b", 2, 3, DELETE, UNKNOWN), op("c", 9, 10, GET, read(null, null))],
    ],
    [
      "two overlapping writes take effect in either order",
      [op("a", 0, 10, put("x"), done(2)), op("b", 0, 10, put("y"), done(1)), op("c", 11, 12, GET, read("x", 2))],
    ],
  ])("%s", (_, history) => {
    expect(linearizabilityViolation(history)).toBeNull();
  });
});

describe("a history that is not linearizable is reported", () => {
  test.each<[string, KvOperation[]]>([
    ["a stale read", [op("a", 0, 1, put("x"), done(1)), op("b", 2, 3, GET, read(null, null))]],
    ["a read of what nobody wrote", [op("b", 2, 3, GET, read("x", 1))]],
    [
      "a value that one read sees, and a later read does not",
      [op("a", 0, 100, put("x"), done(1)), op("b", 2, 3, GET, read("x", 1)), op("c", 4, 5, GET, read(null, null))],
    ],
    [
      "two successful swaps from the same value",
      [op("a", 0, 1, put("x"), done(1)), op("b", 2, 5, cas("x", "y"), done(2)), op("c", 2, 5, cas("x", "z"), done(3))],
    ],
    [
      "a lost write",
      [op("a", 0, 1, put("x"), done(1)), op("a", 2, 3, put("y"), done(2)), op("b", 4, 5, GET, read("x", 1))],
    ],
    [
      "a conflict with nothing to explain it",
      [op("a", 0, 1, put("x"), done(1)), op("c", 4, 5, cas("x", "z"), { type: "conflict", revision: 7 })],
    ],
    [
      "a conflict that only a write of unknown outcome could explain, although it says that this value was not there",
      [
        op("a", 0, 1, put("x"), done(1)),
        op("b", 2, 3, put("y"), UNKNOWN),
        op("c", 4, 5, cas("y", "z"), { type: "conflict", revision: 7 }),
      ],
    ],
    [
      "a write of unknown outcome that is seen before it began",
      [op("b", 0, 1, GET, read("x", 1)), op("a", 5, 6, put("x"), UNKNOWN)],
    ],
  ])("%s", (_, history) => {
    expect(linearizabilityViolation(history)).not.toBeNull();
  });

  test("with the key and the operation that could not come next", () => {
    const history = [op("a", 0, 1, put("x"), done(1)), op("b", 2, 3, GET, read(null, null))];
    expect(linearizabilityViolation(history)).toMatch(/on k explains.*b get k/s);
  });
});

test("the linearizability checker ignores stale reads and refused writes", () => {
  const stale = { ...op("b", 2, 3, GET, read(null, null)), isStale: true };
  const refused = op("c", 4, 5, put("y"), { type: "refused", code: "NO_LEADER" });
  expect(linearizabilityViolation([op("a", 0, 1, put("x"), done(1)), stale, refused])).toBeNull();
});

/**
 * Decides linearizability by trying every order. An operation of unknown outcome may be left out. Revisions are
 * ignored.
 */
function bruteForce(operations: readonly KvOperation[]): boolean {
  const place = (state: string | null, rest: readonly KvOperation[]): boolean => {
    const firstEndMs = Math.min(...rest.map(({ endMs }) => endMs));
    if (rest.every(({ outcome }) => outcome.type === "unknown")) return true;
    return rest.some((next) => {
      if (next.startMs > firstEndMs) return false;
      const after = serial(state, next);
      return (
        after !== undefined &&
        place(
          after,
          rest.filter((one) => one !== next),
        )
      );
    });
  };
  const relevant = operations.filter(({ call, outcome }) => !(call.type === "get" && outcome.type === "unknown"));
  return place(null, relevant);
}

function serial(state: string | null, { call, outcome }: KvOperation): string | null | undefined {
  if (call.type === "get") return outcome.type === "read" && outcome.value === state ? state : undefined;
  if (call.type === "put") return call.value;
  if (call.type === "delete")
    return outcome.type === "done" && (outcome.revision === null) !== (state === null) ? undefined : null;
  if (outcome.type === "conflict")
    return state === call.expected || (outcome.revision === null) !== (state === null) ? undefined : state;
  return state === call.expected ? call.value : outcome.type === "unknown" ? state : undefined;
}

/**
 * Generates short histories over a few values, most of which are not linearizable. Each revision is derived from its
 * value, so it gives the checker no information that the brute-force search lacks.
 */
const histories = fc
  .array(
    fc.record({
      kind: fc.constantFrom("get", "put", "delete", "cas"),
      startMs: fc.integer({ min: 0, max: 12 }),
      takesMs: fc.integer({ min: 1, max: 8 }),
      seen: fc.constantFrom(null, "v0", "v1", "v2", "v3"),
      fate: fc.constantFrom("known", "known", "known", "unknown", "conflict"),
    }),
    { maxLength: 6 },
  )
  .map((drafts) =>
    drafts.map(({ kind, startMs, takesMs, seen, fate }, at): KvOperation => {
      const revisionOf = (value: string | null): number | null => (value === null ? null : Number(value.slice(1)) + 1);
      const value = `v${at}`;
      const endMs = startMs + takesMs + 0.5;
      const known = (outcome: Outcome): Outcome => (fate === "unknown" ? UNKNOWN : outcome);
      if (kind === "get") return op("c", startMs, endMs, GET, known(read(seen, revisionOf(seen))));
      if (kind === "put") return op("c", startMs, endMs, put(value), known(done(revisionOf(value))));
      if (kind === "delete") return op("c", startMs, endMs, DELETE, known(done(null)));
      if (fate === "conflict") return op("c", startMs, endMs, cas(seen, value), { type: "conflict", revision: null });
      return op("c", startMs, endMs, cas(seen, value), known(done(revisionOf(value))));
    }),
  );

test("the linearizability checker agrees with a brute-force search on 10,000 short histories", () => {
  let good = 0;
  fc.assert(
    fc.property(histories, (history) => {
      const expected = bruteForce(history);
      if (expected) good += 1;
      expect(linearizabilityViolation(history) === null).toBe(expected);
    }),
    { numRuns: 10_000 },
  );
  expect(good).toBeGreaterThan(500);
  expect(good).toBeLessThan(9_500);
});

/** Returns a linearizable history: the store executes one operation at a time, while the clients' calls overlap. */
function longHistory(operations: number, clients: number, keys: number): KvOperation[] {
  const store = new Map<string, { value: string; revision: number }>();
  const freeAtMs = Array.from({ length: clients }, () => 0);
  let seed = 7;
  const below = (bound: number): number => {
    seed = (Math.imul(seed, 1_103_515_245) + 12_345) & 0x7fffffff;
    return Math.floor((seed / 0x80000000) * bound);
  };
  return Array.from({ length: operations }, (_, at): KvOperation => {
    const atMs = at + 0.5;
    const idle = [...freeAtMs.keys()].filter((one) => (freeAtMs[one] ?? 0) < atMs);
    const client = idle[below(idle.length)] ?? 0;
    const startMs = Math.max(freeAtMs[client] ?? 0, atMs - below(clients));
    const endMs = atMs + below(clients) / 2;
    freeAtMs[client] = endMs;
    const key = `k${below(keys)}`;
    const there = store.get(key);
    const value = `v${at}`;
    const isRead = below(2) === 0;
    if (!isRead) store.set(key, { value, revision: at });
    const outcome = isRead ? read(there?.value ?? null, there?.revision ?? null) : done(at);
    const isLost = !isRead && below(50) === 0;
    return { ...op(`c${client}`, startMs, endMs, isRead ? GET : put(value), isLost ? UNKNOWN : outcome), key };
  });
}

test("a linearizable history of 10,000 operations of 50 clients on 20 keys is accepted", () => {
  const history = longHistory(10_000, 50, 20);
  expect(linearizabilityViolation(history)).toBeNull();
});

test("the linearizability checker finds one outdated read among 10,000 operations", () => {
  const history = longHistory(10_000, 50, 20);
  const reads = history.filter(({ outcome, key }) => outcome.type === "read" && outcome.value !== null && key === "k3");
  const early = reads[2];
  const late = reads.at(-2);
  if (early === undefined || late === undefined) throw new Error("too few reads");
  const spoilt = history.map((one) => (one === late ? { ...late, outcome: early.outcome } : one));
  expect(linearizabilityViolation(spoilt)).toMatch(/k3/);
});

/**
 * Returns a history of one key in which most writes have an unknown outcome. Some of those took effect, and were
 * overwritten before any read. Failed swaps report revisions that no acknowledged write has.
 */
function murkyHistory(rounds: number): KvOperation[] {
  const at = (round: number, step: number): number => round * 10 + step;
  return Array.from({ length: rounds }, (_, round): KvOperation[] => {
    const revision = round * 4;
    return [
      op("a", at(round, 0), at(round, 1), put(`lost${round}`), UNKNOWN),
      op("b", at(round, 0), at(round, 1), DELETE, UNKNOWN),
      op("c", at(round, 1), at(round, 2), cas(null, `swapped${round}`), UNKNOWN),
      op("d", at(round, 2), at(round, 6), put(`kept${round}`), done(revision + 1)),
      op("e", at(round, 2), at(round, 6), cas(`kept${round - 1}`, `late${round}`), UNKNOWN),
      op("f", at(round, 3), at(round, 7), cas("never", "z"), { type: "conflict", revision: revision + (round % 3) }),
      op("g", at(round, 4), at(round, 9), GET, round % 4 === 3 ? read(null, null) : read(`kept${round}`, revision + 1)),
    ];
  }).flat();
}

test("a linearizable history in which most outcomes are unknown is accepted", () => {
  expect(linearizabilityViolation(murkyHistory(300))).toBeNull();
});

test("the linearizability checker finds an outdated read that none of many writes of unknown outcome can explain", () => {
  const history = murkyHistory(20);
  const last = history.at(-1);
  if (last === undefined) throw new Error("no history");
  const spoilt = [...history, { ...last, startMs: 1e6, endMs: 1e6 + 1, outcome: read("kept7", 29) }];
  expect(linearizabilityViolation(spoilt)).toMatch(/kept7/);
});
