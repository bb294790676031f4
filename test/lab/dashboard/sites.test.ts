/** The sites on the page: where they stand, which of them are lost, and where "Split the network" cuts. */
import { describe, expect, test } from "vitest";
import { faultMark } from "../../../src/lab/dashboard/fault-mark.ts";
import { Feed } from "../../../src/lab/dashboard/feed.ts";
import { LabObserver } from "../../../src/lab/dashboard/lab-observer.ts";
import { ARC_RADIUS, distance, overlaps } from "../../../src/lab/dashboard/page/geometry.ts";
import { Model } from "../../../src/lab/dashboard/page/model.ts";
import { linkState, lostSitesOf, shownSitesOf, splitCommand } from "../../../src/lab/dashboard/page/reach.ts";
import { layoutOfSites } from "../../../src/lab/dashboard/page/site-layout.ts";
import { nodeSitesOf } from "../../../src/lab/faults/sites.ts";
import { DEFAULT_TIMING } from "../../../src/lib/raft/core/types.ts";
import { view } from "./scripted-page.ts";

const WORLD = { eu: 2, us: 2, asia: 1 };

function clusterOf(sizes: Record<string, number>, { leader = "n1", down = [], learners = [] } = {}) {
  const nodeSites = nodeSitesOf({ sites: sizes, rttMs: {} });
  const nodes = [...nodeSites.keys()].map((id) => ({
    id,
    isDown: down.includes(id),
    isStarting: false,
    viewAtMs: 0,
    view: view({ role: id === leader ? "leader" : "follower", isVoter: !learners.includes(id) }),
  }));
  return { nodes, sites: shownSitesOf({ sites: Object.fromEntries(nodeSites) } as never, nodes) };
}

describe.each([
  ["a desktop", { width: 570, height: 340 }],
  ["a projector", { width: 380, height: 268 }],
  ["a phone", { width: 352, height: 352 }],
])("on %s", (_, space) => {
  const SHAPES = [[3], [1, 2], [1, 1, 1], [2, 2, 1], [3, 3, 3], [5, 4], [7, 1, 1], [2, 3, 2, 2], [1, 1, 1, 1, 1]];
  const layoutFor = (sizes: number[]) =>
    layoutOfSites(clusterOf(Object.fromEntries(sizes.map((size, at) => [`site-${at}`, size]))).sites, space);

  test.each([...SHAPES, Array(16).fill(2), [2, 20]].map((sizes) => [sizes]))(
    "with sites of %j nodes, each node stands in its own area, and nothing overlaps or leaves the picture",
    (sizes) => {
      const { places, sites, viewBox } = layoutFor(sizes);
      const [left, top, width, height] = viewBox.split(" ").map(Number);
      const boxes = [...sites.areas.map(({ box }) => box), ...sites.routes.map(({ label }) => label)];
      for (const box of boxes) {
        expect(boxes.filter((other) => overlaps(box, other))).toEqual([box]);
        const margins = [
          box.x - left,
          box.y - top,
          left + width - box.x - box.width,
          top + height - box.y - box.height,
        ];
        expect(Math.min(...margins)).toBeGreaterThan(0);
      }
      for (const { nodes, box } of sites.areas)
        for (const place of nodes.map((id) => places.get(id))) {
          const { x, y } = place;
          const margins = [x - box.x, y - box.y, box.x + box.width - x, box.y + box.height - y];
          expect(Math.min(...margins)).toBeGreaterThan(ARC_RADIUS);
          expect([...places.values()].filter((other) => distance(place, other) < 2 * ARC_RADIUS)).toEqual([place]);
        }
    },
  );

  test.each(SHAPES.map((sizes) => [sizes]))("with sites of %j nodes, every pair has its round trip", (sizes) => {
    expect(layoutFor(sizes).sites.routes).toHaveLength((sizes.length * (sizes.length - 1)) / 2);
  });
});

test("a link that would hide behind a third node bends, to the same side in both directions", () => {
  const { places, sites } = layoutOfSites(clusterOf({ eu: 2, us: 2 }).sites, { width: 2000, height: 150 });
  const [first, second, third] = [...places].sort(([, a], [, b]) => a.x - b.x).map(([id]) => id);
  expect(sites.bendOf(first, second)).toBeUndefined();
  expect(Math.abs(sites.bendOf(first, third).y - places.get(second).y)).toBeGreaterThan(ARC_RADIUS);
  expect(sites.bendOf(third, first)).toEqual(sites.bendOf(first, third));
});

test.each([
  ["both of its nodes are cut off", "n1 n2|n3 n4 n5", {}, { eu: "cutOff" }],
  ["one node is cut off and the other is down", "n1|n2 n3 n4 n5", { down: ["n2"] }, { eu: "cutOff" }],
  ["both of its nodes are down", "", { down: ["n1", "n2"] }, { eu: "down" }],
  ["only one of its nodes is cut off", "n1|n2 n3 n4 n5", {}, {}],
  ["a third site still connects it", "n1 n2|n3 n4", {}, {}],
  [
    "the others are a majority only of the voters",
    "n1 n2 n5|n3 n4",
    { learners: ["n2", "n5"] },
    { eu: "cutOff", asia: "cutOff" },
  ],
])("the page knows whether a site is lost if %s", (_, partition, state, lost) => {
  const { nodes, sites } = clusterOf(WORLD, state);
  const faults = [faultMark(1, { type: "partition", sides: partition.split("|").map((side) => side.split(" ")) }, 0)];
  expect(Object.fromEntries(lostSitesOf({ nodes, faults }, sites))).toEqual(lost);
});

test.each([
  [WORLD, "n2", "partition eu | us asia"],
  [WORLD, "n5", "partition asia | eu us"],
  [{ eu: 2, us: 1, asia: 1 }, "n1", "partition us | asia eu"],
  [{ for: 1, us: 2 }, "n1", 'partition "for" | us'],
  [{ eu: 5 }, "n2", "partition n2 n3 | n4 n5 n1"],
])('with the sites %j and the leader %s, "Split the network" sends %s', (sizes, leader, command) => {
  const { nodes, sites } = clusterOf(sizes, { leader });
  expect(splitCommand(nodes, sites)).toBe(command);
});

test("a node that joins an isolated site has the cut links of that site, and a removed node keeps its site", () => {
  const model = new Model();
  const timers = { after: () => () => {}, every: () => () => {} };
  const observer = new LabObserver(new Feed((message) => model.apply(message)), { nowMs: () => 0, timers });
  const nodeSites = nodeSitesOf({ sites: { eu: 1, us: 2 }, rttMs: {} });
  observer.start({ nodeIds: [], places: { nodeSites } } as never, DEFAULT_TIMING);
  const active = { id: 7, fault: { type: "partition", sides: [["eu"], ["us"]], holds: true } };
  observer.event({ type: "faultBegan", active, statement: "partition eu | us" } as never, 100);
  nodeSites.set("n4", "eu").delete("n3");
  observer.event({ type: "nodeStarted", node: "n4", site: "eu" }, 200);
  const linksOfNew = (atMs: number) => ["n1", "n2", "n3"].map((id) => linkState(model.faultsAt(atMs), "n4", id));
  expect(linksOfNew(250)).toEqual(["ok", "cut", "cut"]);
  observer.event({ type: "faultEnded", active } as never, 300);
  nodeSites.set("n5", "eu");
  observer.event({ type: "nodeStarted", node: "n5", site: "eu" }, 400);
  expect(model.faults).toMatchObject([{ fromMs: 100, untilMs: 300 }]);
  expect(observer.nodeSites.get("n3")).toBe("us");
});
