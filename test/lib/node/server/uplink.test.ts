import { expect, test } from "vitest";
import { Uplink } from "../../../../src/lib/node/server/flow/uplink.ts";

test("the leader pauses large answers for at most three round trips while it measures its latency to NATS, even if small answers keep flowing", async () => {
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

test("the leader keeps its backlog of answers to NATS short, even if replication traffic inflates the measured latency", async () => {
  const BYTES_PER_MS = 10_000;
  const ENTRIES_MS = 30;
  const pings = [];
  let nowMs = 0;
  let freeAtMs = 0;
  let longestMs = 0;
  let probes = 0;
  let hasAnswered = false;
  const flush = () => {
    // The connection is idle only while latency is being measured, so this puts log entries ahead of each such ping.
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

test("the leader pauses large answers only briefly to measure its latency to NATS, even after that latency has risen permanently", async () => {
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
