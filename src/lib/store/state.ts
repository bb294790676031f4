/**
 * The replicated state of one namespace of the built-in store, and the changes that involve several of its parts. It
 * reads no clock: time passes and leases run out only through the leader's commands.
 */

import type { NodeId } from "../raft/core/types.ts";
import { keepsLease, keepsTtl, type LifetimeRule } from "../service/ports/lifetime-rule.ts";
import { ChangeKind, type Decoded, type LeaderStoreCommand } from "../wire/store-codec.ts";
import { Backlog, type Steps } from "./backlog.ts";
import { Expiries, type Expiry } from "./expiries.ts";
import { History, type StoredChange } from "./history.ts";
import type { ByteString } from "./keys/bytes.ts";
import { KvMachine, storedBytes } from "./keys/state-machine.ts";
import { Tree } from "./keys/tree.ts";
import { Leases, type StoredLease } from "./leases.ts";
import {
  DEFAULT_LIMITS,
  DEFAULT_OPERATOR_LIMITS,
  type NamespaceLimits,
  type OperatorLimits,
  type StoreLimits,
} from "./limits.ts";
import type { Claim } from "./lock.ts";
import { LockQueues } from "./lock-queues.ts";
import { limitRefusal } from "./refusal.ts";
import { ShardCounts } from "./shard-counts.ts";

/**
 * Lets the leader react to changes. The methods are called in the middle of a command, so they must not read the state.
 */
export interface StoreObserver {
  leaseGranted(lease: StoredLease): void;
  leaseEnded(lease: StoredLease): void;
  /** Is called when the claim was granted or removed. */
  claimChanged(claim: Claim): void;
}

/** The memory alarm, which all namespaces share. */
export interface SharedAlarm {
  /** The node that is short of memory, while the alarm is raised. */
  node: NodeId | null;
}

export interface KeyWrite {
  readonly key: ByteString;
  /** The new value, or null to delete the key. */
  readonly value: Uint8Array | null;
  /** The TTL, or 0 if the key does not expire. */
  readonly ttlMs: number;
  readonly lease: StoredLease | null;
}

/**
 * The most keys that one command expires, so that it does not delay heartbeats. The leader repeats
 * the command for the rest.
 */
export const EXPIRED_KEYS_MAX = 1000;

const NOTHING = new Uint8Array();

export class StoreState {
  observer: StoreObserver | null = null;
  /**
   * The limits that are stored for this namespace. This is null until the operator sets limits, or a client's first
   * command of feature level 2 or higher fixes the defaults. The getter `limits` has a value in either case.
   */
  chosenLimits: StoreLimits | null = null;
  operatorLimits: OperatorLimits = DEFAULT_OPERATOR_LIMITS;
  /** The store's clock: the sum of the elapsed times that leaders have logged. */
  clockMs = 0;
  /** The recent changes. It is null until the first watch, so that a cluster without watches keeps no history. */
  history: History | null = null;
  readonly #alarm: SharedAlarm;
  readonly #backlog: Backlog;
  readonly leases = new Leases();
  readonly queues = new LockQueues((claim) => this.observer?.claimChanged(claim));
  readonly shardCounts = new ShardCounts();
  readonly keyExpiries = new Expiries();
  /** The names for which a `once` has completed. */
  readonly completions = new Expiries();
  #completionBytes = 0;
  readonly keys = new KvMachine({
    refuseGrowth: (growth) => {
      const excess = this.#excessOf(growth);
      return excess && { type: "full", bytes: excess.bytes, allowed: excess.allowed };
    },
    changed: (key, value, revision) => this.#written([{ key, value, ttlMs: 0, lease: null }], revision),
  });

  constructor(alarm: SharedAlarm = { node: null }, backlog = new Backlog()) {
    this.#alarm = alarm;
    this.#backlog = backlog;
  }

  /**
   * Whether the backlog holds work for this namespace. Until that is done, only the ids and versions of leases may be
   * read.
   */
  get isBusy(): boolean {
    return this.#backlog.has(this);
  }

  /**
   * Runs work that may be long, and may leave part of it to the backlog. Whatever the entry does afterwards must either
   * be independent of that work, or go through this method too.
   */
  run(steps: Steps): void {
    this.#backlog.add(this, steps);
  }

  get limits(): StoreLimits {
    return this.chosenLimits ?? (this.keys.size === 0 ? DEFAULT_LIMITS : { ...DEFAULT_LIMITS, storeBytes: 0 });
  }

  /** The size that the quota applies to. */
  get bytes(): number {
    return this.keys.bytes + this.#completionBytes;
  }

  /** An estimate of the memory that the data within the quota takes. */
  get memoryBytes(): number {
    return this.keys.allocatedBytes + this.#completionBytes;
  }

  /** The time until claims are granted again, on the store's clock. It is 0 except after a restore or a rescue. */
  get pausedMs(): number {
    return (this.queues.pausedUntilMs ?? this.clockMs) - this.clockMs;
  }

  setLimits({ sessions, resultBytes, historyBytes, ...limits }: NamespaceLimits): void {
    this.chosenLimits = limits;
    this.operatorLimits = { sessions, resultBytes, historyBytes };
    if (this.history !== null) this.history.bytesMax = historyBytes;
  }

  /** @throws Refused if the store may not grow by `growth` bytes */
  checkGrowth(growth: number): void {
    const excess = this.#excessOf(growth);
    if (excess !== null) throw limitRefusal(excess.limit, excess.bytes, excess.allowed);
  }

  /**
   * Returns the limit that growing by `growth` bytes would exceed, or null. A change that does not make the store
   * larger is always allowed.
   */
  #excessOf(growth: number): { limit: "storeBytes" | "memory"; bytes: number; allowed: number } | null {
    if (growth <= 0) return null;
    const quota = this.chosenLimits?.storeBytes ?? 0;
    const bytes = this.bytes + growth;
    if (quota > 0 && bytes > quota) return { limit: "storeBytes", bytes, allowed: quota };
    return this.#alarm.node === null ? null : { limit: "memory", bytes: growth, allowed: 0 };
  }

  /**
   * Returns a key's remaining TTL and whether it is ephemeral. A permanent key has neither field. `unloggedMs` is the
   * time since the leader last advanced the store's clock.
   */
  lifetimeOf(key: ByteString, unloggedMs: number): { ttlMs?: number; ephemeral?: boolean } {
    const ttlMs = this.keyExpiries.remainingMs(key, this.clockMs + unloggedMs);
    return { ...(ttlMs !== null && { ttlMs }), ...(this.leases.hasKey(key) && { ephemeral: true }) };
  }

  /** Makes the writes of one transaction. */
  write(writes: readonly KeyWrite[], revision: number, rule?: LifetimeRule): void {
    const effective = writes.filter(({ key, value }) => value !== null || this.keys.get(key) !== null);
    for (const { key, value } of effective) this.keys.set(key, value, revision);
    this.#written(effective, revision, rule);
  }

  /** Gives a key that exists a new value. Unlike a write, this keeps its TTL and its lease. */
  replaceValue(key: ByteString, value: Uint8Array, revision: number): void {
    this.keys.set(key, value, revision);
    this.history?.add(revision, [{ kind: ChangeKind.PUT, key, value }]);
  }

  complete(name: ByteString, expiry: Expiry): void {
    this.completions.set(name, expiry);
    this.#completionBytes += storedBytes(name, NOTHING);
  }

  endLeases(ids: readonly string[], cause: ChangeKind, revision: number): void {
    const leases = ids.flatMap((id) => this.leases.get(id) ?? []);
    for (const lease of leases) this.leases.remove(lease);
    this.run(this.#removeClaimsAndKeys(leases, cause, revision));
  }

  *#removeClaimsAndKeys(leases: readonly StoredLease[], cause: ChangeKind, revision: number): Steps {
    yield* this.queues.remove(
      leases.flatMap(({ id }) => this.queues.claimsOf(id)),
      revision,
    );
    for (const lease of leases) {
      // Delete the keys in sorted order, because the order of the set differs between nodes, depending on how their
      // state was restored. A tree can sort them in small steps.
      const sorted = new Tree<true>();
      for (const key of lease.keys) {
        sorted.set(key, true);
        yield;
      }
      for (const [key] of sorted.from("")) yield* this.#remove(key, cause, revision);
      this.observer?.leaseEnded(lease);
    }
  }

  applyLeaderCommand({ elapsedMs, expiredLeases, history }: Decoded<LeaderStoreCommand>, revision: number): void {
    if (history !== 0)
      this.history ??= new History({ history, position: 0, digest: 0 }, this.operatorLimits.historyBytes);
    this.endLeases(expiredLeases, ChangeKind.EXPIRED, revision);
    this.run(this.#advanceClock(elapsedMs, revision));
  }

  *#advanceClock(elapsedMs: number, revision: number): Steps {
    this.clockMs += elapsedMs;
    yield* this.queues.resumeIfDue(this.clockMs, revision);
    for (const key of yield* this.keyExpiries.advance(this.clockMs, EXPIRED_KEYS_MAX))
      yield* this.#remove(key, ChangeKind.EXPIRED, revision);
    for (const name of yield* this.completions.advance(this.clockMs, EXPIRED_KEYS_MAX))
      this.#completionBytes -= storedBytes(name, NOTHING);
  }

  /**
   * Removes the first `count` keys of a namespace that is being deleted. The keys cannot be dropped all at once,
   * because an open snapshot must save each removed key that it has not read yet.
   */
  *removeFirstKeys(count: number, revision: number): Steps {
    const { items } = this.keys.list({ prefix: "", after: "", limit: count, withValues: false });
    for (const { key } of items) yield* this.#remove(key, ChangeKind.DELETED, revision);
  }

  /**
   * Updates the TTLs, the leases and the history after `writes`. Each write replaces its key's TTL and lease, so an old
   * TTL never deletes a new value, except for what `rule` keeps.
   */
  #written(writes: readonly KeyWrite[], revision: number, rule?: LifetimeRule): void {
    for (const { key, value, ttlMs, lease } of writes) {
      const ruleOfKey = value === null ? undefined : rule;
      if (lease !== null || !keepsLease(ruleOfKey)) this.leases.attach(key, lease);
      if (lease !== null) this.shardCounts.keyWritten(key);
      if (ttlMs > 0) this.keyExpiries.set(key, { ttlMs, expiresAtMs: 0 });
      else if (!keepsTtl(ruleOfKey)) this.keyExpiries.delete(key);
    }
    if (writes.length > 0) this.history?.add(revision, writes.map(changeOf));
  }

  *#remove(key: ByteString, kind: ChangeKind, revision: number): Steps {
    this.keys.set(key, null, revision);
    this.leases.attach(key, null);
    if (kind === ChangeKind.EXPIRED) this.shardCounts.keyExpired(key);
    this.keyExpiries.delete(key);
    this.history?.add(revision, [{ kind, key, value: NOTHING }]);
    yield;
  }
}

const changeOf = ({ key, value }: KeyWrite): StoredChange =>
  value === null ? { kind: ChangeKind.DELETED, key, value: NOTHING } : { kind: ChangeKind.PUT, key, value };
