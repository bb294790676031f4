/**
 * A hint is a sign from NATS that the leader is gone: its connection has ended, or a message to it gets "no
 * responders". A follower that gets a hint does not wait for an election timeout. Safety never depends on a hint.
 */
import { describe, expect, test } from "vitest";
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import type { Entry } from "../../../../src/lib/raft/core/entry.ts";
import type { Body, Message } from "../../../../src/lib/raft/core/message.ts";
import { initialState, type ServerState } from "../../../../src/lib/raft/core/state.ts";
import { step } from "../../../../src/lib/raft/core/step.ts";
import { configurationOfVoters, DEFAULT_TIMING, type HardState } from "../../../../src/lib/raft/core/types.ts";
import { memberOf } from "./lab.ts";
import { causes, held, logOf, sentMessages } from "./unit.ts";

const CONNECTION = "S/1";
const STEP_MS = DEFAULT_TIMING.earlyStartStepMs;
const IDS = ["n1", "n2", "n3", "n4", "n5"];

const from = (id: string, body: Body, term: number): Message => ({ from: memberOf(id), to: null, term, body });

interface FollowerOptions {
  readonly id?: string;
  readonly ids?: readonly string[];
  readonly successor?: string;
  readonly connection?: string;
  readonly leaseMs?: number;
  readonly entries?: readonly Entry[];
}

/** Returns a follower of n1 in term 3, which received a heartbeat at 1000 ms. */
function follower({
  id = "n2",
  ids = IDS.slice(0, 3),
  successor,
  connection = "S/9",
  leaseMs,
  entries = [],
}: FollowerOptions = {}): ServerState {
  const hardState: HardState = { term: 3, votedFor: null };
  const configuration = configurationOfVoters(
    ids.map((each) => memberOf(each)),
    leaseMs,
  );
  const state = initialState({
    self: memberOf(id),
    configuration,
    hardState,
    timing: DEFAULT_TIMING,
    seed: 7,
    isNew: true,
    entries,
  });
  step(state, { type: "connected", connection }, 900);
  receiveHeartbeat(state, 1000, successor);
  return state;
}

const receiveHeartbeat = (state: ServerState, atMs: number, successor?: string, connection = CONNECTION): Effect[] => {
  const body = {
    type: "heartbeat",
    round: atMs,
    commitIndex: 0,
    ...(successor === undefined ? {} : { successor: successor }),
    connection,
  } as const;
  return step(state, { type: "receive", message: from("n1", body, 3) }, atMs);
};

const ended = (state: ServerState, atMs: number, connection = CONNECTION): Effect[] =>
  step(state, { type: "connectionEnded", connection }, atMs);
const gone = (state: ServerState, atMs: number, id = "n1"): Effect[] => step(state, { type: "peerGone", id }, atMs);

const preVotes = (effects: readonly Effect[]) =>
  sentMessages(effects).filter(({ body }) => body.type === "preVoteRequest");
const probes = (effects: readonly Effect[]) =>
  effects.flatMap((effect) => (effect.type === "probePeer" ? [effect.to] : []));

/** Delivers a PreVote request for term 4 from n3, which is in term 3. */
const preVoteFromN3 = (state: ServerState, atMs: number, isHinted: boolean): Effect[] => {
  const body = { type: "preVoteRequest", nextTerm: 4, last: { index: 0, term: 0 }, isHinted, tiebreaker: 0 } as const;
  return step(state, { type: "receive", message: from("n3", body, 3) }, atMs);
};

const answersOf = (effects: readonly Effect[]) =>
  [...sentMessages(effects), ...held(effects)].flatMap(({ body }) =>
    body.type === "preVoteResponse" ? [body.granted] : [],
  );

describe("the follower that the leader has named as its successor", () => {
  test("campaigns at once, without PreVote, when NATS reports that the leader's connection has ended", () => {
    const state = follower({ successor: "n2" });
    const effects = ended(state, 1001);
    expect(sentMessages(effects)).toMatchObject([{ term: 4, body: { type: "voteRequest", transfer: false } }]);
    expect(causes(effects)).toEqual(["leaderGone"]);
    expect(state).toMatchObject({ term: 4, votedFor: memberOf("n2"), role: { name: "candidate" } });
  });

  test("starts a PreVote, not an election, when NATS reports only that the leader's subject has no subscriber", () => {
    const state = follower({ successor: "n2" });
    const effects = gone(state, 1001);
    expect(preVotes(effects)).toMatchObject([{ body: { nextTerm: 4, isHinted: true } }]);
    expect(causes(effects)).toEqual(["leaderGone"]);
    expect(state.term).toBe(3);
  });

  test("does not campaign while its own disk is stalled, even when NATS reports the leader gone", () => {
    const state = follower({ successor: "n2" });
    state.diskBusySinceMs = 0;
    expect(sentMessages(ended(state, 1001))).toEqual([]);
    expect(sentMessages(step(state, { type: "wake" }, 1001))).toEqual([]);
    expect(state.role.name).toBe("follower");
  });

  test("campaigns first when NATS reports the leader gone, while the other followers wait their turn by id", () => {
    const waits = ["n2", "n3", "n4", "n5"].map((id) => {
      const state = follower({ id, ids: IDS, successor: "n4" });
      ended(state, 1001);
      return state.role.name === "follower" ? state.wakeAtMs - 1001 : 0;
    });
    expect(waits).toEqual([STEP_MS, 2 * STEP_MS, 0, 3 * STEP_MS]);
  });

  test.each([
    ["for votes", ended],
    ["for PreVotes", gone],
  ])("repeats its request %s at doubling intervals after NATS reports the leader gone", (_, hint) => {
    const state = follower({ successor: "n2" });
    let atMs = 1001;
    hint(state, atMs);
    const gaps: number[] = [];
    for (let count = 0; count < 6; count += 1) {
      const dueMs = state.wakeAtMs;
      gaps.push(dueMs - atMs);
      atMs = dueMs;
      expect(sentMessages(step(state, { type: "wake" }, atMs))).toHaveLength(1);
    }
    expect(gaps).toEqual([STEP_MS, 2 * STEP_MS, 4 * STEP_MS, 8 * STEP_MS, 100, 100]);
  });
});

/**
 * In these tests the old leader's last entry reached only n3, so only n3 can win. n2, which the leader named as its
 * successor, campaigns anyway.
 */
describe("when the leader is gone, a follower other than its chosen successor", () => {
  const campaignOfN2 = (state: ServerState, atMs: number): Effect[] => {
    const body = { type: "voteRequest", last: { index: 1, term: 3 }, transfer: false } as const;
    return step(state, { type: "receive", message: from("n2", body, 4) }, atMs);
  };
  const n3 = (): ServerState => follower({ id: "n3", successor: "n2", entries: logOf(3, 3) });

  const ELECTION_MS = DEFAULT_TIMING.heartbeatMs / 2;

  test("refuses its vote to a successor with a shorter log, and soon starts its own PreVote", () => {
    const state = n3();
    ended(state, 1001);
    expect(held(campaignOfN2(state, 1002))).toMatchObject([{ body: { type: "voteResponse", granted: false } }]);
    expect(state.wakeAtMs).toBe(1002 + ELECTION_MS);
    expect(preVotes(step(state, { type: "wake" }, state.wakeAtMs))).toMatchObject([{ body: { nextTerm: 5 } }]);
  });

  test("retries its PreVote after half a heartbeat interval if a newer term interrupts it", () => {
    const refusal = { type: "preVoteResponse", nextTerm: 4, granted: false } as const;
    const term4Deliveries = [
      campaignOfN2,
      (state: ServerState, atMs: number) => step(state, { type: "receive", message: from("n2", refusal, 4) }, atMs),
    ];
    for (const deliver of term4Deliveries) {
      const state = n3();
      ended(state, 1001);
      step(state, { type: "wake" }, state.wakeAtMs);
      deliver(state, 1020);
      expect(state).toMatchObject({ term: 4, role: { name: "follower" }, wakeAtMs: 1020 + ELECTION_MS });
    }
  });

  test("waits a full election timeout before campaigning, once it has voted for the successor", () => {
    const state = follower({ id: "n3", successor: "n2", entries: logOf(3) });
    ended(state, 1001);
    expect(held(campaignOfN2(state, 1002))).toMatchObject([{ body: { type: "voteResponse", granted: true } }]);
    expect(state.wakeAtMs).toBeGreaterThanOrEqual(1002 + DEFAULT_TIMING.electionTimeoutMinMs);
  });
});

describe("a notice from NATS that a server is gone", () => {
  test.each([
    [
      "the end of another connection, such as an earlier one of the leader",
      (state: ServerState) => ended(state, 1001, "S/0"),
    ],
    ["the end of a connection without a name", (state: ServerState) => ended(state, 1001, "")],
    ["a hint that another peer is gone", (state: ServerState) => gone(state, 1001, "n3")],
  ])("is ignored by a follower if it is %s", (_, hint) => {
    const state = follower({ successor: "n2" });
    const before = structuredClone(state);
    expect(hint(state)).toEqual([]);
    expect(state).toEqual(before);
  });

  test("starts an election only if it is about the leader's current connection, not one from before a reconnect", () => {
    const state = follower({ successor: "n2" });
    receiveHeartbeat(state, 1050, "n2", "S/2");
    expect(ended(state, 1051)).toEqual([]);
    expect(causes(ended(state, 1052, "S/2"))).toEqual(["leaderGone"]);
  });

  test("is forgotten by a follower if it came from a probe, and a later heartbeat shows that the leader is alive", () => {
    const state = follower({ id: "n3", successor: "n2" });
    gone(state, 1001);
    receiveHeartbeat(state, 1002, "n2");
    expect(answersOf(preVoteFromN3(follower({ id: "n2", successor: "n2" }), 1002, false))).toEqual([false]);
    expect(state.role).toMatchObject({ name: "follower", isLeaderGone: false });
    expect(preVotes(step(state, { type: "wake" }, 1001 + 5 * STEP_MS))).toEqual([]);
  });

  test("starts no PreVote on a server that is itself the subject of the notice, or is disconnected", () => {
    const leader = follower({ ids: ["n2"], id: "n2" });
    expect(preVotes(gone(leader, 1001, "n2"))).toEqual([]);
    const cut = follower({ successor: "n2" });
    step(cut, { type: "disconnected" }, 1001);
    expect([...ended(cut, 1002), ...gone(cut, 1002)]).toEqual([]);
  });
});

describe("a follower that has learned that its leader's connection has ended", () => {
  const NO_LOG = { index: 0, term: 0 };
  const END_MS = 1001 + DEFAULT_TIMING.electionTimeoutMinMs;
  const LATE_ENTRY = { type: "appendEntries", prev: NO_LOG, entries: logOf(3), commitIndex: 0 } as const;
  const receive = (state: ServerState, id: string, body: Body, term: number, atMs: number): Effect[] =>
    step(state, { type: "receive", message: from(id, body, term) }, atMs);
  const hinted = (): ServerState => {
    const state = follower({ id: "n3", successor: "n2" });
    ended(state, 1001);
    return state;
  };

  test.each([
    ["while it waits for its turn", "follower", 1002],
    ["during its own PreVote", "preCandidate", 1001 + STEP_MS],
  ])("drops the leader's late messages %s, and then votes for the successor", (_, role, atMs) => {
    const state = hinted();
    step(state, { type: "wake" }, atMs);
    expect(state.role.name).toBe(role);
    expect([...receive(state, "n1", LATE_ENTRY, 3, atMs), ...receiveHeartbeat(state, atMs, "n2")]).toEqual([]);
    const effects = receive(state, "n2", { type: "voteRequest", last: NO_LOG, transfer: false }, 4, atMs);
    expect(held(effects)).toMatchObject([{ body: { type: "voteResponse", granted: true } }]);
  });

  test("drops them also if a probe had told it of the crash before", () => {
    const state = follower({ id: "n3", successor: "n2" });
    gone(state, 1001);
    ended(state, 1002);
    expect(receive(state, "n1", LATE_ENTRY, 3, 1003)).toEqual([]);
  });

  test("follows a leader that is still alive again after the shortest election timeout, even if the report was repeated", () => {
    const state = hinted();
    ended(state, 1005);
    expect(receiveHeartbeat(state, END_MS - 1, "n2")).toEqual([]);
    expect(sentMessages(receiveHeartbeat(state, END_MS, "n2"))).toMatchObject([{ body: { type: "heartbeatAck" } }]);
    expect(state.role).toMatchObject({ name: "follower", leader: { id: "n1" }, isLeaderGone: false });
  });

  test("follows the next leader at once, and then tells the old one of the new term", () => {
    const state = hinted();
    receive(state, "n2", { type: "heartbeat", round: 1, commitIndex: 0 }, 4, 1002);
    expect(state.role).toMatchObject({ name: "follower", leader: { id: "n2" } });
    expect(held(receiveHeartbeat(state, 1003))).toMatchObject([{ to: "n1", term: 4 }]);
  });
});

describe("a follower that has recently heard from its leader", () => {
  test("grants a PreVote only after NATS has told it that the leader is gone", () => {
    const state = follower({ id: "n2", ids: IDS, successor: "n3" });
    expect(answersOf(preVoteFromN3(state, 1001, false))).toEqual([false]);
    ended(state, 1001);
    expect(answersOf(preVoteFromN3(state, 1002, true))).toEqual([true]);
    expect(state.role).toMatchObject({ name: "follower", leader: { id: "n1" } });
  });

  test("checks whether the leader is still connected before it answers a PreVote that claims the leader is gone", () => {
    const state = follower({ successor: "n3" });
    const effects = preVoteFromN3(state, 1001, true);
    expect([probes(effects), answersOf(effects)]).toEqual([["n1"], []]);
    gone(state, 1002);
    expect(answersOf(preVoteFromN3(state, 1003, true))).toEqual([true]);
  });

  test("leaves a vote request unanswered until NATS confirms that the leader is gone", () => {
    const state = follower({ successor: "n3" });
    const body = { type: "voteRequest", last: { index: 0, term: 0 }, transfer: false } as const;
    const request = (atMs: number): Effect[] => step(state, { type: "receive", message: from("n3", body, 4) }, atMs);
    const effects = request(1001);
    expect([probes(effects), sentMessages(effects), held(effects), state.term]).toEqual([["n1"], [], [], 3]);
    gone(state, 1002);
    expect(held(request(1003))).toMatchObject([{ body: { type: "voteResponse", granted: true } }]);
  });

  test("refuses at once a PreVote that claims the leader is gone, if the request is stale or the claim cannot be checked", () => {
    const behind = follower({ successor: "n3" });
    const old = {
      type: "preVoteRequest",
      nextTerm: 3,
      last: { index: 0, term: 0 },
      isHinted: true,
      tiebreaker: 0,
    } as const;
    const effects = step(behind, { type: "receive", message: from("n3", old, 3) }, 1001);
    expect([probes(effects), answersOf(effects)]).toEqual([[], [false]]);
    const blind = follower({ successor: "n3", connection: "" });
    expect(answersOf(preVoteFromN3(blind, 1001, true))).toEqual([false]);
  });
});

describe("probes, which ask NATS whether the leader is still connected", () => {
  test("a follower whose leader's heartbeat is overdue probes every half heartbeat interval until its election timeout", () => {
    const state = follower({ successor: "n2" });
    const probedAtMs: number[] = [];
    while (state.role.name === "follower") {
      const atMs = state.wakeAtMs;
      if (probes(step(state, { type: "wake" }, atMs)).length > 0) probedAtMs.push(atMs);
    }
    expect(probedAtMs.slice(0, 3)).toEqual([1150, 1200, 1250]);
    expect(probedAtMs.at(-1)).toBeGreaterThan(1400);
  });

  test.each([
    ["after earlyStartStepMs, if they came almost without a gap", 1001, 1001 + STEP_MS],
    ["after four times the gap between the last two messages", 1010, 1050],
    ["at the latest when a heartbeat is half an interval late", 1090, 1240],
  ])("a follower probes when the leader's frequent messages stop: %s", (_, atMs, probeAtMs) => {
    const state = follower({ successor: "n2" });
    const entries = { type: "appendEntries", prev: { index: 0, term: 0 }, entries: [], commitIndex: 0 } as const;
    step(state, { type: "receive", message: from("n1", entries, 3) }, atMs);
    expect(state.wakeAtMs).toBe(probeAtMs);
    expect(probes(step(state, { type: "wake" }, probeAtMs))).toHaveLength(1);
  });

  test("a follower repeats its probe at growing intervals, which never exceed half a heartbeat interval", () => {
    const state = follower({ successor: "n2" });
    receiveHeartbeat(state, 1000, "n2");
    const silences = Array.from({ length: 8 }, () => {
      const atMs = state.wakeAtMs;
      expect(probes(step(state, { type: "wake" }, atMs))).toHaveLength(1);
      return atMs - 1000;
    });
    expect(silences).toEqual([10, 20, 30, 45, 67.5, 101.25, 151.25, 201.25]);
  });

  test("a follower never probes if it does not know the id of its own NATS connection", () => {
    const state = follower({ successor: "n2", connection: "" });
    expect(state.wakeAtMs).toBeGreaterThanOrEqual(1500);
    expect(probes(step(state, { type: "wake" }, 1200))).toEqual([]);
  });
});

test("a vote cast right after NATS reported the leader gone warns the candidate that the old leader's lease may still run", () => {
  const state = follower({ leaseMs: 300, successor: "n3" });
  ended(state, 1001);
  const body = { type: "voteRequest", last: { index: 0, term: 0 }, transfer: false } as const;
  const effects = step(state, { type: "receive", message: from("n3", body, 4) }, 1010);
  expect(held(effects)).toMatchObject([{ body: { type: "voteResponse", granted: true, early: true } }]);
});
