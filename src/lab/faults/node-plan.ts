/**
 * Decides how faults combine, on both backends, and computes what they do to one node.
 *
 * - Faults of different kinds all act.
 * - A slow event loop, a slow disk and a clock's drift each have one strength, so a later one hides an earlier one on
 *   its node. The earlier one has not ended, and acts again if it outlasts the later one.
 * - The conditions of a link add up, and so do the jumps of a clock.
 * - Any other condition, such as a stuck disk, lasts until the last fault that causes it has ended.
 */
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { DiskFault, ScenarioFault } from "./fault.ts";
import type { HitCounter } from "./hits.ts";
import { nodesOf } from "./kinds-of-fault.ts";
import { linkFaults } from "./links.ts";
import type { DiskCondition, NodeFaults } from "./node-faults.ts";

export const NO_FAULTS: NodeFaults = {
  links: [],
  disconnected: false,
  clogged: false,
  disk: { slowMs: 0, stuck: false, full: false, failsFsync: false },
  tornWrite: false,
  clockRate: 1,
  wallAheadMs: 0,
  busy: null,
};

/** Returns whether `earlier` has no effect while `later` lasts. Both must have been split, so each names one node. */
export function hides(later: ScenarioFault<NodeId>, earlier: ScenarioFault<NodeId>): boolean {
  const setting = settingOf(later);
  return setting !== null && setting === settingOf(earlier) && nodesOf(later)[0] === nodesOf(earlier)[0];
}

/** Returns the value that a fault sets, if a node has only one such value. */
function settingOf(fault: ScenarioFault<NodeId>): "busy" | "clockRate" | "slowMs" | null {
  if (fault.type === "slowLoop") return "busy";
  if (fault.type === "drift") return "clockRate";
  return fault.type === "disk" && fault.how.type === "slow" ? "slowMs" : null;
}

/**
 * `faults` are all that have not ended, in the order in which they began, so a later one overwrites what it hides.
 * `counters` has the counter of each at the same position.
 */
export const planFor = (
  node: NodeId,
  faults: readonly ScenarioFault<NodeId>[],
  counters: readonly (HitCounter | undefined)[] = [],
): NodeFaults => faults.reduce((plan, fault, at) => withFault(plan, fault, node, counters[at]), NO_FAULTS);

function withFault(plan: NodeFaults, fault: ScenarioFault<NodeId>, node: NodeId, counter?: HitCounter): NodeFaults {
  const links = linkFaults(fault)
    .filter(({ from, to }) => [from, to].some((end) => end === null || end === node))
    .map((link) => ({ ...link, counter }));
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
      return { ...plan, disk: diskWith(plan.disk, fault.how) };
    case "crash":
    case "stop":
    case "powerLoss":
    case "wipe":
    case "restart":
    case "pause":
    case "resume":
    case "corrupt":
    case "cut":
    case "partition":
    case "isolate":
    case "link":
    case "block":
    case "heal":
    case "broker":
    case "brokerStop":
    case "brokerPause":
    case "ofClient":
    case "clients":
    case "hold":
    case "release":
    case "deliver":
    case "drop":
    case "duplicate":
    case "suspend":
    case "copy":
    case "rival":
      return plan;
  }
}

function diskWith(disk: DiskCondition, how: DiskFault): DiskCondition {
  if (how.type === "well") return NO_FAULTS.disk;
  return how.type === "slow" ? { ...disk, slowMs: how.ms } : { ...disk, [how.type]: true };
}
