/** Finds nested requests for locks that wait for each other. Closing the clients would end them all, and so hide the mistake. */
import type { TracedCall } from "../../../lib/client/monitor/call-tracer.ts";

/** A request for a lock, with the request in whose callback it was made. */
export interface NestedRequest {
  readonly call: TracedCall;
  readonly outer: NestedRequest | undefined;
}

const isPending = ({ call }: NestedRequest): boolean => !("result" in call || "error" in call);

const namesOf = ({ call }: NestedRequest): string[] => [call.target ?? []].flat();

const heldBy = ({ outer }: NestedRequest): string[] =>
  outer !== undefined && isPending(outer) ? [...namesOf(outer), ...heldBy(outer)] : [];

/** Drops each request that no other one blocks, until only cycles and the requests behind them are left. */
export function deadlocked(
  requests: readonly NestedRequest[],
  isExclusive: (name: string) => boolean,
): NestedRequest[] {
  const held = new Set(requests.flatMap(heldBy).filter(isExclusive));
  const blocked = requests.filter((request) => isPending(request) && namesOf(request).some((name) => held.has(name)));
  return blocked.length === requests.length ? blocked : deadlocked(blocked, isExclusive);
}
