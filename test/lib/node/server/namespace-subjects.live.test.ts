/** What the client listener accepts on the subjects of a namespace, and where it answers. */
import { expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../../../src/lab/broker/server.ts";
import { connectNats } from "../../../../src/lib/nats/connection.ts";
import type { NatsLink } from "../../../../src/lib/nats/link.ts";
import { NatsClientListener } from "../../../../src/lib/node/server/client-listener.ts";
import { MembersListener } from "../../../../src/lib/node/server/members-listener.ts";
import { MeteredListener } from "../../../../src/lib/operations/diagnostics/metrics/metered-listener.ts";
import { atOnce, type ClientRequest, type OnRequest } from "../../../../src/lib/service/ports/client-listener.ts";
import { unknownNamespace } from "../../../../src/lib/service/ports/store.ts";
import { encodeBatch } from "../../../../src/lib/wire/client-batches.ts";
import { createClientCodec } from "../../../../src/lib/wire/listener-codec.ts";
import { type StoreQuery, storeQueries } from "../../../../src/lib/wire/store-codec.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

const codec = createClientCodec();
const SHOP = "graft.zy.ns.shop";
const SHOP_INBOX = "graft-ns.zy.shop.c.1";

const bare = { type: "propose", clientId: 0, sequence: 0, command: Uint8Array.of(1) } as const;
const command = (target: "machine" | "store" | "extended") => ({ ...bare, pipelining: { floor: 0, target } });
const storeRead = (...parts: StoreQuery[]): ClientRequest => ({
  type: "read",
  consistency: "linearizable",
  query: Buffer.concat(parts.map((part) => storeQueries.encode(part))),
  store: { waitMs: 0 },
});
const GET = { get: { key: "k" } };
const RENEW = { renewLease: { lease: { id: "l" } } };

const REQUESTS: Record<string, ClientRequest> = {
  register: { type: "register" },
  propose: bare,
  submitToMachine: command("machine"),
  submitToStore: command("store"),
  submitExtended: command("extended"),
  read: { type: "read", consistency: "stale", query: Uint8Array.of(1) },
  get: storeRead(GET),
  renewal: storeRead(RENEW),
  renewalBehindGet: storeRead(GET, RENEW),
  awaitClaim: storeRead({ awaitClaim: { leaseId: "l", claim: 1 } }),
};

test("a malformed query that holds both a get and a lease renewal is treated as only one of them, never as both", async () => {
  const { send, queries } = await rig();
  const servedOn = async (kind: string, ...parts: StoreQuery[]) => {
    await send(`${SHOP}.${kind}`, codec.encodeRequest(storeRead(...parts)), SHOP_INBOX);
    return queries.splice(0);
  };
  expect(await servedOn("read", { renewLease: {} }, GET)).toEqual([storeQueries.encode(GET)]);
  expect(await servedOn("propose", GET, RENEW)).toEqual([storeQueries.encode(RENEW)]);
});

async function connected(): Promise<[NatsLink, NatsLink]> {
  const broker = await startBroker();
  onTestFinished(() => broker.close());
  const open = async (name: string) => {
    const link = await connectNats({ servers: [broker.url], name });
    onTestFinished(() => link.close());
    return link;
  };
  return [await open("n1"), await open("client")];
}

async function rig() {
  const [link, client] = await connected();
  const listener = new NatsClientListener({ link, clusterName: "zy", clusterId: "c1", nodeId: "n1" });
  const host = { list: async () => ({ members: [] }) } as never;
  const served: string[] = [];
  const queries: Uint8Array[] = [];
  new MembersListener({ listener, link, clusterName: "zy", host, log: () => {} }).open((request, respond) => {
    if (request.type === "read") queries.push(request.query);
    served.push(request.namespace ?? "default");
    respond({ type: "ok", index: 1, result: new Uint8Array() });
  });
  const replies: { subject: string; bytes: Uint8Array }[] = [];
  for (const inboxes of ["graft-ns.>", "_INBOX.>"])
    client.subscribe(
      inboxes,
      ({ subject, bytes }) => replies.push({ subject, bytes: new Uint8Array(bytes) }),
      () => {},
    );
  await link.flush();
  /** Publishes a message, and returns the namespaces in which it was served, along with the replies. */
  const send = async (subject: string, bytes: Uint8Array, reply: string) => {
    client.publish(subject, bytes, reply);
    for (const each of [client, link, link, client]) await each.flush();
    return { served: served.splice(0), replies: replies.splice(0) };
  };
  /** Returns the names of the requests that are served on `subject`. All others must get INVALID_REQUEST. */
  const acceptedOn = async (subject: string, reply: string) => {
    const accepted: string[] = [];
    for (const [name, request] of Object.entries(REQUESTS)) {
      const { served, replies } = await send(subject, codec.encodeRequest(request), reply);
      const [answer] = replies.map(({ bytes }) => codec.decodeResponse(bytes));
      if (served.length > 0) accepted.push(name);
      else expect(answer, name).toMatchObject({ response: { code: "INVALID_REQUEST", mayHaveExecuted: false } });
    }
    return accepted;
  };
  return { send, queries, acceptedOn };
}

test("a namespace's .read subject accepts only reads of the store, and its .propose subject only the store's other requests", async () => {
  const { acceptedOn } = await rig();
  for (const node of ["", ".n1"]) {
    expect(await acceptedOn(`${SHOP}.read${node}`, SHOP_INBOX)).toEqual(["get"]);
    expect(await acceptedOn(`${SHOP}.propose${node}`, SHOP_INBOX)).toEqual([
      "register",
      "submitExtended",
      "renewal",
      "renewalBehindGet",
      "awaitClaim",
    ]);
  }
});

test("the default namespace is served on the cluster's ordinary .read subject, and not on subjects under ns.default", async () => {
  const { acceptedOn } = await rig();
  expect(await acceptedOn("graft.zy.read", "_INBOX.c.1")).toEqual(Object.keys(REQUESTS).slice(5));
  for (const kind of ["propose", "read"])
    expect(await acceptedOn(`graft.zy.ns.default.${kind}`, "graft-ns.zy.default.c.1")).toEqual([]);
});

test("each request in a batch is served in the namespace of the subject on which the batch arrived", async () => {
  const { send } = await rig();
  const batch = encodeBatch([storeRead(GET), storeRead(GET)].map((read) => codec.encodeRequest(read)));
  expect((await send(`${SHOP}.read`, batch, SHOP_INBOX)).served).toEqual(["shop", "shop"]);
  expect((await send("graft.zy.read", batch, "_INBOX.c.1")).served).toEqual(["default", "default"]);
});

test("a request whose reply subject lies outside its namespace is neither served nor answered", async () => {
  const { send } = await rig();
  const get = codec.encodeRequest(storeRead(GET));
  const foreign = ["_INBOX.c.1", "graft-ns.zy.bank.c.1", "graft-ns.zy.shop2.c.1", "graft-ns.other.shop.c.1"];
  const cases = [
    ...["read", "propose", "who"].flatMap((kind) => foreign.map((reply) => [`${SHOP}.${kind}`, reply] as const)),
    ...["read", "propose", "who", "members"].map((kind) => [`graft.zy.${kind}`, SHOP_INBOX] as const),
    ["graft.zy.ns.a/b.read", "graft-ns.zy.a/b.c.1"] as const,
  ];
  for (const [subject, reply] of cases)
    expect(await send(subject, get, reply), `${subject} ${reply}`).toEqual({ served: [], replies: [] });
  expect((await send(`${SHOP}.who`, new Uint8Array(), SHOP_INBOX)).replies).toMatchObject([{ subject: SHOP_INBOX }]);
});

test("a node's load report shows that NATS refuses its subscriptions to namespace subjects, for as long as the refusals last", async () => {
  const [link] = await connected();
  const subscribe = link.subscribe.bind(link);
  const refusals: (() => void)[] = [];
  link.subscribe = (subject, onFrame, onRefused, queue) => {
    if (!subject.includes(".ns.")) return subscribe(subject, onFrame, onRefused, queue);
    if (queue !== undefined || subject.endsWith(".who")) refusals.push(() => onRefused("Permissions Violation"));
    return { drain: () => {} };
  };
  const clock = new VirtualClock();
  const lines = [] as string[];
  const log = (message: string) => void lines.push(message);
  const listener = new NatsClientListener({ link, clusterName: "zy", clusterId: "c1", nodeId: "n1", clock, log });
  listener.open(() => {});
  expect(listener.load()).not.toHaveProperty("namespacesRefused");
  for (let round = 0; round < 2; round += 1) {
    for (const refuse of refusals) refuse();
    clock.pass(5000);
    expect(listener.load().namespacesRefused).toBe("graft.zy.ns.*.read");
  }
  expect(lines).toEqual([expect.stringContaining("subjects of namespaces")]);
  clock.pass(5000);
  expect(listener.load()).not.toHaveProperty("namespacesRefused");
});

test("an error in a namespace is counted in the NATS service statistics, but its text is not shown there", () => {
  let onRequest: OnRequest = () => {};
  const open = (handler: OnRequest) => {
    onRequest = handler;
  };
  const metered = new MeteredListener({ open, close: () => {} }, new VirtualClock());
  metered.open((_, respond) => respond(unknownNamespace("shop")));
  onRequest({ type: "register", namespace: "shop" }, () => {}, atOnce);
  expect(metered.proposals).toMatchObject({ errors: 1, lastError: "" });
});
