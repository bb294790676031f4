import { describe, expect, test } from "vitest";
import type { MemberChange } from "../../../../../src/lib/raft/core/event.ts";
import { PendingConfChanges } from "../../../../../src/lib/raft/driver/handovers/pending-conf-changes.ts";
import { VirtualClock } from "../../../../support/virtual-clock.ts";
import {
  follower,
  heartbeatAck,
  leader,
  member,
  type Rig,
  readyLeader,
  settledLeader,
  startedNode,
  TIMING,
  utf8,
} from "../rig.ts";

const add = (id: string): MemberChange => ({ type: "add", member: member(id) });
const remove = (id: string): MemberChange => ({ type: "remove", id });

interface Outcome {
  /** The outcome of the membership change: "done", the error's code, or null while the change is pending. */
  result: string | null;
}

/** Requests a membership change, and lets the core handle it. */
function request(rig: Rig, change: MemberChange, timeoutMs?: number): Outcome {
  const outcome: Outcome = { result: null };
  rig.driver.changeMembers(change, timeoutMs).then(
    () => (outcome.result = "done"),
    (error: { code: string }) => (outcome.result = error.code),
  );
  rig.clock.settle();
  return outcome;
}

const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

async function results(...outcomes: Outcome[]): Promise<(string | null)[]> {
  await settled();
  return outcomes.map(({ result }) => result);
}

const lastIndex = ({ state }: Rig): number => state.log.base.index + state.log.entries.length;

/**
 * Requests the removal of member `id`, and lets the followers show that they can store entries. The leader then appends
 * the joint configuration.
 */
async function checkedRemoval(rig: Rig, id: string, timeoutMs?: number): Promise<Outcome> {
  const outcome = request(rig, remove(id), timeoutMs);
  rig.sync();
  for (const voter of ["n2", "n3"]) rig.acknowledge(voter, 1, lastIndex(rig));
  await settled();
  rig.clock.settle();
  return outcome;
}

describe("adding a member", () => {
  test("completes only when the final configuration is committed, not at the learner or joint stage", async () => {
    const rig = await readyLeader({ size: 1 });
    const outcome = request(rig, add("n2"));
    rig.sync();
    expect(rig.driver.report().learners).toEqual([member("n2")]);
    expect(await results(outcome)).toEqual([null]);
    rig.receive("n2", 1, heartbeatAck(1));
    rig.acknowledge("n2", 1, lastIndex(rig));
    rig.sync();
    expect(rig.driver.report().voters).toEqual([member("n1"), member("n2")]);
    expect(await results(outcome)).toEqual([null]);
    rig.acknowledge("n2", 1, lastIndex(rig));
    rig.sync();
    expect(await results(outcome)).toEqual([null]);
    rig.acknowledge("n2", 1, lastIndex(rig));
    expect(await results(outcome)).toEqual(["done"]);
  });

  test("fails with UNKNOWN_NODE if the learner is removed before its promotion", async () => {
    const rig = await readyLeader({ size: 1 });
    const added = request(rig, add("n2"));
    rig.sync();
    const removed = request(rig, remove("n2"));
    rig.sync();
    expect(await results(added, removed)).toEqual(["UNKNOWN_NODE", "done"]);
  });
});

describe("removing a member", () => {
  test("completes when the final configuration is committed, not at the joint stage", async () => {
    const rig = await readyLeader();
    const outcome = await checkedRemoval(rig, "n3");
    rig.sync();
    expect(await results(outcome)).toEqual([null]);
    rig.acknowledge("n2", 1, lastIndex(rig));
    rig.sync();
    expect(await results(outcome)).toEqual([null]);
    rig.acknowledge("n2", 1, lastIndex(rig));
    expect(await results(outcome)).toEqual(["done"]);
  });

  test("completes when the leader removes itself and steps down", async () => {
    const rig = await readyLeader();
    const outcome = await checkedRemoval(rig, "n1");
    rig.sync();
    for (const id of ["n2", "n3"]) rig.acknowledge(id, 1, lastIndex(rig));
    rig.sync();
    for (const id of ["n2", "n3"]) rig.acknowledge(id, 1, lastIndex(rig));
    expect(rig.role).toBe("follower");
    expect(await results(outcome)).toEqual(["done"]);
  });
});

describe("a membership change is refused and appends nothing", () => {
  test.each([
    ["on a follower", () => follower(), remove("n3"), "NOT_LEADER"],
    ["when it adds an existing member", () => readyLeader(), add("n2"), "ALREADY_MEMBER"],
    ["when it removes an unknown member", () => readyLeader(), remove("n7"), "UNKNOWN_NODE"],
    ["when it removes the last voter", () => readyLeader({ size: 1 }), remove("n1"), "LAST_VOTER"],
    ["when it has no type", () => readyLeader(), { remove: "n2" } as unknown as MemberChange, "INVALID_OPTION"],
    [
      "when it adds without a member",
      () => readyLeader(),
      { type: "add", id: "n4" } as unknown as MemberChange,
      "INVALID_OPTION",
    ],
    ["when it removes an empty id", () => readyLeader(), remove(""), "INVALID_OPTION"],
    [
      "when it adds an empty incarnation",
      () => readyLeader(),
      { type: "add", member: { id: "n4", incarnation: "" } } as MemberChange,
      "INVALID_OPTION",
    ],
    [
      "when its id is not valid in a subject",
      () => readyLeader(),
      { type: "add", member: { id: "n.4", incarnation: "x" } } as MemberChange,
      "INVALID_OPTION",
    ],
  ])("the caller gets the matching error code %s", async (_, start, change, code) => {
    const rig = await start();
    const before = lastIndex(rig);
    expect(await results(request(rig, change))).toEqual([code]);
    expect(lastIndex(rig)).toBe(before);
    expect(rig.clock.alarms).toBeLessThanOrEqual(1);
  });

  test("the caller gets INVALID_OPTION for a timeout of NaN", async () => {
    const rig = await readyLeader();
    const before = lastIndex(rig);
    expect(await results(request(rig, remove("n3"), Number.NaN))).toEqual(["INVALID_OPTION"]);
    expect(lastIndex(rig)).toBe(before);
  });

  test("the caller gets CHANGE_UNDER_WAY while another change is in progress", async () => {
    const rig = await readyLeader();
    const first = request(rig, remove("n3"));
    const before = lastIndex(rig);
    expect(await results(first, request(rig, remove("n2")))).toEqual([null, "CHANGE_UNDER_WAY"]);
    expect(lastIndex(rig)).toBe(before);
  });

  test("the caller gets CHANGE_UNDER_WAY during a leadership transfer", async () => {
    const rig = await readyLeader();
    rig.driver.transferLeadership("n2").catch(() => undefined);
    expect(await results(request(rig, remove("n3")))).toEqual(["CHANGE_UNDER_WAY"]);
  });

  test("the caller gets NOT_LEADER on a closed node", async () => {
    const rig = await startedNode();
    await rig.driver.close();
    expect(await results(request(rig, remove("n3")))).toEqual(["NOT_LEADER"]);
  });
});

describe("a new leader that has not yet committed in its term", () => {
  test("postpones a membership change until its first commit", async () => {
    const rig = await settledLeader();
    const outcome = request(rig, remove("n3"));
    expect(lastIndex(rig)).toBe(1);
    rig.acknowledge("n2", 1, 1);
    expect(lastIndex(rig)).toBe(2);
    expect(await results(outcome)).toEqual([null]);
  });

  test("fails a postponed membership change with NOT_LEADER when it loses leadership", async () => {
    const rig = await settledLeader();
    const outcome = request(rig, remove("n3"));
    rig.receiveHeartbeat("n2", 2);
    rig.sync();
    expect(await results(outcome)).toEqual(["NOT_LEADER"]);
  });

  test("fails a postponed membership change with TIMED_OUT when it commits nothing within the timeout", async () => {
    const rig = await leader({ size: 5 });
    const outcome = request(rig, remove("n3"), 50);
    for (let round = 1; round <= 6; round++) {
      rig.clock.pass(10);
      for (const voter of ["n2", "n3"]) rig.receive(voter, 1, heartbeatAck(rig.sentOf("heartbeat").length));
    }
    expect(await results(outcome)).toEqual(["TIMED_OUT"]);
  });
});

test("a member's removal that is waiting to start fails with CHANGE_UNDER_WAY when another membership change overtakes it", async () => {
  let lastId = 0;
  const changes = new PendingConfChanges(
    new VirtualClock(),
    () => ++lastId,
    () => undefined,
  );
  const codes: string[] = [];
  for (const id of ["n2", "n3"]) changes.open(remove(id), 1_000, 0).catch(({ code }) => codes.push(`${id} ${code}`));
  changes.answer(1, { type: "refused", refusal: "changingSettings" });
  changes.answer(2, { type: "accepted", index: 3, term: 1 });
  await settled();
  expect(codes).toEqual(["n2 CHANGE_UNDER_WAY"]);
});

describe("a membership change that is appended but not yet committed", () => {
  test("fails with UNCERTAIN when leadership is lost", async () => {
    const rig = await readyLeader();
    const outcome = await checkedRemoval(rig, "n3");
    rig.receiveHeartbeat("n2", 2);
    rig.sync();
    rig.sync();
    expect(await results(outcome)).toEqual(["UNCERTAIN"]);
  });

  test("fails with UNCERTAIN when the node closes or the timeout expires", async () => {
    const closed = await readyLeader();
    const first = await checkedRemoval(closed, "n3");
    await closed.driver.close();
    const late = await readyLeader();
    const second = await checkedRemoval(late, "n3", TIMING.heartbeatMs);
    late.clock.pass(TIMING.heartbeatMs);
    expect(await results(first, second)).toEqual(["UNCERTAIN", "UNCERTAIN"]);
    expect(closed.clock.alarms).toBe(0);
  });
});

describe("a linearizable read through a node that was removed", () => {
  const read = { type: "read", consistency: "linearizable", query: utf8("x") } as const;

  test("is refused at once if the node is a former leader that knows of its removal", async () => {
    const rig = await readyLeader();
    await checkedRemoval(rig, "n1");
    for (let stage = 0; stage < 2; stage++) {
      rig.sync();
      for (const id of ["n2", "n3"]) rig.acknowledge(id, 1, lastIndex(rig));
    }
    rig.receiveHeartbeat("n2", 2);
    rig.sync();
    const requested = rig.request(read);
    rig.clock.settle();
    expect(requested.answers).toMatchObject([{ type: "error", code: "NOT_LEADER", mayHaveExecuted: false }]);
  });

  test("is refused after ten seconds if the node gets a read index but never the entries", async () => {
    const rig = await follower();
    const requested = rig.request(read);
    rig.clock.settle();
    const [question] = rig.sentOf("readIndexRequest");
    rig.receive("n2", 1, { type: "readIndexResponse", requestId: question?.body.requestId ?? 0, index: 7 });
    rig.clock.pass(9_000);
    expect(requested.answers).toEqual([]);
    rig.clock.pass(1_000);
    expect(requested.answers).toMatchObject([{ type: "error", code: "NOT_LEADER", mayHaveExecuted: false }]);
  });

  test("gets no read index from the leader", async () => {
    const rig = await readyLeader();
    rig.receive("n9", 1, { type: "readIndexRequest", requestId: 5 });
    for (const id of ["n2", "n3"]) rig.receive(id, 1, heartbeatAck(rig.sentOf("heartbeat").length));
    expect(rig.sentOf("readIndexResponse")).toEqual([]);
  });
});
