/** Clock drift and wall clock jumps, in isolation and in a real worker. */
import { describe, expect, test } from "vitest";
import { FaultyClock } from "../../../src/lab/faults/faulty-clock.ts";
import { faultBench, nobody } from "./bench.ts";

const TRUE = { clockRate: 1, wallAheadMs: 0 };

function ticking() {
  let atMs = 1_000;
  const timers: { atMs: number; callback: () => void }[] = [];
  const clock = new FaultyClock({
    nowMs: () => atMs,
    wallMs: () => 1_000_000 + atMs,
    at(dueMs, callback) {
      const timer = { atMs: dueMs, callback };
      timers.push(timer);
      return { cancel: () => void Object.assign(timer, { callback: () => undefined }) };
    },
    afterInput: () => undefined,
  });
  const pass = (ms: number): void => {
    atMs += ms;
    for (const timer of timers.splice(0)) timer.atMs <= atMs ? timer.callback() : timers.push(timer);
  };
  return { clock, pass };
}

describe("a clock", () => {
  test("changes its rate without a jump when its drift changes", () => {
    const { clock, pass } = ticking();
    expect(clock.nowMs()).toBe(1_000);
    clock.setFaults({ ...TRUE, clockRate: 2 });
    expect(clock.nowMs()).toBe(1_000);
    pass(100);
    expect(clock.nowMs()).toBe(1_200);
    clock.setFaults({ ...TRUE, clockRate: 0.5 });
    pass(100);
    expect(clock.nowMs()).toBe(1_250);
    clock.setFaults(TRUE);
    pass(100);
    expect(clock.nowMs()).toBe(1_350);
  });

  test.each([1, 2])("fires no timer early when it is slowed down from rate %d", (clockRate) => {
    const { clock, pass } = ticking();
    clock.setFaults({ ...TRUE, clockRate });
    const firedAtMs: number[] = [];
    clock.at(1_200, () => firedAtMs.push(clock.nowMs()));
    clock.setFaults({ ...TRUE, clockRate: 0.5 });
    for (let n = 0; n < 60; n += 1) pass(10);
    expect(firedAtMs).toEqual([1_200]);
  });

  test("keeps its monotonic time when the wall clock jumps, and the wall clock jumps back on heal", () => {
    const { clock } = ticking();
    clock.setFaults({ ...TRUE, wallAheadMs: 5_000 });
    expect([clock.nowMs(), clock.wallMs()]).toEqual([1_000, 1_006_000]);
    clock.setFaults(TRUE);
    expect(clock.wallMs()).toBe(1_001_000);
  });
});

test("a worker whose clock runs twice as fast gains uptime faster than the others, until it is healed", async () => {
  const { cluster, followers, until } = await faultBench();
  const [one = nobody(), other = nobody()] = followers;
  const gain = async (forMs: number): Promise<number> => {
    const [fast, right] = await Promise.all([cluster.node(one).report(), cluster.node(other).report()]);
    await until(other, ({ uptimeMs }) => uptimeMs > right.uptimeMs + forMs);
    const [fastAfter, rightAfter] = await Promise.all([cluster.node(one).report(), cluster.node(other).report()]);
    return (fastAfter.uptimeMs - fast.uptimeMs) / (rightAfter.uptimeMs - right.uptimeMs);
  };
  await expect(cluster.node(one).clock({ rate: 2 })).rejects.toMatchObject({ code: "INVALID_OPTION" });
  await cluster.node(one).clock({ rate: 2, force: true });
  expect(await gain(1_500)).toBeGreaterThan(1.5);
  await cluster.heal();
  expect(await gain(1_500)).toBeLessThan(1.5);
});

test("a leader whose wall clock jumps ahead loses its lease, and a lease is granted again later", async () => {
  const { cluster, leader } = await faultBench();
  const lost = cluster
    .node(leader)
    .lead(({ signal }) => new Promise((resolve) => signal.addEventListener("abort", resolve)));
  await cluster.node(leader).lead(() => undefined);
  await cluster.node(leader).clock({ jumpMs: 3_600_000 });
  await lost;
  expect(cluster.faults).toHaveLength(1);
  await cluster.heal();
  await cluster.node(leader).lead(() => undefined);
});
