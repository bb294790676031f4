/**
 * On a live cluster, exactly the faults that `cluster.faults` lists are in effect, and a fault has no effect after its
 * end.
 */
import { expect, test } from "vitest";
import { faultText } from "../../../src/lab/faults/write-fault.ts";
import { playLive } from "../../../src/lab/scenario/live/backend.ts";
import { ended, faultBench, nobody, SHORT_TIMEOUTS } from "./bench.ts";
import { COMBINATIONS, combinationScenario } from "./combinations.ts";

/**
 * The cases without a 2 s fault. Such a fault could end before a busy host has checked it, so only the simulator runs
 * those cases.
 */
const UNTIMED = Object.entries(COMBINATIONS).filter(([, lines]) => !lines.includes("for 2s"));

test.each(UNTIMED)("faults combine and end correctly on a live cluster: %s", async (_, lines) => {
  const { failure } = await playLive(combinationScenario(lines), { nats: null, broker: "embedded", seed: 1 });
  expect(failure).toBeNull();
});

test("a second slow-disk fault on a node replaces the first in cluster.faults, while unrelated faults stay listed", async () => {
  const { cluster, events } = await faultBench();
  await cluster.inject({ type: "disk", nodes: ["n1", "n2"], how: { type: "slow", ms: 1 } });
  await cluster.node("n1").disk("full");
  await cluster.node("n1").disk("slow", { ms: 2 });
  const listed = cluster.faults.map(({ fault }) => faultText(fault));
  expect(listed).toEqual(["disk n2 slow 1ms", "disk n1 full", "disk n1 slow 2ms"]);
  expect(events.filter(ended("disk"))).toMatchObject([{ statement: "disk n1 slow 1ms", isHidden: true }]);
});

test("a permanent slow-disk fault takes effect again after a temporary one on the same node has ended", async () => {
  const { cluster, event, putMs } = await faultBench({ size: 1 });
  await cluster.node("n1").disk("slow", { ms: 200, forMs: null });
  const [lasting] = cluster.faults;
  await cluster.node("n1").disk("slow", { ms: 1, forMs: 50 });
  await event((one) => one.type === "faultBegan" && one.returnedAtMs !== undefined);
  expect(cluster.faults).toEqual([lasting]);
  // The worker handles calls in order, so it has applied the change of faults once it has answered this call.
  await cluster.node("n1").report();
  expect(await putMs()).toBeGreaterThan(190);
  expect(cluster.timeline()).toMatch(
    /hidden by a later fault: disk n1 slow 200ms.*in effect again: disk n1 slow 200ms/s,
  );
});

test.each([
  ["heal", (cluster) => cluster.heal()],
  ["node.heal", (cluster) => cluster.node("n1").heal()],
  ['disk("well")', (cluster) => cluster.node("n1").disk("well")],
  ["endFault", (cluster, entries) => Promise.all(entries.map((entry) => cluster.endFault(entry)))],
])("%s ends both a slow-disk fault and the earlier one that it has overridden", async (_, end) => {
  const { cluster, putMs } = await faultBench({ size: 1 });
  await cluster.node("n1").disk("slow", { ms: "1h" });
  const [hidden] = cluster.faults;
  await cluster.node("n1").disk("slow", { ms: 1 });
  await end(cluster, [hidden, ...cluster.faults]);
  expect(cluster.faults).toEqual([]);
  await putMs();
});

test("a node that is crashed both indefinitely and briefly stays down, with its crash listed, until it is restarted", async () => {
  const { cluster, followers, event } = await faultBench();
  const node = cluster.node(followers[0] ?? nobody());
  await node.crash();
  await node.crash(1);
  await event(ended("crash"));
  await cluster.waitForSync({ timeoutMs: "1m" });
  expect([node.running, cluster.faults]).toMatchObject([false, [{ fault: { type: "crash" }, endsAtMs: null }]]);
  await node.restart();
  expect(cluster.faults).toEqual([]);
});

test("heal cuts a one-hour broker restart short, and the pending broker.restart() resolves", async () => {
  const { cluster, putMs } = await faultBench({ timing: SHORT_TIMEOUTS });
  const restarted = cluster.broker.restart("1h");
  expect(cluster.faults).toMatchObject([{ fault: { type: "broker" } }]);
  await cluster.heal();
  await restarted;
  expect(cluster.faults).toEqual([]);
  await putMs();
});

test("heal unblocks a node whose event loop is being kept busy by a fault", async () => {
  const { cluster, followers, event } = await faultBench({ hungAfterMs: 200 });
  const node = cluster.node(followers[0] ?? nobody());
  await node.slow({ busyMs: "1m", everyMs: "1m" });
  await event((one) => one.type === "nodeHung" && one.node === node.id);
  await cluster.heal();
  await cluster.waitForSync({ timeoutMs: "30s" });
});
