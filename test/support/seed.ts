/**
 * The seed of every random choice in a test. `npm run soak` varies it through TEST_SEED. In a test with real processes,
 * the same seed repeats the choices, but not the timing.
 */
export const SEED = Number(process.env.TEST_SEED ?? 1);

if (!Number.isSafeInteger(SEED) || SEED < 1)
  throw new RangeError(`TEST_SEED must be a whole number of at least 1, but is ${process.env.TEST_SEED}.`);
