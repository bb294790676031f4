/**
 * No public function ignores an unknown option silently. The option is refused if ignoring it would change the result,
 * and is otherwise named in a warning.
 */
import { join } from "node:path";
import { connect as connectNats } from "nats";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import * as graft from "../../src/index.ts";
import { testFolder } from "../support/live-cluster.ts";

const BACKUP = join(import.meta.dirname, "../lib/operations/backup/fixtures/version-1.backup");

/** Calls a method with arguments that the compiler would refuse. */
const call = async (target: object, method: string, ...args: unknown[]): Promise<unknown> =>
  Reflect.apply(Reflect.get(target, method), target, args);

const closed = async (opening: Promise<unknown>): Promise<unknown> => call((await opening) as object, "close");

let cluster: graft.Cluster;
let client: graft.Graft;
let servers: string[];
beforeAll(async () => {
  cluster = await graft.startCluster({ size: 1, logLevel: "silent" });
  client = await cluster.connect({ callTimeoutMs: 20_000 });
  servers = [...(await cluster.access()).nats.servers];
});
afterAll(() => cluster.close());

async function nodeOptions(name: string): Promise<object> {
  return { id: "n1", cluster: { name, size: 1 }, nats: { servers }, dataDir: await testFolder(), thread: "same" };
}

async function warningsOf(action: () => Promise<unknown>): Promise<string[]> {
  const emitWarning = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
  onTestFinished(() => emitWarning.mockRestore());
  await action();
  return emitWarning.mock.calls.map(
    ([warning]) => /the option (.*) is ignored/.exec(String(warning))?.[1] ?? String(warning),
  );
}

test.each<[string, () => Promise<unknown>]>([
  ["timeout of list", () => call(client.kv, "list", { timeout: 5000 })],
  [
    "argument of delete, which is no object,",
    () => Promise.all(["a", "b"].map((key, at) => call(client.kv, "delete", key, at))),
  ],
  ["key of an expectation", () => call(client.kv, "compareAndSet", "a", { type: "absent", key: "a" }, "x")],
  ["retries of a command", () => call(client.machine().commands, "add", 1, { retries: 3 }).catch(() => undefined)],
  ["ttlMs of election", () => call(client, "election", "job", { ttlMs: 500 })],
  ["force of close", async () => call(await cluster.connect(), "close", { force: true })],
  ["drainMs of lead", () => call(cluster.node("n1"), "lead", () => {}, { drainMs: 5 })],
  ["value of run", () => call(cluster.node("n1"), "run", () => {}, { signal: AbortSignal.abort(), value: "x" })],
  ["deep of verify", () => call(graft, "verify", BACKUP, { deep: true })],
  ["size of restore", async () => call(graft, "restore", BACKUP, { dataDir: await testFolder(), id: "n1", size: 3 })],
  ["timeout of waitForLeader", () => call(cluster, "waitForLeader", { timeout: 5000 })],
  ["ms of a fault", () => call(cluster.node("n1"), "disk", "well", { ms: 5 })],
  [
    "duration of runChaos",
    () => call(graft, "runChaos", cluster, { level: "none", duration: 5 }).catch(() => undefined),
  ],
  ["cluster", () => closed(call(cluster, "connect", { cluster: "other" }))],
  [
    "nats.password",
    async () => closed(call(graft, "startNode", { ...(await nodeOptions("raft")), nats: { servers, password: "x" } })),
  ],
  [
    "leaseMs",
    async () => closed(call(graft, "startNode", { ...(await nodeOptions("go")), protocol: "graft", leaseMs: 5 })),
  ],
  [
    "token",
    async () => {
      const connection = await connectNats({ servers });
      await closed(graft.connect({ cluster: cluster.name, connection, token: "x" })).finally(() => connection.close());
    },
  ],
])("a call with the unsupported option %s ignores that option, and emits one warning", async (option, action) => {
  expect(await warningsOf(action)).toEqual([option]);
});

const ANY = { "~standard": { version: 1, vendor: "test", validate: (value: unknown) => ({ value }) } } as const;

const firstBatch = async (watch: Promise<unknown>): Promise<void> => {
  for await (const _ of (await watch) as AsyncIterable<unknown>) break;
};

test.each<[string, (options: object) => Promise<unknown>]>([
  ["get", (options) => call(client.kv, "get", "a", options)],
  ["put", (options) => call(client.kv, "put", "a", "x", options)],
  ["increment", (options) => call(client.kv, "increment", "n", 1, options)],
  ["update", (options) => call(client.kv, "update", "a", () => "y", options)],
  ["deletePrefix", (options) => call(client.kv, "deletePrefix", "none/", options)],
  ["count", (options) => call(client.kv, "count", options)],
  ["watch", (options) => firstBatch(call(client.kv, "watch", options))],
  ["mirror", (options) => closed(call(client.kv, "mirror", options))],
])("%s warns once for each unsupported timeout option, and still succeeds", async (name, action) => {
  const warnings = await warningsOf(() => action({ timeout: 1, timeoutMs: 1, callTimeoutMs: 1 }));
  expect(warnings).toEqual([`timeout of ${name}`, `timeoutMs of ${name}`, `callTimeoutMs of ${name}`]);
});

test("a kv call that is given the unsupported option timeoutMs still applies its other options", async () => {
  const json = client.kv.json("json/", ANY);
  await warningsOf(async () => {
    await call(json, "put", "a", 1, { ttlMs: 600_000, timeoutMs: 1 });
    await call(json, "put", "b", 2);
    expect(await call(json, "get", "a", { timeoutMs: 1 })).toMatchObject({ value: 1 });
    expect(await call(json, "list", { limit: 1, timeoutMs: 1 })).toMatchObject({ items: [{ key: "a" }], next: "a" });
    const signal = AbortSignal.abort("given up");
    await expect(call(client.kv, "get", "a", { signal, timeoutMs: 1 })).rejects.toBe("given up");
  });
  expect((await client.kv.getWithTtl("json/a", "linearizable"))?.ttlMs).toBeGreaterThan(0);
});

test.each<[string, () => Promise<unknown>]>([
  ["a number in place of the options of put", () => call(client.kv, "put", "a", "x", 60_000)],
  ["a misspelt TTL beside a timeout", () => call(client.kv, "put", "a", "x", { ttl: 5, timeoutMs: 1 })],
  ["a consistency for put", () => call(client.kv, "put", "a", "x", { consistency: "stale" })],
  ["a revision for get", () => call(client.kv, "get", "a", { revision: 1, timeoutMs: 1 })],
  ["a timeout for a lock", () => call(client.locks, "request", "a", { timeoutMs: 1 }, () => {})],
])("a client call fails with INVALID_OPTION if it is given %s", async (_, action) => {
  await warningsOf(() => expect(action()).rejects.toMatchObject({ code: "INVALID_OPTION" }));
});

test("repeated calls with the same unsupported option cause only one warning", async () => {
  const warnings = await warningsOf(async () => {
    for (let times = 0; times < 3; times++) await call(client.kv, "delete", "a", { timeoutMs: 5, other: undefined });
    await cluster.node("n1").disk("slow", { ms: 1, forMs: 1 });
  });
  expect(warnings).toEqual(["timeoutMs of delete"]);
});

test.each<[string, string, () => Promise<unknown>]>([
  ["election", "signal", () => call(client, "election", "job", { signal: AbortSignal.abort() })],
  [
    "restore",
    "clusterName",
    async () => call(graft, "restore", BACKUP, { dataDir: await testFolder(), clusterName: "copy" }),
  ],
  ["restore", "maxTtl", async () => call(graft, "restore", BACKUP, { dataDir: await testFolder(), maxTtl: 60_000 })],
  ["rescue", "statemachine", async () => call(graft, "rescue", await testFolder(), { statemachine: "stock.js" })],
  ["the put of connectKv", "ttlMs", () => call(unconnected(), "put", "a", "x", { ttlMs: 5 })],
  [
    "the compareAndSet of connectKv",
    "ephemeral",
    () => call(unconnected(), "compareAndSet", "a", { type: "absent" }, "x", { ephemeral: true }),
  ],
])("%s refuses the unknown option %s, because ignoring it would change the result", async (_, value, action) => {
  await expect(action()).rejects.toMatchObject({ code: "INVALID_OPTION", values: { value } });
});

test("node.close() refuses a misspelling of the option leave, and the node keeps running", async () => {
  const node = (await call(graft, "startNode", await nodeOptions("leaving"))) as graft.RaftNode;
  onTestFinished(() => node.close());
  await expect(call(node, "close", { laeve: true })).rejects.toMatchObject({ values: { value: "laeve" } });
  expect(node.state).not.toBe("stopped");
});

function unconnected(): graft.KvClient {
  const fail = () => Promise.reject(new Error("the call was sent"));
  return new graft.KvClient({ execute: fail, query: fail });
}
