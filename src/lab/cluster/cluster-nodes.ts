/**
 * The set of nodes of a cluster.
 *
 * An id is never reused, because the other nodes may remember its former owner. A dropped node can never be restarted,
 * even through an old handle, because closing the cluster would not stop it.
 */

import { unknownNode } from "../../lib/node/worker/node-handle.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { byNumber } from "./formation.ts";

/** Returns the node ids of a new cluster. */
export const firstIds = (size: number): readonly NodeId[] => Array.from({ length: size }, (_, at) => `n${at + 1}`);

export class ClusterNodes {
  readonly #make: (id: NodeId) => ClusterNode;
  readonly #nodes = new Map<NodeId, ClusterNode>();
  /** The highest number that a node id of this cluster has had. */
  #lastNumber = 0;

  /** `make` spawns the node's worker. */
  constructor(make: (id: NodeId) => ClusterNode) {
    this.#make = make;
  }

  /** The ids in numeric order, so n2 comes before n10. */
  get ids(): readonly NodeId[] {
    return [...this.#nodes.keys()].sort(byNumber);
  }

  get all(): readonly ClusterNode[] {
    return [...this.#nodes.values()];
  }

  /** The id of the next node to be added. */
  get nextId(): NodeId {
    return `n${this.#lastNumber + 1}`;
  }

  /** Also true for a node that was removed. */
  hasEverHad(id: NodeId): boolean {
    return firstIds(this.#lastNumber).includes(id);
  }

  find(id: NodeId): ClusterNode | undefined {
    return this.#nodes.get(id);
  }

  /** @throws GraftError UNKNOWN_NODE */
  get(id: NodeId): ClusterNode {
    const node = this.#nodes.get(id);
    if (node === undefined) throw unknownNode(id, this.ids);
    return node;
  }

  spawn(id: NodeId): ClusterNode {
    const node = this.#make(id);
    this.#lastNumber = Math.max(this.#lastNumber, Number(id.slice(1)));
    this.#nodes.set(id, node);
    return node;
  }

  /** Stops the node for good. Returns false if another caller has dropped the node meanwhile. */
  async drop(node: ClusterNode): Promise<boolean> {
    const others = this.ids.filter((id) => id !== node.id);
    node.retire(unknownNode(node.id, others));
    await node.drainAndStop();
    return this.#nodes.delete(node.id);
  }
}
