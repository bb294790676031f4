/**
 * The driver reports the leader's lease as soon as it is taken, reports its end before doing anything else, and gives
 * the lease up after the host was suspended.
 */
import { describe, expect, test } from "vitest";
import { heartbeatAck, type Rig, settledLeader, TIMING } from "./rig.ts";

const LEASE_MS = 300;

async function leaseholder(): Promise<Rig> {
  const rig = await settledLeader({ size: 3, leaseMs: LEASE_MS });
  rig.receive("n2", 1, heartbeatAck(1));
  expect(rig.leases).toMatchObject([{ term: 1 }]);
  return rig;
}

describe("the leader's lease", () => {
  test("is reported with its end time when it is taken, and again on each renewal", async () => {
    const rig = await leaseholder();
    expect(rig.leases[0]?.untilMs).toBeGreaterThan(rig.clock.now);
    expect(rig.leases[0]?.untilMs).toBeLessThanOrEqual(rig.clock.now + LEASE_MS);
    rig.clock.pass(TIMING.heartbeatMs);
    rig.receive("n3", 1, heartbeatAck(2));
    expect(rig.leases).toHaveLength(2);
  });

  test("ends before the leader sends its vote for a successor", async () => {
    const rig = await leaseholder();
    rig.journal.length = 0;
    rig.receive("n3", 2, { type: "voteRequest", last: { index: 9, term: 1 }, transfer: true });
    rig.sync();
    expect(rig.journal.indexOf("lease over")).toBe(0);
    expect(rig.journal).toContain("send voteResponse");
  });

  test("ends before close() releases any of the driver's resources", async () => {
    const rig = await leaseholder();
    rig.journal.length = 0;
    await rig.driver.close();
    expect(rig.journal[0]).toBe("lease over");
    expect(rig.leases.at(-1)).toBeNull();
  });

  test("ends when the host was suspended, and returns with a heartbeat round sent afterwards", async () => {
    const rig = await leaseholder();
    rig.clock.sleep(60_000);
    rig.receive("n3", 1, heartbeatAck(1));
    expect(rig.leases.at(-1)).toBeNull();
    rig.clock.pass(TIMING.heartbeatMs);
    rig.receive("n3", 1, heartbeatAck(2));
    expect(rig.leases.at(-1)).toMatchObject({ term: 1 });
    expect(rig.role).toBe("leader");
  });

  test("is shortened by each small forward jump of the wall clock, and ends once the jumps suggest that the host was suspended", async () => {
    const rig = await leaseholder();
    const untilMs = rig.leases[0]?.untilMs ?? 0;
    for (const stepMs of [15, 60, 15]) {
      rig.clock.sleep(stepMs);
      rig.receive("n3", 1, heartbeatAck(1));
    }
    expect(rig.leases.map((lease) => lease && Math.round(untilMs - lease.untilMs))).toEqual([0, 15, 75, null]);
  });

  test("is renewed for less time right after the wall clock jumps forward, and later for its full length again", async () => {
    const rig = await leaseholder();
    const renewedForMs = (round: number, stepMs: number): number => {
      rig.clock.pass(TIMING.heartbeatMs);
      rig.clock.sleep(stepMs);
      rig.receive("n3", 1, heartbeatAck(round));
      return Math.round((rig.leases.at(-1)?.untilMs ?? 0) - rig.clock.now);
    };
    const fullMs = renewedForMs(2, 0);
    expect(renewedForMs(3, 40)).toBe(fullMs - 40);
    const later = Array.from({ length: LEASE_MS / TIMING.heartbeatMs + 1 }, (_, index) => renewedForMs(4 + index, 0));
    expect(later.at(-1)).toBe(fullMs);
    expect(rig.leases).not.toContain(null);
  });

  test("survives a 20 ms stall of the thread at any point while the driver handles a message", async () => {
    const rig = await leaseholder();
    for (let place = 0; place < 8; place += 1) {
      let readings = 0;
      rig.clock.onReading = () => {
        if (readings === place) rig.clock.freeze(20);
        readings += 1;
      };
      rig.receive("n3", 1, heartbeatAck(1));
    }
    expect(rig.leases).not.toContain(null);
  });

  test("survives a wall clock that jumps back, or forward by a rounding error", async () => {
    const rig = await leaseholder();
    rig.clock.sleep(-3_600_000);
    rig.receive("n3", 1, heartbeatAck(1));
    rig.clock.sleep(2);
    rig.receive("n3", 1, heartbeatAck(1));
    expect(rig.leases).toHaveLength(1);
  });
});
