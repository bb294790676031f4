/**
 * The embedded broker, which serves the core NATS client protocol on a loopback port.
 *
 * Invariants: a client that exceeds a limit is cut off without affecting other clients. The end of every connection
 * that has sent CONNECT is published once, as a disconnect event.
 *
 * Input passes through socket -> parser -> client -> router -> the receivers' sockets within one turn of the event
 * loop. Each socket with output writes once at the end of the turn. There is no authentication, so any process that can
 * reach the loopback interface can connect.
 *
 * With sites, the broker plays one server for each, on a port of its own (`routes.ts`). A client of the main port
 * stands in no site.
 *
 * These differences from nats-server are intended:
 * - A line that cannot be parsed gets an -ERR before the connection closes, and that error arrives even if the
 *   client is still sending.
 * - A 503 has no `Nats-Subject` header, and INFO is never sent a second time.
 * - A pedantic client's invalid subject gets one error, wherever a packet ends.
 * - A client that does not read is cut off by bytes alone, and never by time.
 * - Disconnect events appear on `graft.disconnect` and `$SYS.ACCOUNT.$G.DISCONNECT` without any configuration.
 */
import { createServer, type Server, type Socket } from "node:net";
import { invalidOption } from "../../lib/errors.ts";
import type { BrokenLink } from "../faults/routes.ts";
import { siteNamesOf } from "../faults/sites.ts";
import { type BrokerClientDeps, Client } from "./client.ts";
import { ClientSocket } from "./client-socket.ts";
import { DISCONNECT_SUBJECTS, disconnectEvent } from "./disconnect-events.ts";
import { EndOfTurn } from "./end-of-turn.ts";
import { type CloseReason, ERROR_TEXTS } from "./error-texts.ts";
import { infoLine, newServerId, type ServerInfo } from "./info.ts";
import { type BrokerOptions, type ResolvedOptions, resolveOptions } from "./options.ts";
import type { BrokerLinkFaults, BrokerSites, SitePorts } from "./protocol.ts";
import { Router } from "./router.ts";
import { type BrokerStats, newCounters } from "./stats.ts";

const HOST = "127.0.0.1";

interface Listener {
  readonly server: Server;
  readonly port: number;
  readonly site: string | null;
}

export interface Broker {
  /** The address, as `nats://127.0.0.1:port`. */
  readonly url: string;
  readonly port: number;
  readonly sitePorts: SitePorts;
  readonly serverId: string;
  stats(): BrokerStats;
  /** Replaces the faults of the links. They hit the present and future connections of the names in them. */
  setFaults(faults: BrokerLinkFaults): void;
  /** Receives the name of each new connection, before the client learns that it is connected. */
  onName: (name: string) => void;
  /** Receives each link that breaks because too much is waiting on it. */
  onBroken: (link: BrokenLink) => void;
  /** Ends every connection and frees the port. It publishes no disconnect events, because no subscriber remains. */
  close(): Promise<void>;
}

/**
 * Starts the broker, and resolves once clients can connect.
 * @throws GraftError INVALID_OPTION if an option is out of range or the port is in use.
 */
export async function startBroker(options: BrokerOptions = {}, sites: BrokerSites | null = null): Promise<Broker> {
  const resolved = resolveOptions(options);
  const main = await listen(resolved.port, null);
  const ofSites: Listener[] = [];
  try {
    for (const site of siteNamesOf(sites?.layout ?? null))
      ofSites.push(await listen(sites?.ports.get(site) ?? 0, site));
  } catch (error) {
    for (const { server } of [main, ...ofSites]) server.close();
    throw error;
  }
  const broker = new RunningBroker(main, ofSites, resolved);
  if (sites !== null) broker.router.routes.setSites(sites.layout);
  return broker;
}

function listen(port: number, site: string | null): Promise<Listener> {
  const server = createServer({ noDelay: true });
  return new Promise((resolve, reject) => {
    server.once("error", (cause: Error) => {
      const error = invalidOption("port", port, "a free port");
      error.cause = cause;
      reject(error);
    });
    server.listen(port, HOST, () => {
      server.removeAllListeners("error");
      const address = server.address();
      resolve({ server, site, port: typeof address === "object" && address !== null ? address.port : port });
    });
  });
}

class RunningBroker implements Broker, BrokerClientDeps {
  readonly url: string;
  readonly port: number;
  readonly sitePorts = new Map<string, number>();
  readonly options: ResolvedOptions;
  readonly router: Router;
  readonly counters = newCounters();
  readonly #listeners: readonly Listener[];
  readonly #info: ServerInfo;
  readonly #turn = new EndOfTurn();
  readonly #clients = new Set<Client>();
  onName: (name: string) => void = () => {};
  onBroken: (link: BrokenLink) => void = () => {};
  #delays: BrokerLinkFaults["delays"] = new Map();
  #nextClientId = 1;
  #eventSequence = 0;
  #pendingBytes = 0;
  #closing: Promise<void> | null = null;

  constructor(main: Listener, ofSites: readonly Listener[], options: ResolvedOptions) {
    const id = newServerId();
    const { port } = main;
    this.#listeners = [main, ...ofSites];
    this.port = port;
    this.url = `nats://${HOST}:${port}`;
    this.options = options;
    this.router = new Router(options.matchCacheEntriesMax, options.chooseMember);
    this.#info = { id, name: options.serverName ?? id, host: HOST, port, payloadBytesMax: options.payloadBytesMax };
    this.router.routes.onBroken = (link) => this.#linkBroken(link);
    for (const listener of this.#listeners) this.#serve(listener);
  }

  #linkBroken(link: BrokenLink): void {
    this.onBroken(link);
    if (!("client" in link)) return;
    for (const client of [...this.#clients]) if (client.place.host === link.client) client.dropAsSlow();
  }

  #serve(listener: Listener): void {
    const { server, site, port } = listener;
    if (site !== null) this.sitePorts.set(site, port);
    server.on("connection", (socket) => this.#accept(socket, listener));
    // A failed accept, for example for lack of file descriptors, loses that connection but must not stop the broker.
    server.on("error", () => {});
  }

  get serverId(): string {
    return this.#info.id;
  }

  stats(): BrokerStats {
    let heldBytes = 0;
    for (const client of this.#clients) heldBytes += client.heldBytes;
    return {
      ...this.counters,
      connections: this.#clients.size,
      subscriptions: this.router.subscriptions,
      pendingBytes: this.#pendingBytes,
      heldBytes,
      matchCacheEntries: this.router.cacheEntries,
    };
  }

  close(): Promise<void> {
    this.#closing ??= new Promise((resolve) => {
      let open = this.#listeners.length;
      for (const { server } of this.#listeners) server.close(() => --open === 0 && resolve());
      for (const client of [...this.#clients]) client.end("Server Shutdown", null);
    });
    return this.#closing;
  }

  setFaults({ delays, partitions }: BrokerLinkFaults): void {
    this.router.routes.setPartitions(partitions);
    this.#delays = delays;
    for (const client of [...this.#clients]) client.setDelay(delays.get(client.connect.name) ?? 0);
  }

  clientConnected(client: Client): void {
    const { name } = client.connect;
    this.onName(name);
    client.setDelay(this.#delays.get(name) ?? 0);
  }

  clientEnded(client: Client, reason: CloseReason): void {
    this.#clients.delete(client);
    if (this.#closing === null && client.introduced) this.#announceEnd(client, reason);
  }

  #accept(socket: Socket, { port, site }: Listener): void {
    const id = this.#nextClientId++;
    const host = socket.remoteAddress ?? HOST;
    const link: ClientSocket = new ClientSocket(socket, this.#turn, {
      onBytes: (packet) => client.take(packet),
      onLost: (reason) => client.drop(reason),
      onPending: (changeBytes) => this.#pendingChanged(client, changeBytes),
    });
    const client: Client = new Client(id, host, link, this, site);
    this.counters.accepted++;
    this.#clients.add(client);
    link.addText(infoLine({ ...this.#info, port }, id, host));
    if (this.#clients.size > this.options.connectionsMax) {
      client.end("Maximum Connections Exceeded", ERROR_TEXTS.tooManyConnections);
    }
  }

  /**
   * Enforces the limits on all output, including protocol replies. A client that sends requests and never reads is a
   * slow consumer too.
   */
  #pendingChanged(client: Client, changeBytes: number): void {
    this.#pendingBytes += changeBytes;
    if (changeBytes <= 0) return;
    if (client.pendingBytes > this.options.pendingBytesMax) client.dropAsSlow();
    if (this.#pendingBytes > this.options.pendingBytesTotalMax) this.#dropSlowest();
  }

  #dropSlowest(): void {
    let slowest: Client | null = null;
    for (const client of this.#clients) {
      if (slowest === null || client.pendingBytes > slowest.pendingBytes) slowest = client;
    }
    slowest?.dropAsSlow();
  }

  #announceEnd(client: Client, reason: CloseReason): void {
    const event = disconnectEvent(this.#info, ++this.#eventSequence, client, reason);
    const bytes = Buffer.from(event);
    for (const subject of DISCONNECT_SUBJECTS) {
      this.router.publish(
        { subject, reply: "", headerBytes: 0, hasHeaders: false, bytes, start: 0, end: bytes.length },
        null,
        client.place,
      );
    }
  }
}
