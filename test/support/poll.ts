/**
 * How long and how often `expect.poll` and `eventually` try, in milliseconds. A poll gives up before its test
 * does, to show its last value.
 */
export const POLL = { timeout: 50_000, interval: 50 };
