import { describe, expect, test } from "vitest";
import { newFormation, refuseOtherSize, rosterOf } from "../../../src/lab/cluster/formation.ts";
import type { OpenedNode } from "../../../src/lib/node/worker/protocol.ts";
import {
  type Configuration,
  configurationOfVoters,
  type Member,
  type NodeId,
} from "../../../src/lib/raft/core/types.ts";
import type { Formation } from "../../../src/lib/raft/ports/storage.ts";

const ids = (size: number): NodeId[] => Array.from({ length: size }, (_, i) => `n${i + 1}`);
const disk = (id: NodeId): Member => ({ id, incarnation: `${id}-disk` });
const voters = (...members: NodeId[]): Configuration => configurationOfVoters(members.map(disk));

const formed = (size: number, clusterId = "first"): Formation => ({ clusterId, configuration: voters(...ids(size)) });

const node = (
  id: NodeId,
  formation: Formation | null,
  latest: { index?: number; term?: number; configuration?: Configuration } = {},
): [NodeId, OpenedNode] => [
  id,
  {
    incarnation: `${id}-disk`,
    formation,
    latest: {
      last: { index: latest.index ?? 0, term: latest.term ?? 0 },
      configuration: latest.configuration ?? formation?.configuration ?? configurationOfVoters([]),
    },
  },
];

describe("finding the cluster in the data folders", () => {
  test("finds no cluster if all folders are empty, so a new one is formed with every node as a voter", () => {
    const nodes = new Map(ids(3).map((id) => node(id, null)));
    expect(rosterOf("data", nodes)).toBeNull();
    const { clusterId, configuration } = newFormation(nodes, { leaseMs: 300, featureLevel: 1 }, "new");
    expect({ clusterId, configuration }).toEqual({
      clusterId: "new",
      configuration: { ...formed(3).configuration, leaseMs: 300 },
    });
  });

  test("finds the cluster that all folders share", () => {
    const nodes = new Map(ids(3).map((id) => node(id, formed(3))));
    expect(rosterOf("data", nodes)).toEqual({ formation: formed(3), members: ids(3), nonMembers: [] });
  });

  test("finds a cluster that only some folders have, after a crash during formation", () => {
    const nodes = new Map(ids(3).map((id) => node(id, id === "n2" ? formed(3) : null)));
    expect(rosterOf("data", nodes)).toEqual({ formation: formed(3), members: ids(3), nonMembers: [] });
  });

  test("still lists a member whose folder is gone", () => {
    const nodes = new Map(["n1", "n3"].map((id) => node(id, formed(3))));
    expect(rosterOf("data", nodes)?.members).toEqual(["n1", "n2", "n3"]);
  });

  test("refuses folders of two different clusters, even with the same members", () => {
    const nodes = new Map(ids(3).map((id) => node(id, formed(3, id === "n3" ? "second" : "first"))));
    expect(() => rosterOf("data", nodes)).toThrow(
      expect.objectContaining({
        code: "DATA_FOLDER_OF_ANOTHER",
        values: expect.objectContaining({ expected: "first", found: "second" }),
      }),
    );
  });
});

describe("the members of a stored cluster", () => {
  const later = { index: 9, term: 2 };

  test("come from the most up-to-date log, compared by term and then by length", () => {
    const nodes = new Map([
      node("n1", formed(3), { index: 50, term: 1 }),
      node("n2", formed(3), { ...later, configuration: voters("n1", "n2") }),
      node("n3", formed(3), { index: 8, term: 2 }),
    ]);
    expect(rosterOf("data", nodes)).toMatchObject({ members: ["n1", "n2"], nonMembers: ["n3"] });
  });

  test("include learners and outgoing voters, in numeric order", () => {
    const configuration: Configuration = {
      ...voters("n2", "n10"),
      outgoing: ["n1", "n2"].map(disk),
      learners: [disk("n3")],
    };
    const nodes = new Map([node("n2", formed(3), { ...later, configuration })]);
    expect(rosterOf("data", nodes)?.members).toEqual(["n1", "n2", "n3", "n10"]);
  });

  test("are taken from the latest stored configuration when one member's data folder is missing", () => {
    const replaced = configurationOfVoters([disk("n1"), disk("n2"), { id: "n3", incarnation: "n3-second" }]);
    const nodes = new Map([node("n1", formed(3), { ...later, configuration: replaced }), node("n2", formed(3))]);
    expect(rosterOf("data", nodes)?.formation).toEqual({ clusterId: "first", configuration: replaced });
  });
});

describe("a requested cluster size", () => {
  test.each([
    [3, 5],
    [5, 3],
    [3, 1],
  ])("is refused, naming the stored size, if the cluster has %i members and %i are requested", (size, wanted) => {
    const roster = rosterOf("data", new Map(ids(size).map((id) => node(id, formed(size)))));
    if (roster === null) return expect.fail("it is formed");
    expect(() => refuseOtherSize("data", roster, wanted)).toThrow(
      expect.objectContaining({
        code: "CLUSTER_SIZE_DIFFERS",
        values: { folder: "data", size: wanted, found: size },
      }),
    );
    expect(() => refuseOtherSize("data", roster, size)).not.toThrow();
  });
});
