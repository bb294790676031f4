/**
 * Chooses the cluster that an operator's client works on, from the statuses of the nodes.
 *
 * Invariant: the client stays with the cluster that it has pinned, as other clients do, and pins none while two
 * clusters of the name have a quorum.
 */
import { wrongCluster } from "../../client/session/cluster-errors.ts";
import type { OperatorChannel } from "./channel.ts";
import type { NodeStatus } from "./node-status.ts";
import { clustersIn } from "./strangers.ts";

/**
 * Pins the only cluster that has a quorum, unless the channel has pinned one before. After this has returned, no node
 * of `statuses` belongs to a cluster with a quorum, or one belongs to the pinned cluster.
 * @throws GraftError AMBIGUOUS_CLUSTER; WRONG_CLUSTER if only other clusters than the pinned one have answered
 */
export function chooseCluster({ cluster, pin }: OperatorChannel, statuses: readonly NodeStatus[]): void {
  const clusters = clustersIn(statuses, pin.id);
  const [first] = clusters;
  if (first === undefined) return;
  if (first.clusterId === pin.id) return pin.servedBy(first.clusterId);
  const [working, second] = clusters.filter(({ hasQuorum }) => hasQuorum);
  if (working === undefined) {
    if (pin.id !== null) throw wrongCluster(cluster, pin.id, first.clusterId);
    return;
  }
  const { clusterId } = working;
  // A rival's own answers may be late, or may not reach this connection.
  const heardRival = statuses.find(({ report, rivalId }) => report?.clusterId === clusterId && rivalId)?.rivalId;
  const rivalId = second?.clusterId ?? heardRival ?? null;
  if (pin.id === null && rivalId === null) return pin.servedBy(clusterId);
  throw pin.refusedBy({ clusterId, rivalId });
}
