/**
 * The routes between the NATS servers of sites, for both the embedded and the simulated broker. One broker plays all
 * the servers, and asks this class what each of them knows.
 *
 * Invariant: whatever one site learns of another travels on one link, in order. That is a message, the end of a
 * connection, and the beginning or end of a subscription. So disconnect events and "no responders" need no rule of
 * their own: a server answers "no responders" if it knows of no subscription.
 *
 * A link takes half the round trip. At its far end, a partition holds what is for another side, as TCP would, and
 * delivers it when the partition ends. Hosts of one site, and hosts without a site, have no link between them, but a
 * partition can separate them too.
 *
 * Invariant: nothing that is sent on one side of a partition has an effect on another side until the partition ends. So
 * each pair of sides has a backlog with a limit of its own. At that limit the link between them breaks, as a route
 * between real servers does: the backlog is dropped, and so is all that follows until the partition ends. No connection
 * ends, unless a side has only clients. Their link is their connection to the server, which ends instead.
 *
 * The changes of subscriptions are numbered, and only the number travels. A host knows the changes of another host up
 * to the last number that has arrived, or that had arrived when a partition began to separate the two.
 */
import { addTo, HELD_BYTES_MAX, type HitCounter, heldBytesOf } from "./hits.ts";
import { rttBetween, type SiteLayout, siteNamesOf } from "./sites.ts";
import { SlowLink } from "./slow-link.ts";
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
  /** The side as the fault has named it. */
  readonly names: readonly string[];
  readonly hasOnlyClients: boolean;
}

export interface Partition {
  readonly sides: readonly Side[];
  /** Its id tells the partitions apart. */
  readonly counter: HitCounter;
}

/** A link on which too much was waiting: that between two sides or sites, or that of a client which is cut off. */
export type BrokenLink = { readonly between: readonly (readonly string[])[] } | { readonly client: string };

/** The numbers of the changes with which a subscription began and ended. */
export interface Lifetime {
  readonly began: number;
  ended: number;
}

/** If partitions overlap without a break for more changes than this, a host may learn of older subscriptions early. */
const PERIODS_MAX = 1_000;

interface Route {
  readonly link: SlowLink;
  /** The messages on the link that no partition is going to hold. */
  readonly backlog: Backlog;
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

/** The messages that wait on one link. */
interface Backlog {
  readonly link: BrokenLink;
  /** That of the partition which holds the messages, if one does. */
  readonly counter: HitCounter | null;
  readonly transits: Set<Transit>;
  bytes: number;
  isBroken: boolean;
}

interface Transit {
  readonly from: HostPlace;
  readonly to: HostPlace;
  readonly bytes: number;
  backlog: Backlog | null;
  /** Null once the message has been dropped. */
  arrive: (() => void) | null;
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
  /** By the id of a partition, and then by the name of a client or the positions of two sides. */
  readonly #backlogs = new Map<number, Map<string | number, Backlog>>();
  /** The ended subscriptions that a host behind a partition may still believe in. */
  #remembered: Ended[] = [];
  /** The broker reports the link, and ends the connections of a client. */
  onBroken: (link: BrokenLink) => void = () => undefined;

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
        const link = new SlowLink(this.#timers);
        link.setDelay(rttBetween(layout, from, to) / 2);
        routes.set(to, { link, backlog: newBacklog({ between: [[from], [to]] }, null), arrived: this.#changes });
      }
      this.#routes.set(from, routes);
    }
  }

  /** Takes all partitions that are in force, and delivers what none of them holds any longer. */
  setPartitions(partitions: readonly Partition[]): void {
    const ids = idsOf(partitions);
    if (String(ids) === String(idsOf(this.#periods[0]?.partitions ?? []))) return;
    for (const id of this.#backlogs.keys()) if (!ids.includes(id)) this.#backlogs.delete(id);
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

  /**
   * Calls `arrive` when the message reaches the server of `to`, unless its link breaks. A message that a partition is
   * going to hold joins that partition's backlog at once, so that it takes no room from others on the way.
   */
  send(from: HostPlace, to: HostPlace, payloadBytes: number, arrive: () => void): void {
    const transit: Transit = { from, to, bytes: heldBytesOf(payloadBytes), backlog: null, arrive };
    const route = this.#route(from, to);
    const backlog = this.#backlogOfPartition(transit) ?? route?.backlog;
    if (backlog !== undefined) this.#join(backlog, transit);
    if (route === undefined) this.#leaveLink(transit);
    else if (transit.arrive !== null) route.link.send(() => this.#leaveLink(transit));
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
      route.link.send(() => {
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

  #leaveLink(transit: Transit): void {
    const isSeparated = this.#stopAtPartition(transit);
    if (transit.arrive === null) return;
    if (isSeparated || this.#isReleasing) this.#held.add(transit);
    else this.#remove(transit)?.();
  }

  #release(): void {
    this.#isReleasing = true;
    for (const transit of this.#held) if (!this.#stopAtPartition(transit)) this.#remove(transit)?.();
    this.#isReleasing = false;
  }

  /** Moves the message to the backlog of the partition that is in its way. Returns false if there is none. */
  #stopAtPartition(transit: Transit): boolean {
    const backlog = transit.arrive === null ? undefined : this.#backlogOfPartition(transit);
    if (backlog !== undefined && backlog !== transit.backlog) this.#join(backlog, transit);
    return backlog !== undefined;
  }

  /** If several partitions separate two hosts, the oldest one holds their messages. */
  #backlogOfPartition({ from, to }: Transit): Backlog | undefined {
    for (const { sides, counter } of this.#periods[0]?.partitions ?? []) {
      const one = sideOf(sides, from);
      const other = sideOf(sides, to);
      if (one === undefined || other === undefined || one === other) continue;
      const client = one.hasOnlyClients ? from.host : other.hasOnlyClients ? to.host : null;
      const pair = sides.filter((side) => side === one || side === other);
      const key = client ?? pair.reduce((sum, side) => sum * sides.length + sides.indexOf(side), 0);
      const backlogs = this.#backlogs.get(counter.id) ?? new Map<string | number, Backlog>();
      const backlog =
        backlogs.get(key) ??
        newBacklog(client === null ? { between: pair.map(({ names }) => names) } : { client }, counter);
      this.#backlogs.set(counter.id, backlogs.set(key, backlog));
      return backlog;
    }
    return undefined;
  }

  #join(backlog: Backlog, transit: Transit): void {
    if (!transit.backlog?.counter) this.#countHit(transit);
    leaveBacklog(transit);
    transit.backlog = backlog;
    backlog.transits.add(transit);
    backlog.bytes += transit.bytes;
    if (backlog.isBroken) this.#drop(backlog);
    else if (backlog.bytes > HELD_BYTES_MAX) this.#break(backlog);
  }

  #countHit({ from, to }: Transit): void {
    for (const partition of this.#periods[0]?.partitions ?? [])
      if (isBetween(partition, from, to)) addTo(partition.counter, "hits");
  }

  /** A client connects again at once, and so do two servers that no partition separates. */
  #break(backlog: Backlog): void {
    backlog.isBroken = backlog.counter !== null && "between" in backlog.link;
    this.#drop(backlog);
    this.onBroken(backlog.link);
  }

  #drop({ counter, transits }: Backlog): void {
    if (counter !== null) addTo(counter, "dropped", transits.size);
    for (const transit of transits) this.#remove(transit);
  }

  /** Returns the function that delivers the message. */
  #remove(transit: Transit): (() => void) | null {
    const { arrive } = transit;
    transit.arrive = null;
    leaveBacklog(transit);
    this.#held.delete(transit);
    return arrive;
  }
}

const newBacklog = (link: BrokenLink, counter: HitCounter | null): Backlog => ({
  link,
  counter,
  transits: new Set(),
  bytes: 0,
  isBroken: false,
});

function leaveBacklog(transit: Transit): void {
  const { backlog } = transit;
  if (backlog?.transits.delete(transit)) backlog.bytes -= transit.bytes;
}

const idsOf = (partitions: readonly Partition[]): number[] => partitions.map(({ counter }) => counter.id);

const existsAt = ({ began, ended }: Lifetime, change: number): boolean => began <= change && change < ended;

const separates = (period: Period | undefined, one: HostPlace, other: HostPlace): boolean =>
  period?.partitions.some((partition) => isBetween(partition, one, other)) ?? false;

/** A host that is on no side of a partition reaches all sides. */
function isBetween({ sides }: Partition, one: HostPlace, other: HostPlace): boolean {
  const side = sideOf(sides, one);
  const otherSide = sideOf(sides, other);
  return side !== undefined && otherSide !== undefined && side !== otherSide;
}

const sideOf = (sides: readonly Side[], { host, site }: HostPlace): Side | undefined =>
  sides.find(({ hosts }) => hosts.includes(host)) ?? sides.find(({ sites }) => site !== null && sites.includes(site));
