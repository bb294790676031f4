/**
 * Turns the state of an old cluster into the first state of its successor. The old cluster may have gone on after that
 * state, and its clients may still run, so the successor must repeat nothing that they can remember.
 *
 * Invariants:
 * - The first term and index are above all that the old cluster, or an earlier restore, can have
 *   reached. Tokens therefore grow.
 * - No session survives, so no command is mistaken for one that was already executed.
 * - No lease survives, and no claim is granted in any namespace before every holder of the old cluster has given up.
 * - The history of changes begins anew, so every watch is reset.
 * - The memory alarm ends. It was about a node of the old cluster, and the successor may begin below
 *   the alarm's feature level.
 */

import { invalidOption } from "../../errors.ts";
import type { LogPosition } from "../../raft/core/types.ts";
import { encodeSessions, encodeStore, SectionReader } from "../../service/apply/snapshot-sections.ts";
import { Store } from "../../store/store.ts";
import { ChangeKind } from "../../wire/store-codec.ts";

/**
 * No cluster commits a million entries a second, or holds a thousand elections, so neither overtakes the wall clock.
 */
const INDEXES_PER_MS = 1000;
/** Until this time, the clock leaves room for 10^15 more indexes below 2^53. */
const WALL_MS_MAX = Date.UTC(2223, 0);

export interface OldState {
  readonly store: Store;
  /** The snapshot of the application's state machine, or null if it has none. It can be read once. */
  readonly machineData: AsyncIterable<Uint8Array> | null;
}

export interface FirstPosition extends LogPosition {
  /**
   * The stored term or index was ahead of the clock, so the position may repeat numbers that were
   * issued after it was stored.
   */
  readonly isClockBehind: boolean;
}

/** @throws GraftError INVALID_OPTION if the clock is centuries ahead */
export function firstPosition(stored: LogPosition, wallMs: number): FirstPosition {
  if (wallMs > WALL_MS_MAX)
    throw invalidOption("system clock", new Date(wallMs).toISOString(), "a time before the year 2223");
  const term = Math.floor(wallMs);
  const index = term * INDEXES_PER_MS;
  return {
    term: Math.max(term, stored.term + 1),
    index: Math.max(index, stored.index + 1),
    isClockBehind: term <= stored.term || index <= stored.index,
  };
}

/**
 * Loads the store from a snapshot's data of any version. The application's part is passed on unread, so
 * its module is not needed.
 * @throws GraftError SNAPSHOT_UNREADABLE
 */
export async function readOldState(data: AsyncIterable<Uint8Array>, hasStateMachine: boolean): Promise<OldState> {
  const reader = new SectionReader(data);
  const store = new Store();
  const { version } = await reader.sessions();
  if (version > 1) await store.restore(reader.store());
  else if (!hasStateMachine) await store.kv.restore(reader.rest());
  return { store, machineData: hasStateMachine ? reader.rest() : null };
}

/** What the successor does about the clients of the old cluster. */
export interface LeaseSummary {
  /** The client leases that end. */
  readonly leases: number;
  /** The longest TTL among those leases, or 0 if there are none. */
  readonly longestTtlMs: number;
  /** The new cluster grants no lock, election or `once` until it has had a leader for this long. */
  readonly lockWaitMs: number;
}

/** Without `maxTtlMs`, the wait is the longest TTL that the old cluster allowed in any namespace. */
export function leaseSummary({ namespaces }: Store, maxTtlMs: number | undefined): LeaseSummary {
  const states = namespaces.all().map(({ state }) => state);
  const ttls = states.flatMap(({ leases }) => [...leases.all()].map(({ ttlMs }) => ttlMs));
  const allowedMs = Math.max(...states.map(({ limits }) => limits.leaseTtlMs));
  const longestTtlMs = ttls.reduce((longest, ttlMs) => Math.max(longest, ttlMs), 0);
  const lockWaitMs = maxTtlMs ?? Math.max(allowedMs, longestTtlMs, namespaces.default.state.pausedMs);
  return { leases: ttls.length, longestTtlMs, lockWaitMs };
}

/** Changes `old.store`, and returns the data of the successor's first snapshot. */
export function successorData(old: OldState, index: number, lockWaitMs: number): AsyncIterable<Uint8Array> {
  old.store.namespaces.alarm.node = null;
  for (const { state } of old.store.namespaces.all()) {
    const leaseIds = [...state.leases.all()].map(({ id }) => id);
    state.history = null;
    state.endLeases(leaseIds, ChangeKind.EXPIRED, index);
    state.queues.pause(state.clockMs + lockWaitMs);
    state.run(state.queues.resumeIfDue(state.clockMs, index));
  }
  return sectionsOf(old);
}

async function* sectionsOf({ store, machineData }: OldState): AsyncGenerator<Uint8Array> {
  yield* encodeSessions(2, []);
  yield* encodeStore(store.snapshot());
  if (machineData !== null) yield* machineData;
}
