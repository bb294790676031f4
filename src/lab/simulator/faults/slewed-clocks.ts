/** A node's host corrects its time as fast as leases allow. `FaultTools.slew` lets only one host at a time do that. */
import { SLEW_MAX } from "../../../lib/raft/core/types.ts";
import { cutBothWays } from "../environment/link-conditions.ts";
import type { SimulatedNode } from "../environment/node.ts";
import type { FaultTable, FaultTools } from "./tools.ts";

export const SLOW_RATE = 1 - SLEW_MAX;
export const FAST_RATE = 1 + SLEW_MAX;

export function slewFaults(tools: FaultTools): FaultTable {
  const { rng, cluster } = tools;

  function slewedNode(node: SimulatedNode): string | false {
    const rate = rng.pick([SLOW_RATE, FAST_RATE]);
    return tools.slew(node, rate, tools.durationMs()) && `${node.id} at the rate ${rate.toFixed(3)}`;
  }

  /** The leader is cut off while its clock is slow, so its lease lasts as long as it can. */
  function slewedLeader(): string | null {
    const { leader } = cluster;
    const forMs = tools.timeoutsMs(2, 4);
    if (leader === null || !tools.slew(leader, SLOW_RATE, forMs)) return null;
    const rules = cluster.nodes.flatMap(({ id }) => cutBothWays(id, leader.id));
    tools.later(tools.timeoutsMs(0, 0.5), () => tools.applyRules(rules, forMs));
    return leader.id;
  }

  return { slewedNode: tools.onVictim(slewedNode), slewedLeader };
}
