/**
 * A simulated NATS server with the features that a cluster uses: subscriptions, queue groups, "no responders" and
 * reconnects.
 *
 * It behaves like the real server. Each connection's operations are processed in order, so a subscription takes effect
 * when it arrives. A message goes to each current subscriber and to one member of each queue group, but never back to
 * its sender. It arrives at most once, unless a link rule duplicates it. A request without subscribers gets a "no
 * responders" reply. Messages in transit are lost when their connection ends.
 *
 * The broker knows the source and destination host of each frame, so that links can be cut individually, as between the
 * servers of a NATS cluster. With sites, it plays one server for each (`routes.ts`).
 */
import type { LinkFrame } from "../../../lib/nats/link.ts";
import { DistantInbox } from "../../faults/distance.ts";
import type { Distance } from "../../faults/node-faults.ts";
import type { Lifetime } from "../../faults/routes.ts";
import type { Rng } from "../../rng.ts";
import type { EventLoop } from "./event-loop.ts";
import type { Host } from "./host.ts";
import { type HostLink, wireBytesOf } from "./host-link.ts";
import { type LinkServer, NOTICED_MS, SimulatedLink, type SimulatedSubscription } from "./link.ts";
import type { LinkConditions } from "./link-conditions.ts";
import { SimulatedSites } from "./sites.ts";
import { Subscriptions } from "./subscriptions.ts";

export interface SimulatedBrokerOptions {
  readonly loop: EventLoop;
  readonly rng: Rng;
  readonly conditions: LinkConditions;
  /** Called for each frame that is delivered. */
  readonly onDelivery: (from: string, to: string, bytes: Uint8Array) => void;
  /**
   * Called for each frame in transit. If it returns true, the broker does not deliver the frame. Default: nothing is
   * intercepted.
   */
  readonly intercept?: (transit: InTransit) => boolean;
  /** The bandwidth limit of each host that has one, by the name of the host. */
  readonly hostLinks?: ReadonlyMap<string, HostLink>;
}

/** A frame in transit between two named connections. */
export interface InTransit {
  readonly from: string;
  readonly to: string;
  readonly frame: LinkFrame;
}

const EMPTY = new Uint8Array();

/** Whether and how late the server publishes disconnect events. Not every server publishes them. */
export interface EndedEvents {
  readonly areSent: boolean;
  readonly lateMs: number;
}

/** A subscription on one connection. After a reconnect, the client sends the same `given` again. */
interface Subscribed extends SimulatedSubscription {
  readonly given: SimulatedSubscription;
  readonly lifetime: Lifetime;
}

const SERVER_ID = "SIM";
const DISCONNECTS = "graft.disconnect";

export class SimulatedBroker implements LinkServer {
  /** The option `clusterId` of the clients that connect from now on. */
  configuredClusterId: string | undefined;
  readonly options: SimulatedBrokerOptions;
  readonly sites: SimulatedSites;
  readonly #subscriptions = new Subscriptions<Subscribed>();
  /** The subscriptions that have ended, while another site may not know that yet. */
  readonly #ended = new Subscriptions<Subscribed>();
  readonly #links = new Set<SimulatedLink>();
  disconnectEvents: EndedEvents;
  #inboxes = 0;
  #connections = 0;
  #isUp = true;
  #downUntilMs = 0;
  /** For each host, when its clog ends. Connections that open before then are clogged too. */
  readonly #cloggedUntilMs = new Map<string, number>();
  /** For each host, when its disconnect ends. The host cannot connect before then. */
  readonly #refusedUntilMs = new Map<string, number>();
  /** For each node that has a distance, what is on its way to that node. */
  readonly #distant = new Map<string, DistantInbox>();

  constructor(options: SimulatedBrokerOptions) {
    this.options = options;
    this.sites = new SimulatedSites(options.loop.timers, (client) => {
      for (const link of this.linksOf(client)) link.dropAsSlow();
    });
    const { rng } = options;
    this.disconnectEvents = { areSent: !rng.chance(0.2), lateMs: rng.chance(0.2) ? 2_000 : 2 };
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  /** Returns whether the host `name` can connect now. */
  accepts(name: string): boolean {
    return this.#isUp && this.options.loop.nowMs >= (this.#refusedUntilMs.get(name) ?? 0);
  }

  cloggedUntilMs(name: string): number {
    return this.#cloggedUntilMs.get(name) ?? 0;
  }

  /** Moves the hosts of the nodes away from the broker, as `distance.ts` describes. */
  setDistance(nodes: readonly string[], distance: Distance): void {
    const { loop, rng } = this.options;
    const jitter = rng.fork("distance");
    for (const name of nodes) this.#distant.set(name, new DistantInbox(distance, () => jitter.unit(), loop.timers));
  }

  isDistant(name: string): boolean {
    return this.#distant.has(name) || this.sites.of(name) !== null;
  }

  /** Holds back all traffic of the host `name` for `forMs`, or until an earlier clog ends if that is later. */
  clogHost(name: string, forMs: number): void {
    const { nowMs } = this.options.loop;
    const untilMs = Math.max(nowMs + forMs, this.cloggedUntilMs(name));
    this.#cloggedUntilMs.set(name, untilMs);
    for (const link of this.linksOf(name)) link.clog(untilMs - nowMs);
  }

  /**
   * Closes the connections of the host `name`, and refuses new ones for `forMs`, or until an earlier disconnect ends if
   * that is later.
   */
  disconnectHost(name: string, forMs: number): void {
    const untilMs = this.options.loop.nowMs + forMs;
    this.#refusedUntilMs.set(name, Math.max(untilMs, this.#refusedUntilMs.get(name) ?? 0));
    for (const link of this.linksOf(name)) link.lose(NOTICED_MS, forMs);
  }

  /** Returns an established connection for the process on `host`. */
  connect(
    name: string,
    host: Host,
    hostLink: HostLink | null = this.options.hostLinks?.get(name) ?? null,
  ): SimulatedLink {
    const link = new SimulatedLink(this, name, host, hostLink);
    this.#links.add(link);
    return link;
  }

  /** Returns the id for a new connection. */
  newConnection(): string {
    this.#connections += 1;
    return `${SERVER_ID}/${this.#connections}`;
  }

  /**
   * Publishes a disconnect event for `connection` after a delay, whether or not the connection has really ended. Does
   * nothing if this server sends no such events.
   */
  emitDisconnect(connection: string): void {
    const { loop, rng } = this.options;
    if (!this.disconnectEvents.areSent) return;
    const event = { server: { id: SERVER_ID }, client: { id: Number(connection.slice(SERVER_ID.length + 1)) } };
    const bytes = new TextEncoder().encode(JSON.stringify(event));
    const frame = { subject: DISCONNECTS, bytes, reply: "", isNoResponders: false };
    const from = [...this.#links].find((link) => link.connection === connection)?.name ?? "";
    loop.after(rng.scaled(0.1, this.disconnectEvents.lateMs), () => {
      for (const receiver of this.#knownAt(from, DISCONNECTS, this.#subscriptions.to(DISCONNECTS).all))
        this.#travel(from, receiver, frame, () => this.#report(receiver, frame));
    });
  }

  /** Answers a ping of `link`. */
  pong(link: SimulatedLink, receive: () => void): void {
    const deliver = (): void => link.deliver(null, receive);
    const distant = this.#distant.get(link.name);
    if (distant === undefined) deliver();
    else distant.passPong(deliver);
  }

  newInbox(): string {
    this.#inboxes += 1;
    return `_INBOX.${this.#inboxes}`;
  }

  linksOf(name: string): SimulatedLink[] {
    return [...this.#links].filter((link) => link.name === name);
  }

  /** Drops all connections, and refuses new ones for `downMs`. If restarts overlap, the latest end counts. */
  restart(downMs: number): void {
    const { loop, rng } = this.options;
    this.#isUp = false;
    this.#downUntilMs = Math.max(this.#downUntilMs, loop.nowMs + downMs);
    for (const link of this.#links) link.lose(rng.scaled(0.1, 50), downMs + rng.scaled(1, 500));
    loop.after(downMs, () => {
      this.#isUp = loop.nowMs >= this.#downUntilMs;
    });
  }

  /** Called when a client's subscription reaches the broker, which may have noticed the client's death before. */
  subscribe(subscription: SimulatedSubscription): void {
    const { link, subject, queue, onFrame } = subscription;
    if (!this.#links.has(link)) return;
    const lifetime = this.sites.routes.begin(this.sites.placeOf(link.name));
    this.#subscriptions.add({ link, subject, queue, onFrame, given: subscription, lifetime });
  }

  unsubscribe(subscription: SimulatedSubscription): void {
    this.#end((one) => one.given === subscription);
  }

  /** Drops the subscriptions of a connection until it reconnects. */
  forget(link: SimulatedLink): void {
    this.#end((one) => one.link === link);
  }

  #end(isGone: (one: Subscribed) => boolean): void {
    const { sites } = this;
    for (const gone of this.#subscriptions.remove(isGone)) {
      this.#ended.add(gone);
      sites.routes.end(sites.placeOf(gone.link.name), gone.lifetime, () => this.#ended.remove((one) => one === gone));
    }
  }

  /** Removes a connection permanently. */
  remove(link: SimulatedLink): void {
    this.forget(link);
    if (this.#links.has(link)) this.emitDisconnect(link.connection);
    this.#links.delete(link);
  }

  publish(from: SimulatedLink, subject: string, bytes: Uint8Array, reply: string): void {
    this.#distant.get(from.name)?.notePublication(subject, reply);
    const { subject: known, all: present } = this.#subscriptions.to(subject);
    const all = this.#knownAt(from.name, subject, present);
    const frame = { subject: known, bytes, reply, isNoResponders: false };
    let receivers = 0;
    for (const receiver of all.some(({ queue }) => queue !== null) ? this.#chosen(all, from) : all) {
      if (receiver.link === from) continue;
      receivers += 1;
      if (this.sites.routes.isIdle) this.#route(from, receiver, frame);
      else this.#travel(from.name, receiver, frame, () => this.#route(from, receiver, frame));
    }
    if (receivers === 0 && reply !== "") this.#noResponders(from, reply);
  }

  /** Returns the subscriptions of `subject` that the server of `host` believes to exist. `present` really exist. */
  #knownAt(host: string, subject: string, present: readonly Subscribed[]): readonly Subscribed[] {
    const { sites } = this;
    if (sites.routes.isIdle) return present;
    return [...present, ...this.#ended.to(subject).all].filter(({ link, lifetime }) =>
      sites.routes.knows(sites.placeOf(host), sites.placeOf(link.name), lifetime),
    );
  }

  /** Calls `arrive` when the frame reaches the receiver's server, unless the subscription has ended by then. */
  #travel(from: string, { link, lifetime }: Subscribed, { bytes }: LinkFrame, arrive: () => void): void {
    const { sites } = this;
    const isOpen = (): boolean => lifetime.ended === Infinity;
    if (isOpen())
      sites.routes.send(sites.placeOf(from), sites.placeOf(link.name), bytes.length, () => isOpen() && arrive());
  }

  /** Selects all plain subscribers and one member of each queue group. */
  #chosen(all: readonly Subscribed[], from: SimulatedLink): readonly Subscribed[] {
    const matching = all.filter((one) => one.link !== from);
    const chosen = matching.filter(({ queue }) => queue === null);
    for (const { queue } of matching)
      if (!chosen.some((one) => one.queue === queue))
        chosen.push(this.options.rng.pick(matching.filter((one) => one.queue === queue)));
    return chosen;
  }

  #route({ name: from }: SimulatedLink, receiver: SimulatedSubscription, frame: LinkFrame): void {
    const transit = { from, to: receiver.link.name, frame };
    if (this.options.intercept?.(transit) === true) return;
    const distant = this.#distant.has(from) ? this.#distant.get(transit.to) : undefined;
    // A frame that is sent over a cut link is lost, even if the cut ends before the frame would arrive.
    if (distant === undefined || this.options.conditions.isCut(from, transit.to)) this.#carry(from, receiver, frame);
    else distant.holdMessage(from, () => this.forward(transit));
  }

  /** Forwards a frame whose delay has ended. Link rules may still lose, duplicate or reorder it, unlike in `pass`. */
  forward({ from, to, frame }: InTransit): void {
    for (const receiver of this.#subscriptions.to(frame.subject).all)
      if (receiver.link.name === to) this.#carry(from, receiver, frame);
  }

  #carry(from: string, { link, onFrame }: SimulatedSubscription, frame: LinkFrame): void {
    const receive = (): void => {
      this.options.onDelivery(from, link.name, frame.bytes);
      onFrame(frame);
    };
    for (const { extraMs } of this.options.conditions.copies(from, link.name, frame.bytes.length))
      link.deliver(extraMs, receive, wireBytesOf(frame.subject, frame.reply, frame.bytes));
  }

  /** Delivers an intercepted frame to the connections that now have the receiver's name and a matching subscription. */
  pass({ from, to, frame }: InTransit): void {
    for (const { link, onFrame } of this.#subscriptions.to(frame.subject).all.filter((one) => one.link.name === to))
      link.deliver(null, () => {
        this.options.onDelivery(from, to, frame.bytes);
        onFrame(frame);
      });
  }

  #noResponders(to: SimulatedLink, reply: string): void {
    for (const receiver of this.#subscriptions.to(reply).all)
      if (receiver.link === to)
        this.#report(receiver, { subject: reply, bytes: EMPTY, reply: "", isNoResponders: true });
  }

  /** Sends a frame of the broker's own. No link rule applies to it. */
  #report({ link, onFrame }: SimulatedSubscription, frame: LinkFrame): void {
    const deliver = (): void => link.deliver(null, () => onFrame(frame));
    const distant = this.#distant.get(link.name);
    if (distant?.isReport(frame)) distant.holdReport(frame, deliver);
    else deliver();
  }
}
