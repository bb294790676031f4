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
import { awaitingFrames, callingFrames, type FrameName } from "../../platform/call-chain.ts";
import { onAbort } from "../../platform/signals.ts";

export interface InterruptibleWork {
  interrupt(reason: unknown): void;
}

export class FinishingWork {
  /** The work that has neither settled nor been interrupted, by the name of its frame. */
  readonly running = new Map<FrameName, InterruptibleWork>();
  readonly #closing: AbortSignal;
  #hasCloseReturned = false;

  constructor(closing: AbortSignal) {
    this.#closing = closing;
    onAbort(closing, () => void Promise.resolve().then(() => (this.#hasCloseReturned = true)));
  }

  /** Whether `signal` has aborted because the client closes, and not for a reason of the application. */
  isAbortedByClose(signal: AbortSignal): boolean {
    return this.#closing.aborted && signal.reason === this.#closing.reason;
  }

  /** Interrupts the work that awaits the current function. A call that `close` has ended must await this. */
  async interruptAwaiters(): Promise<void> {
    if (this.#closing.aborted && this.running.size > 0) this.#interrupt(await awaitingFrames());
  }

  /**
   * Interrupts the work that has called the current function, even if it will not await the result. If work calls
   * `close` itself, the listeners of all signals run on its stack. What they call does not concern that work.
   */
  interruptCallers(): void {
    if (this.#hasCloseReturned && this.running.size > 0) this.#interrupt(callingFrames());
  }

  #interrupt(frames: readonly FrameName[]): void {
    for (const frame of frames) {
      const work = this.running.get(frame);
      this.running.delete(frame);
      work?.interrupt(this.#closing.reason);
    }
  }
}
