/** The leader transfers leadership to a server that has a higher priority and has caught up with the log. */
import { describe, expect, test } from "vitest";
import { lastPosition } from "../../../../src/lib/raft/core/log.ts";
import type { Body } from "../../../../src/lib/raft/core/message.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import { Lab } from "./lab.ts";
import {
  a,
  appendAck,
  b,
  c,
  expire,
  heartbeatAck,
  leader,
  type member,
  on,
  persisted,
  receiveFrom,
  sentMessages,
  TIMING,
} from "./unit.ts";

const ackOf = (state: ServerState, priority: number): Body => {
  if (state.role.name !== "leader") throw new Error("not a leader");
  return { ...heartbeatAck(state.role.round, 1), priority } as Body;
};

/**
 * Runs the leader for `ms`, while `responders` answer each heartbeat with their priority. Returns the ids of the
 * servers to which the leader sent TimeoutNow.
 */
function beat(state: ServerState, ms: number, responders: readonly (readonly [ReturnType<typeof member>, number])[]) {
  const untilMs = state.wakeAtMs + ms;
  const left = [];
  while (state.role.name === "leader" && state.wakeAtMs <= untilMs) {
    const { nowMs, effects } = expire(state);
    left.push(...sentMessages(effects));
    for (const [voter, priority] of responders)
      left.push(...sentMessages(receiveFrom(state, voter, 1, ackOf(state, priority), nowMs)));
  }
  return left.filter(({ body }) => body.type === "timeoutNow").map(({ to }) => to);
}

/** Returns the leader a, which has priority 1 and has committed its no-op. */
function settled() {
  const { state, nowMs } = leader({ priority: 1 });
  persisted(state, nowMs);
  for (const voter of [b, c]) receiveFrom(state, voter, 1, appendAck(1), nowMs);
  return state;
}

const LIMIT_MS = TIMING.electionTimeoutMaxMs;

describe("leadership by priority", () => {
  test("after one election timeout, the leader transfers to the caught-up server with the highest priority", () => {
    const state = settled();
    expect(
      beat(state, LIMIT_MS - 2 * TIMING.heartbeatMs, [
        [b, 5],
        [c, 9],
      ]),
    ).toEqual([]);
    expect(
      beat(state, 3 * TIMING.heartbeatMs, [
        [b, 5],
        [c, 9],
      ]),
    ).toEqual(["c"]);
  });

  test.each([
    ["one heartbeat behind gets leadership", 1, [{ to: "c" }]],
    ["less than an election timeout behind gets leadership", 4, [{ to: "c" }]],
    ["further behind does not get leadership", 7, []],
  ])("under constant writes, a follower of higher priority that stays %s", (_, beatsBehind, expected) => {
    const state = settled();
    const command = new Uint8Array(1);
    const successors = [];
    const lasts: number[] = [];
    for (let beats = 0; beats < 20 && state.role.name === "leader"; beats += 1) {
      const { nowMs } = expire(state);
      on(state, { type: "propose", proposals: [{ requestId: beats, command }] }, nowMs);
      persisted(state, nowMs);
      const { index } = lastPosition(state.log);
      receiveFrom(state, b, 1, appendAck(index), nowMs);
      expect(state.commitIndex).toBe(index);
      lasts.push(index);
      receiveFrom(state, c, 1, { ...ackOf(state, 9), round: state.role.round - beatsBehind } as Body, nowMs);
      const behind = receiveFrom(state, c, 1, appendAck(lasts.at(-1 - beatsBehind) ?? 1), nowMs);
      successors.push(...sentMessages(behind).filter(({ body }) => body.type === "timeoutNow"));
    }
    expect(successors).toMatchObject(expected);
  });

  test("the leader does not transfer to a server of equal or lower priority", () => {
    expect(
      beat(settled(), 3 * LIMIT_MS, [
        [b, 1],
        [c, 0],
      ]),
    ).toEqual([]);
  });

  test("the leader does not transfer to a server that has not answered recently", () => {
    const state = settled();
    beat(state, 2 * TIMING.heartbeatMs, [
      [b, 0],
      [c, 9],
    ]);
    expect(beat(state, 3 * LIMIT_MS, [[b, 0]])).toEqual([]);
  });

  test("after a failed transfer the leader keeps leading, and waits before it tries again", () => {
    const state = settled();
    expect(
      beat(state, 4 * LIMIT_MS, [
        [b, 0],
        [c, 9],
      ]),
    ).toEqual(["c"]);
    expect(state.role.name).toBe("leader");
    expect(
      beat(state, 4 * LIMIT_MS, [
        [b, 0],
        [c, 9],
      ]),
    ).toEqual(["c"]);
  });

  test("leadership settles on the server with the highest priority, and returns to it after a crash", () => {
    const priorities = { n2: 1, n3: 7 };
    for (let seed = 0; seed < 10; seed += 1) {
      const lab = new Lab({ ids: ["n1", "n2", "n3"], seed, priorities });
      lab.connectAll();
      lab.run(5 * LIMIT_MS);
      expect({ seed, leading: lab.leading() }).toEqual({ seed, leading: ["n3"] });
      lab.crash("n3");
      lab.run(5 * LIMIT_MS);
      expect({ seed, leading: lab.leading() }).toEqual({ seed, leading: ["n2"] });
      lab.restart("n3");
      lab.connect("n3");
      lab.run(10 * LIMIT_MS);
      expect({ seed, leading: lab.leading() }).toEqual({ seed, leading: ["n3"] });
    }
  });

  test("a high-priority server that can reach only the leader, and so cannot win, is offered leadership less and less often", () => {
    const lab = new Lab({ ids: ["n1", "n2", "n3", "n4", "n5"], seed: 1, priorities: { n1: 10, n2: 5 } });
    for (const id of ["n3", "n4", "n5"]) {
      lab.network.cut("n1", id);
      lab.network.cut(id, "n1");
    }
    lab.connectAll();
    const nextOfferMs = (): number => {
      const { term } = lab.state("n1");
      const hasCampaigned = (): boolean => lab.state("n1").term > term && lab.state("n1").votedFor?.id === "n1";
      expect(lab.runUntil(hasCampaigned, 130 * LIMIT_MS)).toBe(true);
      return lab.nowMs;
    };
    const first = nextOfferMs();
    const second = nextOfferMs();
    const third = nextOfferMs();
    expect(second - first).toBeGreaterThan(60 * LIMIT_MS);
    expect(third - second).toBeGreaterThan(120 * LIMIT_MS);
  });

  test("leadership returns promptly to the server with the highest priority each time that server transfers it away", () => {
    const lab = new Lab({ ids: ["n1", "n2", "n3"], seed: 1, priorities: { n3: 7 } });
    lab.connectAll();
    for (const to of ["n1", "n2"]) {
      expect(lab.runUntil(() => lab.leading().includes("n3"), 5 * LIMIT_MS)).toBe(true);
      lab.transfer("n3", to);
      expect(lab.runUntil(() => lab.leading().includes(to), LIMIT_MS)).toBe(true);
    }
    expect(lab.runUntil(() => lab.leading().includes("n3"), 5 * LIMIT_MS)).toBe(true);
  });

  test("the leader does not transfer to a server that has not caught up, however high its priority", () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    expect(a.id).toBe(state.self.id);
    expect(beat(state, 3 * LIMIT_MS, [[b, 0]])).toEqual([]);
    const behind: Body = { type: "heartbeatAck", round: 1, verifiedIndex: 0, matchIndex: 0, priority: 9 };
    if (state.role.name !== "leader") throw new Error("not a leader");
    receiveFrom(state, c, 1, { ...behind, round: state.role.round }, state.wakeAtMs - 1);
    expect(beat(state, TIMING.heartbeatMs, [[b, 0]])).toEqual([]);
  });
});

test.each([
  ["a voter has a higher priority", 2, null, "priority"],
  ["the leader's writes are slow", 0, { peakMs: 900, outpacedCount: 5, outpacedMs: 4500 }, "slowWrites"],
])("a transfer keeps the reason for which it was begun, if %s", (_, priority, syncs, by) => {
  const state = settled();
  if (state.role.name !== "leader") throw new Error("not a leader");
  if (syncs !== null) {
    state.role.syncs = syncs;
    Object.assign(state.disk, { lastSyncMs: 900, lastSyncAtMs: state.wakeAtMs });
  }
  const responders = [b, c].map((voter) => [voter, priority] as const);
  for (let round = 0; round < 100 && state.role.transfer === null; round += 1) beat(state, 0, responders);
  expect(state.role.transfer?.by).toBe(by);
});
