/**
 * A limited number of places, which those who must wait get in order.
 *
 * The last permitted start of an interrupted tick runs apart: it gets its place when no other interrupted tick has one, and keeps them
 * away. A job that crashes its process therefore does not use up the last starts of its neighbours. A long run must not stop those for
 * hours, so the waits for this purpose have limits:
 * - A repeated start waits for its `patienceMs` at most.
 * - A last start waits until it is overdue. It then begins out of turn, and so keeps even other last starts away only for their patience.
 */
import type { Clock, Timer } from "../../../raft/ports/clock.ts";
import type { StartKind } from "./core.ts";

export interface PlaceOwner {
  /** How long this owner waits for starts that run apart. */
  readonly patienceMs: number;
  /** Is called when a place has been reserved for a waiting owner. */
  checkSoon(): void;
}

export class RunPlaces {
  readonly #clock: Clock;
  readonly #limit: number;
  readonly #taken = new Map<PlaceOwner, StartKind>();
  readonly #waiting = new Map<PlaceOwner, StartKind>();
  /** The owners that have a place for a repeated start. */
  readonly #repeating = new Set<PlaceOwner>();
  /** The owner that has a place for a last start that was not overdue. */
  #last: PlaceOwner | null = null;
  /** That owner, and those that have a place for an overdue start. */
  readonly #apart = new Set<PlaceOwner>();
  /** Since when `#apart` has not been empty. Repeated starts count from here, because nothing else would limit their wait. */
  #apartSinceMs = 0;
  /** When the latest overdue start got its place. Last starts count from here. */
  #overdueSinceMs = 0;
  /** These end the waits that last only as long as their owner's patience. */
  readonly #timers = new Map<PlaceOwner, Timer>();

  constructor(clock: Clock, limit = Number.POSITIVE_INFINITY) {
    this.#clock = clock;
    this.#limit = limit;
  }

  /** Returns false if `owner` must wait. */
  take(owner: PlaceOwner, kind: StartKind = "first"): boolean {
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

  /** Gives up the place of `owner`, or its wait. */
  leave(owner: PlaceOwner): void {
    this.#cancelTimer(owner);
    this.#waiting.delete(owner);
    this.#repeating.delete(owner);
    if (!this.#taken.delete(owner)) return;
    if (this.#last === owner) this.#last = null;
    // The repeated starts go first, so that they do not wait for one last start after another.
    if (this.#apart.delete(owner)) this.#admit([...this.#waiting].filter(([, kind]) => kind === "repeated"));
    this.#admit(this.#waiting);
  }

  /** Returns until when the starts that have places now keep this one away. */
  #apartUntilMs(owner: PlaceOwner, kind: StartKind): number {
    if (kind === "first" || kind === "overdue") return Number.NEGATIVE_INFINITY;
    if (kind === "last" && (this.#last !== null || this.#repeating.size > 0)) return Number.POSITIVE_INFINITY;
    if (this.#apart.size === 0) return Number.NEGATIVE_INFINITY;
    return (kind === "last" ? this.#overdueSinceMs : this.#apartSinceMs) + owner.patienceMs;
  }

  #cancelTimer(owner: PlaceOwner): void {
    this.#timers.get(owner)?.cancel();
    this.#timers.delete(owner);
  }

  #admit(waiting: Iterable<readonly [PlaceOwner, StartKind]>): void {
    for (const [next, kind] of waiting) {
      if (this.#taken.size >= this.#limit) return;
      if (this.take(next, kind)) next.checkSoon();
    }
  }
}
