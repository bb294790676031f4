/**
 * Judges the health of a cluster from the answers of its nodes. This file does no I/O;
 * `status.ts` collects the answers.
 */

import type { RoleName } from "../../raft/core/effect.ts";
import { isQuorum } from "../../raft/core/quorum.ts";
import { type Member, type NodeId, sameMember, type Term } from "../../raft/core/types.ts";
import type { NodeReport } from "../../raft/driver/report.ts";
import type { MembersReport } from "../../raft/ports/members.ts";
import type { ApplicationFindings } from "../application/findings.ts";
import type { Why } from "../diagnostics/leader-change/explain.ts";
import type { JobTotals } from "../jobs/report.ts";
import { type MissingQuorum, missingQuorum } from "./missing-quorum.ts";
import { type Alarm, distinctAlarms, type NodeStatus, type NotReadyReason } from "./node-status.ts";
import { clustersIn, isStranger, membersIn, type OtherCluster } from "./strangers.ts";

/**
 * - `healthy`: there is a leader, every member answers and is ready, and there is no alarm.
 * - `degraded`: there is a leader and a majority, but a node has a problem or there is an alarm.
 * - `noLeader`: a majority answers, but none of its nodes leads.
 * - `noQuorum`: fewer than a majority of the voters answer.
 * - `forming`: nodes answer, but none belongs to a cluster yet.
 * - `noAnswer`: something subscribes to the cluster's subjects, but no node answered in time.
 * - `noCluster`: nothing subscribes to the cluster's subjects.
 */
export type ClusterState = "healthy" | "degraded" | "noLeader" | "noQuorum" | "forming" | "noAnswer" | "noCluster";

/** One node in the status of a cluster. A value is null if it is unknown. */
export interface MemberStatus {
  readonly id: NodeId;
  /**
   * Null if the node is ready. `down` means that it did not answer, `notMember` that it was removed or replaced, and
   * `otherCluster` that it is in another cluster of this name.
   */
  readonly problem: NotReadyReason | "down" | "otherCluster" | null;
  readonly role: RoleName | "learner" | null;
  readonly term: Term | null;
  readonly appliedIndex: number | null;
  /** The number of committed entries that the node has not applied. */
  readonly lag: number | null;
  readonly version: string | null;
  /** The node's own answer. Null if the node has not answered the request for its status. */
  readonly detail: NodeStatus | null;
  /** Present if the node did not answer, although the leader has heard from it meanwhile. */
  readonly isHeardByLeader?: true;
  /** Present if the node did not answer, and a leader has said since when it has not heard from the node either. */
  readonly silence?: MemberSilence;
}

/** How long a member has not answered the leader. */
export interface MemberSilence {
  /** The start of the silence, by the wall clock of the process that has asked. */
  readonly sinceMs: number;
  readonly forMs: number;
  /** True if the member has never answered this leader, which counts from its own election. */
  readonly mayBeLonger: boolean;
}

export interface ClusterStatus {
  readonly cluster: string;
  readonly clusterId: string | null;
  readonly state: ClusterState;
  /** Present if too few voters work for anything to be committed. That can also be so in the state `degraded`. */
  readonly missingQuorum?: MissingQuorum;
  readonly leader: NodeId | null;
  readonly term: Term | null;
  /** The members and all other nodes that answered, sorted by id. A member comes before other nodes with its id. */
  readonly nodes: readonly MemberStatus[];
  /** Present if nodes of other clusters of this name have answered. */
  readonly otherClusters?: readonly OtherCluster[];
  readonly alarms: readonly Alarm[];
  readonly lastLeaderChange: Why | null;
  /** Null if no node has reported them. They have no part in `state`. */
  readonly jobs?: JobTotals | null;
  /** Present if the nodes know of trouble in the applications. It has no part in `state`. */
  readonly application?: ApplicationFindings;
}

export interface Answers {
  readonly statuses: readonly NodeStatus[];
  /** The leader's list of members, if it was requested and received. */
  readonly members: MembersReport | null;
  /** How long the nodes had been given to answer when that list was requested. */
  readonly waitedMs?: number;
  /** The wall-clock time at which that list arrived. */
  readonly membersAtMs?: number;
  /** False if the server said that nobody subscribes to the operator's requests. */
  readonly hasSubscribers: boolean;
}

/** If the cluster `expectedId` has answered, the result describes that one. */
export function judgeCluster(name: string, answers: Answers, expectedId: string | null = null): ClusterStatus {
  const { statuses } = answers;
  const [cluster, ...otherClusters] = clustersIn(statuses, expectedId);
  const newest = cluster?.newest ?? null;
  const own = statuses.filter((status) => !isFromStranger(status, newest));
  // The list of members is of no use if the leader of another cluster may have sent it.
  const isListOwn = !otherClusters.some((other) => other.hasQuorum || other.newest.role === "leader");
  // A deposed leader may not know yet that its term is over.
  const isListCurrent = newest !== null && (answers.members?.term ?? 0) >= newest.term;
  const members = isListOwn && isListCurrent ? answers.members : null;
  const listed = members?.members ?? [];
  const leader = listed.find(({ role }) => role === "leader")?.id ?? (newest?.role === "leader" ? newest.id : null);
  const ids = new Set([...memberIds(newest), ...idsOf(listed)]);
  const answered = statuses.map((status) => answeredNode(status, newest));
  const silent = [...ids].filter((id) => !idsOf(own).includes(id)).map((id) => silentMember(id, members, answers));
  const nodes = [...answered, ...silent].sort(
    (a, b) => a.id.localeCompare(b.id, "en", { numeric: true }) || Number(isNonMember(a)) - Number(isNonMember(b)),
  );
  const alarms = distinctAlarms(own.flatMap((status) => status.alarms));
  const changes = own.flatMap(({ lastLeaderChange }) => lastLeaderChange ?? []);
  const [lastLeaderChange = null] = changes.sort((a, b) => b.term - a.term || certaintyOf(b) - certaintyOf(a));
  const stateOf = (): ClusterState => {
    if (nodes.length === 0) return answers.hasSubscribers ? "noAnswer" : "noCluster";
    if (newest === null) return "forming";
    if (!hasQuorum(nodes, newest)) return "noQuorum";
    if (leader === null) return "noLeader";
    return alarms.length === 0 && nodes.every(({ problem }) => problem === null) ? "healthy" : "degraded";
  };
  const term = members?.term ?? newest?.term ?? null;
  const missing = newest && missingQuorum(newest, own, idsOf(nodes.filter(({ problem }) => problem === "down")));
  return {
    cluster: name,
    clusterId: newest?.clusterId ?? null,
    state: stateOf(),
    ...(missing && { missingQuorum: missing }),
    leader,
    term,
    nodes,
    ...(otherClusters.length > 0 && { otherClusters: otherClusters.map(publicPartOf) }),
    alarms,
    lastLeaderChange,
  };
}

/** A node that has restarted may not know the previous leader, and its record is final for that reason alone. */
const certaintyOf = ({ previous, final }: Why): number => (previous === null ? 0 : 2) + Number(final);

const publicPartOf = ({ clusterId, nodes, hasQuorum }: OtherCluster): OtherCluster => ({ clusterId, nodes, hasQuorum });

export const answersIn = ({ nodes }: ClusterStatus): NodeStatus[] => nodes.flatMap(({ detail }) => detail ?? []);

/** Judges one of several clusters as if only its nodes had answered. With null, it takes the nodes of no cluster. */
export function judgeAlone(status: ClusterStatus, clusterId: string | null): ClusterStatus {
  const statuses = answersIn(status).filter(({ report }) => (report?.clusterId ?? null) === clusterId);
  const alone = judgeCluster(status.cluster, { statuses, members: null, hasSubscribers: true });
  if (clusterId !== status.clusterId) return alone;
  const { jobs, application } = status;
  return { ...alone, ...(jobs !== undefined && { jobs }), ...(application && { application }) };
}

/** Whether the node runs, and is no member of the cluster that the status describes. */
export const isNonMember = ({ problem }: MemberStatus): boolean =>
  problem === "notMember" || problem === "otherCluster";

/** Returns the answer of the member that has applied the most entries. */
export function latestAnswer({ nodes }: ClusterStatus): NodeStatus | null {
  const members = nodes.filter((node) => node.detail !== null && node.lag !== null && !isNonMember(node));
  return members.sort((a, b) => (a.lag ?? 0) - (b.lag ?? 0))[0]?.detail ?? null;
}

/** Returns true if the members are known and all of them have answered, also those of other clusters with a quorum. */
export function isComplete(statuses: readonly NodeStatus[], expectedId: string | null = null): boolean {
  const awaited = clustersIn(statuses, expectedId).filter(({ hasQuorum }, at) => at === 0 || hasQuorum);
  return awaited.length > 0 && awaited.every(({ newest }) => haveAllAnswered(statuses, newest));
}

function haveAllAnswered(statuses: readonly NodeStatus[], newest: NodeReport): boolean {
  const answered = idsOf(statuses.filter((status) => !isFromStranger(status, newest)));
  const ids = memberIds(newest);
  return ids.length > 0 && ids.every((id) => answered.includes(id));
}

/** A node that belongs to no cluster yet is no stranger. It may be about to replace the member with its id. */
const isFromStranger = ({ report }: NodeStatus, newest: NodeReport | null): boolean =>
  report !== null && newest !== null && isStranger(report, newest);

const idsOf = (members: readonly Pick<Member, "id">[]): NodeId[] => members.map(({ id }) => id);

const memberIds = (report: NodeReport | null): NodeId[] => (report === null ? [] : idsOf(membersIn(report)));

function answeredNode(detail: NodeStatus, newest: NodeReport | null): MemberStatus {
  const { id, version, notReady, report } = detail;
  if (report === null || newest === null)
    return { id, problem: notReady, role: null, term: null, appliedIndex: null, lag: null, version, detail };
  const { term, appliedIndex } = report;
  if (report.clusterId !== newest.clusterId)
    return { id, problem: "otherCluster", role: report.role, term, appliedIndex, lag: null, version, detail };
  const isLearner = newest.learners.some((learner) => sameMember(learner, report));
  const role = isLearner ? "learner" : report.role;
  // A learner may not have stored the entry that added it, and a node that was removed or replaced while it was cut off
  // still finds itself in its own log.
  const ownProblem = isLearner && notReady === "notMember" ? "catchingUp" : notReady;
  const problem = isStranger(report, newest) ? "notMember" : ownProblem;
  const lag = Math.max(newest.commitIndex, report.commitIndex) - appliedIndex;
  return { id, problem, role, term, appliedIndex, lag: Math.max(0, lag), version, detail };
}

/** Describes a member that did not answer `status`. It is down, unless it is the leader that has sent the list. */
function silentMember(id: NodeId, members: MembersReport | null, { waitedMs = 0, membersAtMs }: Answers): MemberStatus {
  const member = members?.members.find((each) => each.id === id);
  const unknown = { id, role: null, term: null, appliedIndex: null, lag: null, version: null, detail: null };
  if (members !== null && member?.role === "leader") {
    const { role, appliedIndex = null, behind: lag, replaying } = member;
    return { ...unknown, problem: replaying ? "catchingUp" : null, role, term: members.term, appliedIndex, lag };
  }
  const down = { ...unknown, problem: "down" } as const;
  if (member === undefined) return down;
  const { behind, appliedIndex, silentMs: forMs } = member;
  if (behind !== null && forMs < waitedMs) return { ...down, isHeardByLeader: true };
  if (membersAtMs === undefined) return down;
  const mayBeLonger = behind === null && appliedIndex === undefined;
  return { ...down, silence: { sinceMs: membersAtMs - forMs, forMs, mayBeLonger } };
}

function hasQuorum(nodes: readonly MemberStatus[], newest: NodeReport): boolean {
  const absent: readonly MemberStatus["problem"][] = ["down", "forming", "notMember", "otherCluster"];
  return isQuorum(newest, new Set(idsOf(nodes.filter(({ problem }) => !absent.includes(problem)))));
}
