/** Each coordination checker accepts a correct history, and names the promise that a wrong one breaks. */
import { describe, expect, it } from "vitest";
import {
  CoordinationCheckers,
  type CoordinationCheckOptions,
} from "../../../../src/lab/checkers/coordination/coordination-checkers.ts";
import type {
  ClaimRequested,
  CoordinationEvent,
  SeenChange,
} from "../../../../src/lab/checkers/coordination/events.ts";

type Events = readonly (CoordinationEvent | readonly CoordinationEvent[])[];

function broken(events: Events, options: CoordinationCheckOptions = {}): string[] {
  const checkers = new CoordinationCheckers(options);
  for (const event of events.flat()) checkers.record(event);
  return checkers.violations().map(({ checker }) => checker);
}

/**
 * Returns the events of a claim whose client has the claim's name. It is requested at time 0 unless `request` says
 * otherwise.
 */
const hold = (
  claim: string,
  token: number,
  fromMs: number,
  untilMs: number,
  request: Partial<ClaimRequested> = {},
): CoordinationEvent[] => [
  { type: "requested", atMs: 0, claim, client: claim, lock: "door", ...request },
  { type: "granted", atMs: fromMs, claim, token },
  { type: "ended", atMs: untilMs, claim },
];

const put = (key: string, revision: number): SeenChange => ({ key, revision, value: `v${revision}` });
const written = (...changes: SeenChange[]): CoordinationEvent => ({ type: "written", atMs: 0, changes });
const watch = { atMs: 0, watcher: "w", prefix: "a" };
const reset = (revision: number, ...changes: SeenChange[]): CoordinationEvent => ({
  ...watch,
  type: "reset",
  changes,
  revision,
});
const batch = (...changes: SeenChange[]): CoordinationEvent => ({ ...watch, type: "changes", changes });

describe("the checker `one holder`", () => {
  it("allows a successor at the same instant, and holders of other locks", () => {
    expect(broken([hold("b", 2, 5, 9), hold("a", 1, 1, 5), hold("c", 3, 1, 9, { lock: "other" })])).toEqual([]);
  });

  it("reports an overlap", () => {
    expect(broken([hold("a", 1, 1, 5), hold("b", 2, 4, 9)])).toEqual(["one holder"]);
  });

  it("allows a semaphore its limit and no more", () => {
    const two = [hold("a", 1, 1, 5, { limit: 2 }), hold("b", 1, 2, 9, { limit: 2 })];
    expect(broken([...two, hold("c", 3, 5, 9, { limit: 2 })])).toEqual([]);
    expect(broken([...two, hold("c", 3, 4, 9, { limit: 2 })])).toEqual(["one holder"]);
  });

  it("allows readers beside each other, and reports a reader beside a writer, whichever came first", () => {
    const shared = { limit: 10_000 };
    expect(broken([hold("a", 1, 1, 5, shared), hold("b", 2, 2, 9, shared)])).toEqual([]);
    expect(broken([hold("a", 1, 1, 5), hold("b", 2, 2, 9, shared)])).toEqual(["one holder"]);
    expect(broken([hold("a", 1, 1, 5, shared), hold("b", 2, 2, 9)])).toEqual(["one holder"]);
  });

  it("reports an overlap on any name of a claim on several names", () => {
    const other = hold("b", 2, 4, 9, { lock: "gate" });
    expect(broken([hold("a", 1, 1, 5, { otherLocks: ["hatch"] }), other])).toEqual([]);
    expect(broken([hold("a", 1, 1, 5, { otherLocks: ["gate"] }), other])).toEqual(["one holder"]);
  });

  it("does not count a holder that is killed or fenced only", () => {
    expect(broken([hold("a", 1, 1, 9), { type: "killed", atMs: 3, client: "a" }, hold("b", 2, 4, 9)])).toEqual([]);
    expect(broken([hold("a", 1, 1, 9, { isFencedOnly: true }), hold("b", 2, 4, 9)])).toEqual([]);
  });

  it("counts a holder that is paused or fenced only, if its call has reported success", () => {
    const rest: Events = [hold("b", 2, 4, 6), { type: "confirmed", atMs: 9, claim: "a" }];
    expect(broken([hold("a", 1, 1, 9), { type: "paused", atMs: 3, client: "a" }, ...rest])).toEqual(["one holder"]);
    expect(broken([hold("a", 1, 1, 9, { isFencedOnly: true }), ...rest])).toEqual(["one holder"]);
  });

  it("counts a paused holder again once it has had time to react", () => {
    const events: Events = [
      hold("a", 1, 1, 8),
      { type: "paused", atMs: 2, client: "a" },
      { type: "resumed", atMs: 7, client: "a" },
      hold("b", 2, 4, 9),
    ];
    expect(broken(events, { reactionMs: 1 })).toEqual([]);
    expect(broken(events)).toEqual(["one holder"]);
  });

  it("refuses a grant that was never requested", () => {
    expect(() => broken([{ type: "granted", atMs: 1, claim: "a", token: 1 }])).toThrow("claim a is granted");
  });
});

describe("the checker `grant order`", () => {
  const grants = [hold("a", 1, 3, 4, { atMs: 2 }), hold("b", 2, 5, 6)];

  it("accepts grants in queue order, and reports any other order", () => {
    expect(broken([...grants, { type: "queue", atMs: 2, claims: ["gone", "a", "b"] }])).toEqual([]);
    expect(broken([...grants, { type: "queue", atMs: 2, claims: ["b", "a"] }])).toEqual(["grant order"]);
  });

  it("reports a waiting claim that is overtaken by a later request, but not by an earlier one", () => {
    expect(broken([...grants, { type: "queue", atMs: 1, claims: ["b"] }])).toEqual(["grant order"]);
    expect(broken([...grants, { type: "queue", atMs: 2.5, claims: ["b"] }])).toEqual([]);
  });
});

describe("the checker `tokens grow`", () => {
  it("reports a token that goes back or repeats", () => {
    expect(broken([hold("a", 2, 1, 2), hold("b", 1, 3, 4)])).toEqual(["tokens grow"]);
    expect(broken([hold("a", 2, 1, 2), hold("b", 2, 3, 4, { isFencedOnly: true })])).toEqual(["tokens grow"]);
  });

  it("lets holders of a semaphore start in any order, unless one asked after the other started", () => {
    const first = hold("a", 2, 1, 2, { limit: 2 });
    expect(broken([first, hold("b", 1, 3, 4, { limit: 2 })])).toEqual([]);
    expect(broken([first, hold("b", 2, 3, 4, { limit: 2, atMs: 2 })])).toEqual(["tokens grow"]);
  });
});

describe("the fencing checker", () => {
  const write = (claim: string, revision: number): CoordinationEvent => ({
    type: "fenced-write",
    atMs: 9,
    claim,
    revision,
  });

  it("reports a write after the successor's grant, also from a holder that is fenced only", () => {
    const grants = [hold("a", 1, 1, 2, { isFencedOnly: true }), hold("b", 5, 3, 4)];
    expect(broken([...grants, write("a", 4), write("b", 6)])).toEqual([]);
    expect(broken([...grants, write("a", 6)])).toEqual(["fencing"]);
  });

  it("allows a semaphore as many writers as its limit", () => {
    const grants = [1, 2, 3].map((n) => hold(`c${n}`, n, n, n + 1, { limit: 2 }));
    expect(broken([...grants, write("c1", 7), write("c3", 8)])).toEqual([]);
    expect(broken([...grants, write("c1", 7), write("c2", 8)])).toEqual(["fencing"]);
  });
});

describe("the watch checker", () => {
  const a1 = put("a", 1);
  const a2 = put("a", 2);
  const ab2 = put("ab", 2);
  const a4 = put("a", 4);
  const history = written(a1, a2, ab2, put("other", 3), a4);

  it("accepts every change in order, progress, and a gap behind a reset", () => {
    expect(broken([history, reset(0), batch(a1), batch(), batch(a2, ab2, a4)])).toEqual([]);
    expect(broken([history, reset(0), reset(3, a2, ab2), batch(a4)], { areAllWritesReported: true })).toEqual([]);
  });

  it("accepts a reset of unknown revision that hides a put and its delete", () => {
    const hidden = written(a1, { key: "a", revision: 2, value: null });
    expect(broken([hidden, { ...watch, type: "reset", changes: [] }, batch(), batch(a4)])).toEqual([]);
  });

  it.each<[string, Events]>([
    ["no reset at the start", [batch(a1)]],
    ["a gap", [reset(0), batch(a1), batch(a4)]],
    ["a repeat", [reset(0), batch(a1), batch(a1)]],
    ["a repeat in one batch", [reset(0), batch(a1, a1)]],
    ["a wrong order", [reset(0), batch(a2, ab2, a1)]],
    ["a split transaction", [reset(1, a1), batch(a2), batch(ab2)]],
    ["progress past a change", [reset(0), { ...watch, type: "changes", changes: [], revision: 1 }]],
    ["a wrong value", [reset(0), batch({ ...a1, value: "other" })]],
    ["a key outside the prefix", [reset(2, a2, ab2), batch(put("other", 3))]],
    ["a stale reset", [reset(2, a1, ab2)]],
    ["a reset that goes back", [reset(2, a2, ab2), reset(1, a1)]],
  ])("reports %s", (_, events) => {
    expect(broken([history, ...events])).toEqual(["watch"]);
  });

  it("learns of changes from other watchers", () => {
    const other: CoordinationEvent = { ...watch, watcher: "other", type: "reset", changes: [a1] };
    expect(broken([other, reset(0), batch(a4)])).toEqual(["watch"]);
  });

  it("reports an invented change or a missing entry only if all writes are known", () => {
    for (const events of [
      [history, reset(4, a4, ab2), batch(put("a", 5))],
      [history, reset(2, a2)],
    ]) {
      expect(broken(events)).toEqual([]);
      expect(broken(events, { areAllWritesReported: true })).toEqual(["watch"]);
    }
  });
});

describe("the checker `early expiry`", () => {
  const called = { type: "put", atMs: 0, key: "a", value: "v1" } as const;
  const expiresAt = (atMs: number): CoordinationEvent[] => [
    reset(1, put("a", 1)),
    { ...watch, type: "changes", atMs, changes: [{ key: "a", revision: 2, value: null, isExpired: true }] },
  ];

  it("reports a key that expires before its TTL, allowing for clock drift", () => {
    expect(broken([{ ...called, ttlMs: 1_000 }, expiresAt(995)])).toEqual([]);
    expect(broken([{ ...called, ttlMs: 1_000 }, expiresAt(980)])).toEqual(["early expiry"]);
  });

  it("reports the expiry of a key without a TTL", () => {
    expect(broken([called, expiresAt(5_000)])).toEqual(["early expiry"]);
  });

  it("reports a lease that ends under its holder", () => {
    const ephemeral = { ...called, isEphemeral: true, claim: "a" };
    expect(broken([hold("a", 1, 0, 5), ephemeral, expiresAt(5)])).toEqual([]);
    expect(broken([hold("a", 1, 0, 5), ephemeral, expiresAt(4)])).toEqual(["early expiry"]);
  });

  it("reports a claim that ends under its holder, unless the holder is fenced only", () => {
    const revoked: CoordinationEvent = { type: "revoked", atMs: 4, claim: "a" };
    expect(broken([hold("a", 1, 0, 5), revoked])).toEqual(["early expiry"]);
    expect(broken([hold("a", 1, 0, 5, { isFencedOnly: true }), revoked])).toEqual([]);
  });
});

describe("the checker `once`", () => {
  const finished: CoordinationEvent = { type: "finished", atMs: 2, claim: "a" };
  const returned = { type: "once", atMs: 3, claim: "a", ran: true, keepMs: 100 } as const;

  it("lets the work run again only after keepMs", () => {
    const first = [...hold("a", 1, 1, 2), finished, returned];
    expect(broken([first, hold("b", 2, 102, 103)])).toEqual([]);
    expect(broken([first, hold("b", 2, 90, 91)])).toEqual(["once"]);
  });

  it("lets another caller return only after the work has finished", () => {
    const other: Events = [
      hold("a", 1, 1, 2),
      { type: "requested", atMs: 0, claim: "b", client: "b", lock: "door" },
      { ...returned, claim: "b", ran: false },
    ];
    expect(broken([...other, finished])).toEqual([]);
    expect(broken(other)).toEqual(["once"]);
  });
});

describe("the checker `call order`", () => {
  const calls = (...values: string[]): CoordinationEvent[] =>
    values.map((value) => ({ type: "put", atMs: 0, client: "c", key: "a", value }));

  it("accepts puts that are executed in the order of their calls, even if some are never executed", () => {
    const history = written(put("a", 1), put("a", 2));
    expect(broken([history, calls("v1", "lost", "v2")])).toEqual([]);
    expect(broken([history, calls("v2", "v1")])).toEqual(["call order"]);
  });

  it("reports a put that is executed twice", () => {
    expect(broken([written(put("a", 1), { ...put("a", 1), revision: 2 })])).toEqual(["call order"]);
  });
});

describe("a rollback from 10 to 20 ms", () => {
  const rollback: CoordinationEvent = { type: "rolled-back", fromMs: 10, atMs: 20 };

  it("voids the claims that overlap it, and no others", () => {
    const before = hold("a", 5, 1, 2);
    const after = hold("c", 7, 22, 25, { atMs: 21 });
    const lost = hold("b", 9, 12, 30, { atMs: 11 });
    expect(broken([before, lost, after, rollback])).toEqual([]);
    expect(broken([before, lost, after])).toEqual(["one holder", "tokens grow"]);
    expect(broken([before, hold("c", 4, 22, 25, { atMs: 21 }), rollback])).toEqual(["tokens grow"]);
  });

  it("lets a watcher see changes that were rolled back only if a reset follows", () => {
    const at = (atMs: number, event: CoordinationEvent): CoordinationEvent => ({ ...event, atMs });
    const kept = put("a", 3);
    const lost = put("ab", 2);
    const start = [written(kept), rollback, reset(0), at(21, batch(lost))];
    const options = { areAllWritesReported: true };
    expect(broken([start, at(22, reset(3, kept))], options)).toEqual([]);
    expect(broken([start, at(22, batch(kept))], options)).toEqual(["watch"]);
    const latePush = at(22, batch(put("ab", 4)));
    expect(broken([start, latePush, at(23, reset(3, kept))], options)).toEqual([]);
    expect(broken([start, latePush, at(23, batch(kept)), at(24, reset(3, kept))], options)).toEqual(["watch"]);
    const emptyMinute = Array.from({ length: 20 }, (_, index) => at(3000 * (index + 1), batch()));
    expect(broken([start, emptyMinute], options)).toEqual(["watch"]);
    expect(broken([start, emptyMinute, at(61_000, reset(3, kept))], options)).toEqual(["watch"]);
    expect(broken([start, latePush, at(2500, batch()), at(61_000, reset(3, kept))], options)).toEqual([]);
  });
});

describe("increments", () => {
  const call = (by: number, sum?: number | null): CoordinationEvent[] => [
    { type: "increment", atMs: 0, key: "n", by },
    ...(sum === undefined ? [] : [{ type: "incremented", atMs: 9, calledMs: 0, key: "n", by, sum } as const]),
  ];
  const values = (...sums: number[]) => sums.map((sum, at) => written({ key: "n", revision: at + 1, value: `${sum}` }));
  const brokenBy = (...events: Events) => broken(events, { areAllWritesReported: true });

  it("accepts calls that counted once, and uncertain calls that counted once or never", () => {
    expect(brokenBy(call(1, 1), call(10), call(100), call(1000, null), values(1, 11))).toEqual([]);
  });

  it("accepts an acknowledged call that a rollback has undone", () => {
    expect(brokenBy(call(1, 1), { type: "rolled-back", atMs: 20, fromMs: 5 })).toEqual([]);
  });

  it.each<[string, Events]>([
    ["counted twice", [call(1), values(1, 2)]],
    ["was acknowledged and lost", [call(1, 1)]],
    ["overwrote another", [call(1, 1), call(10, 10), values(1, 10)]],
    ["returned another sum than it wrote", [call(1, 2), values(1)]],
    ["was refused and counted", [call(1, null), values(1)]],
  ])("reports an increment that %s", (_, events) => {
    expect(brokenBy(...events)).toEqual(["increments"]);
  });

  it("accepts a counter that starts over only if its namespace was deleted", () => {
    const history = [call(1, 1), call(10, 10), values(1)];
    const after = [written({ key: "n", revision: 2, value: null }), written({ key: "n", revision: 3, value: "10" })];
    expect(brokenBy(...history, { type: "namespace-deleted", atMs: 0, revision: 2 }, after)).toEqual([]);
    expect(brokenBy(...history, after)).toEqual(["increments"]);
  });

  /** A watcher gets the first value in its reset, and the others as changes. */
  const watched = (watcher: string, ...sums: number[]): CoordinationEvent[] =>
    sums.map((sum, at) => ({
      atMs: 0,
      watcher,
      prefix: "n",
      changes: [{ key: "n", revision: at + 1, value: `${sum}` }],
      type: at === 0 ? "reset" : "changes",
    }));

  it("without the store's history, accepts calls that several watchers or none have seen", () => {
    const calls = [call(1, 1), call(10, 11), call(100, 111), call(1000, 1111)];
    expect(broken([...calls, watched("v", 11, 111), watched("w", 11, 111)])).toEqual([]);
  });

  it.each<[string, Events]>([
    ["counted twice", [call(1), watched("w", 0, 1, 2)]],
    ["was acknowledged and lost", [call(1, 1), call(10), watched("w", 0, 10)]],
    ["overwrote another that no watcher saw", [call(1, 1), call(10, 10)]],
    ["was refused and counted", [call(1, null), watched("w", 0, 1)]],
  ])("without the store's history, reports an increment that %s", (_, events) => {
    expect(broken(events)).toEqual(["increments"]);
  });
});

describe("prefix deletes", () => {
  const deletion = (outcome: number | "refused" | "uncertain", left: number, hasLaterKey = true): Events => [
    { type: "prefix-deleted", atMs: 9, calledMs: 0, prefix: "p/", before: 5, outcome, left, hasLaterKey },
  ];

  it("accepts a complete deletion, a refused one that took nothing, and an uncertain one that took a part", () => {
    expect(broken([...deletion(5, 0), ...deletion("refused", 5), ...deletion("uncertain", 2)])).toEqual([]);
  });

  it.each<[string, Events]>([
    ["left a key", deletion(5, 1)],
    ["returned a wrong count", deletion(4, 0)],
    ["was refused and took a key", deletion("refused", 4)],
    ["took a later key", deletion("uncertain", 0, false)],
  ])("reports a deletion that %s", (_, events) => {
    expect(broken(events)).toEqual(["prefix deletes"]);
  });
});
