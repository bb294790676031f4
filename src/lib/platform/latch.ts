/** An event that happens once, and for which usually nobody waits. Its promise is created only when somebody does. */
export class Latch {
  #isOpen = false;
  #promise: Promise<void> | null = null;
  #resolve: (() => void) | null = null;

  get isOpen(): boolean {
    return this.#isOpen;
  }

  get opened(): Promise<void> {
    this.#promise ??= this.#isOpen ? Promise.resolve() : new Promise((resolve) => (this.#resolve = resolve));
    return this.#promise;
  }

  open(): void {
    this.#isOpen = true;
    this.#resolve?.();
  }
}
