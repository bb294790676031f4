/** §5.2 of the Raft paper, one test per sentence: how an election begins, and its three possible outcomes. */
import { describe, expect, test } from "vitest";
import { InvariantBroken } from "../../../../src/lib/raft/core/invariants.ts";
import { deadlineMs } from "../../../../src/lib/raft/core/turn.ts";
import { configurationOfVoters } from "../../../../src/lib/raft/core/types.ts";
import {
  a,
  b,
  c,
  candidate,
  causes,
  d,
  e,
  expire,
  follower,
  followerOf,
  heartbeat,
  held,
  leader,
  on,
  persisted,
  preVoteGranted,
  receiveFrom,
  sentMessages,
  started,
  TIMING,
  voteGranted,
  voteGrantedEarly,
  voteRefused,
  voteRequest,
  written,
} from "./unit.ts";

const FIVE = [a, b, c, d, e];

describe("§5.2: followers, and how an election begins", () => {
  test("a server starts as a follower, whatever it was before", () => {
    expect(started({ hardState: { term: 4, votedFor: a } })).toMatchObject({
      role: { name: "follower", leader: null },
    });
  });

  test("a follower remains a follower for as long as it receives heartbeats", () => {
    const state = followerOf(b, 1, 0);
    for (let round = 2; round < 500; round += 1) {
      receiveFrom(state, b, 1, heartbeat(round), round * 400);
      expect(on(state, { type: "wake" }, round * 400 + 399)).toEqual([]);
    }
    expect(state).toMatchObject({ term: 1, role: { name: "follower", leader: b } });
  });

  test("a follower that hears nothing for its election timeout starts a PreVote", () => {
    const state = followerOf(b, 1, 0);
    const { effects } = expire(state);
    expect(state.role.name).toBe("preCandidate");
    expect(causes(effects)).toEqual(["electionTimeout"]);
  });

  test("a follower does not time out at a deadline that a heartbeat has postponed", () => {
    const state = followerOf(b, 1, 0);
    const firstDeadlineMs = deadlineMs(state);
    receiveFrom(state, b, 1, heartbeat(2), firstDeadlineMs - 1);
    expect(on(state, { type: "wake" }, firstDeadlineMs)).toEqual([]);
    expect(state.role.name).toBe("follower");
  });

  test("granting a vote resets the election timer", () => {
    const state = follower({ self: b, hardState: { term: 1, votedFor: null } });
    const nowMs = deadlineMs(state) - 1;
    receiveFrom(state, c, 1, voteRequest(), nowMs);
    expect(deadlineMs(state)).toBeGreaterThanOrEqual(nowMs + TIMING.electionTimeoutMinMs);
  });

  test("refusing a vote in the current term does not reset the election timer", () => {
    const state = follower({ hardState: { term: 1, votedFor: b } });
    const before = deadlineMs(state);
    receiveFrom(state, c, 1, voteRequest(), 1);
    expect(deadlineMs(state)).toBe(before);
  });
});

describe("§5.2: a candidate", () => {
  test("increments its term, votes for itself, and requests votes from all other servers", () => {
    const { state, effects } = candidate();
    expect(state).toMatchObject({ term: 1, votedFor: a, role: { name: "candidate" } });
    expect(sentMessages(effects)).toMatchObject([{ to: null, term: 1, body: voteRequest() }]);
    expect(written(effects)).toEqual([{ term: 1, votedFor: a }]);
  });

  test("with a majority of other votes still waits to lead, because it counts its own vote only once it is durable", () => {
    const { state, nowMs } = candidate();
    receiveFrom(state, b, 1, voteGranted, nowMs);
    receiveFrom(state, c, 1, voteGranted, nowMs);
    expect(state.role.name).toBe("candidate");
    persisted(state, nowMs);
    expect(state.role.name).toBe("leader");
  });

  test("counts its own vote only once it is durable on its disk", () => {
    const { state, nowMs } = candidate();
    if (state.role.name !== "candidate") throw new Error("not a candidate");
    expect([...state.role.granted]).toEqual([]);
    persisted(state, nowMs);
    expect([...state.role.granted]).toEqual(["a"]);
  });

  test("does not take the completion of an earlier disk write as proof that its own vote is durable", () => {
    const { state, nowMs } = candidate();
    receiveFrom(state, b, 1, voteGranted, nowMs);
    on(state, { type: "persisted", writeId: state.writeId - 1 }, nowMs);
    expect(state.role.name).toBe("candidate");
  });

  test("elects itself in a single-server cluster once its vote is durable", () => {
    const state = follower({ voters: [a] });
    const { nowMs } = expire(state);
    expect(state).toMatchObject({ term: 1, role: { name: "candidate" } });
    persisted(state, nowMs);
    expect(state.role.name).toBe("leader");
  });
});

describe("§5.2: the winner of an election", () => {
  test("sends heartbeats to all others at once", () => {
    const { state, effects } = leader();
    expect(state.role.name).toBe("leader");
    expect(sentMessages(effects)[0]).toMatchObject({ to: null, term: 1, body: heartbeat(1) });
  });

  test("sends a heartbeat every interval, each with a new round number", () => {
    const { state, nowMs } = leader();
    expect(deadlineMs(state)).toBe(nowMs + TIMING.heartbeatMs);
    expect(sentMessages(on(state, { type: "wake" }, nowMs + 100))).toMatchObject([{ to: null, body: heartbeat(2) }]);
    expect(sentMessages(on(state, { type: "wake" }, nowMs + 200))).toMatchObject([{ to: null, body: heartbeat(3) }]);
  });

  test("does not vote for another candidate in its term", () => {
    const { state, nowMs } = leader();
    expect(sentMessages(receiveFrom(state, c, 1, voteRequest(), nowMs))).toMatchObject([
      { to: "c", body: voteRefused },
    ]);
  });

  test("ignores votes that arrive after it has won", () => {
    const { state, nowMs } = leader();
    expect(receiveFrom(state, c, 1, voteGranted, nowMs)).toEqual([]);
    expect(receiveFrom(state, c, 1, voteRefused, nowMs)).toEqual([]);
    expect(state.role.name).toBe("leader");
  });
});

describe("§5.2 (b): a candidate that receives a heartbeat", () => {
  test("becomes a follower of a leader of its own term", () => {
    const { state, nowMs } = candidate();
    const effects = receiveFrom(state, c, 1, heartbeat(1), nowMs);
    expect(state).toMatchObject({ term: 1, role: { name: "follower", leader: c } });
    expect(causes(effects)).toEqual(["heardLeader"]);
  });

  test("becomes a follower of a leader of a newer term", () => {
    const { state, nowMs } = candidate();
    receiveFrom(state, c, 2, heartbeat(1), nowMs);
    expect(state).toMatchObject({ term: 2, votedFor: null, role: { name: "follower", leader: c } });
  });

  test("rejects a leader of an older term and stays a candidate", () => {
    const { state, nowMs } = candidate({ hardState: { term: 4, votedFor: null } });
    expect(held(receiveFrom(state, c, 4, heartbeat(1), nowMs))).toMatchObject([{ to: "c", term: 5 }]);
    expect(state).toMatchObject({ term: 5, role: { name: "candidate" } });
  });
});

describe("§5.2: votes that arrive after the candidate's election timeout", () => {
  function overdue(voters = [a, b, c]) {
    const { state, nowMs } = candidate({ configuration: configurationOfVoters(voters, 300) });
    persisted(state, nowMs);
    const lateMs = nowMs + TIMING.electionTimeoutMaxMs;
    on(state, { type: "wake" }, lateMs);
    expect(state.role.name).toBe("preCandidate");
    return { state, lateMs };
  }

  test("still make it leader, even after it has started PreVotes for the next term", () => {
    const { state, lateMs } = overdue(FIVE);
    receiveFrom(state, b, 1, voteGranted, lateMs);
    const laterMs = lateMs + TIMING.electionTimeoutMaxMs;
    on(state, { type: "wake" }, laterMs);
    expect(causes(receiveFrom(state, c, 1, voteGranted, laterMs))).toEqual(["electionWon"]);
    expect(state).toMatchObject({ term: 1, role: { name: "leader" } });
  });

  test("make it leader as soon as its own vote, the last one needed, reaches its disk", () => {
    const { state, nowMs } = candidate();
    receiveFrom(state, b, 1, voteRefused, nowMs);
    const lateMs = nowMs + 2 * TIMING.heartbeatMs;
    on(state, { type: "wake" }, lateMs);
    receiveFrom(state, c, 1, voteGranted, lateMs);
    expect(state.role.name).toBe("preCandidate");
    persisted(state, lateMs);
    expect(state).toMatchObject({ term: 1, role: { name: "leader" } });
  });

  test("are not counted together with PreVotes for the next term to form a majority", () => {
    const { state, lateMs } = overdue(FIVE);
    receiveFrom(state, b, 1, preVoteGranted(2), lateMs);
    receiveFrom(state, c, 1, voteGranted, lateMs);
    expect(state).toMatchObject({ term: 1, role: { name: "preCandidate" } });
  });

  test("do not count in the next term", () => {
    const { state, lateMs } = overdue(FIVE);
    receiveFrom(state, b, 1, voteGranted, lateMs);
    for (const voter of [d, e]) receiveFrom(state, voter, 1, preVoteGranted(2), lateMs);
    persisted(state, lateMs);
    receiveFrom(state, c, 1, voteGranted, lateMs);
    receiveFrom(state, d, 2, voteGranted, lateMs);
    expect(state).toMatchObject({ term: 2, role: { name: "candidate" } });
  });

  test("delay the winner's lease if they warn that the old leader's lease may still run", () => {
    const { state, lateMs } = overdue();
    receiveFrom(state, b, 1, voteGrantedEarly, lateMs);
    expect(state.role.name === "leader" && state.role.leaseFromMs).toBeGreaterThan(lateMs);
  });

  test("do not stop the candidate from campaigning in the next term if they are refusals", () => {
    const { state, lateMs } = overdue();
    for (const voter of [b, c]) receiveFrom(state, voter, 1, voteRefused, lateMs);
    receiveFrom(state, b, 1, preVoteGranted(2), lateMs);
    expect(state).toMatchObject({ term: 2, role: { name: "candidate" } });
  });
});

describe("§5.2 (c): an election without a winner", () => {
  test("a candidate that times out campaigns in the next term", () => {
    const { state, nowMs } = candidate();
    persisted(state, nowMs);
    on(state, { type: "wake" }, nowMs + TIMING.electionTimeoutMaxMs);
    receiveFrom(state, c, 1, preVoteGranted(2), nowMs + TIMING.electionTimeoutMaxMs);
    expect(state).toMatchObject({ term: 2, votedFor: a, role: { name: "candidate" } });
  });

  test("a candidate stays in its term while its own vote is being written, and becomes leader when the write completes", () => {
    const { state, nowMs } = candidate();
    receiveFrom(state, b, 1, voteGranted, nowMs);
    const lateMs = nowMs + TIMING.electionTimeoutMaxMs;
    expect(sentMessages(on(state, { type: "wake" }, lateMs))).toMatchObject([{ term: 1, body: voteRequest() }]);
    expect(state).toMatchObject({ term: 1, role: { name: "candidate" } });
    persisted(state, lateMs);
    expect(state).toMatchObject({ term: 1, role: { name: "leader" } });
  });

  test("a candidate retries sooner after a refusal (within two heartbeat intervals) than after silence (a full election timeout)", () => {
    const { state, nowMs } = candidate({ voters: FIVE });
    persisted(state, nowMs);
    expect(state.role).toHaveProperty(
      "electionDeadlineMs",
      expect.toSatisfy((ms) => ms >= nowMs + TIMING.electionTimeoutMinMs),
    );
    receiveFrom(state, b, 1, voteRefused, nowMs + 10);
    const { electionDeadlineMs: soonMs } = state.role as { electionDeadlineMs: number };
    expect(soonMs).toBeGreaterThanOrEqual(nowMs + 10 + TIMING.heartbeatMs);
    expect(soonMs).toBeLessThan(nowMs + 10 + 2 * TIMING.heartbeatMs);
    receiveFrom(state, c, 1, voteRefused, nowMs + 20);
    expect(state.role).toMatchObject({ name: "candidate", electionDeadlineMs: soonMs });
    expect(causes(on(state, { type: "wake" }, soonMs))).toEqual(["electionLost"]);
    expect(state).toMatchObject({ term: 1, role: { name: "preCandidate" } });
  });

  test("a candidate that has lost the election retries within two heartbeat intervals", () => {
    const { state, nowMs } = candidate();
    persisted(state, nowMs);
    for (const voter of [b, c]) receiveFrom(state, voter, 1, voteRefused, nowMs);
    expect(state.role.name).toBe("follower");
    expect(deadlineMs(state)).toBeLessThan(nowMs + 2 * TIMING.heartbeatMs);
  });

  test("a candidate becomes a follower when a majority has refused it", () => {
    const { state, nowMs } = candidate({ voters: FIVE });
    persisted(state, nowMs);
    receiveFrom(state, b, 1, voteRefused, nowMs);
    receiveFrom(state, c, 1, voteRefused, nowMs);
    expect(state.role.name).toBe("candidate");
    receiveFrom(state, d, 1, voteRefused, nowMs);
    expect(state).toMatchObject({ term: 1, role: { name: "follower", leader: null } });
  });

  test("each election timeout is drawn at random from the whole range [min, max)", () => {
    const waitsMs: number[] = [];
    const state = followerOf(b, 1, 0);
    for (let round = 1; round <= 1000; round += 1) {
      receiveFrom(state, b, 1, heartbeat(round), round);
      waitsMs.push(deadlineMs(state) - round);
    }
    expect(Math.min(...waitsMs)).toBeGreaterThanOrEqual(500);
    expect(Math.max(...waitsMs)).toBeLessThan(1000);
    expect(Math.min(...waitsMs)).toBeLessThan(510);
    expect(Math.max(...waitsMs)).toBeGreaterThan(990);
    expect(new Set(waitsMs).size).toBeGreaterThan(990);
  });

  test("a candidate draws a new random timeout at the start of each election", () => {
    const deadlines = [1, 2, 3, 4, 5].map((seed) => {
      const { state, nowMs } = candidate({ seed });
      if (state.role.name !== "candidate") throw new Error("not a candidate");
      return state.role.electionDeadlineMs - nowMs;
    });
    expect(new Set(deadlines).size).toBe(5);
    for (const waitMs of deadlines) expect(waitMs).toBeGreaterThanOrEqual(500);
  });
});

describe("§5.2: at most one leader in a term", () => {
  test("a leader throws on a heartbeat from another leader of its term", () => {
    const { state, nowMs } = leader();
    expect(() => receiveFrom(state, c, 1, heartbeat(1), nowMs)).toThrow(InvariantBroken);
  });

  test("a follower throws on heartbeats from two leaders of one term", () => {
    const state = followerOf(b, 1, 0);
    expect(() => receiveFrom(state, c, 1, heartbeat(1), 10)).toThrow("electionSafety");
  });
});
