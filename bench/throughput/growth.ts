/**
 * Measures what a cluster of three processes costs when it holds many keys, or serves many clients that each hold a
 * lease and a watch. One process measures one size, and is the client. The leader runs `lead()` work, which shows
 * whether it ever loses its lease.
 */
import { randomBytes, randomInt } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { connect } from "../../src/lib/client/connect.ts";
import type { Graft } from "../../src/lib/client/graft.ts";
import { serveJob } from "../clusters/job-process.ts";
import { ProcessCluster } from "../clusters/process-cluster.ts";
import { CLUSTER } from "../clusters/program.ts";
import { residentMibOf, Scratch, until } from "../clusters/scratch.ts";
import { pause } from "../clusters/waits.ts";
import { type Calls, measureCalls } from "../systems/deployed/calls.ts";
import { etcdSystem } from "../systems/deployed/etcd.ts";
import { HEALTHY_MS_MAX } from "../systems/deployed/system.ts";
import { keyName } from "../systems/peers/peer.ts";

export const GROWTH = "growth";

export interface GrowthJob {
  readonly type: "keys" | "clients" | "etcd keys";
  readonly size: number;
  /** How many operations are measured. */
  readonly operations: number;
  readonly restarts: number;
}

export interface GrowthResult {
  readonly perSecond: number;
  /** The CPU time of the nodes and the clients, for each operation. */
  readonly cpuUs: number;
  /** The resident memory of the largest node. */
  readonly residentMib: number;
  /** The same before the load. */
  readonly idleMib: number;
  /** The times from the start of a killed follower until it has caught up. */
  readonly restartMs: readonly number[];
  /** How often a leader or a client lost its lease. */
  readonly lostLeases: number;
}

interface Load {
  readonly calls: Calls;
  /** Closes the clients, and returns how many of them had lost their lease. */
  close(): Promise<number>;
}

const NODES = 3;
const CONCURRENT_PUTS = 256;
const CONCURRENT_CHANGES = 32;
const CONCURRENT_TRANSACTIONS = 8;
/** By default, etcd and graft-ts both allow 128 writes in a transaction. */
const TRANSACTION_KEYS = 125;
const VALUE = randomBytes(256);
/** The leases that a leader loses while the cluster forms are not counted. */
const SETTLE_MS = 1_000;

export const serveGrowth = (job: GrowthJob): Promise<never> =>
  serveJob<GrowthResult>(async (report) => {
    if (job.type === "etcd keys") return report(await keysInEtcd(job));
    const cluster = await ProcessCluster.open(NODES, "nats-server");
    await cluster.healthy();
    await pause(SETTLE_MS);
    const lostBefore = cluster.endedLeases;
    const idleMib = largestMibOf(cluster.pids);
    const { calls, close } = await (job.type === "keys" ? manyKeys(cluster, job) : manyClients(cluster, job));
    const residentMib = largestMibOf(cluster.pids);
    const restartMs: number[] = [];
    while (restartMs.length < job.restarts) restartMs.push(await cluster.restartFollower());
    const lostLeases = (await close()) + cluster.endedLeases - lostBefore;
    await cluster.close();
    report({ perSecond: calls.perSecond, cpuUs: calls.cpuUs, residentMib, idleMib, restartMs, lostLeases });
  });

const largestMibOf = (pids: readonly number[]): number => Math.max(...pids.map(residentMibOf));

/** The size of the keys and values of a store with `size` keys. */
export function dataMibOf(size: number): number {
  let bytes = 0;
  for (let key = 0; key < size; key += 1) bytes += keyName(key).length + VALUE.length;
  return bytes / 2 ** 20;
}

/** Writes each of `size` keys once, in transactions. */
async function fill(size: number, putAll: (keys: readonly string[]) => Promise<unknown>): Promise<void> {
  await measureCalls([], { callers: CONCURRENT_TRANSACTIONS, count: size / TRANSACTION_KEYS }, (number) => {
    const first = number * TRANSACTION_KEYS;
    return putAll(Array.from({ length: Math.min(TRANSACTION_KEYS, size - first) }, (_, at) => keyName(first + at)));
  });
}

const connectTo = ({ servers }: ProcessCluster): Promise<Graft> => connect({ cluster: CLUSTER, servers });

/** An operation is a put to a random one of the keys. */
async function manyKeys(cluster: ProcessCluster, { size, operations }: GrowthJob): Promise<Load> {
  const graft = await connectTo(cluster);
  await fill(size, (keys) => graft.kv.transact({ write: keys.map((put) => ({ put, value: VALUE })) }));
  const limits = { callers: CONCURRENT_PUTS, count: operations };
  const calls = await measureCalls(cluster.pids, limits, () => graft.kv.put(keyName(randomInt(size)), VALUE));
  return { calls, close: () => graft.close().then(() => 0) };
}

/**
 * etcd keeps old revisions until they are compacted, so its keys are only written once, and its
 * operations are not measured.
 */
async function keysInEtcd({ size, restarts }: GrowthJob): Promise<GrowthResult> {
  const scratch = new Scratch();
  const deployment = await etcdSystem.deploy(scratch.path);
  const client = await deployment.connect(await deployment.leader());
  const idleMib = largestMibOf(deployment.members.pids);
  await fill(size, async (keys) => client.putAll?.(keys, VALUE));
  const residentMib = largestMibOf(deployment.members.pids);
  const restartMs: number[] = [];
  while (restartMs.length < restarts) {
    const follower = ((await deployment.leader()) + 1) % NODES;
    await deployment.members.restart(follower);
    const startedMs = performance.now();
    await until("the restart of etcd", HEALTHY_MS_MAX, async () => {
      const reader = await deployment.connect(follower);
      return reader
        .get(keyName(size - 1))
        .catch(() => null)
        .finally(() => reader.close());
    });
    restartMs.push(performance.now() - startedMs);
  }
  await client.close();
  await deployment.close();
  scratch.remove();
  return { perSecond: 0, cpuUs: 0, residentMib, idleMib, restartMs, lostLeases: 0 };
}

/** An operation is a put that ends when the client which watches the key has seen it. */
async function manyClients(cluster: ProcessCluster, { size, operations }: GrowthJob): Promise<Load> {
  const writer = await connectTo(cluster);
  const seen = new EventEmitter().setMaxListeners(0);
  const clients: Graft[] = [];
  let lostLeases = 0;
  async function watch(client: Graft, prefix: string): Promise<void> {
    for await (const batch of client.kv.watch({ prefix }))
      if (batch.type === "reset") seen.emit(prefix);
      else
        for (const change of batch.changes)
          if (change.type === "put") seen.emit(change.key);
          else if (change.cause === "expired") lostLeases += 1;
  }
  await measureCalls([], { callers: CONCURRENT_CHANGES, count: size }, async (number) => {
    const client = await connectTo(cluster);
    clients.push(client);
    await client.kv.put(`${number}/alive`, "", { ephemeral: true });
    void watch(client, `${number}/`);
    await once(seen, `${number}/`);
  });
  function change(number: number, caller: number): Promise<unknown> {
    const key = `${number % size}/${caller}`;
    return Promise.all([once(seen, key), writer.kv.put(key, VALUE)]);
  }
  await measureCalls([], { callers: CONCURRENT_CHANGES, count: operations }, change);
  const calls = await measureCalls(cluster.pids, { callers: CONCURRENT_CHANGES, count: operations }, change);
  return { calls, close: () => Promise.all([writer, ...clients].map((each) => each.close())).then(() => lostLeases) };
}
