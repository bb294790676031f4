/** Remembers the names that `let` has given, and resolves the names in a line against a view of the cluster. */
import type { ScenarioFault } from "../faults/fault.ts";
import { onTwoSides } from "../faults/sites.ts";
import { type ClusterView, type ScenarioRequest, UnsupportedAction } from "./backend.ts";
import { highestTerm, leaderOf, UnresolvedName } from "./conditions.ts";
import type { NodeName, TermName } from "./language/syntax.ts";
import type { NodeSites } from "./node-sites.ts";
import { type NodeRoster, oneIn, resolvedFault, severalIn } from "./resolve.ts";
import type { OnUnchecked } from "./warnings.ts";

export class ScenarioNames {
  readonly #nodes = new Map<string, string>();
  readonly #terms = new Map<string, number>();
  readonly #sites: NodeSites;
  readonly #onUnchecked: OnUnchecked;

  constructor(sites: NodeSites, onUnchecked: OnUnchecked) {
    this.#sites = sites;
    this.#onUnchecked = onUnchecked;
  }

  /** Performs `let`. */
  give(name: string, value: NodeName | "term", view: ClusterView): void {
    if (value !== "term") return void this.#nodes.set(name, this.node(value, view));
    const term = highestTerm(view);
    if (term === null) this.#onUnchecked({ type: "noTerm" });
    this.#terms.set(name, term ?? Math.max(0, ...view.nodes.map((node) => node.term)));
  }

  /** @throws UnresolvedName */
  node(name: NodeName, view: ClusterView): string {
    const given = this.#nodes.get(name);
    if (given !== undefined) return given;
    const id = oneIn(rosterOf(view), name);
    if (id === null) throw new UnresolvedName(name);
    return id;
  }

  /** Replaces the node names in the operation with ids, and gives a new node its site. */
  inRequest(operation: ScenarioRequest, view: ClusterView): ScenarioRequest {
    const idOf = (name: NodeName | null): string | null => (name === null ? null : this.node(name, view));
    if (operation.type === "write") return { ...operation, on: idOf(operation.on) };
    if (operation.type === "read") return { ...operation, from: idOf(operation.from) };
    if (operation.type === "delete" || operation.type === "cas") return operation;
    if (operation.type === "transfer") return { ...operation, node: idOf(operation.node) };
    const node = this.node(operation.node, view);
    if (operation.type === "replace") this.#sites.checkPlaced(node, view);
    const site = operation.type === "add" ? this.#sites.place(node, view) : undefined;
    return { ...operation, node, ...(site !== undefined && { site }) };
  }

  /** Replaces the node names in the fault with ids. @throws UnsupportedAction if it cannot be injected as written */
  inFault(named: ScenarioFault<NodeName>, view: ClusterView, clients: readonly string[]): ScenarioFault<string> {
    // A node that has not been added yet can be partitioned off, but no other fault applies to it.
    const roster = rosterOf(named.type === "partition" ? view : withoutReserve(view));
    const idsOf = (name: NodeName): readonly string[] => {
      const ids = severalIn(roster, name) ?? [this.node(name, view)];
      if (name === "followers" && ids.length === 0) this.#onUnchecked({ type: "noFollowers" });
      return ids;
    };
    const fault = resolvedFault(named, (name) => this.node(name, view), idsOf, this.#sites.placesIn(view, clients));
    if (fault.type === "restart") for (const id of fault.nodes) this.#sites.checkPlaced(id, view);
    if (fault.type !== "partition" || !fault.holds) return fault;
    if (fault.sides.filter((side) => side.length > 0).length < 2)
      throw new UnsupportedAction("nothing is left on the other side of the partition");
    const twice = onTwoSides(fault.sides);
    if (twice !== undefined) throw new UnsupportedAction(`${twice} is on two sides of the partition`);
    return fault;
  }

  term(name: TermName): number {
    return typeof name === "number" ? name : (this.#terms.get(name.name) ?? Number.NaN) + name.plus;
  }
}

/** Leaves out the nodes of rival clusters. */
function rosterOf(view: ClusterView): NodeRoster {
  const own = view.nodes.filter(({ isRival }) => isRival !== true);
  const running = new Set(own.filter(({ isRunning }) => isRunning).map(({ id }) => id));
  return { leader: leaderOf(view)?.id ?? null, ids: own.map(({ id }) => id), isRunning: (id) => running.has(id) };
}

const withoutReserve = (view: ClusterView): ClusterView => ({
  ...view,
  nodes: view.nodes.filter(({ isReserve }) => isReserve !== true),
});
