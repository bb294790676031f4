/**
 * Keeps a fixed number of operations outstanding at a peer, spread evenly over its connections, and times each one.
 *
 * An operation's time runs from the call to its response. The next operation starts in the response's callback, with no
 * promise or timer in between. A failed operation ends the run, because the figures would no longer be comparable.
 */
import { performance } from "node:perf_hooks";
import { type Done, KEYS, type Peer, type PeerConnection } from "./peer.ts";

export type BenchOperation = "put" | "get";

export interface BenchLoad {
  readonly operation: BenchOperation;
  readonly outstanding: number;
  /** How many of the peer's connections are used. */
  readonly connections: number;
  readonly count: number;
}

export interface Driven {
  /** The latency of each completed operation. */
  readonly tookMs: Float64Array;
  readonly elapsedMs: number;
  /** The CPU time of servers and clients together. */
  readonly cpuUs: number;
  /** The part of `cpuUs` spent in this process, by the clients and by any servers that run in it. */
  readonly ownCpuUs: number;
}

/** The run fails if the peer sends no response for this long. */
const SILENCE_MS_MAX = 15_000;

/** Runs until all operations have completed or `signal` is aborted. */
export async function drive(peer: Peer, load: BenchLoad, signal: AbortSignal): Promise<Driven> {
  const cpuBeforeUs = peer.cpuUs();
  const ownBefore = process.cpuUsage();
  const startedMs = performance.now();
  const tookMs = await new Run(peer, load, signal).done;
  const elapsedMs = performance.now() - startedMs;
  const { user, system } = process.cpuUsage(ownBefore);
  return { tookMs, elapsedMs, cpuUs: peer.cpuUs() - cpuBeforeUs, ownCpuUs: user + system };
}

const RUN_UP_MS = 1_000;
const STEADY_MS = 3_000;

/**
 * After a run-up, measures `load.count` operations or STEADY_MS worth of them, whichever is more, up to `countMax`. A
 * shorter run would include a full garbage collection, a new segment or a snapshot only by chance.
 */
export async function driveSteadily(
  peer: Peer,
  load: BenchLoad,
  signal: AbortSignal,
  countMax = Number.POSITIVE_INFINITY,
): Promise<Driven> {
  const some = (count: number) => drive(peer, { ...load, count: Math.ceil(Math.min(count, countMax)) }, signal);
  const perMs = ({ tookMs, elapsedMs }: Driven): number => tookMs.length / Math.max(1, elapsedMs);
  const probe = await some(load.count / 4);
  const runUp = await some(RUN_UP_MS * perMs(probe));
  return some(Math.max(load.count, STEADY_MS * perMs(runUp)));
}

class Run {
  readonly done: Promise<Float64Array>;
  readonly #load: BenchLoad;
  readonly #tookMs: Float64Array;
  readonly #signal: AbortSignal;
  #started = 0;
  #answered = 0;
  #answeredAtLastCheck = 0;
  #isOver = false;
  #end: (error: Error | null) => void = () => {};

  constructor(peer: Peer, load: BenchLoad, signal: AbortSignal) {
    this.#signal = signal;
    this.#load = load;
    this.#tookMs = new Float64Array(load.count);
    this.done = this.#run(peer);
  }

  async #run(peer: Peer): Promise<Float64Array> {
    const watch = setInterval(() => this.#checkProgress(peer), SILENCE_MS_MAX);
    const stop = (): void => this.#end(null);
    this.#signal.addEventListener("abort", stop);
    try {
      await new Promise<void>((resolve, reject) => {
        this.#end = (error) => (error === null ? resolve() : reject(error));
        if (this.#signal.aborted) return resolve();
        for (let slot = 0; slot < this.#load.outstanding; slot += 1) {
          const connection = peer.connections[slot % this.#load.connections];
          if (connection !== undefined) this.#next(connection);
        }
      });
    } finally {
      this.#isOver = true;
      clearInterval(watch);
      this.#signal.removeEventListener("abort", stop);
    }
    return this.#tookMs.subarray(0, this.#answered);
  }

  #next(connection: PeerConnection): void {
    if (this.#started === this.#load.count) return;
    const key = this.#started % KEYS;
    this.#started += 1;
    const startedMs = performance.now();
    const done: Done = (error) => {
      if (this.#isOver) return;
      if (error !== null) return this.#end(error);
      this.#tookMs[this.#answered] = performance.now() - startedMs;
      this.#answered += 1;
      if (this.#answered === this.#load.count) this.#end(null);
      else this.#next(connection);
    };
    if (this.#load.operation === "put") connection.put(key, done);
    else connection.get(key, done);
  }

  #checkProgress(peer: Peer): void {
    if (this.#answered === this.#answeredAtLastCheck)
      this.#end(new Error(`${peer.name} has not answered for ${SILENCE_MS_MAX / 1000} s`));
    this.#answeredAtLastCheck = this.#answered;
  }
}
