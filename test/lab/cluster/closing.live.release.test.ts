/** Closing a cluster ends pending starts and waits at once, and leaves nothing behind. */

import { readdir } from "node:fs/promises";
import { expect, onTestFinished, test } from "vitest";
import { type Cluster, startCluster } from "../../../src/lab/cluster/cluster.ts";
import { openDataFolder } from "../../../src/lab/cluster/data-folder.ts";
import type { ClusterEvent } from "../../../src/lab/cluster/events.ts";
import { FaultInjector } from "../../../src/lab/cluster/faults/fault-injector.ts";
import { LeaderWatch } from "../../../src/lab/cluster/leader-watch.ts";
import { NO_PLACES } from "../../../src/lab/faults/sites.ts";
import { ownTemporaryFolder, STEADY } from "../../support/live-cluster.ts";

const followerOf = async (cluster: Cluster): Promise<string> => {
  const leader = await cluster.waitForLeader();
  return cluster.nodeIds.find((id) => id !== leader) ?? expect.fail("no follower");
};

test("a wait for a leader accepts an infinite timeout", async () => {
  const watch = new LeaderWatch();
  const leader = watch.wait(Number.POSITIVE_INFINITY);
  await new Promise((resolve) => setTimeout(resolve, 20));
  watch.update("n1", { role: "leader", term: 1, leader: "n1" });
  expect(await leader).toBe("n1");
});

test("a pause that is still being injected when the cluster closes leaves no node frozen", async () => {
  const node = { running: true, dismissals: 0, isDismissed: false, isFrozen: false };
  const nothing = async (): Promise<void> => undefined;
  const injector = new FaultInjector({
    places: NO_PLACES,
    nodeIds: ["n1"],
    isSigned: false,
    hasBroker: false,
    faultyNode: () => ({
      ...node,
      terminate: nothing,
      shutDown: nothing,
      restart: nothing,
      setFaults: nothing,
      freeze: async () => void Object.assign(node, { isFrozen: true }),
      thaw: () => void Object.assign(node, { isFrozen: false }),
    }),
    faultyBroker: () => expect.fail("it has none"),
    loseDisk: nothing,
    replace: nothing,
    flipBit: nothing,
    onListed: () => undefined,
    onUnlisted: () => undefined,
    onStaysDown: nothing,
    hasCaughtUp: async () => false,
  });
  const pausing = injector.inject({ type: "pause", nodes: ["n1"], forMs: null }, { force: true });
  injector.close();
  await pausing;
  expect(node.isFrozen).toBe(false);
});

test("all temporary folders share one exit listener, which is removed with the last folder", async () => {
  const before = process.listenerCount("exit");
  const folders = await Promise.all(Array.from({ length: 11 }, () => openDataFolder(undefined)));
  expect(process.listenerCount("exit")).toBe(before + 1);
  await Promise.all(folders.map((folder) => folder.remove()));
  expect(process.listenerCount("exit")).toBe(before);
});

/** Each function starts an operation that is still pending when the cluster is closed. */
const underWay: Readonly<Record<string, (cluster: Cluster) => Promise<{ readonly work: Promise<unknown> }>>> = {
  async "a wait for a leader"(cluster) {
    // A majority must crash, or else a new leader could end the wait.
    const majority = [await cluster.waitForLeader(), await followerOf(cluster)];
    await cluster.inject({ type: "crash", nodes: majority }, { force: true });
    return { work: cluster.waitForLeader() };
  },
  async "a node that is added"(cluster) {
    return { work: cluster.add() };
  },
  async "a node that is added, and has a worker already"(cluster) {
    const work = cluster.add();
    while (!cluster.nodeIds.includes("n4")) await new Promise((resolve) => setImmediate(resolve));
    return { work };
  },
  async "a restart"(cluster) {
    const node = cluster.node(await followerOf(cluster));
    await node.crash();
    return { work: node.restart() };
  },
  async "the end of a fault"(cluster) {
    await cluster.inject({ type: "crash", nodes: [await followerOf(cluster)] });
    return { work: cluster.heal() };
  },
  async "a node that is replaced"(cluster) {
    const id = await followerOf(cluster);
    await cluster.node(id).crash();
    return { work: cluster.replace(id) };
  },
};

test.each(Object.keys(underWay))(
  "when the cluster closes, %s is rejected, and no worker or folder is left",
  async (name) => {
    const temporary = await ownTemporaryFolder();
    const events: ClusterEvent[] = [];
    const onEvent = (event: ClusterEvent): void => void events.push(event);
    const cluster = await startCluster({ size: 3, timing: STEADY, logLevel: "silent", onEvent });
    onTestFinished(() => cluster.close());
    await cluster.waitForLeader();
    const { work } = (await underWay[name]?.(cluster)) ?? expect.fail("no such work");
    const refused = expect(work).rejects.toMatchObject({ code: expect.stringMatching(/^(CLUSTER|NODE)_STOPPED$/) });
    await cluster.close();
    expect(events.at(-1)).toEqual({ type: "clusterStopped" });
    await refused;
    expect(cluster.nodeIds.filter((id) => cluster.node(id).running)).toEqual([]);
    expect(await readdir(temporary)).toEqual([]);
    await expect(cluster.waitForLeader()).rejects.toMatchObject({ code: "CLUSTER_STOPPED", values: { name: "graft" } });
    await expect(cluster.node("n1").restart()).rejects.toMatchObject({ code: "CLUSTER_STOPPED" });
  },
);
