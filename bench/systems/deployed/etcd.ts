/**
 * Deploys etcd with its default settings, and calls it through `etcd3`. That package has no client for etcd's Lock
 * service, and its own lock does not queue, so the two calls of that service use `peers/grpc.ts`.
 */
import { on } from "node:events";
import type { Etcd3, IOptions, IWatchResponse } from "etcd3";
import protobuf from "protobufjs/minimal.js";
import type { LoadBatch } from "../../../src/lab/workload/greedy/load-client.ts";
import { BUILT_SERVERS, findProgram, freePorts, isInstalled, until } from "../../clusters/scratch.ts";
import { GrpcConnection } from "../peers/grpc.ts";
import { DIRECT, HEALTHY_MS_MAX, MEMBERS, Members, type Route, type StoreClient, type System } from "./system.ts";

const etcdProgram = (): string | null => findProgram("etcd", BUILT_SERVERS);

const LEASE_TTL_S = 5;
const STATUS_MS_MAX = 1_000;

/** By default `etcd3` avoids a host for 5 s after three failures, which would be counted against etcd's failover. */
const NO_CIRCUIT_BREAKER = {
  host: () => ({ execute: async (call: () => unknown) => call() }),
} as unknown as NonNullable<IOptions["faultHandling"]>;

export const etcdSystem: System = {
  async absent() {
    if (etcdProgram() === null) return "there is no etcd on PATH";
    return isInstalled("etcd3") ? null : "the package etcd3 is not installed";
  },
  connect: async (url) => clientOf(await open(url), new GrpcConnection(url)),
  async deploy(folder, route = DIRECT, size = MEMBERS, launcher = () => []) {
    // A follower opens the stream on which the leader sends to it, so the entries take the leader's route.
    const { commands, urls } = await commandsOf(size, folder, route);
    const members = new Members(commands.map((command, member) => [...launcher(member), ...command]));
    const ports = await Promise.all(urls.map((url, member) => route(member, Number(new URL(url).port))));
    const address = (member: number): string => `http://127.0.0.1:${ports[member]}`;
    const healthy = () =>
      until("etcd's election", HEALTHY_MS_MAX, async () => {
        members.checkAlive();
        const statuses = await Promise.all(urls.map(async (url) => statusOf(await open(url))));
        const index = statuses.findIndex((status) => status !== null && status.leader === status.header.member_id);
        const leader = statuses[index];
        const isFollowed = leader != null && statuses.every((status) => status?.leader === leader.leader);
        return isFollowed ? { index, version: leader.version, term: Number(leader.raftTerm) } : null;
      });
    return {
      title: `etcd ${(await healthy()).version}`,
      members,
      retriesItself: false,
      leader: async () => (await healthy()).index,
      term: async () => (await healthy()).term,
      address,
      connect: (member) => etcdSystem.connect(address(member)),
      close: () => members.close(),
    };
  },
};

/** Returns the command and the client URL of each member of a new cluster. */
async function commandsOf(
  size: number,
  folder: string,
  route: Route,
): Promise<{ commands: string[][]; urls: string[] }> {
  const urlOf = (port: number | undefined): string => `http://127.0.0.1:${port}`;
  const ports = await freePorts(2 * size);
  const peerPorts = ports.splice(size);
  const advertised = await Promise.all(peerPorts.map((port, member) => route(member, port)));
  const everyone = advertised.map((port, member) => `m${member}=${urlOf(port)}`).join(",");
  const urls = ports.map(urlOf);
  const commands = urls.map((url, member) => [
    etcdProgram() ?? "etcd",
    "--name",
    `m${member}`,
    "--data-dir",
    `${folder}/m${member}`,
    "--log-level",
    "error",
    "--listen-client-urls",
    url,
    "--advertise-client-urls",
    url,
    "--listen-peer-urls",
    urlOf(peerPorts[member]),
    "--initial-advertise-peer-urls",
    urlOf(advertised[member]),
    "--initial-cluster",
    everyone,
    "--initial-cluster-state",
    "new",
  ]);
  return { commands, urls };
}

async function open(url: string): Promise<Etcd3> {
  const { Etcd3 } = await import("etcd3");
  return new Etcd3({ hosts: url, faultHandling: NO_CIRCUIT_BREAKER });
}

/** Closes the client afterwards. Resolves to null if the member does not answer. */
const statusOf = (client: Etcd3) =>
  client.maintenance
    .status({ deadline: Date.now() + STATUS_MS_MAX })
    .catch(() => null)
    .finally(() => client.close());

function clientOf(client: Etcd3, link: GrpcConnection): StoreClient {
  let lease: ReturnType<Etcd3["lease"]> | undefined;
  const lost = new AbortController();
  const call = (method: string, request: protobuf.Writer): Promise<Buffer> =>
    link.call(`/v3lockpb.Lock/${method}`, request.finish());
  return {
    put: (key, value) =>
      client
        .put(key)
        .value(Buffer.from(value.buffer, value.byteOffset, value.length))
        .exec(),
    putAll: (keys, value) =>
      client.kv.txn({ success: keys.map((key) => ({ request_put: { key: Buffer.from(key), value } })) }),
    get: (key) => client.get(key).buffer(),
    watch: (prefix, after, signal) => watch(client, prefix, after, signal),
    async withLock(name, work) {
      // Like a client of graft-ts, the client keeps one lease for all its locks.
      lease ??= client.lease(LEASE_TTL_S).on("lost", (error) => lost.abort(error));
      const id = longOf(BigInt(await lease.grant()));
      // LockRequest: name = 1, lease = 2. UnlockRequest: key = 1.
      const locked = await call("Lock", protobuf.Writer.create().uint32(0x0a).string(name).uint32(0x10).int64(id));
      await work(lost.signal);
      await call("Unlock", protobuf.Writer.create().uint32(0x0a).bytes(keyOf(locked)));
    },
    async close() {
      await lease?.revoke();
      link.close();
      client.close();
    },
  };
}

/** A cursor is a revision. */
async function* watch(
  client: Etcd3,
  prefix: string,
  after: string | null,
  signal: AbortSignal,
): AsyncIterable<LoadBatch> {
  let revision = after;
  if (revision === null) {
    const { kvs, header } = await client.getAll().prefix(prefix).exec();
    revision = header.revision;
    yield { values: kvs.map(({ value }) => value), cursor: revision };
  }
  const watcher = client
    .watch()
    .prefix(prefix)
    .startRevision(`${Number(revision) + 1}`)
    .watcher();
  try {
    for await (const [{ events, header }] of on(watcher, "data", { signal }) as AsyncIterable<[IWatchResponse]>)
      yield { values: events.filter(({ type }) => type === "Put").map(({ kv }) => kv.value), cursor: header.revision };
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    await watcher.cancel();
  }
}

const longOf = (value: bigint): protobuf.Long => ({
  low: Number(value & 0xffff_ffffn),
  high: Number(value >> 32n),
  unsigned: false,
});

/** LockResponse: header = 1, key = 2. */
function keyOf(response: Uint8Array): Uint8Array {
  const reader = protobuf.Reader.create(response);
  for (let tag = reader.uint32(); tag >>> 3 !== 2; tag = reader.uint32()) reader.skipType(tag & 7);
  return reader.bytes();
}
