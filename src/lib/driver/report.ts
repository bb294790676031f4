/** What a node says of itself. Law: a plain value, cloneable, made anew for each who asks; term and vote are the durable ones. */
import type { Cause, RoleName, RoleStatus } from "../core/effect.ts";
import { enabledFeatureLevel } from "../core/feature-level.ts";
import { quorumContactMs } from "../core/leader.ts";
import { lastPosition } from "../core/log.ts";
import { configurationIn, type ServerState } from "../core/state.ts";
import type { HardState, Index, Member, NodeId, Term } from "../core/types.ts";
import type { DetectorReport, TransportCounters, TransportIdentity } from "../ports/transport.ts";

export interface NodeReport {
  readonly id: NodeId;
  readonly incarnation: string;
  readonly clusterName: string;
  readonly clusterId: string;
  readonly voters: readonly Member[];
  /** Those who voted before, while the voters are being changed: until it is done, a majority of them is needed as well. */
  readonly outgoing: readonly Member[];
  /** Receive the log, and count for nothing yet. */
  readonly learners: readonly Member[];
  /** The feature level of the cluster, as far as this node knows it to be committed. */
  readonly featureLevel: number;
  /** The lease duration of the cluster. While it is being changed, this is the old one. */
  readonly leaseMs: number;
  readonly role: RoleName;
  readonly term: Term;
  readonly votedFor: Member | null;
  /** null: it knows none. */
  readonly leader: NodeId | null;
  readonly connected: boolean;
  /** Heartbeat rounds sent while leading plus heartbeats heard, since the node's start. */
  readonly heartbeats: number;
  /** Since a leader was heard, or, on the leader, since a majority answered; null: never. */
  readonly lastContactMs: number | null;
  /** How often this node won an election since its start. */
  readonly electionsWon: number;
  readonly lastCause: Cause | null;
  readonly syncs: number;
  /** The disk has no room: commands are refused, or, on a follower, not taken; all else goes on. */
  readonly diskFull: boolean;
  /** What log and snapshots take on disk, in bytes. */
  readonly logBytes: number;
  readonly lastIndex: Index;
  readonly commitIndex: Index;
  readonly appliedIndex: Index;
  /** Of the last entry in the latest durable snapshot; 0: there is none. */
  readonly snapshotIndex: Index;
  /** Messages that counted for nothing: of no member, or of another incarnation of a member's id. */
  readonly ignored: { readonly notMember: number; readonly otherIncarnation: number };
  readonly traffic: Readonly<TransportCounters>;
  /** Whether hints that the leader is gone can be had here; null: not from this transport. */
  readonly detector: DetectorReport | null;
  readonly uptimeMs: number;
}

/** What a report says of the node's surroundings. */
export interface ReportContext
  extends Pick<NodeReport, "syncs" | "diskFull" | "logBytes" | "traffic" | "detector">,
    Pick<TransportIdentity, "clusterName" | "clusterId"> {
  readonly nowMs: number;
}

/** Counts what the core does not keep. */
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
