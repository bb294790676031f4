/** Describes a fault for the page: the nodes and the links that it affects. */
import type { ScenarioFault } from "../faults/fault.ts";
import { isBroken, linkFaults } from "../faults/links.ts";
import { faultText } from "../faults/write-fault.ts";
import type { FaultMark } from "./protocol.ts";

export function faultMark(
  id: number,
  fault: ScenarioFault<string>,
  fromMs: number,
  statement = faultText(fault),
): FaultMark {
  const nodes = "nodes" in fault ? fault.nodes : "node" in fault ? [fault.node] : [];
  const links = linkFaults(fault).map((link) => ({
    from: link.from,
    to: link.to,
    isCut: link.types === null && isBroken(link),
  }));
  return { type: "fault", id, statement, kind: fault.type, nodes, links, fromMs, untilMs: null };
}
