/** Which losses of a site a cluster survives, and which of them is the hardest. */
import { expect, test } from "vitest";
import { type SiteLayout, siteLayoutOf } from "../../../src/lab/faults/sites.ts";
import { criticalSitesOf, hardestStateOf, quorumRttMs } from "../../../src/lab/timing/site-plan.ts";

const layoutOf = (sites: Record<string, number>, rttMs: Record<string, number> | number = 80) =>
  siteLayoutOf(Object.entries(sites), typeof rttMs === "number" ? rttMs : Object.entries(rttMs)) as SiteLayout;

const WORLD = layoutOf({ eu: 2, us: 2, asia: 1 }, { "eu:us": 80, "eu:asia": 240, "us:asia": 150 });

test.each([
  ["eu", null, 80],
  ["asia", null, 150],
  ["us", "eu", 150],
  ["eu", "us", 240],
  ["eu", "asia", 80],
])("a leader in %s, with %s lost, hears from a majority in %i ms", (site, lost, rttMs) => {
  expect(quorumRttMs(WORLD, site, lost)).toBe(rttMs);
});

test.each([
  [{ eu: 2, us: 2, asia: 1 }, []],
  [{ eu: 1, us: 2 }, ["us"]],
  [{ eu: 2, us: 1, asia: 1 }, ["eu"]],
  [{ eu: 2, us: 2 }, ["eu", "us"]],
])("of the sites %j, the loss of %j leaves no majority", (sites, critical) => {
  expect(criticalSitesOf(layoutOf(sites))).toEqual(critical);
});

test("the hardest state puts a leader farthest from a majority, and in a tie takes the most nodes", () => {
  expect(hardestStateOf(WORLD)).toEqual({ lost: "us", leader: "eu" });
  expect(hardestStateOf(layoutOf({ asia: 1, eu: 2, us: 2 }))?.lost).toBe("eu");
  expect(hardestStateOf(layoutOf({ eu: 2, asia: 1 }))).toEqual({ lost: null, leader: "asia" });
  expect(hardestStateOf(layoutOf({ eu: 2, us: 2 }))).toBeNull();
});
