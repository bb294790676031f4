/** What the measurement of a timing is asked for, and what it needs of a simulated or a live cluster. */
import type { Graft } from "../../lib/client/graft.ts";
import type { TimedCluster } from "./conditions.ts";
import type { LeaderFailure, TrialCluster, TrialFault } from "./trial.ts";

export interface TimingTask extends TimedCluster {
  /** For how long the cluster is watched while no node fails. */
  readonly durationMs: number;
  /** The number of failovers of each kind. */
  readonly trials: number;
  /**
   * Measures in full although the leader's lease lapses, to learn whether the setting suits a cluster
   * that only serves clients.
   */
  readonly isForClients?: boolean;
  /** Watches for the whole duration and runs all trials, even after the setting is rejected. */
  readonly isInFull?: boolean;
}

export interface MeasuredCluster {
  readonly trials: TrialCluster;
  /** The highest term of any node. */
  readonly term: number;
  /** Grows by the time within `watch` for which no node holds the lease. */
  readonly unleasedMs: number;
  /** The messages that the nodes have received so far, or null if they are not counted. */
  readonly messages: number | null;
  /** Connects a client with default options, in its site or as far from the nodes as those are from each other. */
  connect(): Promise<Graft>;
  /** Begins a small write, so that the disks take part, and lets the time pass. */
  watch(forMs: number): Promise<void>;
  faultOf(failure: LeaderFailure): TrialFault;
}
