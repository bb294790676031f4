/** A host that is suspended or whose wall clock is set: what its clocks show, and how long it holds a lease. */
import { describe, expect, test } from "vitest";
import { EventLoop } from "../../../../src/lab/simulator/environment/event-loop.ts";
import { Host } from "../../../../src/lab/simulator/environment/host.ts";
import { LeaseHold } from "../../../../src/lab/simulator/environment/lease-hold.ts";
import type { Lease } from "../../../../src/lib/raft/core/effect.ts";
import { simulated } from "../../../lib/client/simulated.ts";

const machine = (clockRate = 1) => {
  const loop = new EventLoop();
  return { loop, host: new Host({ loop, clockRate, onTurn: () => undefined }) };
};

describe("a suspended host", () => {
  test("stops its monotonic clock, while its wall clock continues", async () => {
    const { loop, host } = machine();
    const nowMs = host.clock.nowMs();
    const wallMs = host.clock.wallMs();
    loop.at(10, () => host.suspend());
    loop.at(110, () => host.resume());
    await loop.run(150);
    expect(host.clock.nowMs() - nowMs).toBe(50);
    expect(host.clock.wallMs() - wallMs).toBe(150);
  });

  test("delays a timer by the length of the suspend", async () => {
    const { loop, host } = machine(0.99);
    const fired: number[] = [];
    const dueMs = host.clock.nowMs() + 99;
    host.clock.at(dueMs, () => fired.push(host.clock.nowMs()));
    loop.at(10, () => host.suspend());
    loop.at(60, () => host.resume());
    await loop.run(149);
    expect(fired).toEqual([]);
    await loop.run(151);
    expect(fired).toHaveLength(1);
    expect(fired[0]).toBeGreaterThanOrEqual(dueMs);
  });

  test("does not fire a timer that is cancelled after it resumes", async () => {
    const { loop, host } = machine();
    let fired = false;
    const timer = host.clock.at(host.clock.nowMs() + 50, () => {
      fired = true;
    });
    loop.at(10, () => host.suspend());
    loop.at(40, () => host.resume());
    loop.at(60, () => timer.cancel());
    await loop.run(200);
    expect(fired).toBe(false);
  });
});

describe("a lease counts as held", () => {
  const holding = (clockRate = 1) => {
    const { loop, host } = machine(clockRate);
    const held: (readonly [number, number])[] = [];
    const hold = new LeaseHold(
      host,
      () => loop.nowMs,
      (fromMs, untilMs) => {
        if (fromMs < untilMs) held.push([Math.round(fromMs), Math.round(untilMs)]);
      },
    );
    const born = host.clock.nowMs();
    const lease = (fromMs: number, untilMs: number): Lease => ({
      fromMs: born + fromMs,
      untilMs: born + untilMs,
      term: 1,
      marginMs: 5,
    });
    return { loop, host, held, hold, lease };
  };

  test("from when it is both granted and valid until it expires or is revoked", async () => {
    const { loop, held, hold, lease } = holding();
    loop.at(10, () => hold.set(lease(0, 100)));
    loop.at(50, () => hold.set(lease(70, 120)));
    loop.at(200, () => hold.set(lease(0, 300)));
    loop.at(250, () => hold.set(null));
    loop.at(260, () => hold.pause());
    await loop.run(300);
    expect(held).toEqual([
      [10, 50],
      [70, 120],
      [200, 250],
    ]);
  });

  test("for longer in true time if the host's clock is slow", async () => {
    const { loop, held, hold, lease } = holding(0.5);
    loop.at(0, () => hold.set(lease(0, 100)));
    loop.at(500, () => hold.set(null));
    await loop.run(500);
    expect(held).toEqual([[0, 200]]);
  });

  test("until its original expiry, except while its host is suspended", async () => {
    const { loop, host, held, hold, lease } = holding();
    loop.at(0, () => hold.set(lease(0, 100)));
    loop.at(20, () => {
      hold.pause();
      host.suspend();
    });
    loop.at(40, () => {
      host.resume();
      hold.resume();
    });
    loop.at(150, () => hold.set(null));
    await loop.run(200);
    expect(held).toEqual([
      [0, 20],
      [40, 100],
    ]);
  });

  test("until the wall clock is set forward beyond its end", async () => {
    const { loop, host, held, hold, lease } = holding();
    const setWall = (aheadMs: number) => () => {
      hold.pause();
      host.setWall(aheadMs);
      hold.resume();
    };
    loop.at(0, () => hold.set(lease(0, 100)));
    loop.at(20, setWall(3));
    loop.at(40, setWall(60));
    loop.at(90, () => hold.set(null));
    await loop.run(100);
    expect(held).toEqual([
      [0, 20],
      [20, 40],
    ]);
  });
});

test(
  "a leader whose slew ends while its host is suspended holds no lease when it resumes",
  simulated(async (sim) => {
    const leader = await sim.leader();
    leader.slew(1.08);
    await sim.until(() => leader.holdsLease);
    leader.suspend();
    await sim.sleep(2000);
    leader.slew(null);
    leader.resume();
    expect(leader.holdsLease).toBe(false);
  }),
);
