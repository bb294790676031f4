/** Decides which bit the fault `corrupt` flips in a node's data folder, on both backends. */

const FILES = { log: /^segment-.*\.log$/, snapshot: /^snapshot\.dat$/ } as const;

/** A change of one byte of a file. */
export interface BitFlip {
  readonly position: number;
  readonly bytes: Uint8Array;
}

/** Returns the name of the snapshot or of the first log segment, if `names` has one. */
export const fileToCorrupt = (names: readonly string[], file: keyof typeof FILES): string | undefined =>
  names.toSorted().find((name) => FILES[file].test(name));

/**
 * Returns the change that flips one bit, or null if nothing has been written to the file. The bit is in the middle of
 * the written data, so that recovery cannot mistake the damage for a torn tail.
 */
export function bitFlipIn(contents: Uint8Array): BitFlip | null {
  const last = contents.findLastIndex((byte) => byte !== 0);
  if (last < 0) return null;
  const position = Math.floor(last / 2);
  return { position, bytes: Uint8Array.of((contents[position] ?? 0) ^ 1) };
}
