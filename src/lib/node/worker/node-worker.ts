/**
 * The parent thread's side of one node worker, from its spawn to its exit.
 *
 * Calls that are pending when the worker exits are rejected, where Comlink alone would leave them pending for ever. The
 * exit is reported only after all events that the worker sent have been delivered.
 */
import { once } from "node:events";
import { MessageChannel, type MessagePort, type Worker } from "node:worker_threads";
import { type Remote, wrap } from "comlink";
import nodeEndpoint from "comlink/dist/umd/node-adapter.js";
import { GraftError, reasonOf } from "../../errors.ts";
import { hostWallMs, setTimeout } from "../../platform/timers.ts";
import { LeaseCell, newLeaseBuffer } from "../lease-cell.ts";
import { DRAIN_MS_DEFAULT, LeaseGuard } from "../lease-guard.ts";
import { thrownByWorker } from "./error-transfer.ts";
import type { LogLevel, NodeApi, NodeEvent, NodeSettings, NodeWorkerData, PlainError } from "./protocol.ts";
import { type OutputReaders, startWorker } from "./start-worker.ts";
import { withPreloads } from "./thread-flags.ts";

export interface NodeWorkerOptions extends Omit<NodeSettings, "drainMs"> {
  /** Default 10,000. */
  readonly drainMs?: number;
  readonly logLevel: LogLevel;
  readonly ownsProcess?: boolean;
}

/** Selects the built worker that calls `serveNode`. `data` is added to its `workerData`. */
export interface WorkerScript {
  readonly file: string;
  readonly data?: object;
  readonly output?: OutputReaders | undefined;
}

/** When and how a worker exited. */
export interface WorkerExit {
  /** The wall-clock time of the exit. */
  readonly atMs: number;
  /**
   * `closed`: the node reported its stop, for any reason. `terminated`: the parent ended the worker. `died`: neither
   * happened.
   */
  readonly how: "closed" | "terminated" | "died";
}

/**
 * A stopped node has released its resources. A timer or pool of the state machine may keep the worker alive for this
 * long.
 */
const LINGER_MS = 500;

export class NodeWorker<Api extends NodeApi = NodeApi> {
  readonly #nodeId: string;
  readonly #worker: Worker;
  readonly #api: Remote<Api>;
  readonly #calls = new Set<(error: GraftError) => void>();
  readonly guard: LeaseGuard;
  readonly #onEvent: (event: NodeEvent) => void;
  #error: PlainError | null = null;
  #hasStarted = false;
  #hasExited = false;
  #hasAnnouncedStop = false;
  #hasReportedStop = false;
  #isTerminated = false;
  #exitedAtMs = 0;
  /**
   * Resolves when the worker has exited: to the error that stopped it, or to null if it was closed or terminated on
   * request.
   */
  readonly ended: Promise<PlainError | null>;

  constructor(
    options: NodeWorkerOptions,
    onEvent: (event: NodeEvent) => void,
    script: WorkerScript = { file: "raft-node.cjs" },
  ) {
    const { nodeId, drainMs = DRAIN_MS_DEFAULT } = options;
    this.#nodeId = nodeId;
    this.#onEvent = onEvent;
    const { port1, port2 } = new MessageChannel();
    const lease = newLeaseBuffer();
    this.guard = new LeaseGuard(nodeId, new LeaseCell(lease), drainMs);
    const workerData: NodeWorkerData = { ...options, ...script.data, drainMs, lease, events: port2 };
    this.#worker = startWorker(script.file, { workerData, transferList: [port2], name: nodeId }, script.output);
    this.#api = wrap<Api>(nodeEndpoint(this.#worker));
    port1.on("message", (event: NodeEvent) => this.handle(event));
    this.#worker.on("error", (error: unknown) => {
      // Once the node has reported its stop, errors from leftovers of the state machine are ignored.
      if (!this.#hasReportedStop) this.#error = this.#deathOf(uncaughtError(this.#nodeId, error));
    });
    this.ended = this.#end(port1);
    // Calls are rejected after the exit has been reported, because a rejected caller may restart the node at once.
    void this.ended.then(() => this.#rejectCalls());
  }

  /** Valid once `hasExited` is true. */
  get end(): WorkerExit {
    const how = this.#hasReportedStop ? "closed" : this.#isTerminated ? "terminated" : "died";
    return { atMs: this.#exitedAtMs, how };
  }

  get hasExited(): boolean {
    return this.#hasExited;
  }

  /** True between the node's announcement that it stops and the worker's exit. */
  get isStopping(): boolean {
    return !this.#hasExited && (this.#hasAnnouncedStop || this.#hasReportedStop);
  }

  /** The total time that the worker's event loop has been idle. */
  get idleMs(): number {
    return this.#worker.performance.eventLoopUtilization().idle;
  }

  /**
   * Calls the worker's API.
   * @throws GraftError NODE_STOPPED if the worker has exited or exits before it answers; otherwise the node's own error
   */
  call<T>(invoke: (api: Remote<Api>) => Promise<T>): Promise<T> {
    if (this.#hasExited) return Promise.reject(this.#stopped());
    return new Promise<T>((resolve, reject) => {
      this.#calls.add(reject);
      invoke(this.#api)
        .then(resolve, (reason) => reject(thrownByWorker(reason)))
        .finally(() => this.#calls.delete(reject));
    });
  }

  /** Ends the worker at once, without flushing anything. */
  async terminate(): Promise<void> {
    this.#isTerminated = true;
    await this.#worker.terminate();
    await this.ended;
  }

  protected handle(event: NodeEvent): void {
    if (event.type === "started") this.#hasStarted = true;
    if (event.type === "announce" && event.announcement.to.role === "stopped") this.#hasAnnouncedStop = true;
    if (event.type === "stopped") {
      this.#error = event.error;
      this.#hasReportedStop = true;
      setTimeout(() => void this.#worker.terminate(), LINGER_MS).unref();
    }
    if (event.type === "lease") this.guard.poll();
    this.#onEvent(event);
  }

  async #end(events: MessagePort): Promise<PlainError | null> {
    // `once` cannot be used, because it rejects when the worker dies of an error.
    const exited = new Promise<void>((resolve) =>
      this.#worker.once("exit", (exitCode) => {
        this.#exitedAtMs = hostWallMs();
        if (!this.#isTerminated && !this.#hasReportedStop)
          this.#error ??= this.#deathOf(exitError(this.#nodeId, exitCode));
        resolve();
      }),
    );
    await Promise.all([exited, once(events, "close")]);
    this.#hasExited = true;
    this.guard.close(this.#error === null ? null : errorFrom(this.#error));
    return this.#error;
  }

  #deathOf(error: PlainError): PlainError {
    return this.#hasStarted ? error : { ...error, ...withPreloads(this.#nodeId, error) };
  }

  #rejectCalls(): void {
    for (const reject of this.#calls) reject(this.#stopped());
    this.#calls.clear();
  }

  /** The error includes the cause of death, because nothing else reports a worker that dies during its start. */
  #stopped(): GraftError {
    const node = this.#nodeId;
    if (this.#error?.code !== "NODE_STOPPED") return new GraftError("NODE_STOPPED", `${node} is not running`, { node });
    const { message, values } = this.#error;
    return new GraftError("NODE_STOPPED", `${node} is not running, its worker failed: ${message}`, {
      node,
      reason: message,
      ...values,
    });
  }
}

export const errorFrom = ({ code, message, values }: PlainError): GraftError => new GraftError(code, message, values);

/** Describes an uncaught exception. Its class, code and stack are the only clues to its origin. */
function uncaughtError(node: string, thrown: unknown): PlainError {
  const error = thrown instanceof Error ? thrown : new Error(reasonOf(thrown));
  const errorCode = "code" in error && typeof error.code === "string" ? { errorCode: error.code } : {};
  return {
    code: "NODE_STOPPED",
    message: error.message,
    values: { node, reason: error.message, class: error.name, ...errorCode },
    ...(error.stack === undefined ? {} : { stack: error.stack }),
  };
}

/** Describes an exit without an exception, such as a call of `process.exit`. */
function exitError(node: string, exitCode: number): PlainError {
  const reason = `the worker left with exit code ${exitCode}`;
  return { code: "NODE_STOPPED", message: reason, values: { node, reason, exitCode } };
}
