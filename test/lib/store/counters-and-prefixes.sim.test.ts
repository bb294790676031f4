/**
 * Tests the store's commands for counters and key prefixes with raw protobuf, as a client in another language would
 * send it.
 */
import { expect, test } from "vitest";
import { PrefixSet } from "../../../src/lib/store/prefix-set.ts";
import { Store } from "../../../src/lib/store/store.ts";
import { changesAfter } from "../../../src/lib/store/watches.ts";
import {
  type ExtendedCommand,
  extendedCommands,
  leaderCommands,
  RefusalCode,
  type StoreQuery,
  storeQueries,
  storeResults,
} from "../../../src/lib/wire/store-codec.ts";
import { present } from "../client/simulated.ts";

const MAX = Number.MAX_SAFE_INTEGER;
const LEASE = { id: "x".repeat(16) };

function rig() {
  const store = new Store();
  let index = 0;
  const apply = (command: ExtendedCommand) =>
    present(storeResults.decode(store.applyExtendedCommand(extendedCommands.encode(command), ++index)));
  const query = (asked: StoreQuery) => present(storeResults.decode(store.query(storeQueries.encode(asked))));
  const lead = (command: { elapsedMs?: number; history?: number }) =>
    store.applyLeaderCommand(leaderCommands.encode(command), ++index);
  const put = (key: string, text = "") => apply({ transaction: { writes: [{ key, value: Buffer.from(text) }] } });
  const textOf = (key: string) => {
    const { entry } = query({ get: { key } });
    return entry && Buffer.from(entry.value).toString();
  };
  const count = (prefix: string) => query({ countKeys: { prefix } }).keyCount;
  return { store, apply, query, lead, put, textOf, count };
}

test.each([
  [null, 5, 5],
  [null, 0, 0],
  ["41", 1, 42],
  ["1", -3, -2],
  ["-1", 1, 0],
  ["0", MAX, MAX],
  ["0", -MAX, -MAX],
  [String(MAX), -MAX, 0],
])("a counter of %j that is incremented by %d becomes %d", (before, by, sum) => {
  const { apply, put, textOf } = rig();
  if (before !== null) put("n", before);
  expect(apply({ increment: { key: "n", by } }).counter?.value).toBe(sum);
  expect(textOf("n")).toBe(String(sum));
});

test.each(["", "abc", "1.5", "1e3", " 1", "1\n", "+1", "01", "-0", "9007199254740992", "1".repeat(5000)])(
  "an increment of a value that is not a counter is refused, and changes nothing (%#)",
  (value) => {
    const { apply, put, textOf } = rig();
    put("n", value);
    const { refusal } = apply({ increment: { key: "n", by: -1 } });
    expect(refusal).toMatchObject({ code: RefusalCode.NOT_A_COUNTER, name: "n", value: value.slice(0, 32) });
    expect(textOf("n")).toBe(value);
  },
);

test.each([
  [MAX, 2, "9007199254740993"],
  [-MAX, -1, "-9007199254740992"],
])(
  "an increment is refused if a counter of %d would leave the safe range of integers, and the refusal gives the exact sum",
  (before, by, value) => {
    const { apply, put, textOf } = rig();
    put("n", String(before));
    expect(apply({ increment: { key: "n", by } }).refusal).toMatchObject({ code: RefusalCode.NOT_A_COUNTER, value });
    expect(textOf("n")).toBe(String(before));
  },
);

test("an increment sets a TTL only on a key that it creates, and does not restart it", () => {
  const { apply, lead, put, textOf } = rig();
  put("lasting", "0");
  const incrementBoth = () => ["lasting", "new"].map((key) => apply({ increment: { key, by: 1, ttlMs: 100 } }));
  incrementBoth();
  lead({ elapsedMs: 0 });
  lead({ elapsedMs: 99 });
  incrementBoth();
  expect(textOf("new")).toBe("2");
  lead({ elapsedMs: 1 });
  expect(textOf("new")).toBeNull();
  lead({ elapsedMs: 1000 });
  expect(textOf("lasting")).toBe("2");
});

test("an ephemeral counter still ends with its lease after an increment", () => {
  const { apply, textOf } = rig();
  apply({ grantLease: { ...LEASE, ttlMs: 1000 } });
  apply({ transaction: { lease: LEASE, writes: [{ key: "n", value: Buffer.from("1"), ephemeral: true }] } });
  apply({ increment: { key: "n", by: 1 } });
  apply({ revokeLease: LEASE });
  expect(textOf("n")).toBeNull();
});

test("an increment that would exceed the quota is refused, and one that does not grow the store is not", () => {
  const { apply, put } = rig();
  put("n", "8");
  apply({ setLimits: { limits: [{ name: "storeBytes", value: 1 }] } });
  const refusals = ["n", "n", "other"].map((key) => apply({ increment: { key, by: 1 } }).refusal?.name);
  expect(refusals).toEqual([undefined, "storeBytes", "storeBytes"]);
});

test("an increment and a deletePrefix are refused with LOCK_LOST if they carry the fencing token of a lock that is not held", () => {
  const { apply, put, textOf } = rig();
  put("n", "1");
  const fence = { leaseId: LEASE.id, claim: 1, token: 1 };
  expect(apply({ increment: { key: "n", by: 1, fence } }).refusal?.code).toBe(RefusalCode.LOCK_LOST);
  expect(apply({ deletePrefix: { prefix: "n", fence } }).refusal?.code).toBe(RefusalCode.LOCK_LOST);
  expect(textOf("n")).toBe("1");
});

test.each<[string, ExtendedCommand]>([
  ["key", { increment: { key: "", by: 1 } }],
  ["by", { increment: { key: "n", by: 2 ** 53 } }],
  ["ttlMs", { increment: { key: "n", by: 1, ttlMs: 2 ** 50 } }],
  ["prefix", { deletePrefix: { prefix: "" } }],
  ["after", { deletePrefix: { prefix: "n", after: "n".repeat(1025) } }],
  ["beforeRevision", { deletePrefix: { prefix: "n", beforeRevision: 99 } }],
])("a command with a bad %s is refused, and changes nothing", (name, command) => {
  const { apply, put, textOf } = rig();
  put("n", "1");
  expect(apply(command).refusal).toMatchObject({ code: RefusalCode.INVALID, name });
  expect(textOf("n")).toBe("1");
});

test.each([
  [8, [1000, 1000, 100]],
  [1024, [...Array(16).fill(128), 52]],
])(
  "with keys of %d bytes, deletePrefix works in steps whose changes each fit into one message to a watcher",
  (bytes, counts) => {
    const { store, apply, lead, put, count } = rig();
    for (let at = 0; at < 2100; at++) put(`p/${at}`.padEnd(bytes, "."));
    for (const key of ["p", "p.", "p0", "q/1"]) put(key);
    lead({ history: 1 });
    const history = present(store.state.history);
    const steps: number[] = [];
    for (let step = { after: "", beforeRevision: 0, more: true }; step.more; ) {
      const { position } = history;
      step = present(apply({ deletePrefix: { ...step, prefix: "p/" } }).deletion);
      const watch = changesAfter(history, position, new PrefixSet([""]), { withPositions: true, withValues: true });
      expect(storeResults.encode({ watch }).length).toBeLessThan(256 * 1024);
      steps.push(watch.changes?.length ?? 0);
    }
    expect(steps).toEqual(counts);
    expect([count("p/"), count("")]).toEqual([0, 4]);
  },
);

test("a deletePrefix that takes several steps deletes all older keys, but keeps those written after its first step", () => {
  const { apply, put, count } = rig();
  const name = (at: number) => `p/${String(at).padStart(4, "0")}`;
  for (let at = 0; at < 2500; at++) put(name(at));
  let step = present(apply({ deletePrefix: { prefix: "p/" } }).deletion);
  for (let at = 900; at < 2200; at++) put(name(at));
  const counts = [step.count];
  while (step.more) {
    step = present(apply({ deletePrefix: { ...step, prefix: "p/" } }).deletion);
    counts.push(step.count);
  }
  expect(counts).toEqual([1000, 0, 300]);
  expect(count("p/")).toBe(1300);
});

test("countKeys counts exactly the keys with the prefix, even if the highest Unicode character follows the prefix", () => {
  const { put, count } = rig();
  for (const key of ["a", "a/", "a/b", "a/\u{10ffff}", "a0", "配置/一", "配置/二", "配"]) put(key);
  expect(["", "a", "a/", "a/b", "b", "配", "配置/"].map(count)).toEqual([8, 5, 3, 1, 0, 3, 2]);
});

test("ListKeys returns pages in the order of the keys, with or without values", () => {
  const { query, put } = rig();
  for (const key of ["p/é", "p/b", "q", "p/a"]) put(key, "v");
  const page = (listKeys: NonNullable<StoreQuery["listKeys"]>) => {
    const { entries, more } = present(query({ listKeys: { prefix: "p/", ...listKeys } }).keys);
    return [...entries.map(({ key, revision, value }) => `${key} ${revision} ${Buffer.from(value)}`), more];
  };
  expect(page({ limit: 2 })).toEqual(["p/a 4 v", "p/b 2 v", true]);
  expect(page({ after: "p/b", keysOnly: true })).toEqual(["p/é 1 ", false]);
  expect(query({ listKeys: { limit: 1001 } }).refusal).toMatchObject({ name: "limit" });
});
