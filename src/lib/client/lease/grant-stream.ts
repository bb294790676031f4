/**
 * Waits for all queued claims of one lease with one stream (`AwaitClaim.waiting` in proto/store.proto).
 *
 * The request lists the claims that wait. The first result says which of them are decided, and the leader then pushes
 * each further decision about a claim of the lease.
 *
 * Invariant: a stream goes on only while it covers each waiting claim, because the claim was listed or was queued after
 * the first result. Otherwise the decision could have fallen between the two, so a new request replaces the stream.
 */

import { type Clock, nextTurn } from "../../platform/clock.ts";
import { onAbort } from "../../platform/signals.ts";
import { AWAITED_CLAIMS_MAX } from "../../store/limits.ts";
import { rangesOf } from "../../wire/claim-ranges.ts";
import { ClaimState } from "../../wire/store-messages.ts";
import type { Result, StoreAccess } from "../calls/store-access.ts";
import type { ClientLease } from "./lease.ts";

/** What the cluster has said about a claim, and the version that its lease had then. */
export type ClaimNews = Pick<Result, "claim" | "leaseVersion">;

interface Waiter {
  readonly resolve: (news: ClaimNews | null) => void;
  readonly reject: (error: unknown) => void;
}

interface Request {
  readonly stop: AbortController;
  /** The version of the lease in the first result, or 0 before that. */
  firstVersion: number;
  /** The lowest version at which a claim was queued that began to wait after the request was made. */
  unlistedVersion: number;
  /** The decisions that have overtaken the answers which said that their claims wait. */
  readonly early: Map<number, ClaimNews>;
}

const newsOf = (token: number, leaseVersion: number): ClaimNews => ({
  claim: { state: token === 0 ? ClaimState.GONE : ClaimState.HELD, token },
  leaseVersion,
});

const streams = new WeakMap<ClientLease, GrantStream>();

/**
 * Returns the next news of a claim that waited according to `latest`. It may still wait then. If NATS carries only one
 * reply to a request, as between some accounts, each claim has a held read of its own instead of the stream.
 */
export async function nextClaimNews(
  { store, clock }: { readonly store: StoreAccess; readonly clock: Clock },
  lease: ClientLease,
  claim: number,
  latest: ClaimNews,
  signal: AbortSignal,
): Promise<ClaimNews> {
  if (!store.receivesPushes())
    return lease.noted(await store.wait({ awaitClaim: { leaseId: lease.id, claim } }, signal));
  const stream = streams.get(lease) ?? new GrantStream(lease, store, clock);
  streams.set(lease, stream);
  return (await stream.wait(claim, latest.leaseVersion, signal)) ?? latest;
}

class GrantStream {
  readonly #lease: ClientLease;
  readonly #store: StoreAccess;
  readonly #clock: Clock;
  /** By the number of the claim. */
  readonly #waiters = new Map<number, Waiter>();
  #request: Request | null = null;
  #isRunning = false;

  constructor(lease: ClientLease, store: StoreAccess, clock: Clock) {
    this.#lease = lease;
    this.#store = store;
    this.#clock = clock;
    lease.onChange(() => {
      if (!lease.hasEnded) return;
      this.#request?.stop.abort();
      for (const { resolve } of this.#takeAll()) resolve(newsOf(0, 0));
    });
  }

  /**
   * Waits until a claim is granted or gone. `queuedVersion` is the version of the lease in the answer that queued it.
   * Resolves with null if no pushes will come. Rejects with the reason of `signal`, or if the stream fails with an
   * error that is not temporary.
   */
  wait(claim: number, queuedVersion: number, signal: AbortSignal): Promise<ClaimNews | null> {
    let stopListening = (): void => {};
    return new Promise<ClaimNews | null>((resolve, reject) => {
      const request = this.#request;
      const early = request?.early.get(claim);
      if (early !== undefined) return resolve(early);
      this.#waiters.set(claim, { resolve, reject });
      stopListening = onAbort(signal, (reason) => {
        this.#waiters.delete(claim);
        if (this.#waiters.size === 0) this.#request?.stop.abort();
        reject(reason);
      });
      if (request !== null) {
        request.unlistedVersion = Math.min(request.unlistedVersion, queuedVersion);
        stopUnlessCovering(request);
      }
      if (!this.#isRunning) void this.#run();
    }).finally(stopListening);
  }

  /** A stream stays open after its last grant, so a client that waits again and again sends no further request. */
  async #run(): Promise<void> {
    this.#isRunning = true;
    for (;;) {
      // Claims that were queued together begin to wait in the same turn.
      await nextTurn(this.#clock);
      if (this.#waiters.size === 0) break;
      const stop = new AbortController();
      const request = { stop, firstVersion: 0, unlistedVersion: Number.POSITIVE_INFINITY, early: new Map() };
      const awaitClaim = { leaseId: this.#lease.id, waiting: rangesOf(this.#nextListed()) };
      this.#request = request;
      try {
        await this.#store.stream({ awaitClaim }, stop.signal, (result) => this.#receive(request, result));
      } catch (error) {
        if (!stop.signal.aborted) for (const { reject } of this.#takeAll()) reject(error);
      }
      this.#request = null;
    }
    this.#isRunning = false;
  }

  /**
   * If more claims wait than one request can list, they take turns. The others still get the decisions that are pushed.
   */
  #nextListed(): number[] {
    const listed = [...this.#waiters].slice(0, AWAITED_CLAIMS_MAX);
    for (const [id] of listed) this.#waiters.delete(id);
    for (const [id, waiter] of listed) this.#waiters.set(id, waiter);
    return listed.map(([id]) => id).sort((a, b) => a - b);
  }

  #receive(request: Request, result: Result): void {
    const { decisions, leaseVersion } = this.#lease.noted(result);
    for (const { claim, token } of decisions?.claims ?? []) {
      const news = newsOf(token, leaseVersion);
      this.#waiters.get(claim)?.resolve(news);
      if (!this.#waiters.delete(claim)) request.early.set(claim, news);
    }
    if (!this.#store.receivesPushes()) for (const { resolve } of this.#takeAll()) resolve(null);
    request.firstVersion ||= leaseVersion;
    stopUnlessCovering(request);
  }

  #takeAll(): Waiter[] {
    const waiters = [...this.#waiters.values()];
    this.#waiters.clear();
    return waiters;
  }
}

function stopUnlessCovering({ stop, firstVersion, unlistedVersion }: Request): void {
  if (unlistedVersion <= firstVersion) stop.abort();
}
