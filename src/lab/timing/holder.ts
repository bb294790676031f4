/** A client that holds a lock while the leader fails, and takes it again after each loss. */
import type { Graft } from "../../lib/client/graft.ts";

export class LockHolder {
  readonly #client: Graft;
  #isAcquiring = false;

  constructor(client: Graft) {
    this.#client = client;
  }

  get losses(): number {
    return this.#client.stats().claimsLost;
  }

  /** Returns whether the lock is held, and requests it if not. */
  hold(): boolean {
    if (this.#client.stats().claims > 0) return true;
    if (this.#isAcquiring) return false;
    this.#isAcquiring = true;
    const done = (): void => {
      this.#isAcquiring = false;
    };
    // A new name does not wait behind the lost claim.
    this.#client.locks.acquire(`timing/${this.losses}`).then(done, done);
    return false;
  }
}
