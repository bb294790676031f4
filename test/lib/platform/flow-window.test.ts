import { expect, test } from "vitest";
import { type Flight, FlowWindow } from "../../../src/lib/platform/flow-window.ts";

const OPTIONS = { targetMs: 20, bytesMin: 8000, bytesMax: 4_000_000 };

/** Keeps a line full with messages of 2000 bytes, and returns its use and the longest delay in the last of five seconds. */
function saturate(window: FlowWindow, bytesPerMs: number, roundTripMs: number, startMs = 0) {
  const flights: { flight: Flight; arrivalMs: number }[] = [];
  let [nowMs, freeAtMs, carried, longestMs] = [startMs, startMs, 0, 0];
  for (let next: (typeof flights)[0] | undefined; nowMs < startMs + 5000 || flights.length > 0; ) {
    while (window.roomBytes > 0 && nowMs < startMs + 5000) {
      freeAtMs = Math.max(freeAtMs, nowMs) + 2000 / bytesPerMs;
      flights.push({ flight: window.send(2000, nowMs), arrivalMs: freeAtMs + roundTripMs });
    }
    next = flights.shift();
    if (next === undefined) break;
    nowMs = next.arrivalMs;
    window.acknowledge(next.flight, nowMs);
    if (nowMs < startMs + 4000 || nowMs > startMs + 5000) continue;
    carried += 2000;
    longestMs = Math.max(longestMs, nowMs - next.flight.sentAtMs);
  }
  return { use: carried / 1000 / bytesPerMs, longestMs };
}

test.each([
  [1000, 1],
  [12_500, 1],
  [12_500, 80],
])(
  "a line of %i bytes per ms with a round trip of %i ms stays full, and its queue short",
  (bytesPerMs, roundTripMs) => {
    const { use, longestMs } = saturate(new FlowWindow(OPTIONS), bytesPerMs, roundTripMs);
    expect(use).toBeGreaterThan(0.95);
    expect(longestMs).toBeLessThan(1.5 * (2 * roundTripMs + OPTIONS.targetMs));
  },
);

test("the window shrinks when the line becomes slower", () => {
  const window = new FlowWindow(OPTIONS);
  saturate(window, 12_500, 1);
  expect(saturate(window, 1000, 1, 6000).longestMs).toBeLessThan(35);
});

test("the window does not grow far beyond what was ever carried", () => {
  const window = new FlowWindow(OPTIONS);
  for (let nowMs = 0; nowMs < 10_000; nowMs++) window.acknowledge(window.send(100, nowMs), nowMs + 0.5);
  expect(window.limitBytes).toBe(OPTIONS.bytesMin);
});

test("small messages teach the window that the path has become longer", () => {
  const window = new FlowWindow(OPTIONS);
  saturate(window, 12_500, 1);
  for (let nowMs = 6000; nowMs < 9000; nowMs += 100) window.acknowledge(window.send(100, nowMs), nowMs + 80);
  expect(saturate(window, 12_500, 80, 10_000).use).toBeGreaterThan(0.95);
});
