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

/** Whether a node without a state machine has run on the folder. The store's marker stays when a machine is added. */
export const hasRunWithoutMachine = (hasFile: (name: string) => boolean): boolean => hasFile(MARKERS.store[0]);

/**
 * Whether a node of the kind `given` may open a folder. A folder of the store may get a typed machine, and lose it
 * again. If that machine has started meanwhile, a node without it stops at the machine's data.
 */
export function mayOpen(given: MachineKind, found: MachineKind | null, wasStore: boolean): boolean {
  if (found === null || found === given) return true;
  return wasStore && given !== "bytes" && found !== "bytes";
}
