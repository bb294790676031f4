/** Measures how many calls a second one client makes: one at a time, and with `CONCURRENT_CALLS` at once. */
export const CONCURRENT_CALLS = 256;
/** One burst is too short to be timed by itself. */
const BURSTS = 16;

/** Both rates are in calls a second. */
export interface CallRates {
  readonly oneAtATime: number;
  readonly concurrent: number;
}

export const VALUE = new Uint8Array(256).fill(7);

/** `call` writes `VALUE` under the key. */
export async function measureCalls(call: (key: string) => Promise<unknown>): Promise<CallRates> {
  const keys = Array.from({ length: CONCURRENT_CALLS }, (_, at) => `key-${at}`);
  const startedMs = performance.now();
  for (const key of keys) await call(key);
  const burstsStartedMs = performance.now();
  for (let burst = 0; burst < BURSTS; burst += 1) await Promise.all(keys.map((key) => call(key)));
  return {
    oneAtATime: (1000 * keys.length) / (burstsStartedMs - startedMs),
    concurrent: (1000 * keys.length * BURSTS) / (performance.now() - burstsStartedMs),
  };
}
