/** Clients that reach the cluster from another NATS account, through service exports of both response types. */

import { describe, expect, onTestFinished, test, vi } from "vitest";
import { natsConfig, startNode } from "../../../../src/index.ts";
import { startNatsServer } from "../../../../src/lab/broker/nats-server.ts";
import { StoreAccess } from "../../../../src/lib/client/calls/store-access.ts";
import { type ConnectOptions, connect } from "../../../../src/lib/client/connect.ts";
import { REAL_SERVERS } from "../../../conformance/servers.ts";
import { testFolder } from "../../../support/live-cluster.ts";

const { publish, subscribe } = natsConfig({ cluster: "app" }).users[0] ?? expect.unreachable();

/**
 * Returns the `accounts` section of a nats-server configuration. The node's user has the permissions that `graft
 * nats-config` prints.
 */
const accounts = (responseType: string): string => `
  accounts {
    NODES {
      users: [{ user: near, password: near }, { user: n1, password: n1, permissions: ${JSON.stringify({ publish, subscribe })} }]
      exports: [{ service: "graft.app.>", response_type: ${responseType} }]
    }
    OTHER {
      users: [{ user: far, password: far }]
      imports: [{ service: { account: NODES, subject: "graft.app.>" } }]
    }
  }`;

describe.for(REAL_SERVERS)("$name", ({ executable, missing }) => {
  async function setUp(responseType: string) {
    const server = await startNatsServer({ executable: executable ?? "", configuration: accounts(responseType) });
    onTestFinished(() => server.close());
    const login = (user: string) => ({ servers: server.url, user, pass: user });
    const logger = { debug() {}, info() {}, warn: vi.fn(), error() {} };
    const client = async (user: string, options: Partial<ConnectOptions> = {}) => {
      const graft = await connect({ cluster: "app", ...login(user), logger, ...options });
      onTestFinished(() => graft.close({ drainMs: 0 }));
      return graft;
    };
    const start = async () => {
      const cluster = { name: "app", size: 1 };
      const node = await startNode({
        cluster,
        dataDir: await testFolder(),
        thread: "same",
        id: "n1",
        nats: login("n1"),
      });
      onTestFinished(() => node.close());
      const near = await client("near");
      await near.limits.get();
      return near;
    };
    const advice = () => logger.warn.mock.calls.filter(([, line]) => line.includes("response_type: Stream"));
    return { client, start, advice };
  }

  test.skipIf(missing).for([
    ["Singleton", 1],
    ["Stream", 0],
  ] as const)(
    "through a service export with response_type %s, a client in another NATS account misses no lock grant, change or answer",
    async ([type, warnings]) => {
      const { client, start, advice } = await setUp(type);
      const near = await start();
      const far = await client("far");
      const changes = far.kv.watch({ prefix: "key" });
      const leaders = far.election("chair").observe();
      await Promise.all([changes.next(), leaders.next()]);
      const queries = vi.spyOn(StoreAccess.prototype, "query");
      onTestFinished(() => queries.mockRestore());
      const waits = () => queries.mock.calls.filter(([query]) => query.awaitClaim);
      for (const value of ["1", "2", "3"]) {
        const held = await near.locks.acquire("lock");
        const next = Promise.all([far.locks.request("lock", () => "granted"), changes.next(), leaders.next()]);
        await expect.poll(waits).not.toEqual([]);
        await far.locks.query();
        const resign = new AbortController();
        const led = near.election("chair").run(() => next.then(() => resign.abort()), { value, signal: resign.signal });
        await Promise.all([held.release(), near.kv.put("key", value), led]);
        expect(await next).toMatchObject(["granted", { value: { changes: [{ key: "key" }] } }, { value: { value } }]);
        expect((await leaders.next()).value).toBeNull();
      }
      await near.kv.put("large", "x".repeat(40_000));
      await Promise.all(Array.from({ length: 20 }, () => far.kv.get("large")));
      expect(far.stats().retries).toEqual({});
      expect(
        waits().some(([query]) => query.awaitClaim?.claim),
        "has asked for a single claim",
      ).toBe(warnings > 0);
      expect(advice()).toHaveLength(warnings);
    },
  );

  test.skipIf(missing)(
    "a client in another NATS account warns about a Singleton service export, even if it connected before the cluster started",
    async () => {
      const { client, start, advice } = await setUp("Singleton");
      const far = await client("far");
      const held = await (await start()).locks.acquire("lock");
      const granted = far.locks.request("lock", () => "granted");
      await expect.poll(advice).toHaveLength(1);
      await held.release();
      expect(await granted).toBe("granted");
      await far.close();
    },
  );

  test.skipIf(missing)(
    "from another account, releaseOnDisconnect and namespaces are refused with an error that names the cause",
    async () => {
      const { client, start } = await setUp("Stream");
      const near = await start();
      const holder = await client("far", { releaseOnDisconnect: true });
      const refusal = { code: "INVALID_REQUEST", message: expect.stringMatching(/releaseOnDisconnect.*account/) };
      await expect(holder.locks.acquire("lock")).rejects.toMatchObject(refusal);
      await expect(holder.election("chair").run(() => {})).rejects.toMatchObject(refusal);
      await expect(holder.kv.put("key", "", { ephemeral: true })).rejects.toMatchObject(refusal);
      expect(await near.locks.query()).toEqual([]);
      await expect((await client("far", { namespace: "shop" })).kv.put("key", "")).rejects.toMatchObject({
        code: "INVALID_OPTION",
        message: expect.stringMatching(/shop.*another NATS account/),
      });
    },
  );
});
