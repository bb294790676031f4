/** Clients of several namespaces on one simulated cluster. */
import { expect, test } from "vitest";
import { failureMessage } from "../../../src/i18n/error-message.ts";
import { connect } from "../../../src/lib/client/connect.ts";
import { type LoggedStoreCommand, loggedCommands } from "../../../src/lib/wire/store-codec.ts";
import { aborted, type Client, follow, hold, present, type Simulation, simulated, TTL_MS } from "./simulated.ts";

/** Makes the leader append an operator's command to the log, and expects the command to succeed. */
async function operate(sim: Simulation, logged: LoggedStoreCommand): Promise<void> {
  const host = present((await sim.leader()).driver).application.operatorHost;
  const response = await new Promise((respond) => host.logCommand(loggedCommands.encode(logged), respond));
  expect(response).toMatchObject({ type: "ok" });
}

const create = (sim: Simulation, namespace: string) => operate(sim, { createNamespace: { namespace } });

/**
 * Collects the subjects and reply subjects of what `client` publishes from now on, without their node ids and counters.
 */
function subjectsOf({ link }: Client): Set<string> {
  const subjects = new Set<string>();
  const publish = link.publish.bind(link);
  link.publish = (subject, bytes, reply = "") => {
    subjects.add(`${subject.replace(/\.n\d$/, "")} ${reply.split(".").slice(0, 3).join(".")}`);
    return publish(subject, bytes, reply);
  };
  return subjects;
}

test(
  "namespaces have their own keys, locks and watches, also after a leader change",
  simulated(async (sim) => {
    for (const name of ["shop", "bank"]) await create(sim, name);
    const clients = ["shop", "bank", "default"].map((namespace) => sim.client({ namespace }));
    const watches = clients.map((client) => follow(client, ""));
    const holders = clients.map((client) => hold(client, "job"));
    await sim.until(() => holders.every(({ grant }) => grant) && watches.every(({ cursor }) => cursor));
    await sim.replaceLeader();
    for (const client of clients) await client.kv.put("k", client.name);
    await sim.sleep(2 * TTL_MS);
    expect(watches.map(({ lines }) => lines)).toEqual(clients.map(({ name }) => ["reset", `k=${name}`]));
    expect(holders.map(({ grant }) => grant?.lost.aborted)).toEqual([false, false, false]);
    expect((await sim.client().kv.get("k"))?.string()).toBe("c3");
    await sim.expectEqualStates();
  }),
);

test(
  "in a namespace, reads and watches use only the NATS subject ending in .read, and lock requests only the one ending in .propose",
  simulated(async (sim) => {
    await create(sim, "shop");
    const [reader, holder, waiter] = [1, 2, 3].map(() => sim.client({ namespace: "shop" })) as [Client, Client, Client];
    const ofReader = subjectsOf(reader);
    const ofWaiter = subjectsOf(waiter);
    follow(reader, "");
    await Promise.all([reader.kv.get("k"), reader.kv.list(), reader.locks.query()]);
    const first = hold(holder, "job");
    await sim.until(() => first.grant);
    const second = hold(waiter, "job");
    await sim.sleep(2 * TTL_MS);
    first.release();
    await sim.until(() => second.grant);
    expect([...ofReader, ...ofWaiter]).toEqual([
      expect.stringMatching(/^graft\.(\w+)\.ns\.shop\.read graft-ns\.\1\.shop$/),
      expect.stringMatching(/^graft\.(\w+)\.ns\.shop\.propose graft-ns\.\1\.shop$/),
    ]);
  }),
);

test(
  "in a namespace, releaseOnDisconnect passes a lock on long before the TTL is over",
  simulated(async (sim) => {
    await create(sim, "shop");
    const holder = sim.client({ namespace: "shop", releaseOnDisconnect: true, ttlMs: 20_000 });
    const first = hold(holder, "job");
    await sim.until(() => first.grant);
    const second = hold(sim.client({ namespace: "shop" }), "job");
    await sim.sleep(1000);
    expect(second.grant).toBeNull();
    holder.kill();
    await sim.until(() => second.grant, 2000);
  }),
);

test(
  "calls in an unknown namespace fail with UNKNOWN_NAMESPACE, and succeed once the namespace has been created",
  simulated(async (sim) => {
    const client = sim.client({ namespace: "shop" });
    const calls = [
      () => client.kv.put("k", "v"),
      () => client.kv.get("k"),
      () => client.locks.request("job", () => {}),
      () => client.kv.watch()[Symbol.asyncIterator]().next(),
    ];
    for (const call of calls)
      await expect(call()).rejects.toMatchObject({ code: "UNKNOWN_NAMESPACE", values: { namespace: "shop" } });
    await create(sim, "shop");
    for (const call of calls) await call();
  }),
);

test(
  "the NO_LEADER error of a call in a namespace names the namespace and the likely causes, also on the command line",
  simulated(async (sim) => {
    const client = sim.client({ namespace: "shop" });
    sim.stopAll();
    const error = await client.kv.get("k").catch((failure: unknown) => failure);
    expect(error).toMatchObject({ code: "NO_LEADER", values: { namespace: "shop" } });
    for (const message of [String(error), failureMessage("en", error), failureMessage("zh", error)])
      expect(message).toMatch(/ shop.*NATS.*graft status.*NATS/);
  }),
);

test.for(["default", "shop"])(
  "in the namespace %s, NO_LEADER of a call and of the client's state names the routes between the NATS servers",
  (namespace) =>
    simulated(async (sim) => {
      const client = sim.client({ namespace });
      const causes: unknown[] = [];
      client.on("state", ({ cause }) => causes.push(cause));
      sim.stopAll();
      const error = await client.kv.get("k").catch((failure: unknown) => failure);
      const expected = { code: "NO_LEADER", message: expect.stringMatching(/route.*graft status through each/) };
      expect(error).toMatchObject(expected);
      await sim.until(() => causes.length > 0);
      expect(causes.at(-1)).toMatchObject(expected);
    })(),
);

test.for(["default", "shop"])("a lock beyond a limit of the namespace %s is refused with its name", (namespace) =>
  simulated(async (sim) => {
    await create(sim, "shop");
    await operate(sim, { setNamespaceLimits: { namespace, limits: [{ name: "holders", value: 1 }] } });
    const { locks } = sim.client({ namespace });
    await expect(locks.request("a", () => locks.request("b", () => {}))).rejects.toMatchObject({
      values: { limit: "holders", namespace },
      message: expect.stringContaining(`graft limits set --namespace ${namespace} holders=`),
    });
  })(),
);

test(
  "when a namespace is deleted, a lock holder in it loses the lock at its next lease renewal, and a waiter is refused",
  simulated(async (sim) => {
    await create(sim, "shop");
    const ttlMs = 20_000;
    const first = hold(sim.client({ namespace: "shop", ttlMs }), "job");
    await sim.until(() => first.grant);
    const second = hold(sim.client({ namespace: "shop", ttlMs }), "job");
    await sim.sleep(100);
    await operate(sim, { deleteNamespace: { namespace: "shop" } });
    const deletedMs = sim.now;
    await aborted(present(first.grant).lost);
    expect(sim.now - deletedMs).toBeLessThan(ttlMs / 3);
    expect(await second.outcome).toBe("UNKNOWN_NAMESPACE");
  }),
);

test(
  "calls to the application's state machine are refused for a client in a namespace, and nothing is sent",
  simulated(async (sim) => {
    const client = sim.client({ namespace: "shop" });
    const { commands, queries } = client.machine() as never as Record<string, { any(): Promise<unknown> }>;
    for (const calls of [commands, queries])
      await expect(calls?.any()).rejects.toMatchObject({ code: "INVALID_OPTION", values: { value: "shop" } });
    expect(client.traffic.sent).toBe(0);
  }),
);

test.each([
  ["namespace", { namespace: "" }],
  ["namespace", { namespace: "a.b" }],
  ["namespace", { namespace: "*" }],
  ["namespace", { namespace: null as never }],
  ["inboxPrefix", { inboxPrefix: "graft-ns.c.shop" }],
  ["inboxPrefix", { inboxPrefix: "graft-ns.c.shop2", namespace: "shop" }],
])("connect refuses the option %s in %j before it connects", async (option, options) => {
  // The aborted signal keeps `connect` from opening a connection if it wrongly accepts the option.
  const connecting = connect({ cluster: "c", signal: AbortSignal.abort(), ...options });
  await expect(connecting).rejects.toMatchObject({ code: "INVALID_OPTION", values: { option } });
});

test(
  "an aborted lock request that arrives late, after its namespace was deleted and created again, does not keep the lock for ever",
  simulated(async (sim) => {
    await create(sim, "shop");
    const client = sim.client({ namespace: "shop" });
    await client.kv.put("k", "opens a session");
    await operate(sim, { deleteNamespace: { namespace: "shop" } });
    const { link } = client;
    const publish = link.publish.bind(link);
    const delayed: Parameters<typeof publish>[] = [];
    link.publish = (subject, bytes, reply) => delayed.push([subject, Uint8Array.from(bytes), reply]) > 0;
    const stop = new AbortController();
    const outcome = client.locks.request("job", { signal: stop.signal }, () => "granted").catch(() => "given up");
    await sim.sleep(10);
    link.publish = publish;
    stop.abort();
    await sim.sleep(100);
    await create(sim, "shop");
    for (const message of delayed) publish(...message);
    await sim.sleep(100);
    const other = sim.client({ namespace: "shop" });
    expect([await outcome, await other.locks.query()]).toMatchObject(["given up", [{ name: "job" }]]);
    await sim.sleep(2 * TTL_MS);
    expect(await other.locks.query()).toEqual([]);
  }),
);
