/**
 * Delays the messages of one sender. No message is delivered before its time or before an earlier message. Separate
 * timers would not keep that order, because they count whole milliseconds.
 */

interface DelayedMessage {
  readonly atMs: number;
  readonly deliver: () => void;
}

export class DelayQueue {
  readonly #pending: DelayedMessage[] = [];

  get isEmpty(): boolean {
    return this.#pending.length === 0;
  }

  add(delayMs: number, deliver: () => void): void {
    const atMs = Math.max(performance.now() + delayMs, this.#pending.at(-1)?.atMs ?? 0);
    this.#pending.push({ atMs, deliver });
    if (this.#pending.length === 1) this.#awaitNext();
  }

  #awaitNext(): void {
    const [next] = this.#pending;
    if (next !== undefined) setTimeout(() => this.#deliver(), next.atMs - performance.now()).unref();
  }

  #deliver(): void {
    const nowMs = performance.now();
    for (let next = this.#pending[0]; next !== undefined && next.atMs <= nowMs; next = this.#pending[0]) {
      this.#pending.shift();
      next.deliver();
    }
    this.#awaitNext();
  }
}
