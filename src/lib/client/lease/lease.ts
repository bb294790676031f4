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
import type { Clock, Timer, WallClock } from "../../platform/clock.ts";
import { Latch } from "../../platform/latch.ts";
import { abortable } from "../../platform/signals.ts";
import { holderMarginMs } from "../../raft/core/types.ts";
import type { ClaimOrder } from "../../wire/proposal.ts";
import type { ExtendedCommand, GrantLease, LeaseRef } from "../../wire/store-messages.ts";
import { hasCode, isTemporary, type Result, type StoreAccess } from "../calls/store-access.ts";
import type { LossReason } from "../values/lock-lost.ts";
import { GrantOrder } from "./grant-order.ts";
import type { LeaseTtl } from "./lease-ttl.ts";

/**
 * The client relies on its lease for 90% of the TTL. Just before a renewal, a sixth of the TTL has passed, which leaves
 * 73% for a pause of the process or an outage.
 */
export const RENEWALS_PER_TTL = 6;

/**
 * The client stops relying on its lease a little before the TTL is over. `holderMarginMs` allows for clocks that run at
 * different rates, and this further margin allows for a timer that fires late.
 */
const TIMER_MARGIN_MS = 25;

export type LeaseRequest = Omit<GrantLease, "ttlMs"> & { readonly id: string };

/**
 * While a host is suspended, its monotonic clock stands still, but the lease runs out in the cluster. The wall clock
 * reveals that time, so the lease reads both clocks.
 */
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
   * Opens at the next acknowledged renewal, or when the lease ends. A caller may find the lease lapsed while the answer
   * to a renewal still waits in the socket. That answer undoes the lapse before `#listeners` are notified, so a
   * listener would never be called. Such a caller waits for this latch instead.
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
  /**
   * Set while `checkValidity` postpones the notification of a lapse until the socket has been read. The postponed
   * callback acts only if this is still its own object.
   */
  #postponed: object | null = null;
  /**
   * When `disconnected` was last called. The cluster may have ended the lease at that moment, so the answer to a
   * renewal that was sent earlier proves nothing.
   */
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
   * True if the lease has lapsed only because an answer is missing: a renewal was sent recently enough to make it
   * valid. After a long pause of the process this is false, because no renewal was sent during the pause.
   */
  get lacksAnswer(): boolean {
    return !this.isValid && this.#remainingMsAfter(this.#requested) > 0;
  }

  /**
   * The lease also lapses when the wall clock jumps ahead, because the client cannot tell a step of that clock from a
   * suspension of the host. This is the size of the jump if it was the main cause of the last lapse, and otherwise 0.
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

  /**
   * The default TTL follows the cluster's election timeout, but a lease keeps the TTL that it was granted with. This is
   * true if the two now differ, and no claim or key depends on this lease.
   */
  get shouldBeReplaced(): boolean {
    return this.#ttlMs !== this.#ttl.ms && this.claims.begun === this.claims.gone && !this.#mayHaveKeys;
  }

  /**
   * Whether the clock alone proves that the lease has lasted until now. With `presence` it never does, because the
   * cluster may end such a lease before its TTL is over.
   */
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
   * Executes a command that names this lease.
   *
   * The lease's version counts the commands that have changed its claims or keys. A command carries the version that
   * the client knows, and the cluster refuses it if its own is lower, which means that its data was rolled back. Two
   * rules keep a rollback from going unnoticed:
   *
   * - Each attempt carries the latest version. A cluster that was rolled back would execute commands with an older one,
   *   and they would raise its version until nothing seemed to be lost.
   * - A result's version is noted before the session sends the next command. That command tells the cluster not to wait
   *   for the answered ones (its floor), so the session would not notice that a rollback has undone them.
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
      // When the namespace is deleted, the release of a lock is refused with UNKNOWN_NAMESPACE. If a namespace of that
      // name is then created, delayed requests can still create this lease there and take the lock. Renewals would keep
      // that lock for ever, so this error ends the lease too.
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

  /**
   * Called when NATS disconnects, if the lease has `presence`. The cluster may end such a lease at once, so treat it as
   * invalid until it is renewed.
   */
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
   * Asks the cluster for the lease. The default TTL depends on the cluster's timeouts, which the client learns when its
   * session is registered. So the TTL is chosen only when the request is first sent. Retries keep that TTL, because any
   * copy of the request may be the one that is executed.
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
      // The cluster may have granted the lease, and a lock to a claim that followed the request. Nobody would use that
      // lock, and others would wait a whole TTL for it. So revoke the lease.
      if (hasCode(error, "UNCERTAIN")) this.#store.execute({ revokeLease: { id: this.id } }).catch(() => undefined);
      // The cluster may have refused a default TTL that exceeds the operator's limit. `yieldsTo` then lowers the
      // default to that limit, and the refusal is not passed on. The commands that followed the request fail with
      // LEASE_EXPIRED instead, so their callers ask for a new lease, which gets the lower TTL.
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
          // A rollback can bring back claims that the client has released. The lease's version normally reveals that,
          // but a delayed command may have raised it again. So also check whether the cluster has more claims than the
          // client can still have.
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
   * Notifies the listeners if the validity has changed. If the lease has lapsed while a renewal is unanswered, the
   * answer may be waiting in the socket, and would undo the lapse. The notification then waits until the socket has
   * been read.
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

/**
 * When the request for a lease fails, the commands that followed it fail too. The request's error usually names the
 * real cause, so it is preferred. The command keeps its own error if the request's is UNCERTAIN, because the command
 * was surely not executed, or if only the request's is temporary.
 */
function causeOf(ofCommand: unknown, ofGrant: unknown): unknown {
  if (hasCode(ofGrant, "UNCERTAIN")) return ofCommand;
  return isTemporary(ofGrant) && !isTemporary(ofCommand) ? ofCommand : ofGrant;
}
