/** What one site learns of another. The same tests run on the embedded and the simulated broker, in virtual time. */
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { type BrokerSubscription, Router } from "../../../src/lab/broker/router.ts";
import { countIn, HELD_BYTES_MAX, newHitCounter } from "../../../src/lab/faults/hits.ts";
import type { BrokenLink, Partition } from "../../../src/lab/faults/routes.ts";
import { Rng } from "../../../src/lab/rng.ts";
import { SimulatedBroker } from "../../../src/lab/simulator/environment/broker.ts";
import { EventLoop } from "../../../src/lab/simulator/environment/event-loop.ts";
import { Host } from "../../../src/lab/simulator/environment/host.ts";
import { LinkConditions } from "../../../src/lab/simulator/environment/link-conditions.ts";
import { DISCONNECTS } from "../../../src/lib/nats/subjects.ts";

const LAYOUT = { sites: { eu: 1, us: 1, asia: 1 }, rttMs: { "eu:us": 80, "eu:asia": 200, "us:asia": 200 } };
const MIB = 2 ** 20;
const CLIENTS = ["web", "api"];
const LARGE = "large".padEnd(MIB);
const nothing = (): void => undefined;

/** A connection. It logs the first word of each message, "no responders" for its own, and "dropped" at its end. */
interface Connection {
  readonly log: string[];
  subscribe(subject: string, queue?: string): () => void;
  publish(subject: string, text: string): void;
}

interface Network {
  pass(ms: number): Promise<unknown>;
  connect(host: string, site: string | null): Connection;
  partition(...sides: string[][]): () => void;
  readonly broken: BrokenLink[];
}

const firstWord = (bytes: Uint8Array): string => Buffer.from(bytes.subarray(0, 20)).toString().split(" ")[0];

function embeddedNetwork(): Network & { router: Router; partitions: Set<Partition> } {
  const router = new Router(100, () => 0);
  router.routes.setSites(LAYOUT);
  const partitions = new Set<Partition>();
  const broken: BrokenLink[] = [];
  const disconnects = new Map<string, () => void>();
  router.routes.onBroken = (link) => broken.push(link) && "client" in link && disconnects.get(link.client)();
  let lastId = 0;
  return {
    router,
    partitions,
    broken,
    pass: (ms) => vi.advanceTimersByTimeAsync(ms),
    partition(...sides) {
      const sideOf = (names: string[]) => ({
        names,
        hosts: names,
        sites: names,
        hasOnlyClients: names.every((name) => CLIENTS.includes(name)),
      });
      const partition = { sides: sides.map(sideOf), counter: newHitCounter(++lastId) };
      router.routes.setPartitions([...partitions.add(partition)]);
      return () => partitions.delete(partition) && router.routes.setPartitions([...partitions]);
    },
    connect(host, site) {
      const log: string[] = [];
      const subscriptions: BrokerSubscription[] = [];
      const receiver = {
        place: { host, site },
        deliver: (_, { bytes }) => log.push(firstWord(bytes)) > 0,
        unsubscribed: nothing,
      };
      disconnects.set(host, () => {
        log.push("dropped");
        for (const one of subscriptions) router.remove(one);
      });
      return {
        log,
        subscribe(subject, queue) {
          const lifetime = router.routes.begin(receiver.place);
          const one = {
            receiver,
            subject,
            queue: queue ?? null,
            sid: "1",
            delivered: 0,
            max: 0,
            active: true,
            lifetime,
          };
          subscriptions.push(one);
          router.add(one);
          return () => router.remove(one);
        },
        publish(subject, text) {
          const bytes = Buffer.from(text);
          const publication = {
            subject,
            reply: "",
            headerBytes: 0,
            hasHeaders: false,
            bytes,
            start: 0,
            end: bytes.length,
          };
          if (!router.publish(publication, receiver, receiver.place)) log.push("no responders");
          bytes.fill("?");
        },
      };
    },
  };
}

function simulatedNetwork(): Network & { broker: SimulatedBroker } {
  const loop = new EventLoop();
  const rng = new Rng("routes");
  const conditions = new LinkConditions(rng, { hopMs: [0, 0], spikeChance: 0, spikeMs: 0 });
  const broker = new SimulatedBroker({ loop, rng, conditions, onDelivery: nothing });
  broker.disconnectEvents = { areSent: true, lateMs: 0.2 };
  broker.sites.set(LAYOUT);
  const broken: BrokenLink[] = [];
  broker.sites.onBroken = (link) => broken.push(link);
  return {
    broker,
    broken,
    pass: (ms) => loop.run(loop.nowMs + ms),
    partition: (...sides) => broker.sites.partition(sides, CLIENTS),
    connect(host, site) {
      broker.sites.place(host, site);
      const log: string[] = [];
      const link = broker.connect(host, new Host({ loop }));
      const inbox = link.newInbox();
      link.subscribe(inbox, () => log.push("no responders"), nothing);
      link.watch({ onDown: () => log.push("dropped") });
      return {
        log,
        subscribe: (subject, queue) =>
          link.subscribe(subject, ({ bytes }) => log.push(firstWord(bytes)), nothing, queue).drain,
        publish: (subject, text) => void link.publish(subject, Buffer.from(text), inbox),
      };
    },
  };
}

beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] }));
afterEach(() => void vi.useRealTimers());

/** Connects one host in eu, and one in us that subscribes to "a". All sites know that subscription. */
async function twoSites(network: Network) {
  const eu = network.connect("web", "eu");
  const us = network.connect("api", "us");
  const unsubscribe = us.subscribe("a");
  await network.pass(200);
  /** Returns whether the server of `from` believes that the subject has a subscriber. */
  const isKnown = async (subject: string, from = eu): Promise<boolean> => {
    const before = from.log.length;
    from.publish(subject, "probe");
    await network.pass(1);
    return from.log.length === before;
  };
  return { eu, us, unsubscribe, isKnown };
}

/** With what each message costs besides its payload, 64 of these exceed the limit of a link. */
function flood(from: Connection, subject: string, count = HELD_BYTES_MAX / MIB): void {
  for (let sent = 0; sent < count; sent++) from.publish(subject, LARGE);
}

describe.each([
  ["embedded", embeddedNetwork],
  ["simulated", simulatedNetwork],
])("on the %s broker", (_, newNetwork) => {
  test("a message takes half the round trip to another site, and no time within a site or to a host without one", async () => {
    const network = newNetwork();
    const { eu, us } = await twoSites(network);
    const others = [network.connect("b", "eu"), network.connect("c", null), us, network.connect("d", "asia")];
    for (const other of others) other.subscribe("all");
    await network.pass(200);
    eu.publish("all", "x");
    const arrivedAfter = async (ms: number) => network.pass(ms).then(() => others.map(({ log }) => log.length));
    expect(await arrivedAfter(39)).toEqual([1, 1, 0, 0]);
    expect(await arrivedAfter(2)).toEqual([1, 1, 1, 0]);
    expect(await arrivedAfter(58)).toEqual([1, 1, 1, 0]);
    expect(await arrivedAfter(2)).toEqual([1, 1, 1, 1]);
  });

  test("the beginning and the end of a subscription take half the round trip too", async () => {
    const network = newNetwork();
    const { us, unsubscribe, isKnown } = await twoSites(network);
    unsubscribe();
    us.subscribe("b");
    await network.pass(35);
    expect([await isKnown("a"), await isKnown("b")]).toEqual([true, false]);
    await network.pass(5);
    expect([await isKnown("a"), await isKnown("b")]).toEqual([false, true]);
  });

  test("neither the end nor the beginning of a subscription crosses a partition of sites before it ends", async () => {
    const network = newNetwork();
    const { us, unsubscribe, isKnown } = await twoSites(network);
    const asia = network.connect("far", "asia");
    const heal = network.partition(["eu"], ["us"]);
    unsubscribe();
    us.subscribe("b");
    await network.pass(60_000);
    const newcomer = network.connect("late", "eu");
    expect([await isKnown("a"), await isKnown("a", newcomer), await isKnown("b")]).toEqual([true, true, false]);
    expect([await isKnown("a", asia), await isKnown("b", asia)]).toEqual([false, true]);
    heal();
    expect([await isKnown("a"), await isKnown("b")]).toEqual([false, true]);
  });

  test("a partition holds the messages of all senders, and delivers them in order when it ends", async () => {
    const network = newNetwork();
    const { eu, us } = await twoSites(network);
    const senders = [eu, network.connect("other", "eu")];
    const heal = network.partition(["eu"], ["us"]);
    for (const count of [0, 1, 2, 3]) {
      senders[count % 2].publish("a", String(count));
      await network.pass(count === 3 ? 1 : 1000);
    }
    expect(us.log).toEqual([]);
    heal();
    await network.pass(50);
    expect(us.log).toEqual(["0", "1", "2", "3"]);
  });

  test("nothing crosses while one partition takes over from another", async () => {
    const network = newNetwork();
    const { eu, us, unsubscribe, isKnown } = await twoSites(network);
    us.subscribe("b");
    await network.pass(200);
    const healFirst = network.partition(["eu"], ["us"]);
    unsubscribe();
    eu.publish("b", "held");
    await network.pass(1000);
    const healSecond = network.partition(["web"], ["api"]);
    healFirst();
    expect([await isKnown("a"), us.log]).toEqual([true, []]);
    healSecond();
    expect([await isKnown("a"), us.log]).toEqual([false, ["held"]]);
  });

  test("a host without a site is cut off only if it is named, and a named host leaves the side of its site", async () => {
    const network = newNetwork();
    const { us } = await twoSites(network);
    const hosts = [network.connect("near", null), network.connect("named", null), network.connect("guest", "us")];
    network.partition(["eu", "named", "guest"], ["us"]);
    for (const [at, host] of hosts.entries()) host.publish("a", String(at));
    await network.pass(1000);
    expect(us.log).toEqual(["0"]);
  });

  test("a queue group gets a message once, through a member that the sender's site knows of", async () => {
    const network = newNetwork();
    const { eu, us } = await twoSites(network);
    const local = network.connect("local", "eu");
    network.partition(["eu"], ["us"]);
    us.subscribe("work", "group");
    local.subscribe("work", "group");
    await network.pass(200);
    for (let count = 0; count < 20; count++) eu.publish("work", "x");
    await network.pass(200);
    expect(local.log).toHaveLength(20);
  });

  test("at its limit a link between sites breaks: it loses all until it heals, and no connection ends", async () => {
    const network = newNetwork();
    const { eu, us } = await twoSites(network);
    const heal = network.partition(["eu"], ["us", "asia"]);
    flood(eu, "a", 63);
    await network.pass(1000);
    expect(network.broken).toEqual([]);
    flood(eu, "a", 1);
    eu.publish("a", "lost");
    await network.pass(1000);
    flood(eu, "a");
    await network.pass(1000);
    heal();
    eu.publish("a", "healed");
    await network.pass(1000);
    expect([eu.log, us.log]).toEqual([[], ["healed"]]);
    expect(network.broken).toEqual([{ between: [["eu"], ["us", "asia"]] }]);
  });

  test("a flood from an isolated site costs the other sites nothing, not even what another link holds", async () => {
    const network = newNetwork();
    const { eu, us } = await twoSites(network);
    const asia = network.connect("far", "asia");
    await network.pass(200);
    const heal = network.partition(["eu"], ["us"], ["asia"]);
    asia.publish("a", "held");
    flood(eu, "a");
    await network.pass(1000);
    heal();
    await network.pass(1000);
    expect(us.log).toEqual(["held"]);
  });

  test("the flood of a client that is cut off ends its own connection, and takes no room on its site's route", async () => {
    const network = newNetwork();
    const { eu: web, us } = await twoSites(network);
    const heal = network.partition(["web"], ["eu", "us", "asia"]);
    network.connect("neighbour", "eu").publish("a", "passes");
    await network.pass(1);
    flood(web, "a");
    await network.pass(1000);
    heal();
    await network.pass(1000);
    expect([web.log, us.log, network.broken]).toEqual([["dropped"], ["passes"], [{ client: "web" }]]);
  });

  test("a client that is cut off loses its connection to a flood for it, and another client on its side does not", async () => {
    const network = newNetwork();
    const { eu: web, us: api } = await twoSites(network);
    const sender = network.connect("sender", "asia");
    web.subscribe("b");
    await network.pass(200);
    const heal = network.partition(["web", "api"], ["eu", "us", "asia"]);
    sender.publish("b", "kept");
    flood(sender, "a");
    await network.pass(1000);
    heal();
    await network.pass(1000);
    expect([api.log, web.log, sender.log]).toEqual([["dropped"], ["kept"], []]);
  });

  test("a client on the side of a site keeps its connection when the link breaks", async () => {
    const network = newNetwork();
    const { eu: web } = await twoSites(network);
    network.partition(["eu", "web"], ["us"]);
    flood(web, "a");
    await network.pass(1000);
    expect([web.log, network.broken]).toEqual([[], [{ between: [["eu", "web"], ["us"]] }]]);
  });

  test("a route without a partition loses what is on it at its limit, and carries the next message", async () => {
    const network = newNetwork();
    const { eu, us } = await twoSites(network);
    flood(eu, "a");
    eu.publish("a", "next");
    await network.pass(1000);
    expect([us.log, network.broken]).toEqual([["next"], [{ between: [["eu"], ["us"]] }]]);
  });
});

test("a partition counts each message that it stops once, and those that a broken link has lost", async () => {
  const network = embeddedNetwork();
  const { eu } = await twoSites(network);
  eu.publish("a", "under way");
  network.partition(["eu"], ["us"]);
  const [{ counter }] = network.partitions;
  const counts = () => [countIn(counter, "hits"), countIn(counter, "dropped")];
  eu.publish("a", "held");
  network.connect("far", "asia").publish("a", "passes");
  await network.pass(1000);
  expect(counts()).toEqual([2, 0]);
  flood(eu, "a", 70);
  expect(counts()).toEqual([72, 72]);
});

test("the embedded broker keeps an ended subscription only while some site may believe in it", async () => {
  const network = embeddedNetwork();
  const { us, unsubscribe } = await twoSites(network);
  const heal = network.partition(["eu"], ["us"]);
  unsubscribe();
  for (let count = 0; count < 100; count++) us.subscribe(`inbox.${count}`)();
  await network.pass(200);
  expect(network.router.subscriptions).toBe(1);
  heal();
  expect(network.router.subscriptions).toBe(0);
});

test("in the simulator, the end of a connection waits behind its last message until the partition ends", async () => {
  const network = simulatedNetwork();
  const { eu, us } = await twoSites(network);
  us.subscribe(DISCONNECTS);
  await network.pass(200);
  const heal = network.partition(["eu"], ["us"]);
  eu.publish("a", "last");
  network.broker.linksOf("web")[0].abandon(0, false);
  await network.pass(60_000);
  expect(us.log).toEqual([]);
  heal();
  await network.pass(1);
  expect(us.log).toEqual(["last", expect.stringContaining("server")]);
});
