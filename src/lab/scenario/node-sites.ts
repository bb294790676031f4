/** Where the nodes of a scenario stand. A further node gets its site when it is added. */
import { nodeSitesOf, type Places, siteNamesOf, siteOfNewNode } from "../faults/sites.ts";
import { type Backend, type ClusterView, UnsupportedAction } from "./backend.ts";
import { leaderOf } from "./conditions.ts";
import type { Scenario } from "./language/syntax.ts";

export class NodeSites {
  readonly #sites: readonly string[];
  readonly #siteOf: Map<string, string>;
  readonly #ids: readonly string[];
  readonly #backend: Pick<Backend, "partitions">;

  constructor({ cluster: { layout }, nodes }: Scenario, backend: Pick<Backend, "partitions">) {
    this.#backend = backend;
    this.#sites = siteNamesOf(layout ?? null);
    this.#siteOf = nodeSitesOf(layout ?? null);
    this.#ids = Array.from({ length: nodes }, (_, at) => `n${at + 1}`);
  }

  /** Places a node that has never run as `siteOfNewNode` says. Returns undefined if it places none. */
  place(id: string, view: ClusterView): string | undefined {
    if (!isReserve(id, view)) return undefined;
    const members = view.nodes.filter(({ membership }) => membership !== "none");
    const site = siteOfNewNode({
      sites: this.#sites,
      nodeSites: new Map(members.map((member) => [member.id, this.#siteOf.get(member.id) ?? null])),
      leader: leaderOf(view)?.id ?? null,
      partitions: this.#backend.partitions,
    });
    if (site !== undefined) this.#siteOf.set(id, site);
    return site;
  }

  /** @throws UnsupportedAction for a node that would start without a site */
  checkPlaced(id: string, view: ClusterView): void {
    if (!this.#hasPlace(id, view)) throw new UnsupportedAction(`${id} has no site yet, so add it first`);
  }

  /** Leaves out the nodes that are still to get a site, so that a partition treats them like that site. */
  placesIn(view: ClusterView, clients: readonly string[]): Places {
    const ids = this.#ids.filter((id) => this.#hasPlace(id, view));
    return { sites: this.#sites, nodeSites: new Map(ids.map((id) => [id, this.#siteOf.get(id) ?? null])), clients };
  }

  #hasPlace(id: string, view: ClusterView): boolean {
    return this.#sites.length === 0 || this.#siteOf.has(id) || !isReserve(id, view);
  }
}

const isReserve = (id: string, { nodes }: ClusterView): boolean =>
  nodes.some((node) => node.id === id && node.isReserve === true);
