/**
 * The code that schedules and shards share: checking names and the options of `run`, stopping, logging, and taking a
 * claim.
 */

import { type Backoff, backoffMs } from "../../platform/backoff.ts";
import type { Logger } from "../../platform/log.ts";
import { abortablePause, onAbort, sharedController, unlessAborted, untilAborted } from "../../platform/signals.ts";
import { LockKind } from "../../wire/store-messages.ts";
import { hasCode, isTemporary } from "../calls/store-access.ts";
import { acquire, type ClientClaim } from "../claims/claim.ts";
import type { Locks } from "../claims/locks.ts";
import { checkedDrainMs, type Grant, type WorkRunner } from "../claims/work.ts";
import type { Kv } from "../kv/kv.ts";
import type { BatcherDeps } from "../kv/write-batcher.ts";
import { mayPass } from "../lease/release-retries.ts";
import { ClientLog } from "../monitor/client-log.ts";
import { errorText, WARNINGS } from "../monitor/log-text.ts";
import { checkedOptions, checkedSignal, checkFunction } from "../values/arguments.ts";
import { checkedText } from "../values/kv-arguments.ts";

export const JOB_NAME_BYTES_MAX = 200;
const RETRY_PAUSE: Backoff = { firstMs: 1000, maxMs: 30_000 };
/**
 * After this many failures in a row, a problem counts as lasting. This applies to calls that time out, to a shard's
 * work, and to the starts of a tick.
 */
export const FAILURES_MAX = 3;
/**
 * A replica, or a call of a shard's work, that has run for this long counts as healthy and not as part of a crash loop.
 */
export const HEALTHY_MS = 60_000;

export interface JobDeps extends BatcherDeps {
  readonly runner: WorkRunner;
  readonly kv: Kv;
  readonly random: () => number;
  readonly locks: Locks;
  readonly clientName: string;
  readonly wallMs: () => number;
  readonly maxRuns: number | undefined;
  readonly logger: Logger | undefined;
}

/** The options of `Schedule.run` and `Shards.run`. */
export interface JobOptions<Given> {
  /** When this signal aborts, the call of `run` stops. Running work is drained, as by `close`. */
  readonly signal?: AbortSignal | undefined;
  /**
   * How long a shutdown, a time limit or the move of a shard waits for the work to return, in ms from 0 to
   * 3,600,000. The default is 10,000. At a shutdown, a tick has this long to finish, and then as long to stop.
   */
  readonly drainMs?: number;
  /**
   * Receives the error that the work has thrown, and the work's argument. Without `onError`, the error is logged. In a
   * tick's last attempt, `attempt` is greater than the schedule's `retries`.
   */
  readonly onError?: (error: unknown, given: Given) => unknown;
}

export function checkedJobName(option: string, name: string): string {
  checkedText(option, name, 1, JOB_NAME_BYTES_MAX);
  return name;
}

/** Returns the pause after `failures` failures in a row. It begins at `firstMs`, and doubles up to 30 times that. */
export const pauseMsAfter = (failures: number, firstMs = RETRY_PAUSE.firstMs): number =>
  (backoffMs(RETRY_PAUSE, Math.max(0, failures - 1)) / RETRY_PAUSE.firstMs) * firstMs;

export const newJobLog = ({ context, logger = WARNINGS }: JobDeps): ClientLog =>
  new ClientLog(logger, context.cluster, context.clock);

/** An activity that goes on through outages, until its signal aborts, the client closes, or it fails. */
export class JobTask {
  readonly deps: JobDeps;
  readonly #stop = sharedController();
  readonly #draining = sharedController();
  /** Aborts when the task must begin nothing new: with `draining`, or before that in the first phase of `close`. */
  readonly stop: AbortSignal = this.#stop.signal;
  /** Aborts when the task's running work is to be drained. */
  readonly draining: AbortSignal = this.#draining.signal;
  readonly #labels: object;
  #failure: { readonly error: unknown } | undefined;
  #log: ClientLog | undefined;

  /** `labels` name the task in the log. */
  constructor(deps: JobDeps, labels: object, signal?: AbortSignal) {
    this.deps = deps;
    this.#labels = labels;
    const unlinks = [signal, deps.context.closing].map((each) => onAbort(each, (reason) => this.end(reason)));
    unlinks.push(onAbort(deps.context.finishing, (reason) => this.#stop.abort(reason)));
    for (const unlink of unlinks) onAbort(this.draining, unlink);
  }

  end(reason?: unknown): void {
    this.#stop.abort(reason);
    this.#draining.abort(reason);
  }

  readonly fail = (error: unknown): void => {
    this.#failure ??= { error };
    this.end();
  };

  /**
   * Waits until the task has stopped, and then awaits `drain`. Rejects with the first error that was passed to `fail`,
   * if any. It does not settle in the first phase of `close`, because work that awaits it would then return.
   */
  async untilDrained(drain: () => unknown): Promise<void> {
    await untilAborted(this.stop);
    await drain();
    await untilAborted(this.draining);
    if (this.#failure) throw this.#failure.error;
  }

  log(level: keyof Logger, values: object, message: string): void {
    this.#log ??= newJobLog(this.deps);
    this.#log.write(level, { ...this.#labels, ...values }, message);
  }

  /**
   * Deletes keys, even after the task has stopped. Resolves after the first try. If that fails, more tries follow in
   * the background until the client is closed, also after a refusal by NATS. The lease may outlive the refusal, and
   * would keep the keys.
   */
  async cleanUp(...keys: string[]): Promise<void> {
    const { store, closed } = this.deps.context;
    const remove = (): Promise<unknown> => this.deps.kv.transact({ write: keys.map((key) => ({ delete: key })) });
    const repeat = (): Promise<unknown> => store.persist(() => this.persist(remove, closed), closed, mayPass);
    await remove().catch(() => void repeat().catch(() => undefined));
  }

  /**
   * Retries `call` after a temporary error, LEASE_EXPIRED or LIMIT_EXCEEDED, and calls `onLimit` at each
   * LIMIT_EXCEEDED. Rejects with any other error, and with the reason of `signal` once that has aborted.
   */
  async persist<T>(call: () => Promise<T>, signal: AbortSignal = this.stop, onLimit?: () => void): Promise<T> {
    const { store, clock } = this.deps.context;
    for (let refusals = 0, timeouts = 0; ; ) {
      signal.throwIfAborted();
      try {
        return await call();
      } catch (error) {
        const isSlow = store.outage === null && (hasCode(error, "TIMED_OUT") || hasCode(error, "UNCERTAIN"));
        const advice = "a job waits because its writes are slow; check the disks of the nodes, or raise callTimeoutMs";
        if (isSlow && ++timeouts === FAILURES_MAX) this.log("warn", { reason: errorText(error) }, advice);
        if (isTemporary(error) || hasCode(error, "LEASE_EXPIRED")) await store.pauseBeforeRetry(signal);
        else if (hasCode(error, "LIMIT_EXCEEDED")) {
          onLimit?.();
          this.log("error", { err: error }, "a job waits because of a limit of the cluster");
          await abortablePause(clock, pauseMsAfter(++refusals), signal);
        } else throw error;
      }
    }
  }
}

const CLOCK_JUMPED =
  "a job has lost its claim because the wall clock jumped ahead: it was set, or the host was suspended; check the host's time synchronization";
const DID_NOT_RUN =
  "a job has lost its claim because the event loop was blocked, or the process was paused or short of CPU; move synchronous work off the loop, check the host's load, or raise ttlMs";

/** One call of `Schedule.run` or `Shards.run`, with its work and its checked options. */
export class JobRun<Given> extends JobTask {
  readonly work: (given: Given) => unknown;
  readonly drainMs: number;
  readonly onError: JobOptions<Given>["onError"];

  constructor(deps: JobDeps, labels: object, work: (given: Given) => unknown, options: JobOptions<Given> | undefined) {
    checkFunction("work", work);
    const { signal, onError, ...given } = checkedOptions("options", options, ["signal", "drainMs", "onError"]);
    if (onError !== undefined) checkFunction("onError", onError);
    const drainMs = checkedDrainMs(given.drainMs);
    deps.context.closing.throwIfAborted();
    super(deps, labels, checkedSignal(signal));
    deps.context.monitor.hasEndlessCall = true;
    this.work = work;
    this.drainMs = drainMs;
    this.onError = onError;
  }

  workFailed(error: unknown, given: Given, values: object): void {
    const { onError } = this;
    if (onError === undefined) return this.log("error", { ...values, err: error }, "the work of a job has failed");
    this.deps.context.monitor.simulator.onHandledError?.(error);
    new Promise((resolve) => resolve(onError(error, given))).catch(this.deps.context.monitor.onListenerError);
  }

  workDropped(error: unknown, { signal }: Grant): void {
    this.deps.context.monitor.simulator.onDroppedError?.(error, signal);
  }

  /** Warns of work that has outlasted its drain, unless the client was closed with the request not to wait at all. */
  gaveUpWork(values: object): void {
    const { closingDrainMs } = this.deps.runner;
    if (closingDrainMs === 0) return;
    const message = "the work of a job has not returned within drainMs, and may still be running";
    this.log("warn", { ...values, drainMs: closingDrainMs ?? this.drainMs }, message);
  }

  /**
   * Logs a warning and returns true if the claim has lapsed without an outage since `sinceMs`. The cause is then in
   * this process: it did not run in time, or its wall clock jumped.
   */
  warnIfBlocked(claim: ClientClaim, sinceMs: number, values: object): boolean {
    const { context } = this.deps;
    const hasLapsed = claim.lost.aborted ? claim.loss?.values.reason === "notRenewed" : claim.remainingMs === 0;
    if (!hasLapsed || context.outageAtMs > sinceMs) return false;
    const { clockJumpMs } = claim;
    if (clockJumpMs > 0) this.log("warn", { ...values, clockJumpMs }, CLOCK_JUMPED);
    else this.log("warn", values, DID_NOT_RUN);
    return true;
  }

  /**
   * Waits for the claim, and requests it again after the errors that `persist` retries. Returns null if `signal`
   * aborts, or if `ifAvailable` is set and the claim is taken.
   */
  acquire(name: string, signal: AbortSignal, ifAvailable = false): Promise<ClientClaim | null> {
    const request = { kind: LockKind.ELECTION, name, ifAvailable };
    const acquired = this.persist(() => acquire(this.deps.context, request, signal), signal);
    return unlessAborted(acquired, signal);
  }
}
