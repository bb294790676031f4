import { expect, test } from "vitest";
import { whyNotReady } from "../../../../src/lib/node/inspector.ts";
import { CpuWaits } from "../../../../src/lib/operations/diagnostics/cpu-waits.ts";
import { SlownessMonitor } from "../../../../src/lib/operations/diagnostics/slowness.ts";
import { configurationOfVoters, FEATURE_LEVEL_MAX } from "../../../../src/lib/raft/core/types.ts";
import { a, b, c, heartbeatAck, leader, on, persisted, receiveFrom } from "../../raft/core/unit.ts";

/**
 * Runs a slowness monitor on a leader that always has entries to write. Only the follower b answers the leader, which
 * does not step down for a slow disk.
 */
function monitored(leaseMs = 300, readWaitMs = () => 0) {
  let { state, nowMs } = leader({ configuration: configurationOfVoters([a, b, c], leaseMs, FEATURE_LEVEL_MAX) });
  const logged = [];
  const keep = (level) => (_values, message) => logged.push(`${level}: ${message}`);
  let commandWaitMs = 0;
  const log = { info: keep("info"), warn: keep("warn") };
  const cpuWaits = new CpuWaits();
  const monitor = new SlownessMonitor({ state, log, cpuWaits, readWaitMs, commandWaitMs: () => commandWaitMs });
  const run = (
    forMs,
    { syncMs = 10, roundTripMs = 10, waitMs = 0, isFull = false, lateMs = null, handler = null } = {},
  ) => {
    commandWaitMs = waitMs;
    for (const endMs = nowMs + forMs; nowMs < endMs; nowMs += 10) {
      if (nowMs - state.diskBusySinceMs >= syncMs) {
        persisted(state, nowMs);
        on(state, { type: "propose", proposals: [{ requestId: 1, command: new Uint8Array(1) }] }, nowMs);
      }
      const answered = state.role.rounds?.findLast(({ sentAtMs }) => nowMs - sentAtMs >= roundTripMs);
      if (answered) receiveFrom(state, b, 1, heartbeatAck(answered.round), nowMs);
      on(state, { type: "wake" }, nowMs);
      if (handler !== null) cpuWaits.noteHandler({ kind: "command", name: handler }, 9);
      if (lateMs !== null && nowMs % 100 < 10) cpuWaits.note(nowMs, lateMs, 0);
      monitor.poll(nowMs, isFull);
    }
    return monitor.alarms;
  };
  return { state, run, logged, monitor, endedAlarmsAt: (term) => monitor.endedAlarmsAt(term, nowMs) };
}

test("a slow disk raises a diskSlow alarm, which is logged once and ends when the disk is fast again", () => {
  const { run, logged } = monitored();
  expect(run(10_000, { syncMs: 430 })).toMatchObject([{ type: "diskSlow", node: "a", values: { syncMs: 430 } }]);
  expect(run(4_000)).toEqual([]);
  expect(logged).toEqual([
    expect.stringMatching(/^warn: the disk of a is slow, or the node is short of CPU: a sync has taken 430 ms/),
    "info: the alarm diskSlow has ended",
  ]);
});

test.each([
  ["disk", 0, /^warn: the disk of a is slow: a sync has taken/],
  ["cpu", 90, /^warn: a is short of CPU: a sync has taken/],
])("a slow sync is put down to the %s by the event loop's delay, until its alarm ends", (cause, lateMs, line) => {
  const { run, logged, monitor } = monitored();
  run(1_000, { lateMs });
  expect(monitor.hasSlowSync).toBe(false);
  const [{ values }] = run(10_000, { syncMs: 430, lateMs });
  expect(values).toEqual({ syncMs: 430, cause, waitedPercent: expect.closeTo(lateMs, -1) });
  expect(logged).toEqual([expect.stringMatching(line)]);
  expect(monitor.hasSlowSync).toBe(true);
  expect(run(2_800, { lateMs: 0 })).toMatchObject([{ values: { cause } }]);
});

test.each([
  ["diskSlow", { syncMs: 430 }],
  ["leaseTooShort", { roundTripMs: 250 }],
])("the alarm %s names the handler that holds up the event loop, and neither CPU nor connection", (type, slowness) => {
  const [alarm] = monitored().run(10_000, { ...slowness, lateMs: 80, handler: "earn" });
  expect(alarm).toMatchObject({ type, values: { handler: "earn", handlerKind: "command" } });
  expect(alarm.message).toContain('the command "earn"');
  expect(alarm.message).not.toMatch(/CPU|connection/);
});

test("an ended alarm is kept with its worst value for the elections that it has lasted through, and for no other", () => {
  const { run, state, endedAlarmsAt } = monitored();
  const { term } = state;
  run(2_000, { waitMs: 9_000 });
  run(4_000);
  expect(endedAlarmsAt(term + 1)).toEqual([]);
  run(2_000, { waitMs: 5_000 });
  run(4_000, { waitMs: 3_000 });
  state.term += 1;
  expect(endedAlarmsAt(term + 1)).toEqual([]);
  run(13_000);
  const ended = { type: "commandsQueued", node: "a", values: { waitMs: 5_000 }, endedAgoMs: 10_100 };
  expect([term, term + 1, term + 2].map(endedAlarmsAt)).toMatchObject([[], [ended], []]);
});

test("the ended alarm of a leader that has stepped down belongs to the next term, even before it has heard of that term", () => {
  const { run, state, endedAlarmsAt } = monitored();
  const { term } = state;
  run(3_000, { roundTripMs: 200 });
  run(8_000, { roundTripMs: Infinity });
  expect(state.term).toBe(term);
  expect(endedAlarmsAt(term + 1)).toMatchObject([{ type: "leaseTooShort", values: { roundTripMs: 200 } }]);
});

test("a single spike in disk latency, round-trip time and queueing time raises no alarm", () => {
  const { run, logged } = monitored();
  run(600, { syncMs: 500, roundTripMs: 300, waitMs: 5_000 });
  run(5_000);
  expect(logged).toEqual([]);
});

test("a disk that hangs is first reported as slow, and then as hung, which makes its node unready", () => {
  const { run, state } = monitored();
  expect(run(2_000, { syncMs: Infinity })).toMatchObject([{ type: "diskSlow" }]);
  const alarms = run(24_000, { syncMs: Infinity });
  expect(alarms).toMatchObject([{ type: "diskHung", node: "a" }]);
  expect(whyNotReady(state, { role: "leader", leader: "a", lastContactMs: 10 }, alarms)).toBe("diskHung");
});

test("a full disk is not reported as slow", () => {
  expect(monitored().run(5_000, { syncMs: Infinity, isFull: true })).toEqual([]);
});

test("a round trip that is too slow for the leader's lease raises an alarm, which advises a leaseMs that is long enough", () => {
  // The leader relies on its lease for 270 ms, and sends a heartbeat every 100 ms.
  expect(monitored().run(5_000, { roundTripMs: 160 })).toEqual([]);
  expect(monitored().run(5_000, { roundTripMs: 180 })).toMatchObject([{ type: "leaseTooShort" }]);
  const values = {
    roundTripMs: 200,
    leaseMs: 300,
    advisedLeaseMs: 500,
    advisedTimeoutMinMs: 750,
    advisedTimeoutMaxMs: 1500,
  };
  expect(monitored().run(5_000, { roundTripMs: 200 })).toMatchObject([{ type: "leaseTooShort", values }]);
  expect(monitored(500).run(5_000, { roundTripMs: 200 })).toEqual([]);
  expect(monitored(0).run(5_000, { roundTripMs: 200 })).toEqual([]);
});

test("the log of a lease that is too short names the leader's connection and another leader before the timeouts", () => {
  const { run, logged } = monitored();
  run(5_000, { roundTripMs: 200 });
  expect(logged).toEqual([expect.stringMatching(/connection to NATS.*graft members lead.*election timeouts of 750/)]);
});

test("commands that queue for seconds raise an alarm", () => {
  const { run } = monitored();
  expect(run(3_000, { waitMs: 1_000 })).toEqual([]);
  expect(run(3_000, { waitMs: 3_000 })).toMatchObject([
    { type: "commandsQueued", node: "a", values: { waitMs: 3_000 } },
  ]);
});

test("commands that wait for space raise no alarm about the clients' load", () => {
  expect(monitored().run(6_000, { waitMs: 3_000, isFull: true })).toEqual([]);
  const { run, state } = monitored();
  // The leader has space, but the only follower that answers has none.
  state.role.progress.get(b.id).diskFullAtMs = Number.POSITIVE_INFINITY;
  expect(run(6_000, { waitMs: 3_000 })).toEqual([]);
});

test("reads that queue almost long enough to be refused raise an alarm, which ends when the wait gets shorter", () => {
  let waitMs = 450;
  const { run } = monitored(300, () => waitMs);
  expect(run(3_000)).toMatchObject([{ type: "readsQueued", node: "a", values: { waitMs: 450 } }]);
  waitMs = 200;
  expect(run(3_500)).toEqual([]);
});
