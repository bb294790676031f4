/**
 * Computes the faults that one node's worker must apply. The later of two faults of one kind wins, except that clock
 * jumps add up.
 */
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { DiskFault, Fault } from "./fault.ts";
import { nodesOf } from "./kinds-of-fault.ts";
import { linkFaults } from "./links.ts";
import type { BadDisk, NodeFaults } from "./node-faults.ts";

export const NO_FAULTS: NodeFaults = {
  links: [],
  disconnected: false,
  clogged: false,
  disk: null,
  tornWrite: false,
  clockRate: 1,
  wallAheadMs: 0,
  busy: null,
};

export const planFor = (node: NodeId, faults: readonly Fault<NodeId>[]): NodeFaults =>
  faults.reduce((plan, fault) => withFault(plan, fault, node), NO_FAULTS);

function withFault(plan: NodeFaults, fault: Fault<NodeId>, node: NodeId): NodeFaults {
  const links = linkFaults(fault).filter(({ from, to }) => [from, to].some((end) => end === null || end === node));
  if (links.length > 0) return { ...plan, links: [...plan.links, ...links] };
  if (!nodesOf(fault).includes(node)) return plan;
  switch (fault.type) {
    case "drift":
      return { ...plan, clockRate: fault.rate };
    case "jump":
      return { ...plan, wallAheadMs: plan.wallAheadMs + fault.ms };
    case "clog":
      return { ...plan, clogged: true };
    case "disconnect":
      return { ...plan, disconnected: true };
    case "tornWrite":
      return { ...plan, tornWrite: true };
    case "slowLoop":
      return { ...plan, busy: { busyMs: fault.busyMs, everyMs: fault.everyMs } };
    case "disk":
      return { ...plan, disk: badDisk(fault.how) };
    default:
      return plan;
  }
}

const badDisk = (how: DiskFault): BadDisk | null =>
  how.type === "slow" ? how : how.type === "well" ? null : { type: how.type };
