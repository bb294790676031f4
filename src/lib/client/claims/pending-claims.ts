/** The requests and releases of a client that the cluster has not answered yet. A read could overtake them, so `locks.query` waits. */

export class PendingClaims {
  readonly #pending = new Set<Promise<void>>();

  get size(): number {
    return this.#pending.size;
  }

  /** Returns the function to call when the change is answered or has failed. It may be called more than once. */
  begin(): () => void {
    let resolve = (): void => {};
    const ended = new Promise<void>((settle) => (resolve = settle));
    this.#pending.add(ended);
    return () => {
      this.#pending.delete(ended);
      resolve();
    };
  }

  /** Resolves when the changes that have begun so far have ended. */
  async ended(): Promise<void> {
    await Promise.all(this.#pending);
  }
}
