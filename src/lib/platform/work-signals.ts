/**
 * Knows the signals that a client or a node has given to the application's work. Such a signal ends a mirror, whereas
 * any other may be a time limit for the mirror's first load.
 */

const workSignals = new WeakSet<AbortSignal>();

/** Returns `signal`. */
export function asWorkSignal(signal: AbortSignal): AbortSignal {
  workSignals.add(signal);
  return signal;
}

export const isWorkSignal = (signal: AbortSignal | undefined): boolean =>
  signal !== undefined && workSignals.has(signal);
