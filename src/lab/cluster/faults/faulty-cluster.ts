/**
 * The operations on a cluster, its nodes and its broker that the fault injector needs. This file makes no decisions.
 */
import { join } from "node:path";
import { GraftError, isGraftError } from "../../../lib/errors.ts";
import { plainError } from "../../../lib/node/worker/error-transfer.ts";
import type { NodeHandle } from "../../../lib/node/worker/node-handle.ts";
import { within } from "../../../lib/platform/deadline.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { ActiveFault } from "../../faults/active-fault.ts";
import type { HitCounter } from "../../faults/hits.ts";
import type { NodeFaults } from "../../faults/node-faults.ts";
import type { Places } from "../../faults/sites.ts";
import { faultText } from "../../faults/write-fault.ts";
import type { DataFolder } from "../data-folder.ts";
import type { ClusterEvent } from "../events.ts";
import type { CheckedOptions } from "../options.ts";
import { isPromoted } from "../promotion.ts";
import { notOurBroker } from "./check-fault.ts";
import type { FaultListener } from "./fault-list.ts";
import { flipBit } from "./flip-bit.ts";

/** A node, as the target of faults. */
export interface FaultyNode {
  readonly running: boolean;
  /** The number of times that the node has been requested to stop. */
  readonly dismissals: number;
  readonly isDismissed: boolean;
  terminate(): Promise<void>;
  /** Stops the node gracefully. A leader transfers its leadership first. */
  shutDown(): Promise<void>;
  /** Has no effect on a running node. */
  restart(): Promise<void>;
  /** Freezes the node for `forMs`, or until `thaw` if `forMs` is null. */
  freeze(forMs: number | null): Promise<void>;
  thaw(): void;
  /** Sets the faults of the current instance and all later ones. Resolves once the worker has received them. */
  setFaults(faults: NodeFaults): Promise<void>;
}

/** The application's clients, as the target of faults. */
export interface FaultyClients {
  /** Whether the cluster runs on the embedded broker. */
  readonly isEmbedded: boolean;
  /** Pauses the clients of this name that are open now, until `setFaults` no longer includes `fault`. */
  pause(name: string, fault: ActiveFault): Promise<void>;
  /** Takes all active faults of the cluster. */
  setFaults(faults: readonly ActiveFault[], counterOf: (active: ActiveFault) => HitCounter | undefined): Promise<void>;
}

export interface FaultyBroker {
  stop(): Promise<void>;
  /** Starts the broker again on the same port. */
  start(): Promise<void>;
  freeze(forMs: number | null): Promise<void>;
  thaw(): void;
}

export interface FaultyCluster extends FaultListener {
  readonly nodeIds: readonly NodeId[];
  readonly places: Places;
  /** Whether the nodes sign their frames, so that corruption is detected. */
  readonly isSigned: boolean;
  /** Whether the cluster started its own broker. Only such a broker can be given faults. */
  readonly hasBroker: boolean;
  faultyNode(id: NodeId): FaultyNode;
  /** @throws GraftError INVALID_OPTION if the cluster did not start the broker */
  faultyBroker(): Promise<FaultyBroker>;
  /** The node must be down. */
  loseDisk(id: NodeId): Promise<void>;
  replace(id: NodeId): Promise<void>;
  /**
   * Returns whether the node is a voter in the committed final configuration, and has reached the leader's commitIndex.
   * Returns false if either node does not respond in time.
   */
  hasCaughtUp(id: NodeId): Promise<boolean>;
  /** The node must be down. */
  flipBit(id: NodeId, file: "log" | "snapshot"): Promise<void>;
  readonly clients: FaultyClients;
  /** Called when a node failed to restart and will not be retried automatically. */
  onStaysDown(id: NodeId, error: unknown): void;
}

/** Returns null if the node has been removed. */
export const faultyNodeOrNull = (
  cluster: Pick<FaultyCluster, "nodeIds" | "faultyNode">,
  id: NodeId,
): FaultyNode | null => (cluster.nodeIds.includes(id) ? cluster.faultyNode(id) : null);

/** The subset of a cluster that faults need. */
interface Nodes extends Pick<FaultyCluster, "nodeIds" | "places"> {
  readonly leader: NodeId | null;
  node(id: NodeId): FaultyNode & Pick<NodeHandle, "report">;
  replace(id: NodeId): Promise<void>;
}

/** A healthy node responds well within this time. */
const REPORT_MS = 500;

export const faultyCluster = (
  cluster: Nodes,
  data: DataFolder,
  broker: Promise<{ readonly faults: FaultyBroker | null }>,
  { nats, clusterKeyFile }: Pick<CheckedOptions, "nats" | "clusterKeyFile">,
  emit: (event: ClusterEvent) => void,
  clients: FaultyClients,
): FaultyCluster => ({
  clients,
  get nodeIds() {
    return cluster.nodeIds;
  },
  get places() {
    return cluster.places;
  },
  isSigned: clusterKeyFile !== undefined,
  hasBroker: nats.length === 0,
  faultyNode: (id) => cluster.node(id),
  async faultyBroker() {
    const { faults } = await broker;
    if (faults === null) throw notOurBroker();
    return faults;
  },
  async loseDisk(id) {
    data.moveAside(id);
  },
  replace: (id) => cluster.replace(id),
  async hasCaughtUp(id) {
    const { leader } = cluster;
    if (leader === null) return false;
    return (
      (await within(
        caughtUp(cluster.node(leader), cluster.node(id)).catch(() => false),
        REPORT_MS,
      )) === true
    );
  },
  flipBit: (id, file) => flipBit(join(data.path, id), file),
  onListed(active, hasReturned) {
    const returned = hasReturned ? { returnedAtMs: Date.now() } : {};
    emit({ type: "faultBegan", statement: faultText(active.fault), active, ...returned });
  },
  onUnlisted(active, isHidden, dropped) {
    const details = { ...(isHidden && { isHidden }), ...(dropped > 0 && { dropped }) };
    emit({ type: "faultEnded", statement: faultText(active.fault), active, ...details });
  },
  onStaysDown(node, reason) {
    const error = isGraftError(reason) ? reason : new GraftError("NODE_STOPPED", String(reason), { node });
    if (error.code === "CLUSTER_STOPPED" || !cluster.nodeIds.includes(node)) return;
    // After UNCERTAIN the node is running, and may still become a voter.
    emit({ type: error.code === "UNCERTAIN" ? "nodeReadmitted" : "nodeGivenUp", node, error: plainError(error) });
  },
});

/** The leader reports first, so that the node is compared with a commitIndex that it has had time to reach. */
async function caughtUp(leader: Pick<NodeHandle, "report">, node: Pick<NodeHandle, "report">): Promise<boolean> {
  const { commitIndex } = await leader.report();
  const report = await node.report();
  return report.commitIndex >= commitIndex && isPromoted(leader, report, performance.now() + REPORT_MS);
}
