/**
 * Runs an etcd cluster, one process for each member, and accesses it over gRPC.
 *
 * etcd has its default settings, so a majority syncs every write before the response. All connections go to the leader,
 * which saves a hop (like `--target-leader` in etcd's own benchmark).
 */
import protobuf from "protobufjs/minimal.js";
import { etcdSystem } from "../deployed/etcd.ts";
import { deployInScratch } from "../deployed/system.ts";
import { framed, GrpcConnection } from "./grpc.ts";
import { filledValue, keyName, type Peer, type PeerKind, type PeerOptions, prepared } from "./peer.ts";

const PUT = "/etcdserverpb.KV/Put";
const RANGE = "/etcdserverpb.KV/Range";

export const etcd: PeerKind = { name: "etcd (synced)", absent: etcdSystem.absent, start: startEtcd };

async function startEtcd({ nodes, connections, valueBytes }: PeerOptions): Promise<Peer> {
  const servers = await deployInScratch(etcdSystem, nodes);
  const links = Array.from({ length: connections }, () => new GrpcConnection(servers.leader));
  const value = filledValue(valueBytes);
  const puts = prepared((key) => framed(putRequest(keyName(key), value)));
  const ranges = prepared((key) => framed(rangeRequest(keyName(key))));
  return {
    name: etcd.name,
    sync: "fdatasync on a majority before the answer (its default)",
    reads: "linearizable",
    connections: links.map((link) => ({
      put: (key, done) => link.call(PUT, puts(key), done),
      get: (key, done) =>
        link.call(RANGE, ranges(key), (error, reply) =>
          done(error ?? (keysFound(reply) === 1 ? null : new Error(`etcd has no ${keyName(key)}`))),
        ),
    })),
    cpuUs: servers.cpuUs,
    async close() {
      for (const link of links) link.close();
      await servers.close();
    },
  };
}

/** PutRequest: key = 1, value = 2. Tags are field number * 8 + wire type. */
function putRequest(key: string, value: Uint8Array): Uint8Array {
  return protobuf.Writer.create().uint32(0x0a).string(key).uint32(0x12).bytes(value).finish();
}

/** RangeRequest: key = 1. The read is linearizable because `serializable` is not set. */
function rangeRequest(key: string): Uint8Array {
  return protobuf.Writer.create().uint32(0x0a).string(key).finish();
}

/** RangeResponse: kvs = 2. */
function keysFound(reply: Uint8Array): number {
  const reader = protobuf.Reader.create(reply);
  let found = 0;
  while (reader.pos < reader.len) {
    const tag = reader.uint32();
    if (tag >>> 3 === 2) found += 1;
    reader.skipType(tag & 7);
  }
  return found;
}
