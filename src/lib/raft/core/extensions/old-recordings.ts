/**
 * What the core keeps only so that recordings of earlier versions replay bit for bit. No running node behaves this way,
 * and a reader can skip every branch that calls one of the functions `replaysVersion…`.
 *
 * A server of version 0.1 has no preferences and stays at feature level 1. It differs in these ways:
 * - Its heartbeat acknowledgements carry no status, so it promotes a learner without waiting for one.
 * - It waives no lease.
 * - It probes the leader only for a late heartbeat, and at a fixed interval.
 * - Its send windows have a fixed size.
 *
 * A server of version 0.3 or earlier does not measure its disk:
 * - It gives up leadership or a candidacy whenever its disk is stalled, and a candidacy for any rival.
 * - As the leader it applies only entries that are on its own disk, and it expects a learner to store uncommitted ones.
 * - Its send windows count entries until the follower has stored them, and do not probe.
 *
 * A server of version 0.6 or earlier keeps its priority after it has lost the election of a transfer.
 *
 * A server of version 0.9 or earlier does not name the candidate in its vote.
 */
import type { Preferences } from "../types.ts";

const VERSION_0_1: Preferences = { featureLevel: 1, leaseMs: 0 };

export const replaysVersion01 = (state: { readonly preferences: Preferences }): boolean =>
  state.preferences === VERSION_0_1;

export const replaysVersion03 = (state: { readonly disk?: object }): boolean => state.disk === undefined;

export const replaysVersion06 = (state: RecordingMarks): boolean => state.remembersLostTransfers === undefined;

export const replaysVersion09 = (state: RecordingMarks): boolean => state.namesCandidates === undefined;

/**
 * Marks a recorded state that has no preferences. The property is not enumerable, so the state's hash stays the same.
 */
export function markIfVersion01(recorded: object): void {
  if (!("preferences" in recorded)) Object.defineProperty(recorded, "preferences", { value: VERSION_0_1 });
}

/** Fields whose presence tells which versions may have made a recording. */
export interface RecordingMarks {
  /** No code reads this. Version 0.2 needs it to replay a newer recording with send windows that adapt. */
  readonly sizesWindows?: true;
  readonly remembersLostTransfers?: true;
  readonly namesCandidates?: true;
}
