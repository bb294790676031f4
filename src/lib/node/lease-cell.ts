/**
 * Holds a node's lease in shared memory. The Raft thread writes the cell, and other threads read it synchronously.
 *
 * Invariant: the cell fails closed. A deadline that is not renewed expires even if the writer hangs or has died. A cell
 * that is being written, or whose write never finished, holds no lease. Whatever the wall clock has gained on the
 * monotonic clock since the write is taken out of the lease, because the host may have been suspended for that long.
 *
 * Deadlines use `hrtime`, because the threads of a process share that clock but not the origin of `performance.now`.
 * Any delay during the conversion only shortens the lease.
 */

import { hostMonotonicNs, hostWallMs } from "../platform/timers.ts";
import type { Lease } from "../raft/core/effect.ts";
import type { LeaderWork } from "../raft/driver/driver-deps.ts";

const VERSION = 0;
const FROM_NS = 1;
const UNTIL_NS = 2;
const TERM = 3;
const WALL_AHEAD_US = 4;
const DRAINING = 5;
const JOBS_RUNNING = 6;
const JOBS_AWAITED = 7;
const REVOCATIONS = 8;
const SLOT_COUNT = 9;

type Values = readonly (readonly [slot: number, value: bigint])[];
const NO_LEASE: Values = [[UNTIL_NS, 0n]];

const READ_TRIES = 100;
/**
 * A reader may see a lease expire up to this long before the writer does, because they read their clocks at different
 * moments.
 */
const CLOCK_SKEW_MS = 5;
/** Reading both clocks takes less than this unless the thread is interrupted. */
const UNDISTURBED_NS = 1_000_000n;
const CLOCK_ATTEMPTS_MAX = 10;
/** The wall clock is read twice, each time in whole milliseconds. */
const WALL_ROUNDING_US = 2_000n;

export interface SharedClocks {
  /** Returns a time that is comparable between all threads of the process. */
  monotonicNs(): bigint;
  wallMs(): number;
}

const CLOCKS: SharedClocks = { monotonicNs: hostMonotonicNs, wallMs: hostWallMs };

export const newLeaseBuffer = (): SharedArrayBuffer =>
  new SharedArrayBuffer(SLOT_COUNT * BigInt64Array.BYTES_PER_ELEMENT);

/** The lease in the cell, relative to the moment of reading. */
export interface LeaseReading {
  readonly term: number;
  /** 0 if the lease has begun. */
  readonly beginsInMs: number;
  /** Always above 0. */
  readonly endsInMs: number;
}

const nsOf = (ms: number): bigint => BigInt(Math.floor(ms * 1e6));
const msOf = (ns: bigint): number => Number(ns) / 1e6;

/**
 * Returns how far the wall clock is ahead of the monotonic clock. An interrupted reading is repeated, because it would
 * look like a suspended host, now or at the next reading.
 */
function wallAheadUs({ monotonicNs, wallMs }: SharedClocks): bigint {
  for (let attempts = 1; ; attempts += 1) {
    const beforeNs = monotonicNs();
    const wallUs = BigInt(Math.round(wallMs() * 1000));
    const afterNs = monotonicNs();
    if (afterNs - beforeNs < UNDISTURBED_NS || attempts === CLOCK_ATTEMPTS_MAX) return wallUs - afterNs / 1000n;
  }
}

/**
 * The work that runs under the lease. The application's thread writes the counts and the Raft thread writes the drain
 * flag. Each writes its own value before it reads the other's, so no work can start unnoticed during a drain, and
 * neither thread waits for a reply.
 */
export class SharedWork {
  readonly #slots: BigInt64Array;

  constructor(slots: BigInt64Array) {
    this.#slots = slots;
  }

  isDraining(): boolean {
    return Atomics.load(this.#slots, DRAINING) !== 0n;
  }

  isAwaited(): boolean {
    return Atomics.load(this.#slots, JOBS_AWAITED) !== 0n;
  }

  setCounts(running: number, awaited: number): void {
    Atomics.store(this.#slots, JOBS_RUNNING, BigInt(running));
    Atomics.store(this.#slots, JOBS_AWAITED, BigInt(awaited));
  }

  /**
   * Returns the Raft thread's side. `notify` must wake the application's thread, and is called when the drain flag
   * changes.
   */
  forDriver(drainMs: number, notify: () => void): LeaderWork {
    return {
      drainMs,
      isRunning: () => Atomics.load(this.#slots, JOBS_RUNNING) !== 0n,
      isAwaited: () => this.isAwaited(),
      setDraining: (isDraining) => {
        Atomics.store(this.#slots, DRAINING, isDraining ? 1n : 0n);
        notify();
      },
    };
  }
}

export class LeaseCell {
  readonly work: SharedWork;
  readonly #slots: BigInt64Array;
  readonly #clocks: SharedClocks;
  /** The last lease that this object wrote. */
  #written: Lease | null = null;

  constructor(buffer: SharedArrayBuffer, clocks: SharedClocks = CLOCKS) {
    this.#slots = new BigInt64Array(buffer);
    this.#clocks = clocks;
    this.work = new SharedWork(this.#slots);
  }

  /**
   * Stores `lease`, whose times refer to the clock `nowMs`. Returns true if readers must be notified, because the lease
   * has begun or ended, or will do so sooner. A late renewal also returns true: a reader that saw the lease expire has
   * stopped polling.
   */
  write(lease: Lease | null, nowMs: () => number): boolean {
    const before = this.#written;
    const leftMs = this.read()?.endsInMs ?? 0;
    this.#written = lease;
    // The values are computed first, because readers find no lease while the cell is being written.
    const values = lease === null ? NO_LEASE : this.#valuesOf(lease, nowMs);
    Atomics.add(this.#slots, VERSION, 1n);
    for (const [slot, value] of values) Atomics.store(this.#slots, slot, value);
    if (lease === null) Atomics.add(this.#slots, REVOCATIONS, 1n);
    Atomics.add(this.#slots, VERSION, 1n);
    if (before === null || lease === null) return before !== lease;
    const isSooner = lease.fromMs < before.fromMs || lease.untilMs < before.untilMs;
    return isSooner || leftMs <= CLOCK_SKEW_MS || before.untilMs - CLOCK_SKEW_MS <= nowMs();
  }

  /** Counts how often the writer has given up its lease. It may gain another in the same term before a reader looks. */
  revocations(): bigint {
    return Atomics.load(this.#slots, REVOCATIONS);
  }

  /** Returns the current or upcoming lease, or null. An upcoming lease may need a renewal before it begins. */
  read(): LeaseReading | null {
    const found = this.poll();
    return found === "beingWritten" ? null : found;
  }

  /**
   * Like `read`, but reports a write in progress. The caller should then poll again, because renewals send no
   * notification.
   */
  poll(): LeaseReading | "beingWritten" | null {
    for (let tries = 0; tries < READ_TRIES; tries += 1) {
      const version = Atomics.load(this.#slots, VERSION);
      // The clocks are read under the same version. Otherwise a lease that was renewed meanwhile would seem to have
      // expired.
      const lease = this.#leaseNow();
      if (version % 2n === 0n && version === Atomics.load(this.#slots, VERSION)) return lease;
    }
    return "beingWritten";
  }

  #leaseNow(): LeaseReading | null {
    const load = (slot: number): bigint => Atomics.load(this.#slots, slot);
    const gainedUs = wallAheadUs(this.#clocks) - load(WALL_AHEAD_US);
    const sleptNs = gainedUs > WALL_ROUNDING_US ? gainedUs * 1000n : 0n;
    const fromNs = load(FROM_NS);
    const untilNs = load(UNTIL_NS) - sleptNs;
    const term = Number(load(TERM));
    const nowNs = this.#clocks.monotonicNs();
    if (untilNs <= nowNs) return null;
    return { term, beginsInMs: Math.max(0, msOf(fromNs - nowNs)), endsInMs: msOf(untilNs - nowNs) };
  }

  #valuesOf({ fromMs, untilMs, term }: Lease, nowMs: () => number): Values {
    const beforeNs = this.#clocks.monotonicNs();
    const atMs = nowMs();
    const afterNs = this.#clocks.monotonicNs();
    return [
      [FROM_NS, afterNs + nsOf(fromMs - atMs)],
      [UNTIL_NS, beforeNs + nsOf(untilMs - atMs)],
      [TERM, BigInt(term)],
      [WALL_AHEAD_US, wallAheadUs(this.#clocks)],
    ];
  }
}
