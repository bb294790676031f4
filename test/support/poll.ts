/**
 * How long and how often `expect.poll` and `eventually` retry, in milliseconds. They give up before the test times out,
 * so that the failure shows the last value.
 */
export const POLL = { timeout: 50_000, interval: 50 };
