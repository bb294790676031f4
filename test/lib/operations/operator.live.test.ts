/** The effect of each call of `Operator`, and what `clusterStatus` reports, on a node that the tests share. */
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect as connectNats } from "nats";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import {
  type ConnectOptions,
  clusterStatus,
  connect,
  connectOperator,
  type Graft,
  type Grant,
  type ListedNamespace,
  type Operator,
  type RaftNode,
  startNode,
} from "../../../src/index.ts";
import { type Broker, startBroker } from "../../../src/lab/broker/server.ts";
import { readDelays } from "../../../src/lab/timing/cluster-delays.ts";
import { directSubject, proposals, reads } from "../../../src/lib/nats/subjects.ts";
import { openOperatorChannel } from "../../../src/lib/operations/operator/channel.ts";
import { eventually } from "../../support/eventually.ts";
import { CALM } from "../../support/live-cluster.ts";

const MEMORY_BYTES = 4 * 2 ** 30;

let broker: Broker;
let dataDir: string;
let node: RaftNode;
let operator: Operator;
let target: { cluster: string; servers: string; callTimeoutMs: number };

beforeAll(async () => {
  broker = await startBroker();
  dataDir = await mkdtemp(join(tmpdir(), "graft-test-"));
  const place = { id: "n1", cluster: { name: "zy", size: 1 }, nats: { servers: broker.url }, dataDir };
  node = await startNode({
    ...place,
    thread: "same",
    timing: CALM,
    memoryLimitBytes: MEMORY_BYTES,
    logLevel: "silent",
  });
  target = { cluster: "zy", servers: broker.url, callTimeoutMs: 30_000 };
  operator = await connectOperator(target);
  await eventually(async () => expect(await node.report()).toMatchObject({ role: "leader", featureLevel: 4 }));
});

afterAll(async () => {
  await operator.close();
  await node.close();
  await broker.close();
  await rm(dataDir, { recursive: true });
});

async function client(options: Partial<ConnectOptions>): Promise<Graft> {
  const graft = await connect({ ...target, ...options });
  onTestFinished(() => graft.close());
  return graft;
}

/** Holds the lock until its signal aborts. */
const hold = (graft: Graft, name: string): Promise<Grant> =>
  new Promise((resolve, reject) => {
    const work = (grant: Grant): Promise<unknown> => {
      resolve(grant);
      return once(grant.signal, "abort");
    };
    graft.locks.request(name, work).catch(reject);
  });

test("clusterStatus reports a healthy cluster with its jobs, and an unknown name as no cluster", async () => {
  const graft = await client({});
  const running = graft.schedule("report", { everyMs: 3_600_000 }).run(() => undefined);
  const { term, clusterId } = await node.report();
  await expect
    .poll(() => clusterStatus(target))
    .toMatchObject({
      cluster: "zy",
      clusterId,
      state: "healthy",
      leader: "n1",
      term,
      nodes: [{ id: "n1", role: "leader", problem: null, term, lag: 0 }],
      alarms: [],
      lastLeaderChange: { cause: "firstElection" },
      jobs: { schedules: 1, failed: 0, shards: 0 },
    });
  expect(await clusterStatus(target)).not.toHaveProperty("application");
  expect(await clusterStatus({ ...target, cluster: "other" })).toMatchObject({ state: "noCluster", nodes: [] });
  await graft.close();
  await running;
});

test("clusterStatus uses the connection that it is given, and leaves it open", async () => {
  const connection = await connectNats({ servers: broker.url });
  onTestFinished(() => connection.close());
  expect(await clusterStatus({ cluster: "zy", connection, callTimeoutMs: 30_000 })).toMatchObject({ leader: "n1" });
  await connection.flush();
});

test("the advice on timeouts reads the node's setting and its delays", async () => {
  const channel = await openOperatorChannel(target);
  onTestFinished(() => channel.close());
  const { earlyStartStepMs: _, ...timing } = CALM;
  expect(await readDelays(channel, await clusterStatus(target), 30_000)).toMatchObject({
    voters: 1,
    isHealthy: true,
    setting: { ...timing, leaseMs: 0.6 * timing.electionTimeoutMinMs },
    rtt: null,
    silent: [],
  });
});

test("a new namespace has the given limits, raises an alarm near its quota, and takes more after setLimits", async () => {
  await operator.createNamespace("shop", { storeBytes: 10_000 });
  const { kv } = await client({ namespace: "shop" });
  await kv.put("a", "x".repeat(9700));
  await expect(kv.put("b", "x".repeat(1000))).rejects.toMatchObject({ code: "LIMIT_EXCEEDED" });
  const alarms = [{ type: "quota", values: { namespace: "shop", quotaBytes: 10_000 } }];
  expect(await clusterStatus(target)).toMatchObject({ state: "degraded", alarms });
  await operator.setLimits("shop", { storeBytes: 20_000 });
  await kv.put("b", "x".repeat(1000));
  expect(await operator.namespace("shop")).toMatchObject({ name: "shop", keys: 2, limits: { storeBytes: 20_000 } });
  const all = await operator.namespaces();
  expect(all.map(({ name }) => name)).toEqual(["default", "shop"]);
  expect(await operator.capacity()).toEqual({
    quotaBytes: all[0].limits.storeBytes + 20_000,
    node: "n1",
    capacityBytes: (MEMORY_BYTES - 256 * 2 ** 20) / 2,
    isOvercommitted: false,
  });
});

test("locks(), clients() and the metrics show the holders and waiters of a namespace, as the options select", async () => {
  await operator.createNamespace("bank");
  const alice = await client({ namespace: "bank", name: "alice", ttlMs: 50_000 });
  const bob = await client({ namespace: "bank", name: "bob" });
  await hold(await client({ name: "carol" }), "pay/0");
  const { fencingToken } = await hold(alice, "pay/1");
  await hold(alice, "other");
  bob.locks.request("pay/1", () => undefined).catch(() => undefined);
  await expect
    .poll(() => operator.locks({ namespace: "bank", prefix: "pay/" }))
    .toMatchObject([
      { kind: "lock", name: "pay/1", holders: [{ client: "alice", fencingToken }], waiters: [{ client: "bob" }] },
    ]);
  expect(await operator.locks()).toMatchObject([{ name: "pay/0" }]);
  const namesOf = async (options?: object) => (await operator.clients(options)).map((one) => one.client);
  expect(await namesOf()).toEqual(["alice", "bob", "carol"]);
  expect(await namesOf({ namespace: "default" })).toEqual(["carol"]);
  const [listed, ...others] = await operator.clients({ client: "alice" });
  expect([listed, others]).toMatchObject([{ namespace: "bank", ttlMs: 50_000, claims: 2, isEvicted: false }, []]);
  expect(listed.leftMs).toSatisfy((ms) => ms > 10_000 && ms < 60_000);
  expect((await node.metrics()).split("\n")).toEqual(
    expect.arrayContaining([
      'graft_namespace_leases{ns="bank"} 2',
      'graft_namespace_locks_held{ns="bank"} 2',
      'graft_namespace_lock_waiters{ns="bank"} 1',
      "graft_locks_held 1",
      "graft_lock_waiters 0",
    ]),
  );
});

test("the metrics give the use and the limit of a namespace's leases, holders, waiters and watchers", async () => {
  await operator.createNamespace("busy", { leases: 10, holders: 20, waiters: 30, watchers: 40 });
  const graft = await client({ namespace: "busy" });
  await hold(graft, "a");
  await hold(graft, "b");
  for (let n = 0; n < 3; n += 1) graft.locks.request("a", () => undefined).catch(() => undefined);
  const watch = async (prefix: string): Promise<void> => {
    for await (const _ of graft.kv.watch({ prefix }));
  };
  for (let n = 0; n < 4; n += 1) watch(`${n}/`).catch(() => undefined);
  await expect
    .poll(async () => (await node.metrics()).match(/^graft_namespace_limit\w*\{ns="busy".*/gm))
    .toEqual([
      'graft_namespace_limit{ns="busy",limit="leases"} 10',
      'graft_namespace_limit{ns="busy",limit="holders"} 20',
      'graft_namespace_limit{ns="busy",limit="waiters"} 30',
      'graft_namespace_limit{ns="busy",limit="watchers"} 40',
      'graft_namespace_limit_used{ns="busy",limit="leases"} 1',
      'graft_namespace_limit_used{ns="busy",limit="holders"} 2',
      'graft_namespace_limit_used{ns="busy",limit="waiters"} 3',
      'graft_namespace_limit_used{ns="busy",limit="watchers"} 4',
    ]);
});

async function scrape(): Promise<(name: string) => number> {
  const text = await node.metrics();
  return (name) => Number(new RegExp(`^graft_${name} (.+)$`, "m").exec(text)?.[1]);
}

test("the metrics count a stall in seconds, less at most 125 ms, and time a put's commit and sync", async () => {
  const { kv } = await client({});
  await kv.put("timed", "1");
  const beganMs = performance.now();
  const before = await scrape();
  await kv.put("timed", "2");
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 400);
  const grown = async (name: string): Promise<number> => (await scrape())(name) - before(name);
  await expect.poll(() => grown("event_loop_delay_seconds_sum")).toBeGreaterThan(0.27);
  const histograms = ["event_loop_delay", "commit_duration", "wal_fsync_duration"];
  const sums = await Promise.all(histograms.map((name) => grown(`${name}_seconds_sum`)));
  // A timer may have been due already at the first scrape, so the bound is generous.
  const tookSeconds = (performance.now() - beganMs) / 1000;
  for (const seconds of sums) expect(seconds).toSatisfy((sum) => sum > 0 && sum < 5 * tookSeconds);
});

test("the metrics show the resident size of this process, and the limit that the node was given", async () => {
  const read = await scrape();
  expect(read("memory_resident_bytes") / process.memoryUsage.rss()).toSatisfy((ratio) => ratio > 1 / 3 && ratio < 3);
  expect(read("memory_resident_limit_bytes")).toBe(MEMORY_BYTES);
});

test("evict() lets a lease run out, and ends it at once with `now`", async () => {
  await hold(await client({ name: "stuck", ttlMs: 600_000 }), "job");
  const [stuck] = await operator.clients({ client: "stuck" });
  await operator.evict(stuck);
  expect(await operator.clients({ client: "stuck" })).toMatchObject([{ isEvicted: true }]);
  await operator.evict(stuck, { now: true });
  expect([await operator.clients({ client: "stuck" }), await operator.locks()]).toEqual([[], []]);
});

test("deleteNamespace() reports what is left until its signal aborts, and otherwise resolves when nothing is", async () => {
  await operator.createNamespace("old");
  await hold(await client({ namespace: "old", name: "last", ttlMs: 600_000 }), "job");
  const [last] = await operator.clients({ namespace: "old" });
  const enough = new AbortController();
  const onProgress = (left: ListedNamespace): void => enough.abort(left);
  await expect(operator.deleteNamespace("old", { onProgress, signal: enough.signal })).rejects.toMatchObject({
    name: "old",
    isDeleting: true,
    leases: 1,
  });
  await operator.deleteNamespace("old", { onProgress: () => void operator.evict(last, { now: true }).catch(() => {}) });
  await expect(operator.namespace("old")).rejects.toMatchObject({ code: "UNKNOWN_NAMESPACE" });
});

test.each([
  ["default", "replies.app", "replies.app."],
  ["outside", "replies.app", "graft-ns.zy.outside.replies.app."],
  ["inside", "graft-ns.zy.inside.app", "graft-ns.zy.inside.app."],
])(
  "a client of the namespace %s with the inboxPrefix %s is answered under %s",
  async (namespace, inboxPrefix, under) => {
    if (namespace !== "default") await operator.createNamespace(namespace);
    const tap = await connectNats({ servers: broker.url });
    onTestFinished(() => tap.close());
    const replies: string[] = [];
    for (const subject of [proposals("zy", namespace), reads("zy", namespace)])
      tap.subscribe(directSubject("n1", subject), { callback: (_, { reply }) => void replies.push(reply ?? "") });
    await tap.flush();
    const { kv } = await client({ namespace, inboxPrefix });
    await kv.put("prefix", inboxPrefix);
    expect((await kv.get("prefix"))?.string()).toBe(inboxPrefix);
    await tap.flush();
    expect(new Set(replies.map((reply) => reply.slice(0, under.length)))).toEqual(new Set([under]));
  },
);

test("clusterStatus names the client that has used up a limit, and a paused schedule, and the state stays the same", async () => {
  const { state } = await clusterStatus(target);
  await operator.createNamespace("leaky", { watchers: 10 });
  const modest = await client({ namespace: "leaky", name: "modest" });
  // The short TTL brings the first renewal soon, and the logger takes the warning about it.
  const logger = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };
  const leak = await client({ namespace: "leaky", name: "leak", ttlMs: 3000, logger });
  const watch = (graft: Graft, prefix: string): void => void graft.kv.mirror({ prefix }).catch(() => undefined);
  watch(modest, "other/");
  for (let count = 0; count < 9; count += 1) watch(leak, `config/${count}`);
  const reached = {
    namespace: "leaky",
    limit: "watchers",
    used: 10,
    allowed: 10,
    usedByClient: 9,
    watched: expect.stringMatching(/^config\//),
  };
  const limits = async () => (await clusterStatus(target)).application?.limits?.items;
  await expect.poll(limits).toEqual([{ ...reached, client: expect.stringMatching(/^graft-ns\.zy\.leaky\./) }]);
  // A client's name is known once it renews a lease.
  await leak.kv.put("here", "", { ephemeral: true });
  await expect.poll(limits).toEqual([{ ...reached, client: "leak" }]);

  const idle = await client({});
  const schedule = idle.schedule("nightly", { everyMs: 3_600_000 });
  void schedule.run(() => undefined);
  await eventually(() => schedule.pause());
  const pausedSchedules = { count: 1, items: [{ namespace: "default", name: "nightly" }] };
  expect(await clusterStatus(target)).toMatchObject({ state, application: { pausedSchedules } });
});
