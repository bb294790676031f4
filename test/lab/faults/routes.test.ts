/** What one site learns of another. The same tests run on the embedded and the simulated broker, in virtual time. */
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { type BrokerSubscription, Router } from "../../../src/lab/broker/router.ts";
import { type Partition, WAITING_BYTES_MAX } from "../../../src/lab/faults/routes.ts";
import { Rng } from "../../../src/lab/rng.ts";
import { SimulatedBroker } from "../../../src/lab/simulator/environment/broker.ts";
import { EventLoop } from "../../../src/lab/simulator/environment/event-loop.ts";
import { Host } from "../../../src/lab/simulator/environment/host.ts";
import { LinkConditions } from "../../../src/lab/simulator/environment/link-conditions.ts";
import { DISCONNECTS } from "../../../src/lib/nats/subjects.ts";

const LAYOUT = { sites: { eu: 1, us: 1, asia: 1 }, rttMs: { "eu:us": 80, "eu:asia": 200, "us:asia": 200 } };
const MIB = 2 ** 20;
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
}

const firstWord = (bytes: Uint8Array): string => Buffer.from(bytes.subarray(0, 20)).toString().split(" ")[0];

function embeddedNetwork(): Network & { router: Router } {
  const router = new Router(100, () => 0);
  router.routes.setSites(LAYOUT);
  const partitions = new Set<Partition>();
  return {
    router,
    pass: (ms) => vi.advanceTimersByTimeAsync(ms),
    partition(...sides) {
      const partition = sides.map((names) => ({ hosts: names, sites: names }));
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
        dropAsSlow() {
          log.push("dropped");
          for (const one of subscriptions) router.remove(one);
        },
      };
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
  return {
    broker,
    pass: (ms) => loop.run(loop.nowMs + ms),
    partition: (...sides) => broker.sites.partition(sides),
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

  test("beyond the limit, the connection for which most is held ends, and gets none of it; others lose nothing", async () => {
    const network = newNetwork();
    const { eu, us } = await twoSites(network);
    const modest = network.connect("modest", "us");
    modest.subscribe("b");
    await network.pass(200);
    const heal = network.partition(["eu"], ["us"]);
    eu.publish("b", "first");
    const large = "large".padEnd(MIB);
    for (let count = 1; count < WAITING_BYTES_MAX / MIB; count++) eu.publish("a", large);
    await network.pass(1000);
    expect(us.log).toEqual([]);
    eu.publish("a", large);
    eu.publish("b", "last");
    await network.pass(1000);
    heal();
    await network.pass(1000);
    expect([us.log, modest.log]).toEqual([["dropped"], ["first", "last"]]);
  });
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
