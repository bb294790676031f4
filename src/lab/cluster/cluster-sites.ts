/** The sites of a running cluster: which nodes stand in each, and the methods that reach or isolate one. */
import { invalidOption } from "../../lib/errors.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import type { ActiveFault, InjectOptions } from "../faults/active-fault.ts";
import {
  nodeSitesOf,
  type Places,
  type SiteLayout,
  sidesOfHolding,
  siteNamesOf,
  siteOfNewNode,
} from "../faults/sites.ts";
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

  /** Places a new node. Without `site`, `siteOfNewNode` chooses one. */
  place(id: NodeId, site: string | undefined, { places, leader, faults }: Present): void {
    const chosen = site ?? siteOfNewNode({ ...places, leader, partitions: sidesOfHolding(faults) });
    if (chosen !== undefined) this.#nodeSites.set(id, chosen);
  }
}

/** The state of a cluster that decides where a new node goes. */
interface Present {
  readonly places: Places;
  readonly leader: NodeId | null;
  readonly faults: readonly ActiveFault[];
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
   * arrives when the fault ends, unless it exceeds 64 MiB. Default: 60 s.
   * @example await cluster.site("eu").isolate("5s");
   */
  async isolate(forMs?: Duration | FaultOptions, options?: FaultOptions): Promise<void> {
    await this.#deps.isolate(injectOptions(asOptions(forMs), options));
  }
}
