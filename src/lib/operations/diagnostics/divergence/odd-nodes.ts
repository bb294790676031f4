/**
 * Decides which members to name, given the pairs of members that differ. Of each pair, the odd one is the member that
 * differs from more members. If both differ from equally many, both are named.
 */
import type { NodeId } from "../../../raft/core/types.ts";
import type { Difference, Divergence } from "../../../raft/ports/divergence.ts";

export interface DifferingPair extends Pick<Difference, "kind" | "index"> {
  readonly nodes: readonly [NodeId, NodeId];
}

/** A pair may be listed twice, because each side reports it. The result is sorted by node. */
export function oddNodes(pairs: readonly DifferingPair[]): Divergence[] {
  const opponents = new Map<NodeId, Set<NodeId>>();
  for (const { nodes } of pairs) {
    const [a, b] = nodes;
    opponents.set(a, (opponents.get(a) ?? new Set<NodeId>()).add(b));
    opponents.set(b, (opponents.get(b) ?? new Set<NodeId>()).add(a));
  }
  const earliestFirst = pairs.toSorted((a, b) => a.index - b.index || a.kind.localeCompare(b.kind));
  return [...opponents.keys()].sort().flatMap((node) => {
    const differsFrom = [...(opponents.get(node) ?? [])].sort();
    const fewest = Math.min(...differsFrom.map((other) => opponents.get(other)?.size ?? 0));
    const first = earliestFirst.find(({ nodes }) => nodes.includes(node));
    if (first === undefined || differsFrom.length < fewest) return [];
    return { node, kind: first.kind, index: first.index, differsFrom, isOutvoted: differsFrom.length > fewest };
  });
}
