import { expect, test } from "vitest";
import { Uplink } from "../../../../src/lib/node/server/flow/uplink.ts";

test("a probe ends within three round trips, although small answers are sent all the time", async () => {
  const ROUND_TRIP_MS = 60;
  const pings = [];
  let nowMs = 0;
  let roomAtMs = 0;
  let longestMs = 0;
  const link = { isUp: true, flush: () => new Promise((pong) => pings.push({ atMs: nowMs + ROUND_TRIP_MS, pong })) };
  const uplink = new Uplink(link, { nowMs: () => nowMs }, () => {});
  uplink.restart();
  for (; nowMs < 12_000; nowMs += 5) {
    while (pings[0]?.atMs <= nowMs) pings.shift().pong();
    await new Promise(setImmediate);
    uplink.sent(20);
    for (; uplink.hasRoom; roomAtMs = nowMs) uplink.sent(100_000);
    longestMs = Math.max(longestMs, nowMs - roomAtMs);
  }
  expect(longestMs).toBeGreaterThan(ROUND_TRIP_MS);
  expect(longestMs).toBeLessThanOrEqual(3 * ROUND_TRIP_MS);
});

test("log entries ahead of a probe's ping do not lengthen the queue of answers", async () => {
  const BYTES_PER_MS = 10_000;
  const ENTRIES_MS = 30;
  const pings = [];
  let nowMs = 0;
  let freeAtMs = 0;
  let longestMs = 0;
  let probes = 0;
  let hasAnswered = false;
  const flush = () => {
    // The connection is idle only during a probe, so this puts log entries in front of each probe's ping.
    if (nowMs > 1000 && hasAnswered && freeAtMs <= nowMs) {
      freeAtMs = nowMs + ENTRIES_MS;
      probes = probes + 1;
    }
    hasAnswered = freeAtMs > nowMs && pings.length > 0;
    return new Promise((pong) => pings.push({ atMs: Math.max(nowMs, freeAtMs) + 1, pong }));
  };
  const uplink = new Uplink({ isUp: true, flush }, { nowMs: () => nowMs }, () => {});
  uplink.restart();
  for (; nowMs < 9000; nowMs += 1) {
    while (pings[0]?.atMs <= nowMs) pings.shift().pong();
    await new Promise(setImmediate);
    while (uplink.hasRoom) {
      freeAtMs = Math.max(nowMs, freeAtMs) + 1;
      longestMs = Math.max(longestMs, freeAtMs - nowMs);
      uplink.sent(BYTES_PER_MS);
    }
  }
  expect(probes).toBeGreaterThan(1);
  expect(longestMs).toBeLessThan(ENTRIES_MS);
});

test("a probe ends although each of its pings takes longer than the base delay", async () => {
  const pings = [];
  let nowMs = 0;
  let roomAtMs = 0;
  const flush = () => new Promise((pong) => pings.push({ atMs: nowMs + (nowMs < 1000 ? 5 : 200), pong }));
  const uplink = new Uplink({ isUp: true, flush }, { nowMs: () => nowMs }, () => {});
  uplink.restart();
  for (; nowMs < 6000; nowMs += 5) {
    while (pings[0]?.atMs <= nowMs) pings.shift().pong();
    await new Promise(setImmediate);
    for (; uplink.hasRoom; roomAtMs = nowMs) uplink.sent(100_000);
    expect(nowMs - roomAtMs).toBeLessThanOrEqual(3 * 200);
  }
});
