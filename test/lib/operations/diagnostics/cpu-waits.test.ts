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
  expect(sampled(30).shortage(10_000)).toEqual({});
  expect(sampled(40).shortage(10_000)).toEqual({ cpuShortage: { waitedPercent: 40, windowMs: 10_000 } });
  expect(sampled(40).shortage(13_000)).toEqual({});
});

test("a single long pause is neither a lack of CPU nor proof of a slow disk", () => {
  const waits = new CpuWaits();
  waits.note(10_000, 6000, 0);
  expect(waits.shortage(10_000)).toEqual({});
  expect(waits.causeOf(6000, LAST_SECONDS)).toEqual({ waitedPercent: 100 });
});

/** Notes, every 500 ms for 10 s, the time of each command and then a sample. */
function withCommands(tookMs: Record<string, number>, lateMs: number, waitedMs = 0): CpuWaits {
  const waits = new CpuWaits();
  for (let atMs = 500; atMs <= 10_000; atMs += 500) {
    for (const [name, ms] of Object.entries(tookMs)) waits.noteHandler({ kind: "command", name }, ms);
    waits.note(atMs, lateMs, waitedMs);
  }
  return waits;
}

test.each([
  ["it takes most of the time", withCommands({ quick: 30, earn: 450 }, 350), true],
  ["the thread also waits a little for a core", withCommands({ earn: 450 }, 350, 100), true],
  ["it is slow because the thread waits for a core", withCommands({ earn: 353 }, 350, 350), false],
  ["something else takes most of the time", withCommands({ earn: 150 }, 350), false],
  ["it takes the most of three that share the time", withCommands({ spend: 140, earn: 200, count: 140 }, 350), true],
])("a handler is named in place of the CPU only if it holds up the event loop: %s", (_, waits, isNamed) => {
  const shortage = { waitedPercent: 70, windowMs: 10_000 };
  const slowHandler = { kind: "command", name: "earn", ...shortage };
  expect(waits.shortage(10_000)).toEqual(isNamed ? { slowHandler } : { cpuShortage: shortage });
  expect(waits.causeOf(450, LAST_SECONDS).handler).toBe(isNamed ? "earn" : undefined);
});

test.each([
  ["all the time", 500, 400, 330, 80, 66],
  ["more than half of the time", 300, 200, 200, 40, 40],
  ["little more than a third of the time", 190, 190, 160, 38, 32],
])(
  "a slow handler that runs on a shared core for %s is named beside the CPU",
  (_, tookMs, lateMs, waitedMs, late, core) => {
    const waits = withCommands({ earn: tookMs }, lateMs, waitedMs);
    expect(waits.shortage(10_000)).toEqual({
      slowHandler: { kind: "command", name: "earn", waitedPercent: late, windowMs: 10_000 },
      cpuShortage: { waitedPercent: core, windowMs: 10_000 },
    });
    expect(waits.causeOf(450, LAST_SECONDS).handler).toBe("earn");
  },
);

test("a handler is not blamed for stalls during which it has not run", () => {
  const waits = new CpuWaits();
  for (let atMs = 1000; atMs <= 10_000; atMs += 1000) {
    for (const beforeMs of [900, 800, 700, 600]) {
      waits.noteHandler({ kind: "query", name: "busy" }, 90);
      waits.note(atMs - beforeMs, 0, 0);
    }
    waits.note(atMs, 500, 0);
  }
  expect(Object.keys(waits.shortage(10_000))).toEqual(["cpuShortage"]);
});

/** Notes, every 100 ms for 10 s, `count` queries of 0.5 ms for each name and then a sample. */
function withQuickQueries(count: Record<string, number>, lateMs: number, waitedMs = 0): CpuWaits {
  const waits = new CpuWaits();
  for (let atMs = 100; atMs <= 10_000; atMs += 100) {
    for (const [name, calls] of Object.entries(count))
      for (let call = 0; call < calls; call += 1) waits.noteHandler({ kind: "query", name }, 0.5);
    waits.note(atMs, lateMs, waitedMs);
  }
  return waits;
}

test.each([
  ["make the event loop late", { seatMap: 160 }, 70, 70],
  ["run in short turns, so that no timer is late", { seatMap: 160 }, 1, 80],
  ["take as much of the time as a slow handler that is named", { seatMap: 76 }, 1, 38],
  ["belong to two handlers", { prices: 70, seatMap: 90 }, 1, 80],
])("many quick queries are named by their sum if they %s", (_, count, lateMs, waitedPercent) => {
  expect(withQuickQueries(count, lateMs).shortage(10_000)).toEqual({
    slowHandler: { kind: "query", name: "seatMap", waitedPercent, windowMs: 10_000 },
  });
});

test("on a busy host, quick queries are named beside the CPU only if they take most of the time", () => {
  const namesOf = (seatMap: number): string[] => Object.keys(withQuickQueries({ seatMap }, 5, 80).shortage(10_000));
  expect([namesOf(140), namesOf(40)]).toEqual([["slowHandler", "cpuShortage"], ["cpuShortage"]]);
});

test("quick queries are not named if they leave the thread time, and are not blamed for a slow sync", () => {
  expect(withQuickQueries({ seatMap: 60 }, 1).shortage(10_000)).toEqual({});
  expect(withQuickQueries({ seatMap: 160 }, 1).causeOf(400, LAST_SECONDS)).toEqual({ cause: "disk", waitedPercent: 0 });
});

test("a handler is not named for a single pause that has fallen into one of its calls", () => {
  const waits = new CpuWaits();
  waits.noteHandler({ kind: "query", name: "seatMap" }, 6000);
  waits.note(10_000, 6000, 0);
  expect(waits.shortage(10_000)).toEqual({});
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
