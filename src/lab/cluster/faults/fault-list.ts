/**
 * The faults of a cluster that have begun and have not ended, with the timers that end them.
 *
 * A fault is listed unless a later one hides it (`node-plan.ts`). Invariant: the listener is told each time that a
 * fault enters or leaves the list, so the events of a cluster always add up to `Cluster.faults`.
 */
import { inspect } from "node:util";
import { invalidOption, isRecord } from "../../../lib/errors.ts";
import type { Timer } from "../../../lib/platform/clock.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { ActiveFault } from "../../faults/active-fault.ts";
import type { Fault } from "../../faults/fault.ts";
import { countIn, type HitCounter, newHitCounter } from "../../faults/hits.ts";
import { isOfNetwork } from "../../faults/kinds-of-fault.ts";
import { hides } from "../../faults/node-plan.ts";

export interface FaultListener {
  /** Called when a fault enters the list. `hasReturned` is true if a later fault has hidden it until now. */
  onListed(active: ActiveFault, hasReturned: boolean): void;
  /**
   * Called when a fault leaves the list. `isHidden` is true if the fault has not ended. `dropped` is the number of
   * messages that it has lost because it held too much.
   */
  onUnlisted(active: ActiveFault, isHidden: boolean, dropped: number): void;
}

export type FaultTest = (fault: Fault<NodeId>) => boolean;

export class FaultList {
  readonly #listener: FaultListener;
  readonly #active = new Map<number, ActiveFault>();
  /** The faults that the listener believes to be listed. */
  readonly #announced = new Set<ActiveFault>();
  readonly #everAnnounced = new WeakSet<ActiveFault>();
  /** For each fault that ends by itself, the timer that waits for its end. */
  readonly #timers = new Map<number, Timer>();
  readonly #counters = new WeakMap<ActiveFault, HitCounter>();
  #lastId = 0;

  constructor(listener: FaultListener) {
    this.#listener = listener;
  }

  /** All faults that have not ended, including the hidden ones, in the order in which they began. */
  get all(): readonly ActiveFault[] {
    return [...this.#active.values()];
  }

  /** The faults that are in effect. */
  get listed(): readonly ActiveFault[] {
    return this.all.filter((active) => this.#isListed(active));
  }

  /** Includes the hidden faults. */
  matching(which: FaultTest): readonly ActiveFault[] {
    return this.all.filter(({ fault }) => which(fault));
  }

  /** Returns undefined unless the fault acts on messages. */
  counterOf(active: ActiveFault): HitCounter | undefined {
    return this.#counters.get(active);
  }

  has({ id }: ActiveFault): boolean {
    return this.#active.has(id);
  }

  /**
   * Returns the fault that a user's entry stands for, or null if the fault has ended. The entry may be a copy.
   * @throws GraftError INVALID_OPTION if the value is not a fault of this list
   */
  find(entry: ActiveFault): ActiveFault | null {
    if (isRecord(entry) && isRecord(entry.fault) && Number.isInteger(entry.id) && entry.id <= this.#lastId) {
      const active = this.#active.get(entry.id);
      if (active === undefined) return null;
      if (active.beganAtMs === entry.beganAtMs) return active;
    }
    throw invalidOption("entry", entry, "an element of this cluster's faults");
  }

  /** `startTimer` returns the timer that ends the fault, if there is one. It is cancelled if the fault ends earlier. */
  add(fault: Fault<NodeId>, lifetimeMs: number | null, startTimer: (active: ActiveFault) => Timer | null): ActiveFault {
    const beganAtMs = Date.now();
    this.#lastId += 1;
    const endsAtMs = lifetimeMs === null ? null : beganAtMs + lifetimeMs;
    const active = this.#withHits({ id: this.#lastId, fault, beganAtMs, endsAtMs });
    this.#active.set(active.id, active);
    const timer = startTimer(active);
    if (timer !== null) this.#timers.set(active.id, timer);
    this.#announce();
    return active;
  }

  /** Removes the faults in one step, so that none of them returns in between. Returns those that had not ended yet. */
  remove(faults: readonly ActiveFault[]): readonly ActiveFault[] {
    const removed = faults.filter((active) => this.has(active));
    for (const active of removed) {
      const { id } = active;
      this.#stopCounting(active);
      this.#timers.get(id)?.cancel();
      this.#timers.delete(id);
      this.#active.delete(id);
    }
    this.#announce();
    return removed;
  }

  cancelTimers(): void {
    for (const timer of this.#timers.values()) timer.cancel();
    this.#timers.clear();
  }

  /** `hits` is a getter, so that an entry which a test has kept stays up to date. `console.log` shows its value. */
  #withHits(entry: Omit<ActiveFault, "hits">): ActiveFault {
    if (!isOfNetwork(entry.fault)) return { ...entry, hits: null };
    const countHits = (): number => this.#countOf(active, "hits");
    const active: ActiveFault = {
      ...entry,
      get hits() {
        return countHits();
      },
    };
    this.#counters.set(active, newHitCounter(entry.id));
    return Object.defineProperty(active, inspect.custom, { value: () => ({ ...active }) });
  }

  #countOf(active: ActiveFault, count: "hits" | "dropped"): number {
    const counter = this.#counters.get(active);
    return counter === undefined ? 0 : countIn(counter, count);
  }

  /** The threads learn of a fault's end a moment later, so its counts are copied to memory that they do not share. */
  #stopCounting(active: ActiveFault): void {
    const counter = this.#counters.get(active);
    if (counter !== undefined) this.#counters.set(active, { ...counter, cells: Uint32Array.from(counter.cells) });
  }

  #isListed(active: ActiveFault): boolean {
    return this.has(active) && !this.all.some((later) => later.id > active.id && hides(later.fault, active.fault));
  }

  /** The listener may add or remove faults, so each fault is checked just before it is announced. */
  #announce(): void {
    for (const active of this.#announced) {
      if (this.#isListed(active)) continue;
      this.#announced.delete(active);
      this.#listener.onUnlisted(active, this.has(active), this.#countOf(active, "dropped"));
    }
    for (const active of this.#active.values()) {
      if (this.#announced.has(active) || !this.#isListed(active)) continue;
      const hasReturned = this.#everAnnounced.has(active);
      this.#announced.add(active);
      this.#everAnnounced.add(active);
      this.#listener.onListed(active, hasReturned);
    }
  }
}
