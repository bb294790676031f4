/**
 * Runs file system calls on threads of our own.
 *
 * The asynchronous functions of `node:fs` queue in libuv's thread pool, which the whole process shares. An application that keeps
 * that pool busy would delay the sync of the log and cost the node its lease. Here, worker threads make synchronous calls instead.
 *
 * One thread is enough for most nodes. When a call has waited behind another for a while (the log's sync behind a snapshot's, say),
 * a further thread is started.
 *
 * Invariant: the first thread opens, reads and closes every descriptor. When the node's worker is terminated, Node.js stops
 * these threads in no fixed order and closes what the first one has open. Another thread could then still use a descriptor whose
 * number has been reused, which is harmless only for a sync.
 */
import { Worker } from "node:worker_threads";
import { freeIfLarge } from "../platform/large-buffers.ts";
import { IO_PROGRAM, type Io, type IoCalls, type IoReply } from "./io-calls.ts";

/** The log, a spare segment, a snapshot and the check of the folder can each have one call in progress. */
const THREADS_MAX = 4;
/** How long a call waits for a free thread before another thread is started. */
const GROW_AFTER_MS = 10;
/** How long the threads stay after the last file was closed. */
const LINGER_MS = 1000;

const FIRST_THREAD_ONLY: ReadonlySet<keyof IoCalls> = new Set(["open", "close", "read", "fstat"]);

interface Call {
  readonly name: keyof IoCalls;
  readonly args: readonly unknown[];
  resolve(value: unknown): void;
  reject(error: unknown): void;
}

interface Thread {
  readonly worker: Worker;
  state: "starting" | "idle" | Call;
}

export class IoThreads {
  #threads: Thread[] = [];
  #queue: Call[] = [];
  #openFiles = 0;
  #growTimer: NodeJS.Timeout | undefined;
  #stopTimer: NodeJS.Timeout | undefined;
  /** Set when the first thread died with files open. Their descriptors are invalid, so no further call is made. */
  #failure: unknown = null;

  /** The threads keep the process alive only while a call is in progress. */
  readonly call: Io = (name, ...args) =>
    new Promise((resolve, reject) => {
      if (this.#failure !== null) throw this.#failure;
      if (this.#threads.length === 0) this.#startThread();
      const call: Call = { name, args, resolve, reject };
      this.#queue.push(name === "read" ? readByCopy(call) : call);
      this.#dispatch();
    });

  #dispatch(): void {
    this.#queue = this.#queue.filter((call) => !this.#send(call));
    if (this.#queue.some(canRunAnywhere)) this.#growLater();
    else {
      clearTimeout(this.#growTimer);
      this.#growTimer = undefined;
    }
  }

  /** Returns false if no suitable thread is free. The first thread is the last choice, since some calls can use no other. */
  #send(call: Call): boolean {
    const thread = canRunAnywhere(call) ? this.#threads.findLast(({ state }) => state === "idle") : this.#threads[0];
    if (thread?.state !== "idle") return false;
    thread.state = call;
    thread.worker.ref();
    if (call.name === "fdatasync") thread.worker.postMessage(call.args[0]);
    else thread.worker.postMessage([call.name, ...call.args]);
    return true;
  }

  #growLater(): void {
    if (this.#threads.length >= THREADS_MAX || this.#threads.some(({ state }) => state === "starting")) return;
    this.#growTimer ??= setTimeout(() => {
      this.#growTimer = undefined;
      try {
        this.#startThread();
      } catch {
        // The threads that exist do the work.
      }
    }, GROW_AFTER_MS).unref();
  }

  #startThread(): void {
    // With no arguments and no environment, the thread does not load what the application preloads.
    const options = { eval: true, name: "graft-io", execArgv: [], env: {}, stdout: true, stderr: true };
    const thread: Thread = { worker: new Worker(IO_PROGRAM, options), state: "starting" };
    thread.worker.on("message", (reply: IoReply) => this.#onReply(thread, reply));
    thread.worker.on("error", (error) => this.#onError(thread, error));
    this.#threads.push(thread);
  }

  #onReply(thread: Thread, reply: IoReply): void {
    const call = thread.state;
    thread.state = "idle";
    thread.worker.unref();
    if (typeof call === "object" && reply !== "ready") {
      const failed = reply !== null && "error" in reply;
      if (call.name === "open" && !failed) this.#openFiles += 1;
      // The descriptor is released even if `close` reports an error.
      if (call.name === "close") this.#openFiles -= 1;
      if (failed) call.reject(Object.assign(new Error(), reply.error));
      else call.resolve(reply?.value);
    }
    this.#dispatch();
    if (this.#openFiles === 0) this.#stopLater();
  }

  /** A thread could not start (the process may have no descriptors left), or ran out of memory. */
  #onError(thread: Thread, error: unknown): void {
    if (typeof thread.state === "object") thread.state.reject(error);
    if (thread !== this.#threads[0]) {
      this.#threads = this.#threads.filter((other) => other !== thread);
      return;
    }
    if (this.#openFiles > 0) this.#failure = error;
    for (const call of this.#queue.splice(0)) call.reject(error);
    this.#threads.shift();
    this.#dispatch();
  }

  #stopLater(): void {
    clearTimeout(this.#stopTimer);
    this.#stopTimer = setTimeout(() => {
      if (this.#openFiles > 0 || this.#threads.some(({ state }) => state !== "idle")) return;
      for (const { worker } of this.#threads.splice(0)) void worker.terminate();
    }, LINGER_MS).unref();
  }
}

const canRunAnywhere = ({ name }: Call): boolean => !FIRST_THREAD_ONLY.has(name);

/** Another thread cannot fill the caller's buffer, so it reads into one of its own. */
function readByCopy(call: Call): Call {
  const [descriptor, buffer, position] = call.args as Parameters<IoCalls["read"]>;
  const resolve = (bytes: Uint8Array): void => {
    buffer.set(bytes);
    call.resolve(bytes.length);
    freeIfLarge(bytes);
  };
  return { ...call, args: [descriptor, buffer.length, position], resolve };
}
