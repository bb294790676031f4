/**
 * A node's lease, in memory that threads share: the node's own thread writes it, every other reads it without asking.
 *
 * Law: it fails closed. A deadline that is not renewed passes by itself, also where the writer hangs or is gone; a word that is
 * being written, or never was written to the end, holds no lease; and so does one whose reader finds that the wall clock
 * has outrun the monotonic one since it was written, for then the machine has slept, and nobody knows how long.
 *
 * The threads of a process share the clock of `hrtime`, but not the origin of `performance.now`, so deadlines are kept by
 * the former. What could be measured in between only shortens the lease.
 */
import type { Lease } from "../core/effect.ts";
import type { LeaderWork } from "../driver/driver-deps.ts";

const VERSION = 0;
const FROM_NS = 1;
const UNTIL_NS = 2;
const TERM = 3;
const WALL_AHEAD_US = 4;
const SUSPEND_THRESHOLD_US = 5;
const DRAINING = 6;
const JOBS_RUNNING = 7;
const JOBS_AWAITED = 8;
const SLOT_COUNT = 9;

type Values = readonly (readonly [word: number, value: bigint])[];
const NO_LEASE: Values = [[UNTIL_NS, 0n]];

const READ_TRIES = 100;
/** By so much at most, between two looks at a clock, a reader may find a lease over before its writer does. */
const CLOCK_SKEW_MS = 5;
/** Looks at both clocks that nothing came between take less. */
const UNDISTURBED_NS = 1_000_000n;
const CLOCK_ATTEMPTS_MAX = 10;
/** The wall clock is read in whole ms, twice. */
const WALL_STEP_MS = 2;

export interface SharedClocks {
  /** The same for all threads of the process. */
  monotonicNs(): bigint;
  wallMs(): number;
}

const CLOCKS: SharedClocks = { monotonicNs: () => process.hrtime.bigint(), wallMs: () => Date.now() };

export const newLeaseBuffer = (): SharedArrayBuffer =>
  new SharedArrayBuffer(SLOT_COUNT * BigInt64Array.BYTES_PER_ELEMENT);

/** What stands in the word, as of now. */
export interface LeaseReading {
  readonly term: number;
  /** 0: it has begun. */
  readonly beginsInMs: number;
  /** Above 0. */
  readonly endsInMs: number;
}

const nsOf = (ms: number): bigint => BigInt(Math.floor(ms * 1e6));
const msOf = (ns: bigint): number => Number(ns) / 1e6;

/** A thread that is kept from its core between the looks would find the machine to have slept, now or at the next look: it looks again. */
function wallAheadUs({ monotonicNs, wallMs }: SharedClocks): bigint {
  for (let attempts = 1; ; attempts += 1) {
    const beforeNs = monotonicNs();
    const wallUs = BigInt(Math.round(wallMs() * 1000));
    const afterNs = monotonicNs();
    if (afterNs - beforeNs < UNDISTURBED_NS || attempts === CLOCK_ATTEMPTS_MAX) return wallUs - afterNs / 1000n;
  }
}

/**
 * The work that runs under the lease. The application's thread writes the counts and the Raft thread writes the drain flag. Each
 * writes its own value before it reads the other's, so no work can start unnoticed during a drain, and neither thread waits for a reply.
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

  /** Returns the Raft thread's side. `notify` tells the application's thread that the drain flag has changed. */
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
  /** By this side. */
  #written: Lease | null = null;

  constructor(buffer: SharedArrayBuffer, clocks: SharedClocks = CLOCKS) {
    this.#slots = new BigInt64Array(buffer);
    this.#clocks = clocks;
    this.work = new SharedWork(this.#slots);
  }

  /**
   * `nowMs`: the clock that the lease is told by. True: a reader may have found none where there is one now, or the reverse, and
   * has to be told. A lease that is renewed too late has lapsed meanwhile, and who found that out waits for a word.
   */
  write(lease: Lease | null, nowMs: () => number): boolean {
    const before = this.#written;
    const wasHeld = this.read() !== null;
    this.#written = lease;
    // Made before: while the word is being written nobody holds the lease.
    const values = lease === null ? NO_LEASE : this.#valuesOf(lease, nowMs);
    Atomics.add(this.#slots, VERSION, 1n);
    for (const [slot, value] of values) Atomics.store(this.#slots, slot, value);
    Atomics.add(this.#slots, VERSION, 1n);
    if (before === null || lease === null) return before !== lease;
    return !wasHeld || before.untilMs - CLOCK_SKEW_MS <= nowMs();
  }

  /** null: none, now or later. One that is yet to begin may have to be renewed before it does. */
  read(): LeaseReading | null {
    const found = this.poll();
    return found === "beingWritten" ? null : found;
  }

  /** As `read`. A word that is being written holds nothing either, but is worth another look: nobody tells of a renewal. */
  poll(): LeaseReading | "beingWritten" | null {
    for (let tries = 0; tries < READ_TRIES; tries += 1) {
      const version = Atomics.load(this.#slots, VERSION);
      // The clocks too are read under that version, or a lease that was renewed meanwhile would seem to be over.
      const lease = this.#leaseNow();
      if (version % 2n === 0n && version === Atomics.load(this.#slots, VERSION)) return lease;
    }
    return "beingWritten";
  }

  #leaseNow(): LeaseReading | null {
    const load = (slot: number): bigint => Atomics.load(this.#slots, slot);
    const [fromNs, untilNs, term] = [load(FROM_NS), load(UNTIL_NS), Number(load(TERM))];
    if (wallAheadUs(this.#clocks) - load(WALL_AHEAD_US) > load(SUSPEND_THRESHOLD_US)) return null;
    const nowNs = this.#clocks.monotonicNs();
    if (untilNs <= nowNs) return null;
    return { term, beginsInMs: Math.max(0, msOf(fromNs - nowNs)), endsInMs: msOf(untilNs - nowNs) };
  }

  #valuesOf({ fromMs, untilMs, term, marginMs }: Lease, nowMs: () => number): Values {
    const beforeNs = this.#clocks.monotonicNs();
    const atMs = nowMs();
    const afterNs = this.#clocks.monotonicNs();
    return [
      [FROM_NS, afterNs + nsOf(fromMs - atMs)],
      [UNTIL_NS, beforeNs + nsOf(untilMs - atMs)],
      [TERM, BigInt(term)],
      [WALL_AHEAD_US, wallAheadUs(this.#clocks)],
      [SUSPEND_THRESHOLD_US, nsOf(marginMs + WALL_STEP_MS) / 1000n],
    ];
  }
}
