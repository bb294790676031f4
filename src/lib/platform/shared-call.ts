/** Lets concurrent callers share one request, instead of each sending its own. Nothing is kept once it has settled. */
export class SharedCall<T> {
  #running: Promise<T> | null = null;

  get isRunning(): boolean {
    return this.#running !== null;
  }

  /** Returns the promise of the call that is running. Only if there is none, it calls `start`. */
  join(start: () => Promise<T>): Promise<T> {
    this.#running ??= start().finally(() => {
      this.#running = null;
    });
    return this.#running;
  }
}
