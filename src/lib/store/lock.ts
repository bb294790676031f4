/**
 * One lock: its holders, its queue of waiters, and the rule that says whether there is room for a claim.
 *
 * Each claim has a limit, which is the most holders that it tolerates, itself included. An exclusive claim has the
 * limit 1, and a shared claim has the highest limit. So one rule serves exclusive locks, shared locks and semaphores.
 */

import { LinkedSet } from "../platform/linked-set.ts";
import type { LockKind } from "../wire/store-codec.ts";
import type { ByteString } from "./keys/bytes.ts";
import type { StoredLease } from "./leases.ts";

export interface Claim {
  readonly lease: StoredLease;
  /** The client's number for the claim, unique within the lease. */
  readonly id: number;
  /**
   * The claim holds all of these locks, or waits in all their queues. Only a claim of kind LOCK can have more than one.
   */
  readonly locks: [Lock, ...Lock[]];
  readonly limit: number;
  /**
   * True for a *strict* claim: one made by `Acquire`, the command of feature level 2. All strict claims on one lock
   * must have the same limit.
   */
  readonly isStrict: boolean;
  readonly value: Uint8Array;
  /**
   * The index of the entry that added the claim. It is not replicated: a claim from a snapshot has its `token` here
   * instead.
   */
  readonly revision: number;
  /** The fencing token, or 0 while the claim waits. */
  token: number;
}

export class Lock {
  readonly kind: LockKind;
  readonly name: ByteString;
  /** Only the methods of this class change the holders and the waiters. */
  readonly holders = new Set<Claim>();
  readonly waiters = new LinkedSet<Claim>();
  /** How many holders have each limit. */
  readonly #holdersByLimit = new Map<number, number>();
  /** The smallest limit among the holders, or null if it must be computed again. */
  #smallestLimit: number | null = null;
  #strictCount = 0;
  #strictLimit = 0;

  constructor(kind: LockKind, name: ByteString) {
    this.kind = kind;
    this.name = name;
  }

  get claimCount(): number {
    return this.holders.size + this.waiters.size;
  }

  /** The smallest limit among the holders. Without holders, it is the limit of the first waiter. */
  get limit(): number {
    if (this.holders.size === 0) return this.waiters.first?.limit ?? 1;
    this.#smallestLimit ??= Math.min(...this.#holdersByLimit.keys());
    return this.#smallestLimit;
  }

  /** The limit of the strict claims, or null if there are none. */
  get strictLimit(): number | null {
    return this.#strictCount === 0 ? null : this.#strictLimit;
  }

  get hasOnlyStrictClaims(): boolean {
    return this.#strictCount === this.claimCount;
  }

  /** Whether a claim with `limit` could join the holders without exceeding its own limit or any of theirs. */
  hasRoomFor(limit: number): boolean {
    return this.holders.size === 0 || this.holders.size < Math.min(limit, this.limit);
  }

  /**
   * Returns the claims that make others wait. These are the holders, plus the first waiter if the lock has room and
   * others wait behind that waiter, because they may not overtake it.
   */
  blockers(): Claim[] {
    const { first, size } = this.waiters;
    const blocksOthers = first !== undefined && size > 1 && this.hasRoomFor(Number.POSITIVE_INFINITY);
    return blocksOthers ? [...this.holders, first] : [...this.holders];
  }

  enqueue(claim: Claim): void {
    this.waiters.add(claim);
    if (!claim.isStrict) return;
    this.#strictCount += 1;
    this.#strictLimit = claim.limit;
  }

  /** Makes a waiter a holder. */
  admit(claim: Claim): void {
    this.#smallestLimit = this.holders.size === 0 ? claim.limit : Math.min(claim.limit, this.limit);
    this.#holdersByLimit.set(claim.limit, (this.#holdersByLimit.get(claim.limit) ?? 0) + 1);
    this.waiters.delete(claim);
    this.holders.add(claim);
  }

  remove(claim: Claim): void {
    if (claim.isStrict) this.#strictCount -= 1;
    this.waiters.delete(claim);
    if (!this.holders.delete(claim)) return;
    const others = (this.#holdersByLimit.get(claim.limit) ?? 0) - 1;
    if (others > 0) this.#holdersByLimit.set(claim.limit, others);
    else this.#holdersByLimit.delete(claim.limit);
    if (others === 0) this.#smallestLimit = null;
  }
}
