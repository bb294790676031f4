/**
 * Tests the leader's lease on real workers: at most one node holds it, and never a node that hangs, is dead, or has
 * lost NATS.
 */

import { describe, expect, onTestFinished, test } from "vitest";
import type { Cluster } from "../../src/lab/cluster/cluster.ts";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { STEADY, settledLeader } from "../support/live-cluster.ts";

async function cluster(options = {}): Promise<Cluster> {
  const running = await startCluster({ size: 3, timing: STEADY, logLevel: "silent", ...options });
  onTestFinished(() => running.close());
  return running;
}

const holders = (running: Cluster): string[] => running.nodeIds.filter((id) => running.node(id).isLeader());

/**
 * Calls `lead()` on the given nodes, and resolves with the id and the token of the first that gets the lease. The calls
 * are aborted when the test ends.
 */
function anyLead(running: Cluster, ids: readonly string[] = running.nodeIds) {
  const ended = new AbortController();
  onTestFinished(() => ended.abort());
  return new Promise<{ id: string; fencingToken: number; lost: Promise<void> }>((resolve) => {
    for (const id of ids)
      running
        .node(id)
        .lead(
          ({ signal, fencingToken }) =>
            new Promise<void>((over) => {
              const lost = new Promise<void>((emit) => signal.addEventListener("abort", () => emit()));
              void lost.then(over);
              resolve({ id, fencingToken, lost });
            }),
          { signal: ended.signal },
        )
        .catch(() => undefined);
  });
}

describe("the leader's lease", () => {
  test("is held only by the leader, and is renewed while it leads", async () => {
    const running = await cluster();
    const { id, fencingToken } = await anyLead(running);
    expect(holders(running)).toEqual([id]);
    expect((await running.node(id).report()).term).toBe(fencingToken);
    const seen = new Set<string>();
    const untilMs = performance.now() + 3 * STEADY.electionTimeoutMinMs;
    while (performance.now() < untilMs) {
      for (const holder of holders(running)) seen.add(holder);
      await new Promise(setImmediate);
    }
    expect([...seen]).toEqual([id]);
  });

  test("comes with an AbortSignal, which is aborted if the callback that holds the lease throws, but not if it returns", async () => {
    const node = (await cluster({ size: 1 })).node("n1");
    const signals = [await node.lead(({ signal }) => signal)];
    await expect(node.run(({ signal }) => signals.push(signal) && Promise.reject("bad"))).rejects.toBe("bad");
    expect(signals.map(({ aborted }) => aborted)).toEqual([false, true]);
  });

  test("passes to exactly one other node after a crash, with a larger fencing token", async () => {
    const running = await cluster();
    const { id, fencingToken, lost } = await anyLead(running);
    const others = running.nodeIds.filter((other) => other !== id);
    const next = anyLead(running, others);
    await running.node(id).crash();
    await lost;
    expect(running.node(id).isLeader()).toBe(false);
    const successor = await next;
    expect(successor.fencingToken).toBeGreaterThan(fencingToken);
    expect(holders(running)).toEqual([successor.id]);
  });

  test("begins on the target of a leadership transfer after the old leader's lead() callback has returned", async () => {
    const running = await cluster();
    const { id, lost } = await anyLead(running);
    const [target = ""] = running.nodeIds.filter((other) => other !== id);
    const order: string[] = [];
    const both = [lost.then(() => order.push("returned")), anyLead(running, [target]).then(() => order.push("began"))];
    await running.node(id).transferLeadership(target);
    await Promise.all(both);
    expect([order, holders(running)]).toEqual([["returned", "began"], [target]]);
  });

  test("must expire before the new leader gets one, if a lead() callback keeps running through a leadership transfer", async () => {
    const running = await cluster({ drainMs: 0 });
    const { id, lost } = await anyLead(running);
    await new Promise((began) => void running.node(id).lead(() => new Promise(() => began(null))));
    const [target = ""] = running.nodeIds.filter((other) => other !== id);
    const next = anyLead(running, [target]);
    const askedMs = performance.now();
    await running.node(id).transferLeadership(target);
    await lost;
    await next;
    expect(performance.now() - askedMs).toBeGreaterThan(STEADY.electionTimeoutMinMs * 0.6);
    expect(holders(running)).toEqual([target]);
  });

  test("is never granted with leaseMs 0, so lead() keeps waiting", async () => {
    const running = await cluster({ leaseMs: 0 });
    await settledLeader(running);
    const waiting = new AbortController();
    const led = running.nodeIds.map((id) => running.node(id).lead(() => id, { signal: waiting.signal }));
    expect(holders(running)).toEqual([]);
    waiting.abort(new Error("enough"));
    for (const one of led) await expect(one).rejects.toThrow("enough");
  });

  test("cannot be requested on a crashed node: lead() rejects with NODE_STOPPED", async () => {
    const running = await cluster({ size: 1 });
    await running.node("n1").crash();
    await expect(running.node("n1").lead(() => undefined)).rejects.toMatchObject({ code: "NODE_STOPPED" });
  });

  test("goes to the node of the highest priority", async () => {
    const running = await cluster({ priorities: { n2: 3 } });
    expect((await anyLead(running, ["n2"])).id).toBe("n2");
  });
});
