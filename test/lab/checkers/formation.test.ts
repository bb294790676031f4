/** The formation checker is tested with histories that keep the protocol's promises, and with some that break them. */
import { describe, expect, test } from "vitest";
import { FormationSafety } from "../../../src/lab/checkers/formation.ts";
import { Ledger } from "../../../src/lab/checkers/ledger.ts";
import { type Configuration, configurationOfVoters, type Member } from "../../../src/lib/raft/core/types.ts";
import type { Formation } from "../../../src/lib/raft/ports/storage.ts";

const N1 = { id: "n1", incarnation: "a" };
const N2 = { id: "n2", incarnation: "b" };
const N3 = { id: "n3", incarnation: "c" };
const NEW_N2 = { id: "n2", incarnation: "d" };

const founded = (clusterId: string, ...founders: Member[]): Formation => ({
  clusterId,
  configuration: configurationOfVoters(founders),
});

const joined = (clusterId: string, ...voters: Member[]): Formation => ({
  ...founded(clusterId, ...voters),
  admittedIndex: 5,
});

function setUp(...committed: Configuration[]): { checker: FormationSafety; found: string[] } {
  const ledger = new Ledger();
  for (const [at, configuration] of committed.entries())
    ledger.add({ type: "configuration", index: at + 1, term: 1, configuration }, 1, "n1#1");
  const found: string[] = [];
  return { checker: new FormationSafety((violation) => found.push(violation), ledger), found };
}

describe("the formation checker", () => {
  test("accepts founders that agree, their restarts, and a joiner that has stored later members", () => {
    const { checker, found } = setUp();
    checker.stored(N1, founded("x", N1, N2));
    checker.stored(N2, founded("x", N2, N1));
    checker.stored(N1, founded("x", N1, N2));
    checker.stored(N3, joined("x", N1));
    expect(found).toEqual([]);
  });

  test("accepts one node id in two clusters if it has two folders", () => {
    const { checker, found } = setUp();
    checker.stored(N2, founded("x", N1, N2));
    checker.stored(NEW_N2, founded("y", NEW_N2, N3));
    expect(found).toEqual([]);
  });

  test("reports a folder that two clusters count as a founder, although it has stored neither", () => {
    const { checker, found } = setUp();
    checker.stored(N1, founded("x", N1, N2));
    checker.stored(N3, founded("y", N2, N3));
    expect(found).toEqual(["n2~b is in the clusters x and y"]);
  });

  test("reports a founder of one cluster that joins another", () => {
    const { checker, found } = setUp();
    checker.stored(N1, founded("x", N1, N2));
    checker.stored(N2, joined("y", N3));
    expect(found).toEqual(["n2~b is in the clusters x and y"]);
  });

  test.each([
    [N3, "n1~a, n3~c"],
    [NEW_N2, "n1~a, n2~d"],
  ])("reports a cluster id whose second set of founders has %j", (other, names) => {
    const { checker, found } = setUp();
    checker.stored(N1, founded("x", N1, N2));
    checker.stored(other, founded("x", N1, other));
    expect(found).toEqual([`cluster x was founded by n1~a, n2~b, and also by ${names}`]);
  });

  test.each([
    ["a voter", configurationOfVoters([N1, N2])],
    ["a learner", { ...configurationOfVoters([N1]), learners: [N2] }],
    ["an outgoing voter", { ...configurationOfVoters([N1]), outgoing: [N1, N2] }],
  ])("reports a node that stops as removed while it is %s", (_, latest) => {
    const { checker, found } = setUp(configurationOfVoters([N1]), latest);
    checker.stopsAsRemoved(N2);
    expect(found).toEqual(["n2~b stops as removed, but is a member"]);
  });

  test("reports a node that stops as removed before any change of members", () => {
    const { checker, found } = setUp();
    checker.stopsAsRemoved(N2);
    expect(found).toEqual(["n2~b stops as removed, but the members have never changed"]);
  });

  test("accepts that a removed node and a replaced node stop as removed", () => {
    const { checker, found } = setUp(configurationOfVoters([N1, N2, N3]), configurationOfVoters([N1, NEW_N2]));
    checker.stopsAsRemoved(N3);
    checker.stopsAsRemoved(N2);
    expect(found).toEqual([]);
  });

  test("reports a founder that finds its cluster full, but not a node that was left out", () => {
    const { checker, found } = setUp();
    checker.stored(N1, founded("x", N1, N2));
    checker.findsClusterFull(N3);
    checker.findsClusterFull(N2);
    expect(found).toEqual(["n2~b is turned away from its own cluster x"]);
  });
});
