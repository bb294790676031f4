/** The cluster and the timers as the console uses them. Tests substitute fakes for both. */

import type { Why } from "../../lib/operations/diagnostics/leader-change/explain.ts";
import type { NodeReport } from "../../lib/raft/driver/report.ts";
import type { ChaosOptions } from "../chaos/options.ts";
import type { ChaosReport } from "../chaos/report.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { ActiveFault, InjectOptions } from "../cluster/faults/active-fault.ts";
import type { Fault } from "../scenario/language/syntax.ts";

export interface CancellableTimers {
  /** Calls `callback` once after `afterMs`. The returned function cancels the timer. */
  after(afterMs: number, callback: () => void): () => void;
  every(periodMs: number, callback: () => void): () => void;
}

export interface RunningClusterNode {
  readonly running: boolean;
  report(): Promise<NodeReport>;
  /** With null, the leader chooses its successor. */
  transferLeadership(to: string | null): Promise<void>;
}

/** The subset of the key-value client that the prompt needs. */
export interface PromptKvClient {
  put(key: string, value: Uint8Array): Promise<number>;
  delete(key: string): Promise<number | null>;
  get(
    key: string,
    consistency: "linearizable",
  ): Promise<{ readonly revision: number; readonly value: Uint8Array } | null>;
}

/** The subset of a cluster that the views and the prompt need. */
export interface RunningCluster {
  readonly nodeIds: readonly string[];
  /** Null if there is no leader. */
  readonly leader: string | null;
  /** The id that the next added node will get. */
  readonly nextId: string;
  /** The faults that are still active. */
  readonly faults: readonly ActiveFault[];
  /** The explanations of leader changes, latest first. */
  readonly whys: readonly Why[];
  /** The whole cluster, whose nodes the dashboard traces. A fake has none. */
  readonly lab?: Cluster;
  node(id: string): RunningClusterNode;
  inject(fault: Fault<string>, options: InjectOptions): Promise<void>;
  heal(): Promise<void>;
  add(): Promise<string>;
  remove(id: string): Promise<void>;
  replace(id: string): Promise<void>;
  /** Connects an ordinary client to the cluster's key-value store. Each call times out after `callTimeoutMs`. */
  keyValue(callTimeoutMs: number): Promise<{ readonly client: PromptKvClient; close(): Promise<void> }>;
  /** Injects random faults under load and checks the results. */
  chaos(options: ChaosOptions): Promise<ChaosReport>;
  /** Stops the cluster gracefully. Resolves when everything has been released. */
  close(): Promise<void>;
  /** Stops the cluster immediately. */
  kill(): void;
}
