/** A leader gives way only to a majority that has space, because no other leader could serve reads. */
import { describe, expect, test } from "vitest";
import { majorityHasSpace } from "../../../../src/lib/raft/core/extensions/full-disks.ts";
import { ownSyncMs } from "../../../../src/lib/raft/core/extensions/sync-time.ts";
import type { HeartbeatAck } from "../../../../src/lib/raft/core/message.ts";
import type { Leader, ServerState } from "../../../../src/lib/raft/core/state.ts";
import { configurationOfVoters, FEATURE_LEVEL_MAX, type Member } from "../../../../src/lib/raft/core/types.ts";
import {
  a,
  appendAck,
  b,
  c,
  d,
  e,
  expire,
  followerOf,
  heartbeat,
  heartbeatAck,
  leader,
  messages,
  on,
  persisted,
  receiveFrom,
  type ServerSpec,
  sentMessages,
  TIMING,
} from "./unit.ts";

const LIMIT_MS = TIMING.electionTimeoutMaxMs;

interface Answers {
  readonly withSpace?: readonly Member[];
  readonly full?: readonly Member[];
  readonly preferred?: Member;
}

/** Runs the leader for `ms`, while the given members answer its heartbeats. Returns the receivers of TimeoutNow. */
function beat(state: ServerState, ms: number, { withSpace = [], full = [], preferred }: Answers): (string | null)[] {
  const untilMs = state.wakeAtMs + ms;
  const sent = [];
  while (state.role.name === "leader" && state.wakeAtMs <= untilMs) {
    const { round } = state.role;
    const { nowMs, effects } = expire(state);
    sent.push(...sentMessages(effects));
    for (const from of [...full, ...withSpace]) {
      const ack = heartbeatAck(round + 1, 1) as HeartbeatAck;
      const status = { ...ack.status, ...(full.includes(from) && { isDiskFull: true }) } as HeartbeatAck["status"];
      const priority = from === preferred ? 1 : 0;
      sent.push(...sentMessages(receiveFrom(state, from, 1, { ...ack, status, priority }, nowMs)));
    }
  }
  return sent.filter(({ body }) => body.type === "timeoutNow").map(({ to }) => to);
}

/** Returns a leader whose no-op has found no space. */
function fullLeader(spec: ServerSpec = {}): ServerState {
  const { state, nowMs } = leader(spec);
  on(state, { type: "diskSpace", isFull: true }, nowMs);
  return state;
}

test("a follower reports a full disk for as long as it is full", () => {
  const state = followerOf(b, 1, 1000);
  const reports = [true, false].map((isFull, at) => {
    on(state, { type: "diskSpace", isFull }, 1000);
    const [ack] = messages(receiveFrom(state, b, 1, heartbeat(2 + at), 1000));
    return (ack.body as HeartbeatAck).status?.isDiskFull;
  });
  expect(reports).toEqual([true, undefined]);
});

describe("a leader whose write waits for space", () => {
  test("stays while a follower is full too, and steps down an election timeout after the last such report", () => {
    const state = fullLeader();
    beat(state, 10 * LIMIT_MS, { full: [b], withSpace: [c] });
    beat(state, LIMIT_MS - 2 * TIMING.heartbeatMs, { withSpace: [b, c] });
    expect(state.role.name).toBe("leader");
    expect(beat(state, 2 * TIMING.heartbeatMs, { withSpace: [b, c] })).toHaveLength(1);
    expect(state.role.name).toBe("follower");
  });

  test("names a successor that has space", () => {
    const state = fullLeader({ voters: [a, b, c, d, e] });
    expect(beat(state, 2 * LIMIT_MS, { full: [b], withSpace: [c, d, e] })).toEqual(["c"]);
  });

  test("does not count that wait as the time of a sync", () => {
    const state = fullLeader();
    beat(state, 10 * LIMIT_MS, { full: [b, c] });
    persisted(state, state.wakeAtMs);
    expect(ownSyncMs(state, state.wakeAtMs)).toBe(0);
  });
});

test("a leader whose disk hangs steps down although a follower is full", () => {
  const { state } = leader();
  expect(beat(state, 2 * LIMIT_MS, { full: [b], withSpace: [c] })).toEqual(["c"]);
});

describe("a majority with space", () => {
  const of = (voters: Member[]) => configurationOfVoters(voters, 0, FEATURE_LEVEL_MAX);
  const joint = { ...of([a, d, e]), outgoing: [a, b, c] };

  test.each([
    ["exists if both followers report nothing", of([a, b, c]), { withSpace: [b, c] }, true],
    ["does not count a voter that is silent", of([a, b, c]), { withSpace: [b] }, false],
    ["does not count a learner", { ...of([a, b, c]), learners: [d] }, { full: [b], withSpace: [c, d] }, false],
    ["needs the old voters of a joint configuration", joint, { full: [b], withSpace: [c, d, e] }, false],
    ["needs the new voters of a joint configuration", joint, { full: [e], withSpace: [b, c, d] }, false],
    ["exists if both sets of voters have one", joint, { withSpace: [b, c, d, e] }, true],
  ])("%s", (_, configuration, answers: Answers, expected) => {
    const { state, nowMs } = leader({ voters: [a, b, c, d, e] });
    on(state, { type: "diskSpace", isFull: true }, nowMs);
    persisted(state, nowMs);
    // The leader keeps its office whoever answers, so only the configuration that is asked about differs.
    const role = state.role as Leader;
    beat(state, LIMIT_MS / 2, answers);
    const asked = { ...state, log: { ...state.log, configurations: [{ index: 0, configuration }] } };
    expect(majorityHasSpace(asked, role, nowMs + LIMIT_MS)).toBe(expected);
  });
});

describe("a voter with a higher priority", () => {
  function settled(isFull: boolean): ServerState {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    for (const voter of [b, c]) receiveFrom(state, voter, 1, appendAck(1), nowMs);
    on(state, { type: "diskSpace", isFull }, nowMs);
    return state;
  }

  test.each([
    ["is offered leadership if it and the leader have space", false, { full: [b], withSpace: [c] }, ["c"]],
    ["is not offered leadership if only it has space", true, { full: [b], withSpace: [c] }, []],
    ["is not offered leadership if its disk is full", false, { full: [c], withSpace: [b] }, []],
  ])("%s", (_, isFull, answers, offered) => {
    expect(beat(settled(isFull), 3 * LIMIT_MS, { ...answers, preferred: c })).toEqual(offered);
  });
});
