/**
 * Finds the nodes that have come back from a fault or a stop, or have caught up from the leader's snapshot, and have
 * then died of the application's state machine.
 *
 * A snapshot that forgets part of the state shows only in this way. `waitForSync` skips the nodes that are down, so it
 * would otherwise pass without the very node that the test is about.
 */
import { type ErrorCode, GraftError } from "../../lib/errors.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import { amongNodes } from "../faults/sites.ts";
import type { ClusterEvent, EventError } from "./events.ts";
import { nodesCutOffBy } from "./faults/quorum.ts";

/** The state machine has failed to apply a command, to restore a snapshot, or to load. */
const MACHINE_ERRORS: readonly ErrorCode[] = ["APPLY_FAILED", "SNAPSHOT_UNREADABLE", "MACHINE_UNUSABLE"];

export class ReturnedNodes {
  /** The nodes that were stopped on request, were cut off by a fault that has ended, or were sent a snapshot. */
  readonly #wereAway = new Set<NodeId>();
  readonly #errors = new Map<NodeId, EventError>();
  readonly #nodeSites = new Map<NodeId, string | null>();

  observe(event: ClusterEvent): void {
    if (event.type === "faultEnded")
      for (const node of nodesCutOffBy(amongNodes(event.active.fault, this.#nodeSites))) this.#wereAway.add(node);
    if (event.type === "nodeStarted") {
      this.#errors.delete(event.node);
      this.#nodeSites.set(event.node, event.site ?? null);
    }
    if (event.type !== "nodeStopped" && event.type !== "nodeGivenUp") return;
    const { node, error } = event;
    if (error === null) this.#wereAway.add(node);
    else if (this.#wereAway.has(node) && MACHINE_ERRORS.includes(error.code)) this.#errors.set(node, error);
  }

  snapshotInstalled(node: NodeId): void {
    this.#wereAway.add(node);
  }

  /** Returns an error that names the node and has the code of its own error, or null if the node has not died. */
  deathOf(node: NodeId): GraftError | null {
    const error = this.#errors.get(node);
    if (error === undefined) return null;
    const message = `${node} was brought back, and has then stopped with an error of the state machine: ${error.message}`;
    const { stack } = error;
    // Test runners show the code at which a cause was thrown.
    const options = stack === undefined ? {} : { cause: Object.assign(new Error(error.message), { stack }) };
    return new GraftError(error.code, message, { ...error.values, node }, options);
  }
}
