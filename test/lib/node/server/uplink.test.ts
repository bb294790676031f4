import { expect, test } from "vitest";
import { Uplink } from "../../../../src/lib/node/server/flow/uplink.ts";

test("a probe ends within three round trips, although small answers are sent all the time", async () => {
  const [ROUND_TRIP_MS, pings] = [60, []];
  let [nowMs, roomAtMs, longestMs] = [0, 0, 0];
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
