/**
 * Receives a stream: a held read to which the leader pushes results until its time or its credit is used up
 * (`StoreRead.credit_bytes` in proto/raft.proto). The caller then sends a new request, which continues after the last
 * result. A leader that does not support streams sends one result.
 *
 * Invariant: a result is delivered only if it follows the one that was delivered last. A gap ends the stream. So does a
 * failed attempt after the first result, because a retry of the same request would ask for results that were already
 * delivered.
 */
import { type AttemptDeps, errorOf, type Outcome, type RetryOptions, repeat } from "./attempts.ts";

/**
 * The credit of a stream: how many bytes the leader may push for one request. It is limited, because the answer to a
 * lease renewal may have to wait behind these bytes. One result of a watch can be this large.
 */
export const CREDIT_BYTES = 256 * 1024;

/** Receives a pushed result. Returns false if the result cannot be read, which then counts as lost. */
export type OnPush = (outcome: Outcome) => boolean;

export const NO_NEWS: Outcome = { index: 0, result: new Uint8Array() };

/**
 * Calls `onPush` with each result except the last, and resolves with the last. Resolves with `NO_NEWS` if the stream
 * ends without a further result.
 */
export async function receiveStream(
  deps: AttemptDeps,
  request: Uint8Array,
  options: RetryOptions & { readonly deadlineMs: number },
  onPush: OnPush,
): Promise<Outcome> {
  let position = 0;
  const takePush = (bytes: Uint8Array): boolean => {
    const decoded = deps.codec.decodeResponse(bytes);
    if (!decoded.ok || decoded.response.type !== "ok" || !decoded.response.more) return false;
    const { response } = decoded;
    // Handle a push that is out of order. For a repeat, return true to ignore it. After a gap, return false: the
    // attempt then ends with this push as its reply, which the check of `follows` below discards.
    if (response.follows !== position) return response.index <= position;
    deps.activity?.reachability.answered(false);
    if (onPush(response)) position = response.index;
    return true;
  };
  const isOutdated = (): boolean => position > 0;
  const attempts = { deadlineMs: options.deadlineMs, count: 0 };
  const last = await repeat(deps, request, attempts, { ...options, takePush, isOutdated });
  if ("result" in last && isOutdated() && last.result.length === 0) return NO_NEWS;
  if ("result" in last) return ("follows" in last ? last.follows : 0) === position ? last : NO_NEWS;
  if (isOutdated() && !last.final) return NO_NEWS;
  throw errorOf(deps, last, false);
}
