/**
 * The scheduled runs and the work of each `once`, which `close` leaves to finish.
 *
 * `close` still ends watches, refuses requests for claims, and asks the callbacks of locks to stop. Work that waits for
 * one of these goes on without what it waited for, and may return as if its task were done.
 *
 * Invariant: such work is interrupted before it goes on. Its signal aborts, and its return does not count as complete.
 *
 * The work is found on the stack trace (`call-chain.ts`), which is taken only while the client closes.
 */
import { awaitersAmong, callersAmong, type FrameName } from "../../platform/call-chain.ts";

export interface InterruptibleWork {
  readonly frame: FrameName;
  interrupt(reason: unknown): void;
}

export class FinishingWork {
  /** The work that has neither settled nor been interrupted. */
  readonly running = new Set<InterruptibleWork>();
  readonly #closing: AbortSignal;

  constructor(closing: AbortSignal) {
    this.#closing = closing;
  }

  /** Whether `signal` has aborted because the client closes, and not for a reason of the application. */
  isAbortedByClose(signal: AbortSignal): boolean {
    return this.#closing.aborted && signal.reason === this.#closing.reason;
  }

  /** Interrupts the work that awaits the current function. A call that `close` has ended must await this. */
  async interruptAwaiters(): Promise<void> {
    if (this.#closing.aborted) this.#interrupt(await awaitersAmong(this.running));
  }

  /** Interrupts the work that has called the current function, even if it will not await the result. */
  interruptCallers(): void {
    if (this.#closing.aborted) this.#interrupt(callersAmong(this.running));
  }

  #interrupt(found: readonly InterruptibleWork[]): void {
    for (const work of found) if (this.running.delete(work)) work.interrupt(this.#closing.reason);
  }
}
