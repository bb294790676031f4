import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { LeaseCell, newLeaseBuffer } from "../../../src/lib/node/lease-cell.ts";
import type { Lease } from "../../../src/lib/raft/core/effect.ts";

/** Fake monotonic and wall clocks. `driverMs` has a different origin, as `performance.now` does. */
class Clocks {
  nowMs = 1_000;
  wallAheadMs = 1_700_000_000_000;
  /** The time that passes at each reading of the shared clock, as if the thread were preempted there. */
  lagMs = 0;
  /** After this many readings, the thread is preempted once for 20 ms. */
  readsBeforeStop = Number.POSITIVE_INFINITY;

  readonly shared = {
    monotonicNs: (): bigint => {
      this.nowMs += this.readsBeforeStop === 0 ? 20 : this.lagMs;
      this.readsBeforeStop -= 1;
      return BigInt(Math.round(this.nowMs * 1e6));
    },
    wallMs: (): number => this.nowMs + this.wallAheadMs,
  };

  readonly driverMs = (): number => this.nowMs - 950;
}

function fresh() {
  const clocks = new Clocks();
  const buffer = newLeaseBuffer();
  const writer = new LeaseCell(buffer, clocks.shared);
  const reader = new LeaseCell(buffer, clocks.shared);
  /** Returns a lease whose `fromMs` and `untilMs` are given relative to now. */
  const lease = (fromMs: number, untilMs: number, term = 7): Lease => {
    const nowMs = clocks.driverMs();
    return { fromMs: nowMs + fromMs, untilMs: nowMs + untilMs, term, marginMs: 6 };
  };
  const write = (held: Lease | null): boolean => writer.write(held, clocks.driverMs);
  return { clocks, buffer, reader, lease, write };
}

describe("the shared memory through which other threads read the leader's lease", () => {
  test("shows no lease before the first write, or after it is cleared", () => {
    const { reader, lease, write } = fresh();
    expect(reader.read()).toBeNull();
    write(lease(0, 300));
    expect(reader.read()).toEqual({ term: 7, beginsInMs: 0, endsInMs: 300 });
    write(null);
    expect(reader.read()).toBeNull();
  });

  test("reports no lease once the lease has expired, without any further write", () => {
    const { clocks, reader, lease, write } = fresh();
    write(lease(0, 300));
    clocks.nowMs += 299.9;
    expect(reader.read()).not.toBeNull();
    clocks.nowMs += 0.1;
    expect(reader.read()).toBeNull();
  });

  test("reports the time until a future lease begins", () => {
    const { clocks, reader, lease, write } = fresh();
    write(lease(50, 300));
    expect(reader.read()).toMatchObject({ beginsInMs: 50 });
    clocks.nowMs += 50;
    expect(reader.read()).toMatchObject({ beginsInMs: 0, endsInMs: 250 });
  });

  test("shows a lease that would expire before its start time as pending at first, and later as not held", () => {
    const { clocks, reader, lease, write } = fresh();
    write(lease(306, 294));
    expect(reader.read()).toMatchObject({ beginsInMs: 306 });
    clocks.nowMs += 306;
    expect(reader.read()).toBeNull();
  });

  test("treats a forward jump of the wall clock as elapsed time, because the host may have been suspended", () => {
    const { clocks, reader, lease, write } = fresh();
    write(lease(50, 300));
    clocks.wallAheadMs += 15;
    expect(reader.read()).toMatchObject({ beginsInMs: 50, endsInMs: 285 });
    clocks.wallAheadMs += 285;
    expect(reader.read()).toBeNull();
  });

  test("asks the writer to notify readers when the lease is shortened, because their timers would fire too late", () => {
    const { lease, write } = fresh();
    write(lease(0, 300));
    expect(write(lease(0, 285))).toBe(true);
  });

  test("shows a new lease even if the writing thread was briefly paused during the write", () => {
    for (let checks = 0; checks < 12; checks += 1) {
      const { clocks, reader, lease, write } = fresh();
      clocks.readsBeforeStop = checks;
      write(lease(0, 300));
      expect(reader.read()).toMatchObject({ term: 7 });
    }
  });

  test("keeps the previous lease readable while the writer reads the clocks for the next one", () => {
    const { clocks, buffer, reader, lease, write } = fresh();
    write(lease(0, 300));
    new LeaseCell(buffer, clocks.shared).write(lease(0, 400), () => {
      expect(reader.read()).toMatchObject({ endsInMs: 300 });
      return clocks.driverMs();
    });
    expect(reader.read()).toMatchObject({ endsInMs: 400 });
  });

  test("keeps the lease when the wall clock is set back", () => {
    const { clocks, reader, lease, write } = fresh();
    write(lease(0, 300));
    clocks.wallAheadMs -= 3_600_000;
    expect(reader.read()).not.toBeNull();
  });

  test("shows no lease while a write is unfinished, as when the writing thread has died", () => {
    const { buffer, reader, lease, write } = fresh();
    write(lease(0, 300));
    Atomics.add(new BigInt64Array(buffer), 0, 1n);
    expect(reader.read()).toBeNull();
  });

  test("asks the writer to notify readers when a lease begins, ends, or is renewed after it has expired", () => {
    const { clocks, lease, write } = fresh();
    expect(write(lease(0, 300))).toBe(true);
    clocks.nowMs += 200;
    expect(write(lease(0, 300))).toBe(false);
    clocks.nowMs += 301;
    expect(write(lease(0, 300))).toBe(true);
    expect(write(null)).toBe(true);
    expect(write(null)).toBe(false);
  });

  test("asks the writer to notify readers when the start of a future lease is brought forward", () => {
    const { lease, write } = fresh();
    write(lease(200, 300));
    expect(write(lease(200, 300))).toBe(false);
    expect(write(lease(0, 300))).toBe(true);
  });

  test("asks the writer to notify readers of a renewal just before expiry, or after the host was suspended", () => {
    const { clocks, lease, write } = fresh();
    write(lease(0, 300));
    clocks.nowMs += 297;
    expect(write(lease(0, 300))).toBe(true);
    clocks.wallAheadMs += 3_600_000;
    expect(write(lease(0, 300))).toBe(true);
  });

  test("shows a later start and an earlier end if the writer was slow to read its clock", () => {
    const { clocks, buffer, reader, lease } = fresh();
    new LeaseCell(buffer, clocks.shared).write(lease(50, 300), () => {
      clocks.nowMs += 10;
      const atMs = clocks.driverMs();
      clocks.nowMs += 10;
      return atMs;
    });
    // The lease really begins in 30 ms and ends in 280 ms.
    expect(reader.read()).toEqual({ term: 7, beginsInMs: 40, endsInMs: 270 });
  });

  test("never shows a longer lease than the real one, however the writing thread is delayed", () => {
    fc.assert(
      fc.property(fc.double({ min: 0, max: 40, noNaN: true }), fc.nat(100), (lagMs, fromMs) => {
        const { clocks, reader, lease, write } = fresh();
        const held = lease(fromMs, 300);
        const beganAtMs = clocks.nowMs;
        clocks.lagMs = lagMs;
        write(held);
        clocks.lagMs = 0;
        const passedMs = clocks.nowMs - beganAtMs;
        const read = reader.read();
        if (read === null) return;
        expect(read.endsInMs).toBeLessThanOrEqual(300 - passedMs + 1e-3);
        if (read.beginsInMs > 0) expect(read.beginsInMs).toBeGreaterThanOrEqual(fromMs - passedMs - 1e-3);
      }),
    );
  });
});
