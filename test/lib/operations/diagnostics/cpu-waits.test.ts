/** How the samples of the event loop tell a lack of CPU from a slow disk. */
import { expect, test } from "vitest";
import { CpuWaits } from "../../../../src/lib/operations/diagnostics/cpu-waits.ts";
import { EventLoopMonitor } from "../../../../src/lib/operations/diagnostics/leader-change/event-loop-monitor.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

/** Notes a sample every 100 ms for 10 s. */
function sampled(lateMs: number, waitedMs = 0): CpuWaits {
  const waits = new CpuWaits();
  for (let atMs = 100; atMs <= 10_000; atMs += 100) waits.note(atMs, lateMs, waitedMs);
  return waits;
}

const LAST_SECONDS = { fromMs: 7000, untilMs: 10_000 };

test.each([
  ["the event loop is on time", sampled(1), 400, { cause: "disk", waitedPercent: 0 }],
  ["the event loop is often late", sampled(60), 200, { cause: "cpu", waitedPercent: 60 }],
  ["the host is busy, but the sync is slow even without the waits", sampled(33), 200, { waitedPercent: 33 }],
  ["the timers are on time, but the thread waits for a core", sampled(0, 80), 400, { cause: "cpu", waitedPercent: 80 }],
  ["the process hardly runs", sampled(85), 800, { cause: "cpu", waitedPercent: 85 }],
  ["the event loop is a little late", sampled(15), 120, { waitedPercent: 15 }],
  ["the sync is far longer than the waits", sampled(99), 5000, { waitedPercent: 99 }],
  ["nothing is measured", new CpuWaits(), 400, {}],
])("a slow sync gets a cause only if the figures decide it: %s", (_, waits, syncMs, expected) => {
  expect(waits.causeOf(syncMs, LAST_SECONDS)).toEqual(expected);
});

test("a node is short of CPU while it has lost a third of the last 10 s", () => {
  expect(sampled(30).shortage(10_000)).toBeNull();
  expect(sampled(40).shortage(10_000)).toEqual({ waitedPercent: 40, windowMs: 10_000 });
  expect(sampled(40).shortage(13_000)).toBeNull();
});

test("a single long pause is neither a lack of CPU nor proof of a slow disk", () => {
  const waits = new CpuWaits();
  waits.note(10_000, 6000, 0);
  expect(waits.shortage(10_000)).toBeNull();
  expect(waits.causeOf(6000, LAST_SECONDS)).toEqual({ waitedPercent: 100 });
});

test("stalls that are shorter than the usual period are measured while detail is needed", () => {
  const percentWith = (needsDetail: boolean): number | undefined => {
    const clock = new VirtualClock();
    const waits = new CpuWaits();
    const meter = { read: () => null, close: () => undefined };
    const onDelay = (ms: number, waitedMs: number): void => waits.note(clock.now, ms, waitedMs);
    const monitor = new EventLoopMonitor(clock, meter, 100, onDelay, () => needsDetail);
    for (let count = 0; count < 50; count += 1) {
      clock.freeze(100);
      clock.fireDue();
      monitor.beat(clock.now);
    }
    return waits.causeOf(300, { fromMs: clock.now - 3000, untilMs: clock.now }).waitedPercent;
  };
  expect([percentWith(false), percentWith(true)]).toEqual([0, 75]);
});

test("the monitor passes on how long the thread has waited for a core since its previous sample", () => {
  const clock = new VirtualClock();
  const meter = { read: () => ({ ranMs: 0, waitedMs: 0.4 * clock.now }), close: () => undefined };
  const waited: number[] = [];
  const monitor = new EventLoopMonitor(clock, meter, 100, (_, waitedMs) => waited.push(waitedMs));
  clock.pass(250);
  monitor.close();
  expect(waited).toEqual([50, 50]);
});
