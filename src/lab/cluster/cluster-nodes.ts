/**
 * The nodes that a cluster has. Law: no id is given a second time, since the others may still know who had it; and whoever is dropped is
 * never started again, not even by those who still have a handle of it: the end of the cluster would pass it by.
 */
import type { NodeId } from "../../lib/core/types.ts";
import { unknownNode } from "../../lib/node/worker/node-handle.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { byNumber } from "./formation.ts";

/** Of a new cluster. */
export const firstIds = (size: number): readonly NodeId[] => Array.from({ length: size }, (_, at) => `n${at + 1}`);

export class ClusterNodes {
  readonly #make: (id: NodeId) => ClusterNode;
  readonly #nodes = new Map<NodeId, ClusterNode>();
  /** The highest number that a node of this cluster has had. */
  #lastNumber = 0;

  /** `make` spawns the node's worker. */
  constructor(make: (id: NodeId) => ClusterNode) {
    this.#make = make;
  }

  /** n2 before n10. */
  get ids(): readonly NodeId[] {
    return [...this.#nodes.keys()].sort(byNumber);
  }

  get all(): readonly ClusterNode[] {
    return [...this.#nodes.values()];
  }

  /** Of the node that would be added next. */
  get nextId(): NodeId {
    return `n${this.#lastNumber + 1}`;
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

  /** Ends it, for good. False: somebody else has dropped it meanwhile. */
  async drop(node: ClusterNode): Promise<boolean> {
    const others = this.ids.filter((id) => id !== node.id);
    node.retire(unknownNode(node.id, others));
    await node.stop();
    return this.#nodes.delete(node.id);
  }
}
