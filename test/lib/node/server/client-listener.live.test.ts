import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { type Broker, startBroker } from "../../../../src/lab/broker/server.ts";
import type { RequestOutcome } from "../../../../src/lib/client/session/transport.ts";
import { connectNats, type NatsLink } from "../../../../src/lib/nats/connection.ts";
import { NatsClientListener } from "../../../../src/lib/node/server/client-listener.ts";
import type { ClientRequest, ClientResponse, Respond } from "../../../../src/lib/service/ports/client-listener.ts";
import { encodeBatch } from "../../../../src/lib/wire/client-batches.ts";
import { createClientCodec } from "../../../../src/lib/wire/listener-codec.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";
import { CountingRequester } from "../transport/counting-requester.ts";
import { FaultyProxy } from "../transport/faulty-proxy.ts";

const codec = createClientCodec();
const cleanups: (() => Promise<void>)[] = [];
let broker: Broker;

beforeEach(async () => {
  broker = await startBroker();
  cleanups.push(() => broker.close());
});

afterEach(async () => {
  for (const clean of cleanups.splice(0).reverse()) await clean();
});

async function linkTo(name: string, url = broker.url): Promise<NatsLink> {
  const link = await connectNats({ servers: [url], name });
  cleanups.push(() => link.close());
  return link;
}

async function node(name: string) {
  const link = await linkTo(name);
  const clientListener = new NatsClientListener({ link, clusterName: "zy", clusterId: "c1", nodeId: name });
  const requests: ClientRequest[] = [];
  const serve = (request: ClientRequest, respond: Respond): void => {
    requests.push(request.type === "propose" ? { ...request, command: new Uint8Array(request.command) } : request);
    respond({ type: "ok", index: requests.length, result: new TextEncoder().encode(name) });
  };
  return { link, clientListener, requests, serve };
}

/** Waits until all messages sent so far, and the replies to them, have been delivered. */
async function settled(...links: NatsLink[]): Promise<void> {
  for (const link of [...links, ...links]) await link.flush();
}

async function client() {
  const link = await linkTo("client");
  const requester = new CountingRequester({ link, clusterName: "zy" });
  // A new requester asks which node is the leader. Wait until that question has been delivered.
  await link.flush();
  return { link, requester };
}

const PROPOSE = "graft.zy.propose";
const READ = "graft.zy.read";
const WAIT_MS = 5000;
const propose: ClientRequest = { type: "propose", clientId: 0, sequence: 0, command: new Uint8Array([1, 2, 3]) };
const read: ClientRequest = { type: "read", consistency: "linearizable", query: new Uint8Array([4]) };

function responseOf(outcome: RequestOutcome): ClientResponse {
  if (outcome.kind !== "reply") throw new Error(`no reply: ${outcome.kind}`);
  const decoded = codec.decodeResponse(outcome.bytes);
  if (!decoded.ok) throw new Error(decoded.problem);
  return decoded.response;
}

describe("a command that NATS delivers twice", () => {
  const command = codec.encodeRequest({ ...propose, clientId: 7, sequence: 1 });
  const refusal = { type: "error", code: "OVERLOADED", message: "", mayHaveExecuted: false, leader: null } as const;

  test.each([
    ["alone", command],
    ["in a batch", encodeBatch([codec.encodeRequest({ type: "register" }), command])],
  ])("is not executed on its second delivery if the first was refused (sent %s)", async (_, bytes) => {
    const { link, clientListener, requests, serve } = await node("n1");
    const requesting = await linkTo("client");
    const send = async (reply: string): Promise<void> => {
      await link.flush();
      requesting.publish(PROPOSE, bytes, reply);
      await settled(requesting, link);
    };
    clientListener.open((_request, respond) => respond(refusal));
    await send("_INBOX.first");
    clientListener.open(serve);
    await send("_INBOX.first");
    expect(requests).toEqual([]);
    await send("_INBOX.second");
    expect(requests.at(-1)).toMatchObject({ clientId: 7 });
  });

  test("gets no refusal for its second delivery if the first was accepted, even if the node has stopped serving clients", async () => {
    const { link, clientListener } = await node("n1");
    const requesting = await linkTo("client");
    clientListener.open(() => clientListener.close());
    await link.flush();
    for (let copy = 0; copy < 2; copy++) requesting.publish(PROPOSE, command, "_INBOX.first");
    await settled(requesting, link);
    expect(clientListener.counters).toMatchObject({ requests: 2, late: 0 });
  });
});

describe("the client listener", () => {
  test("serves requests while it is open, and clients get noResponders before and afterwards", async () => {
    const { link, clientListener, requests, serve } = await node("n1");
    const { link: requesting, requester } = await client();
    const sendRequest = (subject: string, request: ClientRequest) =>
      requester.request(subject, codec.encodeRequest(request), WAIT_MS);
    expect(await sendRequest(PROPOSE, propose)).toEqual({ kind: "noResponders" });
    clientListener.open(serve);
    await settled(link, requesting);
    expect(responseOf(await sendRequest(PROPOSE, propose))).toMatchObject({ type: "ok", index: 1 });
    expect(responseOf(await sendRequest(READ, read))).toMatchObject({ type: "ok", index: 2 });
    expect(requests).toEqual([propose, read]);
    clientListener.close();
    await link.flush();
    expect([await sendRequest(PROPOSE, propose), await sendRequest(READ, read)]).toEqual([
      { kind: "noResponders" },
      { kind: "noResponders" },
    ]);
    clientListener.open(serve);
    await settled(link, requesting);
    expect(responseOf(await sendRequest(PROPOSE, { type: "register" }))).toMatchObject({ type: "ok", index: 3 });
  });

  test.each([
    ["an old and a new leader", "n2", PROPOSE],
    // The second node belongs to another cluster or was replaced. One node could refuse what the other executes.
    ["two nodes of one name", "n1", "graft.zy.propose.n1"],
  ])("answers each request exactly once when %s are both listening", async (_, name, subject) => {
    const older = await node("n1");
    const newer = await node(name);
    for (const { link, clientListener, serve } of [older, newer]) {
      clientListener.open(serve);
      await link.flush();
    }
    const { link } = await client();
    const answers: string[] = [];
    link.subscribe(
      "_INBOX.counted.*",
      ({ subject }) => answers.push(subject),
      () => {},
    );
    const subjects = Array.from({ length: 20 }, (_, count) => `_INBOX.counted.${count}`);
    for (const reply of subjects) link.publish(subject, codec.encodeRequest(propose), reply);
    for (const each of [link, older.link, newer.link, link]) await each.flush();
    expect(answers.sort()).toEqual(subjects.sort());
    expect(older.requests.length + newer.requests.length).toBe(20);
  });

  test("refuses a request that is malformed, too large, or on the wrong subject", async () => {
    const { link, clientListener, requests, serve } = await node("n1");
    clientListener.open(serve);
    await settled(link);
    const { requester } = await client();
    const wide = createClientCodec({ commandBytesMax: 300 * 1024 });
    const large = wide.encodeRequest({ ...propose, command: new Uint8Array(257 * 1024) });
    const requested: [string, Uint8Array, string][] = [
      [PROPOSE, new Uint8Array([0xff]), "INVALID_REQUEST"],
      [PROPOSE, new Uint8Array(), "INVALID_REQUEST"],
      [PROPOSE, large, "TOO_LARGE"],
      [PROPOSE, codec.encodeRequest(read), "INVALID_REQUEST"],
      [READ, codec.encodeRequest(propose), "INVALID_REQUEST"],
    ];
    for (const [subject, bytes, code] of requested) {
      const response = responseOf(await requester.request(subject, bytes, WAIT_MS));
      expect(response).toMatchObject({ type: "error", code, mayHaveExecuted: false });
    }
    expect([requests, clientListener.counters.refused]).toEqual([[], 5]);
  });

  test("drops a request whose reply subject is missing or reserved", async () => {
    const { link, clientListener, requests, serve } = await node("n1");
    clientListener.open(serve);
    await link.flush();
    const { link: other } = await client();
    for (const reply of [undefined, "graft.zy.from.n1.all", PROPOSE, "graft-alive.zy.n2", "$SYS.x"])
      other.publish(PROPOSE, codec.encodeRequest(propose), reply);
    await other.flush();
    await link.flush();
    expect([requests, clientListener.counters.unanswerable]).toEqual([[], 5]);
  });

  test("answers NOT_LEADER to a request that arrives just as it closes", async () => {
    const { link, clientListener, requests, serve } = await node("n1");
    const { link: requesting, requester } = await client();
    // The requests are handled in order, so the first one closes the listener before the second is read.
    clientListener.open((request, respond) => {
      serve(request, respond);
      clientListener.close();
    });
    await settled(link, requesting);
    const bytes = codec.encodeRequest(propose);
    const first = requester.request(PROPOSE, bytes, WAIT_MS);
    const second = requester.request(PROPOSE, bytes, WAIT_MS);
    expect(responseOf(await first)).toMatchObject({ type: "ok" });
    expect(responseOf(await second)).toMatchObject({ code: "NOT_LEADER", mayHaveExecuted: false });
    expect([requests.length, clientListener.counters.late]).toEqual([1, 1]);
  });

  test("sends one answer even if respond is called twice", async () => {
    const { link, clientListener } = await node("n1");
    clientListener.open((_, respond) => {
      for (const index of [1, 2]) respond({ type: "ok", index, result: new Uint8Array() });
    });
    await link.flush();
    const { link: other } = await client();
    const answers: ClientResponse[] = [];
    other.subscribe(
      "_INBOX.once",
      ({ bytes }) => answers.push(responseOf({ kind: "reply", bytes })),
      () => {},
    );
    other.publish(PROPOSE, codec.encodeRequest(propose), "_INBOX.once");
    for (const each of [other, link, other]) await each.flush();
    expect(answers).toEqual([{ type: "ok", index: 1, result: new Uint8Array() }]);
  });

  test("answers TOO_LARGE when the result exceeds the server's max_payload", async () => {
    const { link, clientListener } = await node("n1");
    clientListener.open((_, respond) => respond({ type: "ok", index: 1, result: new Uint8Array(1024 * 1024) }));
    await settled(link);
    const { requester } = await client();
    const sendRequest = async (subject: string, request: ClientRequest) =>
      responseOf(await requester.request(subject, codec.encodeRequest(request), WAIT_MS));
    expect(await sendRequest(PROPOSE, propose)).toMatchObject({ code: "TOO_LARGE", mayHaveExecuted: true });
    expect(await sendRequest(READ, read)).toMatchObject({ code: "TOO_LARGE", mayHaveExecuted: false });
  });

  test("logs once that it has no permission to answer clients", async () => {
    const link = await linkTo("n1");
    const watching = vi.spyOn(link, "watch");
    const logged: unknown[] = [];
    new NatsClientListener({
      link,
      clusterName: "zy",
      clusterId: "c1",
      nodeId: "n1",
      log: (...line) => logged.push(line),
    });
    const refuse = watching.mock.calls[0]?.[0].onPublicationRefused;
    for (const subject of ["graft.zy.events.n1", "replies.a.1", "_INBOX.a.2"]) refuse?.(subject, "not permitted");
    const values = { subject: "replies.a.1", reason: "not permitted" };
    expect(logged).toEqual([["NATS does not let this node answer clients", values]]);
  });

  test("drops an answer while it is disconnected from NATS, and counts the drop", async () => {
    const proxy = await FaultyProxy.start(broker.port);
    cleanups.push(() => proxy.close());
    const link = await linkTo("n1", proxy.url);
    const clientListener = new NatsClientListener({ link, clusterName: "zy", clusterId: "c1", nodeId: "n1" });
    const requested = new Promise<Respond>((resolve) => clientListener.open((_, respond) => resolve(respond)));
    await settled(link);
    const { requester } = await client();
    void requester.request(PROPOSE, codec.encodeRequest(propose), WAIT_MS);
    const respond = await requested;
    const down = new Promise<void>((resolve) => link.watch({ onDown: () => resolve() }));
    proxy.hold();
    proxy.cut();
    await down;
    respond({ type: "ok", index: 1, result: new Uint8Array() });
    expect([clientListener.counters.droppedDisconnected, requester.waiting]).toEqual([1, 1]);
    requester.close();
  });
});

describe("a client's Requester", () => {
  test("gives each request its own answer, through one subscription", async () => {
    const { link, clientListener } = await node("n1");
    clientListener.open((request, respond) => {
      if (request.type === "propose") respond({ type: "ok", index: 1, result: request.command });
    });
    await link.flush();
    const { link: other, requester } = await client();
    await other.flush();
    const before = broker.stats().subscriptions;
    const requested = Array.from({ length: 100 }, (_, place) =>
      requester.request(PROPOSE, codec.encodeRequest({ ...propose, command: new Uint8Array([place]) }), WAIT_MS),
    );
    const results = (await Promise.all(requested)).map((outcome) => {
      const response = responseOf(outcome);
      return response.type === "ok" ? response.result[0] : -1;
    });
    expect(results).toEqual(requested.map((_, place) => place));
    expect([broker.stats().subscriptions, requester.waiting]).toEqual([before, 0]);
  });

  test("reports timedOut at the deadline and not before, and drops a later answer", async () => {
    const { link } = await node("n1");
    const replies: string[] = [];
    link.subscribe(
      PROPOSE,
      ({ reply }) => replies.push(reply),
      () => {},
    );
    await link.flush();
    const clock = new VirtualClock();
    const other = await linkTo("client");
    const requester = new CountingRequester({
      link: other,
      clusterName: "zy",
      ...(clock === undefined ? {} : { clock }),
    });
    const settled: RequestOutcome[] = [];
    const requested = requester.request(PROPOSE, new Uint8Array([1]), 100).then((outcome) => settled.push(outcome));
    clock.pass(99);
    await other.flush();
    expect([settled, requester.waiting]).toEqual([[], 1]);
    clock.pass(2);
    await requested;
    await link.flush();
    link.publish(replies[0] ?? "", new Uint8Array([2]));
    await link.flush();
    await other.flush();
    expect([settled, requester.waiting]).toEqual([[{ kind: "timedOut" }], 0]);
  });

  test("reports disconnected when NATS is lost, with wasSent false for requests made afterwards", async () => {
    const { link } = await node("n1");
    link.subscribe(
      PROPOSE,
      () => {},
      () => {},
    );
    await link.flush();
    const proxy = await FaultyProxy.start(broker.port);
    cleanups.push(() => proxy.close());
    const other = await linkTo("client", proxy.url);
    const requester = new CountingRequester({ link: other, clusterName: "zy" });
    await other.flush();
    const requested = requester.request(PROPOSE, new Uint8Array([1]), WAIT_MS);
    proxy.hold();
    proxy.cut();
    expect(await requested).toEqual({ kind: "disconnected", wasSent: true });
    expect(await requester.request(PROPOSE, new Uint8Array([1]), WAIT_MS)).toEqual({
      kind: "disconnected",
      wasSent: false,
    });
  });

  test("settles pending requests when it is closed, and sends no more", async () => {
    const { link } = await node("n1");
    link.subscribe(
      PROPOSE,
      () => {},
      () => {},
    );
    await settled(link);
    const { requester } = await client();
    const requested = requester.request(PROPOSE, new Uint8Array([1]), WAIT_MS);
    requester.close();
    expect(await requested).toEqual({ kind: "closed", wasSent: true });
    expect(await requester.request(PROPOSE, new Uint8Array([1]), WAIT_MS)).toEqual({ kind: "closed", wasSent: false });
  });

  test("wakes the callers that wait for a leader when it is closed", async () => {
    const { requester } = await client();
    const reported = new Promise<void>((resolve) => requester.onLeader(resolve));
    requester.close();
    await reported;
  });

  test("rejects a request above max_payload with TOO_LARGE, and stays usable", async () => {
    const { requester } = await client();
    const requested = requester.request(PROPOSE, new Uint8Array(2 * 1024 * 1024), WAIT_MS);
    await expect(requested).rejects.toMatchObject({ code: "TOO_LARGE" });
    expect(await requester.request(PROPOSE, new Uint8Array([1]), WAIT_MS)).toEqual({ kind: "noResponders" });
  });
});
