/**
 * The packed form of a model state: one 32-bit cell for each server's catalogue number, then one bit for each message
 * that was sent. The states of one depth share a typed array, so the search allocates no object for a state.
 */
import { MODEL_IDS } from "./node.ts";

export const SERVERS = MODEL_IDS.length;
/** Each cell holds the bits of 32 messages. */
export const MESSAGE_CELLS = 12;
/** The number of cells in a state. */
export const RECORD = SERVERS + MESSAGE_CELLS;

export const has = (state: Uint32Array, message: number): boolean =>
  (((state[SERVERS + (message >>> 5)] ?? 0) >>> (message & 31)) & 1) === 1;

export function add(state: Uint32Array, message: number): void {
  const cell = SERVERS + (message >>> 5);
  state[cell] = (state[cell] ?? 0) | (1 << (message & 31));
}

/** The states of one depth, and their numbers. */
export class Level {
  #records = new Uint32Array(RECORD * 64);
  #numbers = new Uint32Array(64);
  count = 0;

  push(record: Uint32Array, number: number): void {
    if (this.count === this.#numbers.length) {
      this.#records = doubled(this.#records);
      this.#numbers = doubled(this.#numbers);
    }
    this.#records.set(record, this.count * RECORD);
    this.#numbers[this.count] = number;
    this.count += 1;
  }

  at(place: number): Uint32Array {
    return this.#records.subarray(place * RECORD, (place + 1) * RECORD);
  }

  numberAt(place: number): number {
    return this.#numbers[place] ?? 0;
  }
}

export function doubled(array: Uint32Array<ArrayBuffer>): Uint32Array<ArrayBuffer> {
  const larger = new Uint32Array(array.length * 2);
  larger.set(array);
  return larger;
}
