/**
 * The state of one Raft server, in parts. The first two are the box "State" of Figure 2. Our own additions are declared
 * in `extensions/fields.ts`. The parts make up one flat object, which is also how recordings store it.
 *
 * Each role owns its fields, so a follower has no votes to count and a candidate has no leader to protect. The state is
 * mutable, which is cheaper than a copy per step. It consists of plain values, Maps and Sets, so `structuredClone`
 * copies it and two copies can be compared.
 */
import type { RoleName, RoleStatus } from "./effect.ts";
import type { Entry } from "./entry.ts";
import {
  type CandidateExtensions,
  type FollowerExtensions,
  type LeaderExtensions,
  newDiskHistory,
  type ServerExtensions,
} from "./extensions/fields.ts";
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
  type TransferBy,
} from "./types.ts";

export interface ServerState
  extends PersistentState,
    VolatileState,
    ContactState,
    IoState,
    Settings,
    ServerExtensions {}

/** Figure 2, "Persistent state on all servers". The paper calls `term` currentTerm. */
interface PersistentState {
  term: Term;
  votedFor: Member | null;
  readonly log: Log;
}

/** Figure 2, "Volatile state on all servers". */
interface VolatileState {
  /** The highest index known to be committed. It never decreases. */
  commitIndex: Index;
  /** The paper's lastApplied. */
  appliedIndex: Index;
  /** A leader keeps the paper's nextIndex and matchIndex in `role.progress`. */
  role: Role;
}

/** What the server has learned from its contact with the others. */
interface ContactState {
  connected: boolean;
  /** When the last message from a leader arrived, or -Infinity. */
  leaderContactAtMs: number;
  /**
   * The highest index that an AppendEntries or a snapshot of the current term has matched. It is 0 at startup and in
   * every new term (docs/internals/architecture.md, rule 4).
   */
  verifiedIndex: Index;
  /** Counts messages from senders outside the configuration, by reason. */
  readonly ignored: { notMember: number; otherIncarnation: number };
}

/** How far the driver has come with the disk, the state machine and the timer. In the paper, these take no time. */
interface IoState {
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
  /** The latest durable snapshot, or null. */
  snapshot: SnapshotMeta | null;
  /** The last entry passed to the state machine. Invariant: appliedIndex <= applyingIndex <= commitIndex. */
  applyingIndex: Index;
  /** The deadline in the last `wakeAt` effect. */
  wakeAtMs: number;
}

/** What the server is given at its start. */
interface Settings {
  readonly self: Member;
  readonly timing: Timing;
  readonly random: RandomState;
  /** How many entries to keep before the end of a snapshot for lagging followers, within TRAILING_BYTES_MAX. */
  readonly trailingEntries: number;
  /** The maximum number of entries in one AppendEntries. */
  readonly batchEntries: number;
}

export type Role = Follower | Campaigner | Leader | Stopped;

/** A follower. A disconnected server and a non-voter are followers too, with an `electionDeadlineMs` of Infinity. */
export interface Follower extends FollowerExtensions {
  readonly name: "follower";
  readonly leader: Member | null;
  electionDeadlineMs: number;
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

export interface Candidate extends VoteTally, CandidateExtensions {
  readonly name: "candidate";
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

export interface Leader extends LeaderExtensions {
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
  readonly by: TransferBy;
  readonly startedMs: number;
  /** The transfer ends by this time in any case. It follows from the syncs of the target. */
  readonly latestMs: number;
  /** When the leader's whole log was first committed during the transfer, or null. */
  committedAtMs: number | null;
  /** When the transfer ends, as of the last step. It is never after `latestMs`. */
  deadlineMs: number;
  /** TimeoutNow is sent only when the target has the whole log (thesis 3.10). */
  timeoutNowSent: boolean;
}

/** A server that was closed or whose disk failed (docs/internals/architecture.md, rule 6). It ignores all events. */
export interface Stopped {
  readonly name: "stopped";
}

export const isCampaigning = (role: Role): role is Campaigner =>
  role.name === "preCandidate" || role.name === "candidate";

/** Returns the candidacy that votes of the current term count for, or null if there is none. */
export function candidacyOf(role: Role): Candidate | null {
  if (role.name === "preCandidate") return role.candidacy;
  return role.name === "candidate" ? role : null;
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
    disk: newDiskHistory(),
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
