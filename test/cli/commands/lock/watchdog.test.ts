/**
 * Tests the watchdog of `graft lock`: a process that runs the user's program, and kills it before the lock can expire.
 * Time is virtual, and the process group is a fake.
 */
import { expect, test } from "vitest";
import { deadlineOf } from "../../../../src/cli/commands/lock/guarded-program.ts";
import { later, type ProgramEnd, Watchdog, type WatchdogReport } from "../../../../src/cli/commands/lock/watchdog.ts";

const at = (ms: number) => ({ monotonicMs: ms, wallMs: ms });

/**
 * Creates a watchdog that allows 200 ms between SIGTERM and SIGKILL. The fake process group ignores every signal, and
 * exits only when the test says so.
 */
function setUp(deadlineMs = 1000) {
  const host = {
    now: at(0),
    wakeMs: Number.POSITIVE_INFINITY,
    groupExists: true,
    isLive: true,
    end: (_: ProgramEnd): void => {},
  };
  const signals: string[] = [];
  const reports: WatchdogReport[] = [];
  const watchdog = new Watchdog({
    now: () => host.now,
    spawn(_, onEnd) {
      host.end = onEnd;
      return 42;
    },
    signalGroup(_, signal) {
      if (signal !== 0 && host.groupExists) signals.push(`${signal} at ${host.now.monotonicMs}`);
      return host.groupExists;
    },
    hasLiveProcess: () => host.isLive,
    wakeAfter(afterMs) {
      host.wakeMs = host.now.monotonicMs + afterMs;
    },
    report: (report) => reports.push(report),
  });
  const advanceTo = (ms: number): void => {
    while (host.wakeMs <= ms) {
      host.now = later(host.now, host.wakeMs - host.now.monotonicMs);
      host.wakeMs = Number.POSITIVE_INFINITY;
      watchdog.check();
    }
    host.now = later(host.now, ms - host.now.monotonicMs);
  };
  watchdog.handle({ type: "run", program: { argv: ["job"], env: {}, descriptors: [], graceMs: 200 } });
  watchdog.handle({ type: "deadline", deadline: at(deadlineMs) });
  return { watchdog, host, signals, reports, advanceTo };
}

const STARTED = { type: "started", pid: 42 };

test("if the lock is not renewed, the watchdog sends the program SIGTERM, and then SIGKILL before the lock can expire", () => {
  const { host, signals, reports, advanceTo } = setUp();
  advanceTo(5000);
  expect([signals, reports]).toEqual([["SIGTERM at 800", "SIGKILL at 1000"], [STARTED]]);
  host.end({ type: "signalled", signal: "SIGKILL" });
  expect(reports.at(-1)).toMatchObject({ type: "ended", wasLost: true });
});

test("the watchdog postpones SIGTERM and SIGKILL when it is given a later deadline", () => {
  const { watchdog, signals, advanceTo } = setUp();
  advanceTo(700);
  watchdog.handle({ type: "deadline", deadline: at(1700) });
  advanceTo(5000);
  expect(signals).toEqual(["SIGTERM at 1500", "SIGKILL at 1700"]);
});

test("if the watchdog is late in sending SIGTERM, it still sends SIGKILL on time", () => {
  const { watchdog, host, signals, advanceTo } = setUp();
  host.now = at(950);
  watchdog.check();
  advanceTo(5000);
  expect(signals).toEqual(["SIGTERM at 950", "SIGKILL at 1000"]);
});

test("the watchdog kills the program when the host wakes up from sleep after the deadline", () => {
  const { host, signals, advanceTo } = setUp();
  host.now = { monotonicMs: 0, wallMs: 60_000 };
  advanceTo(5000);
  expect(signals).toEqual(["SIGTERM at 250", "SIGKILL at 250"]);
});

test("if the lock is about to expire, the watchdog starts the program only after the lock is renewed", () => {
  const { watchdog, reports } = setUp(150);
  expect(reports).toEqual([]);
  watchdog.handle({ type: "deadline", deadline: at(1000) });
  expect(reports).toEqual([STARTED]);
});

test("the watchdog never starts the program if the lock is lost or a stop signal arrives first", () => {
  for (const request of [{ type: "lost" }, { type: "signal", signal: "SIGINT" }] as const) {
    const { watchdog, reports } = setUp(150);
    watchdog.handle(request);
    watchdog.handle({ type: "deadline", deadline: at(1000) });
    expect(reports).toMatchObject([{ type: "ended", wasLost: request.type === "lost" }]);
  }
});

test("the watchdog reports the program's exit only after the processes that it left behind are killed", () => {
  const { host, signals, reports, advanceTo } = setUp();
  host.end({ type: "exited", code: 7 });
  advanceTo(299);
  expect(reports).toEqual([STARTED]);
  advanceTo(300);
  expect(signals).toEqual(["SIGTERM at 100", "SIGKILL at 300"]);
  expect(reports.at(-1)).toEqual({
    type: "ended",
    end: { type: "exited", code: 7 },
    wasLost: false,
    leftProcesses: true,
  });
});

test.each([
  ["is gone", { groupExists: false }],
  ["is a zombie", { isLive: false }],
])("a child process that %s shortly after the program's exit is not reported as a leftover process", (_, change) => {
  const { host, reports, advanceTo } = setUp();
  host.end({ type: "exited", code: 0 });
  advanceTo(50);
  Object.assign(host, change);
  advanceTo(5000);
  expect(reports.at(-1)).toMatchObject({ type: "ended", leftProcesses: false });
});

test("if the program exits but its child processes remain, the watchdog kills them before the lock can expire", () => {
  const { host, signals, advanceTo } = setUp(225);
  host.end({ type: "exited", code: 0 });
  advanceTo(5000);
  expect(signals).toEqual(["SIGTERM at 25", "SIGKILL at 225"]);
});

test("the watchdog reports the program's exit at once if no child process remains", () => {
  const { host, signals, reports } = setUp();
  host.groupExists = false;
  host.end({ type: "exited", code: 0 });
  expect([signals, reports.at(-1)?.type]).toEqual([[], "ended"]);
});

test("if `graft lock` dies, the watchdog sends the program SIGTERM at once, and SIGKILL after the grace period", () => {
  const { watchdog, signals, advanceTo } = setUp();
  watchdog.orphaned();
  advanceTo(5000);
  expect(signals).toEqual(["SIGTERM at 0", "SIGKILL at 200"]);
});

test("if `graft lock` dies after it has forwarded SIGTERM to the program, the watchdog sends SIGKILL at once", () => {
  const { watchdog, signals, advanceTo } = setUp();
  watchdog.handle({ type: "signal", signal: "SIGTERM" });
  advanceTo(100);
  watchdog.orphaned();
  expect(signals.at(-1)).toBe("SIGKILL at 100");
});

test("the deadline for killing the program is before the lock's expiry, even if `graft lock` is paused while computing it", () => {
  let nowMs = 0;
  const remainingMs = (): number => {
    const left = 1000 - nowMs;
    nowMs += 600;
    return left;
  };
  expect(deadlineOf(remainingMs, 1000, () => at(nowMs))).toEqual(at(950));
});
