/**
 * Freezes a thread while its sockets stay open. A shared cell holds the time at which the thread resumes, so the freeze
 * ends even if no other thread ends it. `thaw` ends it earlier.
 */
const UNTIL_NS = 0;
const AWAKE = 0n;
/** This is longer than any process runs. */
const FOR_EVER_MS = 1e12;

export const newFreezeBuffer = (): SharedArrayBuffer => new SharedArrayBuffer(BigInt64Array.BYTES_PER_ELEMENT);

export class FreezeCell {
  readonly #slots: BigInt64Array;

  constructor(buffer: SharedArrayBuffer) {
    this.#slots = new BigInt64Array(buffer);
  }

  get isFrozen(): boolean {
    return leftMs(this.#untilNs) > 0;
  }

  /** Sets how long `freeze` blocks, counted from now. With null, it blocks until `thaw`. */
  set(forMs: number | null): void {
    const untilNs = process.hrtime.bigint() + BigInt(Math.round((forMs ?? FOR_EVER_MS) * 1e6));
    this.#put(untilNs);
  }

  thaw(): void {
    this.#put(AWAKE);
  }

  /**
   * Blocks the calling thread, and calls `notify` just before. If the thread is thawed and frozen again before it
   * wakes, `notify` is called again, because the blocked thread cannot receive the second request.
   */
  freeze(notify: () => void): void {
    let notifiedNs: bigint | null = null;
    do {
      const untilNs = this.#untilNs;
      if (untilNs !== notifiedNs) notify();
      notifiedNs = untilNs;
      Atomics.wait(this.#slots, UNTIL_NS, untilNs, leftMs(untilNs));
    } while (this.isFrozen);
  }

  get #untilNs(): bigint {
    return Atomics.load(this.#slots, UNTIL_NS);
  }

  #put(untilNs: bigint): void {
    Atomics.store(this.#slots, UNTIL_NS, untilNs);
    Atomics.notify(this.#slots, UNTIL_NS);
  }
}

const leftMs = (untilNs: bigint): number => Number(untilNs - process.hrtime.bigint()) / 1e6;
