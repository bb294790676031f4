/**
 * The leader's deadlines of the clients' leases, for one term. A renewal needs no log entry; only
 * the end of a lease does.
 *
 * Invariants:
 * - A lease gets a full TTL when the term's work begins, when it is granted, and at each renewal.
 * - Once the leader has decided to end a lease, it renews that lease no more. An acknowledged renewal is therefore
 *   never overruled by this leader. A later leader was elected after the renewal arrived, because a quorum
 *   confirmed this leader after that.
 */
import type { StoredLease } from "../../../store/leases.ts";

/** Overdue leases are found by a scan, at most this often. */
const SCAN_GAP_MS = 10;
/** One command ends leases with at most about this many keys, so that applying it does not delay heartbeats. */
const COMMAND_KEYS_MAX = 5000;
/** How many keys a lease itself counts as. */
const LEASE_COST = 10;

export class LeaseDeadlines {
  readonly #deadlines = new Map<StoredLease, number>();
  /** The leases whose end is decided, and has not been applied yet. */
  readonly #ending = new Set<StoredLease>();
  #scanAtMs = Number.POSITIVE_INFINITY;

  /** The time at which `findOverdue` next has work to do, or Infinity. */
  get wakeAtMs(): number {
    return this.#scanAtMs;
  }

  get hasEnding(): boolean {
    return this.#ending.size > 0;
  }

  /** Gives the lease a full TTL from now. Returns false if it is too late for that. */
  renew(lease: StoredLease, nowMs: number): boolean {
    if (this.#ending.has(lease)) return false;
    this.#deadlines.set(lease, nowMs + lease.ttlMs);
    this.#scanAtMs = Math.min(this.#scanAtMs, nowMs + lease.ttlMs);
    return true;
  }

  /** Returns null if the end of the lease is decided. */
  deadlineMs(lease: StoredLease): number | null {
    return this.#deadlines.get(lease) ?? null;
  }

  end(lease: StoredLease): void {
    if (this.#deadlines.delete(lease)) this.#ending.add(lease);
  }

  /** Forgets a lease whose end has been applied. */
  ended(lease: StoredLease): void {
    this.#deadlines.delete(lease);
    this.#ending.delete(lease);
  }

  findOverdue(nowMs: number): void {
    if (nowMs < this.#scanAtMs) return;
    let nextMs = Number.POSITIVE_INFINITY;
    for (const [lease, deadlineMs] of this.#deadlines)
      if (deadlineMs <= nowMs) this.end(lease);
      else nextMs = Math.min(nextMs, deadlineMs);
    this.#scanAtMs = Math.max(nextMs, nowMs + SCAN_GAP_MS);
  }

  /** Returns the ids of the leases that the next command ends. */
  nextToEnd(): string[] {
    const ids: string[] = [];
    let cost = 0;
    for (const { id, keys } of this.#ending) {
      if (cost >= COMMAND_KEYS_MAX) break;
      ids.push(id);
      cost += LEASE_COST + keys.size;
    }
    return ids;
  }
}
