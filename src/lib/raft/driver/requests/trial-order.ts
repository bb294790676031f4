/**
 * The order in which clients get their typed commands tried (`command-trials.ts`). The client whose trials have used the least time
 * goes first, so a quick command passes the bursts of other clients. This is start-time fair queuing, in turns of the event loop.
 *
 * A client earns no credit while it is idle. It starts at the level at which the latest client began its turn.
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

  /** Sorts `items` for the next turn. The items of one client keep their order, and those of no client come first. */
  beginTurn<Item>(items: Item[], clientOf: (item: Item) => number | undefined): Item[] {
    this.#current = null;
    if (this.#usages.size === 0) return items;
    const rankOf = (item: Item): number => {
      const clientId = clientOf(item);
      return clientId === undefined ? -1 : this.#usedMs(clientId);
    };
    return items.sort((one, other) => rankOf(one) - rankOf(other));
  }

  /** Records a trial. A client whose turn begins has used the least time of all that still wait. */
  charge(clientId: number, startMs: number, endMs: number): void {
    if (clientId !== this.#current) this.#raiseLevel(this.#usedMs(clientId));
    this.#current = clientId;
    this.#usages.set(clientId, { usedMs: this.#usedMs(clientId) + endMs - startMs, triedAtMs: endMs });
  }

  /** Call this when no command waits any more. */
  reset(): void {
    this.#usages.clear();
    this.#levelMs = 0;
  }

  /**
   * Returns since when `waiting` has held up the place that a new command of `clientId` would get, or Infinity if the new command
   * would pass it. Another client takes only one turn before the order is decided again, so only its wait for that turn counts.
   */
  heldUpSinceMs(clientId: number, waiting: WaitingCommand): number {
    if (waiting.clientId === clientId) return waiting.sinceMs;
    if (this.#usedMs(waiting.clientId) > this.#usedMs(clientId)) return Number.POSITIVE_INFINITY;
    return Math.max(waiting.sinceMs, this.#usages.get(waiting.clientId)?.triedAtMs ?? waiting.sinceMs);
  }

  #usedMs(clientId: number): number {
    return this.#usages.get(clientId)?.usedMs ?? this.#levelMs;
  }

  #raiseLevel(levelMs: number): void {
    this.#levelMs = levelMs;
    for (const [clientId, { usedMs }] of this.#usages) if (usedMs < levelMs) this.#usages.delete(clientId);
  }
}
