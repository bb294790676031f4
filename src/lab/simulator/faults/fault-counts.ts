/** Counts of injected faults by kind, as verdicts, campaigns and summaries hold them. */
export type FaultCounts = Readonly<Record<string, number>>;

/** Adds up fault counts, and sorts the kinds by name. */
export function addedUp(counts: readonly FaultCounts[]): FaultCounts {
  const sums = new Map<string, number>();
  for (const one of counts)
    for (const [kind, count] of Object.entries(one)) sums.set(kind, (sums.get(kind) ?? 0) + count);
  return Object.fromEntries([...sums].sort(([a], [b]) => (a < b ? -1 : 1)));
}
