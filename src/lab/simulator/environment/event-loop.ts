/**
 * An event loop with virtual time. Events run one at a time, ordered by due time and then by the order of scheduling.
 * Every promise that can settle does so before the next event. A run therefore depends only on what was scheduled.
 *
 * Node drains promises between any two immediates, so each event runs in its own immediate. Immediates are requested in
 * batches, because one round of Node's event loop costs more than most simulated events. An event that touches no
 * promise (`hop`) needs no immediate of its own, and the next event follows directly.
 */
import { hostTime } from "../../../lib/platform/host-time.ts";
import type { FaultTimers } from "../../faults/timers.ts";

export interface Scheduled {
  readonly atMs: number;
  readonly order: number;
  readonly isHop: boolean;
  /** null if the event was cancelled. */
  run: (() => void) | null;
}

const BATCH = 512;
const macrotask = hostTime.setImmediate;

/**
 * The most events that may run at one instant. Most work takes no virtual time, so without a limit, code that keeps
 * scheduling itself would never let a run end.
 */
const EVENTS_AT_ONE_TIME_MAX = 1_000_000;

export class EventLoop {
  #nowMs = 0;
  #order = 0;
  readonly #heap: Scheduled[] = [];
  /**
   * Events scheduled for the current instant, in order. They run after the heap's events for this instant, which were
   * scheduled earlier.
   */
  #due: Scheduled[] = [];
  #dueAt = 0;
  #eventsAtThisTime = 0;
  /** Called after each event, once all promises have settled. */
  afterEvent: () => void = () => undefined;
  events = 0;
  /** Whether a batch of simulated events is running. Real timers and real I/O call back only between batches. */
  isInBatch = false;

  /** Timers that run on true time. They belong to no process, so no pause or drift affects them. */
  readonly timers: FaultTimers = {
    nowMs: () => this.#nowMs,
    at: (atMs, callback) => {
      const scheduled = this.at(atMs, callback);
      return {
        cancel: () => {
          scheduled.run = null;
        },
      };
    },
  };

  /** The true time, in ms since the simulation began. */
  get nowMs(): number {
    return this.#nowMs;
  }

  /** Schedules `run` for `atMs`, or for now if that has passed. It runs after other events with the same due time. */
  at(atMs: number, run: () => void): Scheduled {
    return this.#schedule(atMs, run, false);
  }

  /**
   * Like `at`, for a callback that only schedules other events. It must not settle a promise, touch a process or need
   * `afterEvent`.
   */
  hop(atMs: number, run: () => void): void {
    this.#schedule(atMs, run, true);
  }

  after(delayMs: number, run: () => void): Scheduled {
    return this.at(this.#nowMs + delayMs, run);
  }

  /** Advances time until `untilMs` or until `isOver` returns true. Rejects if an event throws. */
  run(untilMs: number, isOver: () => boolean = () => false): Promise<void> {
    return new Promise((resolve, reject) => {
      let running = true;
      const end = (): void => {
        running = false;
        resolve();
      };
      const turn = (): void => {
        if (!running) return;
        this.isInBatch = true;
        try {
          this.afterEvent();
          if (isOver() || !this.#next(untilMs)) end();
        } catch (error) {
          running = false;
          reject(error instanceof Error ? error : new Error(String(error)));
        }
      };
      const batch = (): void => {
        this.isInBatch = false;
        for (let count = 0; count < BATCH; count++) macrotask(turn);
        if (running) macrotask(batch);
      };
      macrotask(batch);
    });
  }

  #schedule(atMs: number, run: () => void, isHop: boolean): Scheduled {
    this.#order += 1;
    const scheduled: Scheduled = { atMs: Math.max(atMs, this.#nowMs), order: this.#order, isHop, run };
    if (scheduled.atMs === this.#nowMs) this.#due.push(scheduled);
    else push(this.#heap, scheduled);
    return scheduled;
  }

  /** Runs the due hops and the first other event. Returns false if no more events are due by `untilMs`. */
  #next(untilMs: number): boolean {
    for (;;) {
      const next = this.#take(untilMs);
      if (next === null) {
        this.#nowMs = Math.max(this.#nowMs, untilMs);
        return false;
      }
      this.#eventsAtThisTime = next.atMs === this.#nowMs ? this.#eventsAtThisTime + 1 : 0;
      if (this.#eventsAtThisTime > EVENTS_AT_ONE_TIME_MAX)
        throw new Error(`a busy loop keeps the time at ${this.#nowMs} ms`);
      this.#nowMs = next.atMs;
      if (next.run === null) continue;
      this.events += 1;
      next.run();
      if (!next.isHop) return true;
    }
  }

  /** Returns null if no event is due by `untilMs`. */
  #take(untilMs: number): Scheduled | null {
    const first = this.#heap[0];
    const due = this.#due[this.#dueAt];
    if (due !== undefined && (first === undefined || first.atMs > due.atMs)) {
      this.#dueAt += 1;
      if (this.#dueAt < this.#due.length) return due;
      this.#due = [];
      this.#dueAt = 0;
      return due;
    }
    if (first === undefined || first.atMs > untilMs) return null;
    pop(this.#heap);
    return first;
  }
}

const isBefore = (a: Scheduled, b: Scheduled): boolean => a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order);

/** Inserts into a binary heap. The minimum is at index 0, and the children of index i are at 2i + 1 and 2i + 2. */
function push(heap: Scheduled[], scheduled: Scheduled): void {
  let at = heap.length;
  heap.push(scheduled);
  while (at > 0) {
    const parentAt = (at - 1) >> 1;
    const parent = heap[parentAt];
    if (parent === undefined || !isBefore(scheduled, parent)) break;
    heap[at] = parent;
    at = parentAt;
  }
  heap[at] = scheduled;
}

function pop(heap: Scheduled[]): void {
  const moved = heap.pop();
  if (moved === undefined || heap.length === 0) return;
  let at = 0;
  for (;;) {
    const left = heap[2 * at + 1];
    const right = heap[2 * at + 2];
    if (left === undefined) break;
    const useRight = right !== undefined && isBefore(right, left);
    const child = useRight ? right : left;
    if (!isBefore(child, moved)) break;
    heap[at] = child;
    at = 2 * at + (useRight ? 2 : 1);
  }
  heap[at] = moved;
}
