/** Arguments that the types do not allow, but whose meaning is clear, are handled as the caller intended. */
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import {
  type Cluster,
  connect,
  connectKv,
  KvClient,
  type ListOptions,
  type Page,
  runChaos,
  startCluster,
  startNode,
} from "../../src/index.ts";
import { checkChaosOptions } from "../../src/lab/chaos/options.ts";
import { testFolder } from "../support/live-cluster.ts";

/** Passes a value that the compiler would refuse. */
const untyped = (value: unknown): never => value as never;

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster({ size: 1, logLevel: "silent" });
});
afterAll(() => cluster.close());

test("list and listKeys accept a plain string as the key prefix", async () => {
  const { nats } = await cluster.access();
  const { client, close } = await connectKv({ ...nats, name: "test", cluster: cluster.name, callTimeoutMs: 20_000 });
  onTestFinished(close);
  for (const key of ["cfg/a", "cfg/b", "other"]) await client.put(key, Buffer.from(key));
  expect((await client.list("cfg/")).items.map(({ key }) => key)).toEqual(["cfg/a", "cfg/b"]);
  expect(await client.listKeys("cfg/", { limit: 1 })).toMatchObject({ items: [{ key: "cfg/a" }], next: "cfg/a" });
  expect((await client.list()).items).toHaveLength(3);
  for (const args of [[/^cfg/], ["cfg/", { prefix: "other" }]])
    await expect(Reflect.apply(client.list, client, args)).rejects.toMatchObject({ code: "INVALID_OPTION" });
});

test("a loop that begins with after: null, and passes on next, lists each key once", async () => {
  const graft = await cluster.connect();
  onTestFinished(() => graft.close());
  for (const key of ["a", "b", "c"]) await graft.kv.put(`pages/${key}`, "1");
  const keysOf = async (list: (options: ListOptions) => Promise<Page<{ key: string }>>): Promise<string[]> => {
    const keys: string[] = [];
    let after: string | null = null;
    do {
      const page: Page<{ key: string }> = await list({ after, limit: 2 });
      keys.push(...page.items.map(({ key }) => key));
      after = page.next;
    } while (after !== null);
    return keys;
  };
  const anyValue = { "~standard": { version: 1, vendor: "test", validate: (value: unknown) => ({ value }) } } as const;
  const all = ["pages/a", "pages/b", "pages/c"];
  expect(await keysOf((options) => graft.kv.list("pages/", options))).toEqual(all);
  expect(await keysOf((options) => graft.kv.listKeys("pages/", options))).toEqual(all);
  expect(await keysOf((options) => graft.kv.json("pages/", anyValue).list(options))).toEqual(["a", "b", "c"]);
});

test("a client and a node treat the options of a connection that are undefined as if they were left out", async () => {
  const unset = (...names: string[]) => Object.fromEntries(names.map((name) => [name, undefined]));
  const nats = {
    ...unset("user", "pass", "token", "nkeyFile", "credsFile", "tls", "inboxPrefix", "timeoutMs", "pingIntervalMs"),
    servers: (await cluster.access()).nats.servers,
  };
  const node = await startNode({ cluster: { name: "unset", size: 1 }, nats, dataDir: await testFolder() });
  onTestFinished(() => node.close());
  const others = unset("connection", "name", "ttlMs", "releaseOnDisconnect", "callTimeoutMs");
  const graft = await connect({ ...nats, ...others, cluster: "unset" });
  onTestFinished(() => graft.close());
  expect(await graft.locks.request("a", () => "held")).toBe("held");
  const { client, close } = await connectKv({ ...nats, name: "test", cluster: "unset", callTimeoutMs: undefined });
  onTestFinished(close);
  expect(await client.get("a")).toBeNull();
});

test.each([
  [undefined, "linearizable"],
  [null, "linearizable"],
  [{}, "linearizable"],
  ["stale", "stale"],
  [{ consistency: "stale" }, "stale"],
])("get, given %j as its consistency argument, makes a %s read", async (given, consistency) => {
  const rejectWithConsistency = (_: Uint8Array, requested?: string) => Promise.reject(requested);
  const client = new KvClient({ execute: rejectWithConsistency, query: rejectWithConsistency });
  await expect(client.get("key", untyped(given))).rejects.toBe(consistency);
});

test("node.slow(), which injects a slowdown, accepts its duration forMs in the same object as its other settings", async () => {
  onTestFinished(() => cluster.heal());
  await cluster.node("n1").slow({ busyMs: 1, forMs: "2h" });
  expect(cluster.faults.map(({ fault }) => fault)).toMatchObject([{ busyMs: 1, forMs: 7_200_000 }]);
});

test("node.clock(), which injects a clock fault, changes nothing if one of its options is invalid", async () => {
  const changing = cluster.node("n1").clock({ rate: 1.001, jumpMs: Number.NaN });
  await expect(changing).rejects.toMatchObject({ code: "INVALID_OPTION", values: { option: "jumpMs" } });
  expect(cluster.faults).toEqual([]);
});

test("runChaos accepts numbers and a duration that are given as strings, and refuses too many clients", async () => {
  const given = { level: "gentle", seed: "7", clients: "2", durationMs: "3s" };
  expect(checkChaosOptions(untyped(given))).toEqual({ level: "gentle", seed: 7, clients: 2, durationMs: 3000 });
  await expect(runChaos(cluster, { level: "gentle", clients: 1001 })).rejects.toMatchObject({
    values: { option: "clients" },
  });
});

test('startNode with protocol "graft" accepts its timeouts as strings, such as "90"', async () => {
  const { nats } = await cluster.access();
  const node = await startNode({
    protocol: "graft",
    cluster: { name: "strings", size: 1 },
    nats: { ...nats, tls: untyped(false) },
    dataDir: await testFolder(),
    timing: untyped({ electionTimeoutMinMs: "90", electionTimeoutMaxMs: "120", heartbeatMs: "30" }),
  });
  onTestFinished(() => node.close());
  await expect.poll(() => node.state).toBe("leader");
});

test.each([
  ["5000", 'got "5000",'],
  [5, "got 5,"],
  ["5s", "got 5s,"],
])(
  "the error for the invalid ttlMs %j puts quotation marks around the value only if it is a numeric string",
  async (ttlMs, text) => {
    await expect(cluster.connect({ ttlMs: untyped(ttlMs) })).rejects.toMatchObject({
      message: expect.stringContaining(text),
      values: { value: ttlMs },
    });
  },
);

test.each([
  ["3", 'got "3",'],
  [0, "got 0,"],
])(
  "the error for the invalid cluster size %j puts quotation marks around the value only if it is a string",
  async (size, text) => {
    await expect(startCluster({ size: untyped(size) })).rejects.toThrow(text);
  },
);
