/**
 * Tests when a leader raises the memory alarm, which makes the store refuse writes while a voter is short of memory.
 * The test controls the leader's memory readings and plays the followers.
 */
import { expect, test } from "vitest";
import type { FollowerStatus } from "../../../../src/lib/raft/core/message.ts";
import { UNCOMMITTED_ENTRIES_MAX } from "../../../../src/lib/raft/core/propose.ts";
import { configurationIn } from "../../../../src/lib/raft/core/state.ts";
import { decodeEnvelope } from "../../../../src/lib/service/apply/envelope.ts";
import { CALM_MS } from "../../../../src/lib/service/memory/alarm-decision.ts";
import { settled } from "../../raft/driver/network-rig.ts";
import {
  heartbeatAck,
  member,
  type Rig,
  type RigOptions,
  readyLeader,
  statusOf,
  TIMING,
} from "../../raft/driver/rig.ts";

async function guarded(options: RigOptions = {}) {
  const meter = { percent: 10, reads: 0 };
  const read = () => {
    meter.reads += 1;
    return { heapBytes: 0, heapLimitBytes: 1, residentBytes: 8 * meter.percent, residentLimitBytes: 1000 };
  };
  const openMemoryMeter = () => ({ read, close: () => undefined });
  const rig = await readyLeader({ openMemoryMeter, ...options });
  return { rig, meter };
}

/** Advances time by `forMs`, while the followers store all entries and answer each heartbeat with their `statuses`. */
function pass(rig: Rig, forMs: number, statuses: Record<string, Partial<FollowerStatus>> = { n2: {}, n3: {} }): void {
  for (let ms = 0; ms < forMs; ms += TIMING.heartbeatMs) {
    rig.clock.pass(TIMING.heartbeatMs);
    rig.storage.sync();
    const round = rig.sentOf("heartbeat").at(-1)?.body.round ?? 0;
    const last = rig.state.log.entries.at(-1)?.index ?? rig.state.commitIndex;
    for (const [id, status] of Object.entries(statuses)) {
      rig.acknowledge(id, 1, last);
      rig.receive(id, 1, { ...heartbeatAck(round, last), status: statusOf(status) });
    }
  }
}

const loggedEntries = ({ state }: Rig) =>
  state.log.entries.filter((entry) => entry.type === "command" && decodeEnvelope(entry.command)?.type === "logged");

const propose = (rig: Rig, bytes: number) =>
  rig.request({ type: "propose", clientId: 0, sequence: 0, command: new Uint8Array(bytes) });

test("a leader that exceeds its memory budget appends no memory alarm until the raise of the feature level is committed", async () => {
  const { rig, meter } = await guarded({ featureLevel: 1, preferences: statusOf() });
  meter.percent = 110;
  for (let ms = 0; ms < 400; ms += TIMING.heartbeatMs) {
    pass(rig, TIMING.heartbeatMs, {});
    rig.receive("n2", 1, heartbeatAck(rig.sentOf("heartbeat").at(-1)?.body.round ?? 0));
  }
  expect([rig.role, loggedEntries(rig)]).toEqual(["leader", []]);
  pass(rig, 200);
  expect(loggedEntries(rig)).toHaveLength(1);
});

test("a leader logs no command of the operator until the raise of the feature level is committed", async () => {
  const { rig } = await guarded({ featureLevel: 1, preferences: statusOf() });
  const answers: unknown[] = [];
  rig.driver.application.operatorHost.logCommand(rig.store.memoryAlarmCommand("n2"), (answer) => answers.push(answer));
  rig.clock.settle();
  expect([answers, loggedEntries(rig)]).toMatchObject([[{ code: "NOT_LEADER" }], []]);
});

test("a leader that has used up its memory budget appends one memory alarm to the Raft log, and logs an error when the alarm is applied", async () => {
  const { rig, meter } = await guarded();
  meter.percent = 99;
  pass(rig, 200);
  expect(rig.store.memoryAlarm).toBeNull();
  meter.percent = 100;
  rig.clock.pass(3 * TIMING.heartbeatMs);
  pass(rig, 200);
  expect([rig.store.memoryAlarm, loggedEntries(rig).length]).toEqual(["n1", 1]);
  expect(rig.logged).toContainEqual({ level: "error", message: expect.stringContaining("memory alarm is raised") });
});

test("a learner that exceeds its memory budget does not raise the memory alarm", async () => {
  const { rig } = await guarded();
  rig.driver.admit(member("n4"), 4);
  pass(rig, 20);
  const round = rig.sentOf("heartbeat").at(-1)?.body.round ?? 0;
  rig.receive("n4", 1, { ...heartbeatAck(round), status: statusOf({ memoryPercent: 120 }) });
  pass(rig, 100);
  expect(configurationIn(rig.state).learners).toEqual([member("n4")]);
  expect(rig.store.memoryAlarm).toBeNull();
});

test("a memory alarm stays raised while the voter that caused it is replaying its log, however little memory it uses so far", async () => {
  const { rig } = await guarded();
  pass(rig, 100, { n2: { memoryPercent: 100 }, n3: {} });
  pass(rig, CALM_MS + 200, { n2: { memoryPercent: 5, isReplaying: true }, n3: {} });
  expect(rig.store.memoryAlarm).toBe("n2");
  pass(rig, CALM_MS + 200);
  expect(rig.store.memoryAlarm).toBeNull();
});

test("when two voters exceed their memory budgets, the memory alarm names the second once the first has recovered", async () => {
  const { rig } = await guarded();
  pass(rig, 100, { n2: {}, n3: { memoryPercent: 100 } });
  pass(rig, 100, { n2: { memoryPercent: 105 }, n3: { memoryPercent: 95 } });
  expect(rig.store.memoryAlarm).toBe("n3");
  pass(rig, 100, { n2: { memoryPercent: 105 }, n3: {} });
  expect(rig.store.memoryAlarm).toBe("n2");
});

test("the leader appends the memory alarm even when client commands have reached the limit of uncommitted entries", async () => {
  const { rig, meter } = await guarded();
  meter.percent = 99;
  pass(rig, 1000);
  rig.clock.pass(TIMING.heartbeatMs - 1);
  meter.percent = 100;
  const clock = rig.clock.nowMs() + 2 * TIMING.heartbeatMs;
  rig.clock.nowMs = () => clock;
  for (let count = 0; count < UNCOMMITTED_ENTRIES_MAX; count++) propose(rig, 1);
  rig.clock.settle();
  expect(loggedEntries(rig)).toHaveLength(1);
});

test.each([
  [69, false],
  [75, true],
])(
  "a node that is short of memory takes a snapshot ahead of schedule (%i percent of its budget used, snapshot taken: %s)",
  async (percent, isTaken) => {
    const { rig, meter } = await guarded();
    meter.percent = percent;
    for (let count = 0; count < 20; count++) propose(rig, 250_000);
    pass(rig, 100);
    expect(await hasSnapshot(rig)).toBe(isTaken);
  },
);

test("during a memory alarm, a leader with a long log accepts only small commands until it has taken a snapshot", async () => {
  const { rig } = await guarded();
  const short = { n2: { memoryPercent: 100 }, n3: {} };
  for (let count = 0; count < 20; count++) propose(rig, 250_000);
  pass(rig, 100, short);
  const large = propose(rig, 2000);
  const small = propose(rig, 200);
  pass(rig, 40, short);
  expect([large.answers, small.answers]).toMatchObject([
    [{ code: "OVERLOADED", mayHaveExecuted: false }],
    [{ type: "ok" }],
  ]);
  expect(await hasSnapshot(rig)).toBe(true);
  const again = propose(rig, 2000);
  pass(rig, 40, short);
  expect(again.answers).toMatchObject([{ type: "ok" }]);
});

/** Lets any snapshot in progress finish, and returns whether the node has a snapshot. */
async function hasSnapshot(rig: Rig): Promise<boolean> {
  for (let turn = 0; turn < 100; turn++) {
    await settled();
    rig.clock.settle();
  }
  return rig.state.snapshot !== null;
}

test("an idle node measures its memory use once a second, and again right after it has applied an entry", async () => {
  const { rig, meter } = await guarded();
  pass(rig, 100);
  meter.reads = 0;
  pass(rig, 3000);
  expect(meter.reads).toBe(3);
  meter.percent = 100;
  propose(rig, 1);
  pass(rig, 100);
  expect(rig.store.memoryAlarm).toBe("n1");
});

test.each([
  { bytes: 100, percent: 10, reads: 5 },
  { bytes: 300_000, percent: 10, reads: 50 },
  { bytes: 100, percent: 70, reads: 50 },
])(
  "a node at $percent% of its memory budget that applies $bytes bytes every 20 ms measures its memory use $reads times a second",
  async ({ bytes, percent, reads }) => {
    const { rig, meter } = await guarded();
    meter.percent = percent;
    pass(rig, 1500);
    for (let count = -10; count < 50; count++) {
      if (count === 0) meter.reads = 0;
      for (const half of [bytes / 2, bytes / 2]) propose(rig, half);
      pass(rig, 20);
    }
    expect(meter.reads).toBe(reads);
  },
);
