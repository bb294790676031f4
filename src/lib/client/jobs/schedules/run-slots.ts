/**
 * A semaphore for the runs of one client: it has a limited number of slots, and gives them to waiting owners in order.
 *
 * It also keeps interrupted ticks apart, so that a job that crashes its process does not make the other jobs there
 * fail. A *last start* is the last run that `maxStarts` allows a tick. It gets a slot only when no other interrupted
 * tick has one, and other interrupted ticks wait while it runs. One long run must not block the others for hours, so
 * these waits have limits:
 * - A *repeated* start, which is any start of an interrupted tick before its last start, waits for its owner's
 *   `patienceMs` at most.
 * - A last start waits until it is overdue, and then begins although other interrupted ticks are running. Other last
 *   starts wait for such an overdue start only for their `patienceMs`.
 */
import type { Clock, Timer } from "../../../platform/clock.ts";
import type { StartKind } from "./core.ts";

export interface SlotOwner {
  /** How long this owner waits for the last starts of other owners. */
  readonly patienceMs: number;
  /** Is called when a slot has been reserved for a waiting owner. */
  checkSoon(): void;
}

export class RunSlots {
  readonly #clock: Clock;
  readonly #limit: number;
  readonly #taken = new Map<SlotOwner, StartKind>();
  readonly #waiting = new Map<SlotOwner, StartKind>();
  /** The owners that have a slot for a repeated start. */
  readonly #repeating = new Set<SlotOwner>();
  /** The owner that has a slot for a last start, unless that start was overdue. */
  #last: SlotOwner | null = null;
  /**
   * The owners that other interrupted ticks must wait for: `#last`, and those that have a slot for an overdue start.
   */
  readonly #apart = new Set<SlotOwner>();
  /**
   * When `#apart` last became non-empty. The patience of a repeated start counts from this time, so that a series of
   * overlapping last starts cannot prolong its wait.
   */
  #apartSinceMs = 0;
  /** When the latest overdue start got its slot. The patience of a waiting last start counts from this time. */
  #overdueSinceMs = 0;
  /** For each waiting owner whose wait is limited by its patience, the timer that ends the wait. */
  readonly #timers = new Map<SlotOwner, Timer>();

  constructor(clock: Clock, limit = Number.POSITIVE_INFINITY) {
    this.#clock = clock;
    this.#limit = limit;
  }

  /** Gives `owner` a slot and returns true, or queues `owner` and returns false. */
  take(owner: SlotOwner, kind: StartKind = "first"): boolean {
    if (this.#taken.get(owner) === kind) return true;
    if (this.#taken.has(owner)) this.leave(owner);
    this.#cancelTimer(owner);
    const apartUntilMs = this.#apartUntilMs(owner, kind);
    const mustStayAway = this.#clock.nowMs() < apartUntilMs;
    if (mustStayAway && Number.isFinite(apartUntilMs)) {
      const admit = (): void => this.#admit([[owner, kind]]);
      this.#timers.set(owner, this.#clock.at(apartUntilMs, admit));
    }
    if (mustStayAway || this.#taken.size >= this.#limit) {
      this.#waiting.set(owner, kind);
      return false;
    }
    this.#waiting.delete(owner);
    this.#taken.set(owner, kind);
    if (kind === "repeated") this.#repeating.add(owner);
    if (kind === "last") this.#last = owner;
    if (kind === "overdue") this.#overdueSinceMs = this.#clock.nowMs();
    if (kind === "last" || kind === "overdue") {
      if (this.#apart.size === 0) this.#apartSinceMs = this.#clock.nowMs();
      this.#apart.add(owner);
    }
    return true;
  }

  /** Frees the slot of `owner`, or removes `owner` from the queue. */
  leave(owner: SlotOwner): void {
    this.#cancelTimer(owner);
    this.#waiting.delete(owner);
    this.#repeating.delete(owner);
    if (!this.#taken.delete(owner)) return;
    if (this.#last === owner) this.#last = null;
    // The repeated starts go first, so that they do not wait for one last start after another.
    if (this.#apart.delete(owner)) this.#admit([...this.#waiting].filter(([, kind]) => kind === "repeated"));
    this.#admit(this.#waiting);
  }

  /** Returns the time until which a start of this `kind` must wait for the interrupted ticks that have slots now. */
  #apartUntilMs(owner: SlotOwner, kind: StartKind): number {
    if (kind === "first" || kind === "overdue") return Number.NEGATIVE_INFINITY;
    if (kind === "last" && (this.#last !== null || this.#repeating.size > 0)) return Number.POSITIVE_INFINITY;
    if (this.#apart.size === 0) return Number.NEGATIVE_INFINITY;
    return (kind === "last" ? this.#overdueSinceMs : this.#apartSinceMs) + owner.patienceMs;
  }

  #cancelTimer(owner: SlotOwner): void {
    this.#timers.get(owner)?.cancel();
    this.#timers.delete(owner);
  }

  #admit(waiting: Iterable<readonly [SlotOwner, StartKind]>): void {
    for (const [next, kind] of waiting) {
      if (this.#taken.size >= this.#limit) return;
      if (this.take(next, kind)) next.checkSoon();
    }
  }
}
