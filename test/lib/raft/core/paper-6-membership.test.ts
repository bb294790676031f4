/**
 * §6: cluster membership changes, one test per rule. thesis-4-membership.test.ts covers complete changes and a leader
 * that is not in C_new. thesis-4.2.3-disruption.test.ts covers removed servers.
 */
import { describe, expect, test } from "vitest";
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import type { Entry } from "../../../../src/lib/raft/core/entry.ts";
import type { MemberChange } from "../../../../src/lib/raft/core/event.ts";
import { configurationOf } from "../../../../src/lib/raft/core/log.ts";
import { configurationIn, type ServerState } from "../../../../src/lib/raft/core/state.ts";
import { deadlineMs } from "../../../../src/lib/raft/core/turn.ts";
import {
  type Configuration,
  configurationOfVoters,
  type Member,
  type SnapshotMeta,
} from "../../../../src/lib/raft/core/types.ts";
import { Lab } from "./lab.ts";
import { configurationText } from "./trace.ts";
import {
  a,
  answers,
  appendAck,
  appendEntries,
  b,
  c,
  candidate,
  causes,
  command,
  d,
  e,
  expire,
  followerOf,
  heartbeat,
  heartbeatAck,
  leader,
  member,
  NO_LOG,
  on,
  persisted,
  preCandidate,
  preVoteGranted,
  receiveFrom,
  TIMING,
  voteGranted,
} from "./unit.ts";

const JOINT: Configuration = { voters: [a, d, e], outgoing: [a, b, c], learners: [], leaseMs: 0 };
const configurationEntry = (index: number, term: number, voters: readonly Member[]): Entry => ({
  type: "configuration",
  index,
  term,
  configuration: { voters, outgoing: [], learners: [], leaseMs: 0 },
});
const change = (state: ServerState, what: MemberChange, nowMs: number): Effect[] =>
  on(state, { type: "changeMembers", requestId: 1, change: what }, nowMs);
const members = (state: ServerState): string => configurationText(configurationIn(state));

/** Returns server a as the leader of a joint configuration. Its no-op entry is on its own disk. */
function jointLeader(): { state: ServerState; nowMs: number } {
  const { state, nowMs } = preCandidate({ configuration: JOINT });
  for (const voter of [b, d]) receiveFrom(state, voter, 0, preVoteGranted(1), nowMs);
  persisted(state, nowMs);
  for (const voter of [b, d]) receiveFrom(state, voter, 1, voteGranted, nowMs);
  expect(state.role.name).toBe("leader");
  persisted(state, nowMs);
  return { state, nowMs };
}

describe("§6: joint consensus", () => {
  test("a candidate needs the votes of both an old majority and a new majority to win an election", () => {
    const { state, nowMs } = preCandidate({ configuration: JOINT });
    for (const voter of [d, e]) receiveFrom(state, voter, 0, preVoteGranted(1), nowMs);
    expect(state.role.name).toBe("preCandidate");
    receiveFrom(state, c, 0, preVoteGranted(1), nowMs);
    persisted(state, nowMs);
    for (const voter of [b, c]) receiveFrom(state, voter, 1, voteGranted, nowMs);
    expect(state.role.name).toBe("candidate");
    receiveFrom(state, e, 1, voteGranted, nowMs);
    expect(state.role.name).toBe("leader");
  });

  test.each([
    ["the new servers alone", [d, e], b],
    ["the old servers alone", [b, c], d],
  ])("committing an entry needs both an old majority and a new majority, so %s are not enough", (_, some, other) => {
    const { state, nowMs } = jointLeader();
    for (const voter of some) receiveFrom(state, voter, 1, appendAck(1), nowMs);
    expect(state.commitIndex).toBe(0);
    receiveFrom(state, other, 1, appendAck(1), nowMs);
    expect(state.commitIndex).toBe(1);
  });

  test('"log entries are replicated to all servers in both configurations"', () => {
    const { state } = jointLeader();
    const known = state.role.name === "leader" ? [...state.role.progress.keys()].sort() : [];
    expect(known).toEqual(["b", "c", "d", "e"]);
  });

  test("C_new is created once C_old,new is committed, and not before", () => {
    const { state, nowMs } = jointLeader();
    for (const voter of [d, e]) receiveFrom(state, voter, 1, appendAck(1), nowMs);
    expect(members(state)).toBe("a,b,c and a,d,e");
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    expect(members(state)).toBe("a,d,e");
    expect(configurationOf(state.log)).toEqual({ voters: [a, d, e], outgoing: [], learners: [], leaseMs: 0 });
  });

  test('"any server from either configuration may serve as leader": a successor finishes the change when the removed leader crashes', () => {
    const lab = new Lab({ ids: ["n1", "n2", "n3", "n4"], seed: 1 });
    lab.connectAll();
    lab.run(400);
    lab.remove("n1", "n1");
    const joint = (id: string): boolean => configurationText(configurationOf(lab.state(id).log)).includes(" and ");
    expect(lab.runUntil(() => joint("n1") && joint("n2") && joint("n3"), 500)).toBe(true);
    lab.crash("n1");
    lab.run(5000);
    const [successor = ""] = lab.leading();
    expect(configurationText(configurationOf(lab.state(successor).log))).toBe("n2,n3,n4");
    expect(lab.state(successor).commitIndex).toBe(lab.state(successor).log.entries.length);
  });
});

describe("§6: the configuration in effect", () => {
  test('"a server always uses the latest configuration in its log, regardless of whether the entry is committed"', () => {
    const state = followerOf(b, 1, 0);
    const entries = [command(1, 1), configurationEntry(2, 1, [a, b, c, d, e])];
    receiveFrom(state, b, 1, appendEntries(NO_LOG, entries), 10);
    persisted(state, 10);
    expect(state.commitIndex).toBe(0);
    const { nowMs } = expire(state);
    receiveFrom(state, b, 1, preVoteGranted(2), nowMs);
    expect(state.role.name).toBe("preCandidate");
    receiveFrom(state, d, 1, preVoteGranted(2), nowMs);
    expect(state.role.name).toBe("candidate");
  });

  test("a server returns to the previous configuration when the latest one is truncated", () => {
    const state = followerOf(b, 1, 0);
    receiveFrom(state, b, 1, appendEntries(NO_LOG, [command(1, 1), configurationEntry(2, 1, [a, b, c, d, e])]), 10);
    expect(members(state)).toBe("a,b,c,d,e");
    receiveFrom(state, c, 2, appendEntries({ index: 1, term: 1 }, [command(2, 2)]), 2000);
    expect(members(state)).toBe("a,b,c");
    persisted(state, 2001);
    const { nowMs } = expire(state);
    receiveFrom(state, b, 2, preVoteGranted(3), nowMs);
    expect(state.role.name).toBe("candidate");
  });
});

describe("§6: a removed server", () => {
  const joint: Entry = {
    type: "configuration",
    index: 1,
    term: 1,
    configuration: { voters: [b, c], outgoing: [a, b, c], learners: [], leaseMs: 0 },
  };
  const without = configurationEntry(2, 1, [b, c]);
  const last = { index: 2, term: 1 };

  test.each<[string, (state: ServerState) => void]>([
    [
      "from the AppendEntries that carries the removal",
      (state) => receiveFrom(state, b, 1, appendEntries(NO_LOG, [joint, without], 2), 10),
    ],
    [
      "from a later heartbeat",
      (state) => {
        receiveFrom(state, b, 1, appendEntries(NO_LOG, [joint, without], 1), 10);
        expect(Number.isFinite(deadlineMs(state))).toBe(true); // The server may still have to finish the change.
        receiveFrom(state, b, 1, heartbeat(2, 2), 20);
      },
    ],
    [
      "from a snapshot of entries that it already has",
      (state) => {
        receiveFrom(state, b, 1, appendEntries(NO_LOG, [joint, without], 1), 10);
        const configuration = without.type === "configuration" ? without.configuration : JOINT;
        const chunk = { totalBytes: 1, offset: 0, data: new Uint8Array(1) };
        receiveFrom(state, b, 1, { type: "installSnapshot", last, configuration, ...chunk }, 20);
      },
    ],
  ])("no longer campaigns once it has learned %s that its removal is committed", (_, learns) => {
    const state = followerOf(b, 1, 0, { self: a, voters: [a, b, c] });
    learns(state);
    persisted(state, 30);
    expect(state.commitIndex).toBe(2);
    on(state, { type: "wake" }, 100_000);
    expect(state.role.name).toBe("follower");
  });
});

describe("§6: a campaigning server receives a snapshot", () => {
  const leavesOut: SnapshotMeta = {
    last: { index: 2, term: 1 },
    configuration: configurationOfVoters([b, c]),
    bytes: 1,
  };
  const campaigners = [
    ["preCandidate", preCandidate],
    ["candidate", candidate],
  ] as const;

  for (const [name, seeking] of campaigners) {
    test(`a ${name} steps down if the snapshot is ahead of its log and excludes it`, () => {
      const { state, nowMs } = seeking({ self: a, voters: [a, b, c] });
      expect(state.role.name).toBe(name);
      const effects = on(state, { type: "snapshotReceived", snapshot: leavesOut }, nowMs);
      expect(causes(effects)).toContain("removed");
      on(state, { type: "wake" }, nowMs + 100_000);
      expect(state.role.name).toBe("follower");
    });

    test(`a ${name} steps down if the snapshot shows that its removal is committed`, () => {
      const { index, term } = leavesOut.last;
      const entries: Entry[] = [
        command(1, 1),
        { type: "configuration", index, term, configuration: leavesOut.configuration },
      ];
      const { state, nowMs } = seeking({ self: a, voters: [a, b, c], entries });
      expect(state.role.name).toBe(name);
      on(state, { type: "snapshotReceived", snapshot: leavesOut }, nowMs);
      expect(state).toMatchObject({ commitIndex: index, role: { name: "follower" } });
    });

    test(`a ${name} keeps campaigning if the snapshot lists it as a voter`, () => {
      const { state, nowMs } = seeking({ self: a, voters: [a, b, c] });
      const configuration = configurationOfVoters([a, b, c]);
      on(state, { type: "snapshotReceived", snapshot: { ...leavesOut, configuration } }, nowMs);
      expect(state.role.name).toBe(name);
    });
  }
});

describe("§6, first issue: new servers have no log entries", () => {
  /** Returns `a` as the leader of b and c, while d is being added. Every server except d has the whole log. */
  function adding(commands: number): { state: ServerState; nowMs: number; lastIndex: number } {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    const proposals = Array.from({ length: commands }, (_, requestId) => ({ requestId, command: new Uint8Array(1) }));
    on(state, { type: "propose", proposals }, nowMs);
    expect(answers(change(state, { type: "add", member: d }, nowMs))).toEqual([`accepted at ${commands + 2}:t1`]);
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(commands + 2), nowMs);
    expect(state.commitIndex).toBe(commands + 2);
    return { state, nowMs, lastIndex: commands + 2 };
  }

  test('"new servers join the cluster as non-voting members (the leader replicates log entries to them)"', () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    const effects = change(state, { type: "add", member: d }, nowMs);
    expect(members(state)).toBe("a,b,c learning d");
    expect(effects).toContainEqual(expect.objectContaining({ message: expect.objectContaining({ to: "d" }) }));
    persisted(state, nowMs);
    receiveFrom(state, d, 1, appendAck(2), nowMs);
    expect(state.commitIndex).toBe(1);
  });

  test("a learner is promoted although it lacks the newest entries, if the voters' slow disks have not stored those either", () => {
    const { state, nowMs, lastIndex } = adding(0);
    receiveFrom(state, d, 1, heartbeatAck(1), nowMs);
    on(state, { type: "propose", proposals: [{ requestId: 1, command: new Uint8Array(1) }] }, nowMs);
    const laterMs = nowMs + 2 * TIMING.electionTimeoutMaxMs;
    while (state.role.name === "leader" && state.wakeAtMs <= laterMs)
      receiveFrom(state, b, 1, heartbeatAck(state.role.round, lastIndex), expire(state).nowMs);
    receiveFrom(state, d, 1, appendAck(lastIndex), laterMs);
    expect(members(state)).toBe("a,b,c and a,b,c,d");
  });

  test('"once the new servers have caught up with the rest of the cluster, the reconfiguration can proceed", and not before', () => {
    const { state, nowMs, lastIndex } = adding(0);
    const write = (atMs: number): void => {
      const proposals = Array.from({ length: 100 }, (_, requestId) => ({ requestId, command: new Uint8Array(1) }));
      on(state, { type: "propose", proposals }, atMs);
      persisted(state, atMs);
    };
    receiveFrom(state, d, 1, heartbeatAck(1), nowMs);
    write(nowMs);
    const laterMs = nowMs + 2 * TIMING.electionTimeoutMaxMs;
    while (state.role.name === "leader" && state.wakeAtMs <= laterMs) {
      const { round } = state.role;
      receiveFrom(state, b, 1, heartbeatAck(round, lastIndex + 100), expire(state).nowMs);
    }
    receiveFrom(state, d, 1, appendAck(lastIndex + 99), laterMs);
    expect(members(state)).toBe("a,b,c learning d");
    write(laterMs);
    receiveFrom(state, d, 1, appendAck(lastIndex + 100), laterMs);
    expect(members(state)).toBe("a,b,c and a,b,c,d");
  });

  test("a learner is not promoted until its log has the entry that added it", () => {
    const { state, nowMs, lastIndex } = adding(3);
    receiveFrom(state, d, 1, heartbeatAck(1), nowMs);
    receiveFrom(state, d, 1, appendAck(lastIndex - 1), nowMs);
    expect(members(state)).toBe("a,b,c learning d");
    receiveFrom(state, d, 1, appendAck(lastIndex), nowMs);
    expect(members(state)).toBe("a,b,c and a,b,c,d");
  });

  test("a learner that has the whole log is not promoted until it has acknowledged a heartbeat", () => {
    const { state, nowMs, lastIndex } = adding(0);
    receiveFrom(state, d, 1, appendAck(lastIndex), nowMs);
    expect(members(state)).toBe("a,b,c learning d");
    receiveFrom(state, d, 1, heartbeatAck(1, lastIndex), nowMs);
    expect(members(state)).toBe("a,b,c and a,b,c,d");
  });

  test("a learner that never answers is never promoted, however short the log", () => {
    const { state, nowMs } = adding(0);
    for (let waitedMs = 100; waitedMs <= 900; waitedMs += 100) on(state, { type: "wake" }, nowMs + waitedMs);
    expect(members(state)).toBe("a,b,c learning d");
  });

  test("a learner that cannot catch up is removed without a joint configuration", () => {
    const { state, nowMs, lastIndex } = adding(0);
    expect(answers(change(state, { type: "remove", id: "d" }, nowMs))).toEqual([`accepted at ${lastIndex + 1}:t1`]);
    expect(members(state)).toBe("a,b,c");
  });

  test("adding a server with a voter's id but a new data folder removes the old voter and adds a learner, in one change", () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    const reborn = member("c", "c-disk-2");
    change(state, { type: "add", member: reborn }, nowMs);
    expect(configurationIn(state)).toMatchObject({ voters: [a, b], outgoing: [a, b, c], learners: [reborn] });
  });
});
