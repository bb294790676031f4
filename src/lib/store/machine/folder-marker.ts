/** Names the marker files that record which kind of state machine wrote a data folder. Folders of older versions have none. */

/** The built-in store alone, a state machine of bytes, or a typed one. */
export type MachineKind = "store" | "bytes" | "typed";

/** Version 0.1 knows no typed state machine, so such a folder has the marker of bytes too. */
export const MARKERS = {
  typed: ["typed-machine", "own-machine"],
  bytes: ["own-machine"],
  store: ["key-value-store"],
} as const;

/** Returns null if the folder has no marker. */
export const markedKind = (hasFile: (name: string) => boolean): MachineKind | null =>
  (["typed", "bytes", "store"] as const).find((kind) => hasFile(MARKERS[kind][0])) ?? null;
