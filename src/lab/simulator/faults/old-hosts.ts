/**
 * A replaced node returns on its old folder, and runs beside its replacement. In a seed without the formation
 * protocol nothing tells the old node to stop, and Raft alone must keep it harmless.
 */
import { type FaultTable, type FaultTools, mendDisk } from "./tools.ts";

export function oldHostFaults(tools: FaultTools): FaultTable {
  const { cluster, rng } = tools;

  /** A transfer makes both processes of the id campaign, and a pause leaves the old one behind the log. */
  function oldHostReturns(): string | null {
    if (cluster.oldHosts.length === 0) return null;
    const old = rng.pick(cluster.oldHosts);
    if (!old.isUp) {
      mendDisk(old);
      cluster.start(old);
      return old.name;
    }
    if (rng.chance(0.5)) return tools.pause(old, tools.durationMs()) ? `${old.name} is paused` : null;
    cluster.leader?.transferLeadership(old.id);
    return `${old.name} is offered leadership with ${old.id}`;
  }

  return { oldHostReturns };
}
