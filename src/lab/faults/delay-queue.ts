/**
 * Messages of one sender that are late. Laws: none arrives before its time; and none before one that came earlier, which timers of
 * their own would not keep: they count whole ms.
 */
interface Late {
  readonly atMs: number;
  readonly arrive: () => void;
}

export class Lane {
  readonly #late: Late[] = [];

  get isEmpty(): boolean {
    return this.#late.length === 0;
  }

  add(lateMs: number, arrive: () => void): void {
    const atMs = Math.max(performance.now() + lateMs, this.#late.at(-1)?.atMs ?? 0);
    this.#late.push({ atMs, arrive });
    if (this.#late.length === 1) this.#awaitNext();
  }

  #awaitNext(): void {
    const [next] = this.#late;
    if (next !== undefined) setTimeout(() => this.#arrive(), next.atMs - performance.now()).unref();
  }

  #arrive(): void {
    const nowMs = performance.now();
    for (let next = this.#late[0]; next !== undefined && next.atMs <= nowMs; next = this.#late[0]) {
      this.#late.shift();
      next.arrive();
    }
    this.#awaitNext();
  }
}
