/**
 * Tells the members of a cluster from the other processes that answer under its name. A *stranger* is a node that was
 * removed or replaced and still runs, or a node of another cluster of that name. It may have a member's id, and a
 * higher term than any member.
 */
import { sidesWithoutMajority } from "../../raft/core/quorum.ts";
import { type Member, type NodeId, sameMember } from "../../raft/core/types.ts";
import type { NodeReport } from "../../raft/driver/report.ts";
import { supersedes } from "../../wire/lineage.ts";
import type { NodeStatus } from "./node-status.ts";

/** Another cluster whose nodes answer under the same name. */
export interface OtherCluster {
  readonly clusterId: string;
  /** The nodes that answered. */
  readonly nodes: readonly NodeId[];
  /** Whether a majority of its voters answered, or one of its nodes is in touch with a leader. */
  readonly hasQuorum: boolean;
}

export interface AnsweringCluster extends OtherCluster {
  /** The report that names the cluster's members, term and leader. */
  readonly newest: NodeReport;
  /** The longest uptime of the nodes that answered. */
  readonly uptimeMs: number;
}

export const membersIn = ({ voters, outgoing, learners }: NodeReport): Member[] => [
  ...voters,
  ...outgoing,
  ...learners,
];

/** Whether the process that has sent `report` is no member of the cluster that `newest` describes. */
export const isStranger = (report: NodeReport, newest: NodeReport): boolean =>
  report.clusterId !== newest.clusterId || !membersIn(newest).some((member) => sameMember(member, report));

/**
 * Returns the clusters that have answered. The first one is taken for the real cluster. That is `expectedId`, if it has
 * answered. Otherwise one with a quorum goes before one without, unless it has been replaced by a restored cluster that
 * answers too. After that the higher term decides, and a restored cluster has a higher term than the one that it
 * replaces.
 */
export function clustersIn(statuses: readonly NodeStatus[], expectedId: string | null = null): AnsweringCluster[] {
  const clusterIds = new Set(statuses.flatMap(({ report }) => report?.clusterId ?? []));
  const clusters = [...clusterIds].flatMap(
    (clusterId) => clusterOf(statuses.filter(({ report }) => report?.clusterId === clusterId)) ?? [],
  );
  const isPreferred = ({ clusterId, hasQuorum }: OtherCluster): boolean =>
    hasQuorum && !clusters.some((other) => supersedes(other.clusterId, clusterId));
  const rankOf = (cluster: OtherCluster): number =>
    cluster.clusterId === expectedId ? 2 : Number(isPreferred(cluster));
  return clusters.sort((a, b) => rankOf(b) - rankOf(a) || newestFirst(a.newest, b.newest));
}

function clusterOf(statuses: readonly NodeStatus[]): AnsweringCluster | null {
  const reports = statuses.flatMap(({ report }) => report ?? []);
  const [newest] = reports.filter((report) => !isDisowned(report, reports)).sort(newestFirst);
  if (newest === undefined) return null;
  const hasAnswered = (voter: Member): boolean => reports.some((report) => sameMember(report, voter));
  const answersAsQuorum = sidesWithoutMajority(newest, hasAnswered).length === 0;
  return {
    clusterId: newest.clusterId,
    nodes: reports.map(({ id }) => id).sort(),
    // A ready node shows a quorum before the answers of the other voters have arrived.
    hasQuorum: answersAsQuorum || statuses.some(({ notReady }) => notReady === null),
    newest,
    uptimeMs: Math.max(...reports.map(({ uptimeMs }) => uptimeMs)),
  };
}

/** A replaced node may have raised its own term. It counts for nothing if a leader that is as far does not know it. */
const isDisowned = (report: NodeReport, reports: readonly NodeReport[]): boolean =>
  report.role !== "leader" &&
  reports.some(
    (leader) => leader.role === "leader" && leader.commitIndex >= report.commitIndex && isStranger(report, leader),
  );

/** Puts the leader of the highest term first, or else the longest log in that term. */
function newestFirst(a: NodeReport, b: NodeReport): number {
  const leads = ({ role }: NodeReport): number => Number(role === "leader");
  return b.term - a.term || leads(b) - leads(a) || b.lastIndex - a.lastIndex;
}
