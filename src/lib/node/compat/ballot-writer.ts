/**
 * Writes ballots (term and vote) to disk, and holds messages and callbacks until their ballot is durable.
 *
 * Invariant: a message or callback waits for every ballot that was added before it. One write runs at a time, and
 * ballots that queue up meanwhile become one write. If a write fails, everything that waited for it is dropped.
 */
import { isGraftError } from "../../errors.ts";
import type { Ballot, BallotStore, ElectionMessage } from "./ports.ts";

export interface BallotHandlers {
  release(message: ElectionMessage): void;
  saved(writeId: number, ballot: Ballot): void;
  /** The ballot was not saved, and another write may be tried. */
  notSaved(error: unknown): void;
  /** The state on disk is unknown, and no further write is tried. */
  failed(error: unknown): void;
}

interface Waiting {
  readonly writeId: number;
  readonly ballot: Ballot | null;
  readonly onDurable: () => void;
}

export class BallotWriter {
  readonly #store: BallotStore;
  readonly #handlers: BallotHandlers;
  #waiting: Waiting[] = [];
  #writing: Promise<void> | null = null;
  #isStopped = false;
  durable: Ballot;
  /** The number of saves since the start. */
  saves = 0;

  constructor(store: BallotStore, durable: Ballot, handlers: BallotHandlers) {
    this.#store = store;
    this.durable = durable;
    this.#handlers = handlers;
  }

  add(writeId: number, ballot: Ballot | null, release: readonly ElectionMessage[]): void {
    const onDurable = (): void => {
      for (const message of release) this.#handlers.release(message);
    };
    this.#waiting.push({ writeId, ballot, onDurable });
  }

  /** Calls `callback` immediately if no write is pending. */
  runWhenDurable(callback: () => void): void {
    if (this.#writing === null && this.#waiting.length === 0) callback();
    else this.#waiting.push({ writeId: 0, ballot: null, onDurable: callback });
  }

  /** Starts the next write. If a write is in progress, the next one starts when it ends. */
  flush(): void {
    if (this.#writing !== null || this.#isStopped || this.#waiting.length === 0) return;
    const batch = this.#waiting;
    this.#waiting = [];
    this.#writing = this.#write(batch).finally(() => {
      this.#writing = null;
      this.flush();
    });
  }

  /** Stops permanently, and resolves when no write is in progress. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#writing;
  }

  async #write(batch: readonly Waiting[]): Promise<void> {
    const ballot = batch.findLast((one) => one.ballot !== null)?.ballot ?? null;
    try {
      if (ballot !== null) await this.#save(ballot);
    } catch (error) {
      if (this.#isStopped) return;
      this.#dropDependents();
      if (isGraftError(error) && error.code === "STATE_NOT_SAVED") return this.#handlers.notSaved(error);
      return this.#handlers.failed(error);
    }
    if (this.#isStopped) return;
    for (const { onDurable } of batch) onDurable();
    if (ballot !== null) this.#handlers.saved(Math.max(...batch.map(({ writeId }) => writeId)), ballot);
  }

  /** A later ballot supersedes an earlier one, so the items that wait for a later write are kept. */
  #dropDependents(): void {
    const next = this.#waiting.findIndex(({ ballot }) => ballot !== null);
    this.#waiting = next < 0 ? [] : this.#waiting.slice(next);
  }

  async #save(ballot: Ballot): Promise<void> {
    await this.#store.save(ballot);
    this.saves += 1;
    this.durable = ballot;
  }
}
