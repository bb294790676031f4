/**
 * The queues of claims behind locks, semaphores, elections and `once`, as replicated state.
 *
 * Invariants:
 * - A lock has at most `limit` holders, and has waiters only while it has that many or the queues are paused.
 * - Claims are granted in the order in which they were added.
 * - A claim's token is the index of the entry that granted it.
 */

import type { LockKind } from "../wire/store-codec.ts";
import type { ByteString } from "./keys/bytes.ts";
import { Tree } from "./keys/tree.ts";
import type { Lease } from "./leases.ts";

export interface Lock {
  readonly kind: LockKind;
  readonly name: ByteString;
  readonly limit: number;
  readonly holders: Set<Claim>;
  readonly waiters: Set<Claim>;
}

export interface Claim {
  readonly lease: Lease;
  /** The client's number for the claim, unique within the lease. */
  readonly id: number;
  readonly lock: Lock;
  readonly value: Uint8Array;
  /** 0 while the claim waits. */
  token: number;
}

export type NewClaim = Pick<Claim, "lease" | "id" | "value"> & Pick<Lock, "kind" | "name" | "limit">;

const keyOf = (kind: LockKind, name: ByteString): string => `${kind}${name}`;

export class LockQueues {
  readonly #locks = new Tree<Lock>();
  readonly #byLease = new Map<string, Map<number, Claim>>();
  readonly #contended = new Set<Lock>();
  readonly #onChange: (claim: Claim) => void;
  #claimCount = 0;
  #waiterCount = 0;
  #pausedUntilMs: number | null = null;

  /** `onChange` is called when a claim is granted or removed. */
  constructor(onChange: (claim: Claim) => void) {
    this.#onChange = onChange;
  }

  get holderCount(): number {
    return this.#claimCount - this.#waiterCount;
  }

  get waiterCount(): number {
    return this.#waiterCount;
  }

  /** The locks that have waiters. */
  get contended(): ReadonlySet<Lock> {
    return this.#contended;
  }

  /** The time on the store's clock until which no claim is granted, or null. */
  get pausedUntilMs(): number | null {
    return this.#pausedUntilMs;
  }

  /** A restored cluster pauses its queues, because holders that it does not know of may still be at work. Call this before `add`. */
  pause(untilMs: number): void {
    this.#pausedUntilMs = untilMs;
  }

  /** Ends the pause if its time is over at `clockMs`, and grants the first waiters with `token`. */
  resumeIfDue(clockMs: number, token: number): void {
    if (this.#pausedUntilMs === null || clockMs < this.#pausedUntilMs) return;
    this.#pausedUntilMs = null;
    for (const lock of [...this.#contended]) this.#grant(lock, token);
  }

  /** Returns null if the lock has no claims. */
  lock(kind: LockKind, name: ByteString): Lock | null {
    return this.#locks.get(keyOf(kind, name));
  }

  /** Iterates over the locks in the order of their kinds and names, starting at the given one. */
  *from(kind: LockKind, name: ByteString): IterableIterator<Lock> {
    for (const [, lock] of this.#locks.from(keyOf(kind, name))) yield lock;
  }

  claim(leaseId: string, id: number): Claim | null {
    return this.#byLease.get(leaseId)?.get(id) ?? null;
  }

  claimsOf(leaseId: string): Claim[] {
    return [...(this.#byLease.get(leaseId)?.values() ?? [])];
  }

  /** Adds a claim to the end of its queue, and grants it with `token` if the lock has room. */
  add({ lease, id, value, kind, name, limit }: NewClaim, token: number): Claim {
    const lock: Lock = this.lock(kind, name) ?? { kind, name, limit, holders: new Set(), waiters: new Set() };
    const claim: Claim = { lease, id, lock, value: new Uint8Array(value), token: 0 };
    this.#locks.set(keyOf(kind, name), lock);
    this.#byLease.set(lease.id, (this.#byLease.get(lease.id) ?? new Map()).set(id, claim));
    this.#claimCount += 1;
    this.#waiterCount += 1;
    lock.waiters.add(claim);
    this.#grant(lock, token);
    return claim;
  }

  /** Removes all `claims` before it grants any waiter, so that none of them is granted on its way out. */
  remove(claims: readonly Claim[], token: number): void {
    for (const claim of claims) {
      const ofLease = this.#byLease.get(claim.lease.id);
      ofLease?.delete(claim.id);
      if (ofLease?.size === 0) this.#byLease.delete(claim.lease.id);
      this.#claimCount -= 1;
      if (claim.lock.waiters.delete(claim)) this.#waiterCount -= 1;
      claim.lock.holders.delete(claim);
      this.#onChange(claim);
    }
    for (const { lock } of claims) this.#grant(lock, token);
  }

  #grant(lock: Lock, token: number): void {
    for (const claim of lock.waiters) {
      if (this.#pausedUntilMs !== null) break;
      if (lock.holders.size >= lock.limit) break;
      lock.waiters.delete(claim);
      lock.holders.add(claim);
      claim.token = token;
      this.#waiterCount -= 1;
      this.#onChange(claim);
    }
    if (lock.waiters.size > 0) this.#contended.add(lock);
    else this.#contended.delete(lock);
    if (lock.holders.size + lock.waiters.size === 0) this.#locks.delete(keyOf(lock.kind, lock.name));
  }
}
