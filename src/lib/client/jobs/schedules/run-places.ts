/**
 * A limited number of places, which those who must wait get in order.
 *
 * The last permitted start of an interrupted tick runs apart: it gets its place when no other interrupted tick has one, and keeps them
 * away. A job that crashes its process therefore does not use up the last starts of its neighbours. It keeps repeated starts away only for
 * `APART_MS_MAX`, because a long run would otherwise stop them for hours. Another last start waits for its end, or until it is overdue.
 */
import type { Clock, Timer } from "../../../raft/ports/clock.ts";
import { APART_MS_MAX, type StartKind } from "./core.ts";

export interface PlaceOwner {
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
  /** The owner that has a place for a last start. */
  #last: PlaceOwner | null = null;
  /** Is set while that last start keeps the repeated starts away. */
  #apartTimer: Timer | null = null;

  constructor(clock: Clock, limit = Number.POSITIVE_INFINITY) {
    this.#clock = clock;
    this.#limit = limit;
  }

  /** Returns false if `owner` must wait. */
  take(owner: PlaceOwner, kind: StartKind = "first"): boolean {
    if (this.#taken.get(owner) === kind) return true;
    if (this.#taken.has(owner)) this.leave(owner);
    if (this.#taken.size >= this.#limit || this.#mustStayAway(kind)) {
      this.#waiting.set(owner, kind);
      return false;
    }
    this.#waiting.delete(owner);
    this.#taken.set(owner, kind);
    if (kind === "repeated") this.#repeating.add(owner);
    if (kind === "last") {
      this.#last = owner;
      this.#apartTimer = this.#clock.at(this.#clock.nowMs() + APART_MS_MAX, () => this.#endApart());
    }
    return true;
  }

  /** Gives up the place of `owner`, or its wait. */
  leave(owner: PlaceOwner): void {
    this.#waiting.delete(owner);
    this.#repeating.delete(owner);
    if (!this.#taken.delete(owner)) return;
    if (this.#last === owner) {
      this.#last = null;
      this.#endApart();
    } else this.#admit(this.#waiting);
  }

  #mustStayAway(kind: StartKind): boolean {
    if (kind === "last") return this.#last !== null || this.#repeating.size > 0;
    return kind === "repeated" && this.#apartTimer !== null;
  }

  /** The repeated starts go first, so that they do not wait for one last start after another. */
  #endApart(): void {
    this.#apartTimer?.cancel();
    this.#apartTimer = null;
    this.#admit([...this.#waiting].filter(([, kind]) => kind === "repeated"));
    this.#admit(this.#waiting);
  }

  #admit(waiting: Iterable<readonly [PlaceOwner, StartKind]>): void {
    for (const [next, kind] of waiting) {
      if (this.#taken.size >= this.#limit) return;
      if (this.take(next, kind)) next.checkSoon();
    }
  }
}
