/** Sorts an application's errors into those that a fault explains and those that show a mistake. */
import { stripVTControlCharacters } from "node:util";
import { hasCode } from "../../../lib/client/calls/store-access.ts";
import { isGraftError } from "../../../lib/errors.ts";
import { causesOf } from "../../../lib/platform/error-causes.ts";
import { thrownText } from "../../../lib/platform/thrown-text.ts";
import { propertyOf, textPropertyOf } from "../../../lib/thrown-value.ts";
import { isExplainedByFaults } from "../../workload/activity.ts";
import { isObject } from "./objects.ts";

/** The names with which Node and HTTP libraries reject a call that was aborted or has timed out. */
const INTERRUPTIONS = /^(Abort|Timeout|Cancel|Cancell?ed)Error$/;
const PROGRAMMING_ERRORS = /^(Type|Reference|Range|Syntax)Error$/;
const BUGS = /^(Type|Reference)Error$/;
/** The messages of the TypeErrors with which `fetch`, and a fake of it, report a failure of the network. */
const FETCH_FAILURES = /^(fetch failed|terminated|Failed to fetch)$/;
const CAUSE_DEPTH_MAX = 8;
const ERROR_LENGTH_MAX = 400;

const nameOf = (error: unknown): string | undefined => textPropertyOf(error, "name");

const wrappedIn = (error: unknown): unknown[] => causesOf(error).map(({ value }) => value);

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
  const causes = causesOf(error);
  // An error that combines several errors is judged by those, and not by its own `cause`.
  const combined = causes.filter(({ field }) => field !== "cause");
  const wrapped = combined.length > 0 ? combined : causes;
  return wrapped.length > 0 && wrapped.every(({ value }) => isInterruption(value, depth + 1));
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
  return wrappedIn(error)
    .map((one) => assertionIn(one, depth + 1))
    .find((found) => found !== undefined);
}

/** Whether the application may have made the error in order to give up, as a retry loop or a circuit breaker does. */
export const mayBeGivingUp = (error: unknown): boolean =>
  !(isAssertion(error) || isGraftError(error) || isProgrammingError(error));

/** Remembers whether a replica or a fake has thrown an error, to tell the application's bugs from a fake's faults. */
export class ErrorOrigins {
  readonly #origins = new WeakMap<object, "replica" | "fake">();

  /** The first origin counts, because a fake such as `db.transaction` passes on what a replica's callback throws. */
  note(error: unknown, origin: "replica" | "fake"): void {
    if (isObject(error) && !this.#origins.has(error)) this.#origins.set(error, origin);
  }

  /**
   * Whether an error that a job passes to `onError` should fail the seed. That is so if it is or wraps a failed
   * assertion, or a TypeError, a ReferenceError or an INVALID_OPTION of the application's own code.
   */
  isBug(error: unknown): boolean {
    return assertionIn(error) !== undefined || this.#hasOwnBug(error, 0);
  }

  /**
   * Whether an error that the client drops, because the work's claim is lost or the work is stopping, should fail the
   * seed. `fetch` wraps a broken request in a TypeError, so an error caused by the abort of `signal` never counts.
   */
  isMistakeDespiteAbort(error: unknown, signal: AbortSignal): boolean {
    const cause = propertyOf(error, "cause");
    if (isInterruption(error) || (signal.aborted && [error, cause].includes(signal.reason))) return false;
    if (isAssertion(error)) return true;
    return (isProgrammingError(error) || hasCode(error, "INVALID_OPTION")) && !this.#isFromOutside(error, 0);
  }

  #hasOwnBug(error: unknown, depth: number): boolean {
    if (!isObject(error) || depth > CAUSE_DEPTH_MAX || this.#origins.get(error) === "fake") return false;
    const isOfBugKind = BUGS.test(nameOf(error) ?? "") || hasCode(error, "INVALID_OPTION");
    if (isOfBugKind && !this.#isFromOutside(error, depth)) return true;
    return wrappedIn(error).some((one) => this.#hasOwnBug(one, depth + 1));
  }

  /** Whether the error, or one that it wraps, reports that a fake or a call has failed. */
  #isFromOutside(error: unknown, depth: number): boolean {
    if (!isObject(error) || depth > CAUSE_DEPTH_MAX) return false;
    if (this.#origins.get(error) === "fake" || isInterruption(error)) return true;
    if (FETCH_FAILURES.test(textPropertyOf(error, "message") ?? "")) return true;
    return wrappedIn(error).some((one) => this.#isFromOutside(one, depth + 1));
  }
}
