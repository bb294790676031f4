/** Executes the commands and queries about claims on locks, elections and `once`. `lock-queues.ts` keeps the queues. */

import {
  type Acquire,
  ClaimState,
  type ClaimStatus,
  type Decoded,
  type ListLocks,
  type LockInfo,
  LockKind,
  type Release,
  type StoreResult,
} from "../wire/store-codec.ts";
import { textOf } from "./keys/bytes.ts";
import { storedBytes } from "./keys/state-machine.ts";
import { CLAIM_VALUE_BYTES_MAX, KEY_TTL_MS_MAX, SEMAPHORE_LIMIT_MAX } from "./limits.ts";
import type { Claim, Lock, NewClaim } from "./lock-queues.ts";
import { checkedName, checkLimit, checkRange, checkSize, invalid, lockLostRefusal } from "./refusal.ts";
import type { StoreState } from "./state.ts";

const LISTED_CLAIMS_MAX = 100;
/** A page ends with the first lock that brings it to this size. */
const PAGE_BYTES = 128 * 1024;
const LISTED_OVERHEAD_BYTES = 32;

export function statusOf(claim: Claim | null): ClaimStatus {
  if (claim === null) return { state: ClaimState.GONE };
  return claim.token === 0 ? { state: ClaimState.WAITING } : { state: ClaimState.HELD, token: claim.token };
}

export function acquire(state: StoreState, command: Decoded<Acquire>, revision: number): StoreResult {
  const { queues, limits } = state;
  const request = checkedRequest(state, command);
  const { lease, id, kind, name, limit } = request;
  const existing = queues.claim(lease.id, id);
  if (existing !== null) return { claim: statusOf(existing), leaseVersion: lease.version };
  if (kind === LockKind.ONCE && state.completions.has(name)) return { claim: { state: ClaimState.COMPLETE } };
  const lock = queues.lock(kind, name);
  if (lock !== null && lock.limit !== limit)
    throw invalid("limit", limit, `${lock.limit}, as long as the lock is in use`);
  const mustWait = queues.pausedUntilMs !== null || (lock !== null && lock.holders.size >= limit);
  if (mustWait && command.ifAvailable) return { claim: { state: ClaimState.BUSY } };
  if (mustWait) checkLimit(limits, "waiters", queues.waiterCount + 1);
  else checkLimit(limits, "holders", queues.holderCount + 1);
  // The record of a completion is checked now, because it cannot be refused once the work has run.
  const growth = kind === LockKind.ONCE ? storedBytes(name, new Uint8Array()) : 0;
  state.checkGrowth(growth);
  lease.version += 1;
  return { claim: statusOf(queues.add(request, revision)), leaseVersion: lease.version };
}

function checkedRequest(state: StoreState, { lease, claim, kind, name, limit, value }: Decoded<Acquire>): NewClaim {
  checkRange("claim", claim, 1, Number.MAX_SAFE_INTEGER);
  checkRange("kind", kind, LockKind.LOCK, LockKind.ONCE);
  checkRange("limit", limit, 0, kind === LockKind.LOCK ? SEMAPHORE_LIMIT_MAX : 1);
  checkSize("value", value.length, CLAIM_VALUE_BYTES_MAX);
  return {
    name: checkedName("name", name),
    lease: state.leases.require(lease),
    id: claim,
    kind,
    limit: limit || 1,
    value,
  };
}

export function release(
  state: StoreState,
  { lease: ref, claim: id, keepMs }: Decoded<Release>,
  revision: number,
): StoreResult {
  checkRange("keepMs", keepMs, 0, KEY_TTL_MS_MAX);
  const lease = state.leases.require(ref);
  const claim = state.queues.claim(lease.id, id);
  const completes = keepMs > 0;
  if (completes && (claim === null || claim.token === 0 || claim.lock.kind !== LockKind.ONCE)) throw lockLostRefusal();
  if (claim === null) return { leaseVersion: lease.version };
  if (completes) state.complete(claim.lock.name, { ttlMs: keepMs, expiresAtMs: 0 });
  // Those who wait for a `once` that completes are sent away, and learn of the completion when they ask again.
  const removed = completes ? [claim, ...claim.lock.waiters] : [claim];
  state.queues.remove(removed, revision);
  // A client forgets a removed claim, so it must notice if a rollback brings the claim back.
  for (const each of removed) each.lease.version += 1;
  return { leaseVersion: lease.version };
}

export function leadingClaim({ queues }: StoreState, name: string): Claim | null {
  const [holder] = queues.lock(LockKind.ELECTION, checkedName("name", name))?.holders ?? [];
  return holder ?? null;
}

export function listLocks({ queues, pausedMs }: StoreState, query: Decoded<ListLocks>): StoreResult {
  const prefix = checkedName("prefix", query.prefix, 0);
  const after = checkedName("after", query.after, 0);
  const locks: LockInfo[] = [];
  let bytes = 0;
  for (const lock of queues.from(query.kind, after > prefix ? after : prefix)) {
    if (lock.kind !== query.kind || !lock.name.startsWith(prefix)) break;
    if (lock.name === after) continue;
    if (bytes >= PAGE_BYTES) return { locks: { locks, more: true, pausedMs } };
    const info = infoOf(lock);
    locks.push(info);
    bytes += lock.name.length + LISTED_OVERHEAD_BYTES;
    for (const { client } of [...info.holders, ...info.waiters])
      bytes += Buffer.byteLength(client) + LISTED_OVERHEAD_BYTES;
  }
  return { locks: { locks, pausedMs } };
}

const infoOf = ({ name, limit, holders, waiters }: Lock) => ({
  name: textOf(name),
  limit,
  holders: firstClaims(holders),
  waiters: firstClaims(waiters),
  holderCount: holders.size,
  waiterCount: waiters.size,
});

function firstClaims(claims: Iterable<Claim>): { client: string; token: number }[] {
  const listed = [];
  for (const { lease, token } of claims) if (listed.push({ client: lease.client, token }) === LISTED_CLAIMS_MAX) break;
  return listed;
}
