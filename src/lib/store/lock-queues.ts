/**
 * The queues of claims behind locks, semaphores, elections and `once`, as replicated state.
 *
 * Invariants:
 * - A lock never has more holders than the smallest limit among them.
 * - Each lock is granted in the order in which its claims were added, so no waiter starves.
 * - A claim joins all its queues in one step, and is granted all its locks in one step. The oldest waiter is therefore
 *   the first in each of its queues, and waits only for holders: claims cannot wait for each other in a circle.
 * - Unless the queues are paused, no claim waits that could be granted.
 * - A claim's token is the index of the entry that granted it.
 */

import type { LockKind } from "../wire/store-codec.ts";
import type { Steps } from "./backlog.ts";
import type { ByteString } from "./keys/bytes.ts";
import { Tree } from "./keys/tree.ts";
import { type Claim, Lock } from "./lock.ts";

export interface NewClaim extends Omit<Claim, "locks" | "revision" | "token"> {
  readonly kind: LockKind;
  readonly names: readonly [ByteString, ...ByteString[]];
}

const NO_VALUE = new Uint8Array();

const keyOf = (kind: LockKind, name: ByteString): string => `${kind}${name}`;

export class LockQueues {
  readonly #locks = new Tree<Lock>();
  readonly #byLease = new Map<string, Map<number, Claim>>();
  readonly #contended = new Set<Lock>();
  readonly #onChange: (claim: Claim) => void;
  #holderCount = 0;
  #waiterCount = 0;
  #pausedUntilMs: number | null = null;

  /** `onChange` is called when a claim is granted or removed. */
  constructor(onChange: (claim: Claim) => void) {
    this.#onChange = onChange;
  }

  /** The number of holders of all locks. A claim counts once for each of its locks, here and in `waiterCount`. */
  get holderCount(): number {
    return this.#holderCount;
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

  /**
   * Grants no claim until `untilMs`. A restored cluster does this, because holders that are missing from its backup may
   * still be at work. Call this before `add`.
   */
  pause(untilMs: number): void {
    this.#pausedUntilMs = untilMs;
  }

  /** Ends the pause if its time is over at `clockMs`, and grants the first waiters with `token`. */
  *resumeIfDue(clockMs: number, token: number): Steps {
    if (this.#pausedUntilMs === null || clockMs < this.#pausedUntilMs) return;
    this.#pausedUntilMs = null;
    yield* this.#grantWaiters(this.#contended, token);
  }

  /** Returns a lock, or null if it has no claims. */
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

  claimCountOf(leaseId: string): number {
    return this.#byLease.get(leaseId)?.size ?? 0;
  }

  claimsOf(leaseId: string): Claim[] {
    return [...(this.#byLease.get(leaseId)?.values() ?? [])];
  }

  /** Whether `add` would leave the claim waiting. */
  wouldWait({ kind, names, limit }: NewClaim): boolean {
    const isBusy = (lock: Lock | null): boolean => lock !== null && (lock.waiters.size > 0 || !lock.hasRoomFor(limit));
    return this.#pausedUntilMs !== null || names.some((name) => isBusy(this.lock(kind, name)));
  }

  /** Adds a claim to the end of its queues, and grants it with `token` if it need not wait. */
  add(request: NewClaim, token: number): Claim {
    const claim = this.#create(request, token, 0);
    for (const lock of claim.locks) lock.enqueue(claim);
    this.#waiterCount += claim.locks.length;
    // Only this claim can become grantable. It is the last in each of its queues, so no other waiter is affected.
    if (this.#mayGrant(claim)) this.#grant(claim, token);
    else for (const lock of claim.locks) this.#contended.add(lock);
    return claim;
  }

  /**
   * Restores a claim from a snapshot to the end of one queue, without granting anything. It is called once for each
   * name of a claim.
   */
  load(place: NewClaim, token: number): void {
    const lock = this.#lockFor(place.kind, place.names[0]);
    const known = this.claim(place.lease.id, place.id);
    known?.locks.push(lock);
    const claim = known ?? this.#create(place, token, token);
    lock.enqueue(claim);
    if (token === 0) {
      this.#waiterCount += 1;
      this.#contended.add(lock);
    } else {
      this.#holderCount += 1;
      lock.admit(claim);
    }
  }

  /**
   * Removes `claims`, and then grants the waiters with `token`. All are removed first, so that none of them is granted
   * just before its removal.
   */
  *remove(claims: readonly Claim[], token: number): Steps {
    const freed: Lock[] = [];
    for (const claim of claims) {
      const ofLease = this.#byLease.get(claim.lease.id);
      ofLease?.delete(claim.id);
      if (ofLease?.size === 0) this.#byLease.delete(claim.lease.id);
      if (claim.token === 0) this.#waiterCount -= claim.locks.length;
      else this.#holderCount -= claim.locks.length;
      for (const lock of claim.locks) lock.remove(claim);
      this.#onChange(claim);
      freed.push(...claim.locks);
      yield;
    }
    yield* this.#grantWaiters(freed, token);
  }

  #create(request: NewClaim, revision: number, token: number): Claim {
    const { lease, id, kind, names, limit, isStrict, value } = request;
    const [first, ...others] = names;
    const locks: Claim["locks"] = [this.#lockFor(kind, first), ...others.map((name) => this.#lockFor(kind, name))];
    const claim: Claim = {
      lease,
      id,
      locks,
      limit,
      isStrict,
      value: value.length === 0 ? NO_VALUE : new Uint8Array(value),
      revision,
      token,
    };
    this.#byLease.set(lease.id, (this.#byLease.get(lease.id) ?? new Map()).set(id, claim));
    return claim;
  }

  #lockFor(kind: LockKind, name: ByteString): Lock {
    const known = this.lock(kind, name);
    if (known !== null) return known;
    const lock = new Lock(kind, name);
    this.#locks.set(keyOf(kind, name), lock);
    return lock;
  }

  /**
   * Grants every waiter that a change of `locks` has unblocked. The order of `locks` does not affect the result,
   * because no grant prevents another.
   */
  *#grantWaiters(locks: Iterable<Lock>, token: number): Steps {
    // The loop also visits the locks that are added while it runs.
    const changed = new Set(locks);
    for (const lock of changed) {
      changed.delete(lock);
      const claim = lock.waiters.first;
      if (claim !== undefined && this.#mayGrant(claim)) {
        this.#grant(claim, token);
        for (const each of claim.locks) changed.add(each);
      }
      if (lock.waiters.size > 0) this.#contended.add(lock);
      else this.#contended.delete(lock);
      if (lock.claimCount === 0) this.#locks.delete(keyOf(lock.kind, lock.name));
      yield;
    }
  }

  #mayGrant(claim: Claim): boolean {
    if (this.#pausedUntilMs !== null) return false;
    return claim.locks.every((lock) => lock.waiters.first === claim && lock.hasRoomFor(claim.limit));
  }

  #grant(claim: Claim, token: number): void {
    for (const lock of claim.locks) lock.admit(claim);
    claim.token = token;
    this.#waiterCount -= claim.locks.length;
    this.#holderCount += claim.locks.length;
    this.#onChange(claim);
  }
}
