/**
 * Tests the built-in store as a state machine, with raw protobuf commands as a client in another language would send
 * them.
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import { encodeCommand } from "../../../src/lib/store/keys/format.ts";
import { DEFAULT_OPERATOR_LIMITS } from "../../../src/lib/store/limits.ts";
import { PrefixSet } from "../../../src/lib/store/prefix-set.ts";
import { Store } from "../../../src/lib/store/store.ts";
import { changesAfter, firstPage } from "../../../src/lib/store/watches.ts";
import {
  ChangeKind,
  ClaimState,
  LockKind,
  leaderCommands,
  RefusalCode,
  type StoreCommand,
  storeCommands,
  storeResults,
} from "../../../src/lib/wire/store-codec.ts";

const bytesOf = (store: Store) => Buffer.concat([...store.snapshot()]);
const id = (name: string) => name.repeat(16);

async function restored(bytes: Uint8Array) {
  const store = new Store();
  await store.restore(
    (async function* () {
      for (let at = 0; at < bytes.length; at += 7) yield bytes.subarray(at, at + 7);
    })(),
  );
  return store;
}

function rig() {
  const store = new Store();
  let index = 0;
  return {
    store,
    apply: (command: StoreCommand) => storeResults.decode(store.apply(storeCommands.encode(command), ++index)),
    lead: (command: Parameters<typeof leaderCommands.encode>[0]) =>
      store.applyLeaderCommand(leaderCommands.encode(command), ++index),
  };
}

const name = fc.constantFrom("a", "b", "é");
const small = fc.integer({ min: 0, max: 3 });
const lease = fc.record({ id: fc.constantFrom(id("x"), id("y")) });
const bytes = fc.uint8Array({ maxLength: 3 });
const write = fc.record({ key: name, remove: fc.boolean(), value: bytes, ttlMs: small, ephemeral: fc.boolean() });
const command = fc.oneof(
  fc.record({ grantLease: lease.map((each) => ({ ...each, ttlMs: 1000 })) }),
  fc.record({ revokeLease: lease }),
  fc.record({
    acquire: fc.record({ lease, claim: small, kind: fc.constantFrom(0, 1, 2), name, limit: small, value: bytes }),
  }),
  fc.record({ release: fc.record({ lease, claim: small, keepMs: small }) }),
  fc.record({ transaction: fc.record({ lease, writes: fc.array(write, { maxLength: 2 }) }) }),
  fc.record({ setLimits: fc.record({ limits: small.map((value) => [{ name: "storeBytes", value: value * 300 }]) }) }),
);
const entry = fc.oneof(
  { weight: 6, arbitrary: command.map((each) => ({ bytes: storeCommands.encode(each), isLeaders: false })) },
  name.map((key) => ({
    bytes: encodeCommand({ type: "delete", key: Buffer.from(key).toString("latin1") }),
    isLeaders: false,
  })),
  fc
    .record({ elapsedMs: small, history: small, expiredLeases: fc.subarray([id("x"), id("y")], { maxLength: 1 }) })
    .map((each) => ({ bytes: leaderCommands.encode(each), isLeaders: true })),
);

test("a store that is restored from a snapshot goes on exactly like one that applied the whole log", async () => {
  const log = fc.array(entry, { maxLength: 60, size: "max" });
  const applyAll = (store: Store, entries: { bytes: Uint8Array; isLeaders: boolean }[], first: number) =>
    entries.map(({ bytes, isLeaders }, at) =>
      isLeaders ? store.applyLeaderCommand(bytes, first + at) : store.apply(bytes, first + at),
    );
  await fc.assert(
    fc.asyncProperty(log, log, async (before, after) => {
      const whole = new Store();
      applyAll(whole, before, 1);
      const snapshot = whole.snapshot();
      const expected = bytesOf(whole);
      const results = applyAll(whole, after, 100);
      // The snapshot is read only now, and must not show the later commands.
      expect(Buffer.concat([...snapshot])).toEqual(expected);
      const copy = await restored(expected);
      expect(applyAll(copy, after, 100)).toEqual(results);
      expect([bytesOf(copy), copy.state.bytes]).toEqual([bytesOf(whole), whole.state.bytes]);
    }),
    { numRuns: 60 },
  );
});

test("random or damaged commands never make the store throw, and a refused command changes nothing", () => {
  const damaged = fc.tuple(command, fc.nat(), fc.nat(255)).map(([each, at, byte]) => {
    const encoded = Buffer.from(storeCommands.encode(each));
    encoded[at % encoded.length] = byte;
    return encoded;
  });
  const { store, apply } = rig();
  apply({ grantLease: { id: id("x"), ttlMs: 1000 } });
  fc.assert(
    fc.property(fc.oneof(damaged, fc.uint8Array()), (noise) => {
      const before = bytesOf(store);
      if (storeResults.decode(store.apply(noise, 5))?.refusal) expect(bytesOf(store)).toEqual(before);
    }),
    { numRuns: 500 },
  );
});

test.each([
  ["lease id", { grantLease: { id: "short", ttlMs: 1000 } }],
  ["lease id", { grantLease: { id: id("x"), ttlMs: 1000 } }],
  ["ttlMs", { grantLease: { id: id("y"), ttlMs: 199 } }],
  ["presence", { grantLease: { id: id("y"), ttlMs: 1000, presence: "graft.billing.members" } }],
  ["presence", { grantLease: { id: id("y"), ttlMs: 1000, presence: "_INBOX.a\r\nPUB x" } }],
  ["presence", { grantLease: { id: id("y"), ttlMs: 1000, presence: "_INBOX.>" } }],
  ["name", { acquire: { lease: { id: id("x") }, claim: 1, name: "" } }],
  ["kind", { acquire: { lease: { id: id("x") }, claim: 1, name: "a", kind: 7 } }],
  ["key", { transaction: { writes: [{ key: "a" }, { key: "a", remove: true }] } }],
  ["ttlMs", { transaction: { writes: [{ key: "a", ttlMs: 2 ** 60 }] } }],
  ["condition kind", { transaction: { conditions: [{ key: "a" }] } }],
  ["limit", { setLimits: { limits: [{ name: "__proto__", value: 1 }] } }],
  ["command", {}],
])("a command with a bad %s is refused with an error that names the field", (field, bad) => {
  const { apply } = rig();
  apply({ grantLease: { id: id("x"), ttlMs: 1000 } });
  expect(apply(bad)?.refusal).toMatchObject({ code: RefusalCode.INVALID, name: field });
});

test("a waiter whose lease ends together with the holder's is never granted", () => {
  const { store, apply, lead } = rig();
  for (const each of "xyz") {
    apply({ grantLease: { id: id(each), ttlMs: 1000 } });
    apply({ acquire: { lease: { id: id(each) }, claim: 1, name: "job" } });
  }
  lead({ expiredLeases: [id("x"), id("y")] });
  expect([...(store.state.queues.lock(LockKind.LOCK, "job")?.holders ?? [])]).toMatchObject([
    { lease: { id: id("z") }, token: 7 },
  ]);
});

test("a fenced transaction is accepted only with the fencing token of the request that holds the lock, and never from a waiter", () => {
  const { apply } = rig();
  apply({ grantLease: { id: id("x"), ttlMs: 1000 } });
  const acquire = (claim: number) => apply({ acquire: { lease: { id: id("x") }, claim, name: "job" } })?.claim;
  expect([acquire(1), acquire(2), acquire(1)]).toMatchObject([
    { token: 2 },
    { state: ClaimState.WAITING },
    { token: 2 },
  ]);
  const isRefused = (claim: number, token: number) =>
    apply({ transaction: { fence: { leaseId: id("x"), claim, token } } })?.refusal?.code === RefusalCode.LOCK_LOST;
  expect([isRefused(1, 2), isRefused(1, 3), isRefused(2, 0), isRefused(3, 2)]).toEqual([false, true, true, true]);
});

test("a new store has a default quota, but a store that already held keys from a release without quotas has none", () => {
  const fresh = rig();
  const upgraded = rig();
  upgraded.store.kv.apply(encodeCommand({ type: "put", key: "a", value: new Uint8Array() }), 1);
  for (const { apply } of [fresh, upgraded]) apply({ transaction: { writes: [{ key: "b" }] } });
  expect([fresh, upgraded].map(({ store }) => store.state.limits.storeBytes)).toEqual([2 ** 30, 0]);
});

test("a put in the compact format that is proposed to a full store changes nothing, and gets the result `invalid`", () => {
  const { store, apply } = rig();
  apply({ setLimits: { limits: [{ name: "storeBytes", value: 1 }] } });
  const result = store.kv.apply(encodeCommand({ type: "put", key: "a", value: new Uint8Array() }), 2);
  expect([[...result], store.state.keys.size]).toEqual([[1, 3], 0]);
});

test("a lagging watcher is sent a delete as a change, or the full state once that delete has left the change history", () => {
  const { store, apply, lead } = rig();
  apply({ transaction: { writes: [{ key: "doomed" }] } });
  lead({ history: 1 });
  apply({ transaction: { writes: [{ key: "doomed", remove: true }] } });
  const { keys, history } = store.state;
  if (history === null) throw new Error("the history has not begun");
  const answers = new Set<unknown>();
  for (let bytes = 0; bytes < DEFAULT_OPERATOR_LIMITS.historyBytes + 500_000; bytes += 250_000) {
    const { reset, changes, entries } = history.covers(0)
      ? changesAfter(history, 0, new PrefixSet(["doomed"]), { withPositions: false, withValues: true })
      : firstPage(keys, history, "doomed", true);
    answers.add(reset ? `reset to ${entries?.length} keys` : changes?.[0]?.kind);
    apply({ transaction: { writes: [{ key: "other", value: new Uint8Array(250_000) }] } });
  }
  expect([...answers]).toEqual([ChangeKind.DELETED, "reset to 0 keys"]);
});

test("a truncated snapshot is refused with SNAPSHOT_UNREADABLE", async () => {
  const { store, apply } = rig();
  apply({ grantLease: { id: id("x"), ttlMs: 1000 } });
  apply({ transaction: { lease: { id: id("x") }, writes: [{ key: "a", ephemeral: true }] } });
  const whole = bytesOf(store);
  for (let length = 0; length < whole.length; length += 3)
    await expect(restored(whole.subarray(0, length))).rejects.toMatchObject({ code: "SNAPSHOT_UNREADABLE" });
});
