/** What schedules and shards share: their names, the options of `run`, their reports, and how they take a claim. */

import { type Backoff, backoffMs } from "../../raft/ports/backoff.ts";
import type { Logger } from "../../raft/ports/log.ts";
import { LockKind } from "../../wire/store-messages.ts";
import { checkedOptions, checkedSignal, checkFunction } from "../calls/arguments.ts";
import { abortablePause, onAbort, sharedController, unlessAborted } from "../calls/signals.ts";
import { hasCode, isTemporary } from "../calls/store-access.ts";
import { acquire, type ClientClaim } from "../claims/claim.ts";
import type { Locks } from "../claims/locks.ts";
import { checkedDrainMs, type WorkRunner } from "../claims/work.ts";
import type { ClientContext } from "../context.ts";
import type { Kv } from "../kv/kv.ts";
import { checkedText } from "../kv/kv-arguments.ts";
import { ClientLog } from "../monitor/client-log.ts";
import { CAUSES_MAX, errorText } from "./records.ts";

/** Tells the claims from those of 0.4.0, which have no value. */
const CLAIM_VALUE = new TextEncoder().encode("2");

export const JOB_NAME_BYTES_MAX = 200;
const RETRY_PAUSE: Backoff = { firstMs: 1000, maxMs: 30_000 };
/** This many failures in a row are no accident, whether of calls, of a shard's work or of the starts of a tick. */
export const FAILURES_MAX = 3;
/** A replica or a shard's work that has lasted this long is not in a crash loop. */
export const HEALTHY_MS = 60_000;

export interface JobDeps {
  readonly context: ClientContext;
  readonly runner: WorkRunner;
  readonly kv: Kv;
  /** Returns the store, fenced by `claim` unless that is null. */
  readonly writerOf: (claim: ClientClaim | null) => Pick<Kv, "transact">;
  readonly random: () => number;
  readonly locks: Locks;
  readonly clientName: string;
  readonly wallMs: () => number;
  readonly maxRuns: number | undefined;
  readonly logger: Logger | undefined;
}

/** The options of `Schedule.run` and `Shards.run`. */
export interface JobOptions<Given> {
  /** Ends this replica's part. Running work is drained, as by `close`. */
  readonly signal?: AbortSignal | undefined;
  /** How long a shutdown, a time limit or the move of a shard waits for the work to return, in ms from 0 to 3,600,000. The default is 10,000. */
  readonly drainMs?: number;
  /** Receives what the work has thrown, and what it was called with. Without it, the error is logged. */
  readonly onError?: (error: unknown, given: Given) => unknown;
}

export function checkedJobName(option: string, name: string): string {
  checkedText(option, name, 1, JOB_NAME_BYTES_MAX);
  return name;
}

/** Returns the pause after `failures` failures in a row. Another `firstMs` scales all pauses. */
export const pauseMsAfter = (failures: number, firstMs = RETRY_PAUSE.firstMs): number =>
  (backoffMs(RETRY_PAUSE, Math.max(0, failures - 1)) / RETRY_PAUSE.firstMs) * firstMs;

/** Makes one line of the arguments of a logger. */
export const logText = ({ err, ...values }: { readonly err?: unknown }, message: string): string =>
  `${message}${err === undefined ? "" : `: ${errorText(err)}`} ${JSON.stringify(values)}`;

const emitWarning = (values: { readonly err?: unknown }, message: string): void =>
  process.emitWarning(logText(values, message), {
    type: "GraftWarning",
    ...(values.err instanceof Error && { detail: stacksOf(values.err) }),
  });

/** Leaves out the other properties of the errors, which may hold a request with its secrets. */
const stacksOf = ({ stack, cause }: Error, depth = 0): string =>
  cause instanceof Error && depth < CAUSES_MAX ? `${stack}\nCaused by: ${stacksOf(cause, depth + 1)}` : `${stack}`;

/** Stands in for a missing logger, because nothing else would show that a job fails. */
const WARNINGS: Logger = { debug: () => {}, info: () => {}, warn: emitWarning, error: emitWarning };

/** Writes the log lines of a job, including those about calls that do not get through. */
export class JobReporter {
  protected readonly deps: JobDeps;
  readonly #labels: object;
  #log: ClientLog | undefined;

  /** `labels` name the job in the log. */
  constructor(deps: JobDeps, labels: object) {
    this.deps = deps;
    this.#labels = labels;
  }

  log(level: keyof Logger, values: object, message: string): void {
    const { context, logger = WARNINGS } = this.deps;
    this.#log ??= new ClientLog(logger, context.cluster, context.clock);
    this.#log.write(level, { ...this.#labels, ...values }, message);
  }

  /** Repeats `call` through any outage, and while a limit is in the way. Rejects with the reason of `signal` after that has aborted. */
  async persist<T>(call: () => Promise<T>, signal: AbortSignal): Promise<T> {
    const { store, clock } = this.deps.context;
    for (let refusals = 0, timeouts = 0; ; ) {
      signal.throwIfAborted();
      try {
        return await call();
      } catch (error) {
        const isSlow = store.outage === null && (hasCode(error, "TIMED_OUT") || hasCode(error, "UNCERTAIN"));
        if (isSlow && ++timeouts === FAILURES_MAX)
          this.log(
            "warn",
            { reason: errorText(error) },
            "a job waits because its writes are slow; check the disks of the nodes, or raise callTimeoutMs",
          );
        if (isTemporary(error) || hasCode(error, "LEASE_EXPIRED")) await store.pauseBeforeRetry(signal);
        else if (hasCode(error, "LIMIT_EXCEEDED")) {
          this.log("error", { err: error }, "a job waits because of a limit of the cluster");
          await abortablePause(clock, pauseMsAfter(++refusals), signal);
        } else throw error;
      }
    }
  }
}

/** One call of `run`. */
export class JobRun<Given> extends JobReporter {
  readonly work: (given: Given) => unknown;
  readonly drainMs: number;
  readonly errors: unknown[] = [];
  /** Aborts when the caller's signal does, when the client closes, or at `end`. */
  readonly stop: AbortSignal;
  readonly onError: JobOptions<Given>["onError"];
  readonly #stop = sharedController();
  readonly #unlinks: (() => void)[];

  constructor(deps: JobDeps, labels: object, work: (given: Given) => unknown, options: JobOptions<Given> | undefined) {
    super(deps, labels);
    const { context } = deps;
    checkFunction("work", work);
    const { signal, drainMs, onError } = checkedOptions("options", options, ["signal", "drainMs", "onError"]);
    if (onError !== undefined) checkFunction("onError", onError);
    this.drainMs = checkedDrainMs(drainMs);
    context.closing.throwIfAborted();
    this.#unlinks = [checkedSignal(signal), context.closing].map((each) =>
      onAbort(each, (reason) => this.#stop.abort(reason)),
    );
    // This keeps the one listener that all callbacks share, which each wait would otherwise add and remove.
    onAbort(this.#stop.signal, () => {});
    context.monitor.hasEndlessCall = true;
    this.work = work;
    this.stop = this.#stop.signal;
    this.onError = onError;
  }

  /** Ends the call, which rejects with the first such error once its work is drained. */
  fail(error: unknown): void {
    this.errors.push(error);
    this.end();
  }

  end(): void {
    this.#stop.abort();
    for (const unlink of this.#unlinks) unlink();
  }

  workFailed(error: unknown, given: Given, values: object): void {
    const { onError } = this;
    if (onError === undefined) return this.log("error", { ...values, err: error }, "the work of a job has failed");
    new Promise((resolve) => resolve(onError(error, given))).catch(this.deps.context.monitor.onListenerError);
  }

  gaveUpWork(values: object): void {
    this.log(
      "warn",
      { ...values, drainMs: this.drainMs },
      "the work of a job has not returned within drainMs, and may still be running",
    );
  }

  /** Returns true if the claim has lapsed although the cluster has answered since `sinceMs`. */
  warnIfBlocked(claim: ClientClaim, sinceMs: number, values: object): boolean {
    const { context } = this.deps;
    const hasLapsed = claim.lost.aborted ? claim.loss?.values.reason === "notRenewed" : claim.remainingMs === 0;
    if (!hasLapsed || context.outageAtMs > sinceMs) return false;
    const message =
      "a job has lost its claim because the event loop was blocked; move synchronous work off the loop, or raise ttlMs";
    this.log("warn", values, message);
    return true;
  }

  /** Waits for the claim through any outage. Returns null if `signal` aborts, or with `ifAvailable` if the claim is taken. */
  acquire(name: string, signal: AbortSignal, ifAvailable = false): Promise<ClientClaim | null> {
    const request = { kind: LockKind.ELECTION, name, value: CLAIM_VALUE, ifAvailable };
    return unlessAborted(
      this.persist(() => acquire(this.deps.context, request, signal), signal),
      signal,
    );
  }
}

/** Reads all keys of a prefix, with their values as text. */
export async function textsUnder(
  kv: ClientContext["reader"],
  prefix: string,
  signal: AbortSignal | undefined,
): Promise<Map<string, string>> {
  const texts = new Map<string, string>();
  for (let page = await kv.list({ prefix, signal }); ; page = await kv.list({ prefix, signal, after: page.next })) {
    for (const entry of page.items) texts.set(entry.key, entry.string());
    if (page.next === null) return texts;
  }
}
