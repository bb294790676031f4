import { expect, test } from "vitest";
import { type NodeRoster, oneIn, resolvedFault, severalIn } from "../../../src/lab/scenario/resolve.ts";

const NODES = ["n1", "n2", "n3"];
const idOf = (name: string): string => (name === "leader" ? "n2" : name);
const idsOf = (name: string): string[] => {
  if (name === "all") return NODES;
  return name === "followers" ? ["n1", "n3"] : [idOf(name)];
};
const sidesOf = (...sides: string[][]) => resolvedFault({ type: "partition", sides }, idOf, idsOf);

test("a partition that names only one group of nodes separates that group from all other nodes", () => {
  expect(sidesOf(["leader"])).toEqual({ type: "partition", sides: [["n2"], ["n1", "n3"]] });
  expect(sidesOf(["n1", "n2"])).toEqual({ type: "partition", sides: [["n1", "n2"], ["n3"]] });
});

test("a partition with two named sides leaves the other nodes on neither side", () =>
  expect(sidesOf(["leader"], ["n3"])).toEqual({ type: "partition", sides: [["n2"], ["n3"]] }));

test("`follower` resolves to a running node that is not the leader, and a role that no node has resolves to nothing", () => {
  const cast: NodeRoster = { leader: "n2", ids: NODES, isRunning: (id) => id !== "n1" };
  expect(["leader", "follower", "n1"].map((name) => oneIn(cast, name))).toEqual(["n2", "n3", "n1"]);
  expect(["all", "followers", "n1", "follower"].map((name) => severalIn(cast, name))).toEqual([
    NODES,
    ["n3"],
    null,
    null,
  ]);
  const none: NodeRoster = { leader: null, ids: NODES, isRunning: () => false };
  expect([oneIn(none, "leader"), oneIn(none, "follower"), severalIn(none, "followers")]).toEqual([null, null, []]);
});
