/** The errors of a request that was refused because it may be meant for another cluster of the same name. */
import { GraftError } from "../../errors.ts";
import { supersedes } from "../../wire/lineage.ts";

export function wrongCluster(cluster: string, expected: string, found: string): GraftError {
  const reason = `only another cluster named ${cluster} answers: its id is ${found}, and ${expected} was expected`;
  const remedy = supersedes(found, expected)
    ? "This cluster was restored or rescued, and replaces the expected one unless it is a stray copy. " +
      "To use it, restart this client, and correct its clusterId if it has one"
    : "This cluster does not have the data of the expected one. " +
      "Find that cluster's data folders or a backup before you restart this client or change its clusterId";
  return new GraftError("WRONG_CLUSTER", `${reason}. ${remedy}`, { reason, cluster, expected, found });
}

export function ambiguousCluster(cluster: string, ids: readonly string[]): GraftError {
  const clusterIds = ids.toSorted().join(", ");
  const reason = `several clusters named ${cluster} are running: ${clusterIds}`;
  const remedy = "Stop the stray one, which graft status helps to find, or name the right one with clusterId";
  return new GraftError("AMBIGUOUS_CLUSTER", `${reason}. ${remedy}`, { reason, cluster, clusterIds });
}

/** The client may be about to move to `successor`, so nothing is wrong yet. */
export function clusterBeingReplaced(cluster: string, id: string, successor: string): GraftError {
  const reason = `the cluster ${id} does not answer, and the client moves to ${successor} if it stays silent`;
  return new GraftError("NO_LEADER", reason, { reason, cluster });
}
