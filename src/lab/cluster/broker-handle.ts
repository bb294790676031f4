/**
 * The NATS that a cluster uses: one that is there, a nats-server of our own, or the embedded broker in its own worker. Laws:
 * what was started here is ended here, and nothing else is; what has died by itself is started again, what was taken away is
 * not; and what is started again is where it was before.
 */
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { codeOf, GraftError, reasonOf } from "../../lib/errors.ts";
import { FreezeCell, newFreezeBuffer } from "../../lib/node/worker/freeze-cell.ts";
import { workerFile } from "../../lib/node/worker/worker-file.ts";
import { withinMs } from "../../lib/platform/within.ts";
import { type NatsServer, startNatsServer } from "../broker/nats-server.ts";
import type { BrokerMessage, BrokerRequest, BrokerWorkerData } from "../broker/protocol.ts";
import type { FaultyBroker } from "./faults/faulty-cluster.ts";
import { threadStarts, WORKER_LIMITS } from "./memory.ts";

export interface BrokerHandle {
  /** Addresses for the `nats` client. */
  readonly servers: readonly string[];
  /** null: it is not ours to break. */
  readonly faults: FaultyBroker | null;
  close(): Promise<void>;
  /** At once. */
  kill(): void;
}

const CLOSE_MS = 2_000;
/** A port that has just been given up may be busy for a moment yet. */
const START_TRIES = 20;
const TRY_AGAIN_MS = 50;

const usingServers = (servers: readonly string[]): BrokerHandle => ({
  servers,
  faults: null,
  close: async () => undefined,
  kill: () => undefined,
});

export type OnBrokerDied = (reason: string) => void;

/** A broker as it runs, until it ends. */
export interface RunningBroker {
  readonly url: string;
  readonly port: number;
  /** Resolves once it has ended, whoever ended it: to what is known of why. */
  readonly ended: Promise<string>;
  freeze(forMs: number | null): Promise<void>;
  thaw(): void;
  close(): Promise<void>;
  kill(): Promise<void>;
}

/** The next one. @throws where the worker ends before it says anything */
async function nextMessage(worker: Worker): Promise<BrokerMessage> {
  const settled = new AbortController();
  const { signal } = settled;
  const ended = once(worker, "exit", { signal }).then(() => {
    throw new Error("the broker has ended");
  });
  try {
    const [message] = await Promise.race([once(worker, "message", { signal }) as Promise<[BrokerMessage]>, ended]);
    return message;
  } finally {
    settled.abort();
  }
}

async function startEmbedded(port: number): Promise<RunningBroker> {
  const freeze = newFreezeBuffer();
  const cell = new FreezeCell(freeze);
  const workerData: BrokerWorkerData = { options: { port }, freeze };
  const hasStarted = threadStarts();
  const worker = new Worker(workerFile("broker"), { workerData, name: "broker", resourceLimits: WORKER_LIMITS });
  const ended = endOf(worker);
  const send = (type: BrokerRequest["type"]): void => worker.postMessage({ type } satisfies BrokerRequest);
  const message = await nextMessage(worker).finally(hasStarted);
  if (message.type === "failed") {
    await worker.terminate();
    const { code, message: text, values } = message.error;
    throw new GraftError(code, text, values);
  }
  if (message.type !== "ready") throw new TypeError(`the broker begins with ${message.type}`);
  return {
    url: message.url,
    port: message.port,
    ended,
    async freeze(forMs) {
      const isFrozen = cell.isFrozen;
      cell.set(forMs);
      if (isFrozen) return;
      const frozen = nextMessage(worker);
      send("freeze");
      await frozen.catch(() => undefined); // it has been stopped meanwhile
    },
    thaw: () => cell.thaw(),
    async close() {
      cell.thaw();
      const exited = once(worker, "exit");
      send("close");
      if ((await withinMs(CLOSE_MS, exited)) === "late") await worker.terminate();
    },
    kill: async () => void (await worker.terminate()),
  };
}

/** Never rejects: an error that nobody listens for would end the application. */
const endOf = (worker: Worker): Promise<string> =>
  new Promise((resolve) => {
    let reason = "its thread has ended";
    worker.on("error", (error: unknown) => (reason = reasonOf(error)));
    worker.once("exit", () => resolve(reason));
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

/** One that has gone meanwhile needs none. */
function signal({ pid }: NatsServer, name: "SIGSTOP" | "SIGCONT"): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    if (codeOf(error) !== "ESRCH") throw error;
  }
}

/** A broker that can be taken away, and put back where it was. */
export class ManagedBroker implements BrokerHandle, FaultyBroker {
  readonly servers: readonly string[];
  readonly #start: (port: number) => Promise<RunningBroker>;
  readonly #port: number;
  readonly #onDied: OnBrokerDied;
  /** null: it is stopped. */
  #running: RunningBroker | null;
  /** One thing after the other. */
  #turn: Promise<unknown> = Promise.resolve();
  #isClosed = false;

  constructor(start: (port: number) => Promise<RunningBroker>, running: RunningBroker, onDied: OnBrokerDied) {
    this.#start = start;
    this.#onDied = onDied;
    this.#running = this.#watched(running);
    this.#port = running.port;
    this.servers = [running.url];
  }

  get faults(): FaultyBroker {
    return this;
  }

  stop(): Promise<void> {
    return this.#inTurn(async () => {
      const running = this.#running;
      this.#running = null;
      await running?.kill();
    });
  }

  /** Where it cannot, that is told as well: it may be that nobody waits for it. */
  start(): Promise<void> {
    return this.#inTurn(async () => {
      if (this.#isClosed) return;
      this.#running ??= this.#watched(await this.#startAgain());
    }).catch((error: unknown) => {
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
    return this.#inTurn(async () => {
      await this.#running?.close();
      this.#running = null;
    });
  }

  /** Also one that is just being started again. */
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
      void running.kill(); // what it leaves behind
      this.start().catch(() => undefined);
    });
    return running;
  }

  async #startAgain(): Promise<RunningBroker> {
    for (let tries = 1; ; tries += 1) {
      try {
        return await this.#start(this.#port);
      } catch (error) {
        if (tries === START_TRIES || this.#isClosed) throw error;
      }
      await new Promise((resolve) => setTimeout(resolve, TRY_AGAIN_MS));
    }
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#turn.then(work);
    this.#turn = done.catch(() => undefined);
    return done;
  }
}

/**
 * `onDied`: told of a broker that was started here, and has died by itself; and once more where it cannot be started again.
 * @throws GraftError NATS_SERVER_NOT_FOUND, or NATS_UNREACHABLE where a broker does not come up.
 */
export async function openBroker(
  servers: readonly string[],
  broker: "embedded" | "nats-server",
  onDied: OnBrokerDied = () => undefined,
): Promise<BrokerHandle> {
  if (servers.length > 0) return usingServers(servers);
  const start = broker === "embedded" ? startEmbedded : startReal;
  return new ManagedBroker(start, await start(0), onDied);
}
