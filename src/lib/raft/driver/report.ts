/**
 * Defines and builds a node's status report. Each report is a new, cloneable value, and shows the durable term and
 * vote.
 */
import type { Cause, RoleName, RoleStatus } from "../core/effect.ts";
import { enabledFeatureLevel } from "../core/extensions/feature-level.ts";
import { quorumContactMs } from "../core/leader.ts";
import { lastPosition } from "../core/log.ts";
import { configurationIn, type ServerState } from "../core/state.ts";
import type { HardState, Index, Member, NodeId, Term } from "../core/types.ts";
import type { DetectorReport, TransportCounters, TransportIdentity } from "../ports/transport.ts";

/** A node's role, log positions, members and counters. */
export interface NodeReport {
  readonly id: NodeId;
  readonly incarnation: string;
  readonly clusterName: string;
  readonly clusterId: string;
  readonly voters: readonly Member[];
  /** The voters of the old configuration during joint consensus. Decisions need a majority of these voters too. */
  readonly outgoing: readonly Member[];
  /** Members that receive the log but do not vote yet. */
  readonly learners: readonly Member[];
  /** The feature level of the cluster, as far as this node knows it to be committed. */
  readonly featureLevel: number;
  /** The lease duration of the cluster. While a change of the duration is in progress, this is the old value. */
  readonly leaseMs: number;
  readonly role: RoleName;
  readonly term: Term;
  readonly votedFor: Member | null;
  /** The current leader, or null if this node knows of none. */
  readonly leader: NodeId | null;
  readonly connected: boolean;
  /** The heartbeat rounds sent as leader plus the heartbeats received, since the node started. */
  readonly heartbeats: number;
  /**
   * The time since the last contact with a leader or, on the leader, since a majority answered. It is null if there was
   * none, and in a leader that has stepped down and not yet heard from another.
   */
  readonly lastContactMs: number | null;
  /** The number of elections that this node has won since it started. */
  readonly electionsWon: number;
  readonly lastCause: Cause | null;
  readonly syncs: number;
  /**
   * Whether the disk is full. If so, a leader refuses commands and a follower accepts no entries. All else continues.
   * It is also true while the node needs the leader's snapshot and has no space for it.
   */
  readonly diskFull: boolean;
  /** The size of the log and the snapshots on disk, in bytes. */
  readonly logBytes: number;
  readonly lastIndex: Index;
  readonly commitIndex: Index;
  readonly appliedIndex: Index;
  /** The index of the last entry in the latest durable snapshot, or 0 if there is no snapshot. */
  readonly snapshotIndex: Index;
  /** Counts of ignored messages, which came from a non-member or from another incarnation of a member's id. */
  readonly ignored: { readonly notMember: number; readonly otherIncarnation: number };
  readonly traffic: Readonly<TransportCounters>;
  /** Shows which sources of hints about a failed leader work. Null if the transport has no failure detector. */
  readonly detector: DetectorReport | null;
  readonly uptimeMs: number;
}

/** The values of a report that come from outside the core. */
export interface ReportContext
  extends Pick<NodeReport, "syncs" | "diskFull" | "logBytes" | "traffic" | "detector">,
    Pick<TransportIdentity, "clusterName" | "clusterId"> {
  readonly nowMs: number;
}

/** Keeps the counters that the core does not keep. */
export class NodeCounters {
  readonly #startedAtMs: number;
  heartbeats = 0;
  #electionsWon = 0;
  #lastCause: Cause | null = null;

  constructor(startedAtMs: number) {
    this.#startedAtMs = startedAtMs;
  }

  recordChange(from: RoleStatus, to: RoleStatus, cause: Cause): void {
    this.#lastCause = cause;
    if (to.role === "leader" && from.role !== "leader") this.#electionsWon += 1;
  }

  report(
    state: ServerState,
    { role, leader }: RoleStatus,
    { term, votedFor }: HardState,
    { clusterName, clusterId, syncs, diskFull, logBytes, traffic, detector, nowMs }: ReportContext,
  ): NodeReport {
    return {
      id: state.self.id,
      incarnation: state.self.incarnation,
      clusterName,
      clusterId,
      voters: configurationIn(state).voters,
      outgoing: configurationIn(state).outgoing,
      learners: configurationIn(state).learners,
      featureLevel: enabledFeatureLevel(state),
      leaseMs: configurationIn(state).leaseMs,
      role,
      term,
      votedFor,
      leader,
      connected: state.connected,
      heartbeats: this.heartbeats,
      lastContactMs: lastContactMs(state, nowMs),
      electionsWon: this.#electionsWon,
      lastCause: this.#lastCause,
      syncs,
      diskFull,
      logBytes,
      lastIndex: lastPosition(state.log).index,
      commitIndex: state.commitIndex,
      appliedIndex: state.appliedIndex,
      snapshotIndex: state.snapshot?.last.index ?? 0,
      ignored: { ...state.ignored },
      traffic: { ...traffic },
      detector,
      uptimeMs: nowMs - this.#startedAtMs,
    };
  }
}

function lastContactMs(state: ServerState, nowMs: number): number | null {
  const atMs = state.role.name === "leader" ? quorumContactMs(state, state.role, nowMs) : state.leaderContactAtMs;
  return Number.isFinite(atMs) ? nowMs - atMs : null;
}
