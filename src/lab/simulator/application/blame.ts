/** Sorts an application's errors into those that a fault explains and those that show a mistake. */
import { stripVTControlCharacters } from "node:util";
import { hasCode } from "../../../lib/client/calls/store-access.ts";
import { aggregatedErrorsOf, isGraftError, propertyOf, textPropertyOf } from "../../../lib/errors.ts";
import { thrownText } from "../../../lib/platform/thrown-text.ts";
import { isExplainedByFaults } from "../../workload/activity.ts";

/** The names with which Node and HTTP libraries reject a call that was aborted or has timed out. */
const INTERRUPTIONS = /^(Abort|Timeout|Cancel|Cancell?ed)Error$/;
const PROGRAMMING_ERRORS = /^(Type|Reference|Range|Syntax)Error$/;
const CAUSE_DEPTH_MAX = 8;
const ERROR_LENGTH_MAX = 400;

const nameOf = (error: unknown): string | undefined => textPropertyOf(error, "name");

export const errorNameOf = (error: unknown): string => (isGraftError(error) ? error.code : String(nameOf(error)));

export const errorTextOf = (error: unknown): string =>
  nameOf(error) === undefined ? thrownText(error) : `${errorNameOf(error)}: ${thrownText(error)}`;

/** Returns an error's message as one short line. That of a failed assertion often holds a colored diff. */
export const errorLineOf = (message: string): string =>
  stripVTControlCharacters(message).replace(/\s+/g, " ").trim().slice(0, ERROR_LENGTH_MAX);

/** Whether the error, or the one that it wraps, says that a call was cut short. */
export function isInterruption(error: unknown, depth = 0): boolean {
  if (depth > CAUSE_DEPTH_MAX || hasCode(error, "FEATURE_NOT_ENABLED")) return false;
  if (isExplainedByFaults(error) || INTERRUPTIONS.test(nameOf(error) ?? "")) return true;
  const errors = aggregatedErrorsOf(error);
  const wrapped = errors.length > 0 ? errors : [propertyOf(error, "cause")];
  return wrapped.every((one) => isInterruption(one, depth + 1));
}

/** Jest's failed expectations have no name of their own. */
export const isAssertion = (error: unknown): boolean =>
  nameOf(error) === "AssertionError" ||
  propertyOf(error, "matcherResult") !== undefined ||
  // Vitest throws this for the matchers of `expect.extend`.
  nameOf(propertyOf(error, "constructor")) === "JestExtendError";

export const isProgrammingError = (error: unknown): boolean => PROGRAMMING_ERRORS.test(nameOf(error) ?? "");

/** Returns the failed assertion that the error is or wraps, or undefined. */
export function assertionIn(error: unknown, depth = 0): unknown {
  if (isAssertion(error)) return error;
  if (error === undefined || depth > CAUSE_DEPTH_MAX) return undefined;
  const wrapped = [propertyOf(error, "cause"), ...aggregatedErrorsOf(error)];
  return wrapped.map((one) => assertionIn(one, depth + 1)).find((found) => found !== undefined);
}

/** Whether the application may have made the error in order to give up, as a retry loop or a circuit breaker does. */
export const mayBeGivingUp = (error: unknown): boolean =>
  !(isAssertion(error) || isGraftError(error) || isProgrammingError(error));

/**
 * Whether an error that the client drops, because the work's claim is lost or the work is stopping, should fail the
 * seed. `fetch` wraps a broken request in a TypeError, so an error that comes from the abort of `signal` never counts.
 */
export function isMistakeDespiteAbort(error: unknown, signal: AbortSignal): boolean {
  const cause = propertyOf(error, "cause");
  if (isInterruption(error) || (signal.aborted && [error, cause].includes(signal.reason))) return false;
  return isAssertion(error) || PROGRAMMING_ERRORS.test(nameOf(error) ?? "") || hasCode(error, "INVALID_OPTION");
}
