/**
 * An application can pass its own NATS connection to a node or a client. Connections of `nats` 2 and of
 * `@nats-io/transport-node` 3 must behave the same, and the types of both must be accepted.
 */
import { once } from "node:events";
import { connect as connect3 } from "@nats-io/transport-node";
import { connect as connect2 } from "nats";
import { describe, expect, onTestFinished, test } from "vitest";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { startBroker } from "../../src/lab/broker/server.ts";
import { connect as connectGraft } from "../../src/lib/client/connect.ts";
import { adoptNats } from "../../src/lib/nats/connection.ts";
import type { LinkFrame, LinkWatcher } from "../../src/lib/nats/link.ts";
import { startNode } from "../../src/lib/node/start-node.ts";
import { encodeCommand } from "../../src/lib/store/keys/format.ts";
import { FaultyProxy } from "../lib/node/transport/faulty-proxy.ts";
import { QUICK, testFolder } from "../support/live-cluster.ts";
import { natsServerMissing, skipNote } from "./servers.ts";

const NOTHING = new Uint8Array();
const ignore = (): void => {};

async function closedLater<T extends { close(): Promise<unknown> }>(opening: Promise<T>): Promise<T> {
  const opened = await opening;
  onTestFinished(async () => void (await opened.close()));
  return opened;
}

type Connection = Awaited<ReturnType<typeof connect2 | typeof connect3>>;

async function startOver(connection: Connection) {
  const options = { cluster: { name: "zy", size: 1 }, id: "n1", dataDir: await testFolder(), timing: QUICK };
  return closedLater(startNode({ ...options, thread: "same", logLevel: "silent", nats: { connection } }));
}

describe.each([
  ["nats 2", connect2],
  ["@nats-io/transport-node 3", connect3],
])("the application's own connection, made with %s", (_, connect) => {
  const open = (servers: string, more: object = {}): Promise<Connection> =>
    closedLater<Connection>(connect({ servers, reconnectTimeWait: 10, maxReconnectAttempts: -1, ...more }));

  async function linkOver(servers: string, more: object = {}) {
    const connection = await open(servers, more);
    const link = adoptNats(connection);
    const next = (event: keyof LinkWatcher): Promise<unknown[]> =>
      new Promise((resolve) => link.watch({ [event]: (...values: unknown[]) => resolve(values) }));
    return { connection, link, next };
  }

  test("can be used by a node, which stops when the application closes the connection", async () => {
    const connection = await open((await closedLater(startBroker())).url);
    const node = await startOver(connection);
    await node.propose(encodeCommand({ type: "put", key: "a", value: NOTHING }));
    const error = new Promise((resolve) => node.on("error", resolve));
    await connection.close();
    expect(await error).toMatchObject({ code: "NATS_CLOSED" });
    await expect(startOver(connection)).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
  });

  test("makes a client's pending election, observer, watch and lock request fail with NATS_CLOSED when it is closed", async () => {
    const { url } = await closedLater(startBroker());
    await startOver(await open(url));
    const connection = await open(url);
    const graft = await closedLater(connectGraft({ cluster: "zy", connection, ttlMs: 600_000 }));
    const holdUntilLost = (onHeld: () => void) => (claim: { signal: AbortSignal }) => {
      onHeld();
      return once(claim.signal, "abort");
    };
    const calls: Promise<unknown>[] = [];
    await new Promise<void>((held) => calls.push(graft.election("e").run(holdUntilLost(held))));
    await new Promise<void>((held) => graft.locks.request("a", holdUntilLost(held)).catch(ignore));
    calls.push(graft.locks.request("a", ignore));
    // Commands are answered in order, so once this put returns, the second lock request is waiting in the lock's queue.
    await graft.kv.put("a", "0");
    for (const iterator of [graft.kv.watch(), graft.election("e").observe()]) {
      await iterator.next();
      calls.push(iterator.next());
    }
    const ends = Promise.all(calls.map((call) => call.catch((error: unknown) => error)));
    await connection.close();
    expect(await ends).toMatchObject(calls.map(() => ({ code: "NATS_CLOSED" })));
    await expect(graft.kv.put("a", "1")).rejects.toMatchObject({ code: "NATS_CLOSED" });
  });

  test("is left with no status listeners after the NatsLinks that wrapped it are closed", async () => {
    const connection = await open((await closedLater(startBroker())).url);
    const internals = connection as unknown as { listeners?: unknown[]; protocol: { listeners: unknown[] } };
    const { listeners = internals.protocol.listeners } = internals;
    const closed = connection.closed.bind(connection);
    let callbacks = 0;
    connection.closed = () => {
      callbacks += 1;
      return closed();
    };
    for (let links = 0; links < 3; links += 1) await adoptNats(connection).close();
    expect([listeners.length, callbacks]).toEqual([0, 1]);
  });

  test("can be used by a node of protocol graft, and stays open after that node has closed", async () => {
    const connection = await open((await closedLater(startBroker())).url);
    const options = { cluster: { name: "zy", size: 1 }, id: "n1", dataDir: await testFolder(), timing: QUICK };
    const node = await closedLater(startNode({ ...options, protocol: "graft", nats: { connection } }));
    await new Promise((resolve) => (node.leader === null ? node.on("leaderChange", resolve) : resolve(null)));
    await node.close();
    await connection.flush();
  });

  test("is refused by startNode if it has noEcho set, or is still a promise", async () => {
    const { url } = await closedLater(startBroker());
    const opening = open(url, { noEcho: true });
    await expect(startOver(opening as never)).rejects.toMatchObject({ values: { option: "nats.connection" } });
    await expect(startOver(await opening)).rejects.toMatchObject({ values: { option: "noEcho" } });
  });

  test("drops a publish while it reconnects, and receives replies again after the reconnect", async () => {
    const line = await closedLater(FaultyProxy.start((await closedLater(startBroker())).port));
    const { link, next } = await linkOver(line.url, { inboxPrefix: "_INBOX_app" });
    const inbox = link.newInbox();
    const answer = new Promise<LinkFrame>((resolve) => link.subscribe(inbox, resolve, ignore));
    const down = next("onDown");
    const up = next("onUp");
    line.hold();
    line.cut();
    await down;
    await line.heldSomething();
    expect(link.publish("a", NOTHING)).toBe(false);
    line.release();
    await up;
    link.publish("nobody", NOTHING, inbox);
    expect([inbox.split(".")[0], (await answer).isNoResponders]).toEqual(["_INBOX_app", true]);
  });

  describe.skipIf(natsServerMissing)(`under a server's limits${skipNote}`, () => {
    const serve = async (configuration: string): Promise<string> =>
      (await closedLater(startNatsServer({ configuration }))).url;
    const permitting = (permissions: string): Promise<string> =>
      serve(
        `authorization { users: [{ user: me, password: pw, permissions: { ${permissions} } }] }\nno_auth_user: me\n`,
      );

    test.each([
      ["publish", "Publish"],
      ["subscribe", "Subscription"],
    ])("a node fails to start with NATS_REFUSED if it lacks the permission to %s", async (operation, word) => {
      const connection = await open(await permitting(`${operation}: { deny: ["graft.zy.from.>"] }`));
      await expect(startOver(connection)).rejects.toMatchObject({
        code: "NATS_REFUSED",
        values: { reason: expect.stringContaining(`Permissions Violation for ${word}`) },
      });
    });

    test("node.propose() works although the connection may not subscribe to _INBOX.>", async () => {
      const url = await permitting('subscribe: { deny: ["_INBOX.>"] }');
      const node = await startOver(await open(url, { inboxPrefix: "_INBOX_app" }));
      await node.propose(encodeCommand({ type: "put", key: "a", value: NOTHING }));
    });

    test("a subscription beyond the server's limit is reported to its error handler", async () => {
      const { link } = await linkOver(await serve("max_subscriptions: 1\n"));
      link.subscribe("a", ignore, ignore);
      const reason = await new Promise((resolve) => link.subscribe("b", ignore, resolve));
      expect(reason).toContain("maximum subscriptions exceeded");
    });
  });
});
