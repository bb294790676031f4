/** `graft dashboard` shows no process that has a member's id but is no member. Time is virtual. */
import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { CLUSTER_ID, scriptedCluster } from "./scripted-cluster.ts";

const rolesIn = ({ model }) =>
  Object.fromEntries(model.history.nodesAt(model.latestMs).map(({ id, view }) => [id, view?.role]));

const ROLES = { n1: "leader", n2: "follower", n3: "follower" };

test("the trace of another cluster's n1 is not shown, even before a status has named that node", () => {
  const cluster = scriptedCluster();
  cluster.state.strays = [{ id: "n1", clusterId: "other", incarnation: "01" }];
  cluster.run(1000);
  expect(rolesIn(cluster)).toEqual(ROLES);
});

test("the trace of an n1 that was replaced and still runs is not shown", async () => {
  const cluster = scriptedCluster();
  await setImmediate();
  cluster.closePage();
  cluster.state.strays = [{ id: "n1", clusterId: CLUSTER_ID, incarnation: "01" }];
  // A page that opens makes the dashboard request a status.
  cluster.openPage();
  await setImmediate();
  cluster.run(1000);
  expect(rolesIn(cluster)).toEqual(ROLES);
});
