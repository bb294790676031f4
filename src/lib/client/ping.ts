/** Asks whether a majority of the cluster answers, with a linearizable read. */

import { abortable, linkSignals } from "../platform/signals.ts";
import { explainTimeout } from "../platform/timeouts.ts";
import type { ClientContext } from "./context.ts";
import { CALL_TIMEOUT_MS } from "./session/session-client.ts";
import { checkedOptions, checkedSignal } from "./values/arguments.ts";

/** The options of `Graft.ping`. */
export interface PingOptions {
  /** Ends the wait before the client's `callTimeoutMs` is over. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * The first reads of `untilReachable` give up early, so that a signal with a short timeout
 * already has a cause to report.
 */
const FIRST_READ_MS = 100;

export async function ping(context: ClientContext, options?: PingOptions): Promise<void> {
  const given = checkedSignal(checkedOptions("options", options, ["signal"]).signal);
  const { reachability } = context.monitor;
  context.closing.throwIfAborted();
  given?.throwIfAborted();
  const { signal, unlink } = linkSignals(given, context.closing);
  const sinceMs = context.clock.nowMs();
  try {
    await abortable(context.store.reachMajority({ signal }), signal);
    reachability.answered(true);
  } catch (error) {
    if (error === given?.reason && Object(error).name === "TimeoutError") reachability.unansweredSince(sinceMs);
    throw error;
  } finally {
    unlink();
  }
}

/** Waits until a leader answers. Retries after a temporary error, and rejects with any other. */
export async function untilReachable(context: ClientContext, signal: AbortSignal): Promise<void> {
  let cause: unknown = "it has not answered";
  let timeoutMs = FIRST_READ_MS;
  const read = async (): Promise<void> => {
    try {
      await context.store.reachMajority({ signal, ...(timeoutMs < CALL_TIMEOUT_MS ? { timeoutMs } : {}) });
    } catch (error) {
      if (!signal.aborted) cause = error;
      timeoutMs *= 2;
      throw error;
    }
  };
  try {
    await context.store.persist(read, signal);
  } catch (error) {
    explainTimeout(error, signal, `a leader of the cluster ${context.cluster}`, cause);
    throw error;
  }
}
