/**
 * Provides NATS for a cluster: existing servers, a nats-server child process, or the embedded broker in a worker.
 *
 * Only a broker that was started here is stopped here. A broker that dies is restarted on the same port, but one that
 * was stopped by a fault is not.
 */
import { once } from "node:events";
import { MessageChannel, type MessagePort, type Worker } from "node:worker_threads";
import { codeOf, GraftError, reasonOf } from "../../lib/errors.ts";
import { startWorker } from "../../lib/node/worker/start-worker.ts";
import { withPreloads } from "../../lib/node/worker/thread-flags.ts";
import { within } from "../../lib/platform/deadline.ts";
import { type NatsServer, startNatsServer } from "../broker/nats-server.ts";
import type { BrokerMessage, BrokerRequest, BrokerSites, BrokerWorkerData, SitePorts } from "../broker/protocol.ts";
import type { SiteLayout } from "../faults/sites.ts";
import { BrokerLinks } from "./clients/broker-links.ts";
import type { FaultyBroker } from "./faults/faulty-cluster.ts";
import { FreezeCell, newFreezeBuffer } from "./freeze-cell.ts";
import { threadStarts } from "./memory.ts";
import { SerialQueue } from "./serial-queue.ts";

export interface BrokerHandle {
  /** Addresses for the `nats` client. */
  readonly servers: readonly string[];
  /** The ports of the sites, which stay the same when the broker restarts. */
  readonly sitePorts: SitePorts;
  /** Null for external servers, into which no fault can be injected. */
  readonly faults: FaultyBroker | null;
  close(): Promise<void>;
  /** Ends the broker at once. */
  kill(): void;
}

const CLOSE_MS = 2_000;
/** A port that was just released may stay busy for a moment. */
const START_TRIES = 20;
const TRY_AGAIN_MS = 50;

const usingServers = (servers: readonly string[]): BrokerHandle => ({
  servers,
  sitePorts: new Map(),
  faults: null,
  close: async () => undefined,
  kill: () => undefined,
});

export type OnBrokerDied = (reason: string) => void;

/** One run of a broker. */
export interface RunningBroker {
  readonly url: string;
  readonly port: number;
  readonly sitePorts?: SitePorts;
  /** Resolves to the reason once the broker has exited, whatever ended it. */
  readonly ended: Promise<string>;
  freeze(forMs: number | null): Promise<void>;
  thaw(): void;
  close(): Promise<void>;
  kill(): Promise<void>;
}

/** Resolves to null if the port closes first, which it does when the broker closes or its thread ends. */
async function nextMessage(port: MessagePort, closed: Promise<unknown>): Promise<BrokerMessage | null> {
  const [message = null] = await Promise.race([once(port, "message"), closed.then(() => [])]);
  return message;
}

function threadFailed(cause: unknown): GraftError {
  const reason = reasonOf(cause);
  const thread = "broker";
  const { message, values } = withPreloads(thread, {
    message: `the thread ${thread} failed to start: ${reason}`,
    values: { thread, reason },
  });
  return new GraftError("BROKER_FAILED", message, values, { cause });
}

async function startEmbedded(
  port: number,
  brokerLinks: BrokerLinks,
  sites: BrokerSites | null,
): Promise<RunningBroker> {
  const freeze = newFreezeBuffer();
  const cell = new FreezeCell(freeze);
  const links = brokerLinks.attach();
  const { port1: control, port2 } = new MessageChannel();
  const workerData: BrokerWorkerData = { options: { port }, control: port2, freeze, links, sites };
  const hasStarted = threadStarts();
  const worker = startWorker("broker.cjs", { workerData, transferList: [port2, links.port], name: "broker" });
  const ended = endOf(worker);
  const closed = once(control, "close");
  const send = (type: BrokerRequest["type"]): void => control.postMessage({ type } satisfies BrokerRequest);
  const message = await nextMessage(control, closed).finally(hasStarted);
  if (message === null) throw threadFailed(await ended);
  if (message.type === "failed") {
    await worker.terminate();
    const { code, message: text, values } = message.error;
    throw new GraftError(code, text, values);
  }
  if (message.type !== "ready") throw new TypeError(`the first message of the broker is ${message.type}, not ready`);
  return {
    url: message.url,
    port: message.port,
    sitePorts: message.sitePorts,
    ended: ended.then(reasonOf),
    async freeze(forMs) {
      const isFrozen = cell.isFrozen;
      cell.set(forMs);
      if (isFrozen) return;
      const frozen = nextMessage(control, closed);
      send("freeze");
      await frozen;
    },
    thaw: () => cell.thaw(),
    async close() {
      cell.thaw();
      send("close");
      await within(closed, CLOSE_MS);
      // A timer or a server of a preload would keep the thread alive.
      await worker.terminate();
    },
    kill: async () => void (await worker.terminate()),
  };
}

/**
 * Resolves to the cause of the worker's exit. It also handles the `error` event, which would otherwise end the
 * application.
 */
const endOf = (worker: Worker): Promise<unknown> =>
  new Promise((resolve) => {
    let cause: unknown = "its thread has ended";
    worker.on("error", (error: unknown) => (cause = error));
    worker.once("exit", () => resolve(cause));
  });

async function startReal(port: number): Promise<RunningBroker> {
  const server = await startNatsServer({ port });
  let timer: NodeJS.Timeout | undefined;
  const thaw = (): void => {
    clearTimeout(timer);
    signal(server, "SIGCONT");
  };
  return {
    url: server.url,
    port: server.port,
    ended: server.ended.then(() => "its process has ended"),
    async freeze(forMs) {
      clearTimeout(timer);
      if (forMs !== null) timer = setTimeout(thaw, forMs);
      signal(server, "SIGSTOP");
    },
    thaw,
    close: () => {
      thaw();
      return server.close();
    },
    kill: () => {
      clearTimeout(timer);
      server.kill();
      return server.close();
    },
  };
}

/** Sends a signal to the server, unless its process has already exited. */
function signal({ pid }: NatsServer, name: "SIGSTOP" | "SIGCONT"): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    if (codeOf(error) !== "ESRCH") throw error;
  }
}

/** A broker that can be stopped, frozen and restarted on the same port. */
export class ManagedBroker implements BrokerHandle, FaultyBroker {
  readonly servers: readonly string[];
  readonly sitePorts: SitePorts;
  readonly #start: (port: number, sitePorts: SitePorts) => Promise<RunningBroker>;
  readonly #port: number;
  readonly #onDied: OnBrokerDied;
  /** Null while the broker is stopped. */
  #running: RunningBroker | null;
  /** Serializes starts and stops. */
  readonly #queue = new SerialQueue();
  #isClosed = false;

  constructor(
    start: (port: number, sitePorts: SitePorts) => Promise<RunningBroker>,
    running: RunningBroker,
    onDied: OnBrokerDied,
  ) {
    this.#start = start;
    this.#onDied = onDied;
    this.#running = this.#watched(running);
    this.#port = running.port;
    this.servers = [running.url];
    this.sitePorts = running.sitePorts ?? new Map();
  }

  get faults(): FaultyBroker {
    return this;
  }

  stop(): Promise<void> {
    return this.#queue.run(async () => {
      const running = this.#running;
      this.#running = null;
      await running?.kill();
    });
  }

  /** A failure is also reported to `onDied`, because no caller may be waiting for the start. */
  start(): Promise<void> {
    return this.#queue
      .run(async () => {
        if (this.#isClosed) return;
        this.#running ??= this.#watched(await this.#startAgain());
      })
      .catch((error: unknown) => {
        if (!this.#isClosed) this.#onDied(reasonOf(error));
        throw error;
      });
  }

  async freeze(forMs: number | null): Promise<void> {
    await this.#running?.freeze(forMs);
  }

  thaw(): void {
    this.#running?.thaw();
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.#queue.run(async () => {
      await this.#running?.close();
      this.#running = null;
    });
  }

  /** Also ends a broker that is being restarted. */
  kill(): void {
    this.#isClosed = true;
    void this.#running?.kill();
    this.stop().catch(() => undefined);
  }

  #watched(running: RunningBroker): RunningBroker {
    void running.ended.then((reason) => {
      if (this.#running !== running || this.#isClosed) return;
      this.#running = null;
      this.#onDied(reason);
      void running.kill(); // This cleans up after the dead broker.
      this.start().catch(() => undefined);
    });
    return running;
  }

  async #startAgain(): Promise<RunningBroker> {
    for (let tries = 1; ; tries += 1) {
      try {
        return await this.#start(this.#port, this.sitePorts);
      } catch (error) {
        if (tries === START_TRIES || this.#isClosed) throw error;
      }
      await new Promise((resolve) => setTimeout(resolve, TRY_AGAIN_MS));
    }
  }
}

/**
 * Uses `servers` if there are any, and otherwise starts a broker. `onDied` is called when that broker dies, and again
 * if it cannot be restarted.
 * @throws GraftError NATS_SERVER_NOT_FOUND; INVALID_OPTION or BROKER_FAILED if the port is in use; BROKER_FAILED if
 * the broker does not start
 */
export async function openBroker(
  servers: readonly string[],
  broker: "embedded" | "nats-server",
  onDied: OnBrokerDied = () => undefined,
  port = 0,
  links = new BrokerLinks(),
  layout: SiteLayout | null = null,
): Promise<BrokerHandle> {
  if (servers.length > 0) return usingServers(servers);
  const start = (at: number, ports: SitePorts): Promise<RunningBroker> =>
    broker === "embedded" ? startEmbedded(at, links, layout && { layout, ports }) : startReal(at);
  return new ManagedBroker(start, await start(port, new Map()), onDied);
}

/** Returns the addresses at which a node or a client stands in `site`, or in no site. */
export function serversAt({ servers, sitePorts }: BrokerHandle, site: string | null): readonly string[] {
  return site === null ? servers : [`nats://127.0.0.1:${sitePorts.get(site)}`];
}
