/** A server that cannot sync its disk within an election timeout makes way for faster ones. */
import { describe, expect, test } from "vitest";
import { configurationIn, type ServerState } from "../../../../src/lib/raft/core/state.ts";
import { Lab } from "./lab.ts";
import {
  appendAck,
  appendEntries,
  b,
  c,
  candidate,
  causes,
  command,
  expire,
  followerOf,
  heartbeatAck,
  leader,
  NO_LOG,
  on,
  persisted,
  receiveFrom,
  sentMessages,
  TIMING,
  timeoutNow,
  voteGranted,
} from "./unit.ts";

const LIMIT_MS = TIMING.electionTimeoutMaxMs;

/** Runs the leader until `untilMs`. b and c answer each heartbeat at once, so only its disk can cost it leadership. */
function beat(state: ServerState, untilMs: number): void {
  while (state.role.name === "leader" && state.wakeAtMs <= untilMs) {
    const { nowMs } = expire(state);
    for (const from of [b, c])
      if (state.role.name === "leader") receiveFrom(state, from, state.term, heartbeatAck(state.role.round), nowMs);
  }
}

describe("a leader whose disk stalls", () => {
  test("steps down with the cause diskStalled after the maximum election timeout, although a majority answers its heartbeats", () => {
    const { state, nowMs } = leader();
    beat(state, nowMs + LIMIT_MS - TIMING.heartbeatMs);
    expect(state.role.name).toBe("leader");
    const lateMs = nowMs + LIMIT_MS + 1;
    receiveFrom(state, b, 1, heartbeatAck(11), lateMs);
    expect(causes(on(state, { type: "wake" }, lateMs))).toEqual(["diskStalled"]);
    expect(state.role).toMatchObject({ name: "follower", leader: null });
  });

  test("sends TimeoutNow to its successor when it steps down", () => {
    const { state, nowMs } = leader();
    beat(state, nowMs + LIMIT_MS - TIMING.heartbeatMs);
    expect(sentMessages(on(state, { type: "wake" }, nowMs + LIMIT_MS + 1))).toMatchObject([
      { to: "b", body: timeoutNow },
    ]);
  });

  test("steps down even while constant reads make it send extra heartbeats", () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs);
    receiveFrom(state, b, 1, appendAck(1), nowMs);
    on(state, { type: "propose", proposals: [{ requestId: 1, command: new Uint8Array(1) }] }, nowMs);
    const seen: string[] = [];
    for (let at = nowMs; at < nowMs + 3 * LIMIT_MS; at += TIMING.heartbeatMs / 2) {
      if (state.wakeAtMs <= at) seen.push(...causes(on(state, { type: "wake" }, at)));
      seen.push(...causes(on(state, { type: "readIndex", requestIds: [at] }, at)));
      for (const from of [b, c])
        if (state.role.name === "leader") receiveFrom(state, from, 1, heartbeatAck(state.role.round, 1), at);
    }
    expect(seen[0]).toBe("diskStalled");
  });

  test("stays leader while each write completes in time, even if another write is always pending", () => {
    const { state, nowMs } = leader();
    for (let at = nowMs; at < nowMs + 5 * LIMIT_MS; at += LIMIT_MS / 2) {
      on(state, { type: "propose", proposals: [{ requestId: 1, command: new Uint8Array(1) }] }, at);
      beat(state, at + LIMIT_MS / 2 - 1);
      on(state, { type: "persisted", writeId: state.writeId - 1 }, at + LIMIT_MS / 2 - 1);
    }
    expect(state.role.name).toBe("leader");
  });

  test("compacts only the entries that its disk has stored, even if its snapshot covers more", () => {
    const { state, nowMs } = leader();
    Object.assign(state, { trailingEntries: 0 });
    persisted(state, nowMs);
    on(state, { type: "propose", proposals: [{ requestId: 1, command: new Uint8Array(1) }] }, nowMs);
    for (const from of [b, c]) receiveFrom(state, from, 1, appendAck(2), nowMs);
    on(state, { type: "applied", index: 2 }, nowMs);
    const snapshot = { last: { index: 2, term: 1 }, configuration: configurationIn(state), bytes: 0 };
    expect(on(state, { type: "snapshotSaved", snapshot }, nowMs)).toEqual([
      { type: "compactLog", base: { index: 1, term: 1 } },
    ]);
  });

  test("stays leader as long as it has nothing to write", () => {
    const { state, nowMs } = leader();
    persisted(state, nowMs + 1);
    beat(state, nowMs + 10 * LIMIT_MS);
    expect(state.role.name).toBe("leader");
  });

  test("does not campaign once it is a follower, not even on TimeoutNow, until its pending write completes", () => {
    const state = followerOf(b, 1, 1000);
    receiveFrom(state, b, 1, appendEntries(NO_LOG, [command(1, 1)]), 1000);
    on(state, { type: "wake" }, 1000 + 2 * LIMIT_MS);
    expect(state.role.name).toBe("follower");
    receiveFrom(state, b, 1, timeoutNow, 1001 + 2 * LIMIT_MS);
    expect(state.term).toBe(1);
    persisted(state, 1002 + 2 * LIMIT_MS);
    const { nowMs } = expire(state);
    expect(nowMs).toBeLessThanOrEqual(1002 + 3 * LIMIT_MS);
    expect(state.role.name).toBe("preCandidate");
  });

  test("is replaced by a server with a working disk, which commits new commands", () => {
    const lab = new Lab({ ids: ["n1", "n2", "n3"], seed: 3 });
    lab.connectAll();
    lab.run(900);
    const [stalled = ""] = lab.leading();
    lab.stallDisk(stalled);
    lab.propose(stalled, "written by the others only");
    lab.run(4 * LIMIT_MS);
    expect(lab.leading()).not.toContain(stalled);
    const [successor = ""] = lab.leading();
    const [request] = lab.propose(successor, "after the stall");
    lab.run(LIMIT_MS);
    expect(lab.answerTo(request)).toContain("accepted");
    expect(lab.log.committed.filter(({ type }) => type === "command")).toHaveLength(2);
  });
});

describe("a candidate whose disk stalls", () => {
  test("stops requesting votes after an election timeout, but still wins once its own vote reaches the disk", () => {
    const { state, nowMs } = candidate();
    receiveFrom(state, b, 1, voteGranted, nowMs);
    while (state.wakeAtMs <= nowMs + LIMIT_MS) expire(state);
    expect(state).toMatchObject({ term: 1, role: { name: "candidate" } });
    for (let waits = 0; waits < 50; waits += 1) expect(sentMessages(expire(state).effects)).toEqual([]);
    expect(causes(persisted(state, state.wakeAtMs - 1))).toEqual(["electionWon"]);
  });

  test("does not stop the servers with working disks from electing a leader within three election timeouts", () => {
    for (let seed = 1; seed <= 10; seed += 1) {
      const lab = new Lab({ ids: ["n1", "n2", "n3"], seed });
      lab.connectAll();
      lab.run(3 * LIMIT_MS);
      const [old = ""] = lab.leading();
      const hung = old === "n1" ? "n2" : "n1";
      lab.stallDisk(hung);
      lab.transfer(old, hung);
      const isReplaced = (): boolean => lab.leading().some((id) => lab.state(id).term > 1);
      expect({ seed, isReplaced: lab.runUntil(isReplaced, 3 * LIMIT_MS) }).toEqual({ seed, isReplaced: true });
      expect(lab.leading()).not.toContain(hung);
    }
  });
});
