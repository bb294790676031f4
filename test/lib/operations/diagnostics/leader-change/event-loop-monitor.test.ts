/** Tests how the monitor measures and classifies stalls of the event loop, with a fake clock and a fake CPU meter. */
import { describe, expect, test } from "vitest";
import { EventLoopMonitor } from "../../../../../src/lib/operations/diagnostics/leader-change/event-loop-monitor.ts";
import type { Clock } from "../../../../../src/lib/platform/clock.ts";
import type { ThreadUse } from "../../../../../src/lib/platform/thread-meter.ts";

class Bench implements Clock {
  #nowMs = 0;
  #due: { readonly atMs: number; readonly callback: () => void } | null = null;
  use: ThreadUse | null = { ranMs: 0, waitedMs: 0 };
  cancelled = 0;
  fired = 0;
  read = 0;

  nowMs(): number {
    return this.#nowMs;
  }

  at(atMs: number, callback: () => void): { cancel(): void } {
    const due = { atMs, callback };
    this.#due = due;
    const cancel = (): void => {
      this.cancelled += 1;
      if (this.#due === due) this.#due = null;
    };
    return { cancel };
  }

  afterInput(): void {}

  /** Advances the clock while the thread runs normally, so each timer fires on time. */
  runs(forMs: number): void {
    const untilMs = this.#nowMs + forMs;
    while (this.#due !== null && this.#due.atMs <= untilMs) this.#fire(this.#due.atMs);
    this.#nowMs = untilMs;
  }

  /** Advances the clock while the thread is stalled. The overdue timer fires afterwards, unless `fires` is false. */
  stalls(forMs: number, ranMs: number, waitedMs: number, fires = true): void {
    if (this.use !== null) this.use = { ranMs: this.use.ranMs + ranMs, waitedMs: this.use.waitedMs + waitedMs };
    this.#nowMs += forMs;
    if (fires) this.#fire(this.#nowMs);
  }

  #fire(atMs: number): void {
    const due = this.#due;
    this.#due = null;
    this.#nowMs = atMs;
    if (due !== null) this.fired += 1;
    due?.callback();
  }
}

function start() {
  const bench = new Bench();
  const read = (): ThreadUse | null => {
    bench.read += 1;
    return bench.use;
  };
  const meter = { read, close: () => undefined };
  const delays: number[] = [];
  const monitor = new EventLoopMonitor(bench, meter, 100, (ms) => delays.push(ms));
  bench.runs(1_000);
  const beats = (times: number, everyMs: number): void => {
    for (let nth = 0; nth < times; nth += 1) {
      bench.runs(everyMs);
      monitor.beat(bench.nowMs());
    }
  };
  return { bench, monitor, beats, delays };
}

describe("a stall of the event loop", () => {
  test("counts as a delay only from when the timer was due, which is 125 ms after the last sample", () => {
    const { bench, delays } = start();
    expect(delays.splice(0)).toEqual([0, 0, 0, 0, 0, 0, 0, 0]);
    bench.stalls(130, 130, 0);
    bench.runs(120);
    bench.stalls(130, 130, 0);
    expect(delays).toEqual([5, 125]);
  });

  test("is not recorded when timers are on time or slightly late", () => {
    const { bench, monitor } = start();
    bench.stalls(60, 0, 0);
    expect(monitor.stallsSince(0)).toEqual([]);
  });

  test.each([
    ["paused", 0, 0],
    ["paused", 900, 400],
    ["blocked", 2_900, 50],
    ["starved", 300, 2_600],
  ] as const)(
    "is classified as %s if the thread ran for %i ms and waited %i ms for a CPU during it",
    (kind, ranMs, waitedMs) => {
      const { bench, monitor } = start();
      bench.stalls(3_125, ranMs, waitedMs);
      expect(monitor.stallsSince(0)).toEqual([{ kind, untilMs: 4_125, forMs: 3_000 }]);
    },
  );

  test("is reported even before the monitor's timer fires, and only once", () => {
    const { bench, monitor } = start();
    bench.stalls(3_125, 0, 0, false);
    expect(monitor.stallsSince(0)).toHaveLength(1);
    bench.runs(500);
    expect(monitor.stallsSince(0)).toHaveLength(1);
  });

  test("is detected from a gap in a busy thread's reports of activity, without any timer firing", () => {
    const { bench, monitor, beats } = start();
    const firedBefore = bench.fired;
    beats(20, 100);
    expect(bench.fired).toBe(firedBefore);
    bench.stalls(525, 500, 0, false);
    monitor.beat(bench.nowMs());
    expect(monitor.stallsSince(0)).toEqual([{ kind: "blocked", untilMs: bench.nowMs(), forMs: 400 }]);
    monitor.close();
    const readBefore = bench.read;
    bench.runs(1_000);
    monitor.beat(bench.nowMs());
    expect(bench.read).toBe(readBefore);
  });

  test("is looked for at most 16 times a second, even if the thread reports activity every millisecond", () => {
    const { bench, beats } = start();
    const readBefore = bench.read;
    beats(1_000, 1);
    expect(bench.read - readBefore).toBeLessThanOrEqual(16);
  });

  test('gets the unspecific kind "stood" when the host provides no CPU statistics', () => {
    const { bench, monitor } = start();
    bench.use = null;
    bench.stalls(3_125, 0, 0);
    expect(monitor.stallsSince(0)).toMatchObject([{ kind: "stood" }]);
  });

  test("stays on record despite a hundred shorter ones, but is forgotten after 70 seconds", () => {
    const { bench, monitor } = start();
    bench.stalls(3_125, 0, 0);
    for (let nth = 0; nth < 100; nth += 1) bench.stalls(150, 0, 0);
    const stops = monitor.stallsSince(0);
    expect(stops).toHaveLength(32);
    expect(stops[0]).toMatchObject({ forMs: 3_000 });
    bench.runs(70_000);
    bench.stalls(150, 0, 0);
    expect(monitor.stallsSince(0)).toHaveLength(1);
    monitor.close();
    expect(bench.cancelled).toBe(1);
  });
});
