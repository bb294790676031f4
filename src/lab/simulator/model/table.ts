/**
 * The set of states that the model checker has visited, with the parent and action that led to each. A state is
 * identified by a 64-bit hash and is never removed. Each state takes about twenty bytes, whatever its size.
 */
import { doubled } from "./state.ts";

/** The table uses open addressing, with two 32-bit cells for each slot. A slot of zeros is free. */
const SLOTS_AT_FIRST = 2 ** 16;
const FULL_SHARE = 0.6;

export class StateTable {
  #slots = new Uint32Array(SLOTS_AT_FIRST * 2);
  #parents = new Uint32Array(1024);
  #actions = new Uint32Array(1024);
  count = 0;

  /**
   * Returns the state's number, counted from 0 in insertion order, or null if the state is already known. `parent` is
   * the number of its predecessor.
   */
  add(state: Uint32Array, parent: number, action: number): number | null {
    const low = hash(state, 0x9e3779b9) || 1;
    const high = hash(state, 0x85ebca6b);
    if (!insert(this.#slots, low, high)) return null;
    if (this.count === this.#parents.length) {
      this.#parents = doubled(this.#parents);
      this.#actions = doubled(this.#actions);
    }
    this.#parents[this.count] = parent;
    this.#actions[this.count] = action;
    this.count += 1;
    if (this.count * 2 > this.#slots.length * FULL_SHARE) this.#rehash();
    return this.count - 1;
  }

  /** Returns the actions that lead from the initial state to state `number`. */
  actionsTo(number: number): number[] {
    const actions: number[] = [];
    for (let at = number; at > 0; at = this.#parents[at] ?? 0) actions.push(this.#actions[at] ?? 0);
    return actions.reverse();
  }

  #rehash(): void {
    const before = this.#slots;
    this.#slots = new Uint32Array(before.length * 2);
    for (let at = 0; at < before.length; at += 2) {
      const low = before[at] ?? 0;
      if (low !== 0) insert(this.#slots, low, before[at + 1] ?? 0);
    }
  }
}

/** Returns false if the hash is already present. */
function insert(slots: Uint32Array, low: number, high: number): boolean {
  const mask = slots.length - 1;
  for (let at = (low * 2) & mask & ~1; ; at = (at + 2) & mask) {
    const held = slots[at];
    if (held === 0) {
      slots[at] = low;
      slots[at + 1] = high;
      return true;
    }
    if (held === low && slots[at + 1] === high) return false;
  }
}

/** MurmurHash3 over 32-bit cells. */
function hash(cells: Uint32Array, seed: number): number {
  let mixed = seed;
  for (let at = 0; at < cells.length; at++) {
    let cell = Math.imul(cells[at] ?? 0, 0xcc9e2d51);
    cell = (cell << 15) | (cell >>> 17);
    mixed ^= Math.imul(cell, 0x1b873593);
    mixed = (mixed << 13) | (mixed >>> 19);
    mixed = (Math.imul(mixed, 5) + 0xe6546b64) | 0;
  }
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return (mixed ^ (mixed >>> 16)) >>> 0;
}
