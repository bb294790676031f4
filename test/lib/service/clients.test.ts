/** Follows a client's request through a node: it is replicated, committed and applied, and only then answered. */
import { describe, expect, test } from "vitest";
import {
  candidate,
  follower,
  heartbeat,
  heartbeatAck,
  leader,
  type Rig,
  readyLeader,
  settledLeader,
  TIMING,
  utf8,
} from "../raft/driver/rig.ts";

const countOf = (rig: Rig, what: string): number => rig.journal.filter((line) => line.startsWith(what)).length;

describe("proposals that arrive together", () => {
  test("in one event-loop turn share one disk write and one AppendEntries per follower, and keep their order", async () => {
    const rig = await readyLeader();
    rig.acknowledge("n3", 1, 1);
    const before = { writes: countOf(rig, "append "), sent: rig.sentOf("appendEntries").length };
    for (let i = 0; i < 50; i++) rig.propose(`c${i}`);
    rig.clock.settle();
    expect(countOf(rig, "append ")).toBe(before.writes + 1);
    expect(rig.journal.at(-1)).toBe("append - 2..51");
    const sent = rig.sentOf("appendEntries").slice(before.sent);
    expect(sent.map(({ to, body }) => [to, body.prev.index, body.entries.length])).toEqual([
      ["n2", 1, 50],
      ["n3", 1, 50],
    ]);
    rig.sync();
    rig.acknowledge("n2", 1, 51);
    expect(rig.machine.journal).toEqual(Array.from({ length: 50 }, (_, i) => `c${i}`));
  });

  test("while a disk write is in progress are batched into the next write", async () => {
    const rig = await readyLeader();
    rig.propose("a");
    rig.clock.settle();
    const writes = countOf(rig, "append ");
    for (const text of ["b", "c", "d"]) {
      rig.propose(text);
      rig.clock.settle();
    }
    expect(countOf(rig, "append ")).toBe(writes);
    rig.sync();
    expect(rig.journal.at(-1)).toBe("append - 3..5");
  });
});

describe("a client's command", () => {
  test("is answered only once it is committed and applied", async () => {
    const rig = await readyLeader();
    const requested = rig.propose("a");
    rig.clock.settle();
    rig.sync();
    expect([requested.answers, rig.machine.journal]).toEqual([[], []]);
    let appliedFirst = false;
    rig.machine.onApply = () => {
      appliedFirst = requested.answers.length === 0;
    };
    rig.acknowledge("n2", 1, 2);
    expect(appliedFirst).toBe(true);
    expect(requested.answers).toEqual([{ type: "ok", index: 2, result: utf8("a@2") }]);
  });

  test("gets UNCERTAIN if leadership is lost before it commits", async () => {
    const rig = await readyLeader();
    const requested = rig.propose("a");
    rig.clock.settle();
    rig.receiveHeartbeat("n3", 2);
    rig.sync();
    rig.sync();
    expect(requested.answers).toMatchObject([{ code: "UNCERTAIN", mayHaveExecuted: true, leader: "n3" }]);
  });

  test("gets UNCERTAIN at once when the connection is lost, even while the disk is stalled", async () => {
    const rig = await readyLeader();
    const requested = rig.propose("a");
    rig.clock.settle();
    rig.transport.handlers.onDisconnected("gone");
    rig.clock.settle();
    expect(rig.storage.writing).toBe(true);
    expect(requested.answers).toMatchObject([{ code: "UNCERTAIN" }]);
    expect(rig.clientListener.isOpen).toBe(false);
  });

  test("that is sent to a follower gets NOT_LEADER with the leader's id", async () => {
    const rig = await follower();
    const requested = rig.propose("a");
    rig.clock.settle();
    expect(requested.answers).toMatchObject([{ code: "NOT_LEADER", mayHaveExecuted: false, leader: "n2" }]);
    expect(rig.state.log.entries).toEqual([]);
  });

  test("that is too large gets TOO_LARGE and is not appended", async () => {
    const rig = await readyLeader();
    const command = new Uint8Array(300 * 1024);
    const requested = rig.request({ type: "propose", clientId: 0, sequence: 0, command });
    rig.clock.settle();
    expect(requested.answers).toMatchObject([{ code: "TOO_LARGE", mayHaveExecuted: false }]);
    expect(rig.state.log.entries).toHaveLength(1);
  });

  test("that is pending when the node closes gets UNCERTAIN if it is already in the log, and NODE_STOPPED otherwise", async () => {
    const rig = await readyLeader();
    const accepted = rig.propose("a");
    rig.clock.settle();
    const unseen = rig.propose("b");
    await rig.driver.close();
    const late = rig.propose("c");
    expect(accepted.answers).toMatchObject([{ code: "UNCERTAIN" }]);
    expect(unseen.answers).toMatchObject([{ code: "NODE_STOPPED", mayHaveExecuted: false }]);
    expect(late.answers).toMatchObject([{ code: "NODE_STOPPED", mayHaveExecuted: false }]);
  });
});

test("a leader with a slow state machine refuses excess commands with OVERLOADED, and answers accepted ones within 3 s", async () => {
  const rig = await settledLeader({ size: 1 });
  rig.storage.onAppend = () => rig.clock.afterInput(() => void rig.storage.sync());
  rig.machine.onApply = () => rig.clock.freeze(10);
  const startMs = rig.clock.now;
  const waitedMs: number[] = [];
  let requested = 0;
  let refused = 0;
  const request = (nowMs: number): void =>
    rig.driver.application.request({ type: "propose", clientId: 0, sequence: 0, command: utf8("x") }, (response) => {
      if (response.type === "ok") waitedMs.push(rig.clock.now - nowMs);
      else if (response.code === "OVERLOADED" && !response.mayHaveExecuted) refused += 1;
    });
  // Commands arrive twice as fast as the state machine can apply them.
  const arrive = (): void => {
    rig.clock.freeze(1);
    const passedMs = rig.clock.now - startMs;
    for (; requested < passedMs / 5; requested += 1) request(rig.clock.now);
    if (passedMs < 6_000) rig.clock.afterInput(arrive);
  };
  rig.clock.afterInput(arrive);
  rig.clock.settle();
  expect(waitedMs.length + refused).toBe(requested);
  expect(waitedMs.length).toBeGreaterThan(500);
  expect(Math.max(...waitedMs)).toBeLessThan(3_000);
});

describe("an entry is not applied before it is durable", () => {
  test("the leader applies an entry once a majority has stored it, even if its own disk has not", async () => {
    const rig = await readyLeader();
    rig.acknowledge("n3", 1, 1);
    rig.propose("a");
    rig.clock.settle();
    rig.acknowledge("n2", 1, 2);
    expect(rig.machine.journal).toEqual([]);
    rig.acknowledge("n3", 1, 2);
    expect(rig.machine.journal).toEqual(["a"]);
  });

  test("a follower that receives an already committed entry applies it only after its own sync", async () => {
    const rig = await follower();
    const entry = { type: "noOp", index: 1, term: 1 } as const;
    rig.receive("n2", 1, { type: "appendEntries", prev: { index: 0, term: 0 }, entries: [entry], commitIndex: 1 });
    expect(rig.driver.report()).toMatchObject({ commitIndex: 1, appliedIndex: 0 });
    expect(rig.sentOf("appendAck")).toEqual([]);
    rig.sync();
    expect(rig.driver.report()).toMatchObject({ appliedIndex: 1 });
    expect(rig.sentOf("appendAck").map(({ body }) => body.matchIndex)).toEqual([1]);
  });

  test("a single voter applies a command and answers the client only after its sync", async () => {
    const rig = await settledLeader({ size: 1 });
    const requested = rig.propose("a");
    rig.clock.settle();
    expect([requested.answers, rig.machine.journal]).toEqual([[], []]);
    rig.sync();
    expect(requested.answers).toMatchObject([{ type: "ok", index: 2 }]);
    expect(rig.storage.log).toEqual(["1@1", "2@1"]);
  });
});

describe("a client's read", () => {
  const read = (rig: Rig, consistency: "linearizable" | "stale") =>
    rig.request({ type: "read", consistency, query: utf8("count") });

  test("is answered once a majority has acknowledged a heartbeat that was sent after the read arrived", async () => {
    const rig = await readyLeader();
    const { answers } = read(rig, "linearizable");
    rig.clock.settle();
    const round = rig.sentOf("heartbeat").at(-1)?.body.round ?? 0;
    rig.receive("n2", 1, heartbeatAck(round - 1, 1));
    expect(answers).toEqual([]);
    rig.receive("n2", 1, heartbeatAck(round, 1));
    expect(answers).toEqual([{ type: "ok", index: 1, result: utf8("0") }]);
  });

  test("shares one heartbeat round with the other reads that arrive in the same event-loop turn", async () => {
    const rig = await readyLeader();
    const rounds = rig.sentOf("heartbeat").length;
    const all = Array.from({ length: 20 }, () => read(rig, "linearizable"));
    rig.clock.settle();
    expect(rig.sentOf("heartbeat")).toHaveLength(rounds + 1);
    rig.receive("n2", 1, heartbeatAck(rounds + 1, 1));
    expect(all.map(({ answers }) => answers.length)).toEqual(all.map(() => 1));
  });

  test("with stale consistency is answered at once by a follower", async () => {
    const rig = await follower();
    expect(read(rig, "stale").answers).toMatchObject([{ type: "ok", result: utf8("0") }]);
    expect(rig.sentOf("readIndexRequest")).toEqual([]);
  });

  test("on a follower waits until the leader's read index is applied locally", async () => {
    const rig = await follower();
    const { answers } = read(rig, "linearizable");
    rig.clock.settle();
    const requestId = rig.sentOf("readIndexRequest").at(-1)?.body.requestId ?? 0;
    rig.receive("n2", 1, { type: "readIndexResponse", requestId, index: 1 });
    expect(answers).toEqual([]);
    const entry = { type: "noOp", index: 1, term: 1 } as const;
    rig.receive("n2", 1, { type: "appendEntries", prev: { index: 0, term: 0 }, entries: [entry], commitIndex: 1 });
    rig.sync();
    expect(answers).toMatchObject([{ type: "ok", index: 1 }]);
  });

  test("on a restarted follower is not confirmed by the leader's late answer to a read from before the restart", async () => {
    const first = await follower({ seed: 1 });
    const second = await follower({ seed: 2 });
    for (const rig of [first, second]) {
      read(rig, "linearizable");
      rig.clock.settle();
    }
    const former = first.sentOf("readIndexRequest").map(({ body }) => body.requestId);
    const { answers } = read(second, "linearizable");
    second.clock.settle();
    for (const requestId of former) second.receive("n2", 1, { type: "readIndexResponse", requestId, index: 0 });
    expect(answers).toEqual([]);
  });

  test("is refused while pending reads hold too many bytes, and accepted again once they are answered", async () => {
    const rig = await readyLeader();
    const query = new Uint8Array(256 * 1024);
    const request = () => rig.request({ type: "read", consistency: "linearizable", query });
    const taken = Array.from({ length: 128 }, request);
    expect(request().answers).toMatchObject([{ code: "OVERLOADED", mayHaveExecuted: false, leader: "n1" }]);
    expect(read(rig, "stale").answers).toMatchObject([{ type: "ok" }]);
    rig.clock.settle();
    expect(request().answers).toMatchObject([{ code: "OVERLOADED" }]);
    rig.receive("n2", 1, heartbeatAck(rig.sentOf("heartbeat").at(-1)?.body.round ?? 0, 1));
    expect(taken.filter(({ answers }) => answers.length === 1)).toHaveLength(128);
    expect(request().answers).toEqual([]);
  });

  test("that is never confirmed fails with NOT_LEADER after about ten seconds", async () => {
    const rig = await follower();
    const { answers } = read(rig, "linearizable");
    rig.clock.settle();
    for (let round = 2; rig.clock.now < 5_000 + 10_500; round++) {
      rig.clock.pass(TIMING.heartbeatMs);
      rig.receive("n2", 1, heartbeat(round));
    }
    expect(answers).toMatchObject([{ code: "NOT_LEADER", mayHaveExecuted: false }]);
  });
});

test.each(["linearizable", "stale"] as const)(
  "a %s read does not query the state machine until the scheduler passed with the request runs it",
  async (consistency) => {
    const rig = await readyLeader();
    const turns: (() => void)[] = [];
    const answers: unknown[] = [];
    const read = { type: "read", consistency, query: utf8("count") } as const;
    rig.driver.application.request(
      read,
      (answer) => answers.push(answer),
      (serve) => turns.push(serve),
    );
    rig.clock.settle();
    rig.receive("n2", 1, heartbeatAck(rig.sentOf("heartbeat").at(-1)?.body.round ?? 0, 1));
    expect([turns.length, answers.length]).toEqual([1, 0]);
    turns[0]?.();
    expect(answers).toMatchObject([{ type: "ok" }]);
  },
);

describe("a node's subscription to client requests", () => {
  test("opens when the node becomes leader, and closes when it loses leadership", async () => {
    const rig = await leader();
    expect(rig.clientListener.journal).toEqual(["open"]);
    rig.receiveHeartbeat("n3", 2);
    rig.sync();
    rig.sync();
    expect(rig.clientListener.journal).toEqual(["open", "shut"]);
  });

  test("stays closed on a follower", async () => {
    const rig = await follower();
    rig.clock.pass(3 * TIMING.electionTimeoutMaxMs);
    expect(rig.clientListener.journal).toEqual([]);
  });

  test("opens while the node is still a candidate, so that early requests are served once it is elected", async () => {
    const rig = await candidate();
    rig.sync();
    const answers = rig.clientListener.request({ type: "register" });
    rig.clock.settle();
    expect([rig.role, answers]).toEqual(["candidate", []]);
    rig.grant("n2", 1);
    expect(rig.sentOf("appendEntries").map(({ to, body }) => [to, body.entries.map(({ index }) => index)])).toEqual([
      ["n2", [1]],
      ["n3", [1]],
      ["n2", [2]],
    ]);
    rig.sync();
    rig.acknowledge("n2", 1, 2);
    expect(answers).toMatchObject([{ type: "ok", index: expect.any(Number) }]);
    expect(rig.clientListener.journal).toEqual(["open"]);
  });

  test("is closed when a candidate loses: a waiting command gets NOT_LEADER, and a waiting read is served through the new leader", async () => {
    const rig = await candidate();
    rig.sync();
    const command = rig.clientListener.request({ type: "register" });
    const read = rig.clientListener.request({ type: "read", consistency: "linearizable", query: utf8("count") });
    rig.receiveHeartbeat("n2", 1);
    expect(command).toMatchObject([{ code: "NOT_LEADER", mayHaveExecuted: false }]);
    expect([rig.clientListener.journal, rig.state.log.entries]).toEqual([["open", "shut"], []]);
    const [{ to, body } = { to: null, body: null }] = rig.sentOf("readIndexRequest");
    expect(to).toBe("n2");
    rig.receive("n2", 1, { type: "readIndexResponse", requestId: body?.requestId ?? 0, index: 0 });
    expect(read).toMatchObject([{ type: "ok", result: utf8("0") }]);
  });

  test("holds a command during an election only for a limited time, then refuses it with NOT_LEADER", async () => {
    const rig = await candidate();
    rig.sync();
    if (rig.state.role.name === "candidate") rig.state.role.electionDeadlineMs = 60_000;
    const answers = rig.clientListener.request({ type: "register" });
    while (answers.length === 0 && rig.clock.now < 30_000) rig.clock.pass(TIMING.heartbeatMs);
    expect([rig.role, answers]).toMatchObject(["candidate", [{ code: "NOT_LEADER", mayHaveExecuted: false }]]);
    rig.grant("n2", 1);
    expect(rig.state.log.entries).toMatchObject([{ type: "noOp" }]);
  });

  test("closes before the leader sends TimeoutNow, and reopens if the leadership transfer fails", async () => {
    const rig = await readyLeader();
    let atHandOver: boolean | null = null;
    rig.transport.onSend = ({ body }) => {
      if (body.type === "timeoutNow") atHandOver = rig.clientListener.isOpen;
    };
    const handOver = rig.driver.transferLeadership("n2");
    handOver.catch(() => undefined);
    rig.clock.settle();
    expect([atHandOver, rig.clientListener.journal]).toEqual([false, ["open", "shut"]]);
    rig.clock.pass(TIMING.electionTimeoutMinMs);
    await expect(handOver).rejects.toMatchObject({ code: "TIMED_OUT" });
    expect([rig.role, rig.clientListener.journal]).toEqual(["leader", ["open", "shut", "open"]]);
  });

  test("stays closed after a leadership transfer, even while the old leader is still writing the new term to disk", async () => {
    const rig = await readyLeader();
    rig.driver.transferLeadership("n2").catch(() => undefined);
    rig.clock.settle();
    rig.receive("n2", 2, { type: "voteRequest", last: { index: 1, term: 1 }, transfer: true });
    expect([rig.storage.writing, rig.clientListener.journal]).toEqual([true, ["open", "shut"]]);
    rig.sync();
    expect(rig.clientListener.journal).toEqual(["open", "shut"]);
  });

  test("closes when the leader stops", async () => {
    const rig = await readyLeader();
    await rig.driver.close();
    expect(rig.clientListener.journal).toEqual(["open", "shut"]);
  });

  test("on the leader delivers a client's request, which is committed and answered", async () => {
    const rig = await settledLeader({ size: 1 });
    const answers = rig.clientListener.request({ type: "register" });
    rig.clock.settle();
    rig.sync();
    expect(answers).toMatchObject([{ type: "ok", index: expect.any(Number) }]);
  });
});

describe("a node's own snapshots", () => {
  test("are taken every snapshotEvery entries and reported to the core", async () => {
    const rig = await settledLeader({ size: 1, snapshotEvery: 5 });
    for (let i = 0; i < 6; i++) {
      rig.propose(`c${i}`);
      rig.clock.settle();
      rig.sync();
    }
    await new Promise((resolve) => setImmediate(resolve));
    rig.clock.settle();
    expect(rig.storage.snapshots.latest?.last.index).toBe(5);
    expect(rig.state.snapshot?.last).toEqual({ index: 5, term: 1 });
  });

  test("that keep failing make the leader refuse commands with OVERLOADED until one succeeds", async () => {
    const rig = await settledLeader({ size: 1, snapshotEvery: 5 });
    const { snapshot } = rig.machine;
    Object.assign(rig.machine, { snapshot: () => "no bytes" });
    const execute = async (): Promise<unknown> => {
      const { answers } = rig.propose("c");
      rig.clock.settle();
      if (answers.length === 0) rig.sync();
      await new Promise((resolve) => setImmediate(resolve));
      return answers[0];
    };
    while (rig.state.appliedIndex < 20) expect(await execute()).toMatchObject({ type: "ok" });
    expect(await execute()).toMatchObject({ code: "OVERLOADED", mayHaveExecuted: false });
    expect(rig.logged).toContainEqual({ level: "error", message: expect.stringContaining("snapshot() gave String") });
    const reported = rig.logged.length;
    for (let i = 0; i < 10; i++) expect(await execute()).toMatchObject({ code: "OVERLOADED" });
    expect(rig.logged).toHaveLength(reported); // The refused commands cause no further log lines.
    expect([rig.role, rig.stopped]).toEqual(["leader", []]);
    Object.assign(rig.machine, { snapshot });
    rig.clock.pass(1000);
    expect(await execute()).toMatchObject({ code: "OVERLOADED" });
    expect(await execute()).toMatchObject({ type: "ok" });
  });
});
