/**
 * Names the marker files that record which kind of state machine wrote a data folder. Folders of
 * older versions have none.
 */

/** The built-in store alone, a state machine of bytes, or a typed one. */
export type MachineKind = "store" | "bytes" | "typed";

/**
 * The marker files of each kind. A typed machine also has the marker of a machine of bytes, because version 0.1 knows
 * only that one.
 */
export const MARKERS = {
  typed: ["typed-machine", "own-machine"],
  bytes: ["own-machine"],
  store: ["key-value-store"],
} as const;

/** Returns the kind of state machine that a folder's markers show, or null if it has no marker. */
export const markedKind = (hasFile: (name: string) => boolean): MachineKind | null =>
  (["typed", "bytes", "store"] as const).find((kind) => hasFile(MARKERS[kind][0])) ?? null;
