/** Locks and semaphores, in the words of the Web Locks API. */

import { invalidOption } from "../../errors.ts";
import { abortable } from "../../platform/signals.ts";
import { type Decoded, type LockInfo, LockKind } from "../../wire/store-messages.ts";
import { bindMethods } from "../calls/bind-methods.ts";
import type { ClientContext } from "../context.ts";
import { type CallOptions, signalIn } from "../session/arguments.ts";
import { checkedOptions, checkFunction } from "../values/arguments.ts";
import { checkedText } from "../values/kv-arguments.ts";
import { acquire, type ClientClaim } from "./claim.ts";
import {
  checkedLockRequest,
  type LockMode,
  type LockOptions,
  type LockRequest,
  modeOfLimit,
} from "./lock-arguments.ts";
import type { Grant, RunningWork, WorkRunner } from "./work.ts";

/** What the callback of `Locks.request` receives. */
export interface LockGrant extends Grant {
  /** All names of the request. `name` is the first of them. */
  readonly names: readonly string[];
  /** A semaphore with a limit above 1 counts as "shared". */
  readonly mode: LockMode;
}

/** A lock that `Locks.acquire` has granted. It is held until `release` is called, or the `await using` block ends. */
export interface HeldLock extends LockGrant {
  /**
   * Undefined until `release` has resolved. Then it is false only if the lock is proven to have held until that call.
   */
  readonly wasLost?: boolean;
  /**
   * Gives the lock up, and aborts `signal` and `lost`. It never rejects, not even if the lock was lost. May
   * be called more than once.
   */
  release(): Promise<void>;
  /** Calls `release`. */
  [Symbol.asyncDispose](): Promise<void>;
}

/** A lock that is in use. At most 100 holders and 100 waiters are listed, in the order of the queue. */
export interface LockState {
  readonly name: string;
  /** The smallest limit among the holders, or else that of the first waiter. A shared request has the limit 10,000. */
  readonly limit: number;
  /** `client` is the option `name` of that client. */
  readonly holders: readonly { readonly client: string; readonly mode: LockMode; readonly fencingToken: number }[];
  readonly waiters: readonly { readonly client: string; readonly mode: LockMode }[];
  readonly holderCount: number;
  readonly waiterCount: number;
  /** Present only after a restore or a rescue: about how much longer the cluster grants no lock. */
  readonly pausedMs?: number;
}

const KINDS = { lock: LockKind.LOCK, election: LockKind.ELECTION, once: LockKind.ONCE } as const;

type Callback<T> = (lock: LockGrant) => T | Promise<T>;
type CallbackIfAvailable<T> = (lock: LockGrant | null) => T | Promise<T>;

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
    bindMethods<Locks>(this, ["request", "acquire", "query"]);
  }

  /**
   * Waits for the lock, calls `callback`, releases the lock, and settles as the callback did. A lock is not
   * reentrant. Up to 64 names can be given as a list, and are granted together.
   * @throws GraftError LOCK_LOST unless the lock is proven to have held until the callback returned; NO_LEADER or
   * TIMED_OUT if the request could not be queued; INVALID_OPTION, LIMIT_EXCEEDED, CLIENT_CLOSED;
   * the reason of `options.signal`
   * @example
   * await graft.locks.request("sweep", { ifAvailable: true }, async (lock) => {
   *   if (lock) await sweep(lock.signal);
   * });
   */
  request<T>(name: string | readonly string[], callback: Callback<T>): Promise<T>;
  request<T>(
    name: string | readonly string[],
    options: LockOptions & { readonly ifAvailable?: false },
    callback: Callback<T>,
  ): Promise<T>;
  request<T>(name: string | readonly string[], options: LockOptions, callback: CallbackIfAvailable<T>): Promise<T>;
  request<T>(name: string | readonly string[], second: LockOptions | Callback<T>, third?: Callback<T>): Promise<T> {
    return this.#context.tracer.call("locks.request", name, async () => {
      const [given, callback] = typeof second === "function" ? [undefined, second] : [second, third];
      if (typeof second === "function" && third !== undefined)
        throw invalidOption("options", third, "the options before the callback");
      const request = checkedLockRequest(name, given);
      checkFunction("callback", callback);
      const work = callback as CallbackIfAvailable<T>;
      const claim = await acquire(this.#context, request.claim, this.#context.closing, request.signal);
      if (claim === null) return work(null);
      const running = this.#start(claim, request, work);
      let result: T;
      try {
        result = await running.result;
      } finally {
        await claim.release();
      }
      if (claim.loss !== null) throw claim.loss;
      return result;
    });
  }

  /**
   * Works like `request`, but resolves with the lock instead of calling a callback. Until the lock is released it
   * counts as running work: `close` aborts its `signal`, and waits up to `drainMs` for the release.
   * @throws the errors of `request`, except LOCK_LOST. A loss aborts the lock's `signal` and `lost`.
   * @example
   * await using lock = await graft.locks.acquire("invoice/42", { signal: AbortSignal.timeout(2000) });
   * await lock.kv.put("invoice/42/state", "paid");
   */
  acquire(
    name: string | readonly string[],
    options?: LockOptions & { readonly ifAvailable?: false },
  ): Promise<HeldLock>;
  acquire(name: string | readonly string[], options: LockOptions): Promise<HeldLock | null>;
  acquire(name: string | readonly string[], options?: LockOptions): Promise<HeldLock | null> {
    return this.#context.tracer.call("locks.acquire", name, async () => {
      const request = checkedLockRequest(name, options);
      const claim = await acquire(this.#context, request.claim, this.#context.closing, request.signal);
      if (claim === null) return null;
      return new Promise((handOver) => {
        const holdUntilReleased = (grant: LockGrant): Promise<void> =>
          new Promise((finish) => {
            const release = (): Promise<void> =>
              this.#context.tracer.call("locks.release", name, async () => {
                finish();
                await claim.release();
                Object.assign(grant, { wasLost: claim.loss !== null });
              });
            handOver(Object.assign(grant, { release, [Symbol.asyncDispose]: release }));
          });
        this.#start(claim, request, holdUntilReleased);
      });
    });
  }

  /**
   * Returns the locks that are in use, ordered by name. The result includes the effect of this client's earlier
   * requests and releases, even if they were not awaited.
   * @example
   * for (const { name, holders, waiterCount } of await graft.locks.query())
   *   console.log(name, holders[0]?.client, waiterCount);
   */
  query(options?: CallOptions & { readonly prefix?: string }): Promise<LockState[]> {
    return this.#context.tracer.call("locks.query", options, async () => {
      const { prefix = "" } = checkedOptions("options", options, ["prefix", "signal"]);
      return this.queues("lock", prefix, signalIn(options));
    });
  }

  /** Works like `query`, for elections and `once` too. @internal */
  async queues(kind: "lock" | "election" | "once", prefix: string, signal?: AbortSignal): Promise<LockState[]> {
    checkedText("prefix", prefix);
    const { store, pendingClaims } = this.#context;
    // The small read starts the time limit now. Otherwise an outage would cost one limit for the claims
    // and another for the list.
    if (pendingClaims.size > 0) {
      const answered = Promise.all(Array.from(pendingClaims, ({ opened }) => opened));
      await Promise.all([store.query({ getLimits: {} }, { signal }), abortable(answered, signal)]);
    }
    const all: LockState[] = [];
    for (let more = true; more; ) {
      const listLocks = { kind: KINDS[kind], prefix, after: all.at(-1)?.name ?? "" };
      const { locks: page } = await store.query({ listLocks }, { signal });
      const pause = page?.pausedMs ? { pausedMs: page.pausedMs } : {};
      for (const lock of page?.locks ?? []) all.push({ ...stateOf(lock), ...pause });
      more = page?.more === true;
    }
    return all;
  }

  #start<T>(claim: ClientClaim, { names, mode, drainMs }: LockRequest, work: Callback<T>): RunningWork<T> {
    const options = { stop: this.#context.closing, drainMs };
    return this.#runner.start(claim, (grant) => work(Object.assign(grant, { names, mode })), options);
  }
}

const stateOf = ({ name, limit, holders, waiters, holderCount, waiterCount }: Decoded<LockInfo>): LockState => ({
  name,
  limit,
  holders: holders.map((one) => ({
    client: one.client,
    mode: modeOfLimit(one.limit || limit),
    fencingToken: one.token,
  })),
  waiters: waiters.map((one) => ({ client: one.client, mode: modeOfLimit(one.limit || limit) })),
  holderCount,
  waiterCount,
});
