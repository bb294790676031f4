import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { type Broker, startBroker } from "../../../../src/lab/broker/server.ts";
import type { RequestOutcome } from "../../../../src/lib/client/session/transport.ts";
import { connectNats, type NatsLink } from "../../../../src/lib/nats/connection.ts";
import { NatsClientListener } from "../../../../src/lib/node/server/client-listener.ts";
import type { ClientRequest, ClientResponse, Respond } from "../../../../src/lib/service/ports/client-listener.ts";
import { answersFrom, encodeBatch } from "../../../../src/lib/wire/client-batches.ts";
import { encodeExpectedCluster } from "../../../../src/lib/wire/cluster-ids.ts";
import { clientMessageFrom, createClientCodec, encodeAnswers } from "../../../../src/lib/wire/listener-codec.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";
import { CountingRequester } from "./counting-requester.ts";
import { FaultyProxy } from "./faulty-proxy.ts";

const batchFrom = (bytes: Uint8Array) => clientMessageFrom(bytes).batch;

const codec = createClientCodec();
const PROPOSE = "graft.zy.propose";
const READ = "graft.zy.read";
const WAIT_MS = 5000;
const cleanups: (() => Promise<void>)[] = [];
let broker: Broker;

beforeEach(async () => {
  broker = await startBroker();
  cleanups.push(() => broker.close());
});

afterEach(async () => {
  for (const clean of cleanups.splice(0).reverse()) await clean();
});

async function linkTo(url = broker.url): Promise<NatsLink> {
  const link = await connectNats({ servers: [url], name: "test" });
  cleanups.push(() => link.close());
  return link;
}

const proposal = (...command: number[]): Uint8Array =>
  codec.encodeRequest({ type: "propose", clientId: 0, sequence: 0, command: new Uint8Array(command) });

const done = (index: number, result = new Uint8Array()): ClientResponse => ({ type: "ok", index, result });

function responseOf(outcome: RequestOutcome): ClientResponse {
  if (outcome.kind !== "reply") throw new Error(`no reply: ${outcome.kind}`);
  const decoded = codec.decodeResponse(outcome.bytes);
  if (!decoded.ok) throw new Error(decoded.problem);
  return decoded.response;
}

/** Opens a client listener that collects the requests, so that the test can answer them. */
async function clientListener() {
  const link = await linkTo();
  const clientListener = new NatsClientListener({ link, clusterName: "zy", clusterId: "c1", nodeId: "n1" });
  const requested: { request: ClientRequest; respond: Respond }[] = [];
  clientListener.open((request, respond) => requested.push({ request, respond }));
  await link.flush();
  return { link, clientListener, requested };
}

/** Stands in for the leader on NATS. It collects the messages, and the test answers them. */
async function leader() {
  const link = await linkTo();
  const messages: { bytes: Uint8Array; reply: string }[] = [];
  link.subscribe(
    PROPOSE,
    ({ bytes, reply }) => messages.push({ bytes: Uint8Array.from(bytes), reply }),
    () => {},
  );
  await link.flush();
  return { link, messages };
}

async function newRequester(clock?: VirtualClock, url?: string) {
  const link = await linkTo(url);
  const requester = new CountingRequester({ link, clusterName: "zy", ...(clock === undefined ? {} : { clock }) });
  // A new requester asks which node is the leader. Wait until that question has been delivered.
  await link.flush();
  const outcomes: RequestOutcome[] = [];
  const sendRequest = (bytes: Uint8Array, timeoutMs = WAIT_MS): void => {
    const place = outcomes.length;
    outcomes.push({ kind: "timedOut" });
    requester.submit(PROPOSE, bytes, timeoutMs, (outcome) => {
      outcomes[place] = outcome.kind === "reply" ? { kind: "reply", bytes: Uint8Array.from(outcome.bytes) } : outcome;
    });
  };
  return { link, requester, outcomes, sendRequest };
}

/** Waits until all messages sent so far have been delivered. */
async function settled(...links: NatsLink[]): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve));
  for (const link of [...links, ...links]) await link.flush();
}

describe("requests that a client makes in one event-loop turn", () => {
  test("are sent in order in one batch, except the first, which is sent at once", async () => {
    const { link, messages } = await leader();
    const client = await newRequester();
    for (const command of [1, 2, 3, 4]) client.sendRequest(proposal(command));
    expect(client.requester.waiting).toBe(4);
    await settled(client.link, link);
    expect(messages.map(({ bytes }) => batchFrom(bytes)?.map((each) => [...each]) ?? [...bytes])).toEqual([
      [...proposal(1), ...encodeExpectedCluster(null)],
      [2, 3, 4].map((command) => [...proposal(command)]),
    ]);
  });

  test("are split into several messages when one would be too large", async () => {
    const { link, messages } = await leader();
    const client = await newRequester();
    for (let count = 0; count <= 100; count += 1) client.sendRequest(proposal(...new Array<number>(2000).fill(count)));
    await settled(client.link, link);
    const batches = messages.slice(1).map(({ bytes }) => batchFrom(bytes)?.length ?? 1);
    expect(batches.reduce((sum, count) => sum + count)).toBe(100);
    expect(batches.length).toBeGreaterThan(2);
    for (const { bytes } of messages) expect(bytes.length).toBeLessThanOrEqual(64 * 1024);
  });

  test("are sent in batches of at most 64 if they are reads", async () => {
    const link = await linkTo();
    const counts: number[] = [];
    link.subscribe(
      READ,
      ({ bytes }) => counts.push(batchFrom(bytes)?.length ?? 1),
      () => {},
    );
    await link.flush();
    const client = await newRequester();
    const read = codec.encodeRequest({ type: "read", consistency: "linearizable", query: Uint8Array.of(1) });
    for (let count = 0; count < 150; count += 1) client.requester.submit(READ, read, WAIT_MS, () => {});
    await settled(client.link, link);
    expect(counts).toEqual([1, 64, 64, 21]);
  });

  test("each get their own answer, in whatever order the answers arrive", async () => {
    const { link, requested } = await clientListener();
    const client = await newRequester();
    for (const command of [0, 1, 2, 3]) client.sendRequest(proposal(command));
    await settled(client.link, link);
    for (const place of [3, 1]) requested[place]?.respond(done(10 + place, new Uint8Array([place])));
    await settled(link, client.link);
    expect(client.requester.waiting).toBe(2);
    for (const place of [2, 0]) requested[place]?.respond(done(10 + place, new Uint8Array([place])));
    await settled(link, client.link);
    const places = [0, 1, 2, 3];
    expect(client.outcomes.map(responseOf)).toEqual(places.map((place) => done(10 + place, new Uint8Array([place]))));
    expect(client.requester.waiting).toBe(0);
  });

  test("all get the same outcome when there is no leader, or when the whole batch is refused", async () => {
    const client = await newRequester();
    for (const command of [1, 2, 3]) client.sendRequest(proposal(command));
    await settled(client.link);
    expect(client.outcomes).toEqual(new Array(3).fill({ kind: "noResponders" }));
    const { link, messages } = await leader();
    for (const command of [1, 2, 3]) client.sendRequest(proposal(command));
    await settled(client.link, link);
    const refusal = {
      type: "error",
      code: "INVALID_REQUEST",
      message: "no batches here",
      mayHaveExecuted: false,
    } as const;
    for (const { reply } of messages) link.publish(reply, codec.encodeResponse({ ...refusal, leader: null }));
    await settled(link, client.link);
    expect(client.outcomes.slice(3).map(responseOf)).toEqual(new Array(3).fill({ ...refusal, leader: null }));
  });

  test("each time out at their own deadline, and late answers are dropped", async () => {
    const { link, messages } = await leader();
    const clock = new VirtualClock();
    const client = await newRequester(clock);
    for (const timeoutMs of [300, 100, 200]) client.sendRequest(proposal(1), timeoutMs);
    clock.pass(0);
    await settled(client.link, link);
    const waiting: number[] = [];
    for (const byMs of [99, 2, 98, 2, 98, 2]) {
      clock.pass(byMs);
      waiting.push(client.requester.waiting);
    }
    expect(waiting).toEqual([3, 2, 2, 1, 1, 0]);
    for (const { reply } of messages)
      link.publish(reply, encodeAnswers([{ position: 0, response: codec.encodeResponse(done(1)) }]));
    await settled(link, client.link);
    expect(client.outcomes).toEqual(new Array(3).fill({ kind: "timedOut" }));
  });

  test("time out even if they are submitted at the very moment when an earlier request times out", async () => {
    await leader();
    const clock = new VirtualClock();
    const client = await newRequester(clock);
    client.sendRequest(proposal(1), 100);
    clock.at(clock.nowMs() + 100, () => client.sendRequest(proposal(2), 200));
    clock.pass(100);
    expect(client.requester.waiting).toBe(1);
    clock.pass(200);
    expect(client.requester.waiting).toBe(0);
  });

  test("leave no timer running once all of them are answered", async () => {
    const clock = new VirtualClock();
    const client = await newRequester(clock);
    for (const command of [1, 2, 3]) client.sendRequest(proposal(command));
    clock.pass(0);
    expect(clock.pending).toBe(1);
    await settled(client.link);
    expect([client.requester.waiting, clock.pending]).toEqual([0, 0]);
  });

  test("fail as disconnected when the link drops, with wasSent false for those still being batched", async () => {
    const { link, messages } = await leader();
    const proxy = await FaultyProxy.start(broker.port);
    cleanups.push(() => proxy.close());
    const clock = new VirtualClock();
    const client = await newRequester(clock, proxy.url);
    client.sendRequest(proposal(1));
    await settled(client.link, link);
    client.sendRequest(proposal(2));
    const down = new Promise<void>((resolve) => client.link.watch({ onDown: () => resolve() }));
    proxy.hold();
    proxy.cut();
    await down;
    clock.pass(0);
    expect(client.outcomes).toEqual([
      { kind: "disconnected", wasSent: true },
      { kind: "disconnected", wasSent: false },
    ]);
    expect(messages).toHaveLength(1);
  });
});

describe("a new leader", () => {
  test("announces itself after it has subscribed, so a request sent on the announcement is served", async () => {
    const link = await linkTo();
    const other = await linkTo();
    const reported: string[] = [];
    const received = new Promise<void>((resolve) => {
      other.subscribe(
        "graft.zy.events.*",
        ({ subject, bytes }) => {
          reported.push(subject, new TextDecoder().decode(bytes));
          resolve();
        },
        () => {},
      );
    });
    await other.flush();
    const { link: requesting, requester, outcomes, sendRequest } = await newRequester();
    new NatsClientListener({ link, clusterName: "zy", clusterId: "c1", nodeId: "n1" }).open((_, respond) =>
      respond(done(7)),
    );
    await received;
    await requesting.flush();
    sendRequest(proposal(1));
    await settled(requesting, link);
    expect(requester.waiting).toBe(0);
    expect(reported).toEqual(["graft.zy.events.n1", '{"type":"listens","node":"n1","clusterId":"c1"}']);
    expect(outcomes.map(responseOf)).toEqual([done(7)]);
  });

  test("announces itself, and a client's unanswered requests then end with leaderChanged", async () => {
    const { link } = await leader();
    const client = await newRequester();
    await client.link.flush();
    client.sendRequest(proposal(1));
    client.sendRequest(proposal(2));
    let reported = 0;
    client.requester.onLeader(() => {
      reported += 1;
    });
    client.requester.onLeader(() => {
      reported += 100;
    })();
    await settled(client.link, link);
    const send = async (text: string): Promise<void> => {
      link.publish("graft.zy.events.n2", new TextEncoder().encode(text));
      await settled(link, client.link);
    };
    for (const text of ["", "{", "null", '{"type":"stops"}']) await send(text);
    expect([client.requester.waiting, reported]).toEqual([2, 0]);
    for (let count = 0; count < 2; count += 1) await send('{"type":"listens","node":"n2","clusterId":"c1"}');
    expect([client.requester.waiting, reported, client.requester.leaderAnnouncements]).toEqual([0, 1, 2]);
    expect(client.outcomes).toEqual([{ kind: "leaderChanged" }, { kind: "leaderChanged" }]);
  });
});

describe("a batch of requests that reaches the leader", () => {
  test("is served request by request, and only the malformed or misaddressed ones are refused", async () => {
    const { link, clientListener: opened, requested } = await clientListener();
    const read = codec.encodeRequest({ type: "read", consistency: "stale", query: new Uint8Array() });
    const other = await linkTo();
    const answers: [number, ClientResponse][] = [];
    other.subscribe(
      "_INBOX.batch",
      ({ bytes }) => {
        for (const { position, response } of answersFrom(bytes) ?? [])
          answers.push([position, responseOf({ kind: "reply", bytes: response })]);
      },
      () => {},
    );
    other.publish(PROPOSE, encodeBatch([proposal(1), new Uint8Array([0xff]), read, proposal(2)]), "_INBOX.batch");
    await settled(other, link);
    expect(requested.map(({ request }) => request.type)).toEqual(["propose", "propose"]);
    for (const [place, { respond }] of requested.entries()) respond(done(place + 1));
    await settled(link, other);
    const shown = answers.map(([position, response]) => [
      position,
      response.type === "ok" ? response.index : response.code,
    ]);
    expect(shown.sort()).toEqual([
      [0, 1],
      [1, "INVALID_REQUEST"],
      [2, "INVALID_REQUEST"],
      [3, 2],
    ]);
    expect(opened.counters).toMatchObject({ requests: 4, refused: 2 });
  });

  test("is answered in several messages if its results do not fit into one", async () => {
    const { link, requested } = await clientListener();
    const client = await newRequester();
    for (let count = 0; count < 4; count += 1) client.sendRequest(proposal(count));
    await settled(client.link, link);
    const large = new Uint8Array(700 * 1024).fill(1);
    for (const { respond } of requested) respond(done(1, large));
    await settled(link, client.link);
    const responses = client.outcomes.map(responseOf);
    const sizes = responses.map((response) => (response.type === "ok" ? response.result.length : response.code));
    expect(sizes).toEqual(new Array(4).fill(large.length));
  });

  test("gets NOT_LEADER for each request if the client listener has just closed", async () => {
    const { link, clientListener: opened } = await clientListener();
    opened.open((_, respond) => {
      respond(done(1));
      opened.close();
    });
    await link.flush();
    const client = await newRequester();
    for (const command of [1, 2, 3]) client.sendRequest(proposal(command));
    await settled(client.link, link);
    await settled(link, client.link);
    expect(responseOf(client.outcomes[0] ?? { kind: "timedOut" })).toEqual(done(1));
    for (const outcome of client.outcomes.slice(1))
      expect(responseOf(outcome)).toMatchObject({ code: "NOT_LEADER", mayHaveExecuted: false });
    expect(opened.counters.late).toBe(2);
  });
});

test("large answers arrive whole at the client, even when they overflow the socket's send buffer", async () => {
  const { link, requested } = await clientListener();
  const client = await newRequester();
  const read = codec.encodeRequest({ type: "read", consistency: "linearizable", query: Uint8Array.of(1) });
  const replies = Array.from({ length: 100 }, (_, at) =>
    client.requester.request(READ, read, WAIT_MS, { isUrgent: at % 2 === 0 }),
  );
  await settled(client.link, link);
  const result = new Uint8Array(200 * 1024).fill(7);
  // The broker shares this thread and reads nothing during the loop, so the answers fill the socket's buffer.
  for (const { respond } of requested) respond(done(1, result));
  expect(link.isDrained).toBe(false);
  for (const response of (await Promise.all(replies)).map(responseOf))
    expect(response.type === "ok" && Buffer.compare(response.result, result)).toBe(0);
});
