/**
 * Tells a leader whether a follower is up. All code that asks this question asks it here.
 *
 * A leader knows only how long a follower has been silent. The silence that it tolerates depends on what a mistake
 * would cost:
 * - `answersPromptly`: less than the shortest election timeout. Only such a follower is given leadership, because
 *   writes wait for a transfer.
 * - `isResponsive`: less than the longest election timeout, as for CheckQuorum. The follower counts towards a majority,
 *   and what it has reported is current.
 * - `isDown`: `downAfterMs` or more. Another process may take the member's place.
 * - `looksSilent`: two seconds or more. This is for a tool that shows the silence, and does not know the timeouts.
 *
 * The silence of a follower that has never answered counts from the creation of its record. Otherwise a new leader
 * would find all followers down before the first answer could arrive.
 */
import type { Progress } from "./progress.ts";
import type { ServerState } from "./state.ts";

export interface Contact {
  /** False until the follower has voted for this leader, or has acknowledged a heartbeat or entries. */
  readonly hasAnswered: boolean;
  /** Nothing shows that the follower was up after this time. */
  readonly silentSinceMs: number;
}

/** Returns whether and when a follower has answered this leader. */
export const contactOf = ({ answeredMs, createdMs }: Progress): Contact => ({
  hasAnswered: answeredMs !== null,
  silentSinceMs: answeredMs ?? createdMs,
});

/** Whether the follower has shown that it was up after its record was created. Older acknowledgements do not. */
export const wasUpSinceCreation = (progress: Progress): boolean =>
  contactOf(progress).silentSinceMs > progress.createdMs;

export const silentMs = (progress: Progress, nowMs: number): number => nowMs - contactOf(progress).silentSinceMs;

export const answersPromptly = ({ timing }: ServerState, progress: Progress, nowMs: number): boolean =>
  silentMs(progress, nowMs) < timing.electionTimeoutMinMs;

export const isResponsive = ({ timing }: ServerState, progress: Progress, nowMs: number): boolean =>
  silentMs(progress, nowMs) < timing.electionTimeoutMaxMs;

/**
 * A shorter silence does not count as down, however short the timeouts are. The server may be waiting for a CPU or
 * collecting garbage.
 */
const DOWN_AFTER_MS_MIN = 1_000;

export const downAfterMs = ({ timing }: ServerState): number =>
  Math.max(timing.electionTimeoutMaxMs, DOWN_AFTER_MS_MIN);

export const isDown = (state: ServerState, progress: Progress, nowMs: number): boolean =>
  silentMs(progress, nowMs) > downAfterMs(state);

/** A member that answers every heartbeat is never silent for this long, unless the heartbeat interval is longer. */
const LOOKS_SILENT_MS = 2000;

export const looksSilent = (silenceMs: number): boolean => silenceMs >= LOOKS_SILENT_MS;
