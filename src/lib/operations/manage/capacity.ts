/** Compares the quotas of all namespaces with the memory of the nodes. */
import type { NodeId } from "../../raft/core/types.ts";
import type { ListedNamespace } from "../../store/listings.ts";
import type { MemberStatus } from "../operator/cluster-status.ts";

export interface StoreCapacity {
  /** The sum of `storeBytes` over all namespaces, or null if one of them has no limit. */
  readonly quotaBytes: number | null;
  /** The node with the least memory among those that answered, or null if none reported its memory. */
  readonly node: NodeId | null;
  /** The size of a store that this node can be expected to hold: half of its memory above 256 MiB. */
  readonly capacityBytes: number | null;
  /** The namespaces can raise the memory alarm before they reach their quotas. */
  readonly isOvercommitted: boolean;
}

/** docs/reference/benchmarks.md has the measurements for this rule. */
const capacityOf = (memoryBytes: number): number => Math.max(0, Math.floor((memoryBytes - 256 * 2 ** 20) / 2));

export function storeCapacity(namespaces: readonly ListedNamespace[], nodes: readonly MemberStatus[]): StoreCapacity {
  const quotas = namespaces.filter(({ isDeleting }) => !isDeleting).map(({ limits }) => limits.storeBytes);
  const quotaBytes = quotas.includes(0) ? null : quotas.reduce((sum, bytes) => sum + bytes, 0);
  const [smallest] = nodes
    .flatMap(({ id, detail, problem }) =>
      detail?.memory === undefined || problem === "otherCluster"
        ? []
        : [{ node: id, capacityBytes: capacityOf(detail.memory.residentLimitBytes) }],
    )
    .sort((a, b) => a.capacityBytes - b.capacityBytes);
  if (smallest === undefined) return { quotaBytes, node: null, capacityBytes: null, isOvercommitted: false };
  return { quotaBytes, ...smallest, isOvercommitted: quotaBytes === null || quotaBytes > smallest.capacityBytes };
}
