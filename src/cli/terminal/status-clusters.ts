/** The lines of `graft status` about other clusters of the same name. */
import { formatSpan } from "../../i18n/format.ts";
import type { Language } from "../../i18n/language.ts";
import { statusTranslator } from "../../i18n/status-messages.ts";
import { answersIn, type ClusterStatus } from "../../lib/operations/operator/cluster-status.ts";
import type { ExpectedCluster } from "../../lib/operations/operator/node-status.ts";
import { type AnsweringCluster, clustersIn, type OtherCluster } from "../../lib/operations/operator/strangers.ts";
import { supersedes } from "../../lib/wire/lineage.ts";
import type { StatusFinding } from "./finding-list.ts";

/**
 * Whether another cluster has a quorum, and the described one was not restored from it. Nothing then shows which one is
 * the stray. The term does not, because each restart of a single node raises it.
 */
export const hasRival = ({ clusterId, otherClusters = [] }: ClusterStatus): boolean =>
  otherClusters.some((other) => other.hasQuorum && !supersedes(clusterId ?? "", other.clusterId));

/** Sorts the clusters by id, so that their order favours none. */
export const clustersById = (status: ClusterStatus): AnsweringCluster[] =>
  clustersIn(answersIn(status)).sort((a, b) => a.clusterId.localeCompare(b.clusterId, "en"));

/** Gives each cluster a line, and says what to do about them. */
export function conflictLines(status: ClusterStatus, language: Language): string[] {
  const translate = statusTranslator(language);
  const clusters = clustersById(status);
  const lines = clusters.flatMap(({ clusterId, hasQuorum, newest, uptimeMs }) => {
    const { voters, leader, term } = newest;
    const leadership = leader === null ? translate("clusters.noLeader") : translate("clusters.leads", { leader, term });
    const summary = translate("clusters.one", {
      clusterId,
      voters: voters.map(({ id }) => id).join(", "),
      leadership: hasQuorum ? leadership : translate("clusters.noQuorum"),
      time: formatSpan(uptimeMs, language),
    });
    return [summary, ...serverLines(status, clusterId, language)];
  });
  const count = clusters.length;
  return [translate("clusters.several", { count, cluster: status.cluster }), ...lines, translate("clusters.advice")];
}

/** Names the NATS server of each node, which tells where a stray node has come from. */
function serverLines(status: ClusterStatus, clusterId: string, language: Language): string[] {
  return answersIn(status).flatMap(({ id: node, report, natsServer: server }) =>
    report?.clusterId === clusterId && server ? [statusTranslator(language)("clusters.server", { node, server })] : [],
  );
}

/**
 * For a status without a rival. Without a quorum it is not known which nodes are the stray ones, so the operator is not
 * told to stop any.
 */
export function otherClusterLines(status: ClusterStatus, language: Language): string[] {
  const { state, otherClusters = [] } = status;
  const translate = statusTranslator(language);
  const clusterId = status.clusterId ?? "";
  const hasQuorum = state !== "noQuorum";
  const isLeftOver = (other: OtherCluster): boolean => hasQuorum && !other.hasQuorum;
  if (otherClusters.every(isLeftOver))
    return otherClusters.flatMap((other) => [
      translate("stranger.cluster", { otherId: other.clusterId, nodes: other.nodes.join(", ") }),
      ...serverLines(status, other.clusterId, language),
    ]);
  const replaced = otherClusters.map((other) => other.clusterId).filter((otherId) => supersedes(clusterId, otherId));
  const described =
    replaced.length === 0
      ? translate("clusters.described", { clusterId })
      : translate("clusters.restored", { clusterId, others: replaced.join(", ") });
  return [...conflictLines(status, language), described];
}

/** Returns the other clusters that clients ask this one for. A former leader may still report one too. */
function expectedClustersOf(status: ClusterStatus): ExpectedCluster[] {
  const longestLast = answersIn(status)
    .filter(({ report }) => report?.clusterId === status.clusterId)
    .flatMap(({ expectedClusters = [] }) => expectedClusters)
    .sort((a, b) => a.durationMs - b.durationMs);
  const byId = new Map(longestLast.map((expected) => [expected.clusterId, expected]));
  return [...byId.values()].sort((a, b) => a.clusterId.localeCompare(b.clusterId, "en"));
}

export function expectedClusterFindings(status: ClusterStatus, language: Language): StatusFinding[] {
  return expectedClustersOf(status).map(({ clusterId: expected, durationMs }) => {
    const key = supersedes(status.clusterId ?? "", expected) ? "expected.replaced" : "expected.lost";
    const text = statusTranslator(language)(key, { expected, time: formatSpan(durationMs, language) });
    return { node: null, subject: `expected ${expected}`, level: "warning", text };
  });
}
