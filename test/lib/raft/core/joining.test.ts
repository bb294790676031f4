/** Tests under which ids the leader lets a node join the cluster. */
import { expect, test } from "vitest";
import { mayJoin } from "../../../../src/lib/raft/core/membership.ts";
import { ledByN1, THREE } from "./cluster-setups.ts";

test("the leader lets a node with a new data folder join under a member's id only after that member has gone silent", () => {
  const lab = ledByN1({ ids: THREE });
  const admits = (id: string): boolean => mayJoin(lab.state("n1"), { id, incarnation: "another" }, lab.nowMs);
  lab.run(5_000);
  expect(["n1", "n2", "n3", "n4"].map(admits)).toEqual([false, false, false, true]);
  lab.crash("n3");
  lab.run(100);
  expect(admits("n3")).toBe(false);
  lab.run(5_000);
  expect(["n1", "n2", "n3"].map(admits)).toEqual([false, false, true]);
  expect(mayJoin(lab.state("n2"), { id: "n4", incarnation: "another" }, lab.nowMs)).toBe(false);
});

test("the leader does not give a paused member's id to a joining node, even when the pause lasts many election timeouts", () => {
  const timing = { electionTimeoutMinMs: 12, electionTimeoutMaxMs: 24, heartbeatMs: 3, earlyStartStepMs: 1 };
  const lab = ledByN1({ ids: THREE, timing });
  const admits = (): boolean => mayJoin(lab.state("n1"), { id: "n3", incarnation: "another" }, lab.nowMs);
  lab.crash("n3");
  lab.run(500);
  expect(lab.state("n1").role.name).toBe("leader");
  expect(admits()).toBe(false);
  lab.run(1_000);
  expect(admits()).toBe(true);
});
