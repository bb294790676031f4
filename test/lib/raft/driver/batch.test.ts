import { describe, expect, test, vi } from "vitest";
import { encodeEnvelope } from "../../../../src/lib/service/apply/envelope.ts";
import {
  candidate,
  follower,
  heartbeat,
  heartbeatAck,
  leader,
  readyLeader,
  settledLeader,
  startedNode,
  TIMING,
  utf8,
} from "./rig.ts";

const { electionTimeoutMaxMs, heartbeatMs } = TIMING;

describe("when the driver handles a batch of queued events", () => {
  test("it reads the clock after taking the messages from its inbox, so no message gets a time before its arrival", async () => {
    const rig = await follower();
    let arrivedAtMs = Number.NaN;
    rig.clock.onReading = () => {
      rig.clock.onReading = () => undefined;
      rig.clock.freeze(7);
      arrivedAtMs = rig.clock.now;
      rig.arrive("n2", 1, heartbeat(9));
    };
    rig.arrive("n2", 1, heartbeat(8));
    rig.clock.settle();
    expect(rig.sentOf("heartbeatAck").map(({ body }) => body.round)).toEqual([1, 8, 9]);
    expect(rig.state.leaderContactAtMs).toBe(arrivedAtMs);
  });

  test("it reads the clock only once for the whole batch", async () => {
    const rig = await follower();
    let readings = 0;
    rig.clock.onReading = () => {
      readings += 1;
    };
    for (let round = 2; round <= 9; round++) rig.arrive("n2", 1, heartbeat(round));
    rig.clock.settle();
    expect(rig.sentOf("heartbeatAck")).toHaveLength(9);
    expect(readings).toBe(1);
  });
});

describe("after a long pause of its process", () => {
  test("a follower first handles the heartbeats that arrived meanwhile, and does not campaign", async () => {
    const rig = await follower();
    rig.clock.freeze(2 * electionTimeoutMaxMs);
    rig.clock.fireDue();
    rig.arrive("n2", 1, heartbeat(2));
    rig.clock.settle();
    expect(rig.role).toBe("follower");
    expect(rig.sentOf("preVoteRequest")).toEqual([]);
  });

  test("a follower handles a waiting heartbeat before it would campaign, even if another message arrived first", async () => {
    const rig = await follower();
    rig.clock.freeze(2 * electionTimeoutMaxMs);
    rig.arrive("n3", 1, heartbeatAck(1));
    rig.clock.fireDue();
    rig.arrive("n2", 1, heartbeat(2));
    rig.clock.settle();
    expect(rig.role).toBe("follower");
    expect(rig.sentOf("preVoteRequest")).toEqual([]);
  });

  test("a follower with a heartbeat waiting does not campaign, even if its timer fired just before the pause", async () => {
    const rig = await follower();
    rig.clock.fireDue();
    expect([rig.clock.waiting, rig.clock.nextAlarmMs]).toEqual([0, rig.state.wakeAtMs]);
    rig.clock.freeze(2 * electionTimeoutMaxMs);
    rig.clock.settle();
    expect(rig.role).toBe("follower");
    rig.clock.fireDue();
    rig.arrive("n2", 1, heartbeat(2));
    rig.clock.settle();
    expect(rig.role).toBe("follower");
    expect(rig.sentOf("preVoteRequest")).toEqual([]);
  });

  test("a follower campaigns if no heartbeat arrived, even if its timer last fired just before the pause", async () => {
    const rig = await follower();
    rig.clock.fireDue();
    rig.clock.freeze(2 * electionTimeoutMaxMs);
    rig.clock.settle();
    rig.clock.fireDue();
    rig.clock.settle();
    expect(rig.role).toBe("preCandidate");
  });

  test("a follower looks for new messages before it campaigns, even if a check on its leader was already due", async () => {
    const rig = await follower();
    rig.transport.handlers.onConnected("connection");
    rig.receiveHeartbeat("n2", 1, 2);
    rig.clock.freeze(rig.state.role.probeAtMs - rig.clock.now);
    rig.clock.fireDue();
    rig.clock.freeze(2 * electionTimeoutMaxMs);
    rig.clock.settle();
    expect(rig.role).toBe("follower");
    rig.clock.fireDue();
    rig.clock.settle();
    expect(rig.role).toBe("preCandidate");
  });

  test("a follower campaigns if no heartbeat arrived", async () => {
    const rig = await follower();
    rig.clock.freeze(2 * electionTimeoutMaxMs);
    rig.clock.fireDue();
    rig.clock.settle();
    expect(rig.role).toBe("preCandidate");
    expect(rig.sentOf("preVoteRequest")).toHaveLength(1);
    expect(rig.announced.at(-1)?.cause).toBe("electionTimeout");
  });

  test("a leader first handles the acknowledgements that arrived meanwhile, and stays leader", async () => {
    const rig = await settledLeader({ size: 3 });
    rig.clock.pass(heartbeatMs);
    rig.clock.freeze(electionTimeoutMaxMs - heartbeatMs / 2);
    rig.clock.fireDue();
    rig.arrive("n2", 1, heartbeatAck(2));
    rig.clock.settle();
    expect(rig.role).toBe("leader");
  });
});

describe("applying committed entries", () => {
  /** Calls `work`, and returns how often the driver then scheduled a pass over its queued events (a batch). */
  function batchesOf(rig: Awaited<ReturnType<typeof follower>>, work: () => void): number {
    const requested = vi.spyOn(rig.clock, "afterInput");
    work();
    const batches = requested.mock.calls.length;
    requested.mockRestore();
    return batches;
  }

  test("answers the client in the same event-loop turn as the commit", async () => {
    const rig = await readyLeader();
    const requested = rig.propose("x");
    rig.clock.settle();
    rig.sync();
    expect(batchesOf(rig, () => rig.acknowledge("n2", 1, 2))).toBe(1);
    expect(rig.state.appliedIndex).toBe(2);
    expect(requested.answers).toHaveLength(1);
  });

  test("is spread over several event-loop turns when there are many entries, so that messages are handled in between", async () => {
    const count = 20_000;
    const rig = await follower();
    const entries = Array.from({ length: count }, (_, place) => ({
      type: "command" as const,
      index: place + 1,
      term: 1,
      command: encodeEnvelope({ type: "propose", clientId: 0, sequence: 0, command: utf8("x") }),
    }));
    rig.receive("n2", 1, { type: "appendEntries", prev: { index: 0, term: 0 }, entries, commitIndex: 0 });
    rig.sync();
    let receivedAt = 0;
    rig.machine.onApply = (_command, index) => {
      if (index === 1) rig.arrive("n2", 1, heartbeat(3, count));
      if (rig.sentOf("heartbeatAck").some(({ body }) => body.round === 3)) receivedAt ||= index;
    };
    expect(batchesOf(rig, () => rig.receiveHeartbeat("n2", 1, 2, count))).toBeGreaterThan(1);
    expect(rig.state.appliedIndex).toBe(count);
    expect(receivedAt).toBeGreaterThan(1);
  });
});

test("a slow state machine with a long backlog yields to the event loop every few commands", async () => {
  const count = 500;
  const rig = await settledLeader({ size: 1 });
  rig.machine.onApply = () => rig.clock.freeze(1);
  const requested = Array.from({ length: count }, (_, at) => rig.propose(`c${at}`));
  let atOnce = 0;
  let before = 0;
  const check = (): void => {
    atOnce = Math.max(atOnce, rig.machine.journal.length - before);
    before = rig.machine.journal.length;
    if (before < count) rig.clock.afterInput(check);
  };
  rig.clock.settle();
  rig.clock.afterInput(check);
  rig.sync();
  expect(rig.machine.journal).toEqual(requested.map((_, at) => `c${at}`));
  expect(requested.every(({ answers }) => answers.length === 1)).toBe(true);
  expect(atOnce).toBeLessThan(30);
});

describe("the order of disk syncs and sent messages", () => {
  test("a vote request is sent before the candidate's own vote is synced", async () => {
    const rig = await candidate();
    expect(rig.journal).toEqual(["send preVoteRequest", "send voteRequest", "append 1"]);
  });

  test("a vote is sent only after it is synced to disk", async () => {
    const rig = await startedNode();
    rig.requestVote("n2", 1);
    expect(rig.journal).toEqual(["append 1"]);
    rig.sync();
    expect(rig.journal).toEqual(["append 1", "synced 1", "send voteResponse"]);
    expect(rig.sentOf("voteResponse")[0]).toMatchObject({ to: "n2", term: 1, body: { granted: true } });
  });

  test("an answer that needs no write is sent at once", async () => {
    const rig = await follower();
    const appended = rig.storage.appended.length;
    rig.receiveHeartbeat("n2", 1, 2);
    expect(rig.sentOf("heartbeatAck").at(-1)?.body.round).toBe(2);
    expect(rig.storage.appended).toHaveLength(appended);
  });

  test("a candidate with a quorum does not become leader until its own vote is synced", async () => {
    const rig = await candidate();
    rig.grant("n2", 1);
    rig.grant("n3", 1);
    expect(rig.role).toBe("candidate");
    expect(rig.sentOf("heartbeat")).toEqual([]);
    rig.sync();
    expect(rig.role).toBe("leader");
    expect(rig.journal.slice(-5)).toEqual([
      "synced 1",
      "send heartbeat",
      "send appendEntries",
      "send appendEntries",
      "append - 1..1",
    ]);
  });

  test("a single voter becomes leader once its own vote is durable, and not before", async () => {
    const rig = await startedNode({ size: 1 });
    rig.clock.pass(TIMING.earlyStartStepMs);
    expect(rig.role).toBe("candidate");
    rig.sync();
    expect(rig.role).toBe("leader");
  });

  test("vote requests that arrive in one event-loop turn share one sync", async () => {
    const rig = await startedNode();
    for (let term = 1; term <= 20; term++)
      rig.arrive("n2", term, { type: "voteRequest", last: { index: 0, term: 0 }, transfer: false });
    rig.clock.settle();
    expect(rig.journal).toEqual(["append 20"]);
    rig.sync();
    expect(rig.sentOf("voteResponse").map(({ term }) => term)).toEqual(Array.from({ length: 20 }, (_, i) => i + 1));
  });
});

describe("the driver's timer", () => {
  test("is the node's only timer, and is never set later than the Raft core's next deadline", async () => {
    const rig = await startedNode();
    const check = (): void => {
      expect(rig.clock.alarms).toBe(1);
      expect(rig.clock.nextAlarmMs).toBeLessThanOrEqual(rig.state.wakeAtMs);
    };
    check();
    rig.clock.pass(TIMING.earlyStartStepMs);
    check();
    rig.receive("n2", 0, { type: "preVoteResponse", nextTerm: 1, granted: true });
    check();
    rig.sync();
    check();
    rig.grant("n2", 1);
    check();
    rig.sync();
    check();
    for (let round = 1; round <= 50; round++) {
      rig.clock.pass(heartbeatMs);
      rig.receive("n2", 1, heartbeatAck(round));
      check();
    }
    expect(rig.role).toBe("leader");
    expect(rig.sentOf("heartbeat").length).toBeGreaterThan(40);
  });

  test("is replaced when the deadline moves closer", async () => {
    const rig = await follower();
    rig.clock.pass(1);
    const alarmMs = rig.clock.nextAlarmMs;
    rig.receive("n2", 1, { type: "timeoutNow" });
    expect(rig.role).toBe("candidate");
    expect(rig.clock.nextAlarmMs).toBeLessThan(alarmMs);
    expect(rig.clock.alarms).toBe(1);
  });

  test("is not reset by every heartbeat, and does not fire while heartbeats arrive", async () => {
    const rig = await follower();
    const alarms = new Set<number>();
    for (let round = 2; round < 102; round++) {
      expect(rig.clock.nextAlarmMs).toBeGreaterThan(rig.clock.now + heartbeatMs);
      rig.clock.pass(heartbeatMs);
      rig.receiveHeartbeat("n2", 1, round);
      alarms.add(rig.clock.nextAlarmMs);
    }
    expect(alarms.size).toBeLessThan(60);
    expect(rig.role).toBe("follower");
  });
});

describe("a leader that loses its connection to NATS", () => {
  test("steps down at once with the cause disconnected, and neither campaigns nor sends until it reconnects", async () => {
    const rig = await leader();
    rig.transport.handlers.onDisconnected("connection refused");
    rig.clock.settle();
    expect(rig.announced.at(-1)).toMatchObject({ to: { role: "follower", leader: null }, cause: "disconnected" });
    expect(rig.logged).toContainEqual({ level: "warn", message: expect.stringContaining("lost NATS") });
    const sent = rig.sent.length;
    rig.clock.pass(10 * electionTimeoutMaxMs);
    expect(rig.sent).toHaveLength(sent);
    expect(rig.clock.alarms).toBe(0);
  });

  test("starts a PreVote as soon as it reconnects", async () => {
    const rig = await leader();
    rig.transport.handlers.onDisconnected("connection refused");
    rig.clock.pass(electionTimeoutMaxMs);
    rig.transport.handlers.onConnected("");
    rig.clock.pass(TIMING.earlyStartStepMs);
    expect(rig.role).toBe("preCandidate");
    expect(rig.sent.at(-1)?.body).toMatchObject({ type: "preVoteRequest", nextTerm: 2 });
  });
});

test("a leader counts a batch as work for clients only from a client's request until its answer", async () => {
  let depth = 0;
  const steps: boolean[] = [];
  const ignore = () => undefined;
  const observer = {
    start: ignore,
    beat: ignore,
    beforeStep: ignore,
    observe: () => ignore,
    beginWork: () => (depth += 1),
    endWork: () => (depth -= 1),
    afterStep: () => steps.push(depth > 0),
  };
  const rig = await readyLeader({ leaderChanges: () => observer });
  const countedSinceLastCall = () => [...new Set(steps.splice(0))];
  expect(countedSinceLastCall()).toEqual([false]);

  const { answers } = rig.propose("a");
  rig.clock.settle();
  rig.sync();
  rig.acknowledge("n2", 1, 2);
  expect(answers).toMatchObject([{ type: "ok" }]);
  expect(countedSinceLastCall()).toEqual([true]);

  rig.clock.pass(2 * heartbeatMs);
  expect(countedSinceLastCall()).toEqual([false]);
});
