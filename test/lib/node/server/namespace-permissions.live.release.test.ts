/**
 * Namespaces on real servers, under the permissions that `natsConfig` prints. Every other user sends every request of
 * the protocol with the session, lease, fence, cursor and reply prefix of the namespace `bank`.
 */
import { describe, expect, onTestFinished, test } from "vitest";
import { connect } from "../../../../src/lib/client/connect.ts";
import { connectNats, type NatsOptions } from "../../../../src/lib/nats/connection.ts";
import { connectOperator } from "../../../../src/lib/operations/manage/operator.ts";
import { natsConfig } from "../../../../src/lib/operations/nats-config/nats-config.ts";
import type { ClientRequest, ClientResponse, Target } from "../../../../src/lib/service/ports/client-listener.ts";
import { encodeCommand, encodeQuery } from "../../../../src/lib/store/keys/format.ts";
import { encodeBatch } from "../../../../src/lib/wire/client-batches.ts";
import { createClientCodec } from "../../../../src/lib/wire/listener-codec.ts";
import {
  type Cursor,
  type ExtendedCommand,
  extendedCommands,
  loggedCommands,
  RefusalCode,
  type StoreQuery,
  storeQueries,
  storeResults,
} from "../../../../src/lib/wire/store-codec.ts";
import { REAL_SERVERS } from "../../../conformance/servers.ts";
import { eventually } from "../../../support/eventually.ts";
import { clusterUnder } from "../../operations/operator/cluster-under.ts";

const codec = createClientCodec();
const CONFIGURATION = natsConfig({
  clients: [
    { namespace: "bank" },
    { namespace: "bank", readOnly: true },
    { namespace: "shop" },
    { namespace: "default", user: "client" },
  ],
}).text;

/** A marker that occurs only in the data of the namespace `bank`, so a reply that contains it reveals a leak. */
const SECRET = "classified";
const LEASE = { id: "the-lease-of-the-bank" };
const BANK = "graft.graft.ns.bank";
const BANK_INBOX = "graft-ns.graft.bank";

/** Connects as a NATS user that sends raw protocol requests, and records every message that arrives under `inbox`. */
async function rawUser(login: NatsOptions, inbox: string) {
  const link = await connectNats(login);
  onTestFinished(() => link.close());
  const received = new Map<string, Buffer>();
  const waiting = new Map<string, () => void>();
  const forbidden = new Set<string>();
  link.watch({ onPublicationRefused: (subject) => forbidden.add(subject) });
  link.subscribe(
    `${inbox}.>`,
    ({ subject, bytes }) => {
      received.set(subject, Buffer.from(bytes));
      waiting.get(subject)?.();
    },
    () => {},
  );
  let requests = 0;
  const send = (subject: string, bytes: Uint8Array, prefix = inbox): string => {
    const reply = `${prefix}.${login.name}.${++requests}`;
    link.publish(subject, bytes, reply);
    return reply;
  };
  const request = async (subject: string, message: ClientRequest): Promise<ClientResponse> => {
    const reply = send(subject, codec.encodeRequest(message));
    await new Promise<void>((resolve) => waiting.set(reply, resolve));
    const decoded = codec.decodeResponse(received.get(reply) ?? new Uint8Array());
    if (!decoded.ok) throw new Error(`${subject}: ${decoded.problem}`);
    return decoded.response;
  };
  const result = async (subject: string, message: ClientRequest) => {
    const response = await request(subject, message);
    if (response.type === "error") throw new Error(response.message);
    return storeResults.decode(response.result);
  };
  return { link, received, forbidden, send, request, result };
}

const submit = (command: Uint8Array, target: Target = "extended", clientId = 0, sequence = 0): ClientRequest => ({
  type: "propose",
  clientId,
  sequence,
  command,
  pipelining: { floor: sequence, target },
});
const execute = (command: ExtendedCommand, clientId = 0, sequence = 0) =>
  submit(extendedCommands.encode(command), "extended", clientId, sequence);
const read = (query: StoreQuery | Uint8Array): ClientRequest => ({
  type: "read",
  consistency: "linearizable",
  query: query instanceof Uint8Array ? query : storeQueries.encode(query),
  store: { waitMs: 0 },
});

interface Stolen {
  readonly clientId: number;
  readonly token: number;
  readonly cursor: Cursor;
}

function everyRequest({ clientId, token, cursor }: Stolen): ClientRequest[] {
  const fence = { leaseId: LEASE.id, claim: 1, token };
  const writes = [{ key: "key", value: Buffer.from("changed") }];
  const commands = [
    ...[
      { transaction: { writes, fence } },
      { transaction: { writes: [{ key: "key", ephemeral: true }], lease: LEASE } },
      { acquire: { lease: LEASE, claim: 2, name: "job" } },
      { acquireLocks: { lease: LEASE, claim: 3, names: ["job", "other"] } },
      { release: { lease: LEASE, claim: 1 } },
      { revokeLease: LEASE },
      { grantLease: { ...LEASE, ttlMs: 200, presence: `${BANK_INBOX}.probe` } },
      { setLimits: { limits: [{ name: "watchers", value: 7 }] } },
      { increment: { key: "key", by: 1, fence } },
      { deletePrefix: { prefix: "k" } },
    ].map((command) => extendedCommands.encode(command)),
    encodeCommand({ type: "put", key: "key", value: Buffer.from("changed") }),
    loggedCommands.encode({ deleteNamespace: { namespace: "bank" } }),
  ];
  const queries = [
    { get: { key: "key" } },
    { watch: { after: cursor } },
    { watchMany: { prefixes: [""], after: [cursor] } },
    { renewLease: { lease: LEASE } },
    { awaitClaim: { leaseId: LEASE.id, claim: 1 } },
    { observeElection: { name: "job" } },
    { listLocks: {} },
    { getLimits: {} },
    { listKeys: { limit: 10 } },
    { countKeys: {} },
  ];
  const get = encodeQuery({ type: "get", key: "key" });
  return [
    { type: "register" },
    { type: "read", consistency: "stale", query: get },
    ...[get, ...queries].map(read),
    ...commands.flatMap((command): ClientRequest[] => [
      { type: "propose", clientId: 0, sequence: 0, command },
      ...(["machine", "store", "extended"] as const).map((target) => submit(command, target)),
      submit(command, "extended", clientId, 1),
      submit(command, "extended", clientId, 2),
    ]),
  ];
}

describe.each(REAL_SERVERS)("$name", ({ executable }) => {
  test.skipIf(executable === null)(
    "the NATS users of other namespaces can neither read nor change a namespace's data",
    async () => {
      const { as, log } = await clusterUnder(CONFIGURATION, executable);
      const login = (user: string): NatsOptions => {
        const { cluster: _, ...options } = as(user);
        return options;
      };
      const operator = await connectOperator(as("admin"));
      onTestFinished(() => operator.close());
      for (const name of ["bank", "shop"]) await eventually(() => operator.createNamespace(name));

      const bank = await rawUser(login("bank"), BANK_INBOX);
      const write = (message: ClientRequest) => bank.result(`${BANK}.propose`, message);
      const registration = await bank.request(`${BANK}.propose`, { type: "register" });
      const clientId = registration.type === "ok" ? registration.index : 0;
      const cursorNow = async () => (await bank.result(`${BANK}.read`, read({ watch: {} })))?.watch?.cursor ?? {};
      const cursor = await eventually(async () => {
        const now = await cursorNow();
        expect(now).toHaveProperty("history");
        return now;
      });
      await write(execute({ grantLease: { ...LEASE, ttlMs: 60_000, client: SECRET } }));
      const token = (await write(execute({ acquire: { lease: LEASE, claim: 1, name: "job" } })))?.claim?.token ?? 0;
      const put = execute({ transaction: { writes: [{ key: "key", value: Buffer.from(SECRET) }] } }, clientId, 1);
      await write(put);
      const bankState = async () => ({
        retried: await write(put),
        cursor: await cursorNow(),
        claim: await write(read({ awaitClaim: { leaseId: LEASE.id, claim: 1 } })),
        reads: await Promise.all(
          [{ get: { key: "key" } }, { listLocks: {} }, { getLimits: {} }].map((query) =>
            bank.result(`${BANK}.read`, read(query)),
          ),
        ),
      });
      const before = await bankState();
      expect(token).toBeGreaterThan(0);

      const shop = await rawUser(login("shop"), "graft-ns.graft.shop");
      const SHOP = "graft.graft.ns.shop";
      const fence = { leaseId: LEASE.id, claim: 1, token };
      expect([
        await shop.request(`${SHOP}.propose`, put.type === "propose" ? { ...put, command: new Uint8Array() } : put),
        await shop.result(`${SHOP}.propose`, read({ renewLease: { lease: LEASE } })),
        await shop.result(`${SHOP}.propose`, execute({ transaction: { writes: [{ key: "key" }], fence } })),
        await shop.result(`${SHOP}.read`, read({ watch: { after: cursor } })),
      ]).toMatchObject([
        { code: "SESSION_EXPIRED" },
        { refusal: { code: RefusalCode.LEASE_EXPIRED } },
        { refusal: { code: RefusalCode.LOCK_LOST } },
        { watch: { reset: true, changes: [], entries: [] } },
      ]);

      const others = [
        { user: shop, own: SHOP },
        { user: await rawUser(login("client"), "_INBOX"), own: "graft.graft" },
        { user: await rawUser(login("admin"), "_INBOX"), own: null },
        // This read-only user of the namespace `bank` may see its data, but must not change it.
        { user: await rawUser(login("bank-reader"), BANK_INBOX), own: null },
      ];
      const requests = everyRequest({ clientId, token, cursor });
      const batch = encodeBatch(requests.map((request) => codec.encodeRequest(request)));
      for (const { user, own } of others) {
        for (const root of [BANK, SHOP, "graft.graft", "graft.graft.ns.default"])
          for (const kind of ["propose", "read", "who", "propose.n1", "propose.n2", "propose.n3"]) {
            user.send(`${root}.${kind}`, batch);
            user.send(`${root}.${kind}`, batch, `${BANK_INBOX}.forged`);
          }
        for (const subject of ["graft.graft.members", "$SRV.STATS", "graft.graft.operator.status"])
          user.send(subject, Buffer.from('{"type":"list"}'), `${BANK_INBOX}.forged`);
        // Wait for the answers to further requests. They are handled in order, so the batches above are then done too.
        for (const kind of own === null ? [] : ["propose", "read"])
          await Promise.all(requests.map((request) => user.request(`${own}.${kind}`, request)));
        await user.link.taken?.();
        expect(user.forbidden).toContain(`${BANK}.propose`);
      }
      const reader = others[3]?.user;
      expect(await reader?.request(`${BANK}.read`, read({ renewLease: { lease: LEASE } }))).toMatchObject({
        code: "INVALID_REQUEST",
      });

      expect(await bankState()).toEqual(before);
      const foreign = [...bank.received.keys()].filter((subject) => !/\.bank(-reader)?\.\d+$/.test(subject));
      expect(foreign).toEqual([]);
      for (const { user } of others.slice(0, 3)) {
        expect([...user.received.values()].filter((bytes) => bytes.includes(SECRET))).toEqual([]);
        const refusal = new Promise((resolve) => user.link.subscribe(`${BANK_INBOX}.>`, () => {}, resolve));
        expect(await refusal).toMatch(/Permissions Violation for Subscription/);
      }

      // Check that the ordinary client works under the same NATS permissions.
      const readOnly = await connect({ ...as("bank-reader"), namespace: "bank" });
      onTestFinished(() => readOnly.close());
      expect((await readOnly.kv.get("key"))?.string()).toBe(SECRET);
      await expect(readOnly.kv.put("key", "changed")).rejects.toBeDefined();
      const application = await connect({ ...as("shop"), namespace: "shop", releaseOnDisconnect: true });
      onTestFinished(() => application.close());
      expect(await application.locks.request("own", ({ kv }) => kv.increment("visits"))).toBe(1);
      expect(log.filter(({ msg }) => msg.includes("NATS does not let"))).toEqual([]);
    },
  );
});
