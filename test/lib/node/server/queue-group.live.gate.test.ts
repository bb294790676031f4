/**
 * Tests the NATS queue group through which leaders receive requests. A dead connection in the group must not keep
 * requests waiting, and two live nodes must never execute the same request.
 */
import { afterEach, beforeEach, expect, onTestFinished, test } from "vitest";
import { type Broker, startBroker } from "../../../../src/lab/broker/server.ts";
import { connectNats } from "../../../../src/lib/nats/connection.ts";
import type { NatsLink } from "../../../../src/lib/nats/link.ts";
import { LEADERS } from "../../../../src/lib/nats/subjects.ts";
import { NatsClientListener } from "../../../../src/lib/node/server/client-listener.ts";
import { CLEAN_REQUESTS, EXTRA_MEMBERS, ROLL_CALL_MS } from "../../../../src/lib/node/server/queue-group.ts";
import { createClientCodec } from "../../../../src/lib/wire/listener-codec.ts";
import { listenerIn } from "../../../../src/lib/wire/listener-events.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const codec = createClientCodec();
const PROPOSAL = codec.encodeRequest({ type: "propose", clientId: 0, sequence: 0, command: new Uint8Array([1]) });
const READ = codec.encodeRequest({ type: "read", consistency: "linearizable", query: new Uint8Array([1]) });
const ignore = (): void => {};

let broker: Broker;
let clock: VirtualClock;
let links: NatsLink[];

beforeEach(async () => {
  // Make the broker deliver to the members of a queue group in turn, instead of at random.
  let turn = 0;
  broker = await startBroker({ chooseMember: (members) => turn++ % members });
  clock = new VirtualClock();
  links = [];
});

afterEach(async () => {
  await Promise.all(links.map((link) => link.close()));
  await broker.close();
});

async function connect(): Promise<NatsLink> {
  const link = await connectNats({ servers: [broker.url], name: "test" });
  links.push(link);
  return link;
}

/** Delivers everything that has been sent, and the answers to it. No time passes. */
async function settle(): Promise<void> {
  for (let round = 0; round < 5; round++) {
    for (const link of links) await link.flush();
    clock.pass(0);
  }
}

async function leader(nodeId: string, link?: NatsLink) {
  const clientListener = new NatsClientListener({
    link: link ?? (await connect()),
    clusterName: "zy",
    clusterId: "c1",
    nodeId,
    clock,
  });
  const node = {
    listener: clientListener,
    executed: 0,
    open: () => clientListener.open((_, respond) => respond(done(++node.executed))),
  };
  node.open();
  onTestFinished(() => clientListener.close());
  await settle();
  return node;
}

const done = (index: number) => ({ type: "ok", index, result: new Uint8Array() }) as const;

/** Adds a queue group member that never answers, like a connection that a frozen NATS server has left behind. */
async function deadMember(subject: string) {
  const subscription = (await connect()).subscribe(subject, ignore, ignore, LEADERS);
  await settle();
  return subscription;
}

/**
 * Sends `count` requests, and waits for the leader to ask who else is listening. Returns how many requests got each
 * kind of answer.
 */
async function send(subject: string, count: number, inboxPrefix = ""): Promise<Record<string, number>> {
  const link = await connect();
  const inbox = inboxPrefix + link.newInbox();
  const answers = new Map(Array.from({ length: count }, (_, i) => [`${inbox}.${i}`, [] as string[]]));
  link.subscribe(
    `${inbox}.*`,
    (frame) => {
      const decoded = codec.decodeResponse(frame.bytes);
      if (!decoded.ok) throw new Error(decoded.problem);
      const { response } = decoded;
      answers.get(frame.subject)?.push(response.type === "ok" ? "ok" : `${response.code}:${response.mayHaveExecuted}`);
    },
    ignore,
  );
  for (const reply of answers.keys()) link.publish(subject, subject.includes("read") ? READ : PROPOSAL, reply);
  await settle();
  clock.pass(ROLL_CALL_MS);
  await settle();
  const counts: Record<string, number> = {};
  for (const key of [...answers.values()].map((all) => all.join() || "none")) counts[key] = (counts[key] ?? 0) + 1;
  return counts;
}

test.each(["graft.zy.propose", "graft.zy.propose.n1", "graft.zy.read", "graft.zy.read.n1"])(
  "a client whose request on %s went to a dead queue group member is told to retry, and few requests go to that member afterwards",
  async (subject) => {
    await deadMember(subject);
    const node = await leader("n1");
    expect(await send(subject, 20)).toEqual({ ok: 10, "UNCERTAIN:true": 10 });
    expect(await send(subject, 90)).toEqual({ ok: 80, "UNCERTAIN:true": 10 });
    expect(node.executed).toBe(90);
  },
);

test.each([
  ["an old and a new leader", "n2", "graft.zy.propose"],
  ["two nodes of one id", "n1", "graft.zy.propose.n1"],
])(
  "when %s are both in the queue group, exactly one of them executes and answers each request",
  async (_, id, subject) => {
    const older = await leader("n1");
    const newer = await leader(id);
    expect([await send(subject, 20), await send(subject, 20)]).toEqual([{ ok: 20 }, { ok: 20 }]);
    expect([older.executed, newer.executed]).toEqual([20, 20]);
  },
);

test.each([
  ["again when a later rival leaves", 1, ["n1", "n2", "n1"]],
  ["only once when its predecessor leaves", 0, ["n1", "n2"]],
])("a leader announces itself to clients %s", async (_, leaving, expected) => {
  const announced: (string | null)[] = [];
  (await connect()).subscribe("graft.zy.events.*", ({ bytes }) => announced.push(listenerIn(bytes)), ignore);
  await settle();
  const nodes = [await leader("n1"), await leader("n2")];
  nodes[leaving]?.listener.close();
  await settle();
  expect(announced.filter((node) => node !== null)).toEqual(expected);
});

test("when an old leader answers a request and then stops listening, the client gets that answer and no request to retry", async () => {
  const link = await connect();
  const older = new NatsClientListener({ link, clusterName: "zy", clusterId: "c1", nodeId: "n1", clock });
  older.open((_, respond) => {
    respond(done(1));
    older.close();
  });
  await settle();
  await leader("n2");
  expect(await send("graft.zy.propose", 1)).toEqual({ ok: 1 });
});

test("a node never executes a request that NATS gave to another queue group member, even if that member seems dead", async () => {
  let executedElsewhere = 0;
  (await connect()).subscribe("graft.zy.propose.n1", () => executedElsewhere++, ignore, LEADERS);
  const node = await leader("n1");
  await send("graft.zy.propose.n1", 20);
  await send("graft.zy.propose.n1", 90);
  expect(node.executed + executedElsewhere).toBe(110);
});

test("a node that has made extra subscriptions to draw requests away from a dead queue group member drops them once that member is gone", async () => {
  const subject = "graft.zy.propose.n1";
  const dead = await deadMember(subject);
  const node = await leader("n1");
  await send(subject, 2);
  dead.drain();
  await settle();
  const before = broker.stats().subscriptions;
  expect(await send(subject, CLEAN_REQUESTS)).toEqual({ ok: CLEAN_REQUESTS });
  // The count grows by one because each call of `send` leaves its inbox subscription open.
  expect(broker.stats().subscriptions).toBe(before + 1 - (EXTRA_MEMBERS + 1));
  node.listener.close();
  await settle();
  expect(broker.stats().subscriptions).toBe(2);
});

test("after another node has announced itself as leader, the leader again detects requests that go to a dead queue group member", async () => {
  await leader("n1");
  await send("graft.zy.propose", CLEAN_REQUESTS);
  (await leader("n2")).listener.close();
  await deadMember("graft.zy.propose");
  expect(await send("graft.zy.propose", 20)).toEqual({ ok: 10, "UNCERTAIN:true": 10 });
});

test("when a namespace's request goes to a dead queue group member, the client is told to retry only if its reply subject is in that namespace", async () => {
  const subject = "graft.zy.ns.shop.propose";
  await deadMember(subject);
  await leader("n1");
  expect(await send(subject, 20, "graft-ns.zy.bank.")).toEqual({ none: 20 });
  expect(await send(subject, 20, "graft-ns.zy.shop.")).toMatchObject({ "UNCERTAIN:true": 10 });
});

test("a node still serves clients if NATS permits it to subscribe only as a member of the queue group", async () => {
  const link = await connect();
  const subscribe = link.subscribe.bind(link);
  let refused = 0;
  link.subscribe = (subject, onFrame, onRefused, queue) => {
    if (queue !== undefined || !/propose|read/.test(subject)) return subscribe(subject, onFrame, onRefused, queue);
    refused += 1;
    queueMicrotask(() => onRefused("not permitted"));
    return { drain: ignore };
  };
  const node = await leader("n1", link);
  node.open();
  await settle();
  expect([await send("graft.zy.propose", 2), refused]).toEqual([{ ok: 2 }, 8]);
});

test("a leader detects a dead queue group member even without permission to subscribe to the subjects that carry its own node id", async () => {
  const link = await connect();
  const subscribe = link.subscribe.bind(link);
  link.subscribe = (subject, onFrame, onRefused, queue) => {
    if (!subject.endsWith(".n1")) return subscribe(subject, onFrame, onRefused, queue);
    const refusal = setImmediate(() => onRefused("not permitted"));
    return { drain: () => clearImmediate(refusal) };
  };
  await deadMember("graft.zy.propose");
  await leader("n1", link);
  expect(await send("graft.zy.propose", 20)).toEqual({ ok: 10, "UNCERTAIN:true": 10 });
});
