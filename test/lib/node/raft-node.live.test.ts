/** The effect of each public call of `RaftNode`, in both thread modes. The tests of one mode share a cluster. */
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import {
  connectMembers,
  type Lead,
  type RaftNode,
  type RaftNodeOptions,
  startNode,
  verify,
} from "../../../src/index.ts";
import { type Broker, startBroker } from "../../../src/lab/broker/server.ts";
import { leaseHolder } from "../../e2e/own-cluster.ts";
import { eventually } from "../../support/eventually.ts";
import { CALM } from "../../support/live-cluster.ts";

const COUNTER = new URL("../../../examples/counter-machine.js", import.meta.url);
const EMPTY = new Uint8Array();

const textOf = ({ result }: { result: Uint8Array }): string => Buffer.from(result).toString();

describe.each(["same", "worker"] as const)("a node with thread: %s", (thread) => {
  let broker: Broker;
  let folder: string;
  const started: RaftNode[] = [];
  let leader: RaftNode;
  let follower: RaftNode;
  let other: RaftNode;

  async function start(id: string, options: Partial<RaftNodeOptions> = {}): Promise<RaftNode> {
    const node = await startNode({
      cluster: { name: "zy", size: 3 },
      nats: { servers: broker.url },
      dataDir: join(folder, id),
      thread,
      timing: CALM,
      stateMachine: COUNTER,
      record: true,
      logLevel: "silent",
      ...options,
    });
    started.push(node);
    return node;
  }

  const running = (): RaftNode[] => started.filter(({ state }) => state !== "stopped");
  const votersOf = async (node: RaftNode): Promise<string[]> => (await node.report()).voters.map(({ id }) => id).sort();

  /** Starts work that writes once more after its signal has aborted. `ended` says whether it kept the lease. */
  const startWork = (node: RaftNode): Promise<{ ended: Promise<boolean> }> =>
    new Promise((resolve) => {
      const ended: Promise<boolean> = node.lead(async ({ signal, lost }) => {
        resolve({ ended });
        await once(signal, "abort");
        await node.propose(Buffer.from("0"));
        return node.isLeader() && !lost.aborted;
      });
    });

  beforeAll(async () => {
    broker = await startBroker();
    folder = await mkdtemp(join(tmpdir(), "graft-test-"));
    await Promise.all(["n1", "n2", "n3"].map((id) => start(id)));
  });

  beforeEach(async () => {
    leader = await leaseHolder(running());
    [follower, other] = running().filter((node) => node !== leader);
  });

  afterAll(async () => {
    await Promise.all(started.map((node) => node.close()));
    await broker.close();
    await rm(folder, { recursive: true });
  });

  test("has the same state, leader and term as its report, and only the leader holds the lease", async () => {
    for (const node of running()) {
      const { id, state: role, term } = node;
      expect(role).toBe(node === leader ? "leader" : "follower");
      expect(await node.report()).toMatchObject({ id, role, term, leader: leader.id, clusterName: "zy" });
    }
    expect(running().filter((node) => node.isLeader())).toEqual([leader]);
  });

  test("executes proposed commands in order, and another node reads their result", async () => {
    const before = Number(textOf(await other.read(EMPTY)));
    const outcomes = await Promise.all(["5", "20"].map((command) => follower.propose(Buffer.from(command))));
    expect(outcomes.map(textOf)).toEqual([`${before + 5}`, `${before + 25}`]);
    expect(textOf(await other.read(EMPTY))).toBe(`${before + 25}`);
    await expect.poll(async () => textOf(await other.read(EMPTY, "stale"))).toBe(`${before + 25}`);
  });

  test("has a coordination client that is named after the node", async () => {
    await follower.client.kv.put("color", "red");
    expect((await other.client.kv.get("color"))?.string()).toBe("red");
    const locks = await follower.client.locks.request("job", () => other.client.locks.query());
    expect(locks).toMatchObject([{ name: "job", holders: [{ client: follower.id }] }]);
  });

  test("has the same state hash as the other nodes, which changes with a command", async () => {
    const before = await leader.stateHash();
    await leader.propose(Buffer.from("1"));
    expect((await leader.stateHash()).hash).not.toBe(before.hash);
    await expect.poll(async () => (await follower.stateHash()).hash === (await leader.stateHash()).hash).toBe(true);
  });

  test("reports its own health and metrics", async () => {
    await expect.poll(() => follower.health()).toEqual({ live: true, ready: true, reason: null, error: null });
    expect(await follower.metrics()).toContain("\ngraft_is_leader 0\n");
    expect(await leader.metrics()).toContain("\ngraft_is_leader 1\n");
  });

  test("writes a recording to the given file, or else into its data folder", async () => {
    const file = join(folder, "given.recording");
    expect([await leader.dumpRecording(file), existsSync(file)]).toEqual([file, true]);
    const chosen = await leader.dumpRecording();
    expect([dirname(chosen), existsSync(chosen)]).toEqual([join(folder, leader.id), true]);
  });

  test("settles lead() as its work does, and stops waiting for the lease when the signal aborts", async () => {
    expect(await leader.lead(({ fencingToken }) => fencingToken)).toBe(leader.term);
    await expect(leader.lead(() => Promise.reject(new Error("failed")))).rejects.toThrow("failed");
    await expect(follower.lead(() => 1, { signal: AbortSignal.timeout(10) })).rejects.toMatchObject({
      name: "TimeoutError",
      message: expect.stringContaining(`its role is follower, and the leader is ${leader.id}`),
    });
  });

  test("repeats the work of run() until the signal aborts", async () => {
    const ending = new AbortController();
    const leads: Lead[] = [];
    await leader.run((lead) => leads.push(lead) === 3 && ending.abort(), { signal: ending.signal });
    expect([leads.length, leads[2].signal.aborted, leader.isLeader()]).toEqual([3, true, true]);
  });

  test("drains its work, and then transfers leadership to the named node", async () => {
    // Both followers are tried, because a transfer without a name would choose one of them.
    for (const successor of [follower, leader, other]) {
      const old = await leaseHolder(running());
      const { ended } = await startWork(old);
      await old.transferLeadership(successor.id);
      expect([old.isLeader(), await ended]).toEqual([false, true]);
      expect((await leaseHolder(running())).id).toBe(successor.id);
    }
    await expect(follower.transferLeadership()).rejects.toMatchObject({ code: "NOT_LEADER" });
  });

  test("emits a leader change to the listeners that were not removed, and explains it", async () => {
    const events: unknown[] = [];
    const listener = (event: unknown): void => void events.push(event);
    const removed = (): void => void events.push("removed");
    for (const type of ["stateChange", "leaderChange", "why"] as const) {
      follower.on(type, listener).on(type, removed).off(type, removed);
      const node = follower;
      onTestFinished(() => void node.off(type, listener));
    }
    await leader.transferLeadership(follower.id);
    await leaseHolder(running());
    const { id, term } = follower;
    await expect
      .poll(() => follower.why())
      .toMatchObject({ term, leader: id, previous: leader.id, cause: "transferByRequest" });
    expect(events).toContainEqual(expect.objectContaining({ from: "candidate", to: "leader", term }));
    expect(events).toContainEqual(expect.objectContaining({ leader: id, term }));
    expect(events).toContainEqual({ why: follower.why(), refined: expect.any(Boolean) });
    expect(events).not.toContain("removed");
    const terms = follower.whys.map((why) => why.term);
    expect(terms.length).toBeGreaterThan(1);
    expect(terms).toEqual([...new Set(terms)].sort((a, b) => b - a));
  });

  test("gives up adding a node that does not run after timeoutMs", async () => {
    const member = { id: "absent", incarnation: "ab".repeat(16) };
    await expect(leader.changeMembers({ type: "add", member }, 50)).rejects.toMatchObject({
      code: expect.stringMatching(/^(TIMED_OUT|UNCERTAIN)$/),
    });
    // After UNCERTAIN the node stays a learner, which the following tests do not expect.
    await eventually(async () => {
      if ((await leader.report()).learners.length > 0) await leader.changeMembers({ type: "remove", id: member.id });
    });
  });

  test("is a voter once its start with join has resolved, and stops when changeMembers removes it", async () => {
    const joiner = await start("n4", { join: true });
    expect(await votersOf(joiner)).toEqual(["n1", "n2", "n3", "n4"]);
    const failed = new Promise((resolve) => joiner.on("error", resolve));
    const stopped = new Promise((resolve) => joiner.on("stopped", resolve));
    await expect.poll(() => leader.changeMembers({ type: "remove", id: "n4" })).toBeUndefined();
    expect(await votersOf(leader)).toEqual(["n1", "n2", "n3"]);
    expect([await failed, await stopped]).toMatchObject([
      { code: "NODE_REMOVED" },
      { error: { code: "NODE_REMOVED" } },
    ]);
    expect(await joiner.health()).toEqual({ live: false, ready: false, reason: "stopped", error: "NODE_REMOVED" });
  });

  test("stops when a client of connectMembers removes it", async () => {
    const joiner = await start("n5", { join: true });
    const failed = new Promise((resolve) => joiner.on("error", resolve));
    const { client, close } = await connectMembers({ cluster: "zy", servers: broker.url, name: "admin" });
    onTestFinished(close);
    await expect.poll(() => client.remove("n5")).toBeUndefined();
    expect(await votersOf(leader)).toEqual(["n1", "n2", "n3"]);
    expect(await failed).toMatchObject({ code: "NODE_REMOVED" });
  });

  test("has drained its work, handed over and released its folder when close() resolves", async () => {
    const { ended } = await startWork(leader);
    const stops: unknown[] = [];
    leader.on("stopped", (event) => stops.push(event));
    const { term } = leader;
    await leader.close();
    expect([leader.state, stops, await ended]).toEqual(["stopped", [{ error: null }], true]);
    expect(await verify(join(folder, leader.id))).toMatchObject({ type: "folder", node: leader.id });
    for (const call of [() => leader.propose(EMPTY), () => leader.report(), () => leader.lead(() => 1)])
      await expect(call()).rejects.toMatchObject({ code: "NODE_STOPPED" });
    await expect.poll(() => follower.why()).toMatchObject({ term: term + 1, previous: leader.id, cause: "shutdown" });

    const sum = textOf(await follower.read(EMPTY));
    const back = await start(leader.id, { cluster: { name: "zy" } });
    expect(await votersOf(back)).toEqual(["n1", "n2", "n3"]);
    expect(textOf(await back.read(EMPTY))).toBe(sum);
  });

  test("is no longer a member when close({ leave: true }) resolves", async () => {
    await follower.close({ leave: true });
    expect([follower.state, await votersOf(leader)]).toEqual(["stopped", [leader.id, other.id].sort()]);
  });

  test("without a majority still answers a stale read, and gives up leaving after timeoutMs", async () => {
    const sum = textOf(await leader.read(EMPTY));
    // The client needs a majority to end its lease, and the node's close would wait for that.
    await leader.client.close();
    await follower.close();
    expect(textOf(await leader.read(EMPTY, "stale"))).toBe(sum);
    await expect(leader.close({ leave: true, timeoutMs: 50 })).rejects.toMatchObject({
      code: expect.stringMatching(/^(TOO_FEW_VOTERS|NO_LEADER|UNCERTAIN)$/),
    });
    expect(leader.state).toBe("stopped");
  });
});
