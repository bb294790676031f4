/**
 * Checks the arguments of client methods at run time, for JavaScript callers. An invalid argument is rejected before
 * anything is sent.
 */
import { invalidOption, isRecord } from "../../errors.ts";
import { checkOptionNames } from "../../platform/unknown-options.ts";
import type { Consistency } from "../../service/ports/client-listener.ts";
import { checkedKvOptions, checkedSignal } from "../values/arguments.ts";

/** The option that every call has. */
export interface CallOptions {
  /**
   * Ends the call at once. It rejects with the signal's reason, and is not sent afterwards. A write that may have
   * reached the cluster rejects with UNCERTAIN instead.
   */
  readonly signal?: AbortSignal | undefined;
}

/** The options of a read. */
export interface QueryOptions extends CallOptions {
  /** Default "linearizable". */
  readonly consistency?: Consistency;
}

/**
 * Returns the `signal` of `options`, whose names the caller has already checked. As in `fetch`, null means no signal.
 */
export const signalIn = (options: CallOptions | undefined): AbortSignal | undefined =>
  checkedSignal(options?.signal ?? undefined);

/** Returns the signal of a call that has no other option, and warns of unknown ones. */
export function onlySignalIn(call: string, options: CallOptions | undefined): AbortSignal | undefined {
  checkOptionNames(call, options, ["signal"]);
  return signalIn(options);
}

const QUERY_OPTIONS = ["consistency", "signal"] as const;

/**
 * Returns the options of a read, which may be given as the consistency alone.
 * @throws GraftError INVALID_OPTION
 */
export function checkedQueryOptions(
  call: string,
  given: Consistency | QueryOptions | undefined,
): { consistency: Consistency; signal: AbortSignal | undefined } {
  const options = isRecord(given) ? checkedKvOptions<QueryOptions>(call, given, QUERY_OPTIONS) : undefined;
  const consistency = (options === undefined ? given : options.consistency) ?? "linearizable";
  if (consistency !== "linearizable" && consistency !== "stale")
    throw invalidOption("consistency", consistency, "linearizable, stale");
  return { consistency, signal: signalIn(options) };
}
