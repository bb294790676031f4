/**
 * The order in which clients get their typed commands tried (`command-trials.ts`). The client whose trials have used
 * the least time goes first, so a quick command passes the bursts of other clients. This is start-time fair queuing, in
 * turns of the event loop.
 *
 * A client earns no credit while it is idle, because no client counts as having used less than a common level. The
 * level rises to the time that a client has used when its turn begins. New clients start at the level, so a steady
 * stream of them would never raise it, and would pass the other clients for ever. The first trial of a new client
 * therefore raises the level too, by a share of its time.
 */

interface Usage {
  /** The total time of the client's trials, counted on from the level at which the client started. */
  readonly usedMs: number;
  readonly triedAtMs: number;
}

/** A typed command that waits for its trial. */
export interface WaitingCommand {
  readonly clientId: number;
  readonly sinceMs: number;
}

export class TrialOrder {
  /** By client id. A client without an entry is at `#levelMs`. */
  readonly #usages = new Map<number, Usage>();
  #levelMs = 0;
  /** The client whose commands are being tried in this turn, or null before the first trial. */
  #current: number | null = null;
  #waitingClients = 0;

  /** Sorts `items` for the next turn. The items of one client keep their order, and those of no client come first. */
  beginTurn<Item>(items: Item[], clientOf: (item: Item) => number | undefined): Item[] {
    this.#current = null;
    const waiting = new Set(items.map(clientOf));
    this.#waitingClients = waiting.size;
    for (const [clientId, { usedMs }] of this.#usages)
      if (usedMs < this.#levelMs && !waiting.has(clientId)) this.#usages.delete(clientId);
    if (this.#usages.size === 0) return items;
    const rankOf = (item: Item): number => {
      const clientId = clientOf(item);
      return clientId === undefined ? -1 : this.#usedMs(clientId);
    };
    return items.sort((one, other) => rankOf(one) - rankOf(other));
  }

  /**
   * Records the time that a trial or the replication of its outcome takes, up to `endMs`. A client whose turn begins
   * has used the least time of all that still wait.
   */
  charge(clientId: number, startMs: number, endMs: number): void {
    const usedMs = this.#usedMs(clientId);
    const trialMs = endMs - startMs;
    if (clientId !== this.#current) this.#levelMs = usedMs;
    // The share is so small that clients who arrive together all get a turn before the level has reached
    // the first of them again.
    if (!this.#usages.has(clientId)) this.#levelMs += trialMs / (this.#waitingClients + 1);
    this.#current = clientId;
    this.#usages.set(clientId, { usedMs: usedMs + trialMs, triedAtMs: endMs });
  }

  /** Call this when no command waits any more. */
  reset(): void {
    this.#usages.clear();
    this.#levelMs = 0;
  }

  /**
   * Returns since when `waiting` has held up the slot that a new command of `clientId` would get, or Infinity if
   * the new command would pass it. Another client takes only one turn before the order is decided again, so only its
   * wait for that turn counts.
   */
  heldUpSinceMs(clientId: number, waiting: WaitingCommand): number {
    if (waiting.clientId === clientId) return waiting.sinceMs;
    if (this.#usedMs(waiting.clientId) > this.#usedMs(clientId)) return Number.POSITIVE_INFINITY;
    return Math.max(waiting.sinceMs, this.#usages.get(waiting.clientId)?.triedAtMs ?? waiting.sinceMs);
  }

  #usedMs(clientId: number): number {
    return Math.max(this.#usages.get(clientId)?.usedMs ?? 0, this.#levelMs);
  }
}
