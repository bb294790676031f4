/** Makes a timeout say what it waited for, in which cluster, and what was last in the way. */
import { type ErrorCode, GraftError, isGraftError, reasonOf } from "../errors.ts";
import { propertyOf } from "../thrown-value.ts";

/** Any number of calls may share a signal. */
const EXPLANATIONS_MAX = 3;
const explanations = new WeakMap<object, Set<string>>();

/**
 * Adds to the message of `error` if it is the reason of `signal`, and that is an `AbortSignal.timeout`. The error
 * is changed in place, because callers compare it with `signal.reason`. Any other reason is the application's
 * own, and is left as it is.
 * @param wait Completes the sentence "graft-ts was waiting for ...".
 * @param cause The last error, or a description of the last state.
 */
export function explainTimeout(error: unknown, signal: AbortSignal | undefined, wait: string, cause: unknown): void {
  const reason: unknown = signal?.reason;
  if (error !== reason || propertyOf(reason, "name") !== "TimeoutError") return;
  if (Object.prototype.toString.call(reason) !== "[object DOMException]") return;
  const timeout = reason as Error;
  const given = explanations.get(timeout) ?? new Set();
  if (given.has(wait) || given.size >= EXPLANATIONS_MAX) return;
  explanations.set(timeout, given.add(wait));
  const message = `${timeout.message}; graft-ts was waiting for ${wait}: ${reasonOf(cause)}`;
  const stack = timeout.stack?.replace(timeout.message, () => message);
  const changes = { message, stack, ...(isGraftError(cause) && timeout.cause === undefined ? { cause } : {}) };
  for (const [name, value] of Object.entries(changes))
    Reflect.defineProperty(timeout, name, { value, configurable: true, writable: true });
}

const TIMEOUTS: readonly ErrorCode[] = ["TIMED_OUT", "NO_LEADER", "UNCERTAIN"];

/** Returns a handler of rejections that adds the cluster's name to a timeout from a layer which does not know it. */
export const namingCluster =
  (cluster: string) =>
  (error: unknown): never => {
    if (!isGraftError(error) || !TIMEOUTS.includes(error.code) || error.values.cluster !== undefined) throw error;
    const options = error.cause === undefined ? undefined : { cause: error.cause };
    throw new GraftError(error.code, `${error.message} (cluster ${cluster})`, { ...error.values, cluster }, options);
  };
