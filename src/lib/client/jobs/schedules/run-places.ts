/**
 * A limited number of places, which those who must wait get in order. The last permitted start of an interrupted tick has its place
 * beside no other interrupted tick.
 */
import type { StartKind } from "./core.ts";

export interface PlaceOwner {
  /** Is called when a place has been reserved for a waiting owner. */
  checkSoon(): void;
}

export class RunPlaces {
  readonly #limit: number;
  readonly #taken = new Set<PlaceOwner>();
  readonly #interrupted = new Map<PlaceOwner, StartKind>();
  readonly #waiting = new Map<PlaceOwner, StartKind>();

  constructor(limit = Number.POSITIVE_INFINITY) {
    this.#limit = limit;
  }

  /** Returns false if `owner` must wait. */
  take(owner: PlaceOwner, kind: StartKind = "first"): boolean {
    if (this.#taken.has(owner)) {
      if ((this.#interrupted.get(owner) ?? "first") === kind) return true;
      this.leave(owner);
    }
    const [other] = this.#interrupted.values();
    const mayShare = kind === "first" || other === undefined || (kind !== "last" && other !== "last");
    if (!mayShare || this.#taken.size >= this.#limit) {
      this.#waiting.set(owner, kind);
      return false;
    }
    this.#waiting.delete(owner);
    this.#taken.add(owner);
    if (kind !== "first") this.#interrupted.set(owner, kind);
    return true;
  }

  /** Gives up the place of `owner`, or its wait. */
  leave(owner: PlaceOwner): void {
    this.#waiting.delete(owner);
    this.#interrupted.delete(owner);
    if (!this.#taken.delete(owner)) return;
    for (const [next, kind] of this.#waiting) {
      if (this.#taken.size >= this.#limit) return;
      if (this.take(next, kind)) next.checkSoon();
    }
  }
}
