/**
 * A leader that has given up its lease says so in its vote (the lease waiver), so its successor can take a lease at
 * once. The simulated cluster checks that no leases overlap.
 */
import { describe, expect, test } from "vitest";
import { Lab } from "./lab.ts";
import { flightsOf } from "./network.ts";

const LEASE_MS = 400;
const IDS = ["n1", "n2", "n3", "n4", "n5"];

/** Returns a cluster of five servers, in which n1 leads and holds a lease. */
function cluster(): Lab {
  const lab = new Lab({ ids: IDS, seed: 25, leaseMs: LEASE_MS });
  lab.connectAll();
  lab.run(900);
  expect(holders(lab)).toEqual(["n1"]);
  return lab;
}

const holders = (lab: Lab): string[] =>
  IDS.filter((id) => {
    const { lease } = lab.state(id);
    return lease !== null && lease.fromMs <= lab.nowMs && lab.nowMs < lease.untilMs;
  });

function transfer(lab: Lab, from: string, to: string): void {
  lab.transfer(from, to);
  expect(lab.runUntil(() => lab.leading().includes(to), 100)).toBe(true);
}

/**
 * Elects `to` without the knowledge of the leader `from`. The TimeoutNow arrives late, when `from` has abandoned the
 * transfer and no longer receives any messages.
 */
function electInSecret(lab: Lab, from: string, to: string): void {
  lab.transfer(from, to);
  const late = lab.network.take(flightsOf(`${from}>${to}`, "timeoutNow"));
  lab.run(lab.timing.electionTimeoutMinMs + lab.timing.heartbeatMs);
  for (const id of IDS) lab.network.cut(id, from);
  for (const flight of late) lab.arrive(flight);
  expect(lab.runUntil(() => lab.leading().includes(to), 100)).toBe(true);
}

describe("a new leader", () => {
  test("takes its lease at once when the old leader gives up its own, in three leadership transfers in a row", () => {
    const lab = cluster();
    for (const [from, to] of [
      ["n1", "n2"],
      ["n2", "n3"],
      ["n3", "n1"],
    ]) {
      transfer(lab, from, to);
      lab.run(20);
      expect(holders(lab)).toEqual([to]);
    }
  });

  test.each([
    ["before", 0],
    ["after", 50],
  ])(
    "takes its lease without further delay when it learns, %s winning, that the old leader gave up its own",
    (_, delayMs) => {
      const lab = cluster();
      lab.transfer("n1", "n2");
      const others = ["n3", "n4", "n5"];
      for (const id of others) lab.network.cut(id, "n2");
      const votes = [];
      lab.runUntil(() => votes.push(...lab.network.take(flightsOf("n1>n2", "voteResponse"))) > 0, 100);
      expect(votes).toHaveLength(1);
      if (delayMs === 0) lab.arrive(votes[0]);
      lab.network.heal();
      expect(lab.runUntil(() => lab.leading().includes("n2"), 200)).toBe(true);
      if (delayMs > 0) {
        lab.run(delayMs);
        expect(holders(lab)).toEqual([]);
        lab.arrive(votes[0]);
      } else lab.run(20);
      expect(holders(lab)).toEqual(["n2"]);
    },
  );

  test("elected through a delayed TimeoutNow takes no lease while the old leader still holds one", () => {
    const lab = cluster();
    electInSecret(lab, "n1", "n2");
    lab.run(20);
    expect(holders(lab)).toEqual(["n1"]);
  });

  test("takes no lease while the leader before its predecessor still holds one, even after an orderly transfer", () => {
    const lab = cluster();
    electInSecret(lab, "n1", "n2");
    lab.run(10);
    transfer(lab, "n2", "n3");
    lab.run(20);
    expect(holders(lab)).toEqual(["n1"]);
  });

  test("waits for its predecessor's lease to expire, even if an earlier leader gave up its own lease", () => {
    const lab = cluster();
    transfer(lab, "n1", "n2");
    lab.run(20);
    electInSecret(lab, "n2", "n3");
    lab.run(20);
    expect(lab.state("n1").votedFor?.id).toBe("n3");
    expect(holders(lab)).toEqual(["n2"]);
  });
});
