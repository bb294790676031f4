/** The fault-injecting ports in isolation, without a cluster. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { BusyLoop } from "../../../src/lab/faults/busy-loop.ts";
import { FaultyLink } from "../../../src/lab/faults/faulty-link.ts";
import type { LinkEffect } from "../../../src/lab/faults/node-faults.ts";
import { fromAll, subscriptionToAll } from "../../../src/lib/nats/subjects.ts";
import { MemoryNats } from "../../support/memory-nats.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const CALM = { links: [], disconnected: false, clogged: false };

/** A node that hears another through a link with faults. */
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
    suffer: (effect: LinkEffect) => link.setFaults({ ...CALM, links: [{ from: null, to: null, types: null, effect }] }),
    heal: () => link.setFaults(CALM),
  };
}

test("delayed messages keep their order, including one that is sent after heal", async () => {
  const { received, publish, suffer, heal } = pair();
  suffer({ type: "delay", minMs: 20, maxMs: 40 });
  for (let byte = 0; byte < 50; byte += 1) {
    publish(byte);
    await vi.advanceTimersByTimeAsync(byte % 2);
  }
  heal();
  publish(50);
  expect(received.length).toBeLessThan(50);
  await vi.advanceTimersByTimeAsync(41);
  expect(received).toEqual(Array.from({ length: 51 }, (_, byte) => byte));
  publish(51);
  expect(received.at(-1)).toBe(51);
});

test("a reordered message is overtaken by a later one", async () => {
  const { received, publish, suffer, heal } = pair();
  suffer({ type: "reorder", minMs: 20, maxMs: 20 });
  publish(1);
  heal();
  publish(2);
  await vi.advanceTimersByTimeAsync(21);
  expect(received).toEqual([2, 1]);
});

test("a busy loop still runs when it is set again more often than its interval, and stops when it is cleared", async () => {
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
