/**
 * Encodes and decodes snapshots of the built-in store. Equal states always produce equal bytes.
 *
 *     snapshot = the section of `default` | one section for each other namespace
 *     section  = any number of record(StoreRecord of proto/store.proto) | an empty record |
 *                the keys, as in `keys/snapshot.ts`
 *     record   = length u32 | bytes
 *
 * The section of `default` also holds the memory alarm, and lists the other namespaces in the order of their sections.
 *
 * Invariant: a store that uses nothing of feature level 3 is encoded exactly as at level 2. Each feature of level 3 is
 * stored in a new kind of record, and an older node refuses such a record instead of skipping it.
 */

import { isDeepStrictEqual } from "node:util";
import { type ClaimRecord, type Decoded, LockKind, type StoreRecord, storeRecords } from "../wire/store-codec.ts";
import { Backlog } from "./backlog.ts";
import type { Expiry } from "./expiries.ts";
import { History } from "./history.ts";
import { type ByteString, byteStringOf, KvWriter, textOf } from "./keys/bytes.ts";
import type { OpenSnapshot } from "./keys/open-snapshot.ts";
import { RecordReader, unreadable } from "./keys/snapshot.ts";
import type { StoredLease } from "./leases.ts";
import { DEFAULT_LIMITS, DEFAULT_OPERATOR_LIMITS, limitList, withLimits } from "./limits.ts";
import type { Claim, Lock } from "./lock.ts";
import { type Namespace, Namespaces } from "./namespaces.ts";
import type { StoreState } from "./state.ts";

const CHUNK_BYTES = 64 * 1024;

interface Section {
  readonly records: Iterable<StoreRecord>;
  readonly keys: OpenSnapshot;
}

/**
 * Captures the state now, and encodes it as the result is read. The caller may stop early, but must read at least one
 * chunk, or the snapshots of the keys would never be closed.
 */
export function encodeStoreSnapshot(namespaces: Namespaces): Iterable<Uint8Array> {
  const others = namespaces.all().slice(1);
  const { node } = namespaces.alarm;
  const shared = [...(node === null ? [] : [{ memoryAlarm: { node } }]), ...others.map(namespaceRecord)];
  const sections = [sectionOf(namespaces.default.state, shared), ...others.map(({ state }) => sectionOf(state, []))];
  return (function* () {
    try {
      for (const section of sections) yield* chunksOf(section);
    } finally {
      for (const { keys } of sections) keys.return();
    }
  })();
}

const hasOperatorLimits = ({ operatorLimits }: StoreState): boolean =>
  !isDeepStrictEqual(operatorLimits, DEFAULT_OPERATOR_LIMITS);

const namespaceRecord = ({ name, id, isDeleting, state }: Namespace): StoreRecord => ({
  namespace: { name, id, deleting: isDeleting, keys: state.keys.size },
});

function sectionOf(state: StoreState, shared: readonly StoreRecord[]): Section {
  const { chosenLimits, clockMs, history } = state;
  const operatorLimits = hasOperatorLimits(state) ? state.operatorLimits : null;
  const { pausedUntilMs } = state.queues;
  const cursor = history?.cursorAt(history.position) ?? null;
  const leases = [...state.leases.all()].map((lease) => ({ ...lease, keys: [...lease.keys] }));
  const claims = [...state.queues.from(LockKind.LOCK, "")].flatMap((lock) =>
    [...lock.holders, ...lock.waiters].map((claim) => ({ lock, claim, token: claim.token })),
  );
  const keyExpiries = state.keyExpiries.snapshot();
  const completions = state.completions.snapshot();
  function* all(): Generator<StoreRecord> {
    yield { settings: { limits: limitList(chosenLimits ?? {}), clockMs, cursor } };
    if (pausedUntilMs !== null) yield { pause: { untilMs: pausedUntilMs } };
    if (operatorLimits !== null) yield { operatorLimits: { limits: limitList(operatorLimits) } };
    yield* shared;
    for (const lease of leases) {
      const { version, keys, isEvicted } = lease;
      yield { lease: { grant: lease, version } };
      if (isEvicted) yield { eviction: { leaseId: lease.id } };
      for (const key of keys.sort()) yield { ephemeral: { key: textOf(key), leaseId: lease.id } };
    }
    for (const { lock, claim, token } of claims) yield claimRecord(lock, claim, token);
    for (const entry of keyExpiries) yield { keyExpiry: expiryRecord(entry) };
    for (const entry of completions) yield { completion: expiryRecord(entry) };
  }
  return { records: all(), keys: state.keys.snapshot() };
}

function claimRecord({ kind, name }: Lock, { lease, id, limit, isStrict, value }: Claim, token: number): StoreRecord {
  const record = { acquire: { lease: { id: lease.id }, claim: id, kind, name: textOf(name), limit, value }, token };
  return isStrict ? { claim: record } : { extendedClaim: record };
}

const expiryRecord = ([name, expiry]: readonly [ByteString, Expiry]) => ({ name: textOf(name), ...expiry });

function* chunksOf({ records, keys }: Section): Generator<Uint8Array> {
  let chunk = new KvWriter();
  for (const record of records) {
    chunk.value(storeRecords.encode(record));
    if (chunk.length < CHUNK_BYTES) continue;
    yield chunk.bytes();
    chunk = new KvWriter();
  }
  yield chunk.u32(0).bytes();
  yield* keys;
}

/** @throws GraftError SNAPSHOT_UNREADABLE */
export async function decodeStoreSnapshot(
  chunks: AsyncIterable<Uint8Array>,
  backlog = new Backlog(),
): Promise<Namespaces> {
  const namespaces = new Namespaces(backlog);
  const reader = new RecordReader(chunks);
  await loadSection(reader, namespaces.default.state, namespaces);
  for (const { state } of namespaces.all().slice(1)) await loadSection(reader, state, null);
  await reader.end();
  return namespaces;
}

/**
 * Loads one section into `state`. `namespaces` is given only for the section of `default`, which holds the shared
 * records.
 */
async function loadSection(reader: RecordReader, state: StoreState, namespaces: Namespaces | null): Promise<void> {
  for (let bytes = await reader.next(); bytes !== null && bytes.length > 0; bytes = await reader.next()) {
    const record = storeRecords.decode(bytes);
    if (record === null) throw unreadable("a record is malformed");
    const { memoryAlarm, namespace } = record;
    if (memoryAlarm !== null && namespaces !== null) namespaces.alarm.node = memoryAlarm.node;
    else if (namespace !== null && namespaces?.get(namespace.name) === null)
      namespaces.add(namespace.name, namespace.id).isDeleting = namespace.deleting;
    else load(state, record);
  }
  await state.keys.load(reader, false);
}

function load(
  state: StoreState,
  {
    settings,
    pause,
    operatorLimits,
    lease,
    eviction,
    ephemeral,
    claim,
    extendedClaim,
    keyExpiry,
    completion,
  }: Decoded<StoreRecord>,
): void {
  if (settings !== null) {
    state.chosenLimits = settings.limits.length === 0 ? null : withLimits(DEFAULT_LIMITS, settings.limits);
    state.clockMs = settings.clockMs;
    state.history = settings.cursor && new History(settings.cursor);
  } else if (pause !== null) state.queues.pause(pause.untilMs);
  else if (operatorLimits !== null)
    state.setLimits(withLimits({ ...state.limits, ...DEFAULT_OPERATOR_LIMITS }, operatorLimits.limits));
  else if (eviction !== null) leaseOf(state, eviction.leaseId).isEvicted = true;
  else if (lease?.grant) state.leases.add(lease.grant, lease.version);
  else if (ephemeral !== null) state.leases.attach(byteStringOf(ephemeral.key), leaseOf(state, ephemeral.leaseId));
  else if (claim !== null) loadClaim(state, claim, true);
  else if (extendedClaim !== null) loadClaim(state, extendedClaim, false);
  else if (keyExpiry !== null) state.keyExpiries.set(byteStringOf(keyExpiry.name), expiryOf(keyExpiry));
  else if (completion !== null) state.complete(byteStringOf(completion.name), expiryOf(completion));
  else throw unreadable("a record is of an unknown kind");
}

function loadClaim(state: StoreState, { acquire, token }: Decoded<ClaimRecord>, isStrict: boolean): void {
  if (!acquire?.lease) throw unreadable("a claim names no lease");
  const { claim: id, kind, name, limit, value } = acquire;
  const lease = leaseOf(state, acquire.lease.id);
  state.queues.load({ lease, id, kind, names: [byteStringOf(name)], limit, isStrict, value }, token);
}

const expiryOf = ({ ttlMs, expiresAtMs }: Expiry): Expiry => ({ ttlMs, expiresAtMs });

function leaseOf(state: StoreState, id: string): StoredLease {
  const lease = state.leases.get(id);
  if (lease === null) throw unreadable("a record names a lease that is missing");
  return lease;
}
