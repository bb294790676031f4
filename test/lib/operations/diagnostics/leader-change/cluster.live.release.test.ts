/**
 * Injects faults into the leader of a real cluster. The record of each leader change (`why`) must name the fault, using
 * only what the nodes have measured.
 */
import { expect, test } from "vitest";
import type { ClusterEvent } from "../../../../../src/lab/cluster/events.ts";
import { PAST_STEADY_TIMEOUT_MS, settledLeader } from "../../../../support/live-cluster.ts";
import { leaderOf, Sabotage } from "./saboteur.ts";

test("the first election has the cause firstElection, and blames no node", async () => {
  const sabotage = new Sabotage();
  const { node: leader, term } = await sabotage.event((event) => event.type === "leaderChange");
  expect(await sabotage.why(0)).toMatchObject({ cause: "firstElection", leader, term, previous: null, blamed: [] });
});

test.each([
  [`pause ${PAST_STEADY_TIMEOUT_MS}`, "paused", PAST_STEADY_TIMEOUT_MS - 200],
  [`block ${PAST_STEADY_TIMEOUT_MS}`, "eventLoopBlocked", PAST_STEADY_TIMEOUT_MS - 200],
  ["disconnect", "disconnected", null],
  ["throw", "crash", null],
])('a leader that suffers the fault "%s" loses leadership with the cause %s', async (harm, cause, leastMs) => {
  const sabotage = new Sabotage();
  const cluster = await sabotage.cluster;
  const { leader, term } = await sabotage.harmLeader(harm);
  const why = await sabotage.why(term);
  expect(why, JSON.stringify(why)).toMatchObject({ cause, blamed: [leader], previous: leader, final: true });
  if (leastMs !== null) expect(why.forMs).toBeGreaterThan(leastMs);
  expect(cluster.whys.some((one) => one.term === why.term && one.cause === cause)).toBe(true);
});

test("a crash, a leadership transfer, a shutdown and a removal of the leader are each recorded with their own cause", async () => {
  const sabotage = new Sabotage({ size: 5 });
  const cluster = await sabotage.cluster;
  await settledLeader(cluster);
  const first = await leaderOf(cluster);
  await cluster.node(first.leader).crash();
  expect(await sabotage.why(first.term)).toMatchObject({ cause: "crash", blamed: [first.leader] });

  const second = await leaderOf(cluster);
  await cluster.node(second.leader).transferLeadership();
  expect(await sabotage.why(second.term)).toMatchObject({ cause: "transferByRequest", blamed: [second.leader] });

  const third = await leaderOf(cluster);
  await cluster.node(third.leader).close();
  expect(await sabotage.why(third.term)).toMatchObject({ cause: "shutdown", blamed: [third.leader] });
  await cluster.node(third.leader).restart();

  const fourth = await leaderOf(cluster);
  // With one node down, the removal is refused until the leader has heard from the restarted node.
  await expect.poll(() => cluster.remove(fourth.leader).then(() => "removed")).toBe("removed");
  expect(await sabotage.why(fourth.term)).toMatchObject({ cause: "removed", blamed: [fourth.leader] });
});

test("a healthy leader is not blamed when the majority crashes", async () => {
  const sabotage = new Sabotage();
  const cluster = await sabotage.cluster;
  await settledLeader(cluster);
  const { leader, term } = await leaderOf(cluster);
  const others = cluster.nodeIds.filter((id) => id !== leader).sort();
  await Promise.all(others.map((id) => cluster.node(id).crash()));
  await sabotage.event(
    (event): event is Extract<ClusterEvent, { type: "stateChange" }> =>
      event.type === "stateChange" && event.node === leader && event.cause === "lostQuorum",
  );
  await Promise.all(others.map((id) => cluster.node(id).restart()));
  expect(await sabotage.why(term)).toMatchObject({ cause: "crash", blamed: others, previous: leader });
});

test("a transfer of leadership to a node of higher priority is recorded with the cause priority", async () => {
  const sabotage = new Sabotage({ priorities: { n3: 1 } });
  const cluster = await sabotage.cluster;
  await settledLeader(cluster);
  const { leader, term } = await leaderOf(cluster);
  if (leader === "n3") await cluster.node("n3").transferLeadership("n1");
  const from = leader === "n3" ? term + 1 : term;
  expect(await sabotage.why(from)).toMatchObject({ cause: "priority", leader: "n3" });
});

test("a leader that is busy with one client's read for a whole election timeout loses leadership with the cause overloaded", async () => {
  const sabotage = new Sabotage();
  await settledLeader(await sabotage.cluster);
  const { leader, term } = await leaderOf(await sabotage.cluster);
  await sabotage.read(`${leader} overload ${PAST_STEADY_TIMEOUT_MS}`);
  const why = await sabotage.why(term);
  expect(why, JSON.stringify(why)).toMatchObject({ cause: "overloaded", blamed: [leader] });
});
