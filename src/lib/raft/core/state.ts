/**
 * The state of one Raft server (Figure 2, "State").
 *
 * Each role owns its fields, so a follower has no votes to count and a candidate has no leader to protect. The state is
 * mutable, which is cheaper than a copy per step. It consists of plain values, Maps and Sets, so `structuredClone`
 * copies it and two copies can be compared.
 */
import type { Lease, RoleName, RoleStatus } from "./effect.ts";
import type { Entry } from "./entry.ts";
import type { RecordingMarks } from "./extensions/old-recordings.ts";
import { configurationIndex, configurationOf, type Log, recoveredLog } from "./log.ts";
import type { Progress } from "./progress.ts";
import { isVoter, quorumReached } from "./quorum.ts";
import type { RandomState } from "./random.ts";
import {
  type Configuration,
  featureLevelOf,
  type HardState,
  type Index,
  type LogPosition,
  type Member,
  type NodeId,
  type Preferences,
  type SnapshotMeta,
  sameMember,
  type Term,
  type Timing,
} from "./types.ts";

/** A follower. A disconnected server and a non-voter are followers too, with an `electionDeadlineMs` of Infinity. */
export interface Follower {
  readonly name: "follower";
  readonly leader: Member | null;
  electionDeadlineMs: number;
  /** When to probe the leader, unless a message from the leader arrives first. */
  probeAtMs: number;
  /** A hint says that the leader is gone, and no message from the leader has arrived since. */
  isLeaderGone: boolean;
  /**
   * The successor and the NATS connection that the leader named in its last heartbeat; null and "" if it named none.
   */
  successor: NodeId | null;
  leaderConnection: string;
}

/** The state of a request for votes, shared by pre-candidates and candidates. */
interface VoteTally {
  /** The ids that granted the request. A candidate adds its own id only when `ownVoteWriteId` is durable. */
  readonly granted: Set<NodeId>;
  readonly refused: Set<NodeId>;
  /** The election started because of a hint that the leader is gone. */
  readonly isHinted: boolean;
  electionDeadlineMs: number;
  /** When to repeat the request for voters that have not responded (§5.1: "Servers retry RPCs"). */
  retryAtMs: number;
  /** How many times the request has been sent. */
  requestCount: number;
}

/**
 * A server that checks whether it could win an election before it disturbs the cluster with a new term (thesis 9.6). It
 * knows no leader.
 */
export interface PreCandidate extends VoteTally {
  readonly name: "preCandidate";
  /** Decides between simultaneous pre-candidates (see `PreVoteRequest`). */
  readonly tiebreaker: number;
  /** This server's timed-out candidacy in the current term, for which votes may still arrive; or null. */
  readonly candidacy: Candidate | null;
}

export interface Candidate extends VoteTally {
  readonly name: "candidate";
  /** The voters whose vote was early: given less than one lease duration after they acknowledged a leader. */
  readonly early: Set<NodeId>;
  /** The leader of the previous term has given up its lease, so early votes cause no wait. */
  hasWaiver?: true;
  readonly ownVoteWriteId: number;
  /** The leader asked for this election, so voters need not protect that leader. */
  readonly transfer: boolean;
}

/** A server that is trying to become the leader. */
export type Campaigner = PreCandidate | Candidate;

export interface HeartbeatRound {
  readonly round: number;
  readonly sentAtMs: number;
  /** The leader's last log index when the round was sent. */
  readonly lastIndex: Index;
}

export interface Leader {
  readonly name: "leader";
  /** The majority that elected this leader, kept for the invariant checks. */
  readonly granted: ReadonlySet<NodeId>;
  /** The number of the latest heartbeat round. It counts from 1 within the term. */
  round: number;
  /** The recent rounds whose acknowledgements still matter, oldest first. */
  readonly rounds: HeartbeatRound[];
  heartbeatAtMs: number;
  /**
   * The index of this term's no-op. Until it is committed, the leader does not know which other entries are (§5.4.2,
   * §8).
   */
  readonly firstIndex: Index;
  /** The replication progress of every other member. */
  readonly progress: Map<NodeId, Progress>;
  /** The size of the uncommitted entries in the log, including those from earlier leaders. */
  uncommittedBytes: number;
  /** Reads that wait for confirmation, oldest first. */
  reads: Read[];
  transfer: Transfer | null;
  readonly electedAtMs: number;
  /** Before this time, another leader's lease may still be running. */
  leaseFromMs: number;
  lease: Lease | null;
  /** While the lease duration is being changed: the time by which every lease of the old duration has ended. */
  oldLeasesEndAtMs?: number;
  /** The earliest time at which leadership may be offered to a server of higher priority. */
  offerAtMs: number;
  /** With `defersOffers`: the target of the latest offer, for the driver to act on. */
  offeredTo?: NodeId;
  /** When the next batch is due for a rate-limited learner, or Infinity. */
  learnersAtMs: number;
}

/** A linearizable read in progress (thesis 6.4). */
export interface Read {
  readonly requestId: number;
  /** The follower that forwarded the read, or null for a client of this server. */
  readonly from: NodeId | null;
  /** `commitIndex` when the read arrived. null until the leader has committed an entry of its own term. */
  index: Index | null;
  /** The heartbeat round that a majority must acknowledge. null until a round is sent after `index` was set. */
  round: number | null;
}

export interface Transfer {
  readonly to: NodeId;
  readonly deadlineMs: number;
  /** TimeoutNow is sent only when the target has the whole log (thesis 3.10). */
  timeoutNowSent: boolean;
}

/** A server that was closed or whose disk failed (docs/architecture.md, rule 6). It ignores all events. */
export interface Stopped {
  readonly name: "stopped";
}

export type Role = Follower | Campaigner | Leader | Stopped;

export const isCampaigning = (role: Role): role is Campaigner =>
  role.name === "preCandidate" || role.name === "candidate";

/** Returns the candidacy that votes of the current term count for, or null if there is none. */
export function candidacyOf(role: Role): Candidate | null {
  if (role.name === "preCandidate") return role.candidacy;
  return role.name === "candidate" ? role : null;
}

/** The measurement of how far a follower's state machine is behind (`extensions/apply-lag.ts`). */
export interface ApplyLag {
  /** A commit index of the leader, and the time at which this server learned of it. */
  targetIndex: Index;
  targetSetAtMs: number;
  isReplaying: boolean;
}

export interface ServerState extends RecordingMarks {
  readonly self: Member;
  readonly timing: Timing;
  term: Term;
  votedFor: Member | null;
  readonly log: Log;
  /** How many entries to keep before the end of a snapshot for lagging followers, within TRAILING_BYTES_MAX. */
  readonly trailingEntries: number;
  /** The maximum number of entries in one AppendEntries. */
  readonly batchEntries: number;
  /** The latest durable snapshot, or null. */
  snapshot: SnapshotMeta | null;
  /** The highest index known to be committed. It never decreases. */
  commitIndex: Index;
  /**
   * The highest index that an AppendEntries or a snapshot of the current term has matched. It is 0 at startup and in
   * every new term (docs/architecture.md, rule 4).
   */
  verifiedIndex: Index;
  /**
   * The last entry passed to the state machine. Invariant: appliedIndex <= applyingIndex <= min(commitIndex,
   * log.durableIndex).
   */
  applyingIndex: Index;
  appliedIndex: Index;
  /** Absent until the first heartbeat. */
  applyLag?: ApplyLag;
  role: Role;
  connected: boolean;
  /** The NATS server's name for this server's connection. "" means that there is none, so peers cannot be probed. */
  connection: string;
  /** When the last message from a leader arrived, or -Infinity. */
  leaderContactAtMs: number;
  /**
   * The last time at which this server acknowledged any leader, including itself while it leads; -Infinity if it never
   * has. After a restart the value is Infinity until the first connection, because the previous run may have
   * acknowledged a leader up to the restart. From then on it never decreases.
   */
  lastAckAtMs: number;
  /** A term that this server led and has left, at a time when all leases up to that term had ended. */
  leasesEndedInTerm?: Term;
  /** The lease in the last `setLease` effect. */
  lease: Lease | null;
  readonly priority: number;
  preferences: Preferences;
  /**
   * The driver starts transfers by priority, after it has drained the application's work. The core only names the
   * target.
   */
  defersOffers?: true;
  /** The last write requested, and the last write known to be on disk. Invariant: durableWriteId <= writeId. */
  writeId: number;
  durableWriteId: number;
  /** The last write that held a term or a vote. */
  hardStateWriteId: number;
  /**
   * Since when the server has waited for the disk: since the first write after an idle period, or since the last
   * confirmation. Infinity while no write is pending.
   */
  diskBusySinceMs: number;
  /** The deadline in the last `wakeAt` effect. */
  wakeAtMs: number;
  readonly random: RandomState;
  /** Counts messages from senders outside the configuration, by reason. */
  readonly ignored: { notMember: number; otherIncarnation: number };
}

export interface ServerOptions {
  readonly self: Member;
  readonly configuration: Configuration;
  readonly hardState: HardState;
  readonly timing: Timing;
  /** Any integer. The servers of a cluster need different seeds, or their election timeouts keep colliding. */
  readonly seed: number;
  /** The position before the first entry; {0, 0} by default. `configuration` is the one in effect at this position. */
  readonly base?: LogPosition;
  /** The snapshot from which the state machine was restored. It ends at or after `base`. Default: none. */
  readonly snapshot?: SnapshotMeta | null;
  /** The recovered entries, all of them durable. */
  readonly entries?: readonly Entry[];
  /** This incarnation has never run, so it has acknowledged no leader. Default false. */
  readonly isNew?: boolean;
  /** Default 0. */
  readonly priority?: number;
  /** Default: the settings of `configuration`. */
  readonly preferences?: Preferences;
  /** Default TRAILING_ENTRIES. */
  readonly trailingEntries?: number;
  /** Default BATCH_ENTRIES_MAX. */
  readonly batchEntries?: number;
}

export const BATCH_ENTRIES_MAX = 2048;

/** Entries kept before the end of a snapshot, so that a follower needs no snapshot after a short absence. */
export const TRAILING_ENTRIES = 4_096;
/** The size limit for those entries. */
export const TRAILING_BYTES_MAX = 32 * 1024 * 1024;

export const newFollower = (leader: Member | null, electionDeadlineMs: number): Follower => ({
  name: "follower",
  leader,
  electionDeadlineMs,
  probeAtMs: Number.POSITIVE_INFINITY,
  isLeaderGone: false,
  successor: null,
  leaderConnection: "",
});

/**
 * Returns the state at startup: a disconnected follower, whatever the server was before. "When servers start up, they
 * begin as followers" (§5.2).
 */
export function initialState(options: ServerOptions): ServerState {
  const { configuration } = options;
  const base = options.base ?? { index: 0, term: 0 };
  const snapshot = options.snapshot ?? null;
  const appliedIndex = snapshot?.last.index ?? base.index;
  return {
    self: options.self,
    timing: options.timing,
    term: options.hardState.term,
    votedFor: options.hardState.votedFor,
    log: recoveredLog(base, configuration, options.entries ?? []),
    trailingEntries: options.trailingEntries ?? TRAILING_ENTRIES,
    batchEntries: options.batchEntries ?? BATCH_ENTRIES_MAX,
    sizesWindows: true,
    snapshot,
    commitIndex: appliedIndex,
    verifiedIndex: 0,
    applyingIndex: appliedIndex,
    appliedIndex,
    role: newFollower(null, Number.POSITIVE_INFINITY),
    connected: false,
    connection: "",
    leaderContactAtMs: Number.NEGATIVE_INFINITY,
    lastAckAtMs: options.isNew === true ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY,
    lease: null,
    priority: options.priority ?? 0,
    preferences: options.preferences ?? { featureLevel: featureLevelOf(configuration), leaseMs: configuration.leaseMs },
    writeId: 0,
    durableWriteId: 0,
    hardStateWriteId: 0,
    diskBusySinceMs: Number.POSITIVE_INFINITY,
    wakeAtMs: Number.POSITIVE_INFINITY,
    random: { seed: options.seed | 0 },
    ignored: { notMember: 0, otherIncarnation: 0 },
  };
}

/** Returns the latest configuration in the log, whether or not it is committed. */
export const configurationIn = (state: ServerState): Configuration => configurationOf(state.log);

/**
 * Returns true if this server may campaign. It must be a voter in the latest configuration or, until that one is known
 * to be committed, in the previous one. A server that is being removed may be the only one with the newest
 * configuration. The others cannot win its vote with their shorter logs, so it must be able to lead and finish the
 * change (thesis 4.2.2).
 */
export function isElectable({ log, self, commitIndex }: ServerState): boolean {
  if (isVoter(configurationOf(log), self)) return true;
  const before = log.configurations.at(-2);
  return before !== undefined && configurationIndex(log) > commitIndex && isVoter(before.configuration, self);
}

/** Returns the leader's progress record for this exact incarnation, or undefined. */
export function progressOf(leader: Leader, member: Member): Progress | undefined {
  const progress = leader.progress.get(member.id);
  return progress !== undefined && sameMember(progress.member, member) ? progress : undefined;
}

/**
 * Returns the highest value that a majority of the voters has reached. The leader's value is `own`, and `of` reads each
 * other voter's value from its progress.
 */
export const quorumProgress = (
  state: ServerState,
  leader: Leader,
  own: number,
  of: (progress: Progress) => number,
): number =>
  quorumReached(configurationIn(state), (voter) => {
    if (sameMember(voter, state.self)) return own;
    const progress = progressOf(leader, voter);
    return progress === undefined ? Number.NEGATIVE_INFINITY : of(progress);
  });

/** Returns the leader that this server knows, which may be the server itself. */
export function knownLeader(state: ServerState): Member | null {
  if (state.role.name === "leader") return state.self;
  return state.role.name === "follower" ? state.role.leader : null;
}

export function roleStatus(state: ServerState): RoleStatus {
  const role: RoleName = state.role.name;
  return { role, term: state.term, leader: knownLeader(state)?.id ?? null };
}
