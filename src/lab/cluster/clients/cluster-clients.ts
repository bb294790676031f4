/**
 * The named clients of a cluster, as the targets of faults. A fault hits all clients of one name, but a pause hits
 * only those that are open when it begins.
 *
 * The embedded broker slows a link itself, so that it works for any process. With another server, the delay is
 * part of the client's link.
 */

import { hasCode, StoreAccess } from "../../../lib/client/calls/store-access.ts";
import { type ConnectOptions, connectWith } from "../../../lib/client/connect.ts";
import { Graft, type GraftOverDeps, graftDepsOver } from "../../../lib/client/graft.ts";
import type { RejectionHook } from "../../../lib/client/machine.ts";
import { commandsOver } from "../../../lib/client/session/connect.ts";
import { invalidOption } from "../../../lib/errors.ts";
import { connectNats } from "../../../lib/nats/connection.ts";
import { abortable } from "../../../lib/platform/signals.ts";
import type { ActiveFault } from "../../faults/active-fault.ts";
import { GatedLink } from "../../faults/gated-link.ts";
import type { HitCounter } from "../../faults/hits.ts";
import type { Partition, Side } from "../../faults/routes.ts";
import { isNodeId, siteNamesOf } from "../../faults/sites.ts";
import { SlowLink } from "../../faults/slow-link.ts";
import { allOrFirstError } from "../all.ts";
import { withPrintableNames } from "../faults/check-partition.ts";
import type { FaultyClients } from "../faults/faulty-cluster.ts";
import type { CheckedOptions } from "../options.ts";
import { BrokerLinks } from "./broker-links.ts";
import { FailingWrites } from "./failing-writes.ts";
import { FaultySession } from "./faulty-session.ts";

/** The name of the short connections on which leases are revoked. */
const REVOKER = "graft-lab-revoker";
const NAMES_SHOWN_MAX = 50;
/** The options that `Cluster.connect` has beyond those of `connect`. */
export const LAB_OPTIONS = { site: true } as const;

type NamedOptions = ConnectOptions & { readonly name: string; readonly servers: readonly string[] };

interface OpenClient {
  readonly name: string;
  readonly session: FaultySession;
  readonly slowLink: SlowLink;
  /** The pauses that have hit this client and have not ended. */
  pauses: readonly ActiveFault[];
}

export class ClusterClients implements FaultyClients {
  readonly brokerLinks = new BrokerLinks();
  readonly failingWrites = new FailingWrites();
  readonly isEmbedded: boolean;
  readonly #clusterName: string;
  readonly #sites: readonly string[];
  readonly #nodeConnection: RegExp;
  readonly #open = new Set<OpenClient>();
  /** Aborted when the cluster starts to close. */
  readonly #ending: AbortSignal;
  #delays = new Map<string, number>();

  constructor(
    { name, nats, broker, layout }: Pick<CheckedOptions, "name" | "nats" | "broker" | "layout">,
    ending: AbortSignal,
  ) {
    this.#ending = ending;
    this.#clusterName = name;
    this.#sites = siteNamesOf(layout);
    this.isEmbedded = nats.length === 0 && broker === "embedded";
    this.#nodeConnection = new RegExp(`^graft-${name}-n\\d+(-client)?$`);
  }

  /** `nearServers` stand in no site, so that a lease can be revoked while its client is cut off. */
  connect(
    options: NamedOptions,
    nearServers: readonly string[],
    onRejection: RejectionHook,
    cancel: AbortSignal,
  ): Promise<Graft> {
    const { name } = options;
    const assemble = (given: GraftOverDeps): Graft => {
      const slowLink = new SlowLink();
      slowLink.setDelay(this.#delays.get(name) ?? 0);
      const send = (arrive: () => void): void => slowLink.send(arrive);
      const link = this.isEmbedded ? given.link : new GatedLink(given.link, { input: send, output: send });
      const deps = graftDepsOver({ ...given, link });
      const session = new FaultySession({
        inner: deps.client,
        revoke: (id) => revokeLease({ ...options, servers: nearServers }, given, id, this.#ending),
        takeWriteFault: (decode) => this.failingWrites.take(name, decode),
      });
      const client: OpenClient = { name, session, slowLink, pauses: [] };
      this.#open.add(client);
      return new Graft({
        ...deps,
        client: session,
        onRejection,
        watchConnection: (watcher) => {
          session.watchers.push(watcher);
          deps.watchConnection?.(watcher);
        },
        closeConnection: () => {
          this.#open.delete(client);
          return deps.closeConnection();
        },
      });
    };
    return connectWith(options, assemble, cancel, LAB_OPTIONS);
  }

  /** The names of the open clients of `Cluster.connect`, and of all that have connected to the embedded broker. */
  get names(): readonly string[] {
    const isClient = (one: string): boolean => one !== "" && one !== REVOKER && !this.#nodeConnection.test(one);
    return [...new Set([...this.#openNames, ...this.brokerLinks.names.filter(isClient)])];
  }

  get #openNames(): readonly string[] {
    return [...new Set([...this.#open].map((client) => client.name))];
  }

  /**
   * Only a client of `Cluster.connect` has a session that the lab can reach.
   * @throws GraftError INVALID_OPTION, with the names that exist
   */
  check(name: string, part: "link" | "session"): void {
    const known = part === "link" ? this.names : this.#openNames;
    if (known.includes(name)) return;
    const kind = part === "link" ? "a client that has connected" : "an open client of cluster.connect({ name })";
    const names = known.slice(0, NAMES_SHOWN_MAX).join(", ");
    throw withPrintableNames(invalidOption("client", name, `the name of ${kind} (${names || "there is none"})`));
  }

  async expire(name: string): Promise<void> {
    await allOrFirstError(this.#named(name).map(({ session }) => session.expire()));
  }

  async pause(name: string, fault: ActiveFault): Promise<void> {
    const clients = this.#named(name);
    for (const client of clients) client.pauses = [...client.pauses, fault];
    await allOrFirstError(clients.map(({ session }) => session.pause()));
  }

  /** The delays of one name add up. A client resumes when the last pause that has hit it has ended. */
  async setFaults(
    faults: readonly ActiveFault[],
    counterOf: (active: ActiveFault) => HitCounter | undefined,
  ): Promise<void> {
    const delays = new Map<string, number>();
    for (const { fault } of faults) {
      if (fault.type !== "ofClient" || fault.how.type === "pause") continue;
      const { client, how } = fault;
      delays.set(client, (delays.get(client) ?? 0) + (how.type === "delay" ? how.ms : Infinity));
    }
    this.#delays = delays;
    for (const client of this.#open) {
      client.slowLink.setDelay(delays.get(client.name) ?? 0);
      client.pauses = client.pauses.filter((pause) => faults.includes(pause));
      if (client.pauses.length === 0) client.session.resume();
    }
    const partitions = faults.flatMap((active): Partition[] => {
      const { fault } = active;
      const counter = counterOf(active);
      if (fault.type !== "partition" || fault.holds !== true || counter === undefined) return [];
      return [{ sides: fault.sides.map((side) => this.#sideOf(side)), counter }];
    });
    await this.brokerLinks.setFaults({ delays, partitions });
  }

  /** The broker knows a client by its name, and a node by the names of its two connections. */
  #sideOf(names: readonly string[]): Side {
    const connectionsOf = (name: string): string[] => {
      const ofNode = `graft-${this.#clusterName}-${name}`;
      return this.#nodeConnection.test(ofNode) ? [name, ofNode, `${ofNode}-client`] : [name];
    };
    return {
      names,
      hasOnlyClients: !names.some((name) => isNodeId(name) || this.#sites.includes(name)),
      sites: names.filter((name) => this.#sites.includes(name)),
      hosts: names.filter((name) => !this.#sites.includes(name)).flatMap(connectionsOf),
    };
  }

  #named(name: string): readonly OpenClient[] {
    return [...this.#open].filter((client) => client.name === name);
  }
}

/** Uses a connection of its own, with the client's credentials and namespace. */
async function revokeLease(
  options: NamedOptions,
  { callTimeoutMs: _, ...deps }: GraftOverDeps,
  id: string,
  ending: AbortSignal,
): Promise<void> {
  const { client, close } = commandsOver({ ...deps, link: await connectNats({ ...options, name: REVOKER }, ending) });
  try {
    await abortable(new StoreAccess(client, deps.clock).execute({ revokeLease: { id } }), ending);
  } catch (error) {
    if (!hasCode(error, "LEASE_EXPIRED")) throw error;
  } finally {
    await close();
  }
}
