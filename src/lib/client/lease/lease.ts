/**
 * A client's lease, on which its claims and ephemeral keys depend. It is renewed six times in each TTL.
 *
 * Invariant: `isValid` is true only while the cluster cannot have ended the lease. The client counts from the
 * moment at which it *sent* the last acknowledged renewal, and subtracts a margin. (With `presence` the cluster
 * may end the lease sooner.)
 *
 * If the event loop was blocked, the answer to a renewal may be waiting in the socket when the validity runs out.
 * Listeners then learn of the lapse only after the socket has been read. An acknowledged renewal proves that the lease
 * never ended, so nothing was lost.
 *
 * A lease that is not valid may still exist, for example after an outage of the cluster. It is renewed until the
 * cluster says that it has ended, so the client keeps its ephemeral keys and its places in queues.
 */

import { isGraftError } from "../../errors.ts";
import { Latch } from "../../platform/latch.ts";
import { abortable } from "../../platform/signals.ts";
import { holderMarginMs } from "../../raft/core/types.ts";
import type { Clock, Timer, WallClock } from "../../raft/ports/clock.ts";
import type { ClaimOrder } from "../../wire/proposal.ts";
import type { ExtendedCommand, GrantLease, LeaseRef } from "../../wire/store-messages.ts";
import { hasCode, isTemporary, type Result, type StoreAccess } from "../calls/store-access.ts";
import type { LossReason } from "../values/lock-lost.ts";
import { GrantOrder } from "./grant-order.ts";
import type { LeaseTtl } from "./lease-ttl.ts";

/** The lease is valid for 90% of its TTL, so just before a renewal 73% are left for a pause or an outage. */
export const RENEWALS_PER_TTL = 6;

/** `holderMarginMs` allows for the rates of the clocks, and this for a timer that fires late. */
const TIMER_MARGIN_MS = 25;

export type LeaseRequest = Omit<GrantLease, "ttlMs"> & { readonly id: string };

/** The wall clock reveals a suspension of the host, during which the monotonic clock stands still. */
export type LeaseClock = Clock & Partial<WallClock>;

/** A moment on both clocks. */
interface Moment {
  readonly nowMs: number;
  readonly wallMs: number;
}

interface CommandOptions {
  /** The lock that an error names. */
  readonly name?: string | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly order?: ClaimOrder | undefined;
  /** Is called before each attempt. */
  readonly onSend?: () => void;
}

const NEVER: Moment = { nowMs: Number.NEGATIVE_INFINITY, wallMs: Number.NEGATIVE_INFINITY };

export class ClientLease {
  readonly id: string;
  /**
   * How many claims the client has begun under this lease, and how many of them the cluster has
   * surely removed or refused.
   */
  readonly claims = { begun: 0, gone: 0 };
  readonly grants = new GrantOrder();
  readonly #ttl: LeaseTtl;
  readonly #hasPresence: boolean;
  readonly #store: StoreAccess;
  readonly #clock: LeaseClock;
  readonly #listeners = new Set<() => void>();
  /**
   * Those who wait for a valid lease cannot use `#listeners`, which never learn of a lapse that a renewal has undone.
   */
  #nextRenewal = new Latch();
  /** Settles when the cluster has answered the request for the lease. */
  readonly #granted: Promise<void>;
  #ttlMs: number;
  #mayHaveKeys = false;
  #version = 0;
  /** When the last acknowledged renewal was sent. */
  #renewed = NEVER;
  /** When the last renewal was sent. */
  #requested = NEVER;
  /** Stands for the notification of a lapse that waits until the socket has been read. */
  #postponed: object | null = null;
  /** Renewals that were sent before this time do not count. */
  #disconnectedMs = Number.NEGATIVE_INFINITY;
  #wasValid = false;
  #validSinceMs = 0;
  #notedClockJumpMs = 0;
  #endedBy: LossReason | null = null;
  #renewalTimer: Timer | null = null;
  #validityTimer: Timer | null = null;

  /**
   * Requests the lease. Commands that name it may follow at once, because a client's commands are executed in order.
   */
  constructor(request: LeaseRequest, ttl: LeaseTtl, store: StoreAccess, clock: LeaseClock) {
    this.id = request.id;
    this.#ttl = ttl;
    this.#ttlMs = ttl.ms;
    this.#hasPresence = Boolean(request.presence);
    this.#store = store;
    this.#clock = clock;
    this.#granted = this.#request(request);
    this.#granted.catch(() => undefined);
  }

  get isValid(): boolean {
    return this.remainingMs > 0;
  }

  /** For how long the lease stays valid if no further renewal is acknowledged. */
  get remainingMs(): number {
    return this.#remainingMsAfter(this.#renewed);
  }

  /** For how long the lease has been valid without a break. */
  get validForMs(): number {
    return this.isValid ? this.#clock.nowMs() - this.#validSinceMs : 0;
  }

  /**
   * True if the lease has lapsed although a renewal was sent in time, which is not the case after a
   * long pause of the process.
   */
  get lacksAnswer(): boolean {
    return !this.isValid && this.#remainingMsAfter(this.#requested) > 0;
  }

  /**
   * How far the wall clock has jumped ahead, if that was the main cause of the last lapse, and otherwise 0. A step of
   * the clock and a suspension of the host look alike.
   */
  get clockJumpMs(): number {
    const isNewLapse = this.#wasValid && !this.isValid;
    if (!isNewLapse) return this.#notedClockJumpMs;
    const { nowMs, wallMs } = this.#now();
    const elapsedMs = nowMs - this.#renewed.nowMs;
    const jumpMs = wallMs - this.#renewed.wallMs - elapsedMs;
    return jumpMs > elapsedMs ? Math.round(jumpMs) : 0;
  }

  get hasEnded(): boolean {
    return this.#endedBy !== null;
  }

  /** True if the cluster's timeouts now call for another TTL, and nothing depends on this lease. */
  get shouldBeReplaced(): boolean {
    return this.#ttlMs !== this.#ttl.ms && this.claims.begun === this.claims.gone && !this.#mayHaveKeys;
  }

  /** Whether the clock alone proves that the lease has lasted until now. */
  get isCertain(): boolean {
    return this.isValid && !this.#hasPresence;
  }

  /** Why the lease is not certain. */
  get lossReason(): LossReason {
    if (this.#endedBy !== null) return this.#endedBy;
    if (this.isValid) return "unconfirmed";
    return this.#renewed === NEVER ? "disconnected" : "notRenewed";
  }

  /** Calls `listener` whenever `isValid` or `hasEnded` has changed. Returns a function that cancels this. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Resolves at the next acknowledged renewal, or when the lease ends. Rejects with the reason of `signal`. */
  nextRenewal(signal: AbortSignal): Promise<void> {
    return abortable(this.#nextRenewal.opened, signal);
  }

  /**
   * Executes a command that names this lease. Each attempt names the latest version: after a rollback, commands
   * with an older one would be executed, and raise the cluster's count until nothing seems to be lost. A result's
   * version is noted before the session sends the next command, whose floor would let it pass over the commands
   * that a rollback has undone.
   * @throws GraftError LEASE_EXPIRED; the error with which the request for the lease failed
   */
  async execute(command: (lease: LeaseRef) => ExtendedCommand, options: CommandOptions): Promise<Result> {
    const { name, signal, order, onSend } = options;
    this.#mayHaveKeys ||= order === undefined;
    const firstVersion = this.#version;
    const latest = (): ExtendedCommand => command({ id: this.id, version: this.#version });
    const update = (): ExtendedCommand | null => {
      onSend?.();
      return this.#version === firstVersion ? null : latest();
    };
    const onResult = (result: Result, index: number): void => {
      this.noted(result);
      this.grants.noteIndex(index);
    };
    try {
      return await this.#store.execute(latest(), name, signal, { hooks: { order, update, onResult } });
    } catch (error) {
      if (signal?.aborted && error === signal.reason) throw error;
      // Delayed requests may still bring the lease and its claims into a new namespace of that name,
      // without the refused release.
      if (hasCode(error, "LEASE_EXPIRED") || hasCode(error, "UNKNOWN_NAMESPACE"))
        this.end(endShownBy(error) ?? "ended");
      if (!hasCode(error, "UNCERTAIN")) await this.#granted.catch((cause) => Promise.reject(causeOf(error, cause)));
      throw error;
    }
  }

  /** Remembers the version of the lease that `result` shows, and returns `result`. */
  noted(result: Result): Result {
    this.#version = Math.max(this.#version, result.leaseVersion);
    return result;
  }

  /** With `presence`, the cluster may end the lease as soon as the connection has ended. */
  disconnected(): void {
    this.#disconnectedMs = this.#clock.nowMs();
    this.#renewed = NEVER;
    this.#notifyOfValidity();
  }

  /** Stops the renewals. */
  end(reason: LossReason = "ended"): void {
    if (this.hasEnded) return;
    this.#endedBy = reason;
    this.#renewalTimer?.cancel();
    this.#validityTimer?.cancel();
    this.#notify();
    this.#nextRenewal.open();
  }

  /**
   * The TTL is chosen when the request is first sent, because the session's registration has brought the cluster's
   * timeouts by then. It must not change after that, because any copy of the request may be the one that is executed.
   */
  async #request(request: LeaseRequest): Promise<void> {
    const sent = this.#now();
    let wasSent = false;
    const command = (): ExtendedCommand => ({ grantLease: { ...request, ttlMs: this.#ttlMs } });
    const update = (): ExtendedCommand => {
      if (!wasSent) this.#ttlMs = this.#ttl.ms;
      wasSent = true;
      return command();
    };
    try {
      await this.#store.execute(command(), "", undefined, { hooks: { update, onResult: () => {} } });
      this.#acknowledged(sent);
      this.#renewAt(sent.nowMs + this.#ttlMs / RENEWALS_PER_TTL);
    } catch (error) {
      // Otherwise a claim that followed the request could keep others waiting for a whole TTL.
      if (hasCode(error, "UNCERTAIN")) this.#store.execute({ revokeLease: { id: this.id } }).catch(() => undefined);
      // If the TTL yields, the commands that have followed fail with LEASE_EXPIRED, so their
      // callers ask for the next lease.
      const hasYielded = this.#ttl.yieldsTo(error);
      this.end();
      if (!hasYielded) throw error;
    }
  }

  /** A renewal does not wait for the previous one, so that one lost message does not cost the lease. */
  #renewAt(atMs: number): void {
    if (this.hasEnded) return;
    this.#renewalTimer = this.#clock.at(atMs, () => {
      this.checkValidity();
      const sent = this.#now();
      this.#requested = sent;
      this.#renewAt(sent.nowMs + this.#ttlMs / RENEWALS_PER_TTL);
      const { gone } = this.claims;
      const renewLease = { lease: { id: this.id, version: this.#version } };
      this.#store.query({ renewLease }, { timeoutMs: this.#ttlMs }).then(
        ({ claimCount }) => {
          // A delayed command can hide a rollback from the version, but not the claims that have come back.
          if (claimCount > this.claims.begun - gone) this.end("rolledBack");
          else this.#acknowledged(sent);
        },
        (error: unknown) => {
          const reason = endShownBy(error);
          if (reason !== null) this.end(reason);
        },
      );
    });
  }

  #acknowledged(sent: Moment): void {
    // The validity may have lapsed without the timer having fired, if the event loop was blocked.
    this.checkValidity();
    if (this.hasEnded || sent.nowMs <= this.#renewed.nowMs || sent.nowMs < this.#disconnectedMs) return;
    this.#renewed = sent;
    if (!this.shouldBeReplaced) this.#ttl.check(this.#ttlMs);
    this.#validityTimer?.cancel();
    this.#validityTimer = this.#clock.at(sent.nowMs + this.#validMs + 1, () => this.checkValidity());
    this.checkValidity();
    this.#nextRenewal.open();
    this.#nextRenewal = new Latch();
  }

  /**
   * Notifies the listeners of a lapse: at once, or after the socket has been read if an answer
   * there could still undo it.
   */
  checkValidity(): void {
    const mayBeRenewed = this.#wasValid && this.lacksAnswer;
    if (!mayBeRenewed) return this.#notifyOfValidity();
    if (this.#postponed !== null) return;
    const postponed = {};
    this.#postponed = postponed;
    this.#clock.afterInput(() => {
      if (this.#postponed === postponed) this.#notifyOfValidity();
    });
  }

  #remainingMsAfter(renewal: Moment): number {
    const { nowMs, wallMs } = this.#now();
    const elapsedMs = Math.max(nowMs - renewal.nowMs, wallMs - renewal.wallMs);
    return this.hasEnded ? 0 : Math.max(0, this.#validMs - elapsedMs);
  }

  get #validMs(): number {
    return this.#ttlMs - holderMarginMs(this.#ttlMs) - TIMER_MARGIN_MS;
  }

  #now(): Moment {
    return { nowMs: this.#clock.nowMs(), wallMs: this.#clock.wallMs?.() ?? 0 };
  }

  #notifyOfValidity(): void {
    this.#postponed = null;
    if (this.#wasValid === this.isValid) return;
    this.#notedClockJumpMs = this.clockJumpMs;
    this.#wasValid = this.isValid;
    this.#validSinceMs = this.#clock.nowMs();
    this.#notify();
  }

  #notify(): void {
    for (const listener of [...this.#listeners]) listener();
  }
}

/** Returns why no renewal can succeed after one has failed with `error`, or null if the next one may. */
function endShownBy(error: unknown): LossReason | null {
  if (!isGraftError(error)) return null;
  if (error.code === "UNKNOWN_NAMESPACE") return "namespaceDeleted";
  if (error.code !== "LEASE_EXPIRED") return null;
  const { reason } = error.values;
  return reason === "evicted" || reason === "rolledBack" ? reason : "ended";
}

/** Chooses the error that says more: that of a command which was not executed, or that of the request for its lease. */
function causeOf(ofCommand: unknown, ofGrant: unknown): unknown {
  if (hasCode(ofGrant, "UNCERTAIN")) return ofCommand;
  return isTemporary(ofGrant) && !isTemporary(ofCommand) ? ofCommand : ofGrant;
}
