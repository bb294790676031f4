/** The linearizability checker: on fixed histories, against a brute-force search, and on long histories. */
import fc from "fast-check";
import { describe, expect, test, vi } from "vitest";
import type { Call, KvOperation, KvOutcome } from "../../../src/lab/checkers/history.ts";
import { linearizabilityViolation } from "../../../src/lab/checkers/linearizability.ts";
import { Rng } from "../../../src/lab/rng.ts";
import { SEED } from "../../support/seed.ts";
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
    [
      "two writes take effect against the order of their revisions",
      [op("a", 0, 10, put("x"), done(1)), op("b", 0, 10, put("y"), done(2)), op("c", 11, 12, GET, read("x", 1))],
    ],
    [
      "a delete that could come next has to wait for a read of the value that it removes",
      [
        op("a", 0, 1, put("x"), done(1)),
        op("b", 2, 9, DELETE, done(1)),
        op("c", 2, 3, GET, read("x", 1)),
        op("c", 4, 5, GET, read("x", 1)),
      ],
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
      "a read that fits an earlier state, but was called after that state was replaced",
      [
        op("a", 0, 1, put("x"), done(1)),
        op("b", 2, 9, GET, read("x", 1)),
        op("a", 2, 3, put("y"), done(2)),
        op("c", 4, 5, GET, read("x", 1)),
      ],
    ],
    [
      "a delete that removes a revision which was already replaced",
      [op("a", 0, 1, put("x"), done(1)), op("a", 2, 3, put("y"), done(2)), op("b", 4, 5, DELETE, done(1))],
    ],
    [
      "a value that is read after its delete",
      [op("a", 0, 1, put("x"), done(1)), op("a", 2, 3, DELETE, done(1)), op("b", 4, 5, GET, read("x", 1))],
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
 * Decides linearizability by trying every order. An operation of unknown outcome may be left out. The order of the
 * revisions is ignored: a revision only names the value that a delete or a conflict has met.
 */
function bruteForce(operations: readonly KvOperation[]): boolean {
  const learned = new Map<string, number | null>();
  for (const { call, outcome } of operations) {
    if (outcome.type === "read" && outcome.value !== null) learned.set(outcome.value, outcome.revision);
    if (outcome.type === "done" && "value" in call) learned.set(call.value, outcome.revision);
  }
  /** A revision that no client has learned may belong to any value whose revision no client has learned. */
  const hasRevision = (state: string | null, revision: number | null): boolean => {
    if (state === null || revision === null) return state === null && revision === null;
    return learned.has(state) ? learned.get(state) === revision : ![...learned.values()].includes(revision);
  };
  const serial = (state: string | null, { call, outcome }: KvOperation): string | null | undefined => {
    if (call.type === "get") return outcome.type === "read" && outcome.value === state ? state : undefined;
    if (call.type === "put") return call.value;
    if (call.type === "delete")
      return outcome.type === "done" && !hasRevision(state, outcome.revision) ? undefined : null;
    if (outcome.type === "conflict")
      return state !== call.expected && hasRevision(state, outcome.revision) ? state : undefined;
    return state === call.expected ? call.value : undefined;
  };
  const place = (state: string | null, rest: readonly KvOperation[]): boolean => {
    const firstEndMs = Math.min(...rest.map(({ endMs }) => endMs));
    if (rest.every(({ outcome }) => outcome.type === "unknown")) return true;
    return rest.some((next) => {
      const after = next.startMs > firstEndMs ? undefined : serial(state, next);
      const others = rest.filter((one) => one !== next);
      return after !== undefined && place(after, others);
    });
  };
  const relevant = operations.filter(({ call, outcome }) => !(call.type === "get" && outcome.type === "unknown"));
  return place(null, relevant);
}

interface Draft {
  readonly kind: Call["type"];
  /** How long before and after its execution the operation is called and returns. */
  readonly beforeMs: number;
  readonly afterMs: number;
  /** A write that is "lost" has an unknown outcome too, but is not executed. */
  readonly fate: "known" | "unknown" | "lost";
  /** What a cas expects. Absent: the value that it meets. */
  readonly expected?: string | null | undefined;
  /** What a faulty store shows to this operation instead of its value. */
  readonly shown?: string | null | undefined;
}

/** Executes one draft in each millisecond. The draft at position 3 writes the value "v3". */
function executed(drafts: readonly Draft[], revisionAt = (position: number) => position + 1): KvOperation[] {
  const revisionOf = (value: string | null) => (value === null ? null : revisionAt(Number(value.slice(1))));
  let state: string | null = null;
  return drafts.map(({ kind, beforeMs, afterMs, fate, shown = state, expected = shown }, at) => {
    const value = `v${at}`;
    const call = { get: GET, put: put(value), delete: DELETE, cas: cas(expected, value) }[kind];
    let outcome = done(revisionOf(kind === "delete" ? shown : value));
    if (kind === "get") outcome = read(shown, revisionOf(shown));
    if (kind === "cas" && expected !== shown) outcome = { type: "conflict", revision: revisionOf(shown) };
    if (outcome.type === "done" && fate !== "lost") state = kind === "delete" ? null : value;
    return op("c", at - beforeMs, at + afterMs, call, fate === "known" ? outcome : UNKNOWN);
  });
}

const POSITIONS = [0, 1, 2, 3, 4, 5, 6];
const anyValue = fc.constantFrom(null, ...POSITIONS.map((at) => `v${at}`));

/** Drafts for a store that shows an arbitrary value with the odds `wrongWeight` to 5. */
const draftsWith = (wrongWeight: number) =>
  fc.array(
    fc.record<Draft>({
      kind: fc.constantFrom("get", "put", "delete", "cas"),
      beforeMs: fc.integer({ min: 0, max: 4 }),
      afterMs: fc.integer({ min: 0, max: 4 }),
      fate: fc.constantFrom("known", "known", "known", "known", "unknown", "lost"),
      expected: fc.oneof(anyValue, fc.constant(undefined)),
      shown: fc.oneof({ arbitrary: anyValue, weight: wrongWeight }, { arbitrary: fc.constant(undefined), weight: 5 }),
    }),
    { maxLength: POSITIONS.length, size: "max" },
  );

/** Short histories of a store that is rarely, sometimes or mostly wrong, with revisions in any order. */
const histories = fc
  .tuple(fc.oneof(...[1, 3, 10].map(draftsWith)), fc.shuffledSubarray(POSITIONS, { minLength: POSITIONS.length }))
  .map(([drafts, order]) => executed(drafts, (position) => (order[position] ?? 0) + 1));

test("the linearizability checker agrees with a brute-force search on 10,000 short histories", () => {
  const numRuns = 10_000;
  const counts = { accepted: 0, rejected: 0, acceptedDeletes: 0, acceptedConflicts: 0 };
  fc.assert(
    fc.property(histories, (history) => {
      const expected = bruteForce(history);
      expect(linearizabilityViolation(history) === null).toBe(expected);
      counts[expected ? "accepted" : "rejected"] += 1;
      for (const { call, outcome } of expected ? history : []) {
        if (call.type === "delete" && outcome.type === "done" && outcome.revision !== null) counts.acceptedDeletes += 1;
        if (outcome.type === "conflict" && outcome.revision !== null) counts.acceptedConflicts += 1;
      }
    }),
    { numRuns },
  );
  for (const [what, count] of Object.entries(counts)) expect(count, what).toBeGreaterThan(numRuns / 20);
});

/** A search that becomes long throws, instead of running on. */
const withoutLongSearch = (history: readonly KvOperation[]): string | null =>
  linearizabilityViolation(history, (key) => expect.unreachable(`the search of ${key} is long`));

describe("with many concurrent operations on one key", () => {
  const concurrent = (count: number, call: (at: number) => Call, outcome: (at: number) => Outcome): KvOperation[] =>
    Array.from({ length: count }, (_, at) => op(`c${at}`, 10, 20, call(at), outcome(at)));

  test.each<[string, Call, Outcome]>([
    ["reads", GET, read(null, null)],
    ["conflicts", cas("never", "z"), { type: "conflict", revision: null }],
    ["deletes of an absent key", DELETE, done(null)],
  ])("a lost write is found after 1,000 %s without a long search", (_, call, outcome) => {
    const readOnly = concurrent(
      1000,
      () => call,
      () => outcome,
    );
    const lost = [op("a", 30, 31, put("x"), done(1)), op("b", 32, 33, GET, read(null, null))];
    expect(withoutLongSearch([...readOnly, ...lost])).toMatch(/holds x, and none of these can come next:\n.*b get k/);
  });

  test.each([0, 0.02, 0.3])(
    "a correct store's history is accepted without a long search, if a share of %d of the outcomes is unknown",
    (unknownShare) => {
      const rng = new Rng(`crowded ${SEED}`);
      // Like a client of the load, a cas expects a value whose revision is known.
      const acknowledged: string[] = [];
      const drafts = Array.from({ length: 2000 }, (_, at): Draft => {
        const kind = rng.pick(["get", "get", "get", "put", "put", "put", "cas", "delete"] as const);
        const fate = rng.chance(unknownShare) ? rng.pick(["unknown", "lost"] as const) : "known";
        if (kind === "put" && fate === "known") acknowledged.push(`v${at}`);
        const expected = rng.pick([null, ...acknowledged.slice(-2)]);
        return { kind, fate, expected, beforeMs: rng.between(0, 200), afterMs: rng.between(0, 200) };
      });
      expect(withoutLongSearch(executed(drafts))).toBeNull();
    },
  );

  test("a long search names its key once, and still reaches its verdict", () => {
    const puts = concurrent(
      12,
      (at) => put(`v${at}`),
      (at) => done(at + 1),
    );
    const onLongSearch = vi.fn();
    expect(linearizabilityViolation([...puts, op("b", 30, 31, GET, read(null, null))], onLongSearch)).not.toBeNull();
    expect(onLongSearch.mock.calls).toEqual([["k"]]);
  });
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
