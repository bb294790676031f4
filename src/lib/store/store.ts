/**
 * The built-in store as a replicated state machine: keys, leases, locks and the history of changes. Every node has one, beside the
 * application's state machine if there is one.
 *
 * A command that is malformed or refused changes nothing and gets a result that says so. It is already in the log, so it must never
 * stop a node.
 */

import type { NodeId } from "../raft/core/types.ts";
import type { Footprint, GuardedStore } from "../raft/ports/memory.ts";
import type { StateMachine } from "../raft/ports/state-machine.ts";
import { isKvFormat, type ReplicatedStore } from "../raft/ports/store.ts";
import {
  ChangeKind,
  type Decoded,
  type ExtendedCommand,
  extendedCommands,
  leaderCommands,
  loggedCommands,
  type StoreCommand,
  type StoreQuery,
  type StoreResult,
  storeCommands,
  storeQueries,
  storeResults,
} from "../wire/store-codec.ts";
import { acquire, acquireLocks, listLocks, release } from "./claims.ts";
import { textOf } from "./keys/bytes.ts";
import { encodeResult, isFullResult } from "./keys/format.ts";
import { isLimitName, LIMIT_RANGES, limitList, type NamedLimit, withLimits } from "./limits.ts";
import { checkedName, checkRange, invalid, resultOrRefusal } from "./refusal.ts";
import { decodeStoreSnapshot, encodeStoreSnapshot } from "./snapshot.ts";
import { StoreState } from "./state.ts";
import { transact } from "./transactions.ts";

export class Store implements ReplicatedStore, GuardedStore {
  /** A restore replaces this object, which never happens on a leader. */
  state = new StoreState();

  readonly kv: StateMachine = {
    apply: (command, index) => {
      const result = this.state.keys.apply(command, index);
      return isFullResult(result) ? encodeResult({ type: "invalid" }) : result;
    },
    query: (query) => this.state.keys.query(query),
    snapshot: () => this.state.keys.snapshot(),
    restore: async (chunks) => {
      const state = new StoreState();
      await state.keys.restore(chunks);
      this.state = state;
    },
  };

  apply(command: Uint8Array, index: number): Uint8Array {
    const { state } = this;
    state.chosenLimits = state.limits;
    if (isKvFormat(command)) return state.keys.apply(command, index);
    return storeResults.encode(resultOrRefusal(() => execute(state, storeCommands.decode(command), index)));
  }

  applyExtendedCommand(command: Uint8Array, index: number): Uint8Array {
    if (isKvFormat(command)) return this.apply(command, index);
    const { state } = this;
    state.chosenLimits ??= state.limits;
    return storeResults.encode(resultOrRefusal(() => executeExtended(state, extendedCommands.decode(command), index)));
  }

  applyLeaderCommand(command: Uint8Array, index: number): void {
    const decoded = leaderCommands.decode(command);
    if (decoded !== null) this.state.applyLeaderCommand(decoded, index);
  }

  applyLoggedCommand(command: Uint8Array): void {
    const decoded = loggedCommands.decode(command);
    if (decoded?.raiseMemoryAlarm) this.state.memoryAlarm = decoded.raiseMemoryAlarm.node;
    else if (decoded?.endMemoryAlarm) this.state.memoryAlarm = null;
  }

  get memoryAlarm(): NodeId | null {
    return this.state.memoryAlarm;
  }

  memoryAlarmCommand(node: NodeId | null): Uint8Array {
    return loggedCommands.encode(node === null ? { endMemoryAlarm: {} } : { raiseMemoryAlarm: { node } });
  }

  footprint(): Footprint {
    return { bytes: this.state.bytes, heapBytes: this.state.keys.heapBytes };
  }

  /** Answers the queries that need nothing but the state. The coordinator answers the others. */
  query(query: Uint8Array): Uint8Array {
    if (isKvFormat(query)) return this.state.keys.query(query);
    return storeResults.encode(resultOrRefusal(() => answer(this.state, storeQueries.decode(query))));
  }

  snapshot(): Iterable<Uint8Array> {
    return encodeStoreSnapshot(this.state);
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.state = await decodeStoreSnapshot(chunks);
  }

  clear(): void {
    this.state = new StoreState();
  }
}

function executeExtended(state: StoreState, command: Decoded<ExtendedCommand> | null, revision: number): StoreResult {
  if (command?.acquireLocks) return acquireLocks(state, command.acquireLocks, revision);
  return execute(state, command, revision);
}

/** Executes the bodies of feature level 2. Their results must stay as released. */
function execute(state: StoreState, command: Decoded<StoreCommand> | null, revision: number): StoreResult {
  if (command?.transaction) return transact(state, command.transaction, revision);
  if (command?.acquire) return acquire(state, command.acquire, revision);
  if (command?.release) return release(state, command.release, revision);
  if (command?.setLimits) return setLimits(state, command.setLimits.limits);
  if (command?.grantLease) {
    const lease = state.leases.grant(command.grantLease, state.limits);
    state.observer?.leaseGranted(lease);
  } else if (command?.revokeLease) state.endLeases([command.revokeLease.id], ChangeKind.REVOKED, revision);
  else throw invalid("command", "unknown", "a StoreCommand");
  return {};
}

function setLimits(state: StoreState, changes: readonly NamedLimit[]): StoreResult {
  for (const { name, value } of changes) {
    if (!isLimitName(name)) throw invalid("limit", name, Object.keys(LIMIT_RANGES).join(", "));
    checkRange(name, value, ...LIMIT_RANGES[name]);
  }
  state.chosenLimits = withLimits(state.limits, changes);
  return limitsOf(state);
}

const limitsOf = ({ limits, bytes }: StoreState): StoreResult => ({
  limits: { limits: limitList(limits), usedBytes: bytes },
});

function answer(state: StoreState, query: Decoded<StoreQuery> | null): StoreResult {
  if (query?.listLocks) return listLocks(state, query.listLocks);
  if (query?.getLimits) return limitsOf(state);
  if (!query?.get) throw invalid("query", "unknown", "a StoreQuery");
  const key = checkedName("key", query.get.key);
  const stored = state.keys.get(key);
  return { entry: stored && { key: textOf(key), revision: stored.revision, value: stored.value } };
}
