/**
 * Operator actions: membership changes, leadership transfers and changes of the lease duration. No member is removed
 * while a disk is being replaced.
 */
import type { FaultTable, FaultTools } from "./tools.ts";

export function memberFaults({ cluster, rng, timing }: FaultTools): FaultTable {
  return {
    transfer: () => {
      const { leader } = cluster;
      if (leader === null) return null;
      const to = rng.chance(0.5) ? rng.pick(cluster.nodes).id : null;
      leader.transferLeadership(to);
      return `${leader.id} to ${to ?? "whom it likes"}`;
    },
    changeLease: () => {
      const leaseMs = Math.max(0, Math.ceil(timing.electionTimeoutMinMs * rng.pick([0, 0.3, 0.6, 1, 1, 1])) - 1);
      cluster.preferLease(leaseMs);
      return `to ${leaseMs} ms`;
    },
    removeMember: () => {
      if (cluster.isReplacing || cluster.voters().length < 2) return null;
      const { id } = rng.pick(cluster.voters());
      cluster.change({ type: "remove", id });
      return id;
    },
    addMember: () => {
      // Such a cluster adds only nodes that ask to join.
      if (cluster.isSelfFormed) return null;
      const voters = cluster.voters();
      const outside = cluster.nodes.filter((node) => node.driver !== null && !voters.includes(node));
      if (cluster.isReplacing || outside.length === 0) return null;
      const { member } = rng.pick(outside);
      if (member === null) return null;
      cluster.change({ type: "add", member });
      return member.id;
    },
  };
}
