/**
 * Measures how near each namespace is to its limits on leases, claims and watches, for the metrics.
 *
 * The figures are no part of a node's status. A status lists the namespaces that are nearest to `storeBytes`, and a
 * namespace that leaks watches may hold no data at all.
 */

import type { Namespace } from "../../store/namespaces.ts";
import type { StoreState } from "../../store/state.ts";

/** The limits on a count that all clients of a namespace share, so that one client's leak gets the others refused. */
export const COUNTED_LIMITS = ["leases", "holders", "waiters", "watchers"] as const;

type Counts = Readonly<Record<(typeof COUNTED_LIMITS)[number], number>>;

export interface LimitUse {
  readonly namespace: string;
  readonly used: Counts;
  readonly allowed: Counts;
}

export const countsOf = ({ leases, queues }: StoreState, watchers: number): Counts => ({
  leases: leases.size,
  holders: queues.holderCount,
  waiters: queues.waiterCount,
  watchers,
});

/** Returns the use of each namespace, with those that are nearest to any of their counted limits first. */
export function limitUseOf(
  namespaces: readonly Namespace[],
  watcherCountIn: (namespace: Namespace) => number,
): LimitUse[] {
  const ranked = namespaces.map((namespace) => {
    const allowed = namespace.state.limits;
    const used = countsOf(namespace.state, watcherCountIn(namespace));
    const share = Math.max(...COUNTED_LIMITS.map((limit) => used[limit] / allowed[limit]));
    return { share, use: { namespace: namespace.name, used, allowed } };
  });
  return ranked.sort((a, b) => b.share - a.share).map(({ use }) => use);
}
