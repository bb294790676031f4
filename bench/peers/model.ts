/**
 * The floor: a model that does only the work that any replicated log must do, as a baseline for comparison.
 *
 * It uses the same broker and client as graft-ts, and one thread for each node. The leader broadcasts a batch, all
 * nodes sync it, a majority acknowledges it, and the leader responds. There are no terms, checks, state machine or
 * recovery.
 */
import { Worker } from "node:worker_threads";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { openBroker } from "../../src/lab/cluster/broker-handle.ts";
import { createRequester, type Requester } from "../../src/lib/client/session/requester.ts";
import { WORKER_LIMITS } from "../../src/lib/node/worker/worker-file.ts";
import type { NatsLink } from "../../src/lib/raft/ports/nats-link.ts";
import { createClientCodec } from "../../src/lib/wire/listener-codec.ts";
import type { BenchBroker } from "../arguments.ts";
import { BENCH_PROGRAM } from "../program.ts";
import { MODEL_NODE, type ModelNodeData, PROPOSE } from "./model-node.ts";
import { openLinks, preparedPuts } from "./over-nats.ts";
import { type Peer, type PeerConnection, type PeerKind, type PeerOptions, READ_NOTHING } from "./peer.ts";
import { cpuUsOf, Scratch } from "./scratch.ts";

const REQUEST_MS_MAX = 10_000;

export const model = (broker: BenchBroker): PeerKind => ({
  name: "floor",
  absent: async () => null,
  start: (options) => startModel(options, broker),
});

interface CountedBroker {
  readonly servers: readonly string[];
  /** The processes whose CPU time is added to that of this process. */
  readonly pids: readonly number[];
  close(): Promise<void>;
}

async function openCountedBroker(kind: BenchBroker): Promise<CountedBroker> {
  if (kind === "nats-server") {
    const server = await startNatsServer();
    return { servers: [server.url], pids: [server.pid], close: () => server.close() };
  }
  const broker = await openBroker([], kind);
  return { servers: broker.servers, pids: [], close: () => broker.close() };
}

async function startModel(options: PeerOptions, kind: BenchBroker): Promise<Peer> {
  const scratch = new Scratch();
  const broker = await openCountedBroker(kind);
  const workers = Array.from({ length: options.nodes }, (_, place) => {
    const workerData: ModelNodeData = { place, nodes: options.nodes, servers: broker.servers, folder: scratch.path };
    return new Worker(BENCH_PROGRAM, { argv: [MODEL_NODE], workerData, resourceLimits: WORKER_LIMITS });
  });
  await Promise.all(workers.map((worker) => new Promise((resolve) => worker.once("message", resolve))));
  const links = await openLinks(broker.servers, options.connections);
  return new Model(links, workers, broker, scratch, options);
}

class Model implements Peer {
  readonly name = "floor";
  readonly sync = "fdatasync on a majority before the answer";
  readonly reads = READ_NOTHING;
  readonly connections: readonly PeerConnection[];
  readonly #links: readonly NatsLink[];
  readonly #workers: readonly Worker[];
  readonly #broker: CountedBroker;
  readonly #scratch: Scratch;
  readonly #requesters: readonly Requester[];

  constructor(
    links: readonly NatsLink[],
    workers: readonly Worker[],
    broker: CountedBroker,
    scratch: Scratch,
    { valueBytes }: PeerOptions,
  ) {
    this.#links = links;
    this.#workers = workers;
    this.#broker = broker;
    this.#scratch = scratch;
    const codec = createClientCodec();
    const puts = preparedPuts(valueBytes);
    this.#requesters = links.map((link) => createRequester({ link, clusterName: "model" }));
    this.connections = this.#requesters.map((requester) => ({
      put: (key, done) =>
        requester.submit(PROPOSE, puts(key), REQUEST_MS_MAX, (outcome) =>
          done(
            outcome.kind === "reply" && codec.decodeResponse(outcome.bytes).ok
              ? null
              : new Error(`floor: ${outcome.kind}`),
          ),
        ),
      get: (_key, done) => done(new Error("the floor does not support reads")),
    }));
  }

  cpuUs(): number {
    return cpuUsOf(this.#broker.pids);
  }

  async close(): Promise<void> {
    for (const requester of this.#requesters) requester.close();
    await Promise.all(this.#links.map((link) => link.close()));
    await Promise.all(this.#workers.map((worker) => worker.terminate()));
    await this.#broker.close();
    this.#scratch.remove();
  }
}
