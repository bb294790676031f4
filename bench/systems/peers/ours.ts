/**
 * Runs a graft-ts cluster in this process, and accesses it over NATS with the ordinary client protocol.
 *
 * Puts use no session, so one client can have many outstanding. A retried put may be applied twice.
 */
import { Requester } from "../../../src/lib/client/session/requester.ts";
import { connectNats } from "../../../src/lib/nats/connection.ts";
import type { NatsLink } from "../../../src/lib/nats/link.ts";
import { proposals, reads } from "../../../src/lib/nats/subjects.ts";
import type { Consistency } from "../../../src/lib/service/ports/client-listener.ts";
import { encodeCommand, encodeQuery } from "../../../src/lib/store/keys/format.ts";
import { createClientCodec } from "../../../src/lib/wire/listener-codec.ts";
import { CLUSTER } from "../../clusters/program.ts";
import { cpuUsOf, Scratch } from "../../clusters/scratch.ts";
import { WorkerCluster } from "../../clusters/worker-cluster.ts";
import {
  type Done,
  filledValue,
  keyName,
  type Peer,
  type PeerConnection,
  type PeerKind,
  type PeerOptions,
  prepared,
} from "./peer.ts";

const REQUEST_MS_MAX = 10_000;
const OVERLOADED_WAIT_MS = 10;

export interface OursOptions {
  readonly broker: "embedded" | "nats-server";
  readonly consistency: Consistency;
}

export const ours = ({ broker, consistency }: OursOptions): PeerKind => ({
  name: "graft-ts",
  absent: async () => null,
  start: (options) => startOurs({ ...options, broker, consistency }),
});

export interface StartOptions extends PeerOptions, Partial<OursOptions> {
  readonly snapshotEvery?: number;
}

export async function startOurs(options: StartOptions): Promise<Ours> {
  const { nodes, connections, snapshotEvery } = options;
  const scratch = new Scratch();
  const broker = options.broker === "nats-server" ? "metered" : "embedded";
  const snapshots = snapshotEvery === undefined ? {} : { snapshotEvery };
  const cluster = await WorkerCluster.open({ nodes, broker, dataDir: scratch.path, ...snapshots });
  const links = await Promise.all(
    Array.from({ length: connections }, () => connectNats({ servers: [...cluster.servers], name: "bench" })),
  );
  return new Ours({ cluster, links, scratch }, options);
}

interface OursDeps {
  readonly cluster: WorkerCluster;
  readonly links: readonly NatsLink[];
  readonly scratch: Scratch;
}

export class Ours implements Peer {
  readonly name = "graft-ts";
  readonly canRead = true;
  readonly cluster: WorkerCluster;
  readonly connections: readonly PeerConnection[];
  readonly #deps: OursDeps;
  readonly #requesters: readonly Requester[];

  constructor(deps: OursDeps, { valueBytes, consistency = "linearizable" }: StartOptions) {
    this.cluster = deps.cluster;
    this.#deps = deps;
    const codec = createClientCodec();
    const value = filledValue(valueBytes);
    const puts = prepared((key) => {
      const command = encodeCommand({ type: "put", key: keyName(key), value });
      return codec.encodeRequest({ type: "propose", clientId: 0, sequence: 0, command });
    });
    const gets = prepared((key) => {
      const query = encodeQuery({ type: "get", key: keyName(key) });
      return codec.encodeRequest({ type: "read", consistency, query });
    });
    this.#requesters = deps.links.map((link) => new Requester({ link, clusterName: CLUSTER }));
    this.connections = this.#requesters.map((requester) => {
      const send = senderFor(requester);
      return {
        put: (key, done) => send(proposals(CLUSTER), puts(key), WRITTEN, done),
        get: (key, done) => send(reads(CLUSTER), gets(key), FOUND, done),
      };
    });
  }

  cpuUs(): number {
    return cpuUsOf(this.cluster.serverPids);
  }

  async close(): Promise<void> {
    const { cluster, links, scratch } = this.#deps;
    for (const requester of this.#requesters) requester.close();
    await Promise.all(links.map((link) => link.close()));
    await cluster.close();
    scratch.remove();
  }
}

/** The second byte of a result of the key-value state machine gives its kind. */
const WRITTEN = 1;
const FOUND = 4;

/**
 * Returns a function that retries a request until it gets a response, and checks that the result has the expected kind.
 */
function senderFor(requester: Requester): (subject: string, request: Uint8Array, expected: number, done: Done) => void {
  const codec = createClientCodec();
  const send = (subject: string, request: Uint8Array, expected: number, done: Done): void =>
    requester.submit(subject, request, REQUEST_MS_MAX, (outcome) => {
      // The first leader's announcement may arrive after the first request was sent.
      if (outcome.kind === "leaderChanged") return send(subject, request, expected, done);
      if (outcome.kind !== "reply") return done(new Error(`graft-ts: ${outcome.kind}`));
      const decoded = codec.decodeResponse(outcome.bytes);
      // Back off like any client. The wait counts towards the operation's latency.
      if (decoded.ok && decoded.response.type === "error" && decoded.response.code === "OVERLOADED")
        return void setTimeout(send, OVERLOADED_WAIT_MS, subject, request, expected, done);
      const isExpected = decoded.ok && decoded.response.type === "ok" && decoded.response.result[1] === expected;
      done(isExpected ? null : new Error(`graft-ts: ${JSON.stringify(decoded)}`));
    });
  return send;
}
