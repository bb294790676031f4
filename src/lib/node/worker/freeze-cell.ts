/**
 * Freezes a thread with its sockets open, by one word of shared memory: until when, by the clock that all threads share. Law: it
 * thaws by itself at that moment, also where whoever froze it has forgotten it; and earlier where it is told so.
 */
const UNTIL_NS = 0;
const AWAKE = 0n;
/** Longer than any process lives. */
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

  /** What `freeze` waits for, from now on. null: for ever. */
  set(forMs: number | null): void {
    const untilNs = process.hrtime.bigint() + BigInt(Math.round((forMs ?? FOR_EVER_MS) * 1e6));
    this.#put(untilNs);
  }

  thaw(): void {
    this.#put(AWAKE);
  }

  /**
   * Called in the thread that is to stand still. `tell` says that it does: again where it was thawed, and frozen anew before it woke, for
   * it cannot be asked for that until it is over.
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
