/** Tests that nothing which happens in one namespace is visible in another. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { encodeCommand, encodeQuery } from "../../../../src/lib/store/keys/format.ts";
import { limitList, type NamespaceLimits } from "../../../../src/lib/store/limits.ts";
import {
  ClaimState,
  type Cursor,
  extendedCommands,
  RefusalCode,
  type StoreQuery,
} from "../../../../src/lib/wire/store-codec.ts";
import { leaseId, type Read, StoreLeader, snapshotOf, storeFrom } from "./store-leader.ts";

const name = fc.constantFrom("a", "ab", "b");
const small = fc.integer({ min: 0, max: 2 });
const id = fc.constantFrom(leaseId("x"), leaseId("y"));
const lease = fc.record({ id });
const value = fc.uint8Array({ maxLength: 2 });
const ms = fc.constantFrom(0, 0, 150, 700);
const fence = fc.option(fc.record({ leaseId: id, claim: small, token: fc.nat(12) }), { freq: 2 });
const write = fc.record({ key: name, remove: fc.boolean(), value, ttlMs: ms, ephemeral: fc.boolean() });
const commands = fc.oneof(
  {
    weight: 2,
    arbitrary: fc.record({ grantLease: fc.record({ id, ttlMs: fc.constantFrom(400, 5000), client: name }) }),
  },
  fc.record({ revokeLease: lease }),
  { weight: 3, arbitrary: fc.record({ acquire: fc.record({ lease, claim: small, kind: small, name, value }) }) },
  fc.record({ acquireLocks: fc.record({ lease, claim: small, names: fc.subarray(["a", "b"]), limit: small }) }),
  fc.record({ release: fc.record({ lease, claim: small, keepMs: ms }) }),
  fc.record({ transaction: fc.record({ lease, fence, writes: fc.array(write, { maxLength: 2 }) }) }),
  { weight: 2, arbitrary: fc.record({ transaction: fc.record({ lease, writes: fc.tuple(write) }) }) },
  fc.record({ setLimits: small.map((count) => ({ limits: [{ name: "holders", value: count }] })) }),
);
const queries: fc.Arbitrary<StoreQuery | Uint8Array> = fc.oneof(
  fc.record({ get: fc.record({ key: name }) }),
  fc.record({ renewLease: fc.record({ lease }) }),
  fc.record({ awaitClaim: fc.record({ leaseId: id, claim: small }) }),
  fc.record({ observeElection: fc.record({ name }) }),
  fc.record({ listLocks: fc.record({ kind: small }) }),
  fc.constant({ getLimits: {} }),
  fc.constant(encodeQuery({ type: "list", prefix: "", after: "", limit: 10, withValues: true })),
);
const steps = fc.oneof(
  { weight: 8, arbitrary: commands.map((each) => ({ command: extendedCommands.encode(each) })) },
  fc.record({ type: fc.constant("put" as const), key: name, value }).map((put) => ({ command: encodeCommand(put) })),
  { weight: 4, arbitrary: fc.record({ query: queries }) },
  { weight: 3, arbitrary: fc.record({ watch: name, isShared: fc.boolean() }) },
  fc.record({ evict: fc.record({ leaseId: id, now: fc.boolean() }) }),
);
const scripts = fc.array(fc.record({ isFirst: fc.boolean(), step: steps, thenMs: fc.constantFrom(0, 0, 0, 100) }), {
  maxLength: 80,
  size: "max",
});
type Script = typeof scripts extends fc.Arbitrary<infer Value> ? Value : never;

const TIGHT: Partial<NamespaceLimits> = { storeBytes: 700, holders: 3, waiters: 1, watchers: 2, ephemeralKeys: 1 };

/**
 * Runs the steps of `script` that belong to the `active` namespaces, and returns what each namespace sees. The
 * namespaces use the same revisions and history id, so that their fencing tokens and watch cursors often collide.
 */
function play(script: Script, pair: readonly [string, string], active: readonly string[]) {
  const leader = new StoreLeader({ sameHistoryIds: true });
  const seen = new Map(active.map((each) => [each, { revision: 0, results: [] as unknown[], watches: [] as Read[] }]));
  leader.nextIndex = (namespace) => ++(seen.get(namespace) ?? { revision: 0 }).revision;
  for (const namespace of active) {
    leader.create(namespace);
    leader.operator({ setNamespaceLimits: { namespace, limits: limitList(TIGHT) } });
  }
  for (const { isFirst, step, thenMs } of script) {
    const namespace = pair[isFirst ? 0 : 1];
    const own = seen.get(namespace);
    if (own !== undefined) {
      const { results, watches } = own;
      if ("command" in step) results.push(leader.executeBytes(namespace, step.command));
      else if ("query" in step) results.push(leader.read(namespace, step.query, 300));
      else if ("evict" in step) {
        leader.index = own.revision++;
        results.push(leader.operator({ evictClient: { namespace, ...step.evict } }));
      } else {
        const after: Cursor = watches.findLast(({ result }) => result?.watch?.cursor)?.result?.watch?.cursor ?? {};
        const watchMany = { prefixes: [step.watch], after: [after], id: "same" };
        watches.push(
          leader.read(namespace, step.isShared ? { watchMany } : { watch: { prefix: step.watch, after } }, 300),
        );
      }
    }
    leader.pass(thenMs);
  }
  leader.pass(1000);
  const withoutIndex = (each: unknown) => {
    const { response } = each as Partial<Read>;
    return response?.type === "ok" ? response.result : each;
  };
  const views = [...seen.values()].map(({ results, watches }) => [...results, ...watches].map(withoutIndex));
  return { views, store: leader.store };
}

test.each([
  ["default", "shop"],
  ["shop", "billing"],
] as const)(
  "generated requests from %s and %s get the same answers whether or not the other namespace is in use",
  (...pair) => {
    fc.assert(
      fc.property(scripts, (script) => {
        expect(play(script, pair, pair).views).toEqual(pair.flatMap((each) => play(script, pair, [each]).views));
      }),
      { numRuns: 40 },
    );
  },
);

test("a store loaded from a snapshot of two busy namespaces produces the same snapshot, and reports the same memory use", async () => {
  await fc.assert(
    fc.asyncProperty(scripts, async (script) => {
      const { store } = play(script, ["shop", "default"], ["shop", "default"]);
      const copy = await storeFrom(snapshotOf(store));
      expect([snapshotOf(copy), copy.footprint()]).toEqual([snapshotOf(store), store.footprint()]);
    }),
    { numRuns: 20 },
  );
});

test.each([
  ["default", "shop"],
  ["shop", "default"],
  ["shop", "billing"],
])(
  "a lease, a lock claim, a fencing token or a watch cursor from the namespace %s is not valid in the namespace %s",
  (own, other) => {
    const leader = new StoreLeader();
    for (const namespace of ["shop", "billing"]) leader.create(namespace);
    const token = leader.claim(own, "x")?.claim?.token ?? 0;
    const cursor = leader.read(own, { watch: {} }).result?.watch?.cursor ?? null;
    leader.put(own, "secret");
    const lease = { id: leaseId("x") };
    const fence = { leaseId: lease.id, claim: 1, token };
    expect(leader.execute(own, { transaction: { fence } })?.transaction?.done).toBe(true);
    expect(leader.execute(other, { transaction: { fence } })?.refusal?.code).toBe(RefusalCode.LOCK_LOST);
    expect(leader.execute(other, { release: { lease, claim: 1 } })?.refusal?.code).toBe(RefusalCode.LEASE_EXPIRED);
    expect(leader.renew(other, "x").result?.refusal?.code).toBe(RefusalCode.LEASE_EXPIRED);
    expect(leader.read(other, { awaitClaim: fence }).result?.claim?.state).toBe(ClaimState.GONE);
    leader.read(other, { watch: {} });
    const { watch } = leader.read(other, { watch: { after: cursor } }).result ?? {};
    expect(watch).toMatchObject({ reset: true, entries: [], changes: [] });
    leader.execute(other, { revokeLease: lease });
    leader.operator({ evictClient: { namespace: other, leaseId: lease.id, now: true } });
    expect(leader.read(own, { awaitClaim: fence }).result?.claim).toMatchObject({ state: ClaimState.HELD, token });
  },
);

test.each([
  ["default", "shop"],
  ["shop", "default"],
])(
  "when the namespace %s exhausts all its limits, the limits and the watch of the namespace %s are unaffected",
  (greedy, other) => {
    const limits = { storeBytes: 300_000, leases: 2, ephemeralKeys: 1, holders: 1, waiters: 1, watchers: 1 };
    const leader = new StoreLeader();
    leader.create("shop");
    for (const namespace of [greedy, other])
      leader.operator({ setNamespaceLimits: { namespace, limits: limitList({ ...limits, historyBytes: 2 ** 20 }) } });
    const cursorOf = (namespace: string) => leader.read(namespace, { watch: {} }).result?.watch?.cursor ?? null;
    const greedyCursor = cursorOf(greedy);
    const otherCursor = cursorOf(other);
    leader.put(other, "before");
    const lease = { id: leaseId("x") };
    const ephemeral = (key: string) => ({ transaction: { lease, writes: [{ key, ephemeral: true }] } });
    const useUp = (namespace: string) =>
      [
        leader.claim(namespace, "x"),
        leader.execute(namespace, { acquire: { lease, claim: 2, name: "second" } }),
        leader.claim(namespace, "y"),
        leader.execute(namespace, { acquire: { lease, claim: 3, name: "job" } }),
        leader.execute(namespace, { grantLease: { id: leaseId("z"), ttlMs: 1000 } }),
        ...["one", "two"].map((key) => leader.execute(namespace, ephemeral(key))),
        ...["one", "two"].map((name) => leader.read(namespace, { observeElection: { name } }, 500).result),
        ...["large", "larger"].map((key) => leader.put(namespace, key, "x".repeat(200_000))),
      ].flatMap((result) => result?.refusal?.name ?? []);
    const refused = ["holders", "waiters", "leases", "ephemeralKeys", "watchers", "storeBytes"];
    expect(useUp(greedy)).toEqual(refused);
    for (let round = 0; round < 6; round += 1) leader.put(greedy, "large", "x".repeat(200_000));
    expect(leader.read(greedy, { watch: { after: greedyCursor } }).result?.watch?.reset).toBe(true);
    const { watch } = leader.read(other, { watch: { after: otherCursor } }).result ?? {};
    expect(watch).toMatchObject({ reset: false, changes: [{ key: "before" }] });
    expect(useUp(other)).toEqual(refused);
  },
);

test("the leader sends a liveness probe to a lock holder only on a subject of that client's own namespace", () => {
  const subjects = ["_INBOX.p", "graft-ns.c.shop.p", "graft-ns.c.billing.p", "graft-ns.other.shop.p"];
  const probedFrom = (namespace: string) =>
    subjects.filter((subject) => {
      const leader = new StoreLeader();
      leader.create("shop");
      leader.claim(namespace, "holder", subject);
      leader.claim(namespace, "waiter");
      return leader.probed.length > 0;
    });
  expect([probedFrom("default"), probedFrom("shop")]).toEqual([["_INBOX.p"], ["graft-ns.c.shop.p"]]);
});
