/** When nodes restart after the faults that kept them down have ended. */
import { expect, onTestFinished, test, vi } from "vitest";
import { LogCopies } from "../../../src/lab/cluster/faults/log-copies.ts";
import { FaultRestarts } from "../../../src/lab/cluster/faults/restarts.ts";
import { GraftError } from "../../../src/lib/errors.ts";
import { ended, faultBench, nobody } from "./bench.ts";

test.each(["crash", "wipe"] as const)(
  "a node that cannot reach NATS when its %s is over comes back once it can",
  async (type) => {
    const { cluster, followers, event, events } = await faultBench();
    const [one = nobody()] = followers;
    const from = events.length;
    await cluster.node(one).disconnect("2s");
    // On a busy machine the fault may end before the node is down. The call then restarts the node itself, and fails
    // because NATS is unreachable.
    await cluster.inject({ type, nodes: [one] }, { forMs: 700 }).catch((error: unknown) => {
      expect(error).toMatchObject({ code: "NATS_UNREACHABLE" });
    });
    await event((reported) => reported.type === "nodeStarted" && reported.node === one, from);
    expect(cluster.faults).toEqual([]);
  },
);

test("a node comes back as a new incarnation if its wipe fault expires while the node is still stopping", async () => {
  const { cluster, followers } = await faultBench();
  const [one = nobody()] = followers;
  const { incarnation } = await cluster.node(one).report();
  await cluster.inject({ type: "wipe", nodes: [one] }, { forMs: 1 });
  // Usually the 1 ms fault has ended by now. On a busy machine it may still be active, and must then be healed.
  if (cluster.faults.length > 0) await cluster.heal();
  expect((await cluster.node(one).report()).incarnation).not.toBe(incarnation);
});

test("heal waits for the restart of a node whose fault has just expired", async () => {
  const { cluster, followers, event } = await faultBench();
  const [one = nobody()] = followers;
  await cluster.inject({ type: "crash", nodes: [one] }, { forMs: 300 });
  await event(ended("crash"));
  await cluster.heal();
  expect((await cluster.node(one).report()).id).toBe(one);
});

test("a node that is crashed just before its restart is reported stays down", async () => {
  const { cluster, followers } = await faultBench();
  const [one = nobody()] = followers;
  const node = cluster.node(one);
  await node.crash();
  const start = node.start.bind(node);
  let crashed: Promise<void> = Promise.reject(new Error("it was not started"));
  crashed.catch(() => undefined);
  node.start = () => {
    const started = start();
    // Block this thread, so that the worker starts but its start is not yet reported.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3_000);
    crashed = cluster.inject({ type: "crash", nodes: [one] });
    return started;
  };
  await node.restart().catch(() => undefined);
  await crashed;
  expect([node.running, cluster.faults.length]).toEqual([false, 1]);
});

const UNTOUCHED = { terminate: nobody, shutDown: nobody, freeze: nobody, thaw: nobody, setFaults: nobody };

/** A fake node that is down. Its restarts fail with each of `refusals` in turn, and then succeed. */
function downNode(refusals: readonly GraftError[]) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const reported: unknown[] = [];
  const left = [...refusals];
  const node = {
    ...UNTOUCHED,
    running: false,
    dismissals: 0,
    isDismissed: false,
    tries: 0,
    async restart() {
      node.tries += 1;
      const refusal = left.shift();
      if (refusal !== undefined) throw refusal;
      node.running = true;
    },
  };
  const copies = new LogCopies();
  const cluster = {
    nodeIds: ["n1"],
    faultyNode: () => node,
    replace: () => node.restart(),
    onStaysDown: (id: string, error: unknown) => void reported.push([id, error]),
  };
  return { node, reported, copies, returns: new FaultRestarts(cluster, copies, () => false) };
}

const withoutNats = () => {
  const refusal = new GraftError("NATS_UNREACHABLE", "nobody answers");
  return downNode([refusal, refusal]);
};

test("a restart that cannot reach NATS is retried, one attempt at a time, until the node runs", async () => {
  const { node, reported, returns } = withoutNats();
  await expect(returns.bringBack("n1")).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
  await expect(returns.tryAgain(["n1"])).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(node).toMatchObject({ running: true, tries: 3 });
  expect(reported).toEqual([]);
});

test("a restart that cannot reach NATS is not retried after the node is stopped on purpose", async () => {
  const { node, returns } = withoutNats();
  await expect(returns.bringBack("n1")).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
  node.dismissals += 1;
  await vi.advanceTimersByTimeAsync(60_000);
  expect(node).toMatchObject({ running: false, tries: 1 });
});

test("the replacement of a lost disk is retried while there is no leader or another change is pending", async () => {
  const refusals = [new GraftError("TIMED_OUT", "no leader"), new GraftError("CHANGE_UNDER_WAY", "one at a time")];
  const { node, reported, copies, returns } = downNode(refusals);
  const { restart } = node;
  // A real node starts during each attempt, and is stopped again when the replacement is refused.
  node.restart = () => restart().finally(() => (node.dismissals += 1));
  copies.lost("n1");
  await expect(returns.bringBack("n1")).rejects.toMatchObject({ code: "TIMED_OUT" });
  await expect(returns.tryAgain(["n1"])).rejects.toMatchObject({ code: "CHANGE_UNDER_WAY" });
  await vi.advanceTimersByTimeAsync(60_000);
  expect(node).toMatchObject({ running: true, tries: 3 });
  expect(reported).toEqual([]);
});

test("a restart that fails with a permanent error is reported, and retried only by the next heal", async () => {
  const refusal = new GraftError("LOG_DAMAGED", "at 17");
  const { node, reported, returns } = downNode([refusal]);
  await expect(returns.bringBack("n1")).rejects.toBe(refusal);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(node).toMatchObject({ running: false, tries: 1 });
  expect(reported).toEqual([["n1", refusal]]);
  await returns.tryAgain(["n1"]);
  expect(node.running).toBe(true);
});

test("a node whose restart is interrupted by a stop can be started again, and no error is reported", async () => {
  const { node, reported, returns } = downNode([]);
  const { restart } = node;
  node.restart = async () => {
    node.restart = restart;
    await new Promise((resolve) => setTimeout(resolve, 100));
    throw new GraftError("NODE_STOPPED", "n1 is not running");
  };
  const first = expect(returns.bringBack("n1")).rejects.toMatchObject({ code: "NODE_STOPPED" });
  await vi.advanceTimersByTimeAsync(50);
  node.dismissals += 1;
  const second = returns.bringBack("n1");
  await vi.advanceTimersByTimeAsync(50);
  await Promise.all([first, second]);
  expect(node.running).toBe(true);
  expect(reported).toEqual([]);
});
