/**
 * The ways to get a coordination client, and what each leaves behind: `connect`, `node.client` and `cluster.connect`.
 */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect as connectNats3 } from "@nats-io/transport-node";
import { connect as connectNats2 } from "nats";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { startBroker } from "../../src/lab/broker/server.ts";
import { type Cluster, startCluster } from "../../src/lab/cluster/cluster.ts";
import { connect } from "../../src/lib/client/connect.ts";
import type { Graft } from "../../src/lib/client/graft.ts";
import { startNode } from "../../src/lib/node/start-node.ts";
import { nobodysAddress, STEADY, testFolder } from "../support/live-cluster.ts";
import { Program } from "../support/program.ts";

/** Returns the source files that were bundled into the given scripts of dist/. */
const sourcesOf = (scripts: readonly string[]): string[] =>
  scripts
    .filter((url) => url.includes("/dist/") && !url.includes("/node_modules/"))
    .flatMap((url) => JSON.parse(readFileSync(new URL(`${url}.map`), "utf8")).sources);

/** Starts a cluster of one node, named "graft". */
async function soleNode(servers: string, thread: "same" | "worker" = "same") {
  const options = { cluster: { name: "graft", size: 1 }, nats: { servers }, dataDir: await testFolder(), id: "n1" };
  const node = await startNode({ ...options, thread, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => node.close());
  return node;
}

describe("with a running cluster", () => {
  let cluster: Cluster;
  let graft: Graft;
  let servers: string;

  beforeAll(async () => {
    cluster = await startCluster({ size: 1, timing: STEADY, logLevel: "silent" });
    graft = await cluster.connect({ signal: AbortSignal.timeout(50_000) });
    servers = (await cluster.access()).nats.servers.join();
  });
  afterAll(() => cluster.close());

  test("a client process loads no storage or src/lab code, starts no worker, and exits by itself after close", async () => {
    const program = await graft.locks.request("held", async () => {
      const started = new Program("test/e2e/client-only.mjs", [], { NATS_URL: servers });
      expect(await started.exited).toBe(0);
      // The client's TTL is ten minutes, so only `close` can have removed its lock request and its ephemeral key.
      expect(await graft.locks.query()).toMatchObject([{ name: "held", waiterCount: 0 }]);
      expect(await graft.kv.get("ephemeral")).toBeNull();
      return started;
    });
    const { scripts, ...report } = JSON.parse(program.lines.at(-1) ?? "");
    const outcomes = ["fulfilled", "fulfilled", "fulfilled", "fulfilled", "CLIENT_CLOSED"];
    expect(report).toEqual({ waiterCount: 1, outcomes, workers: 0 });
    const sources = sourcesOf(scripts);
    expect(sources).toContain("../src/lib/client/graft.ts");
    expect(sources.filter((path) => /src\/(lab|lib\/(storage|raft\/driver|node\/server))\//.test(path))).toEqual([]);
  });

  test.each([
    ["nats", connectNats2],
    ["@nats-io/transport-node", connectNats3],
  ])(
    "a client can use the application's connection from the package %s, and leaves it open and without subscriptions",
    async (name, connectNats) => {
      const connection = await connectNats({ servers });
      onTestFinished(() => connection.close());
      const client = await connect({ cluster: "graft", connection, releaseOnDisconnect: true });
      const watch = client.kv.watch({ prefix: name });
      await watch.next();
      await client.locks.request(name, ({ kv }) => kv.put(name, "written"));
      await expect.poll(async () => (await watch.next()).value).toMatchObject({ changes: [{ key: name }] });
      await client.close();

      await connection.flush();
      const { inMsgs } = connection.stats();
      // Force an election. The new leader's announcement would reach any subscription that the client left behind.
      await cluster.node("n1").crash();
      await cluster.node("n1").restart();
      await graft.kv.put(name, "again");
      await connection.flush();
      expect(connection.stats().inMsgs).toBe(inMsgs);
    },
  );

  test("cluster.close lets the running callbacks of its clients finish their writes, and then closes the clients", async () => {
    let revision = 0;
    let running = Promise.resolve();
    await new Promise<void>((elected) => {
      running = graft.election("last").run(async ({ signal, kv }) => {
        elected();
        await once(signal, "abort");
        revision = await kv.put("last", "word");
      });
    });
    await cluster.close();
    await running;
    expect(revision).toBeGreaterThan(0);
    await expect(graft.kv.get("last")).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
  });
});

describe("connect with a signal", () => {
  test("waits for NATS and then for the cluster", async () => {
    const servers = await nobodysAddress();
    await expect(connect({ cluster: "graft", servers })).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });
    let isConnected = false;
    const connecting = connect({ cluster: "graft", servers, signal: AbortSignal.timeout(50_000) }).finally(() => {
      isConnected = true;
    });
    // This connect starts after the first attempt of `connecting`. Once it has failed, that attempt has failed too.
    await expect(connect({ cluster: "graft", servers })).rejects.toMatchObject({ code: "NATS_UNREACHABLE" });

    const broker = await startBroker({ port: Number(new URL(servers).port) });
    onTestFinished(() => broker.close());
    const spy = await connectNats2({ servers });
    for await (const _ of spy.subscribe("graft.graft.read", { max: 2 }));
    await spy.close();
    expect(isConnected).toBe(false);

    await soleNode(servers);
    const graft = await connecting;
    onTestFinished(() => graft.close());
    expect(await graft.once("first", () => undefined)).toEqual({ ran: true });
  });

  test("rejects with the signal's reason, whether NATS or the cluster is missing", async () => {
    const broker = await startBroker();
    onTestFinished(() => broker.close());
    for (const servers of [await nobodysAddress(), broker.url]) {
      const connecting = connect({ cluster: "graft", servers, signal: AbortSignal.timeout(200) });
      await expect(connecting).rejects.toMatchObject({ name: "TimeoutError" });
    }
  });
});

describe.each(["same", "worker"] as const)("node.client, thread: %s", (thread) => {
  test("stays usable in a lead() callback that node.close() is waiting for, and is closed afterwards", async () => {
    const broker = await startBroker();
    onTestFinished(() => broker.close());
    const node = await soleNode(broker.url, thread);
    await node.client.kv.put("state", "working");
    let leading: Promise<unknown> = Promise.resolve();
    await new Promise<void>((leads) => {
      leading = node.lead(async ({ signal }) => {
        leads();
        await once(signal, "abort");
        await node.client.kv.put("state", "saved");
        return (await node.client.kv.get("state"))?.string();
      });
    });
    await node.close();
    expect(await leading).toBe("saved");
    await expect(node.client.kv.get("state")).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
  });

  test("supports the calls that need feature level 3, such as mirror, shared locks, increment and deletePrefix", async () => {
    const broker = await startBroker();
    onTestFinished(() => broker.close());
    const { kv, locks } = (await soleNode(broker.url, thread)).client;
    const mirror = await kv.mirror({ prefix: "n/" });
    const lock = await locks.acquire(["a", "b"], { mode: "shared" });
    expect([await lock.kv.increment("n/1", 2), await kv.increment("n/2")]).toEqual([2, 1]);
    await lock.release();
    await expect.poll(() => mirror.get("n/1")?.string()).toBe("2");
    expect([await kv.count({ prefix: "n/" }), await kv.deletePrefix("n/"), await kv.count()]).toEqual([2, 2, 0]);
  });

  test("works in a lead() callback that uses it for the first time while the node is closing", async () => {
    const broker = await startBroker();
    onTestFinished(() => broker.close());
    const node = await soleNode(broker.url, thread);
    let leading = Promise.resolve(0);
    await new Promise<void>((leads) => {
      leading = node.lead(async ({ signal }) => {
        leads();
        await once(signal, "abort");
        return node.client.kv.put("state", "saved");
      });
    });
    await node.close();
    expect(await leading).toBeGreaterThan(0);
  });
});
