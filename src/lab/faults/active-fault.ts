/** Plain data types for the faults of a running cluster and the options with which they are injected. */
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { Fault } from "./fault.ts";

/** The options of `Cluster.inject`. */
export interface InjectOptions {
  /**
   * The fault heals itself after this many ms. With null, it lasts until `heal`. Default: the fault's own `forMs`, or
   * else 60 s. A crash, a stop and a wipe last until `heal` by default.
   */
  readonly forMs?: number | null;
  /** Injects the fault even if it breaks the quorum. Default: false. */
  readonly force?: boolean;
}

/** A fault that is in force. A fault that names several nodes becomes one active fault for each node. */
export interface ActiveFault {
  /** Active faults are numbered from 1, in the order in which they began. */
  readonly id: number;
  readonly fault: Fault<NodeId>;
  /** The wall-clock time, in ms since the Unix epoch. */
  readonly beganAtMs: number;
  /** null if the fault does not end by itself. */
  readonly endsAtMs: number | null;
  /**
   * How many messages the fault has hit so far. It stops growing when the fault ends. It is null unless the fault is
   * a partition, the isolation of a node or a site, or a fault of a link.
   */
  readonly hits: number | null;
}

export const LIFETIME_DEFAULT_MS = 60_000;
