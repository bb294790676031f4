/**
 * Remembers the nodes whose start a fault has prevented, such as a full disk or a stopped broker, so that they can be
 * started once no such fault is left. A request to stop the node cancels that.
 */
import { isGraftError } from "../../../lib/errors.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import { preventsStart } from "../../faults/kinds-of-fault.ts";
import type { FaultList } from "./fault-list.ts";
import type { FaultyCluster } from "./faulty-cluster.ts";

type Nodes = Pick<FaultyCluster, "nodeIds" | "faultyNode">;

export class PreventedStarts {
  readonly #cluster: Nodes;
  readonly #faults: FaultList;
  readonly #onFreed: () => void;
  /** Each node's count of stop requests when its start failed. */
  readonly #dismissals = new Map<NodeId, number>();

  /** `onFreed` is called if a start fails only after the fault that prevented it has ended. */
  constructor(cluster: Nodes, faults: FaultList, onFreed: () => void) {
    this.#cluster = cluster;
    this.#faults = faults;
    this.#onFreed = onFreed;
  }

  /** Settles like `start`, which has just begun. */
  async watch(id: NodeId, start: Promise<void>): Promise<void> {
    const wasPrevented = this.#isPrevented(id);
    try {
      await start;
    } catch (error) {
      const isStopped = isGraftError(error) && error.code === "NODE_STOPPED";
      if (!isStopped && this.#cluster.nodeIds.includes(id) && (wasPrevented || this.#isPrevented(id))) {
        this.#dismissals.set(id, this.#cluster.faultyNode(id).dismissals);
        if (!this.#isPrevented(id)) this.#onFreed();
      }
      throw error;
    }
  }

  forget(id: NodeId): void {
    this.#dismissals.delete(id);
  }

  /** Returns the nodes that can start now, and forgets them. */
  takeFreed(): readonly NodeId[] {
    const isWanted = (id: NodeId): boolean =>
      this.#dismissals.has(id) && this.#dismissals.get(id) === this.#cluster.faultyNode(id).dismissals;
    const freed = this.#cluster.nodeIds.filter((id) => isWanted(id) && !this.#isPrevented(id));
    for (const id of freed) this.forget(id);
    return freed;
  }

  #isPrevented(id: NodeId): boolean {
    return this.#faults.all.some(({ fault }) => preventsStart(fault, id));
  }
}
