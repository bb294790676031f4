/** Locks and semaphores, in the words of the Web Locks API. */
import { invalidOption } from "../errors.ts";
import { SEMAPHORE_LIMIT_MAX } from "../store/limits.ts";
import { type Decoded, type LockInfo, LockKind } from "../wire/store-codec.ts";
import {
  checkedClaimName,
  checkedFlag,
  checkedOptions,
  checkedSignal,
  checkedWhole,
  checkFunction,
} from "./arguments.ts";
import { acquire } from "./claim.ts";
import type { ClientContext } from "./context.ts";
import { checkedText } from "./kv-arguments.ts";
import { linkSignals } from "./signals.ts";
import { checkedDrainMs, type Grant, type WorkRunner } from "./work.ts";

/** The options of `Locks.request`. */
export interface LockOptions {
  /** Ends the waiting. It has no effect once the lock is granted. */
  readonly signal?: AbortSignal | undefined;
  /** Calls the callback with null instead of waiting, if the lock is busy. */
  readonly ifAvailable?: boolean;
  /** How many callers may hold the lock at once, from 1 to 10,000. The default is 1. All callers must give the same number. */
  readonly limit?: number;
  /** How long a shutdown waits for the work to return, in ms from 0 to 3,600,000. The default is 10,000. */
  readonly drainMs?: number;
}

/** A lock that is in use. At most 100 holders and 100 waiters are listed, in the order of the queue. */
export interface LockState {
  readonly name: string;
  readonly limit: number;
  /** `client` is the option `name` of that client. */
  readonly holders: readonly { readonly client: string; readonly fencingToken: number }[];
  readonly waiters: readonly { readonly client: string }[];
  readonly holderCount: number;
  readonly waiterCount: number;
  /** Present only after a restore or a rescue: about how much longer the cluster grants no lock. */
  readonly pausedMs?: number;
}

const KINDS = { lock: LockKind.LOCK, election: LockKind.ELECTION, once: LockKind.ONCE } as const;

type Callback<T> = (lock: Grant) => T | Promise<T>;
type CallbackIfAvailable<T> = (lock: Grant | null) => T | Promise<T>;

/**
 * The locks of a cluster. They are granted in the order of the requests, and released when their holder dies.
 * @example
 * await graft.locks.request("invoice/42", async ({ signal }) => pay(42, { signal }));
 */
export class Locks {
  readonly #context: ClientContext;
  readonly #runner: WorkRunner;

  /** Use `graft.locks`. @internal */
  constructor(context: ClientContext, runner: WorkRunner) {
    this.#context = context;
    this.#runner = runner;
  }

  /**
   * Waits for the lock, calls `callback`, releases the lock, and settles as the callback did. A lock is not reentrant.
   * @throws GraftError LOCK_LOST if the lock was lost before the callback returned; NO_LEADER or TIMED_OUT if the request could not
   * be queued; INVALID_OPTION, LIMIT_EXCEEDED, FEATURE_NOT_ENABLED, CLIENT_CLOSED; the reason of `options.signal`
   * @example
   * await graft.locks.request("sweep", { ifAvailable: true }, async (lock) => {
   *   if (lock) await sweep(lock.signal);
   * });
   */
  request<T>(name: string, callback: Callback<T>): Promise<T>;
  request<T>(name: string, options: LockOptions & { readonly ifAvailable?: false }, callback: Callback<T>): Promise<T>;
  request<T>(name: string, options: LockOptions, callback: CallbackIfAvailable<T>): Promise<T>;
  async request<T>(name: string, second: LockOptions | Callback<T>, third?: Callback<T>): Promise<T> {
    const [given, callback] = typeof second === "function" ? [undefined, second] : [second, third];
    if (typeof second === "function" && third !== undefined)
      throw invalidOption("options", third, "the options before the callback");
    const options = checkedOptions("options", given, ["signal", "ifAvailable", "limit", "drainMs"]);
    const drainMs = checkedDrainMs(options.drainMs);
    const request = {
      kind: LockKind.LOCK,
      name: checkedClaimName(name),
      limit: checkedWhole("limit", options.limit ?? 1, 1, SEMAPHORE_LIMIT_MAX),
      ifAvailable: checkedFlag("ifAvailable", options.ifAvailable),
    };
    checkFunction("callback", callback);
    const work = callback as CallbackIfAvailable<T>;
    const { closing } = this.#context;
    const waiting = linkSignals(checkedSignal(options.signal), closing);
    const claim = await acquire(this.#context, request, waiting.signal).finally(waiting.unlink);
    if (claim === null) return work(null);
    try {
      const result = await this.#runner.start(claim, work, { stop: closing, drainMs }).result;
      claim.fence();
      return result;
    } finally {
      await claim.release();
    }
  }

  /**
   * Returns the locks that are in use, ordered by name.
   * @example
   * for (const { name, holders, waiterCount } of await graft.locks.query()) console.log(name, holders[0]?.client, waiterCount);
   */
  async query(options?: { readonly prefix?: string }): Promise<LockState[]> {
    const { prefix = "" } = checkedOptions("options", options, ["prefix"]);
    return this.queues("lock", prefix);
  }

  /** Works like `query`, for elections and `once` too. @internal */
  async queues(kind: "lock" | "election" | "once", prefix: string): Promise<LockState[]> {
    checkedText("prefix", prefix);
    const all: LockState[] = [];
    for (let more = true; more; ) {
      const { locks: page } = await this.#context.store.query({
        listLocks: { kind: KINDS[kind], prefix, after: all.at(-1)?.name ?? "" },
      });
      const pause = page?.pausedMs ? { pausedMs: page.pausedMs } : {};
      for (const lock of page?.locks ?? []) all.push({ ...stateOf(lock), ...pause });
      more = page?.more === true;
    }
    return all;
  }
}

const stateOf = ({ name, limit, holders, waiters, holderCount, waiterCount }: Decoded<LockInfo>): LockState => ({
  name,
  limit,
  holders: holders.map(({ client, token }) => ({ client, fencingToken: token })),
  waiters: waiters.map(({ client }) => ({ client })),
  holderCount,
  waiterCount,
});
