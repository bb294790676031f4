/** Executes the commands and queries about claims on locks, elections and `once`. `lock-queues.ts` keeps the queues. */

import {
  type Acquire,
  type AcquireLocks,
  ClaimState,
  type ClaimStatus,
  type Decoded,
  type ListLocks,
  type LockInfo,
  LockKind,
  type Release,
  type StoreResult,
} from "../wire/store-codec.ts";
import { type ByteString, byteStringOf, textOf } from "./keys/bytes.ts";
import { storedBytes } from "./keys/state-machine.ts";
import { CLAIM_NAMES_MAX, CLAIM_VALUE_BYTES_MAX, KEY_TTL_MS_MAX, SEMAPHORE_LIMIT_MAX } from "./limits.ts";
import type { Claim, Lock } from "./lock.ts";
import type { NewClaim } from "./lock-queues.ts";
import { checkedNameBytes, checkLimit, checkRange, checkSize, invalid, lockLostRefusal } from "./refusal.ts";
import type { StoreState } from "./state.ts";

const LISTED_CLAIMS_MAX = 100;
/** A page ends with the first lock that brings it to this size. */
const PAGE_BYTES = 128 * 1024;
const LISTED_OVERHEAD_BYTES = 32;

const NO_VALUE = new Uint8Array();

export function statusOf(claim: Claim | null): ClaimStatus {
  if (claim === null) return { state: ClaimState.GONE };
  return claim.token === 0 ? { state: ClaimState.WAITING } : { state: ClaimState.HELD, token: claim.token };
}

/**
 * Executes `Acquire`, the command of feature level 2 that requests a claim. Stored logs hold it, so its results must
 * not change, unless the store holds a claim made by `AcquireLocks` (level 3).
 */
export function applyAcquire(state: StoreState, command: Decoded<Acquire>, revision: number): StoreResult {
  const { claim: id, kind, limit, value } = command;
  checkRange("claim", id, 1, Number.MAX_SAFE_INTEGER);
  checkRange("kind", kind, LockKind.LOCK, LockKind.ONCE);
  checkRange("limit", limit, 0, kind === LockKind.LOCK ? SEMAPHORE_LIMIT_MAX : 1);
  checkSize("value", value.length, CLAIM_VALUE_BYTES_MAX);
  const names = [checkedNameBytes("name", command.name)] as const;
  const lease = state.leases.require(command.lease);
  const request = { lease, id, kind, names, limit: limit || 1, isStrict: true, value };
  return addClaim(state, request, command.ifAvailable, revision);
}

export function acquireLocks(state: StoreState, command: Decoded<AcquireLocks>, revision: number): StoreResult {
  const { claim: id, limit } = command;
  checkRange("claim", id, 1, Number.MAX_SAFE_INTEGER);
  checkRange("limit", limit, 0, SEMAPHORE_LIMIT_MAX);
  const names = checkedNames(command.names);
  const lease = state.leases.require(command.lease);
  const request = { lease, id, kind: LockKind.LOCK, names, limit: limit || 1, isStrict: false, value: NO_VALUE };
  return addClaim(state, request, command.ifAvailable, revision);
}

function checkedNames(texts: readonly string[]): NewClaim["names"] {
  const [first] = texts;
  if (first === undefined || texts.length > CLAIM_NAMES_MAX)
    throw invalid("names", `${texts.length} names`, `1 to ${CLAIM_NAMES_MAX} names`);
  const names = new Set<ByteString>();
  for (const text of texts) {
    const name = checkedNameBytes("name", text);
    if (names.has(name)) throw invalid("name", text, "each name at most once");
    names.add(name);
  }
  return [byteStringOf(first), ...[...names].slice(1)];
}

function addClaim(state: StoreState, request: NewClaim, ifAvailable: boolean, revision: number): StoreResult {
  const { queues } = state;
  const { lease, id, kind, names, limit, isStrict } = request;
  const [name] = names;
  const existing = queues.claim(lease.id, id);
  if (existing !== null) return { claim: statusOf(existing), leaseVersion: lease.version };
  if (kind === LockKind.ONCE && state.completions.has(name)) return { claim: { state: ClaimState.COMPLETE } };
  const agreed = isStrict ? (queues.lock(kind, name)?.strictLimit ?? limit) : limit;
  if (agreed !== limit) throw invalid("limit", limit, `${agreed}, as long as the lock is in use`);
  const mustWait = queues.wouldWait(request);
  if (mustWait && ifAvailable) return { claim: { state: ClaimState.BUSY } };
  if (mustWait) checkLimit(state.limits, "waiters", countedWaiters(state, request) + names.length);
  else checkLimit(state.limits, "holders", queues.holderCount + names.length);
  // A `once` stores its name when it completes. Check the quota for that now, because the completion cannot be refused
  // after the work has run.
  state.checkGrowth(kind === LockKind.ONCE ? storedBytes(name, NO_VALUE) : 0);
  lease.version += 1;
  return { claim: statusOf(queues.add(request, revision)), leaseVersion: lease.version };
}

/**
 * Returns the number of claims that count against the limit `waiters`: the waiters, plus any holders beyond the limit
 * `holders`.
 *
 * Such holders exist because `holders` is not checked when a waiter is granted, and one release can grant thousands of
 * shared claims. Counting them keeps all claims within the sum of both limits. They are left out for a strict claim
 * (`lock.ts`) on a lock with only strict claims, where a granted waiter merely replaces a holder.
 */
function countedWaiters({ queues, limits }: StoreState, { kind, names, isStrict }: NewClaim): number {
  if (isStrict && queues.lock(kind, names[0])?.hasOnlyStrictClaims !== false) return queues.waiterCount;
  return queues.waiterCount + Math.max(0, queues.holderCount - limits.holders);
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
  if (completes && (claim === null || claim.token === 0 || claim.locks[0].kind !== LockKind.ONCE))
    throw lockLostRefusal();
  if (claim === null) return { leaseVersion: lease.version };
  const [lock] = claim.locks;
  if (completes) state.complete(lock.name, { ttlMs: keepMs, expiresAtMs: 0 });
  // When a `once` completes, its waiters are removed too. Their clients learn of the completion when they ask again.
  const removed = completes ? [claim, ...lock.waiters] : [claim];
  state.run(state.queues.remove(removed, revision));
  // Raise the version of each affected lease. A client forgets a removed claim, so it must notice if a rollback brings
  // the claim back.
  for (const each of removed) each.lease.version += 1;
  return { leaseVersion: lease.version };
}

export function leadingClaim({ queues }: StoreState, name: string): Claim | null {
  const [holder] = queues.lock(LockKind.ELECTION, checkedNameBytes("name", name))?.holders ?? [];
  return holder ?? null;
}

export function listLocks({ queues, pausedMs }: StoreState, query: Decoded<ListLocks>): StoreResult {
  const prefix = checkedNameBytes("prefix", query.prefix, 0);
  const after = checkedNameBytes("after", query.after, 0);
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
  holders: firstClaims(holders, limit),
  waiters: firstClaims(waiters, limit),
  holderCount: holders.size,
  waiterCount: waiters.size,
});

function firstClaims(claims: Iterable<Claim>, lockLimit: number): { client: string; token: number; limit: number }[] {
  const listed = [];
  for (const { lease, token, limit } of claims)
    if (listed.push({ client: lease.client, token, limit: limit === lockLimit ? 0 : limit }) === LISTED_CLAIMS_MAX)
      break;
  return listed;
}
