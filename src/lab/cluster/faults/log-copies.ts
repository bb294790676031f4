/**
 * Tracks which nodes have an intact copy of the log. Acknowledged writes are stored on a majority, so a majority of
 * intact copies must remain, whatever else is broken. A node that is down returns with its data, but a lost copy never
 * returns. A node with a new disk does not count until it is a voter.
 */
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { QuorumShortage } from "./quorum.ts";

export class LogCopies {
  readonly #damaged = new Set<NodeId>();
  readonly #lost = new Set<NodeId>();
  readonly #learning = new Set<NodeId>();

  /** Records that a bit in the node's files was flipped. */
  damaged(id: NodeId): void {
    this.#damaged.add(id);
  }

  /** Records that the node's disk is gone and must be replaced. */
  lost(id: NodeId): void {
    this.#lost.add(id);
  }

  /**
   * Records that the node has an empty disk. Returns a function that undoes this, for when the old disk is put back.
   */
  learning(id: NodeId): () => void {
    const wasLost = this.#lost.delete(id);
    const wasLearning = this.#learning.has(id);
    this.#learning.add(id);
    return () => {
      if (wasLost) this.#lost.add(id);
      if (!wasLearning) this.#learning.delete(id);
    };
  }

  /** Records that the node is a voter and has therefore caught up. */
  whole(id: NodeId): void {
    this.#damaged.delete(id);
    this.#lost.delete(id);
    this.#learning.delete(id);
  }

  isDamaged(id: NodeId): boolean {
    return this.#damaged.has(id);
  }

  isLearning(id: NodeId): boolean {
    return this.#learning.has(id);
  }

  isLost(id: NodeId): boolean {
    return this.#lost.has(id);
  }

  /**
   * The nodes that may have caught up unnoticed. No event reports that after an uncertain membership change or a
   * harmless bit flip.
   */
  get doubtful(): readonly NodeId[] {
    return [...this.#damaged, ...this.#learning];
  }

  isWhole(id: NodeId): boolean {
    return ![this.#damaged, this.#lost, this.#learning].some((set) => set.has(id));
  }

  /** Returns the shortage that would result if the copies on `lost` were lost too, or null if enough would remain. */
  shortageWithout(lost: readonly NodeId[], nodes: readonly NodeId[]): QuorumShortage | null {
    const together = nodes.filter((id) => this.isWhole(id) && !lost.includes(id));
    const needed = Math.floor(nodes.length / 2) + 1;
    return together.length >= needed ? null : { together, needed, isOfCopies: true };
  }
}
