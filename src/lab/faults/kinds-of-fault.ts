/**
 * Classifies faults for a live cluster. A fault either lasts for a while, or is a one-time action, or is refused
 * because it needs virtual time.
 */
import type { NodeId } from "../../lib/raft/core/types.ts";
import { LIFETIME_DEFAULT_MS } from "./active-fault.ts";
import { type Fault, isSimulatedOnly } from "./fault.ts";

type Type = Fault<NodeId>["type"];

/** These faults keep a node down until it is restarted. */
const DOWN: readonly Type[] = ["crash", "stop", "powerLoss", "wipe"];
const NETWORK: readonly Type[] = ["cut", "partition", "isolate", "link", "block"];

export const takesDown = ({ type }: Fault<NodeId>): boolean => DOWN.includes(type);
export const isOfNetwork = ({ type }: Fault<NodeId>): boolean => NETWORK.includes(type);
/** Matches only the lasting broker faults, not a broker restart. */
export const isOfBroker = ({ type }: Fault<NodeId>): boolean => type === "brokerStop" || type === "brokerPause";
/** `clients` is refused because the clients belong to a scenario, not to the cluster. */
export const isRefused = (fault: Fault<NodeId>): boolean => isSimulatedOnly(fault) || fault.type === "clients";

/** Returns whether the fault can leave a node down. Such a node is restarted when the fault ends. */
export const mayTakeDown = (fault: Fault<NodeId>): boolean =>
  takesDown(fault) || fault.type === "tornWrite" || (fault.type === "disk" && fault.how.type === "failsFsync");

/** Returns the fault's own duration or the default for its type. Returns null if the fault does not end by itself. */
export function lifetimeOf(fault: Fault<NodeId>): number | null {
  if ("forMs" in fault && fault.forMs !== null) return fault.forMs;
  return takesDown(fault) ? null : LIFETIME_DEFAULT_MS;
}

/** Splits a fault into one for each node, so that each can end independently. */
export function split(fault: Fault<NodeId>): readonly Fault<NodeId>[] {
  return "nodes" in fault ? fault.nodes.map((node) => ({ ...fault, nodes: [node] })) : [fault];
}

/** Returns the nodes that the fault names. */
export function nodesOf(fault: Fault<NodeId>): readonly NodeId[] {
  const named = (...nodes: readonly (NodeId | null)[]): NodeId[] => nodes.flatMap((node) => node ?? []);
  if ("nodes" in fault) return fault.nodes;
  if ("node" in fault) return [fault.node];
  if ("links" in fault) return fault.links.flatMap(({ from, to }) => named(from, to));
  if ("sides" in fault) return fault.sides.flat();
  return "filter" in fault ? named(fault.filter.from, fault.filter.to) : [];
}
