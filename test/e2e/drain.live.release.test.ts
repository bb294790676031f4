/**
 * Before a node gives up leadership on purpose, it waits for the application's `lead()` callback to return. Tested on
 * real nodes, in both thread modes and under `startCluster`.
 */
import { once } from "node:events";
import { describe, expect, onTestFinished, test } from "vitest";
import { type Cluster, startCluster } from "../../src/lab/cluster/cluster.ts";
import { connectKv, connectMembers } from "../../src/lib/client/session/connect.ts";
import type { Lead } from "../../src/lib/node/lease-guard.ts";
import type { RaftNode } from "../../src/lib/node/raft-node.ts";
import { STEADY, settledLeader } from "../support/live-cluster.ts";
import { ownCluster } from "./own-cluster.ts";

/** A `drainMs` far above the test timeout, so that a test fails if the node waits for the whole time. */
const FOR_EVER_MS = 600_000;

/**
 * Starts a `lead()` callback that writes once more after its signal is aborted. `ended` resolves to whether the node
 * still held the lease after that write.
 */
async function startWork(node: Pick<RaftNode, "lead" | "isLeader">, servers: string | readonly string[]) {
  const { client, close } = await connectKv({ cluster: "zy", servers, name: "work" });
  onTestFinished(close);
  return new Promise<{ readonly ended: Promise<boolean> }>((started) => {
    const ended: Promise<boolean> = node.lead(async ({ signal, lost }) => {
      started({ ended });
      await once(signal, "abort");
      if (lost.aborted) return false;
      await client.put("last", Buffer.from("word"));
      return node.isLeader() && !lost.aborted;
    });
  });
}

describe.each(["same", "worker"] as const)("thread: %s", (thread) => {
  test("close() keeps the leader's lease until the lead() callback has returned", async () => {
    const { leader, url } = await ownCluster(2, { thread });
    const { ended } = await startWork(leader, url);
    await leader.close();
    expect([await ended, leader.isLeader()]).toEqual([true, false]);
  });

  test("a lead() callback can transfer leadership and close its node without a deadlock", async () => {
    const { leader } = await ownCluster(2, { thread, drainMs: FOR_EVER_MS });
    const wasLost = await leader.lead(async ({ lost }) => {
      await leader.transferLeadership();
      const { aborted } = lost;
      await leader.close();
      return aborted;
    });
    await leader.close();
    expect([wasLost, leader.state]).toEqual([true, "stopped"]);
  });

  test.each(["awaits close()", "triggers a listener that calls close()"])(
    "a lead() callback that %s keeps the lease and its lock until it returns",
    async (how) => {
      const { leader } = await ownCluster(1, { thread, drainMs: FOR_EVER_MS });
      const shutdown = new AbortController();
      shutdown.signal.addEventListener("abort", () => leader.close());
      const state = await leader.lead(() =>
        leader.client.locks.request("job", async ({ kv }) => {
          if (how === "awaits close()") await leader.close();
          else shutdown.abort();
          for (const step of ["1", "2", "3"]) await kv.put("step", step);
          return leader.state;
        }),
      );
      await leader.close();
      expect([state, leader.state]).toEqual(["leader", "stopped"]);
    },
  );
});

test("node.close() does not deadlock if the run() callback that it waits for also awaits node.close()", async () => {
  const { leader } = await ownCluster(1, { thread: "same", drainMs: FOR_EVER_MS });
  let started = (): void => undefined;
  const running = leader.run(async ({ signal }) => {
    started();
    await once(signal, "abort");
    await leader.close();
  });
  await new Promise<void>((resolve) => (started = resolve));
  await Promise.all([leader.close(), running]);
});

test("a leadership transfer succeeds even if waiting for the old leader's lead() callback takes longer than the client's call timeout", async () => {
  const { leader, url } = await ownCluster(2, { thread: "same", drainMs: 1_500 });
  const { client, close } = await connectMembers({ cluster: "zy", servers: url, name: "admin", callTimeoutMs: 1_200 });
  onTestFinished(close);
  const { signal, lost } = await new Promise<Lead>((started) => {
    void leader.lead((lead) => {
      started(lead);
      return once(lead.lost, "abort");
    });
  });
  await client.lead();
  expect([signal.reason.values.reason, lost.aborted]).toEqual(["handover", true]);
});

describe("in a cluster from startCluster", () => {
  async function supervised(drainMs: number) {
    const cluster = await startCluster({ name: "zy", size: 2, timing: STEADY, logLevel: "silent", drainMs });
    onTestFinished(() => cluster.close());
    return { cluster, leader: cluster.node(await settledLeader(cluster)) };
  }

  test.each<[string, (cluster: Cluster, id: string) => Promise<void>]>([
    ["cluster.close()", (cluster) => cluster.close()],
    ["cluster.remove()", (cluster, id) => cluster.remove(id)],
    ["a node's stop()", (cluster, id) => cluster.node(id).stop()],
  ])("%s keeps the leader's lease until the lead() callback has returned", async (_, handOver) => {
    const { cluster, leader } = await supervised(FOR_EVER_MS);
    const { ended } = await startWork(leader, (await cluster.access()).nats.servers);
    await handOver(cluster, leader.id);
    expect([await ended, leader.isLeader()]).toEqual([true, false]);
  });

  test("a closing leader gives up its lease after drainMs, even if the application's thread is blocked", async () => {
    const { cluster, leader } = await supervised(50);
    await new Promise<void>((started) => void leader.lead(() => new Promise(() => started())));
    void leader.close();
    // Block this thread until the worker has given up the lease.
    const sleeper = new Int32Array(new SharedArrayBuffer(4));
    for (let waits = 0; leader.isLeader() && waits < 900; waits += 1) Atomics.wait(sleeper, 0, 0, 10);
    expect(leader.isLeader()).toBe(false);
    await cluster.close();
  });
});
