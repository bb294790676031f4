/** What of a cluster its faults are done to. Law: nothing is decided here. */
import { join } from "node:path";
import type { NodeId } from "../../../lib/core/types.ts";
import { GraftError, isGraftError } from "../../../lib/errors.ts";
import type { CheckedOptions } from "../../../lib/node/options.ts";
import { plainError } from "../../../lib/node/worker/error-transfer.ts";
import type { NodeHandle } from "../../../lib/node/worker/node-handle.ts";
import { withinMs } from "../../../lib/platform/within.ts";
import type { NodeFaults } from "../../faults/node-faults.ts";
import { faultText } from "../../scenario/language/write-fault.ts";
import type { BrokerHandle } from "../broker-handle.ts";
import type { DataFolder } from "../data-folder.ts";
import type { ClusterEvent } from "../events.ts";
import type { ActiveFault } from "./active-fault.ts";
import { notOurBroker } from "./check-fault.ts";
import { flipBit } from "./flip-bit.ts";

/** What a fault is done to. */
export interface FaultyNode {
  readonly running: boolean;
  /** How often somebody has asked for its end. */
  readonly dismissals: number;
  crash(): Promise<void>;
  /** In good order: a leader hands over first. */
  close(): Promise<void>;
  /** No effect on one that runs. */
  restart(): Promise<void>;
  /** Stands still until then; null: until it is thawed. */
  freeze(forMs: number | null): Promise<void>;
  thaw(): void;
  /** Of its present life and all later ones. Resolves once it knows. */
  setFaults(faults: NodeFaults): Promise<void>;
}

export interface FaultyBroker {
  stop(): Promise<void>;
  /** Again, on the same port. */
  start(): Promise<void>;
  freeze(forMs: number | null): Promise<void>;
  thaw(): void;
}

export interface FaultyCluster {
  readonly nodeIds: readonly NodeId[];
  /** Nodes sign what they say: what is spoilt is found out. */
  readonly isSigned: boolean;
  /** Its own, which may be harmed. */
  readonly hasBroker: boolean;
  faultyNode(id: NodeId): FaultyNode;
  /** @throws GraftError INVALID_OPTION where it is not the cluster's own */
  faultyBroker(): Promise<FaultyBroker>;
  /** Of a node that is down. */
  loseDisk(id: NodeId): Promise<void>;
  replace(id: NodeId): Promise<void>;
  /** It is a voter, with all that its leader knows to be committed. False also where neither says so soon. */
  hasCaughtUp(id: NodeId): Promise<boolean>;
  /** Of a node that is down. */
  flipBit(id: NodeId, file: "log" | "snapshot"): Promise<void>;
  onBegan(active: ActiveFault): void;
  onEnded(active: ActiveFault): void;
  /** It was to come back, and is not tried again by itself. */
  onStaysDown(id: NodeId, error: unknown): void;
}

/** As much of a cluster as faults need. */
interface Nodes {
  readonly nodeIds: readonly NodeId[];
  readonly leader: NodeId | null;
  node(id: NodeId): FaultyNode & Pick<NodeHandle, "report">;
  replace(id: NodeId): Promise<void>;
}

/** Longer than a node that works takes. */
const REPORT_MS = 500;

export const faultyCluster = (
  cluster: Nodes,
  data: DataFolder,
  broker: Promise<BrokerHandle>,
  { nats, clusterKeyFile }: Pick<CheckedOptions, "nats" | "clusterKeyFile">,
  emit: (event: ClusterEvent) => void,
): FaultyCluster => ({
  get nodeIds() {
    return cluster.nodeIds;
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
      (await withinMs(
        REPORT_MS,
        caughtUp(cluster.node(leader), cluster.node(id)).catch(() => false),
      )) === true
    );
  },
  flipBit: (id, file) => flipBit(join(data.path, id), file),
  onBegan: (active) => emit({ type: "faultBegan", statement: faultText(active.fault), active }),
  onEnded: (active) => emit({ type: "faultEnded", statement: faultText(active.fault), active }),
  onStaysDown(node, reason) {
    const error = isGraftError(reason) ? reason : new GraftError("NODE_STOPPED", String(reason), { node });
    if (error.code === "CLUSTER_STOPPED" || !cluster.nodeIds.includes(node)) return;
    // In doubt it runs, and may yet vote.
    emit({ type: error.code === "UNCERTAIN" ? "nodeReadmitted" : "nodeGivenUp", node, error: plainError(error) });
  },
});

/** The leader is asked first: what it knows then is what the other has to have. */
async function caughtUp(leader: Pick<NodeHandle, "report">, node: Pick<NodeHandle, "report">): Promise<boolean> {
  const { voters, commitIndex } = await leader.report();
  const report = await node.report();
  const isVoter = voters.some(({ id, incarnation }) => id === report.id && incarnation === report.incarnation);
  return isVoter && report.commitIndex >= commitIndex;
}
