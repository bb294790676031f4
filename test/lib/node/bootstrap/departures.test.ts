/** Tests a follower's request to leave the cluster and the leader's answer, with the real codec and in virtual time. */
import { expect, test, vi } from "vitest";
import { GraftError } from "../../../../src/lib/errors.ts";
import { Departures } from "../../../../src/lib/node/bootstrap/departures.ts";
import type { DepartureHost } from "../../../../src/lib/raft/ports/departure-host.ts";
import { createFormationCodec } from "../../../../src/lib/wire/formation-codec.ts";
import type { FormedBody } from "../../../../src/lib/wire/formation-types.ts";
import { noKeys } from "../../../../src/lib/wire/signature.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";
import { member, readyLeader } from "../../raft/driver/rig.ts";

const codec = createFormationCodec("c", noKeys);

/**
 * n2 asks n1, the leader, to remove it, and n3 listens. `cluster.leader` is the leader that all nodes know, and
 * `cluster.deliver` passes a message to one node.
 */
function leave(removeMember: DepartureHost["removeMember"], { isSupervised = false, timeoutMs = 1_000 } = {}) {
  const clock = new VirtualClock();
  const cluster = { leader: "n1", deliver: (_to: string, receive: () => void, _body: FormedBody) => receive() };
  const host: DepartureHost = { leader: () => cluster.leader, removeMember, afterBatch: (action) => action() };
  const ids = ["n1", "n2", "n3"];
  let attempts = 0;
  const nodes: Departures[] = ids.map((id) => {
    const isClosed = isSupervised && id === "n1";
    const announce = (extra: Partial<FormedBody>): void => {
      const sent = { type: "formed", clusterId: "c", members: [], learners: [], isClosed, changeIndex: 0, ...extra };
      const { message } = codec.decode(codec.encode({ from: member(id), size: 0, leaseMs: 0, body: sent }));
      for (const [at, node] of nodes.entries())
        if (ids[at] !== id) cluster.deliver(ids[at], () => node.receive(message, message.body), message.body);
    };
    return new Departures({
      self: member(id),
      clusterName: "c",
      isSupervised: isClosed,
      clock,
      makeId: () => `attempt-${++attempts}`,
      host: () => host,
      announce,
    });
  });
  const left = nodes[1].leave(timeoutMs);
  left.catch(() => undefined);
  return { clock, cluster, nodes, left };
}

async function pass(clock: VirtualClock, forMs: number): Promise<void> {
  for (let ms = 0; ms < forMs; ms += 100) {
    await new Promise(setImmediate);
    clock.pass(100);
  }
}

/** Holds back the messages for n2, and returns the function that delivers them. */
function delayFollower(cluster): () => void {
  const delayed = [];
  cluster.deliver = (to, receive) => (to === "n2" ? delayed.push(receive) : receive());
  return () => delayed.splice(0).forEach((receive) => void receive());
}

const tooFewVoters = () => Promise.reject(new GraftError("TOO_FEW_VOTERS", "needed"));

test("when the leader refuses a request to leave, the follower's leave() rejects with the leader's error", async () => {
  const { left } = leave(tooFewVoters);
  await expect(left).rejects.toMatchObject({ code: "TOO_FEW_VOTERS", values: { node: "n2" } });
});

test("the leader of a cluster that a supervisor runs refuses a request to leave with CLUSTER_SUPERVISED", async () => {
  const { left } = leave(() => expect.unreachable(), { isSupervised: true });
  await expect(left).rejects.toMatchObject({ code: "CLUSTER_SUPERVISED" });
});

test("a follower repeats its request to leave while another membership change is under way, and gets UNCERTAIN at its timeout", async () => {
  let requests = 0;
  const { left, clock } = leave(async () => {
    requests += 1;
    throw new GraftError("CHANGE_UNDER_WAY", "later");
  });
  for (let ms = 0; ms < 1_000; ms += 100) {
    await Promise.resolve();
    clock.pass(100);
  }
  await expect(left).rejects.toMatchObject({ code: "UNCERTAIN" });
  expect([requests, clock.alarms]).toEqual([10, 0]);
});

test("repeated requests to leave start no second removal while the first is pending", async () => {
  let requests = 0;
  const { left, clock } = leave(() => new Promise(() => (requests += 1)));
  clock.pass(1_000);
  await expect(left).rejects.toMatchObject({ code: "UNCERTAIN" });
  expect(requests).toBe(1);
});

test.each([500, 60_000])(
  "the leader tries to remove a leaving follower for as long as the follower waits, here %i ms",
  (timeoutMs) => {
    const removeMember = vi.fn(() => new Promise(() => undefined));
    leave(removeMember, { timeoutMs });
    expect(removeMember.mock.calls).toEqual([[member("n2"), timeoutMs, expect.any(Function)]]);
  },
);

test("a follower whose request to leave was refused stays a member, even if it repeats the request before the refusal reaches it", async () => {
  const removeMember = vi.fn().mockImplementationOnce(tooFewVoters).mockResolvedValue(undefined);
  const { clock, cluster, left } = leave(removeMember, { timeoutMs: 20_000 });
  const deliver = delayFollower(cluster);
  await pass(clock, 3_000);
  deliver();
  await expect(left).rejects.toMatchObject({ code: "TOO_FEW_VOTERS" });
  expect(removeMember).toHaveBeenCalledTimes(1);
});

test("a new leader ignores a request to leave that is meant for its predecessor", () => {
  const removeMember = vi.fn(() => new Promise(() => undefined));
  const { cluster, nodes } = leave(removeMember);
  cluster.leader = "n3";
  const request = { isLeaving: true, leaveAttempt: "attempt-1", leaveLeader: "n1", leaveTimeoutMs: 1_000 };
  nodes[2].receive({ from: member("n2") }, request);
  expect(removeMember).toHaveBeenCalledTimes(1);
});

test("a leaving follower ignores the refusal of a deposed leader while the new leader handles its request", async () => {
  const checks = [];
  const { clock, cluster, nodes, left } = leave(() => new Promise((_, reject) => checks.push(reject)));
  cluster.leader = "n3";
  await pass(clock, 200);
  expect(checks).toHaveLength(2);
  checks[0](new GraftError("TOO_FEW_VOTERS", "needed"));
  await pass(clock, 200);
  expect(nodes[1].confirm()).toBe(true);
  await left;
});

test("when a follower tries to leave a second time, a late refusal of its first attempt does not make the second fail", async () => {
  const removeMember = vi
    .fn()
    .mockImplementationOnce(tooFewVoters)
    .mockReturnValue(new Promise(() => undefined));
  const { clock, cluster, nodes, left } = leave(removeMember);
  const deliver = delayFollower(cluster);
  await pass(clock, 1_500);
  await expect(left).rejects.toMatchObject({ code: "UNCERTAIN" });
  const again = nodes[1].leave(1_000);
  deliver();
  expect([removeMember.mock.calls.length, nodes[1].confirm()]).toEqual([2, true]);
  await again;
});

test("a request to leave lapses 20 s after the follower has stopped repeating it, however long its timeout is", async () => {
  const removeMember = vi.fn(() => new Promise(() => undefined));
  const { clock, nodes } = leave(removeMember, { timeoutMs: 600_000 });
  const [[, , isWanted]] = removeMember.mock.calls;
  clock.pass(30_000);
  expect(isWanted()).toBe(true);
  nodes[1].close();
  clock.pass(20_000);
  expect(isWanted()).toBe(false);
});

test("a request to leave from an earlier incarnation of a node does not remove the current member with the same id", async () => {
  const { driver } = await readyLeader();
  const removed = driver.departureHost.removeMember({ id: "n2", incarnation: "lost" }, 1_000);
  await expect(removed).rejects.toMatchObject({ code: "UNKNOWN_NODE" });
});
