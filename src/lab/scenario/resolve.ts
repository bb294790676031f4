/** Replaces the node names in a fault with ids. Names are resolved at the moment when the fault is due. */

import type { Fault, FaultLink, ScenarioFault } from "../faults/fault.ts";
import { meansNodes, NO_PLACES, type Places, withTheRest } from "../faults/sites.ts";
import type { NodeName } from "./language/syntax.ts";

type IdOf = (name: NodeName) => string;
type IdsOf = (name: NodeName) => readonly string[];

/** The nodes to which `leader`, `follower`, `followers` and `all` can refer. */
export interface NodeRoster {
  readonly leader: string | null;
  readonly ids: readonly string[];
  isRunning(id: string): boolean;
}

/** `follower` is the first running node that does not lead. Returns null if no node has the role. */
export function oneIn(roster: NodeRoster, name: NodeName): string | null {
  if (name === "leader") return roster.leader;
  return name === "follower" ? (followersIn(roster)[0] ?? null) : name;
}

/** Returns null if the name refers to a single node. */
export function severalIn(roster: NodeRoster, name: NodeName): readonly string[] | null {
  if (name === "all") return roster.ids;
  return name === "followers" ? followersIn(roster) : null;
}

const followersIn = ({ leader, ids, isRunning }: NodeRoster): readonly string[] =>
  ids.filter((id) => id !== leader && isRunning(id));

/** To isolate a site or a client is to partition it from all other sites and nodes. */
export function resolvedFault<F extends ScenarioFault<NodeName>>(
  fault: F,
  idOf: IdOf,
  idsOf: IdsOf,
  places: Places = NO_PLACES,
): F | Fault<string> {
  const all = (names: readonly NodeName[]): string[] => [...new Set(names.flatMap(idsOf))];
  const isSiteOrClient = (name: string): boolean =>
    !meansNodes(name) && (places.sites.includes(name) || places.clients.includes(name));
  if (fault.type === "isolate" && fault.nodes.some(isSiteOrClient)) {
    const alone = all(fault.nodes).map((name) => [name]);
    return { type: "partition", sides: withTheRest(alone, places), holds: true };
  }
  if (fault.type === "partition" && fault.sides.flat().some(isSiteOrClient)) {
    const sides = fault.sides.map(all);
    return { type: "partition", sides: sides.length > 1 ? sides : withTheRest(sides, places), holds: true };
  }
  if ("nodes" in fault) return { ...fault, nodes: all(fault.nodes) };
  if ("node" in fault) return { ...fault, node: idOf(fault.node) };
  if ("links" in fault) return { ...fault, links: fault.links.map((link) => resolvedEnds(link, idOf)) };
  if ("filter" in fault) return { ...fault, filter: resolvedEnds(fault.filter, idOf) };
  return "sides" in fault ? { ...fault, sides: resolvedSides(fault.sides, all) } : fault;
}

/** If only one side is given, all other nodes form the second side. */
function resolvedSides(
  sides: readonly (readonly NodeName[])[],
  all: (names: readonly NodeName[]) => string[],
): readonly string[][] {
  const [first = [], ...rest] = sides.map(all);
  return rest.length > 0 ? [first, ...rest] : [first, all(["all"]).filter((id) => !first.includes(id))];
}

function resolvedEnds<Ends extends FaultLink<NodeName>>(ends: Ends, idOf: IdOf): Ends {
  const { from, to } = ends;
  return { ...ends, from: from === null ? null : idOf(from), to: to === null ? null : idOf(to) };
}
