/** Reads an argument of options that the caller may leave out. */
import { invalidOption, isRecord } from "../errors.ts";

/**
 * Returns an options argument that may be left out. `undefined`, `null` and `false` (from
 * `condition && { ... }`) mean no options.
 * @throws GraftError INVALID_OPTION for any other value that is not an object.
 */
export function optionalOptions<T extends object>(option: string, given: T | undefined, allowed: string): Partial<T> {
  const value: unknown = given;
  if (value === undefined || value === null || value === false) return {};
  if (!isRecord(value)) throw invalidOption(option, value, allowed);
  return given ?? {};
}
