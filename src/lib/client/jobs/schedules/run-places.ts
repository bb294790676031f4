/**
 * Decides which runs may be under way together in one client: at most `maxRuns`, and the last permitted start of an interrupted tick
 * beside no other interrupted tick. Runs that must wait hold no claim, and get their places in order.
 */
import type { StartKind } from "./core.ts";

interface Owner {
  /** Is called when a place has been reserved for a waiting owner. */
  checkSoon(): void;
}

export class RunPlaces {
  readonly #maxRuns: number;
  readonly #taken = new Set<Owner>();
  readonly #interrupted = new Map<Owner, StartKind>();
  readonly #waiting = new Map<Owner, StartKind>();

  constructor(maxRuns = Number.POSITIVE_INFINITY) {
    this.#maxRuns = maxRuns;
  }

  /** Returns false if `owner` must wait. */
  take(owner: Owner, kind: StartKind): boolean {
    if (this.#taken.has(owner)) {
      if ((this.#interrupted.get(owner) ?? "first") === kind) return true;
      this.leave(owner);
    }
    const [other] = this.#interrupted.values();
    const mayShare = kind === "first" || other === undefined || (kind !== "last" && other !== "last");
    if (!mayShare || this.#taken.size >= this.#maxRuns) {
      this.#waiting.set(owner, kind);
      return false;
    }
    this.#waiting.delete(owner);
    this.#taken.add(owner);
    if (kind !== "first") this.#interrupted.set(owner, kind);
    return true;
  }

  /** Gives up the place of `owner`, or its wait. */
  leave(owner: Owner): void {
    this.#waiting.delete(owner);
    this.#interrupted.delete(owner);
    if (!this.#taken.delete(owner)) return;
    for (const [next, kind] of this.#waiting) {
      if (this.#taken.size >= this.#maxRuns) return;
      if (this.take(next, kind)) next.checkSoon();
    }
  }
}
