/** Tests the wrappers that inject faults into a node's links, disk and clock, without a cluster. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { BusyLoop } from "../../../src/lab/faults/busy-loop.ts";
import type { DiskFault } from "../../../src/lab/faults/fault.ts";
import { FaultyClock } from "../../../src/lab/faults/faulty-clock.ts";
import { FaultyFileSystem } from "../../../src/lab/faults/faulty-file-system.ts";
import { FaultyLink } from "../../../src/lab/faults/faulty-link.ts";
import type { LinkEffect } from "../../../src/lab/faults/node-faults.ts";
import { NO_FAULTS, planFor } from "../../../src/lab/faults/node-plan.ts";
import { realFaultTimers } from "../../../src/lab/faults/timers.ts";
import { MemoryFileSystem } from "../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { fromAll, subscriptionToAll } from "../../../src/lib/nats/subjects.ts";
import { MemoryNats } from "../../support/memory-nats.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const CALM = { links: [], disconnected: false, clogged: false };

/** Connects a sender to a receiver whose link can be given faults. */
function pair() {
  const nats = new MemoryNats({ afterInput: (turn) => turn() });
  const deps = { clusterName: "graft", nodeId: "n2", codec: () => null, random: Math.random };
  const link = new FaultyLink({ ...deps, connect: async () => nats.connect() }, nats.connect());
  const received: number[] = [];
  link.subscribe(
    subscriptionToAll("graft"),
    ({ bytes }) => received.push(bytes[0] ?? -1),
    () => undefined,
  );
  const sender = nats.connect();
  return {
    received,
    publish: (byte: number) => sender.publish(fromAll("graft", "n1"), Uint8Array.of(byte)),
    suffer: (...effects: LinkEffect[]) =>
      link.setFaults({ ...CALM, links: effects.map((effect) => ({ from: null, to: null, types: null, effect })) }),
    clog: () => link.setFaults({ ...CALM, clogged: true }),
    heal: () => link.setFaults(CALM),
  };
}

const numbers = (count: number) => Array.from({ length: count }, (_, byte) => byte);
const LONG = { minMs: 20_000, maxMs: 30_000 };

test("delayed messages keep their order, including one that is sent after heal", async () => {
  const { received, publish, suffer, heal } = pair();
  suffer({ type: "delay", minMs: 20, maxMs: 40 });
  for (const byte of numbers(100)) {
    publish(byte);
    await vi.advanceTimersByTimeAsync(byte % 2);
  }
  expect(received.length).toBeGreaterThan(0);
  expect(received.length).toBeLessThan(100);
  heal();
  publish(100);
  expect(received).toEqual(numbers(101));
});

test("reordered messages overtake each other, also if a delay is added afterwards", async () => {
  const { received, publish, suffer } = pair();
  suffer({ type: "reorder", minMs: 0, maxMs: 50 }, { type: "delay", minMs: 10, maxMs: 10 });
  for (const byte of numbers(50)) publish(byte);
  await vi.advanceTimersByTimeAsync(61);
  expect(received).not.toEqual(numbers(50));
  expect(received.toSorted((a, b) => a - b)).toEqual(numbers(50));
});

test.each(["delay", "reorder"] as const)(
  "messages that the link fault %s is holding back are delivered exactly once when the fault ends",
  async (type) => {
    const { received, publish, suffer, heal } = pair();
    suffer({ type, ...LONG });
    for (const byte of numbers(5)) publish(byte);
    await vi.advanceTimersByTimeAsync(100);
    expect(received).toEqual([]);
    heal();
    expect(received.toSorted()).toEqual(numbers(5));
    await vi.advanceTimersByTimeAsync(LONG.maxMs);
    expect(received).toHaveLength(5);
  },
);

test("when one of two delay faults on a link ends, a delayed message waits only for the remaining delay", async () => {
  const { received, publish, suffer } = pair();
  const short = { type: "delay", minMs: 200, maxMs: 200 } as const;
  suffer({ type: "delay", ...LONG }, short);
  publish(1);
  await vi.advanceTimersByTimeAsync(100);
  suffer(short);
  await vi.advanceTimersByTimeAsync(99);
  expect(received).toEqual([]);
  await vi.advanceTimersByTimeAsync(2);
  expect(received).toEqual([1]);
});

test("a delayed message is lost if the link is cut meanwhile, but only held back if the connection is clogged", async () => {
  const { received, publish, suffer, clog, heal } = pair();
  suffer({ type: "delay", ...LONG });
  publish(1);
  suffer({ type: "cut" });
  suffer({ type: "delay", ...LONG });
  publish(2);
  clog();
  publish(3);
  await vi.advanceTimersByTimeAsync(LONG.maxMs);
  expect(received).toEqual([]);
  heal();
  expect(received).toEqual([2, 3]);
});

/**
 * Starts an fsync under the disk faults `first`. `suffer` changes the faults, and `after` lets time pass and returns
 * the fsync's outcome.
 */
async function syncUnder(...first: DiskFault[]) {
  const files = new FaultyFileSystem(new MemoryFileSystem(), () => undefined);
  const suffer = (...kinds: DiskFault[]) =>
    files.setFaults(
      planFor(
        "n1",
        kinds.map((how) => ({ type: "disk", nodes: ["n1"], how })),
      ),
    );
  await files.makeFolder("/data");
  const file = await files.open("/data/file", "create");
  let outcome = "pending";
  suffer(...first);
  file.sync().then(
    () => (outcome = "done"),
    ({ code }) => (outcome = code),
  );
  const after = async (ms: number) => {
    await vi.advanceTimersByTimeAsync(ms);
    return outcome;
  };
  return { suffer, after };
}

test("an fsync that waits for a slow disk completes when the fault ends", async () => {
  const { suffer, after } = await syncUnder({ type: "slow", ms: 30_000 });
  expect(await after(1000)).toBe("pending");
  suffer();
  expect(await after(0)).toBe("done");
});

test("an fsync on a failing disk reports its error only after the delay of a stuck or slow disk", async () => {
  const others = [{ type: "slow", ms: 500 }, { type: "failsFsync" }] as const;
  const { suffer, after } = await syncUnder({ type: "stuck" }, ...others);
  expect(await after(60_000)).toBe("pending");
  suffer(...others);
  expect(await after(0)).toBe("EIO");
  const slow = await syncUnder(...others);
  expect([await slow.after(499), await slow.after(2)]).toEqual(["pending", "EIO"]);
});

test("a timer that was set on a slow clock fires at the normal rate once the drift has ended", async () => {
  const clock = new FaultyClock({ ...realFaultTimers, wallMs: Date.now, afterInput: setImmediate });
  const fired = vi.fn();
  clock.setFaults({ clockRate: 0.1, wallAheadMs: 0 });
  clock.at(clock.nowMs() + 1000, fired);
  await vi.advanceTimersByTimeAsync(1000);
  clock.setFaults(NO_FAULTS);
  await vi.advanceTimersByTimeAsync(890);
  expect(fired).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(20);
  expect(fired).toHaveBeenCalledOnce();
});

test("setting the busy-event-loop fault again and again does not postpone its effect, and clearing it stops it", async () => {
  vi.useRealTimers();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const looked = vi.spyOn(performance, "now");
  const loop = new BusyLoop();
  for (let reported = 0; reported < 4; reported += 1) {
    loop.set({ busyMs: 1, everyMs: 100 });
    await vi.advanceTimersByTimeAsync(40);
  }
  expect(looked).toHaveBeenCalled();
  loop.set(null);
  looked.mockClear();
  await vi.advanceTimersByTimeAsync(400);
  expect(looked).not.toHaveBeenCalled();
  looked.mockRestore();
});
