/**
 * The routes between the NATS servers of sites, for both the embedded and the simulated broker. One broker plays all
 * the servers, and asks this class what each of them knows.
 *
 * Invariant: whatever one site learns of another travels on one line, in order. That is a message, the end of a
 * connection, and the beginning or end of a subscription. So disconnect events and "no responders" need no rule of
 * their own: a server answers "no responders" if it knows of no subscription.
 *
 * A line takes half the round trip. At its far end, a partition holds what is for another side, as TCP would, and
 * delivers it when the partition ends. Hosts of one site, and hosts without a site, have no line between them, but a
 * partition can separate them too.
 *
 * The changes of subscriptions are numbered, and only the number travels. A host knows the changes of another host up
 * to the last number that has arrived, or that had arrived when a partition began to separate the two.
 */
import { rttBetween, type SiteLayout, siteNamesOf } from "./sites.ts";
import { SlowLine } from "./slow-line.ts";
import { type FaultTimers, realFaultTimers } from "./timers.ts";

/** Where a connection stands. `host` is the name by which a partition can name it. */
export interface HostPlace {
  readonly host: string;
  readonly site: string | null;
}

/** A host that one side names is on that side, even if its site is on another. */
export interface Side {
  readonly hosts: readonly string[];
  readonly sites: readonly string[];
}

export type Partition = readonly Side[];

/** The numbers of the changes with which a subscription began and ended. */
export interface Lifetime {
  readonly began: number;
  ended: number;
}

/** A connection, as the receiver of messages. */
export interface Destination {
  /** Ends the connection, because too much is waiting for it. */
  dropAsSlow(): void;
}

/** If more than this is on the lines or held, the connection for which the most is waiting is ended. */
export const WAITING_BYTES_MAX = 64 * 1024 * 1024;
/** What a waiting message costs besides its payload. */
const OVERHEAD_BYTES = 512;
/** If partitions overlap without a break for more changes than this, a host may learn of older subscriptions early. */
const PERIODS_MAX = 1_000;

interface Route {
  readonly line: SlowLine;
  /** The number of the last change that has arrived. */
  arrived: number;
}

/** A time during which the same partitions were in force. */
interface Period {
  readonly partitions: readonly Partition[];
  /** The last change before the period began, and the last one that had arrived on each route by then. */
  readonly changes: number;
  readonly arrived: ReadonlyMap<Route, number>;
}

interface Waiting {
  bytes: number;
}

interface Transit {
  readonly from: HostPlace;
  readonly to: HostPlace;
  readonly destination: Destination;
  readonly waiting: Waiting;
  readonly bytes: number;
  readonly arrive: () => void;
}

/** A subscription that has ended. */
interface Ended {
  readonly owner: HostPlace;
  readonly lifetime: Lifetime;
  readonly forget: () => void;
}

export class Routes {
  readonly #timers: FaultTimers;
  /** By the site of the sender, and then of the receiver. */
  readonly #routes = new Map<string | null, ReadonlyMap<string | null, Route>>();
  /** The periods since there last was no partition, newest first. */
  #periods: readonly Period[] = [];
  #changes = 0;
  /** In the order of arrival. */
  readonly #held = new Set<Transit>();
  #isReleasing = false;
  readonly #waiting = new Map<Destination, Waiting>();
  #waitingBytes = 0;
  /** The ended subscriptions that a host behind a partition may still believe in. */
  #remembered: Ended[] = [];

  constructor(timers = realFaultTimers) {
    this.#timers = timers;
  }

  /** Whether there is neither a site nor a partition, so that the broker need not ask anything else. */
  get isIdle(): boolean {
    return this.#routes.size === 0 && this.#periods.length === 0 && !this.#isReleasing;
  }

  /** Call this once, before any partition. */
  setSites(layout: SiteLayout): void {
    const names = siteNamesOf(layout);
    for (const from of names) {
      const routes = new Map<string, Route>();
      for (const to of names.filter((name) => name !== from)) {
        const line = new SlowLine(this.#timers);
        line.setDelay(rttBetween(layout, from, to) / 2);
        routes.set(to, { line, arrived: this.#changes });
      }
      this.#routes.set(from, routes);
    }
  }

  /** Takes all partitions that are in force, and delivers what none of them holds any longer. */
  setPartitions(partitions: readonly Partition[]): void {
    if (JSON.stringify(partitions) === JSON.stringify(this.#periods[0]?.partitions ?? [])) return;
    const routes = [...this.#routes.values()].flatMap((ofSite) => [...ofSite.values()]);
    const arrived = new Map(routes.map((route) => [route, route.arrived]));
    const period = { partitions, changes: this.#changes, arrived };
    this.#periods = partitions.length === 0 ? [] : [period, ...this.#periods].slice(0, PERIODS_MAX);
    for (const ended of this.#remembered.splice(0)) this.#forgetOrRemember(ended);
    this.#release();
  }

  /** Call this when a subscription begins. */
  begin(owner: HostPlace): Lifetime {
    return { began: this.#announce(owner, () => undefined), ended: Infinity };
  }

  /** Call this when a subscription ends. The broker keeps it until `forget` is called, when all hosts know. */
  end(owner: HostPlace, lifetime: Lifetime, forget: () => void): void {
    lifetime.ended = this.#changes + 1;
    this.#announce(owner, () => this.#forgetOrRemember({ owner, lifetime, forget }));
  }

  /** Returns whether the server of `observer` believes that a subscription of `owner` exists. */
  knows(observer: HostPlace, owner: HostPlace, lifetime: Lifetime): boolean {
    const route = this.#route(owner, observer);
    let known = route?.arrived ?? this.#changes;
    for (const period of this.#periods) {
      if (!separates(period, owner, observer)) break;
      known = (route && period.arrived.get(route)) ?? period.changes;
    }
    return existsAt(lifetime, known);
  }

  /** Returns whether a message passes at once. Otherwise it must be given to `send`. */
  isDirect(from: HostPlace, to: HostPlace): boolean {
    return this.#route(from, to) === undefined && !this.#holds(from, to);
  }

  /** Calls `arrive` when the message reaches the server of `to`, unless the connection has ended by then. */
  send(from: HostPlace, to: HostPlace, destination: Destination, payloadBytes: number, arrive: () => void): void {
    const waiting = this.#waiting.get(destination) ?? { bytes: 0 };
    const transit = { from, to, destination, waiting, bytes: payloadBytes + OVERHEAD_BYTES, arrive };
    this.#waiting.set(destination, waiting);
    waiting.bytes += transit.bytes;
    this.#waitingBytes += transit.bytes;
    const route = this.#route(from, to);
    if (route === undefined) this.#leaveLine(transit);
    else route.line.send(() => this.#leaveLine(transit));
    if (this.#waitingBytes > WAITING_BYTES_MAX) this.#dropSlowest();
  }

  /** Discards everything that is waiting for a connection. Call this when the connection ends. */
  discard(destination: Destination): void {
    const waiting = this.#waiting.get(destination);
    if (waiting === undefined) return;
    this.#waiting.delete(destination);
    this.#waitingBytes -= waiting.bytes;
    for (const transit of this.#held) if (transit.waiting === waiting) this.#held.delete(transit);
  }

  #route(from: HostPlace, to: HostPlace): Route | undefined {
    return this.#routes.get(from.site)?.get(to.site);
  }

  /** A delivery can end a connection, and the event of that end must queue behind what is still to be released. */
  #holds(from: HostPlace, to: HostPlace): boolean {
    return this.#isReleasing || separates(this.#periods[0], from, to);
  }

  /** Sends the number of a new change to all other sites, and returns it. */
  #announce(owner: HostPlace, onArrivedEverywhere: () => void): number {
    const change = ++this.#changes;
    const routes = [...(this.#routes.get(owner.site)?.values() ?? [])];
    let underWay = routes.length;
    if (underWay === 0) onArrivedEverywhere();
    for (const route of routes)
      route.line.send(() => {
        route.arrived = change;
        if (--underWay === 0) onArrivedEverywhere();
      });
    return change;
  }

  #forgetOrRemember(ended: Ended): void {
    const routes = [...(this.#routes.get(ended.owner.site)?.values() ?? [])];
    const wasKnownBefore = ({ changes, arrived }: Period): boolean =>
      [changes, ...routes.map((route) => arrived.get(route) ?? changes)].some((at) => existsAt(ended.lifetime, at));
    if (this.#periods.some(wasKnownBefore)) this.#remembered.push(ended);
    else ended.forget();
  }

  #leaveLine(transit: Transit): void {
    if (this.#waiting.get(transit.destination) !== transit.waiting) return;
    if (this.#holds(transit.from, transit.to)) this.#held.add(transit);
    else this.#deliver(transit);
  }

  #release(): void {
    this.#isReleasing = true;
    for (const transit of this.#held) {
      if (separates(this.#periods[0], transit.from, transit.to)) continue;
      this.#held.delete(transit);
      this.#deliver(transit);
    }
    this.#isReleasing = false;
  }

  #deliver({ waiting, bytes, arrive }: Transit): void {
    waiting.bytes -= bytes;
    this.#waitingBytes -= bytes;
    arrive();
  }

  #dropSlowest(): void {
    const [slowest] = [...this.#waiting].reduce((one, other) => (other[1].bytes > one[1].bytes ? other : one));
    this.discard(slowest);
    slowest.dropAsSlow();
  }
}

const existsAt = ({ began, ended }: Lifetime, change: number): boolean => began <= change && change < ended;

/** A host that is on no side of a partition reaches all sides. */
const separates = (period: Period | undefined, one: HostPlace, other: HostPlace): boolean =>
  period?.partitions.some((partition) => {
    const side = sideOf(partition, one);
    const otherSide = sideOf(partition, other);
    return side !== undefined && otherSide !== undefined && side !== otherSide;
  }) ?? false;

const sideOf = (partition: Partition, { host, site }: HostPlace): Side | undefined =>
  partition.find(({ hosts }) => hosts.includes(host)) ??
  partition.find(({ sites }) => site !== null && sites.includes(site));
