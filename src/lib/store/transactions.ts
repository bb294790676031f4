/**
 * Executes transactions: conditions and writes on several keys, in one step. Puts with a TTL, a lease or a
 * fence are transactions too.
 */

import type { LifetimeRule } from "../service/ports/lifetime-rule.ts";
import {
  type Condition,
  ConditionKind,
  type Decoded,
  type Fence,
  type StoreResult,
  type Transaction,
  type Write,
} from "../wire/store-codec.ts";
import type { ByteString } from "./keys/bytes.ts";
import { type Expectation, type KvItem, VALUE_BYTES_MAX } from "./keys/format.ts";
import { isMet, storedBytes } from "./keys/state-machine.ts";
import type { StoredLease } from "./leases.ts";
import { KEY_TTL_MS_MAX } from "./limits.ts";
import { checkedNameBytes, checkLimit, checkRange, checkSize, invalid, lockLostRefusal } from "./refusal.ts";
import type { KeyWrite, StoreState } from "./state.ts";

/** What the written keys hold before a transaction. The values are views, which its first write invalidates. */
type StoredItems = ReadonlyMap<ByteString, Omit<KvItem, "key"> | null>;

export function transact(
  state: StoreState,
  transaction: Decoded<Transaction>,
  revision: number,
  rule?: LifetimeRule,
): StoreResult {
  const { keys, limits } = state;
  checkLimit(limits, "transactionOperations", transaction.conditions.length + transaction.writes.length);
  if (transaction.fence !== null) checkFence(state, transaction.fence);
  const isEphemeral = transaction.writes.some(({ remove, ephemeral }) => ephemeral && !remove);
  const lease = isEphemeral ? state.leases.require(transaction.lease) : null;
  const writes = checkedWrites(transaction.writes, lease);
  const conditions = transaction.conditions.map(
    (each) => [checkedNameBytes("key", each.key), expectationOf(each)] as const,
  );
  // The result, the quota and often a condition all need the old value of a written key, so they share what is found.
  const stored: StoredItems = new Map(writes.map(({ key }) => [key, keys.get(key)]));
  const previous = writes.map(({ key }) => stored.get(key)?.revision ?? 0);
  if (!conditions.every(([key, expectation]) => isMet(expectation, stored.get(key) ?? keys.get(key))))
    return { transaction: { done: false, revision, previous } };
  checkGrowth(state, writes, stored, lease);
  state.write(writes, revision, rule);
  if (lease !== null) lease.version += 1;
  const keptLease =
    rule !== undefined && writes.some((write) => write.lease === null && state.leases.hasKey(write.key));
  return {
    transaction: { done: true, revision, previous, ...(keptLease && { keptLease }) },
    leaseVersion: lease?.version ?? 0,
  };
}

/**
 * Refuses the command unless the fence's claim is still held. The token is compared too, because after a rollback the
 * same claim can be granted again at another revision.
 */
export function checkFence({ queues }: StoreState, { leaseId, claim, token }: Decoded<Fence>): void {
  if (token === 0 || queues.claim(leaseId, claim)?.token !== token) throw lockLostRefusal();
}

function checkedWrites(writes: readonly Decoded<Write>[], lease: StoredLease | null): KeyWrite[] {
  const seen = new Set<ByteString>();
  return writes.map(({ key: text, remove, value, ttlMs, ephemeral }) => {
    const key = checkedNameBytes("key", text);
    if (seen.has(key)) throw invalid("key", text, "each key at most once in a transaction's writes");
    seen.add(key);
    if (remove) return { key, value: null, ttlMs: 0, lease: null };
    checkSize("value", value.length, VALUE_BYTES_MAX);
    checkRange("ttlMs", ttlMs, 0, KEY_TTL_MS_MAX);
    return { key, value, ttlMs, lease: ephemeral ? lease : null };
  });
}

function expectationOf({ kind, revision, value }: Decoded<Condition>): Expectation {
  if (kind === ConditionKind.ABSENT) return { type: "absent" };
  if (kind === ConditionKind.REVISION) return { type: "revision", revision };
  if (kind === ConditionKind.VALUE) return { type: "value", value };
  throw invalid("condition kind", kind, "ABSENT, REVISION, VALUE");
}

function checkGrowth(
  state: StoreState,
  writes: readonly KeyWrite[],
  stored: StoredItems,
  lease: StoredLease | null,
): void {
  const growth = writes.reduce(
    (sum, { key, value }) => sum + storedBytes(key, value) - storedBytes(key, stored.get(key)?.value),
    0,
  );
  state.checkGrowth(growth);
  const added = writes.filter((write) => write.lease !== null && !write.lease.keys.has(write.key)).length;
  if (lease !== null && added > 0) checkLimit(state.limits, "ephemeralKeys", lease.keys.size + added);
}
