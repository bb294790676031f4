/**
 * Knows the signals that a client or a node has given to the application's work. Such a signal ends a mirror, whereas
 * any other may be a time limit for the mirror's first load.
 */

/** Aborts when the work returns, or no longer has its claim or lease. The work's own signal only asks it to stop. */
export interface WorkEnd {
  readonly signal: AbortSignal;
}

const ends = new WeakMap<AbortSignal, WorkEnd>();

/** The reason with which a `WorkEnd` aborts. */
export const workEnded = (): Error => new DOMException("the work whose signal was given has ended", "AbortError");

/** Returns `signal`. */
export function asWorkSignal(signal: AbortSignal, end: WorkEnd): AbortSignal {
  ends.set(signal, end);
  return signal;
}

/** Returns undefined unless work was given this signal. */
export const endOfWork = (signal: AbortSignal): WorkEnd | undefined => ends.get(signal);
