/**
 * Keeps a client's writes in the order of the calls while the value of one of them is still being checked by an
 * asynchronous schema. Without such a check, a write is sent at once.
 *
 * Invariant: no write overtakes an earlier one. A check that holds up another write for too long fails instead, because
 * it may hang, or may itself be waiting for that write.
 *
 * The writes that a check makes, such as the release of a lock that it has taken, are part of the check. They have an
 * order of their own, because they would otherwise wait for the check that waits for them.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import type { Clock } from "../../raft/ports/clock.ts";
import { HOLD_UP_MS_MAX, WriteQueue } from "./write-queue.ts";

interface Check {
  isRunning: boolean;
  writes: WriteQueue | null;
}

export class WriteOrder {
  readonly #clock: Clock;
  readonly #writes: WriteQueue;
  /** It is enabled only while a check runs, because it slows down each `await` of the process. */
  readonly #currentCheck = new AsyncLocalStorage<Check>();
  #runningChecks = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#writes = new WriteQueue(clock);
  }

  /** Calls `send` once all earlier writes have been sent, which is usually at once. */
  inOrder<T>(signal: AbortSignal | undefined, send: () => Promise<T>): Promise<T> {
    return this.#queue.inOrder(signal, send);
  }

  /** Resolves when the writes that wait now have been sent, or have failed. */
  allSent(): Promise<void> {
    return this.#writes.inOrder(undefined, () => Promise.resolve());
  }

  /** From now on, a check may hold up a write for at most `ms`, if that is less than the usual limit. */
  limitHoldUp(ms: number): void {
    this.#writes.limitHoldUp(Math.min(ms, HOLD_UP_MS_MAX));
  }

  /**
   * Calls `validate`, and passes its result to `write` at once. The writes that `validate` makes are part of the check,
   * until its result has settled or `write` has given up on it.
   */
  withCheck<Checked, T>(validate: () => Checked, write: (checking: Checked) => Promise<T>): Promise<T> {
    const check: Check = { isRunning: true, writes: null };
    const end = (): void => {
      if (check.isRunning && --this.#runningChecks === 0) this.#currentCheck.disable();
      check.isRunning = false;
    };
    this.#runningChecks += 1;
    let checking: Checked | undefined;
    try {
      checking = this.#currentCheck.run(check, validate);
    } finally {
      if (checking instanceof Promise) checking.then(end, end);
      else end();
    }
    const written = write(checking);
    if (check.isRunning) written.catch(end);
    return written;
  }

  /** Takes a place now, and calls `send` when `check` has succeeded and all earlier writes have been sent. */
  afterCheck<Checked, T>(
    key: string,
    check: Promise<Checked>,
    signal: AbortSignal | undefined,
    send: (checked: Checked) => Promise<T>,
  ): Promise<T> {
    let checked: Checked;
    const noted = check.then((result) => {
      checked = result;
    });
    return this.#queue.enqueue(key, noted, signal, () => send(checked));
  }

  get #queue(): WriteQueue {
    // A write that has waited is sent in the asynchronous context of whatever has ended its wait.
    if (this.#writes.isSending) return this.#writes;
    const check = this.#runningChecks === 0 ? undefined : this.#currentCheck.getStore();
    if (!check?.isRunning) return this.#writes;
    check.writes ??= new WriteQueue(this.#clock);
    return check.writes;
  }
}
