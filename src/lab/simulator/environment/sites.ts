/** Where the hosts of a simulation stand, and the partitions that hold their messages. `routes.ts` has the rules. */
import { newHitCounter } from "../../faults/hits.ts";
import { type BrokenLink, type HostPlace, type Partition, Routes } from "../../faults/routes.ts";
import { nodeSitesOf, type SiteLayout, siteNamesOf } from "../../faults/sites.ts";
import type { FaultTimers } from "../../faults/timers.ts";

export class SimulatedSites {
  readonly routes: Routes;
  names: readonly string[] = [];
  readonly #siteOf = new Map<string, string | null>();
  readonly #partitions = new Set<Partition>();
  #lastId = 0;
  /** Receives each link that breaks because too much is waiting on it. */
  onBroken: (link: BrokenLink) => void = () => undefined;

  /** `disconnect` ends the connections of a client whose link has broken. */
  constructor(timers: FaultTimers, disconnect: (client: string) => void) {
    this.routes = new Routes(timers);
    this.routes.onBroken = (link) => {
      this.onBroken(link);
      if ("client" in link) disconnect(link.client);
    };
  }

  /** The sides of each partition that is in force. */
  get partitions(): readonly (readonly (readonly string[])[])[] {
    return [...this.#partitions].map(({ sides }) => sides.map(({ names }) => names));
  }

  /** Creates the sites and places their nodes. Call this before any partition. */
  set(layout: SiteLayout): void {
    this.names = siteNamesOf(layout);
    this.routes.setSites(layout);
    for (const [id, site] of nodeSitesOf(layout)) this.place(id, site);
  }

  /** Call this before the host connects. */
  place(host: string, site: string | null): void {
    this.#siteOf.set(host, site);
  }

  /** Returns null if the host stands in no site. */
  of(host: string): string | null {
    return this.#siteOf.get(host) ?? null;
  }

  placeOf(host: string): HostPlace {
    return { host, site: this.of(host) };
  }

  /**
   * Holds what is sent between the sides, which name sites and hosts. `clients` are those of the hosts that are no
   * nodes. Returns the function that ends the partition.
   */
  partition(sides: readonly (readonly string[])[], clients: readonly string[] = []): () => void {
    const partition: Partition = {
      counter: newHitCounter(++this.#lastId),
      sides: sides.map((names) => ({
        names,
        sites: names.filter((name) => this.names.includes(name)),
        hosts: names.filter((name) => !this.names.includes(name)),
        hasOnlyClients: names.every((name) => clients.includes(name)),
      })),
    };
    this.routes.setPartitions([...this.#partitions.add(partition)]);
    return () => {
      this.#partitions.delete(partition);
      this.routes.setPartitions([...this.#partitions]);
    };
  }

  heal(): void {
    this.#partitions.clear();
    this.routes.setPartitions([]);
  }
}
