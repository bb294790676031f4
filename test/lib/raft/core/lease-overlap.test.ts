/**
 * In these tests a first leader is alive and holds a lease. A second leader is elected anyway and crashes, and then a
 * third is elected. The simulated cluster checks that the third leader's lease never overlaps the first leader's.
 */
import { expect, test } from "vitest";
import { Lab } from "./lab.ts";
import { flightsOf } from "./network.ts";

const LEASE_MS = 400;

/**
 * Returns five servers, in which n1 has abandoned a transfer to n2 whose TimeoutNow was delayed. n1 is then cut off
 * while it holds a lease, and the TimeoutNow reaches n2.
 */
function leaderCutOffWithLease(): Lab {
  const lab = new Lab({ ids: ["n1", "n2", "n3", "n4", "n5"], seed: 25, leaseMs: LEASE_MS });
  lab.connectAll();
  lab.run(900);
  expect(lab.leading()).toEqual(["n1"]);
  lab.transfer("n1", "n2");
  const late = lab.network.take(flightsOf("n1>n2", "timeoutNow"));
  expect(late).toHaveLength(1);
  lab.run(lab.timing.electionTimeoutMinMs + lab.timing.heartbeatMs);
  expect(lab.leading()).toEqual(["n1"]);
  for (const id of ["n2", "n3", "n4", "n5"]) {
    lab.network.cut("n1", id);
    lab.network.cut(id, "n1");
  }
  expect(lab.state("n1").lease?.untilMs).toBeGreaterThan(lab.nowMs + LEASE_MS / 2);
  for (const flight of late) lab.arrive(flight);
  expect(lab.runUntil(() => lab.leading().includes("n2"), 100)).toBe(true);
  return lab;
}

function electByTransfer(lab: Lab, from: string, to: string): void {
  lab.transfer(from, to);
  expect(lab.runUntil(() => lab.leading().includes(to), 100)).toBe(true);
}

/** Runs until a server other than n1 holds a lease. */
function runUntilNextLease(lab: Lab): void {
  const holds = () => ["n3", "n4", "n5"].some((id) => lab.state(id).lease !== null);
  expect(lab.runUntil(holds, 3000)).toBe(true);
}

test("no leases overlap when a delayed TimeoutNow elects a second leader, which then hands leadership to a third server", () => {
  const lab = leaderCutOffWithLease();
  electByTransfer(lab, "n2", "n3");
  lab.crash("n2");
  expect(lab.leading()).toEqual(["n1", "n3"]);
  runUntilNextLease(lab);
  expect(lab.leases.delayed).toBeGreaterThan(0);
});

test("no leases overlap when the voters restart and forget which leader they acknowledged", () => {
  const lab = leaderCutOffWithLease();
  lab.crash("n2");
  lab.network.take(() => true);
  for (const id of ["n3", "n4", "n5"]) {
    lab.restart(id);
    lab.connect(id);
  }
  runUntilNextLease(lab);
  expect(lab.leases.delayed).toBeGreaterThan(0);
});

test("a new leader that cannot reach the old leader starts its own lease only after the old leader's lease has expired", () => {
  const lab = new Lab({ ids: ["n1", "n2", "n3"], seed: 1, leaseMs: LEASE_MS });
  lab.connectAll();
  lab.run(900);
  const [first = ""] = lab.leading();
  const successor = first === "n2" ? "n3" : "n2";
  lab.transfer(first, successor);
  for (const flight of lab.network.take(flightsOf(`${first}>${successor}`, "timeoutNow"))) lab.arrive(flight);
  lab.network.take(flightsOf(`${successor}>${first}`));
  lab.network.cut(first, successor);
  expect(lab.runUntil(() => lab.leading().includes(successor), 50)).toBe(true);
  const electedMs = lab.nowMs;
  lab.run(LEASE_MS);
  expect(lab.state(successor).lease?.fromMs).toBeGreaterThan(electedMs + LEASE_MS);
});
