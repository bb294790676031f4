/** The cluster as the console uses it. Tests substitute a fake. */

import type { KvClient } from "../../lib/client/session/kv-client.ts";
import type { ChaosOptions } from "../chaos/options.ts";
import type { ChaosReport } from "../chaos/report.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { ClusterNode } from "../cluster/cluster-node.ts";
import type { InjectOptions } from "../faults/active-fault.ts";
import type { Fault } from "../faults/fault.ts";
import { NO_PLACES, type Places } from "../faults/sites.ts";

export type RunningClusterNode = Pick<ClusterNode, "running" | "report" | "inspect" | "transferLeadership" | "heal">;

/** The subset of the key-value client that the prompt needs. */
export type PromptKvClient = Pick<KvClient, "put" | "delete" | "get" | "listKeys">;

/** The subset of a cluster that the views and the prompt need. */
export interface RunningCluster
  extends Pick<Cluster, "nodeIds" | "leader" | "nextId" | "faults" | "whys">,
    Pick<Cluster, "heal" | "endFault" | "add" | "remove" | "replace" | "close" | "kill"> {
  /** The whole cluster, whose nodes the dashboard traces. A fake has none. */
  readonly lab?: Cluster;
  node(id: string): RunningClusterNode;
  inject(fault: Fault<string>, options: InjectOptions): Promise<void>;
  /** Connects an ordinary client to the cluster's key-value store. Each call times out after `callTimeoutMs`. */
  keyValue(callTimeoutMs: number): Promise<{ readonly client: PromptKvClient; close(): Promise<void> }>;
  /** Injects random faults under load and checks the results. */
  chaos(options: ChaosOptions): Promise<ChaosReport>;
}

export const placesOf = ({ lab }: RunningCluster): Places => lab?.places ?? NO_PLACES;
