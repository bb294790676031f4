import { expect, test } from "vitest";
import { Rng } from "../../../src/lab/rng.ts";
import { Fifo } from "../../../src/lib/platform/fifo.ts";
import { BATCHED_PATH, type Flight, FlowWindow } from "../../../src/lib/platform/flow-window.ts";

const OPTIONS = { ...BATCHED_PATH, latencyMs: () => 1, targetMs: 20, gain: 2, bytesMin: 8000, bytesMax: 8_000_000 };

interface Conditions {
  readonly bytesPerMs?: number;
  readonly roundTripMs?: number;
  /** The sync time of a disk at the far end of the link. Messages that arrive during a sync share the next one. */
  readonly syncMs?: () => number;
  /** The time between two messages of the sender. By default the sender always has a message ready. */
  readonly everyMs?: number;
  readonly bytes?: number;
}

/**
 * Returns a function that simulates sending through a `FlowWindow` for some time, and reports the link's utilization
 * and the longest delay.
 */
function newPath(gain = OPTIONS.gain) {
  const window = new FlowWindow({ ...OPTIONS, gain });
  const flights = new Fifo<{ flight: Flight; madeMs: number; arrivalMs: number }>();
  let nowMs = 0;
  let freeAtMs = 0;
  let nextMs = 0;
  let syncStartMs = 0;
  let syncEndMs = 0;
  return (
    forMs: number,
    { bytesPerMs = 12_500, roundTripMs = 1, syncMs, everyMs = 0, bytes = 2000 }: Conditions = {},
  ) => {
    const seen = { use: 0, longestMs: 0 };
    for (const endMs = nowMs + forMs; nowMs < endMs; ) {
      for (; nextMs <= nowMs && window.admits(); nextMs += everyMs) {
        freeAtMs = Math.max(freeAtMs, nowMs) + bytes / bytesPerMs;
        if (freeAtMs > syncStartMs) {
          syncStartMs = Math.max(freeAtMs, syncEndMs);
          syncEndMs = syncStartMs + (syncMs?.() ?? 0);
        }
        const madeMs = everyMs > 0 ? nextMs : nowMs;
        flights.push({ flight: window.send(bytes, nowMs), madeMs, arrivalMs: syncEndMs + roundTripMs });
      }
      const { first } = flights;
      nowMs = Math.max(nowMs, Math.min(first?.arrivalMs ?? endMs, nextMs > nowMs ? nextMs : endMs));
      if (first === undefined || first.arrivalMs > nowMs) continue;
      flights.shift();
      window.acknowledge(first.flight, nowMs);
      seen.use += bytes / bytesPerMs / forMs;
      seen.longestMs = Math.max(seen.longestMs, nowMs - first.madeMs);
    }
    return seen;
  };
}

test.each([
  [1000, 1],
  [12_500, 1],
  [12_500, 80],
])(
  "the flow window keeps a link of %i bytes per ms with a round trip of %i ms full, and its queue short",
  (bytesPerMs, roundTripMs) => {
    const pass = newPath();
    pass(4000, { bytesPerMs, roundTripMs });
    const { use, longestMs } = pass(10_000, { bytesPerMs, roundTripMs });
    expect(use).toBeGreaterThan(0.95);
    expect(longestMs).toBeLessThan(1.5 * (2 * roundTripMs + OPTIONS.targetMs));
  },
);

test("the window shrinks when the link becomes slower", () => {
  const pass = newPath();
  pass(1000);
  pass(4000, { bytesPerMs: 1000 });
  expect(pass(1000, { bytesPerMs: 1000 }).longestMs).toBeLessThan(35);
});

test("when a link becomes slower, the window soon stops sending large messages at the old rate", () => {
  const pass = newPath();
  pass(1000, { bytes: 100_000 });
  expect(pass(5000, { bytes: 100_000, bytesPerMs: 1000 }).longestMs).toBeLessThan(600);
  expect(pass(5000, { bytes: 100_000, bytesPerMs: 1000 }).longestMs).toBeLessThan(150);
});

test("the window stays at its minimum while the sender never has much data in flight", () => {
  const window = new FlowWindow(OPTIONS);
  for (let nowMs = 0; nowMs < 1000; nowMs++) window.acknowledge(window.send(1000, nowMs), nowMs + 0.5);
  expect(window.limitBytes).toBe(OPTIONS.bytesMin);
});

test("when a message that is sent alone has a longer round trip than before, the window adopts that as the link's delay", () => {
  const window = new FlowWindow(OPTIONS);
  window.acknowledge(window.send(100, 0), 1);
  window.acknowledge(window.send(100, 10), 90);
  expect(window.delayMs).toBe(80);
});

test.each([
  [1, 23],
  [1, 30],
  [1, 100],
  [40, 110],
  [100, 1],
])(
  "5 s after the round trip goes from %i to %i ms, the link is full and its queue is short",
  (beforeMs, roundTripMs) => {
    const pass = newPath();
    pass(3000, { roundTripMs: beforeMs });
    pass(5000, { roundTripMs });
    const { use, longestMs } = pass(4000, { roundTripMs });
    expect(use).toBeGreaterThan(0.8);
    expect(longestMs).toBeLessThan(1.5 * (2 * roundTripMs + OPTIONS.targetMs));
  },
);

test.each([60, 300, 1200])(
  "when the receiver's disk syncs slow down to %i ms, the sender fills the link again within 5 s or 20 syncs",
  (ms) => {
    const pass = newPath(BATCHED_PATH.gain);
    const slow = { bytesPerMs: 1000, syncMs: () => ms };
    pass(1000, { bytesPerMs: 1000 });
    pass(Math.max(5000, 20 * ms), slow);
    expect(pass(100 * ms, slow).use).toBeGreaterThan(0.8);
  },
);

test.each([60, 1200, 5000])(
  "when the receiver's disk syncs slow down to %i ms, a steady load is soon delayed by only about two syncs",
  (ms) => {
    const pass = newPath(BATCHED_PATH.gain);
    const load = { everyMs: 16, bytes: 4000 };
    pass(1000, load);
    pass(8 * ms, { ...load, syncMs: () => ms });
    const { use, longestMs } = pass(100 * ms, { ...load, syncMs: () => ms });
    expect(use * 12_500).toBeCloseTo(4000 / 16, -1);
    expect(longestMs).toBeLessThan(2.1 * ms);
  },
);

test("a steady load is delayed by less than 500 ms when the receiver's disk syncs vary between 10 and 100 ms", () => {
  const pass = newPath(BATCHED_PATH.gain);
  const rng = new Rng("syncs");
  const load = { everyMs: 4, bytes: 4000 };
  pass(1000, load);
  pass(5000, { ...load, syncMs: () => rng.scaled(10, 100) });
  expect(pass(60_000, { ...load, syncMs: () => rng.scaled(10, 100) }).longestMs).toBeLessThan(500);
});

test("when answers slow down, the window takes the link's delay from the latencyMs option instead of pausing to measure it", () => {
  const window = new FlowWindow({ ...OPTIONS, latencyMs: () => 900 });
  window.acknowledge(window.send(100, 0), 1);
  const flights = [window.send(5000, 2), window.send(5000, 2)];
  expect(window.admits()).toBe(false);
  for (const flight of flights) window.acknowledge(flight, 1000);
  expect([window.delayMs, window.isProbing]).toEqual([900, false]);
});

test("when the window has paused to measure the round trip with one message, losing that message lets the next one be sent", () => {
  const window = new FlowWindow(OPTIONS);
  window.acknowledge(window.send(100, 0), 1);
  const flights = [window.send(5000, 2), window.send(5000, 2)];
  expect(window.admits()).toBe(false);
  for (const flight of flights) window.acknowledge(flight, 1000);
  const lost = window.send(100, 1000);
  expect(window.admits()).toBe(false);
  window.abandon(lost);
  expect(window.admits()).toBe(true);
});

test("when the latencyMs option reports a higher latency, the window raises its assumed delay, but not above the measured one", () => {
  let estimateMs = 1;
  const window = new FlowWindow({ ...OPTIONS, latencyMs: () => estimateMs });
  window.acknowledge(window.send(10_000, 0), 200);
  window.send(10_000, 200);
  expect([window.admits(), window.needsEstimate]).toEqual([false, true]);
  estimateMs = 500;
  window.estimateChanged();
  expect([window.delayMs, window.needsEstimate]).toEqual([200, false]);
});
