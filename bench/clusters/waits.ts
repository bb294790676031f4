/** The waits of the live benchmarks. */

/** A trial fails if one of its steps takes this long. */
export const DEADLINE_MS = 60_000;

export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Settles like `promise`, or rejects as soon as `signal` is aborted. */
export async function abandonOnAbort<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  let stop = (): void => undefined;
  const aborted = new Promise<never>((_, reject) => {
    stop = () => reject(signal.reason);
  });
  signal.addEventListener("abort", stop);
  if (signal.aborted) stop();
  try {
    return await Promise.race([promise, aborted]);
  } finally {
    signal.removeEventListener("abort", stop);
  }
}

/** @throws Error if `promise` takes longer than DEADLINE_MS, or `signal` is aborted. */
export async function withDeadline<T>(what: string, promise: Promise<T>, signal: AbortSignal): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`waited ${DEADLINE_MS} ms for ${what}`)), DEADLINE_MS);
  });
  try {
    return await abandonOnAbort(Promise.race([promise, late]), signal);
  } finally {
    clearTimeout(timer);
  }
}
