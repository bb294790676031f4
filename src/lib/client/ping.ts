/** Asks whether a majority of the cluster answers, with a linearizable read that every release understands. */
import { explainTimeout } from "../platform/timeouts.ts";
import { encodeQuery } from "../store/keys/format.ts";
import { checkedOptions, checkedSignal } from "./arguments.ts";
import type { ClientContext } from "./context.ts";
import { checkedKey } from "./kv-arguments.ts";
import { CALL_TIMEOUT_MS, type ProposalClient } from "./session/session-client.ts";
import { abortable, linkSignals } from "./signals.ts";
import { hasCode } from "./store-access.ts";

/** The options of `Graft.ping`. */
export interface PingOptions {
  /** Ends the wait before the client's `callTimeoutMs` is over. */
  readonly signal?: AbortSignal | undefined;
}

const QUERY = encodeQuery({ type: "get", key: checkedKey("-") });

/** The first reads of `untilReachable` give up early, so that a signal with a short timeout already has a cause to report. */
const FIRST_READ_MS = 100;

export async function ping(context: ClientContext, client: ProposalClient, options?: PingOptions): Promise<void> {
  const given = checkedSignal(checkedOptions("options", options, ["signal"]).signal);
  const { reachability } = context.monitor;
  context.closing.throwIfAborted();
  given?.throwIfAborted();
  const { signal, unlink } = linkSignals(given, context.closing);
  const sinceMs = context.clock.nowMs();
  try {
    await abortable(readFromMajority(client, signal), signal);
    reachability.answered(true);
  } catch (error) {
    if (error === given?.reason && Object(error).name === "TimeoutError") reachability.unansweredSince(sinceMs);
    throw error;
  } finally {
    unlink();
  }
}

async function readFromMajority(client: ProposalClient, signal: AbortSignal): Promise<void> {
  try {
    await client.queryStore(QUERY, { signal });
  } catch (error) {
    if (!hasCode(error, "FEATURE_NOT_ENABLED")) throw error;
    // Below feature level 2, only the cluster's own state machine can be read. It sees a query after a majority has answered.
    await client.query(QUERY, "linearizable", { signal }).catch((refusal: unknown) => {
      if (!hasCode(refusal, "INVALID_REQUEST")) throw refusal;
    });
  }
}

/** Waits through any outage until the cluster has a leader. */
export async function untilReachable(
  context: ClientContext,
  client: ProposalClient,
  signal: AbortSignal,
): Promise<void> {
  let cause: unknown = "it has not answered";
  let timeoutMs = FIRST_READ_MS;
  const read = async (): Promise<void> => {
    try {
      await client.queryStore(QUERY, { signal, ...(timeoutMs < CALL_TIMEOUT_MS ? { timeoutMs } : {}) });
    } catch (error) {
      // An answer that refuses the read proves as much as one that serves it.
      if (hasCode(error, "FEATURE_NOT_ENABLED")) return;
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
