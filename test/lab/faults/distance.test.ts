/**
 * What a node with a distance receives, and when. The same tests run on the link of a live node and on the simulator's
 * broker, both in virtual time.
 */
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { FaultyLink } from "../../../src/lab/faults/faulty-link.ts";
import type { Distance } from "../../../src/lab/faults/node-faults.ts";
import { NO_FAULTS } from "../../../src/lab/faults/node-plan.ts";
import { Rng } from "../../../src/lab/rng.ts";
import { SimulatedBroker } from "../../../src/lab/simulator/environment/broker.ts";
import { EventLoop } from "../../../src/lab/simulator/environment/event-loop.ts";
import { Host } from "../../../src/lab/simulator/environment/host.ts";
import { LinkConditions } from "../../../src/lab/simulator/environment/link-conditions.ts";
import type { NatsLink } from "../../../src/lib/nats/link.ts";
import { hasNoResponders } from "../../../src/lib/nats/no-responders.ts";
import { DISCONNECTS, formationSubject, fromAll, liveness, proposals } from "../../../src/lib/nats/subjects.ts";
import { MemoryNats } from "../../support/memory-nats.ts";
import { SEED } from "../../support/seed.ts";

const NODES = ["n1", "n2", "n3"];
const NOTHING = new Uint8Array();
const nothing = (): void => undefined;
const STEADY = { rttMs: 80, jitterMs: 0 };
/** The jitter dwarfs the round trip, so only the rules of order keep things in order. */
const JITTERY = { rttMs: 2, jitterMs: 50 };
const ROUNDS = 30;

function liveNetwork(distance: Distance | undefined) {
  const nats = new MemoryNats({ afterInput: (turn) => queueMicrotask(turn) });
  const rng = new Rng(`distance ${SEED}`);
  return {
    nowMs: () => performance.now(),
    pass: async (ms: number) => void (await vi.advanceTimersByTimeAsync(ms)),
    crash: (link: NatsLink) => void link.close(),
    connect(nodeId: string) {
      const deps = { clusterName: "graft", nodeId, codec: () => null, random: () => rng.unit() };
      const link = new FaultyLink({ ...deps, connect: async () => nats.connect() }, nats.connect());
      if (NODES.includes(nodeId)) link.setFaults({ ...NO_FAULTS, distance });
      return link;
    },
  };
}

function simulatedNetwork(distance: Distance, hopMs = 0) {
  const loop = new EventLoop();
  const rng = new Rng(`distance ${SEED}`);
  const conditions = new LinkConditions(rng, { hopMs: [0, hopMs], spikeChance: 0, spikeMs: 0 });
  const broker = new SimulatedBroker({ loop, rng, conditions, onDelivery: nothing });
  broker.disconnectEvents = { areSent: true, lateMs: 0.2 };
  broker.setDistance(NODES, distance);
  return {
    nowMs: () => loop.nowMs,
    pass: (ms: number) => loop.run(loop.nowMs + ms),
    crash: (link) => link.abandon(0, false),
    connect: (name: string) => broker.connect(name, new Host({ loop })),
  };
}

/** Connects n2, and logs what it receives. The times are whole ms since the call of `restartClock`. */
async function observe(network) {
  const link = network.connect("n2");
  const log: [what: string, atMs: number][] = [];
  let beganMs = 0;
  const note = (what: string) => log.push([what, Math.round(network.nowMs() - beganMs)]);
  for (const id of ["n1", "n3"]) link.subscribe(fromAll("graft", id), () => note(id), nothing);
  link.subscribe(DISCONNECTS, () => note("disconnect"), nothing);
  link.subscribe("inbox.*", () => note("no responders"), nothing);
  link.subscribe(proposals("graft"), () => note("request"), nothing);
  await network.pass(100);
  const restartClock = () => {
    beganMs = network.nowMs();
    log.length = 0;
  };
  restartClock();
  return { link, log, note, restartClock, order: () => log.map(([what]) => what) };
}

const broadcast = (link: NatsLink, id: string) => link.publish(fromAll("graft", id), NOTHING);

async function expectCrashesInOrder(network) {
  const { order, restartClock } = await observe(network);
  for (let round = 0; round < ROUNDS; round += 1) {
    restartClock();
    const leader = network.connect("n1");
    for (let sent = 0; sent < 3; sent += 1) broadcast(leader, "n1");
    network.crash(leader);
    await network.pass(200);
    expect(order()).toEqual(["n1", "n1", "n1", "disconnect"]);
  }
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

describe.each([
  ["a live node", liveNetwork],
  ["a simulated node", simulatedNetwork],
])("%s with a distance", (_, networkOf) => {
  test("receives a message and the report of its sender's crash half a round trip after each", async () => {
    const network = networkOf(STEADY);
    const { log } = await observe(network);
    const leader = network.connect("n1");
    broadcast(leader, "n1");
    await network.pass(10);
    network.crash(leader);
    await network.pass(100);
    expect(log).toEqual([
      ["n1", 40],
      ["disconnect", 50],
    ]);
  });

  test.each([liveness("graft", "n1"), formationSubject("graft", "n2")])(
    "learns after half a round trip that nobody subscribes to %s, and gets the next pong after that",
    async (subject) => {
      const network = networkOf(STEADY);
      const { link, log, note } = await observe(network);
      link.publish(subject, NOTHING, "inbox.1");
      void link.flush().then(() => note("pong"));
      await network.pass(100);
      expect(log).toEqual([
        ["no responders", 40],
        ["pong", 40],
      ]);
    },
  );

  test("needs half a round trip to learn that the probed node is alive", async () => {
    const network = networkOf(STEADY);
    network.connect("n1").subscribe(liveness("graft", "n1"), nothing, nothing);
    const { link, log, note } = await observe(network);
    void hasNoResponders(link, liveness("graft", "n1"), NOTHING).then((isGone) => note(`gone: ${isGone}`));
    await network.pass(100);
    expect(log).toEqual([["gone: false", 40]]);
  });

  test("receives a client's request, 'no responders' about a client and an ordinary pong at once", async () => {
    const network = networkOf(STEADY);
    const { link, log, note, restartClock } = await observe(network);
    link.publish(liveness("graft", "n1"), NOTHING, "inbox.1");
    await network.pass(100);
    restartClock();
    broadcast(network.connect("n1"), "n1");
    network.connect("client").publish(proposals("graft"), NOTHING);
    link.publish("_INBOX.presence", NOTHING, "inbox.2");
    void link.flush().then(() => note("pong"));
    await network.pass(100);
    expect(Object.fromEntries(log)).toEqual({ request: 0, "no responders": 0, pong: 0, n1: 40 });
  });

  test("learns of a crash only after the dead node's last messages, despite jitter", () =>
    expectCrashesInOrder(networkOf(JITTERY)));

  test("learns of a crash before a message that another node has sent after it, despite jitter", async () => {
    const network = networkOf(JITTERY);
    const { order, restartClock } = await observe(network);
    const candidate = network.connect("n3");
    for (let round = 0; round < ROUNDS; round += 1) {
      restartClock();
      network.crash(network.connect("n1"));
      await network.pass(1);
      broadcast(candidate, "n3");
      await network.pass(100);
      expect(order()).toEqual(["disconnect", "n3"]);
    }
  });

  test("gets 'no responders' after the dead node's last message and before the pong, despite jitter", async () => {
    const network = networkOf(JITTERY);
    const { link, note, order, restartClock } = await observe(network);
    const leader = network.connect("n1");
    for (let round = 0; round < ROUNDS; round += 1) {
      restartClock();
      broadcast(leader, "n1");
      link.publish(liveness("graft", "n1"), NOTHING, "inbox.1");
      void link.flush().then(() => note("pong"));
      await network.pass(100);
      expect(order()).toEqual(["n1", "no responders", "pong"]);
    }
  });

  test("receives the messages of two nodes in either order, each within the jitter", async () => {
    const network = networkOf(JITTERY);
    const { log, order, restartClock } = await observe(network);
    const senders = { n1: network.connect("n1"), n3: network.connect("n3") };
    const firsts = new Set<string>();
    for (let round = 0; round < ROUNDS; round += 1) {
      restartClock();
      for (const [id, link] of Object.entries(senders)) broadcast(link, id);
      await network.pass(100);
      firsts.add(order()[0]);
      expect(log.filter(([, atMs]) => atMs >= 1 && atMs <= 52)).toHaveLength(2);
    }
    expect(firsts).toEqual(new Set(["n1", "n3"]));
  });
});

test("the end of a distant simulated node's connection waits for the messages that have yet to reach NATS", () =>
  expectCrashesInOrder(simulatedNetwork(STEADY, 10)));

test("the fault delay holds only messages, so the report of a crash overtakes them", async () => {
  const network = liveNetwork(undefined);
  const { link, log } = await observe(network);
  const effect = { type: "delay", minMs: 40, maxMs: 40 };
  link.setFaults({ ...NO_FAULTS, links: [{ from: null, to: null, types: null, effect }] });
  const leader = network.connect("n1");
  broadcast(leader, "n1");
  network.crash(leader);
  await network.pass(100);
  expect(log).toEqual([
    ["disconnect", 0],
    ["n1", 40],
  ]);
});
