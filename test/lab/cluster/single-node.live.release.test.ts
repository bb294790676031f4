/**
 * Tests the methods with which a test reads one node's log, and writes or reads through that node. Also tests how to
 * make a node need a snapshot.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { type ClusterOptions, startCluster } from "../../../src/lab/cluster/cluster.ts";
import { STEADY, settledLeader, testFolder } from "../../support/live-cluster.ts";

const PATIENT = { timeoutMs: "1m" };

async function started(options: ClusterOptions = {}) {
  const cluster = await startCluster({ size: 3, timing: STEADY, logLevel: "silent", ...options });
  onTestFinished(() => cluster.close());
  await cluster.waitForSync(PATIENT);
  const leader = cluster.node(await settledLeader(cluster));
  const followers = cluster.nodeIds.filter((id) => id !== leader.id).map((id) => cluster.node(id));
  return { cluster, leader, followers };
}

test("node.log() shows the leader's last 16 entries and its commit index, while one follower is paused and one has crashed", async () => {
  const { leader, followers } = await started();
  const [paused, crashed] = followers;
  const revisions = await Promise.all(Array.from({ length: 20 }, (_, at) => leader.put(`key/${at}`, "1")));
  const committed = Math.max(...revisions);
  const { term } = await leader.report();
  await paused.pause();
  await crashed.crash();
  await expect(leader.put("lost", "1")).rejects.toMatchObject({ code: "UNCERTAIN" });

  const { entries, commitIndex, appliedIndex } = await leader.log();
  expect([entries.length, commitIndex, appliedIndex]).toEqual([16, committed, committed]);
  expect(entries.slice(-2)).toEqual([
    { index: committed, term, kind: "put", name: "key/19" },
    { index: committed + 1, term, kind: "put", name: "lost" },
  ]);
  await expect(crashed.log()).rejects.toMatchObject({ code: "NODE_STOPPED" });
  await expect(paused.log()).rejects.toMatchObject({ code: "TIMED_OUT", message: expect.stringContaining("paused") });
});

test("only the leader takes a put, and a follower answers a get", async () => {
  const { leader, followers } = await started();
  const revision = await leader.put("颜色", "red");
  await expect(followers[0].put("颜色", "green")).rejects.toMatchObject({
    code: "NOT_LEADER",
    values: { node: followers[0].id, leader: leader.id },
  });
  const entry = await followers[0].get("颜色");
  expect([entry?.string(), entry?.revision]).toEqual(["red", revision]);
  expect(await leader.get("absent")).toBeNull();
});

test("a call to a paused node waits until it resumes, and a waiting put fails with UNCERTAIN if the node crashes", async () => {
  const { leader, followers } = await started();
  const [paused, crashed] = followers;
  await leader.put("a", "1");
  await paused.get("a");
  await paused.pause();
  const read = paused.get("a", "stale");
  await paused.resume();
  expect((await read)?.string()).toBe("1");

  await crashed.pause();
  const uncertain = expect(crashed.put("a", "2")).rejects.toMatchObject({ code: "UNCERTAIN" });
  await crashed.crash();
  await uncertain;
  await expect(crashed.put("a", "2")).rejects.toMatchObject({ code: "NODE_STOPPED" });
  await expect(crashed.get("a")).rejects.toMatchObject({ code: "NODE_STOPPED" });
});

test("an isolated follower refuses a linearizable get, and answers a stale one with its old value", async () => {
  const { leader, followers } = await started();
  await leader.put("a", "old");
  await followers[0].get("a");
  await followers[0].isolate();
  await leader.put("a", "new");
  await expect(followers[0].get("a")).rejects.toMatchObject({ code: "NOT_LEADER" });
  expect((await followers[0].get("a", "stale"))?.string()).toBe("old");
});

test("node.put() and node.get() use the key-value store, and not the application's state machine", async () => {
  const stateMachine = join(await testFolder(), "machine.mjs");
  const source = `const fail = () => { throw new Error("not for me"); };
    export const createStateMachine = () => ({ apply: fail, query: fail, snapshot: () => [], restore() {} });`;
  await writeFile(stateMachine, source);
  const { leader } = await started({ size: 1, stateMachine });
  await leader.put("a", "1");
  expect((await leader.get("a"))?.string()).toBe("1");
});

test.each([
  { options: { keepEntries: 0 }, installs: true },
  { options: {}, installs: false },
])(
  "a paused and a crashed follower catch up by snapshot only if the log was compacted (options: $options, snapshot: $installs)",
  async ({ options, installs }) => {
    const { cluster, leader, followers } = await started({ size: 5, snapshotEvery: 100, ...options });
    const [paused, crashed] = followers;
    // Without the isolation, the entries would wait in the paused node's socket.
    await paused.isolate();
    await paused.pause();
    await crashed.crash();
    await Promise.all(Array.from({ length: 300 }, (_, at) => leader.put("count", String(at))));
    await expect.poll(async () => (await leader.report()).snapshotIndex).toBeGreaterThan(99);
    await cluster.heal();
    await cluster.waitForSync(PATIENT);
    for (const node of [paused, crashed]) {
      expect(cluster.timeline().includes(`${node.id} installed the leader's snapshot up to index`)).toBe(installs);
      expect((await node.get("count", "stale"))?.string()).toBe("299");
    }
  },
);

test("the elections of a candidate that receives no votes share one line of the timeline", async () => {
  const { cluster, leader, followers } = await started({ timing: {} });
  const { id } = followers[0];
  await cluster.link(null, id).block("RequestVoteAnswer");
  await leader.transferLeadership(id).catch(() => undefined);
  await expect.poll(() => cluster.timeline()).toMatch(new RegExp(`\\d elections failed: .*${id}`));
  await cluster.heal();
  await cluster.waitForSync(PATIENT);
  const sinceFault = cluster.timeline().split("fault: block")[1];
  expect(sinceFault.match(/elections? failed/g)).toHaveLength(1);
});
