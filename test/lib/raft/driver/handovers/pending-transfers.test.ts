import { describe, expect, test } from "vitest";
import type { Answer, Refusal } from "../../../../../src/lib/raft/core/effect.ts";
import { PendingTransfers } from "../../../../../src/lib/raft/driver/handovers/pending-transfers.ts";
import { follower, heartbeat, heartbeatAck, leader, readyLeader, startedNode, TIMING } from "../rig.ts";

const TIMEOUT_MS = TIMING.electionTimeoutMinMs;

const refused = (refusal: Refusal): Answer => ({ type: "refused", refusal });

const open = (to: string | null = "n2") => {
  const state = { role: { name: "leader", transfer: null } };
  let lastRequestId = 0;
  const transfers = new PendingTransfers(state as never, () => ++lastRequestId);
  /** Starts a transfer as the core does. */
  const start = (requestId: number, startedMs = 0) => {
    state.role.transfer = { to, startedMs, deadlineMs: startedMs + TIMEOUT_MS };
    transfers.answer(requestId, { type: "started" });
  };
  return { state, transfers, start, ...transfers.open(to) };
};

const isPending = async (done: Promise<void>) => (await Promise.race([done, "pending"])) === "pending";

describe("a pending leadership transfer", () => {
  test("resolves when leadership is lost after the transfer has started", async () => {
    const { transfers, start, requestId, done } = open();
    start(requestId);
    transfers.leadershipLost();
    await expect(done).resolves.toBeUndefined();
  });

  test("resolves at once when the target is already the leader", async () => {
    const { transfers, requestId, done } = open();
    transfers.answer(requestId, { type: "done" });
    await expect(done).resolves.toBeUndefined();
  });

  test.each([
    ["notLeader", "NOT_LEADER"],
    ["unknownMember", "UNKNOWN_NODE"],
    ["notAVoter", "NOT_A_VOTER"],
    ["nobodyToTakeOver", "TIMED_OUT"],
  ] as const)("that the Raft core refuses with %s rejects with %s", async (refusal, code) => {
    const { transfers, requestId, done } = open("n7");
    transfers.answer(requestId, refused(refusal));
    await expect(done).rejects.toMatchObject({ code });
  });

  test("to an unknown node rejects with that node's id", async () => {
    const { transfers, requestId, done } = open("n7");
    transfers.answer(requestId, refused("unknownMember"));
    await expect(done).rejects.toMatchObject({ values: { node: "n7" } });
  });

  test("rejects with TIMED_OUT and names the successor when the core abandons it, and not before", async () => {
    const { state, transfers, start, requestId, done } = open("n2");
    start(requestId);
    transfers.poll(10 * TIMEOUT_MS);
    expect(await isPending(done)).toBe(true);
    state.role.transfer = null;
    transfers.poll(10 * TIMEOUT_MS);
    await expect(done).rejects.toMatchObject({
      code: "TIMED_OUT",
      message: expect.stringContaining("n2 did not take over leadership"),
      values: { node: "n2", timeoutMs: TIMEOUT_MS },
    });
  });

  test("that a later transfer has replaced rejects at its own deadline", async () => {
    const { transfers, start, requestId, done } = open();
    start(requestId);
    const later = transfers.open("n2");
    start(later.requestId, 10);
    transfers.poll(TIMEOUT_MS - 1);
    expect(await isPending(done)).toBe(true);
    transfers.poll(TIMEOUT_MS);
    await expect(done).rejects.toMatchObject({ code: "TIMED_OUT" });
    expect(await isPending(later.done)).toBe(true);
  });

  test("waits until the loss of leadership is announced, but no longer than until its deadline", async () => {
    const { state, transfers, start, requestId, done } = open();
    start(requestId);
    state.role = { name: "follower", transfer: null };
    transfers.poll(TIMEOUT_MS - 1);
    expect(await isPending(done)).toBe(true);
    transfers.poll(TIMEOUT_MS);
    await expect(done).resolves.toBeUndefined();
  });

  test("settles once and ignores later answers", async () => {
    const { transfers, requestId, done } = open();
    transfers.answer(requestId, refused("notLeader"));
    transfers.answer(requestId, { type: "done" });
    transfers.leadershipLost();
    await expect(done).rejects.toMatchObject({ code: "NOT_LEADER" });
  });

  test("rejects with NOT_LEADER if the node loses leadership before the transfer has started", async () => {
    const { transfers, requestId, done } = open();
    transfers.leadershipLost();
    transfers.answer(requestId, refused("notLeader"));
    await expect(done).rejects.toMatchObject({ code: "NOT_LEADER" });
  });

  test("resolves when the node closes if the transfer has started, and rejects with NOT_LEADER otherwise", async () => {
    const { transfers, start, requestId, done } = open();
    const unanswered = transfers.open("n3").done;
    start(requestId);
    transfers.close();
    await expect(done).resolves.toBeUndefined();
    await expect(unanswered).rejects.toMatchObject({ code: "NOT_LEADER" });
  });
});

describe("transferLeadership", () => {
  test("resolves when the leader steps down for the successor", async () => {
    const rig = await readyLeader();
    const done = rig.driver.transferLeadership("n2");
    rig.clock.settle();
    expect(rig.sent.at(-1)).toMatchObject({ to: "n2", body: { type: "timeoutNow" } });
    rig.receive("n2", 2, { type: "voteRequest", last: { index: 1, term: 1 }, transfer: true });
    rig.sync();
    await expect(done).resolves.toBeUndefined();
  });

  test("rejects on a follower, even if the follower learns of a leader in the same event-loop turn", async () => {
    const rig = await startedNode();
    rig.arrive("n2", 1, heartbeat(1));
    const done = rig.driver.transferLeadership(null);
    rig.clock.settle();
    await expect(done).rejects.toMatchObject({ code: "NOT_LEADER" });
  });

  test("times out if the successor stays silent, and the node stays leader", async () => {
    const rig = await leader({ size: 5 });
    const done = rig.driver.transferLeadership("n4");
    done.catch(() => undefined);
    for (let round = 1; round <= 12; round++) {
      rig.clock.pass(10);
      for (const voter of ["n2", "n3"]) rig.receive(voter, 1, heartbeatAck(rig.sentOf("heartbeat").length));
    }
    await expect(done).rejects.toMatchObject({ code: "TIMED_OUT" });
    expect(rig.role).toBe("leader");
  });

  test("resolves if the leader closes during the transfer", async () => {
    const rig = await leader();
    const done = rig.driver.transferLeadership("n2");
    rig.clock.settle();
    await rig.driver.close();
    await expect(done).resolves.toBeUndefined();
    expect(rig.clock.alarms).toBe(0);
  });

  test("rejects with NOT_LEADER if the node closes before the core has seen the request", async () => {
    const rig = await follower();
    const done = rig.driver.transferLeadership("n2");
    const refused = expect(done).rejects.toMatchObject({ code: "NOT_LEADER" });
    await rig.driver.close();
    await refused;
  });

  test("rejects on a closed node", async () => {
    const rig = await leader();
    await rig.driver.close();
    await expect(rig.driver.transferLeadership(null)).rejects.toMatchObject({ code: "NOT_LEADER" });
  });
});
