/** How long and how often `expect.poll` and `eventually` try, in milliseconds. No test has a limit of its own. */
export const POLL = { timeout: 120_000, interval: 50 };
