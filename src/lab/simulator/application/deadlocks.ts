/**
 * Finds nested requests for locks that wait for each other. Closing the clients would end them all,
 * and so hide the mistake.
 */
import type { TracedCall } from "../../../lib/client/monitor/call-tracer.ts";

/** A request for a lock, followed by the requests in whose callbacks it was made. */
export type RequestChain = readonly TracedCall[];

/** Cuts a chain at the first request that has ended. */
export function pendingPart(calls: RequestChain): RequestChain {
  const ended = calls.findIndex((call) => "result" in call || "error" in call);
  return ended < 0 ? calls : calls.slice(0, ended);
}

const pendingNames = (calls: RequestChain): string[] => pendingPart(calls).flatMap(({ target }) => target ?? []);

/** Drops each request that no other one blocks, until only cycles and the requests behind them are left. */
export function deadlocked(chains: readonly RequestChain[], isExclusive: (name: string) => boolean): RequestChain[] {
  const held = new Set(chains.flatMap((chain) => pendingNames(chain.slice(1))).filter(isExclusive));
  const blocked = chains.filter((chain) => pendingNames(chain.slice(0, 1)).some((name) => held.has(name)));
  return blocked.length === chains.length ? blocked : deadlocked(blocked, isExclusive);
}
