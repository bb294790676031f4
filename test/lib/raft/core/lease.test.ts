/** The leader's lease, which ensures that at most one server acts as leader at any moment of real time. */
import { describe, expect, test } from "vitest";
import type { Effect, Lease } from "../../../../src/lib/raft/core/effect.ts";
import {
  configurationOfVoters,
  DRIFT_MAX,
  holderMarginMs,
  SLEW_MAX,
  waitMarginMs,
} from "../../../../src/lib/raft/core/types.ts";
import { leaderIsAlive } from "../../../../src/lib/raft/core/vote.ts";
import {
  a,
  appendEntries,
  b,
  c,
  candidate,
  d,
  e,
  expire,
  follower,
  followerOf,
  heartbeat,
  heartbeatAck,
  held,
  leader,
  member,
  messages,
  NO_LOG,
  on,
  persisted,
  preCandidate,
  preVoteGranted,
  receiveFrom,
  TIMING,
  timeoutNow,
  voteGranted,
  voteGrantedEarly,
  voteRequest,
} from "./unit.ts";

const LEASE_MS = 300;
const MARGIN_MS = holderMarginMs(LEASE_MS);
const configuration = configurationOfVoters([a, b, c], LEASE_MS);
const spec = { configuration };

const leasesIn = (effects: readonly Effect[]): (Lease | null)[] =>
  effects.flatMap((effect) => (effect.type === "setLease" ? [effect.lease] : []));

/** Returns a leader that has no pending write, and that need not wait for an earlier leader's lease to end. */
function settled() {
  const { state, nowMs } = leader(spec);
  persisted(state, nowMs);
  return { state, nowMs };
}

/** Returns a leader that was elected with a vote that b flagged as early: an earlier leader's lease may still run. */
function electedEarly() {
  const { state, nowMs } = candidate(spec);
  persisted(state, nowMs);
  receiveFrom(state, b, state.term, voteGrantedEarly, nowMs);
  persisted(state, nowMs);
  return { state, nowMs };
}

const voteOf = (effects: readonly Effect[]) => held(effects).map(({ body }) => body);

describe("the leader's lease", () => {
  test("lasts leaseMs minus a safety margin, counted from when a heartbeat that a majority answered was sent", () => {
    const { state, nowMs } = settled();
    expect(state.lease).toBeNull();
    const effects = receiveFrom(state, b, 1, heartbeatAck(1), nowMs + 40);
    expect(leasesIn(effects)).toEqual([
      { fromMs: nowMs, untilMs: nowMs + LEASE_MS - MARGIN_MS, term: 1, marginMs: MARGIN_MS },
    ]);
  });

  test("is renewed by an answer to a later heartbeat round, but not by another answer to the same round", () => {
    const { state, nowMs } = settled();
    receiveFrom(state, b, 1, heartbeatAck(1), nowMs + 10);
    expect(leasesIn(receiveFrom(state, c, 1, heartbeatAck(1), nowMs + 20))).toEqual([]);
    on(state, { type: "wake" }, nowMs + 100);
    expect(leasesIn(receiveFrom(state, c, 1, heartbeatAck(2), nowMs + 110))).toMatchObject([
      { untilMs: nowMs + 100 + LEASE_MS - MARGIN_MS },
    ]);
  });

  test("begins only when a majority has answered a heartbeat, not on winning the election", () => {
    const five = { configuration: configurationOfVoters([a, b, c, d, e], LEASE_MS) };
    const { state, nowMs, effects } = leader(five);
    expect(leasesIn(effects)).toEqual([]);
    persisted(state, nowMs);
    for (let times = 0; times < 3; times += 1) receiveFrom(state, b, 1, heartbeatAck(1), nowMs + 1);
    expect(state.lease).toBeNull();
    receiveFrom(state, member("d", "d-disk-2"), 1, heartbeatAck(1), nowMs + 1);
    expect(state.lease).toBeNull();
    receiveFrom(state, c, 1, heartbeatAck(1), nowMs + 1);
    expect(state.lease).not.toBeNull();
  });

  test("needs heartbeat answers from both the old and the new majority while the configuration is joint", () => {
    const joint = { ...configurationOfVoters([a, b, c], LEASE_MS), outgoing: [a, d, e] };
    const { state, nowMs } = preCandidate({ configuration: joint });
    for (const voter of [b, d]) receiveFrom(state, voter, 0, preVoteGranted(1), nowMs);
    persisted(state, nowMs);
    for (const voter of [b, d]) receiveFrom(state, voter, 1, voteGranted, nowMs);
    persisted(state, nowMs);
    receiveFrom(state, b, 1, heartbeatAck(1), nowMs + 1);
    expect(state.lease).toBeNull();
    receiveFrom(state, d, 1, heartbeatAck(1), nowMs + 1);
    expect(state.lease).not.toBeNull();
  });

  test.each([
    ["both clocks drift", 1 - DRIFT_MAX, 1 + DRIFT_MAX],
    ["the leader's host slews its clock", 1 - SLEW_MAX, 1 + DRIFT_MAX],
    ["the voter's host slews its clock", 1 - DRIFT_MAX, 1 + SLEW_MAX],
  ])("ends before leaseMs have passed for a voter, when %s", (_, leaderRate, voterRate) => {
    const { state, nowMs } = settled();
    receiveFrom(state, b, 1, heartbeatAck(1), nowMs);
    const heldMs = (state.lease?.untilMs ?? Number.NaN) - nowMs;
    expect(heldMs / leaderRate).toBeLessThan(LEASE_MS / voterRate);
  });

  test("is never taken when leases are turned off", () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    expect(leasesIn(receiveFrom(state, b, 1, heartbeatAck(1), nowMs + 1))).toEqual([]);
  });

  test("is taken at once in a single-server cluster", () => {
    const state = follower({ configuration: configurationOfVoters([a], LEASE_MS) });
    const { nowMs } = expire(state);
    persisted(state, nowMs);
    expect(state.lease).toMatchObject({ untilMs: nowMs + LEASE_MS - MARGIN_MS });
  });

  test("is revoked before anything else happens when the leader steps down", () => {
    const { state, nowMs } = settled();
    receiveFrom(state, b, 1, heartbeatAck(1), nowMs + 10);
    const effects = receiveFrom(state, c, 2, voteRequest({ index: 9, term: 1 }, true), nowMs + 20);
    expect(effects[0]).toEqual({ type: "setLease", lease: null });
    expect(voteOf(effects)).toMatchObject([{ granted: true, early: true }]);
  });

  test("ends when the connection is lost, and when the server stops", () => {
    for (const type of ["disconnected", "stop"] as const) {
      const { state, nowMs } = settled();
      receiveFrom(state, b, 1, heartbeatAck(1), nowMs + 10);
      expect(on(state, { type }, nowMs + 20)[0]).toEqual({ type: "setLease", lease: null });
    }
  });

  test("ends when the host is suspended, and is not renewed by rounds sent before the suspension", () => {
    const { state, nowMs } = settled();
    receiveFrom(state, b, 1, heartbeatAck(1), nowMs + 10);
    expect(on(state, { type: "suspended" }, nowMs + 20)[0]).toEqual({ type: "setLease", lease: null });
    receiveFrom(state, c, 1, heartbeatAck(1), nowMs + 30);
    expect(state.lease).toBeNull();
    on(state, { type: "wake" }, nowMs + 100);
    receiveFrom(state, c, 1, heartbeatAck(2), nowMs + 110);
    expect(state.lease).toMatchObject({ untilMs: nowMs + 100 + LEASE_MS - MARGIN_MS });
  });
});

describe("a vote's warning that the old leader's lease may still run", () => {
  test("is given until leaseMs after the voter last acknowledged a leader", () => {
    for (const [afterMs, early] of [
      [LEASE_MS - 1, true],
      [LEASE_MS, false],
    ] as const) {
      const state = followerOf(b, 1, 1000, { ...spec, isNew: true });
      const effects = receiveFrom(state, c, 2, voteRequest(NO_LOG, true), 1000 + afterMs);
      expect(voteOf(effects)).toMatchObject([{ granted: true, early }]);
    }
  });

  test("is given by a server that recently acknowledged AppendEntries, even as a learner", () => {
    const learning = { ...configurationOfVoters([b, c], LEASE_MS), learners: [a] };
    const state = followerOf(b, 1, 1000, { configuration: learning, isNew: true });
    receiveFrom(state, b, 1, appendEntries(NO_LOG), 1500);
    persisted(state, 1500);
    const effects = receiveFrom(state, c, 2, voteRequest(NO_LOG, true), 1500 + LEASE_MS - 1);
    expect(voteOf(effects)).toMatchObject([{ granted: true, early: true }]);
  });

  test("is given for leaseMs after the voter restarts, but not after its very first start", () => {
    for (const [atMs, isNew, early] of [
      [LEASE_MS - 1, false, true],
      [LEASE_MS, false, false],
      [LEASE_MS - 1, true, false],
    ] as const) {
      const state = follower({ ...spec, isNew });
      expect(voteOf(receiveFrom(state, b, 1, voteRequest(), atMs))).toMatchObject([{ granted: true, early }]);
    }
  });

  test("is always given by a leader that steps down to cast that vote", () => {
    const { state, nowMs } = settled();
    const lateMs = nowMs + TIMING.electionTimeoutMaxMs - 1;
    const effects = receiveFrom(state, b, 2, voteRequest({ index: 9, term: 1 }, true), lateMs);
    expect(voteOf(effects)).toMatchObject([{ granted: true, early: true }]);
  });

  test("is repeated when the voter refuses a delayed, older request from the same candidate", () => {
    const state = followerOf(b, 1, 1000, { ...spec, isNew: true });
    receiveFrom(state, c, 3, voteRequest(NO_LOG, true), 1001);
    persisted(state, 1001);
    const effects = receiveFrom(state, c, 2, voteRequest(NO_LOG, true), 1002);
    expect(messages(effects)).toMatchObject([{ term: 3, body: { granted: false, early: true } }]);
  });

  test("no longer delays the winner's lease once the same voter has answered again without the warning", () => {
    const { state, nowMs } = candidate({ configuration: configurationOfVoters([a, b, c, d, e], LEASE_MS) });
    persisted(state, nowMs);
    receiveFrom(state, b, 1, voteGrantedEarly, nowMs);
    receiveFrom(state, b, 1, voteGranted, nowMs + 1);
    receiveFrom(state, c, 1, voteGranted, nowMs + 1);
    expect(state.role).toMatchObject({ name: "leader", leaseFromMs: nowMs + 1 });
  });
});

describe("a newly elected leader", () => {
  test("takes no lease until the old leader's lease has expired, if a voter warned that it may still run", () => {
    const { state, nowMs } = electedEarly();
    receiveFrom(state, b, 1, heartbeatAck(1), nowMs + 1);
    expect(state.lease).toMatchObject({ fromMs: nowMs + LEASE_MS + waitMarginMs(LEASE_MS) });
  });

  test("delays its lease if it campaigned on TimeoutNow right after acknowledging the old leader", () => {
    const state = followerOf(b, 1, 1000, { ...spec, isNew: true });
    receiveFrom(state, b, 1, timeoutNow, 1010);
    persisted(state, 1011);
    receiveFrom(state, c, 2, voteGranted, 1012);
    expect(state.role).toMatchObject({ name: "leader", leaseFromMs: 1012 + LEASE_MS + waitMarginMs(LEASE_MS) });
  });

  test("acts as leader at once, even while it waits for the old leader's lease to expire", () => {
    const { state, nowMs } = electedEarly();
    expect(state.role.name).toBe("leader");
    expect(leaderIsAlive(state, nowMs + 1)).toBe(true);
  });

  test("takes its lease at once if only a refusing voter or a non-member warned that the old lease may still run", () => {
    const { state, nowMs } = candidate({ configuration: configurationOfVoters([a, b, c, d, e], LEASE_MS) });
    persisted(state, nowMs);
    receiveFrom(state, e, 1, { type: "voteResponse", granted: false, early: true }, nowMs);
    receiveFrom(state, member("x"), 1, voteGrantedEarly, nowMs);
    receiveFrom(state, b, 1, voteGranted, nowMs);
    receiveFrom(state, c, 1, voteGranted, nowMs);
    expect(state.role).toMatchObject({ name: "leader", leaseFromMs: nowMs });
  });
});

test("a stale leader's heartbeat does not prolong the time for which a voter assumes that a leader's lease may still run", () => {
  const state = followerOf(b, 5, 1000, { ...spec, isNew: true });
  receiveFrom(state, c, 4, heartbeat(9), 1200);
  const effects = receiveFrom(state, c, 6, voteRequest(NO_LOG, true), 1000 + LEASE_MS);
  expect(voteOf(effects)).toMatchObject([{ granted: true, early: false }]);
});
