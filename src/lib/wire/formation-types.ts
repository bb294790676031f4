/**
 * The messages, storage and transport for formation, in which separate processes agree to become a cluster.
 *
 * Invariants:
 * - A node announces a `FormationRecord` only after it is durable, so a crash never retracts an announcement.
 * - A proposal's `clusterId` is never reused, so a statement about a proposal stays true forever.
 */
import type { Index, Member, NodeId } from "../raft/core/types.ts";
import type { Formation } from "../raft/ports/storage.ts";

/**
 * A folder of an old release may hold a proposal or a formation of a lower level, and messages about those name none.
 * Such a cluster begins at level 1, and its leader raises it.
 */
const FOUNDING_LEVEL_MIN = 4;

/** Returns the field `featureLevel` of a message or a proposal. */
export const foundingLevel = (featureLevel = 0): { readonly featureLevel?: number } =>
  featureLevel >= FOUNDING_LEVEL_MIN ? { featureLevel } : {};

/** A proposal for a new cluster. */
export interface FormationProposal {
  /** The id that the cluster will have: 16 random bytes in hex. */
  readonly clusterId: string;
  readonly proposer: Member;
  /** The first voters, including the proposer, sorted by id. */
  readonly members: readonly Member[];
  readonly leaseMs: number;
  /** The level at which the cluster begins. Absent in a proposal that an old release has stored. */
  readonly featureLevel?: number;
}

/**
 * The state that a node stores beside its log until the cluster is formed. A formation in the log overrides this
 * record.
 */
export type FormationRecord =
  | { readonly type: "free" }
  /** The node has accepted the proposal, and is bound to it until the proposer announces the outcome. */
  | { readonly type: "bound"; readonly proposal: FormationProposal }
  | { readonly type: "proposing"; readonly proposal: FormationProposal };

export type FormationBody =
  | { readonly type: "free" }
  /**
   * The sender is in no cluster and wants to join the existing one. It neither makes nor accepts proposals.
   * `changeIndex` is the highest one that the sender has received.
   */
  | {
      readonly type: "joining";
      readonly changeIndex: Index;
      /** The highest feature level that the sender understands. */
      readonly featureLevel: number;
    }
  /** The sender accepts the proposal. The message is meant for the proposer, but is broadcast. */
  | { readonly type: "bound"; readonly clusterId: string; readonly proposer: Member }
  | { readonly type: "proposing"; readonly proposal: FormationProposal }
  | FormedBody
  /** The sender's own proposal was never formed and never will be. */
  | { readonly type: "abandoned"; readonly clusterId: string };

/**
 * The committed members of a cluster, as of the entry at `changeIndex`. If `isClosed` is set, only a supervisor changes
 * the members, and requests to join are refused.
 */
export interface FormedBody {
  readonly type: "formed";
  readonly clusterId: string;
  /** The voters. */
  readonly members: readonly Member[];
  readonly learners: readonly Member[];
  readonly isClosed: boolean;
  readonly changeIndex: Index;
  /** The sender asks the leader to remove it. */
  readonly isLeaving?: true;
  /** The leader refuses this member's request to leave. */
  readonly mustStay?: NodeId;
  /** Names the attempt to leave that is requested or refused. */
  readonly leaveAttempt?: string;
  /** The only leader that may act on the request to leave. */
  readonly leaveLeader?: NodeId;
  /** How much longer the leaving sender waits. */
  readonly leaveTimeoutMs?: number;
}

/**
 * A node's goal in formation:
 * - `form`: become a member of a new cluster.
 * - `join`: be added to the existing cluster.
 * - `answer`: a supervisor has formed the cluster, and the node only reports that to other nodes.
 */
export type FormationAim = "form" | "join" | "answer";

/** The cluster that a node was configured to form or join. */
export interface FormationRequest {
  readonly aim: FormationAim;
  /** The size of the cluster to form. null is allowed only for a node that is already a member, or that joins. */
  readonly size: number | null;
  readonly leaseMs: number;
}

/** A message that is broadcast to all nodes with this cluster name. */
export interface FormationMessage {
  readonly from: Member;
  /**
   * The size and lease duration of the cluster to form, or the lease duration of the sender's cluster. Nodes form a
   * cluster only if both values agree.
   */
  readonly size: number;
  readonly leaseMs: number;
  /**
   * The feature level at which the sender's proposal or cluster is founded, or else the highest that the sender agrees
   * to. Absent below FOUNDING_LEVEL_MIN.
   */
  readonly featureLevel?: number;
  readonly body: FormationBody;
}

export interface FormationStore {
  /** The durable record that was found at startup, or "free" if there was none. */
  readonly record: FormationRecord;
  /**
   * Resolves once the record is durable. Only one call may be pending.
   * @throws GraftError STORAGE_FAILED, after which the state on disk is unknown.
   */
  save(record: FormationRecord): Promise<void>;
  /**
   * Writes the formation to the log.
   * @throws GraftError STORAGE_FAILED
   */
  form(formation: Formation): Promise<void>;
}

export interface FormationTransport {
  /**
   * Subscribes, and resolves once the server has registered the subscription. Calls `onRefused` with NATS_REFUSED if
   * the server rejects this node's messages, and `onKeyMismatch` for each message that fails the check of the cluster
   * key. Only the subject names the sender of such a message.
   * @throws GraftError NATS_REFUSED, NATS_UNREACHABLE
   */
  start(
    onMessage: (message: FormationMessage) => void,
    onRefused: (error: Error) => void,
    onKeyMismatch?: (sender: NodeId) => void,
  ): Promise<void>;
  /** Broadcasts a message. The message is dropped while NATS is disconnected. */
  send(message: FormationMessage): void;
  close(): void;
}

/** What a starting node is waiting for. */
export type FormationWait =
  /** Fewer than `size` nodes have been seen. */
  | {
      readonly type: "members";
      readonly known: readonly NodeId[];
      readonly size: number;
      /** Present if these nodes do not count, because they were started with `join`. */
      readonly joining?: readonly NodeId[];
      /** Present if the messages of these nodes are dropped, because they do not match this node's cluster key. */
      readonly keyMismatch?: readonly NodeId[];
    }
  /** `node` was started with another size or lease duration, so it cannot be in the same cluster. */
  | { readonly type: "unlike"; readonly node: NodeId; readonly size: number; readonly leaseMs: number }
  /**
   * Another node has made a proposal and must announce the outcome. `bound` means that this node has accepted the
   * proposal. `heard` means that a message from the proposer arrived recently.
   */
  | {
      readonly type: "proposer";
      readonly proposer: NodeId;
      readonly bound: boolean;
      readonly heard: boolean;
      /**
       * `otherFolder`: the proposer now runs on another data folder, which does not know the outcome. `restarting`: it
       * has made no proposal, but was starting as a member of an existing cluster.
       */
      readonly reason?: "otherFolder" | "restarting";
      /** Present if the messages of these nodes are dropped, because they do not match this node's cluster key. */
      readonly keyMismatch?: readonly NodeId[];
    }
  /** This node has made a proposal, and the nodes in `from` have not accepted it yet. */
  | { readonly type: "answers"; readonly from: readonly NodeId[] }
  /** The node has asked the leader of `members` to add it. The list is empty until a cluster has been seen. */
  | {
      readonly type: "admission";
      readonly members: readonly NodeId[];
      /** The number of voters after the join. Present only if this join makes it more than seven. */
      readonly tooManyVoters?: number;
      /** Present if the messages of these nodes are dropped, because they do not match this node's cluster key. */
      readonly keyMismatch?: readonly NodeId[];
    }
  /** The node was added as a learner, and becomes a voter once it has caught up. */
  | { readonly type: "catchUp" }
  /** The node has restarted, and is applying its log up to `commitIndex`. Reported once a second. */
  | { readonly type: "replay"; readonly appliedIndex: Index; readonly commitIndex: Index };
