/**
 * Tells which of a client's claims an entry of a lock's queue belongs to, and whether the claim has kept that place.
 *
 * A waiter whose lease ends goes to the end of the queue without telling its caller, which would look like an unfair
 * grant. To notice that, the client holds one more lock, of its own, on the same lease. As long as it has not lost that
 * lock, it has lost no place.
 */

import { hasCode, isTemporary } from "../../../lib/client/calls/store-access.ts";
import type { Graft } from "../../../lib/client/graft.ts";
import { onAbort } from "../../../lib/platform/signals.ts";

export class QueuePlaces {
  readonly #graft: Graft;
  readonly #ownLock: string;
  /** The claim that waits for each lock. */
  readonly #waiting = new Map<string, string>();
  /** The locks whose queues may hold other claims of this client, such as one that it has given up. */
  readonly #ambiguous = new Set<string>();
  /** The waiting claims that may have lost their places since they were looked up. */
  readonly #displaced = new Set<string>();
  #state: "idle" | "requesting" | "holding" = "idle";

  /** No other client may use `ownLock`. */
  constructor(graft: Graft, ownLock: string) {
    this.#graft = graft;
    this.#ownLock = ownLock;
  }

  requested(lock: string, claim: string): void {
    if (this.#waiting.has(lock)) this.#ambiguous.add(lock);
    this.#waiting.set(lock, claim);
    if (this.#state === "idle") void this.#holdOwnLock();
  }

  /** Returns whether the claim has kept its place since it was first looked up. */
  granted(lock: string, claim: string): boolean {
    this.#waiting.delete(lock);
    return !this.#displaced.delete(claim) && !this.#ambiguous.has(lock);
  }

  abandoned(lock: string): void {
    this.#ambiguous.add(lock);
  }

  /** Returns the claim with which this client waits for `lock`, or null if that is not certain. */
  lookUp(lock: string): string | null {
    return this.#state === "holding" && !this.#ambiguous.has(lock) ? (this.#waiting.get(lock) ?? null) : null;
  }

  async #holdOwnLock(): Promise<void> {
    this.#state = "requesting";
    const hold = (signal: AbortSignal): Promise<void> =>
      new Promise((resolve) => {
        this.#state = "holding";
        onAbort(signal, () => {
          this.#state = "requesting";
          for (const claim of this.#waiting.values()) this.#displaced.add(claim);
          resolve();
        });
      });
    for (let goesOn = true; goesOn; )
      goesOn = await this.#graft.locks
        .request(this.#ownLock, ({ signal }) => hold(signal))
        .then(
          () => false,
          (error: unknown) => hasCode(error, "LOCK_LOST") || isTemporary(error),
        );
    this.#state = "idle";
  }
}
