/**
 * The built-in store as a replicated state machine: keys, leases, locks and the history of changes, in namespaces.
 * Every node has one, beside the application's state machine if there is one.
 *
 * A command that is malformed or refused changes nothing and gets a result that says so. It is already in the log, so
 * it must never stop a node.
 */

import type { NodeId } from "../raft/core/types.ts";
import { LifetimeRule } from "../service/ports/lifetime-rule.ts";
import type { Footprint, GuardedStore } from "../service/ports/memory.ts";
import type { StateMachine } from "../service/ports/state-machine.ts";
import {
  DEFAULT_NAMESPACE,
  isKvFormat,
  type ReplicatedStore,
  type SessionLimits,
  type StoreBacklog,
} from "../service/ports/store.ts";
import {
  ChangeKind,
  type CountKeys,
  type Decoded,
  type DeletePrefix,
  type ExtendedCommand,
  extendedCommands,
  type Increment,
  type ListKeys,
  leaderCommands,
  loggedCommands,
  type StoreCommand,
  type StoreQuery,
  type StoreResult,
  storeCommands,
  storeQueries,
  storeResults,
} from "../wire/store-codec.ts";
import { Backlog } from "./backlog.ts";
import { acquireLocks, applyAcquire, listLocks, release } from "./claims.ts";
import type { EmitStoreEvent, StoreEvent } from "./events.ts";
import { type ByteString, textOf } from "./keys/bytes.ts";
import { encodeResult, isFullResult, PAGE_KEYS_MAX } from "./keys/format.ts";
import { storedBytes } from "./keys/state-machine.ts";
import { KEY_TTL_MS_MAX, LIMIT_RANGES, limitList, type NamedLimit } from "./limits.ts";
import { type Namespace, Namespaces } from "./namespaces.ts";
import { changeLimits, checkLimitChanges, executeOperatorCommand } from "./operator-commands.ts";
import { checkedNameBytes, checkRange, invalid, notACounter, resultOrRefusal } from "./refusal.ts";
import { decodeStoreSnapshot, encodeStoreSnapshot } from "./snapshot.ts";
import type { KeyWrite, StoreState } from "./state.ts";
import { checkFence, transact } from "./transactions.ts";

const NOTHING = new Uint8Array();

/** Executes a client's SetLimits. */
type SetLimits = (changes: readonly NamedLimit[]) => StoreResult;

export class Store implements ReplicatedStore, GuardedStore {
  readonly backlog = new Backlog();
  /** All namespaces. Restoring a snapshot replaces this object, but that never happens on a leader. */
  namespaces = new Namespaces(this.backlog);
  /** Receives the events of the store. It is called while the entry at `index` is being applied. */
  onEvent: ((event: StoreEvent, index: number) => void) | null = null;
  /** Is called before the entry at `index` ends leases that the leader has found expired. It must change nothing. */
  onLeasesExpiring: ((namespace: Namespace, leaseIds: readonly string[], index: number) => void) | null = null;

  readonly kv: StateMachine = {
    apply: (command, index) => {
      const result = this.#settled().keys.apply(command, index);
      return isFullResult(result) ? encodeResult({ type: "invalid" }) : result;
    },
    // Only a query in the compact format reads the keys. Any other is refused, so it need not wait for the backlog.
    query: (query) => (isKvFormat(query) ? this.#settled() : this.state).keys.query(query),
    snapshot: () => this.#settled().keys.snapshot(),
    restore: async (chunks) => {
      const namespaces = new Namespaces(this.backlog);
      await namespaces.default.state.keys.restore(chunks);
      this.namespaces = namespaces;
    },
  };

  /** The state of the namespace `default`. */
  get state(): StoreState {
    return this.namespaces.default.state;
  }

  deferLongWork(): StoreBacklog {
    this.backlog.mayDefer = true;
    return {
      isEmpty: () => this.backlog.isEmpty,
      has: (name) => this.namespaces.get(name)?.state.isBusy === true,
      runSlice: () => this.backlog.runSlice(),
    };
  }

  apply(command: Uint8Array, index: number): Uint8Array {
    const state = this.#settled();
    state.chosenLimits = state.limits;
    if (isKvFormat(command)) return state.keys.apply(command, index);
    const setLimits: SetLimits = (changes) => this.#setLimits(this.namespaces.default, changes, index);
    return storeResults.encode(resultOrRefusal(() => execute(state, storeCommands.decode(command), index, setLimits)));
  }

  applyExtendedCommand(
    command: Uint8Array,
    index: number,
    name: string = DEFAULT_NAMESPACE,
    rule?: LifetimeRule,
  ): Uint8Array {
    const namespace = this.#reachable(name);
    const state = this.#settled(namespace);
    state.chosenLimits ??= state.limits;
    this.namespaces.changed(namespace);
    if (rule !== undefined)
      return storeResults.encode(resultOrRefusal(() => executeWithRule(state, command, index, rule)));
    if (isKvFormat(command)) return state.keys.apply(command, index);
    const setLimits: SetLimits = (changes) => this.#setLimits(namespace, changes, index);
    const decoded = extendedCommands.decode(command);
    return storeResults.encode(resultOrRefusal(() => executeExtended(state, decoded, index, setLimits)));
  }

  sessionLimits(name: string): SessionLimits | null {
    return this.namespaces.reachable(name)?.state.operatorLimits ?? null;
  }

  applyLeaderCommand(command: Uint8Array, index: number): void {
    const decoded = leaderCommands.decode(command);
    if (decoded === null) return;
    const state = this.#settled();
    this.#reportExpiries(this.namespaces.default, decoded.expiredLeases, index);
    state.applyLeaderCommand(decoded, index);
  }

  applyLoggedCommand(command: Uint8Array, revision: number): Uint8Array {
    const { namespaces } = this;
    this.backlog.finish();
    const decoded = loggedCommands.decode(command);
    const emit: EmitStoreEvent = (event) => this.onEvent?.(event, revision);
    if (decoded?.raiseMemoryAlarm) namespaces.alarm.node = decoded.raiseMemoryAlarm.node;
    else if (decoded?.endMemoryAlarm) namespaces.alarm.node = null;
    else if (decoded?.namespaceCommand) {
      const { namespace, command: ofLeader } = decoded.namespaceCommand;
      this.#reportExpiries(namespaces.get(namespace), ofLeader?.expiredLeases ?? [], revision);
      namespaces.applyLeaderCommand(decoded.namespaceCommand, revision, emit);
    } else
      return storeResults.encode(
        resultOrRefusal(() => executeOperatorCommand({ namespaces, revision, emit }, decoded)),
      );
    return NOTHING;
  }

  get memoryAlarm(): NodeId | null {
    return this.namespaces.alarm.node;
  }

  memoryAlarmCommand(node: NodeId | null): Uint8Array {
    return loggedCommands.encode(node === null ? { endMemoryAlarm: {} } : { raiseMemoryAlarm: { node } });
  }

  /** Returns the memory that all namespaces take together. */
  footprint(): Footprint {
    return { bytes: this.namespaces.sum(({ memoryBytes }) => memoryBytes), heapBytes: 0 };
  }

  /**
   * Answers the queries that need nothing but the state. The coordinator answers the others.
   * @param unloggedMs The time that has passed since the leader last advanced the store's clock.
   */
  query(query: Uint8Array, name: string = DEFAULT_NAMESPACE, unloggedMs = 0): Uint8Array {
    const state = this.#settled(this.#reachable(name));
    if (isKvFormat(query)) return state.keys.query(query);
    return storeResults.encode(resultOrRefusal(() => answer(state, storeQueries.decode(query), unloggedMs)));
  }

  snapshot(): Iterable<Uint8Array> {
    this.backlog.finish();
    return encodeStoreSnapshot(this.namespaces);
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.namespaces = await decodeStoreSnapshot(chunks, this.backlog);
  }

  clear(): void {
    this.backlog.clear();
    this.namespaces = new Namespaces(this.backlog);
  }

  /**
   * Returns the state of a namespace, after finishing the backlog if that holds work for it. Finishing it blocks the
   * event loop, so the driver and the coordinator avoid such calls.
   */
  #settled({ state }: Namespace = this.namespaces.default): StoreState {
    if (state.isBusy) this.backlog.finish();
    return state;
  }

  /**
   * Returns the namespace `name`. The caller must already have refused requests for a namespace that is missing or
   * being deleted.
   */
  #reachable(name: string): Namespace {
    const namespace = this.namespaces.reachable(name);
    if (namespace === null) throw new RangeError(`the store has no namespace ${name}`);
    return namespace;
  }

  #reportExpiries(namespace: Namespace | null, leaseIds: readonly string[], index: number): void {
    if (namespace !== null && leaseIds.length > 0) this.onLeasesExpiring?.(namespace, leaseIds, index);
  }

  #setLimits(namespace: Namespace, changes: readonly NamedLimit[], index: number): StoreResult {
    if (namespace !== this.namespaces.default)
      throw invalid("namespace", namespace.name, "default, because only the operator sets the limits of the others");
    checkLimitChanges(changes, LIMIT_RANGES);
    changeLimits(namespace, changes, "client", (event) => this.onEvent?.(event, index));
    return limitsOf(namespace.state);
  }
}

function executeWithRule(state: StoreState, bytes: Uint8Array, revision: number, rule: LifetimeRule): StoreResult {
  const command = isKvFormat(bytes) ? null : extendedCommands.decode(bytes);
  const isForIncrement = rule === LifetimeRule.SET_MISSING_TTL;
  if (command?.increment && isForIncrement) return increment(state, command.increment, revision, rule);
  if (command?.transaction && !isForIncrement) return transact(state, command.transaction, revision, rule);
  throw invalid("lifetimeRule", rule, "1 to 3 for a Transaction, 4 for an Increment, and 0 for any other command");
}

function executeExtended(
  state: StoreState,
  command: Decoded<ExtendedCommand> | null,
  revision: number,
  setLimits: SetLimits,
): StoreResult {
  if (command?.increment) return increment(state, command.increment, revision);
  if (command?.deletePrefix) return deletePrefix(state, command.deletePrefix, revision);
  if (command?.acquireLocks) return acquireLocks(state, command.acquireLocks, revision);
  return execute(state, command, revision, setLimits);
}

/** Executes the commands of feature level 2. Stored logs hold them, so their results must not change. */
function execute(
  state: StoreState,
  command: Decoded<StoreCommand> | null,
  revision: number,
  setLimits: SetLimits,
): StoreResult {
  if (command?.transaction) return transact(state, command.transaction, revision);
  if (command?.acquire) return applyAcquire(state, command.acquire, revision);
  if (command?.release) return release(state, command.release, revision);
  if (command?.setLimits) return setLimits(command.setLimits.limits);
  if (command?.grantLease) {
    const lease = state.leases.grant(command.grantLease, state.limits, revision);
    state.observer?.leaseGranted(lease);
  } else if (command?.revokeLease) state.endLeases([command.revokeLease.id], ChangeKind.REVOKED, revision);
  else throw invalid("command", "unknown", "a StoreCommand");
  return {};
}

const limitsOf = ({ limits, bytes }: StoreState): StoreResult => ({
  limits: { limits: limitList(limits), usedBytes: bytes },
});

function answer(state: StoreState, query: Decoded<StoreQuery> | null, unloggedMs: number): StoreResult {
  if (query?.listLocks) return listLocks(state, query.listLocks);
  if (query?.getLimits) return limitsOf(state);
  if (query?.listKeys) return listKeys(state, query.listKeys, unloggedMs);
  if (query?.countKeys) return countKeys(state, query.countKeys);
  if (!query?.get) throw invalid("query", "unknown", "a StoreQuery");
  const key = checkedNameBytes("key", query.get.key);
  const stored = state.keys.get(key);
  if (stored === null) return {};
  return {
    entry: { key: textOf(key), revision: stored.revision, value: stored.value, ...state.lifetimeOf(key, unloggedMs) },
  };
}

const COUNTER = /^(0|-?[1-9]\d{0,15})$/;

/** Only this many bytes of a value are read, which bounds the work on a large value. Every valid counter is shorter. */
const READ_BYTES_MAX = 32;

/**
 * Executes `Increment`. A counter is an ordinary key whose value is a whole number in decimal digits, so `get` and
 * `put` work on it too.
 */
function increment(state: StoreState, command: Decoded<Increment>, revision: number, rule?: LifetimeRule): StoreResult {
  const { by, ttlMs, fence } = command;
  if (fence !== null) checkFence(state, fence);
  const key = checkedNameBytes("key", command.key);
  checkRange("by", by, Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);
  checkRange("ttlMs", ttlMs, 0, KEY_TTL_MS_MAX);
  const stored = state.keys.get(key);
  const text = stored === null ? "0" : Buffer.from(stored.value.subarray(0, READ_BYTES_MAX)).toString();
  if (!COUNTER.test(text) || !Number.isSafeInteger(Number(text))) throw notACounter(command.key, text);
  const sum = Number(text) + by;
  if (!Number.isSafeInteger(sum)) throw notACounter(command.key, String(BigInt(text) + BigInt(by)));
  const value = Buffer.from(String(sum));
  state.checkGrowth(storedBytes(key, value) - storedBytes(key, stored?.value));
  const lacksTtl = rule === LifetimeRule.SET_MISSING_TTL && !state.keyExpiries.has(key) && !state.leases.hasKey(key);
  if (stored === null || lacksTtl) state.write([{ key, value, ttlMs, lease: null }], revision);
  else state.replaceValue(key, value, revision);
  return { counter: { value: sum, revision } };
}

/**
 * The most keys, and the most bytes of keys, that one step of a deletion examines. The changes of a step then fit into
 * one result of a watch. All nodes must delete the same keys, so changing either number needs a new feature level.
 */
const STEP_KEYS_MAX = 1000;
const STEP_BYTES_MAX = 128 * 1024;

/** Lists at most one page, so that one call does a bounded amount of work. */
function listKeys(state: StoreState, query: Decoded<ListKeys>, unloggedMs: number): StoreResult {
  checkRange("limit", query.limit, 0, PAGE_KEYS_MAX);
  const { items, more } = state.keys.list({
    prefix: checkedNameBytes("prefix", query.prefix, 0),
    after: checkedNameBytes("after", query.after, 0),
    limit: query.limit || PAGE_KEYS_MAX,
    withValues: !query.keysOnly,
  });
  const entries = items.map((item) => ({ ...item, key: textOf(item.key), ...state.lifetimeOf(item.key, unloggedMs) }));
  return { keys: { entries, more } };
}

const countKeys = ({ keys }: StoreState, { prefix }: Decoded<CountKeys>): StoreResult => ({
  keyCount: keys.count(checkedNameBytes("prefix", prefix, 0)),
});

function deletePrefix(state: StoreState, command: Decoded<DeletePrefix>, revision: number): StoreResult {
  if (command.fence !== null) checkFence(state, command.fence);
  const prefix = checkedNameBytes("prefix", command.prefix);
  const after = checkedNameBytes("after", command.after, 0);
  checkRange("beforeRevision", command.beforeRevision, 0, revision);
  const beforeRevision = command.beforeRevision || revision;
  const page = state.keys.list({ prefix, after, limit: STEP_KEYS_MAX, withValues: false });
  const writes: KeyWrite[] = [];
  let last: ByteString = "";
  let bytes = 0;
  for (const { key, revision: written } of page.items) {
    bytes += key.length;
    if (bytes > STEP_BYTES_MAX) break;
    last = key;
    if (written < beforeRevision) writes.push({ key, value: null, ttlMs: 0, lease: null });
  }
  state.write(writes, revision);
  const more = page.more || bytes > STEP_BYTES_MAX;
  return { deletion: { count: writes.length, more, after: more ? textOf(last) : "", beforeRevision } };
}
