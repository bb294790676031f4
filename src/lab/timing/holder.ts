/** A client that holds a lock while the leader fails, and takes it again after each loss. */

import type { Graft } from "../../lib/client/graft.ts";
import { LEASE_TTL_MS } from "../../lib/client/lease/lease-ttl.ts";
import { scaledToTimeout } from "../../lib/client/session/cluster-timing.ts";
import type { TimingConditions, TimingSetting } from "./conditions.ts";

/** A claim survives an outage of this share of its TTL, wherever its renewals fall. */
const SURVIVED_SHARE = 0.7;

/**
 * A hundred trials can miss a split vote, so its cost is calculated: two timeouts, the syncs of two votes and of the
 * leader's first entry, and the round trips of the pre-vote, the vote, that entry and the renewal.
 */
export function outlastsSplitVote(
  { electionTimeoutMaxMs }: TimingSetting,
  { syncMs, rttMs }: TimingConditions,
): boolean {
  const outageMs = 2 * electionTimeoutMaxMs + 3 * syncMs + 4 * rttMs;
  return outageMs <= SURVIVED_SHARE * scaledToTimeout(LEASE_TTL_MS, electionTimeoutMaxMs);
}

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
