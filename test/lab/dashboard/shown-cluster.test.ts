import { expect, test, vi } from "vitest";
import { ShownCluster } from "../../../src/lab/dashboard/shown-cluster.ts";
import { successorId } from "../../../src/lib/wire/lineage.ts";

const RESTORED = successorId("own", 1000, "c".repeat(32));

const describing = (clusterId, state = "healthy", ...others) => ({
  clusterId,
  state,
  otherClusters: others.map((otherId) => ({ clusterId: otherId, hasQuorum: true })),
});

function showing(status, namedId = null) {
  const shown = new ShownCluster(namedId);
  shown.onReplaced = vi.fn();
  expect(shown.follow(status)).toBe(true);
  return shown;
}

test("the dashboard drops the messages of a stray, also after its own cluster has stopped", () => {
  const shown = showing(describing("own", "degraded", "stray"));
  expect(shown.follow(describing("stray"))).toBe(false);
  expect([shown.shows("own"), shown.shows("stray")]).toEqual([true, false]);
  expect(shown.onReplaced).not.toHaveBeenCalled();
});

test("the dashboard starts afresh when the cluster is made anew", () => {
  const shown = showing(describing("own"));
  shown.follow(describing("new"));
  expect(shown.onReplaced).toHaveBeenCalledOnce();
  expect([shown.shows("own"), shown.shows("new")]).toEqual([false, true]);
});

test("the dashboard turns to a restored cluster only when its own has lost its quorum", () => {
  const shown = showing(describing("own", "degraded", RESTORED));
  expect(shown.expectedId).toBe("own");
  shown.follow(describing("own", "noQuorum", RESTORED));
  expect(shown.expectedId).toBe(RESTORED);
});

test("the first status corrects a choice that a stray's early message has made", () => {
  const shown = new ShownCluster(null);
  expect(shown.shows("stray")).toBe(true);
  shown.follow(describing("own", "degraded", "stray"));
  expect([shown.shows("own"), shown.shows("stray")]).toEqual([true, false]);
});

test("the dashboard shows no other cluster than the named one", () => {
  const shown = showing(describing("own"), "own");
  expect(shown.follow(describing(RESTORED))).toBe(false);
  expect(shown.expectedId).toBe("own");
});
