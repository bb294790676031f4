/**
 * An abort controller that creates its signal and its reason only when somebody asks for them. Work under a lock seldom
 * reads all of its signals, and signals and errors are the most expensive objects that a client creates for a lock.
 */
import { sharedController } from "./signals.ts";

export class LazyAbort {
  #controller: AbortController | null = null;
  /** Null until `abort` is called. */
  #createReason: (() => unknown) | null = null;
  #follower: (() => void) | null = null;

  get aborted(): boolean {
    return this.#createReason !== null;
  }

  get signal(): AbortSignal {
    if (this.#controller === null) {
      this.#controller = sharedController();
      if (this.#createReason !== null) this.#controller.abort(this.#createReason());
      else this.#controller.signal.addEventListener("abort", () => this.#follower?.());
    }
    return this.#controller.signal;
  }

  throwIfAborted(): void {
    if (this.aborted) throw this.signal.reason;
  }

  /** Only the first call counts. */
  abort(createReason: () => unknown): void {
    if (this.aborted) return;
    this.#createReason = createReason;
    if (this.#controller === null) this.#follower?.();
    else this.#controller.abort(createReason());
  }

  /**
   * Aborts `other` with the same reason, before the listeners of this signal are called. Only one other can follow at a
   * time. Returns a function that cancels this.
   */
  forwardTo(other: Pick<LazyAbort, "abort">): () => void {
    this.#follower = () => other.abort(() => this.signal.reason);
    if (this.aborted) this.#follower();
    return () => {
      this.#follower = null;
    };
  }
}
