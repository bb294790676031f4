/**
 * Sorts the kinds of fault into groups, and answers the questions that both backends ask about a fault. A new member of
 * `ScenarioFault` does not compile until `GROUPS` lists it, and until each switch over its group or over all faults
 * handles it.
 */
import type { NodeId } from "../../lib/raft/core/types.ts";
import { LIFETIME_DEFAULT_MS } from "./active-fault.ts";
import type { Fault, ScenarioFault } from "./fault.ts";

type Group =
  /** Keeps a node down until it is restarted. */
  | "down"
  /** Acts on the messages between nodes, and counts its hits. The statement `heal` ends it. */
  | "network"
  /** Keeps the broker from forwarding messages while it lasts. */
  | "broker"
  /** Any other lasting condition of a node or a client. */
  | "condition"
  /** A single action, which does not last. */
  | "action"
  /** Needs the simulator's virtual time, or a second host for a process with the same id. */
  | "simulated"
  /** Belongs to a scenario, and not to its cluster. */
  | "scenario";

const GROUPS = {
  crash: "down",
  stop: "down",
  powerLoss: "down",
  wipe: "down",
  cut: "network",
  partition: "network",
  isolate: "network",
  link: "network",
  block: "network",
  hold: "network",
  brokerStop: "broker",
  brokerPause: "broker",
  pause: "condition",
  clog: "condition",
  disconnect: "condition",
  slowLoop: "condition",
  tornWrite: "condition",
  drift: "condition",
  jump: "condition",
  disk: "condition",
  ofClient: "condition",
  restart: "action",
  resume: "action",
  heal: "action",
  release: "action",
  corrupt: "action",
  broker: "action",
  deliver: "simulated",
  drop: "simulated",
  duplicate: "simulated",
  suspend: "simulated",
  copy: "simulated",
  rival: "simulated",
  clients: "scenario",
} as const satisfies Record<ScenarioFault<NodeId>["type"], Group>;

/** The values of `type` in a group. */
export type TypeIn<G extends Group> = {
  [Type in keyof typeof GROUPS]: (typeof GROUPS)[Type] extends G ? Type : never;
}[keyof typeof GROUPS];

/** The faults of a group. */
export type FaultIn<G extends Group> = ScenarioFault<NodeId> & { readonly type: TypeIn<G> };

/** A fault that does not last: an action, or the repair of a disk. */
export type OneTimeFault =
  | FaultIn<"action">
  | { readonly type: "disk"; readonly nodes: readonly NodeId[]; readonly how: { readonly type: "well" } };

export const takesDown = (fault: ScenarioFault<NodeId>): fault is FaultIn<"down"> => GROUPS[fault.type] === "down";
export const isOfNetwork = (fault: ScenarioFault<NodeId>): fault is FaultIn<"network"> =>
  GROUPS[fault.type] === "network";
/** Matches only the lasting broker faults, not a broker restart. */
export const isOfBroker = ({ type }: ScenarioFault<NodeId>): boolean => GROUPS[type] === "broker";
/** Returns whether the fault acts on the application's clients, or on the routes between sites. */
export const reachesClients = (fault: ScenarioFault<NodeId>): boolean =>
  fault.type === "ofClient" || (fault.type === "partition" && fault.holds === true);
export const isSimulatedOnly = ({ type }: ScenarioFault<NodeId>): boolean => GROUPS[type] === "simulated";
/** Returns whether a live cluster can have the fault. It has no power to cut, because its nodes share one host. */
export const isLiveFault = (fault: ScenarioFault<NodeId>): fault is Fault<NodeId> =>
  !isSimulatedOnly(fault) && fault.type !== "powerLoss" && GROUPS[fault.type] !== "scenario";

export const isDoneOnce = (fault: ScenarioFault<NodeId>): fault is OneTimeFault =>
  GROUPS[fault.type] === "action" || (fault.type === "disk" && fault.how.type === "well");

/** The keywords that begin a statement that only the simulator can play. */
export const SIMULATED_KEYWORDS: readonly string[] = Object.entries(GROUPS)
  .filter(([, group]) => group === "simulated")
  .map(([type]) => type);

/** Returns whether the fault can leave a node down. Such a node is restarted when the fault ends. */
export const mayTakeDown = (fault: ScenarioFault<NodeId>): boolean =>
  takesDown(fault) || fault.type === "tornWrite" || (fault.type === "disk" && fault.how.type === "failsFsync");

/** Returns whether the fault can make a start of the node fail. Such a start is repeated when the fault ends. */
export function preventsStart(fault: ScenarioFault<NodeId>, id: NodeId): boolean {
  if (isOfBroker(fault) || fault.type === "broker") return true;
  const refusesWrites = fault.type === "disk" && (fault.how.type === "full" || fault.how.type === "failsFsync");
  return isOfNode(fault, id) && (refusesWrites || fault.type === "disconnect" || fault.type === "clog");
}

/** Returns the fault's own duration or the default for its type. Returns null if the fault does not end by itself. */
export function lifetimeOf(fault: ScenarioFault<NodeId>): number | null {
  if ("forMs" in fault && fault.forMs !== null) return fault.forMs;
  return takesDown(fault) ? null : LIFETIME_DEFAULT_MS;
}

/** Splits a fault into one for each node, so that each can end independently. */
export function split<F extends ScenarioFault<NodeId>>(fault: F): readonly F[] {
  return "nodes" in fault ? fault.nodes.map((node) => ({ ...fault, nodes: [node] })) : [fault];
}

/** Returns whether the fault is one of the node's own, unlike a partition or a fault of a link. */
export const isOfNode = (fault: ScenarioFault<NodeId>, id: NodeId): boolean =>
  ("nodes" in fault || "node" in fault) && nodesOf(fault).includes(id);

/** Returns the nodes that the fault names. */
export function nodesOf(fault: ScenarioFault<NodeId>): readonly NodeId[] {
  const named = (...nodes: readonly (NodeId | null)[]): NodeId[] => nodes.flatMap((node) => node ?? []);
  if ("nodes" in fault) return fault.nodes;
  if ("node" in fault) return [fault.node];
  if ("links" in fault) return fault.links.flatMap(({ from, to }) => named(from, to));
  if ("sides" in fault) return fault.sides.flat();
  return "filter" in fault ? named(fault.filter.from, fault.filter.to) : [];
}
