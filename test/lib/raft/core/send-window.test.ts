/**
 * Unit tests of the send window, which limits the unacknowledged bytes that a leader has in flight to one follower.
 * `test/lib/raft/driver/slow-link.sim.release.test.ts` tests the window over simulated links.
 */
import { expect, test } from "vitest";
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import {
  newWindow,
  probeIdleLink,
  WINDOW_BYTES_MAX,
  WINDOW_BYTES_MIN,
  windowBytes,
} from "../../../../src/lib/raft/core/extensions/send-window.ts";
import { IN_FLIGHT_MESSAGES_MAX, UNSTORED_MAX } from "../../../../src/lib/raft/core/progress.ts";
import type { ServerState } from "../../../../src/lib/raft/core/state.ts";
import { appendAck, b, heartbeatAck, leader, on, persisted, receiveFrom, sentMessages, TIMING } from "./unit.ts";

const COMMAND = new Uint8Array(1000);

function propose(state: ServerState, count: number, nowMs: number): Effect[] {
  const proposals = Array.from({ length: count }, (_, requestId) => ({ requestId, command: COMMAND }));
  return on(state, { type: "propose", proposals }, nowMs);
}

const entriesToB = (effects: readonly Effect[]) =>
  sentMessages(effects).flatMap(({ to, body }) => (to === b.id && body.type === "appendEntries" ? body.entries : []));

const windowOfB = ({ role }: ServerState) => (role.name === "leader" ? role.progress.get(b.id)?.window : undefined);

/**
 * Returns a leader whose send window to follower b has grown to its maximum and is full. The leader has just sent its
 * second heartbeat.
 */
function busyLeader() {
  const { state, nowMs } = leader();
  persisted(state, nowMs);
  receiveFrom(state, b, 1, heartbeatAck(1, 1), nowMs);
  let sent = entriesToB(propose(state, 4000, nowMs));
  let matchIndex = 1;
  while (windowOfB(state)?.limitBytes !== WINDOW_BYTES_MAX && sent.length > 0) {
    matchIndex = sent.at(-1)?.index ?? 0;
    sent = entriesToB(receiveFrom(state, b, 1, appendAck(matchIndex), nowMs));
  }
  persisted(state, nowMs);
  on(state, { type: "wake" }, nowMs);
  const heartbeatAtMs = nowMs + TIMING.heartbeatMs;
  on(state, { type: "wake" }, heartbeatAtMs);
  expect(windowOfB(state)?.limitBytes).toBe(WINDOW_BYTES_MAX);
  const inFlight = state.role.name === "leader" ? state.role.progress.get(b.id)?.inFlight : [];
  return { state, heartbeatAtMs, matchIndex, lastSent: inFlight?.at(-1)?.lastIndex ?? 0 };
}

test("the longer a heartbeat is delayed behind entries, the less unacknowledged data the leader sends to that follower", () => {
  const { state, heartbeatAtMs, matchIndex, lastSent } = busyLeader();
  receiveFrom(state, b, 1, heartbeatAck(2, lastSent, matchIndex), heartbeatAtMs + 8 * TIMING.heartbeatMs);
  expect(windowOfB(state)?.limitBytes).toBeLessThan(WINDOW_BYTES_MAX / 6);
  expect(windowOfB(state)?.limitBytes).toBeGreaterThan(WINDOW_BYTES_MAX / 10);
});

test("the leader does not shrink the send window when entries are acknowledged late, because the follower's disk may be the cause", () => {
  const { state, heartbeatAtMs, matchIndex, lastSent } = busyLeader();
  receiveFrom(state, b, 1, heartbeatAck(2, lastSent, matchIndex), heartbeatAtMs + 1);
  receiveFrom(state, b, 1, appendAck(lastSent), heartbeatAtMs + 8 * TIMING.heartbeatMs);
  expect(windowOfB(state)?.limitBytes).toBe(WINDOW_BYTES_MAX);
});

test("the leader keeps sending to a follower that has received entries but not yet stored them, up to a byte limit", () => {
  const { state, heartbeatAtMs, matchIndex, lastSent } = busyLeader();
  propose(state, 12_000, heartbeatAtMs);
  let received = lastSent;
  for (let answers = 0; answers < IN_FLIGHT_MESSAGES_MAX; answers++)
    received += entriesToB(receiveFrom(state, b, 1, heartbeatAck(2, received, matchIndex), heartbeatAtMs + 1)).length;
  expect(((received - matchIndex) * COMMAND.length) / UNSTORED_MAX.bytes).toBeCloseTo(1, 1);
});

test("when all heartbeats become slower, the leader briefly shrinks the send window to its minimum to measure the new round-trip time", () => {
  const window = newWindow();
  const limits = Array.from({ length: 40 }, (_, round) => {
    window.heartbeat = { round, sentAtMs: 100 * round, bytesAhead: 10_000, isBehindOneMessage: false };
    probeIdleLink(window, round, 100 * round + (round === 0 ? 1 : 90), TIMING);
    return windowBytes(window);
  });
  expect(limits.filter((bytes) => bytes === WINDOW_BYTES_MIN)).toHaveLength(2);
  expect(window).toMatchObject({ idleRoundTripMs: 90, baseRoundTripMs: 90 });
});

test("after entries are lost on the way to a follower, the leader resends only a small batch at first", () => {
  const { state, heartbeatAtMs, matchIndex } = busyLeader();
  const again = entriesToB(receiveFrom(state, b, 1, heartbeatAck(2, matchIndex), heartbeatAtMs + 1));
  expect(again.map(({ index }) => index - matchIndex)).toEqual([1, 2, 3]);
});
