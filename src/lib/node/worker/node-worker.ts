/**
 * One life of a node: from the spawning of its worker to the worker's end. Law: a call to a worker that ends is rejected
 * (Comlink alone would leave it waiting for ever), and the end is told once all that the worker said before has been heard.
 */
import { once } from "node:events";
import { MessageChannel, type MessagePort, Worker } from "node:worker_threads";
import { type Remote, wrap } from "comlink";
import nodeEndpoint from "comlink/dist/esm/node-adapter.mjs";
import { threadStarts, WORKER_LIMITS } from "../../../lab/cluster/memory.ts";
import { GraftError } from "../../errors.ts";
import { LeaseCell, newLeaseBuffer } from "../lease-cell.ts";
import { DRAIN_MS_DEFAULT, LeaseGuard } from "../lease-guard.ts";
import { installErrorTransfer } from "./error-transfer.ts";
import { FreezeCell, newFreezeBuffer } from "./freeze-cell.ts";
import { makeWayForOthers } from "./os-thread.ts";
import type { NodeApi, NodeEvent, NodeWorkerData, PlainError } from "./protocol.ts";
import { workerFile } from "./worker-file.ts";

export type NodeWorkerOptions = Omit<NodeWorkerData, "events" | "lease" | "freeze" | "drainMs"> & {
  /** Default 10,000. */
  readonly drainMs?: number;
};

/** How a life ended. */
export interface WorkerExit {
  /** Of the calendar: when the worker was gone. */
  readonly atMs: number;
  /** closed: it said so itself, whatever the reason; terminated: on request; died: neither. */
  readonly how: "closed" | "terminated" | "died";
}

/** A node that has stopped has let go of all that it had; what still holds its thread is the state machine's: a timer, a pool. */
const LINGER_MS = 500;

installErrorTransfer();

export class NodeWorker {
  readonly #nodeId: string;
  readonly #worker: Worker;
  readonly #api: Remote<NodeApi>;
  readonly #calls = new Set<(error: GraftError) => void>();
  readonly guard: LeaseGuard;
  readonly #freeze: FreezeCell;
  #error: PlainError | null = null;
  #hasExited = false;
  #hasAnnouncedStop = false;
  #hasReportedStop = false;
  #isTerminated = false;
  #exitedAtMs = 0;
  #threadId: number | null = null;
  #freezing: Promise<void> = Promise.resolve();
  #onFreezing: () => void = () => undefined;
  readonly #hasStarted = threadStarts();
  /** Resolves when the worker is gone: with what it died of, or null where it was closed or terminated on request. */
  readonly ended: Promise<PlainError | null>;

  constructor(options: NodeWorkerOptions, onEvent: (event: NodeEvent) => void) {
    this.#nodeId = options.nodeId;
    const { port1, port2 } = new MessageChannel();
    const lease = newLeaseBuffer();
    const { drainMs = DRAIN_MS_DEFAULT } = options;
    this.guard = new LeaseGuard(options.nodeId, new LeaseCell(lease), drainMs);
    const freeze = newFreezeBuffer();
    this.#freeze = new FreezeCell(freeze);
    const workerData: NodeWorkerData = { ...options, drainMs, lease, freeze, events: port2 };
    this.#worker = new Worker(workerFile("raft-node"), {
      workerData,
      transferList: [port2],
      name: options.nodeId,
      resourceLimits: WORKER_LIMITS,
    });
    this.#api = wrap<NodeApi>(nodeEndpoint(this.#worker));
    port1.on("message", (event: NodeEvent) => {
      if (event.type === "thread") this.#threadId = event.id;
      if (event.type === "freezing") this.#onFreezing();
      if (event.type === "started") this.#hasStarted();
      if (event.type === "announce" && event.announcement.to.role === "stopped") this.#hasAnnouncedStop = true;
      if (event.type === "stopped") {
        this.#error = event.error;
        this.#hasReportedStop = true;
        setTimeout(() => void this.#worker.terminate(), LINGER_MS).unref();
      }
      if (event.type === "lease") this.guard.poll();
      onEvent(event);
    });
    this.#worker.on("error", (error: unknown) => {
      // What the state machine has left running is no news of a node that has said why it ended.
      if (!this.#hasReportedStop) this.#error = uncaughtError(this.#nodeId, error);
    });
    this.ended = this.#end(port1);
    // Only then: a caller may start the node again at once, and whoever waits for the end is told before.
    void this.ended.then(() => this.#rejectCalls());
  }

  /** Once it is over. */
  get end(): WorkerExit {
    const how = this.#hasReportedStop ? "closed" : this.#isTerminated ? "terminated" : "died";
    return { atMs: this.#exitedAtMs, how };
  }

  get hasExited(): boolean {
    return this.#hasExited;
  }

  /** It is going down by itself: the node says so before its worker is gone. */
  get isStopping(): boolean {
    return !this.#hasExited && (this.#hasAnnouncedStop || this.#hasReportedStop);
  }

  /** For how long its thread has waited for something to do. */
  get idleMs(): number {
    return this.#worker.performance.eventLoopUtilization().idle;
  }

  /** @throws GraftError NODE_STOPPED where the worker is gone, or goes before it answers; else whatever the node throws. */
  call<T>(invoke: (api: Remote<NodeApi>) => Promise<T>): Promise<T> {
    if (this.#hasExited) return Promise.reject(this.#stopped());
    return new Promise<T>((resolve, reject) => {
      this.#calls.add(reject);
      invoke(this.#api)
        .then(resolve, reject)
        .finally(() => this.#calls.delete(reject));
    });
  }

  /** Its thread stands still, with its sockets open. Resolves once it does. null: until it is thawed. */
  freeze(forMs: number | null): Promise<void> {
    const isFrozen = this.#freeze.isFrozen;
    this.#freeze.set(forMs);
    if (!isFrozen) {
      const begins = new Promise<void>((resolve) => {
        this.#onFreezing = resolve;
      });
      this.#freezing = Promise.race([begins, this.call((api) => api.freeze())]);
    }
    return this.#freezing;
  }

  thaw(): void {
    this.#freeze.thaw();
  }

  /** At once, flushing nothing. */
  async terminate(): Promise<void> {
    this.#isTerminated = true;
    if (!this.#hasExited) makeWayForOthers(this.#threadId);
    await this.#worker.terminate();
    await this.ended;
  }

  async #end(events: MessagePort): Promise<PlainError | null> {
    // Not `once`, which rejects where the worker dies of an error: that is an end as well.
    const exited = new Promise<void>((resolve) =>
      this.#worker.once("exit", (exitCode) => {
        this.#exitedAtMs = Date.now();
        if (!this.#isTerminated && !this.#hasReportedStop) this.#error ??= exitError(this.#nodeId, exitCode);
        resolve();
      }),
    );
    await Promise.all([exited, once(events, "close")]);
    this.#hasExited = true;
    this.#hasStarted();
    this.guard.close(this.#error === null ? null : errorFrom(this.#error));
    return this.#error;
  }

  #rejectCalls(): void {
    for (const reject of this.#calls) reject(this.#stopped());
    this.#calls.clear();
  }

  /** Where the worker died, of what: a node that dies as it starts is told of by nothing else. */
  #stopped(): GraftError {
    const node = this.#nodeId;
    const reason = this.#error?.code === "NODE_STOPPED" ? this.#error.message : null;
    if (reason === null) return new GraftError("NODE_STOPPED", `${node} is not running`, { node });
    return new GraftError("NODE_STOPPED", `${node} is not running, its worker failed: ${reason}`, { node, reason });
  }
}

export const errorFrom = ({ code, message, values }: PlainError): GraftError => new GraftError(code, message, values);

/** Nobody caught it, in the worker: its class, code and stack are all that tells where it came from. */
function uncaughtError(node: string, thrown: unknown): PlainError {
  const error = thrown instanceof Error ? thrown : new Error(String(thrown));
  const errorCode = "code" in error && typeof error.code === "string" ? { errorCode: error.code } : {};
  return {
    code: "NODE_STOPPED",
    message: error.message,
    values: { node, reason: error.message, class: error.name, ...errorCode },
    ...(error.stack === undefined ? {} : { stack: error.stack }),
  };
}

/** It was ended by what nobody threw: `process.exit`, for one. */
function exitError(node: string, exitCode: number): PlainError {
  const reason = `the worker left with exit code ${exitCode}`;
  return { code: "NODE_STOPPED", message: reason, values: { node, reason, exitCode } };
}
