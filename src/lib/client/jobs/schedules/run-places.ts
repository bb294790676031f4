/**
 * A limited number of places, which those who must wait get in order.
 *
 * The last permitted start of an interrupted tick runs apart: it gets its place when no other interrupted tick has one, and keeps them
 * away. A job that crashes its process therefore does not use up the last starts of its neighbours. It keeps a repeated start away only for
 * that one's `patienceMs`, because a long run would otherwise stop it for hours. Another last start waits for its end, or until it is
 * overdue.
 */
import type { Clock, Timer } from "../../../raft/ports/clock.ts";
import type { StartKind } from "./core.ts";

export interface PlaceOwner {
  /** A repeated start of this owner stays away from a last start until that has run for so long. */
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
  /** The owners that have a place for a last start. There are several only if some were overdue. */
  readonly #lasts = new Set<PlaceOwner>();
  /** Since when there has been one without a break. A further one therefore prolongs no wait of a repeated start. */
  #lastSinceMs = 0;
  /** These end the waits of the repeated starts that the last starts keep away. */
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
    if (mustStayAway && kind === "repeated") {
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
    if (kind === "last" || kind === "overdue") {
      if (this.#lasts.size === 0) this.#lastSinceMs = this.#clock.nowMs();
      this.#lasts.add(owner);
    }
    return true;
  }

  /** Gives up the place of `owner`, or its wait. */
  leave(owner: PlaceOwner): void {
    this.#cancelTimer(owner);
    this.#waiting.delete(owner);
    this.#repeating.delete(owner);
    if (!this.#taken.delete(owner)) return;
    // The repeated starts go first, so that they do not wait for one last start after another.
    if (this.#lasts.delete(owner)) this.#admit([...this.#waiting].filter(([, kind]) => kind === "repeated"));
    this.#admit(this.#waiting);
  }

  /** Returns until when the starts that have places now keep this one away. */
  #apartUntilMs(owner: PlaceOwner, kind: StartKind): number {
    if (kind === "last" && (this.#lasts.size > 0 || this.#repeating.size > 0)) return Number.POSITIVE_INFINITY;
    if (kind === "repeated" && this.#lasts.size > 0) return this.#lastSinceMs + owner.patienceMs;
    return Number.NEGATIVE_INFINITY;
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
