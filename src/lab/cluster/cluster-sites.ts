/** The sites of a running cluster: which nodes stand in each, and the methods that reach or isolate one. */
import { invalidOption } from "../../lib/errors.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { InjectOptions } from "../faults/active-fault.ts";
import { emptiestSite, nodeSitesOf, type SiteLayout, siteNamesOf } from "../faults/sites.ts";
import type { ClusterAccess } from "./access.ts";
import { asOptions, type Duration, type FaultOptions, injectOptions } from "./faults/fault-api.ts";

export class ClusterSites {
  readonly names: readonly string[];
  /** Also has the nodes that were removed. */
  readonly #nodeSites: Map<NodeId, string>;

  constructor(layout: SiteLayout | null) {
    this.names = siteNamesOf(layout);
    this.#nodeSites = nodeSitesOf(layout);
  }

  /** Returns null if the cluster has no sites. */
  of(id: NodeId): string | null {
    return this.#nodeSites.get(id) ?? null;
  }

  /** @throws GraftError INVALID_OPTION, with the names that exist */
  check(name: string): void {
    if (this.names.includes(name)) return;
    const allowed = this.names.join(", ") || "none, because the cluster was started without sites";
    throw invalidOption("site", name, allowed);
  }

  /** Places a new node. Without `site`, it joins the site that has the fewest of the `present` nodes. */
  place(id: NodeId, site: string | undefined, present: readonly NodeId[]): void {
    const taken = present.map((node) => this.of(node));
    const chosen = site ?? emptiestSite(this.names, taken);
    if (chosen !== undefined) this.#nodeSites.set(id, chosen);
  }
}

/** @internal */
export interface ClusterSiteDeps {
  readonly nodeIds: () => readonly NodeId[];
  readonly access: () => Promise<ClusterAccess>;
  readonly isolate: (options: InjectOptions) => Promise<void>;
}

/**
 * A zone or region of a `Cluster`, with a NATS server, nodes and clients.
 * @example
 * const web = await cluster.connect({ name: "web", site: "eu" });
 * await cluster.site("eu").isolate("5s");
 */
export class ClusterSite {
  readonly name: string;
  readonly #deps: ClusterSiteDeps;

  /** Use `Cluster.site`. @internal */
  constructor(name: string, deps: ClusterSiteDeps) {
    this.name = name;
    this.#deps = deps;
  }

  /** The nodes that stand in this site. */
  get nodeIds(): readonly NodeId[] {
    return this.#deps.nodeIds();
  }

  /**
   * Like `Cluster.access`, but with the site's own port. Whatever connects there stands in this site.
   * @example const { nats } = await cluster.site("eu").access();
   */
  access(): Promise<ClusterAccess> {
    return this.#deps.access();
  }

  /**
   * Separates the site, with its nodes and clients, from all other sites. Nobody is told. What is sent meanwhile
   * arrives when the fault ends. Default: 60 s.
   * @example await cluster.site("eu").isolate("5s");
   */
  async isolate(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    await this.#deps.isolate(injectOptions(asOptions(forMs), options));
  }
}
