/** What schedules and shards share: their names, the options of `run`, their reports, and the loop that takes a claim again and again. */
import { reasonOf } from "../../errors.ts";
import type { Logger } from "../../raft/ports/log.ts";
import { LockKind } from "../../wire/store-messages.ts";
import { checkedOptions, checkedSignal, checkFunction } from "../calls/arguments.ts";
import { abortablePause, linkSignals } from "../calls/signals.ts";
import { hasCode, isTemporary } from "../calls/store-access.ts";
import { acquire, type ClientClaim } from "../claims/claim.ts";
import type { Locks } from "../claims/locks.ts";
import { checkedDrainMs, type WorkRunner } from "../claims/work.ts";
import type { ClientContext } from "../context.ts";
import type { Kv } from "../kv/kv.ts";
import { checkedText } from "../kv/kv-arguments.ts";
import { ClientLog } from "../monitor/client-log.ts";

/** All keys and claims of schedules and shards begin with this. */
export const JOBS_PREFIX = "_graft/";

export const JOB_NAME_BYTES_MAX = 200;
const PAUSE_MS_MIN = 1000;
const PAUSE_MS_MAX = 30_000;

export interface JobDeps {
  readonly context: ClientContext;
  readonly runner: WorkRunner;
  /** Returns the store, fenced by `claim` unless that is null. */
  readonly kvOf: (claim: ClientClaim | null) => Kv;
  readonly locks: Locks;
  readonly clientName: string;
  readonly wallMs: () => number;
  readonly logger: Logger | undefined;
}

/** The options of `Schedule.run` and `Shards.run`. */
export interface JobOptions<Given> {
  /** Ends this replica's part. Running work is drained, as by `close`. */
  readonly signal?: AbortSignal | undefined;
  /** How long a shutdown, or the move of a shard, waits for the work to return, in ms from 0 to 3,600,000. The default is 10,000. */
  readonly drainMs?: number;
  /** Receives what the work has thrown, and what it was called with. Without it, the error is logged. */
  readonly onError?: (error: unknown, given: Given) => unknown;
}

export function checkedJobName(option: string, name: string): string {
  checkedText(option, name, 1, JOB_NAME_BYTES_MAX);
  return name;
}

/** The pause after `failures` failures in a row. */
export const pauseMsAfter = (failures: number): number =>
  Math.min(PAUSE_MS_MIN * 2 ** Math.max(0, failures - 1), PAUSE_MS_MAX);

/** Makes one line of the arguments of a logger. */
export const logText = ({ err, ...values }: { readonly err?: unknown }, message: string): string =>
  `${message}${err === undefined ? "" : `: ${reasonOf(err)}`} ${JSON.stringify(values)}`;

const emitWarning = (values: object, message: string): void =>
  process.emitWarning(logText(values, message), "GraftWarning");

/** Stands in for a missing logger, because nothing else would show that a job fails. */
const WARNINGS: Logger = { debug: () => {}, info: () => {}, warn: emitWarning, error: emitWarning };

/** One call of `run`. */
export class JobRun<Given> {
  readonly work: (given: Given) => unknown;
  readonly drainMs: number;
  /** Aborts when the caller's signal does, when the client closes, or at `end`. */
  readonly stop: AbortSignal;
  readonly #context: ClientContext;
  readonly #log: ClientLog;
  readonly #labels: object;
  readonly #onError: JobOptions<Given>["onError"];
  readonly #ended = new AbortController();
  readonly #unlink: () => void;

  /** `labels` name the job in the log. */
  constructor(deps: JobDeps, labels: object, work: (given: Given) => unknown, options: JobOptions<Given> | undefined) {
    const { context, logger = WARNINGS } = deps;
    checkFunction("work", work);
    const { signal, drainMs, onError } = checkedOptions("options", options, ["signal", "drainMs", "onError"]);
    if (onError !== undefined) checkFunction("onError", onError);
    this.drainMs = checkedDrainMs(drainMs);
    context.closing.throwIfAborted();
    const linked = linkSignals(checkedSignal(signal), context.closing, this.#ended.signal);
    context.monitor.hasEndlessCall = true;
    this.work = work;
    this.stop = linked.signal;
    this.#unlink = linked.unlink;
    this.#context = context;
    this.#log = new ClientLog(logger, context.cluster, context.clock);
    this.#labels = labels;
    this.#onError = onError;
  }

  end(): void {
    this.#ended.abort();
    this.#unlink();
  }

  log(level: keyof Logger, values: object, message: string): void {
    this.#log.write(level, { ...this.#labels, ...values }, message);
  }

  workFailed(error: unknown, given: Given, values: object): void {
    const onError = this.#onError;
    if (onError === undefined) return this.log("error", { ...values, err: error }, "the work of a job has failed");
    new Promise((resolve) => resolve(onError(error, given))).catch(this.#context.monitor.onListenerError);
  }

  /** Repeats `call` through any outage, and while a limit is in the way. Rejects with the reason of `signal` after that has aborted. */
  async persist<T>(call: () => Promise<T>, signal: AbortSignal): Promise<T> {
    const { store, clock } = this.#context;
    for (let refusals = 0; ; ) {
      signal.throwIfAborted();
      try {
        return await call();
      } catch (error) {
        if (isTemporary(error) || hasCode(error, "LEASE_EXPIRED")) await store.pauseBeforeRetry(signal);
        else if (hasCode(error, "LIMIT_EXCEEDED")) {
          this.log("error", { err: error }, "a job waits because of a limit of the cluster");
          await abortablePause(clock, pauseMsAfter(++refusals), signal);
        } else throw error;
      }
    }
  }

  /**
   * Waits for the claim, calls `hold`, releases the claim, and starts over, until `stop` aborts. The signal `over` aborts with `stop`,
   * or when the claim is lost.
   */
  async takeTurns(
    name: string,
    stop: AbortSignal,
    hold: (claim: ClientClaim, over: AbortSignal) => Promise<void>,
  ): Promise<void> {
    const request = { kind: LockKind.ELECTION, name };
    while (!stop.aborted) {
      const claim = await unlessAborted(
        this.persist(() => acquire(this.#context, request, stop), stop),
        stop,
      );
      if (claim === null) continue;
      const { signal: over, unlink } = linkSignals(stop, claim.lost.signal);
      try {
        await unlessAborted(hold(claim, over), over);
      } finally {
        unlink();
        await claim.release();
      }
    }
  }
}

/** Turns a rejection into null if `signal` has aborted by then. */
export const unlessAborted = <T>(promise: Promise<T>, signal: AbortSignal): Promise<T | null> =>
  promise.catch((error: unknown) => (signal.aborted ? null : Promise.reject(error)));

/** Returns null for a value that is not JSON. Anybody can write to the keys of jobs. */
export function jsonOrNull(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
