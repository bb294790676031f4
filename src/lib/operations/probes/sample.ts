/**
 * The values that the probes of a node work with. They are plain data, because they are copied from the Raft thread.
 */

import type { ErrorCode } from "../../errors.ts";
import type { ClientLoad } from "../client-load.ts";
import type { MetricValues } from "../diagnostics/metrics/node-metrics.ts";
import type { JobsReport } from "../jobs/report.ts";
import type { NodeStatus, NotReadyReason } from "../operator/node-status.ts";
import type { LimitUse } from "./limit-use.ts";

export interface NodeSample extends MetricValues {
  readonly status: NodeStatus;
  /** The committed entries that the node has not applied, including those that it has yet to receive. */
  readonly applyLag: number;
  /** The watches and election observers that wait on this node. Only a leader has any. */
  readonly watchers: number;
  /** The errors of typed handlers that look like bugs, by the name of the error. */
  readonly handlerBugs: Readonly<Record<string, number>>;
  /** The namespaces that are nearest to a limit on leases, claims or watches. */
  readonly limitUse: readonly LimitUse[];
  /** Null until the node belongs to a cluster. */
  readonly clientLoad: ClientLoad | null;
  /** Null until the first survey has ended. */
  readonly jobs: JobsReport | null;
}

export interface Health {
  /** The Raft thread answers, and nothing has stopped the node. This never depends on a leader, a quorum or NATS. */
  readonly live: boolean;
  /**
   * The node is connected, is a voter, is in touch with a leader and has caught up. This does not mean that it leads.
   */
  readonly ready: boolean;
  /** Why the node is not ready, or null if it is. */
  readonly reason: NotReadyReason | null;
  /** The code of the error that stopped the node or failed its start, or null. */
  readonly error: ErrorCode | null;
}
