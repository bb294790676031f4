import { expect, test } from "vitest";
import { timeoutsToTry } from "../../../src/lab/timing/choice.ts";
import { NO_CONDITIONS } from "../../../src/lab/timing/conditions.ts";

const sites = (sizes: object) => ({ sites: sizes, rttMs: { "eu:us": 10, "eu:asia": 150, "us:asia": 10 } });

test.each([
  ["a local network", { rttMs: 1, pauseMs: 100 }, 50],
  ["a round trip of 150 ms", { rttMs: 150, pauseMs: 100 }, 300],
  ["a round trip of 2 s", { rttMs: 2000 }, 2000],
  ["long pauses", { rttMs: 80, pauseMs: 700 }, 300],
  ["a far site that a majority may need", { rttMs: 150, layout: sites({ eu: 2, us: 2, asia: 1 }) }, 150],
  ["a far site that no majority needs", { rttMs: 150, layout: sites({ eu: 1, us: 5, asia: 1 }) }, 50],
])("no timeout below the round trip to a majority is tried on %s", (_, conditions, shortestMs) => {
  expect(timeoutsToTry({ ...NO_CONDITIONS, ...conditions })[0].minMs).toBe(shortestMs);
});
