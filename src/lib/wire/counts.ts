/**
 * Validates counts: the non-negative safe integers that represent terms, indexes, rounds and sizes on the wire.
 *
 * Encoders call `checkedCount`, which throws because an invalid count is a bug. Decoders call `isCount` and reject the
 * message.
 */

export const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && Number(value) >= 0;

/** Returns `value` or throws. protobufjs would silently encode a BigInt or NaN as 0, and truncate a fraction. */
export function checkedCount(value: number, what: string): number {
  if (!isCount(value)) throw new RangeError(`${what} is not an integer in [0, 2^53 - 1]: ${String(value)}`);
  return value;
}
