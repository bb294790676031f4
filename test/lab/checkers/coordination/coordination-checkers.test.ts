/**
 * Each checker of locks, watches and writes accepts a correct history, and reports the guarantee that a wrong history
 * violates.
 */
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
 * Returns the events of a client that requests a lock, and holds it from `fromMs` to `untilMs`. `claim` names both the
 * request and the client. The request is made at time 0 unless `request` says otherwise.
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

describe("the checker that a lock has one holder at a time", () => {
  it("accepts a holder that starts at the instant when the previous one ends, and holders of different locks", () => {
    expect(broken([hold("b", 2, 5, 9), hold("a", 1, 1, 5), hold("c", 3, 1, 9, { lock: "other" })])).toEqual([]);
  });

  it("reports two clients that hold one lock at the same time", () => {
    expect(broken([hold("a", 1, 1, 5), hold("b", 2, 4, 9)])).toEqual(["one holder"]);
  });

  it("accepts as many holders of a semaphore as its limit, and reports one more", () => {
    const two = [hold("a", 1, 1, 5, { limit: 2 }), hold("b", 1, 2, 9, { limit: 2 })];
    expect(broken([...two, hold("c", 3, 5, 9, { limit: 2 })])).toEqual([]);
    expect(broken([...two, hold("c", 3, 4, 9, { limit: 2 })])).toEqual(["one holder"]);
  });

  it("accepts readers that hold a lock together, and reports a reader that overlaps a writer, whichever came first", () => {
    const shared = { limit: 10_000 };
    expect(broken([hold("a", 1, 1, 5, shared), hold("b", 2, 2, 9, shared)])).toEqual([]);
    expect(broken([hold("a", 1, 1, 5), hold("b", 2, 2, 9, shared)])).toEqual(["one holder"]);
    expect(broken([hold("a", 1, 1, 5, shared), hold("b", 2, 2, 9)])).toEqual(["one holder"]);
  });

  it("reports an overlap on any of the locks that a client has requested together", () => {
    const other = hold("b", 2, 4, 9, { lock: "gate" });
    expect(broken([hold("a", 1, 1, 5, { otherLocks: ["hatch"] }), other])).toEqual([]);
    expect(broken([hold("a", 1, 1, 5, { otherLocks: ["gate"] }), other])).toEqual(["one holder"]);
  });

  it("accepts an overlap of two holders if the first was killed or uses releaseOnDisconnect", () => {
    expect(broken([hold("a", 1, 1, 9), { type: "killed", atMs: 3, client: "a" }, hold("b", 2, 4, 9)])).toEqual([]);
    expect(broken([hold("a", 1, 1, 9, { isFencedOnly: true }), hold("b", 2, 4, 9)])).toEqual([]);
  });

  it("reports an overlap even with a paused or releaseOnDisconnect holder, if that holder's lock call finally succeeds", () => {
    const rest: Events = [hold("b", 2, 4, 6), { type: "confirmed", atMs: 9, claim: "a" }];
    expect(broken([hold("a", 1, 1, 9), { type: "paused", atMs: 3, client: "a" }, ...rest])).toEqual(["one holder"]);
    expect(broken([hold("a", 1, 1, 9, { isFencedOnly: true }), ...rest])).toEqual(["one holder"]);
  });

  it("reports a paused holder that resumes and goes on holding for too long after the lock has passed to another", () => {
    const events: Events = [
      hold("a", 1, 1, 8),
      { type: "paused", atMs: 2, client: "a" },
      { type: "resumed", atMs: 7, client: "a" },
      hold("b", 2, 4, 9),
    ];
    expect(broken(events, { reactionMs: 1 })).toEqual([]);
    expect(broken(events)).toEqual(["one holder"]);
  });

  it("throws if the history grants a lock that was never requested", () => {
    expect(() => broken([{ type: "granted", atMs: 1, claim: "a", token: 1 }])).toThrow("claim a is granted");
  });
});

describe("the checker that locks are granted in order", () => {
  const grants = [hold("a", 1, 3, 4, { atMs: 2 }), hold("b", 2, 5, 6)];

  it("accepts grants in queue order, and reports any other order", () => {
    expect(broken([...grants, { type: "queue", atMs: 2, claims: ["gone", "a", "b"] }])).toEqual([]);
    expect(broken([...grants, { type: "queue", atMs: 2, claims: ["b", "a"] }])).toEqual(["grant order"]);
  });

  it("reports a violation if a waiting client is overtaken by one that asked for the lock later", () => {
    expect(broken([...grants, { type: "queue", atMs: 1, claims: ["b"] }])).toEqual(["grant order"]);
    expect(broken([...grants, { type: "queue", atMs: 2.5, claims: ["b"] }])).toEqual([]);
  });
});

describe("the checker that fencing tokens grow", () => {
  it("reports a token that decreases or repeats", () => {
    expect(broken([hold("a", 2, 1, 2), hold("b", 1, 3, 4)])).toEqual(["tokens grow"]);
    expect(broken([hold("a", 2, 1, 2), hold("b", 2, 3, 4, { isFencedOnly: true })])).toEqual(["tokens grow"]);
  });

  it("requires a semaphore holder's token to be larger only if it asked after the other holder had started", () => {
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

  it("reports a former holder's write after the lock was granted to its successor, even with releaseOnDisconnect", () => {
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

  it("accepts a watcher that gets every change in order, or a full snapshot in place of missed changes", () => {
    expect(broken([history, reset(0), batch(a1), batch(), batch(a2, ab2, a4)])).toEqual([]);
    expect(broken([history, reset(0), reset(3, a2, ab2), batch(a4)], { areAllWritesReported: true })).toEqual([]);
  });

  it("accepts a watcher that gets a fresh snapshot instead of the put and the delete of a short-lived key", () => {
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
  ])("reports a watch whose events contain %s", (_, events) => {
    expect(broken([history, ...events])).toEqual(["watch"]);
  });

  it("reports that a watcher has missed a change which only another watcher has seen", () => {
    const other: CoordinationEvent = { ...watch, watcher: "other", type: "reset", changes: [a1] };
    expect(broken([other, reset(0), batch(a4)])).toEqual(["watch"]);
  });

  it("reports invented changes and incomplete snapshots only if all writes to the store were recorded", () => {
    for (const events of [
      [history, reset(4, a4, ab2), batch(put("a", 5))],
      [history, reset(2, a2)],
    ]) {
      expect(broken(events)).toEqual([]);
      expect(broken(events, { areAllWritesReported: true })).toEqual(["watch"]);
    }
  });
});

describe("the checker that nothing expires early", () => {
  const called = { type: "put", atMs: 0, key: "a", value: "v1" } as const;
  const expiresAt = (atMs: number): CoordinationEvent[] => [
    reset(1, put("a", 1)),
    { ...watch, type: "changes", atMs, changes: [{ key: "a", revision: 2, value: null, isExpired: true }] },
  ];

  it("reports a key that expires before its TTL, allowing for clock drift", () => {
    expect(broken([{ ...called, ttlMs: 1_000 }, expiresAt(995)])).toEqual([]);
    expect(broken([{ ...called, ttlMs: 1_000 }, expiresAt(980)])).toEqual(["early expiry"]);
  });

  it("lets a slewed clock shorten a TTL by its rate and no more, and never lets it end a lock early", () => {
    const slewed = { slewRateMax: 1.08 };
    expect(broken([{ ...called, ttlMs: 1_080 }, expiresAt(1_001)], slewed)).toEqual([]);
    expect(broken([{ ...called, ttlMs: 1_080 }, expiresAt(999)], slewed)).toEqual(["early expiry"]);
    expect(broken([hold("a", 1, 0, 100), { type: "revoked", atMs: 99, claim: "a" }], slewed)).toEqual(["early expiry"]);
  });

  it("reports the expiry of a key without a TTL", () => {
    expect(broken([called, expiresAt(5_000)])).toEqual(["early expiry"]);
  });

  it("reports an ephemeral key that expires while its client still relies on the lease", () => {
    const ephemeral = { ...called, isEphemeral: true, claim: "a" };
    expect(broken([hold("a", 1, 0, 5), ephemeral, expiresAt(5)])).toEqual([]);
    expect(broken([hold("a", 1, 0, 5), ephemeral, expiresAt(4)])).toEqual(["early expiry"]);
  });

  it("reports a lock that is revoked while its holder still relies on it, unless the holder uses releaseOnDisconnect", () => {
    const revoked: CoordinationEvent = { type: "revoked", atMs: 4, claim: "a" };
    expect(broken([hold("a", 1, 0, 5), revoked])).toEqual(["early expiry"]);
    expect(broken([hold("a", 1, 0, 5, { isFencedOnly: true }), revoked])).toEqual([]);
  });
});

describe("the checker of once()", () => {
  const finished: CoordinationEvent = { type: "finished", atMs: 2, claim: "a" };
  const returned = { type: "once", atMs: 3, claim: "a", ran: true, keepMs: 100 } as const;

  it("reports a function that runs a second time before keepMs has passed", () => {
    const first = [...hold("a", 1, 1, 2), finished, returned];
    expect(broken([first, hold("b", 2, 102, 103)])).toEqual([]);
    expect(broken([first, hold("b", 2, 90, 91)])).toEqual(["once"]);
  });

  it("lets a slewed clock shorten keepMs by its rate and no more", () => {
    const first = [...hold("a", 1, 1, 2), finished, returned];
    expect(broken([first, hold("b", 2, 95, 96)], { slewRateMax: 1.08 })).toEqual([]);
    expect(broken([first, hold("b", 2, 94, 95)], { slewRateMax: 1.08 })).toEqual(["once"]);
  });

  it("reports a second caller that returns although the first caller's function has not finished", () => {
    const other: Events = [
      hold("a", 1, 1, 2),
      { type: "requested", atMs: 0, claim: "b", client: "b", lock: "door" },
      { ...returned, claim: "b", ran: false },
    ];
    expect(broken([...other, finished])).toEqual([]);
    expect(broken(other)).toEqual(["once"]);
  });
});

describe("the checker of the order of a client's writes", () => {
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

describe("when all nodes are restored from older data", () => {
  const rollback: CoordinationEvent = { type: "rolled-back", fromMs: 10, atMs: 20 };

  it("the lock checkers ignore the grants that the restore has undone, and still check the others", () => {
    const before = hold("a", 5, 1, 2);
    const after = hold("c", 7, 22, 25, { atMs: 21 });
    const lost = hold("b", 9, 12, 30, { atMs: 11 });
    expect(broken([before, lost, after, rollback])).toEqual([]);
    expect(broken([before, lost, after])).toEqual(["one holder", "tokens grow"]);
    expect(broken([before, hold("c", 4, 22, 25, { atMs: 21 }), rollback])).toEqual(["tokens grow"]);
  });

  it("the watch checker requires a fresh snapshot for a watcher that has seen changes which were undone", () => {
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

describe("the checker of increments", () => {
  const call = (by: number, sum?: number | null): CoordinationEvent[] => [
    { type: "increment", atMs: 0, key: "n", by },
    ...(sum === undefined ? [] : [{ type: "incremented", atMs: 9, calledMs: 0, key: "n", by, sum } as const]),
  ];
  const values = (...sums: number[]) => sums.map((sum, at) => written({ key: "n", revision: at + 1, value: `${sum}` }));
  const brokenBy = (...events: Events) => broken(events, { areAllWritesReported: true });

  it("accepts increments that were applied once, and uncertain increments that were applied once or never", () => {
    expect(brokenBy(call(1, 1), call(10), call(100), call(1000, null), values(1, 11))).toEqual([]);
  });

  it("accepts an acknowledged increment that was lost because all nodes were rolled back to older data", () => {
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

  /** Returns the events of a watcher that gets the first of `sums` in its initial reset, and the others as changes. */
  const watched = (watcher: string, ...sums: number[]): CoordinationEvent[] =>
    sums.map((sum, at) => ({
      atMs: 0,
      watcher,
      prefix: "n",
      changes: [{ key: "n", revision: at + 1, value: `${sum}` }],
      type: at === 0 ? "reset" : "changes",
    }));

  it("accepts correct increments, given only the results of the calls and the values that watchers saw", () => {
    const calls = [call(1, 1), call(10, 11), call(100, 111), call(1000, 1111)];
    expect(broken([...calls, watched("v", 11, 111), watched("w", 11, 111)])).toEqual([]);
  });

  it.each<[string, Events]>([
    ["counted twice", [call(1), watched("w", 0, 1, 2)]],
    ["was acknowledged and lost", [call(1, 1), call(10), watched("w", 0, 10)]],
    ["overwrote another that no watcher saw", [call(1, 1), call(10, 10)]],
    ["was refused and counted", [call(1, null), watched("w", 0, 1)]],
  ])("uses only the results of calls and the watched values to report an increment that %s", (_, events) => {
    expect(broken(events)).toEqual(["increments"]);
  });
});

describe("the checker of deletions by prefix", () => {
  const deletion = (outcome: number | "refused" | "uncertain", left: number, hasLaterKey = true): Events => [
    { type: "prefix-deleted", atMs: 9, calledMs: 0, prefix: "p/", before: 5, outcome, left, hasLaterKey },
  ];

  it("accepts a successful call that deleted all keys, a refused call that deleted none, and an uncertain call that deleted some", () => {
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
