/** Each moment of a simulated failover lies where the protocol puts it, and not only late enough. */
import { expect, test } from "vitest";
import { simulateFailovers } from "../../../src/lab/timing/simulated-failovers.ts";
import { SEED } from "../../support/seed.ts";

test("a paused leader is missed after a timeout, and its successor soon has its lease and answers a write", async () => {
  const setting = { electionTimeoutMinMs: 500, electionTimeoutMaxMs: 1000, heartbeatMs: 100, leaseMs: 300 };
  const conditions = { rttMs: 20, jitterMs: 0, loss: 0, syncMs: 0, pauseMs: 0, pauseEveryMs: 3000 };
  const trials = await simulateFailovers({ nodes: 3, setting, conditions, failure: "pause", trials: 3, seed: SEED });
  for (const { noticedMs, ledMs, leasedMs, writes } of trials) {
    expect(noticedMs).toBeGreaterThan(400);
    expect(noticedMs).toBeLessThan(1100);
    for (const atMs of [leasedMs, writes.wroteMs]) {
      expect(atMs).toBeGreaterThan(ledMs);
      expect(atMs).toBeLessThan(ledMs + 1000);
    }
  }
});
