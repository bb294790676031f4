/** Judges the nodes that stop by themselves during a chaos run, and remembers their errors for a failed recovery. */
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { EventError } from "../cluster/events.ts";

/** The checkers that say that the cluster has not recovered. */
const RECOVERY_CHECKERS: readonly string[] = ["recovery", "machines"];

/** A correct node stops by itself only if its storage fails, and only a fault makes the storage fail. */
export const isExcused = ({ code }: EventError, node: { readonly hasHadDiskFault: boolean }): boolean =>
  code === "STORAGE_FAILED" && node.hasHadDiskFault;

export class HaltedNodes {
  /** The latest error of each node. It outlives a restart, because the halt may have caused lasting damage. */
  readonly #errors = new Map<NodeId, EventError>();

  add(node: NodeId, error: EventError): void {
    this.#errors.set(node, error);
  }

  forget(node: NodeId): void {
    this.#errors.delete(node);
  }

  /** Adds a line for each node that has halted to the description of a failed recovery. */
  explain(checker: string, what: string): string {
    if (!RECOVERY_CHECKERS.includes(checker)) return what;
    const lines = [...this.#errors].map(([node, { code, message }]) => `${node} had halted with ${code}: ${message}`);
    return [what, ...lines].join("\n");
  }
}
