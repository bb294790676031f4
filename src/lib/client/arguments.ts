/**
 * Checks the arguments of client methods at run time, for JavaScript callers. An invalid argument is rejected before
 * anything is sent.
 */
import { GraftError, isRecord, shownValue } from "../errors.ts";
import type { Consistency } from "../ports/client-listener.ts";

export function invalid(option: string, given: unknown, allowed: string): GraftError {
  const value = shownValue(option, given);
  const text = `${option} cannot be ${typeof given === "string" ? JSON.stringify(value) : value}; allowed: ${allowed}`;
  return new GraftError("INVALID_OPTION", text, { option, value, allowed });
}

/**
 * Returns the consistency that a read asks for, by default "linearizable". `{ consistency }`, the form that `list` takes, is
 * understood too.
 * @throws GraftError INVALID_OPTION
 */
export function checkedConsistency(given: unknown): Consistency {
  const isWrapped = isRecord(given) && Object.keys(given).every((name) => name === "consistency");
  const consistency = (isWrapped ? given.consistency : given) ?? "linearizable";
  if (consistency === "linearizable" || consistency === "stale") return consistency;
  throw invalid("consistency", consistency, "linearizable, stale");
}
