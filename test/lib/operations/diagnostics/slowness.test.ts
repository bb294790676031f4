import { expect, test } from "vitest";
import { whyNotReady } from "../../../../src/lib/node/inspector.ts";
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
  const monitor = new SlownessMonitor({ state, log, readWaitMs, commandWaitMs: () => commandWaitMs });
  const run = (forMs, { syncMs = 10, roundTripMs = 10, waitMs = 0, isFull = false } = {}) => {
    commandWaitMs = waitMs;
    for (const endMs = nowMs + forMs; nowMs < endMs; nowMs += 10) {
      if (nowMs - state.diskBusySinceMs >= syncMs) {
        persisted(state, nowMs);
        on(state, { type: "propose", proposals: [{ requestId: 1, command: new Uint8Array(1) }] }, nowMs);
      }
      const answered = state.role.rounds.findLast(({ sentAtMs }) => nowMs - sentAtMs >= roundTripMs);
      if (answered) receiveFrom(state, b, 1, heartbeatAck(answered.round), nowMs);
      on(state, { type: "wake" }, nowMs);
      monitor.poll(nowMs, isFull);
    }
    return monitor.alarms;
  };
  return { state, run, logged };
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

test("reads that queue almost long enough to be refused raise an alarm, which ends when the wait gets shorter", () => {
  let waitMs = 450;
  const { run } = monitored(300, () => waitMs);
  expect(run(3_000)).toMatchObject([{ type: "readsQueued", node: "a", values: { waitMs: 450 } }]);
  waitMs = 200;
  expect(run(3_500)).toEqual([]);
});
