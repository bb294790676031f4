/**
 * Counts the messages that one fault has hit. The counts lie in shared memory, so the threads of the nodes and the
 * broker add to them, the supervisor reads them at any moment, and they outlast a thread that crashes.
 */

/** A plain value, which can be sent to another thread. */
export interface HitCounter {
  /** The id of the fault. Two copies of a counter have the same id. */
  readonly id: number;
  readonly cells: Uint32Array;
}

const CELLS = { hits: 0, dropped: 1 } as const;

/** "dropped" counts the hits that a fault which holds messages has lost, because it held too much. */
type Count = keyof typeof CELLS;

export const newHitCounter = (id: number): HitCounter => ({
  id,
  cells: new Uint32Array(new SharedArrayBuffer(2 * Uint32Array.BYTES_PER_ELEMENT)),
});

export const addTo = ({ cells }: HitCounter, count: Count, amount = 1): void =>
  void Atomics.add(cells, CELLS[count], amount);

export const countIn = ({ cells }: HitCounter, count: Count): number => Atomics.load(cells, CELLS[count]);

/** The most that waits on one link between sites, or that the faults `hold` keep back from one node. */
export const HELD_BYTES_MAX = 64 * 1024 * 1024;

/** Returns what a waiting message counts towards that limit. */
export const heldBytesOf = (payloadBytes: number): number => payloadBytes + 512;
