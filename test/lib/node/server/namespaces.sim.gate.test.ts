/** Tests the operator's commands and listings for namespaces, and the leader's background work for them. */
import { describe, expect, test } from "vitest";
import { EntryAges } from "../../../../src/lib/node/server/coordinator/entry-ages.ts";
import { POLLED_NAMESPACES_MAX } from "../../../../src/lib/node/server/coordinator/namespace-duties.ts";
import { unknownNamespace } from "../../../../src/lib/service/ports/store.ts";
import {
  DEFAULT_OPERATOR_LIMITS,
  limitList,
  NAMESPACES_MAX,
  NEW_NAMESPACE_LIMITS,
} from "../../../../src/lib/store/limits.ts";
import { clientPage, type ListingPage, lockPage, namespacePage } from "../../../../src/lib/store/listings.ts";
import { REMOVED_KEYS_MAX } from "../../../../src/lib/store/namespaces.ts";
import {
  ClaimState,
  LockKind,
  type LoggedStoreCommand,
  loggedCommands,
  RefusalCode,
  storeCommands,
  storeResults,
} from "../../../../src/lib/wire/store-codec.ts";
import { present } from "../../client/simulated.ts";
import { leaseId, StoreLeader, snapshotOf } from "./store-leader.ts";

function withShop(): StoreLeader {
  const leader = new StoreLeader();
  leader.create("shop");
  return leader;
}

const shopOf = ({ store }: StoreLeader) => present(store.namespaces.get("shop"));
const stateOfClaim = (leader: StoreLeader, namespace: string, client: string) =>
  leader.read(namespace, { awaitClaim: { leaseId: leaseId(client), claim: 1 } }, 60_000);

describe("the operator's commands", () => {
  const limit = (name: string, value: number) => ({ namespace: "shop", limits: [{ name, value }] });
  test.each<[string, LoggedStoreCommand, RefusalCode]>([
    ["a name with a dot", { createNamespace: { namespace: "a.b" } }, RefusalCode.INVALID],
    ["an empty name", { createNamespace: {} }, RefusalCode.INVALID],
    ["a second default", { createNamespace: { namespace: "default" } }, RefusalCode.NAMESPACE_EXISTS],
    ["a name in use", { createNamespace: limit("leases", 5) }, RefusalCode.NAMESPACE_EXISTS],
    [
      "a new namespace with a bad limit",
      { createNamespace: { ...limit("leases", 0), namespace: "b" } },
      RefusalCode.INVALID,
    ],
    ["an unknown limit", { setNamespaceLimits: limit("__proto__", 1) }, RefusalCode.INVALID],
    ["a limit out of range", { setNamespaceLimits: limit("historyBytes", 5) }, RefusalCode.INVALID],
    ["limits of an unknown namespace", { setNamespaceLimits: { namespace: "b" } }, RefusalCode.UNKNOWN_NAMESPACE],
    ["the deletion of default", { deleteNamespace: { namespace: "default" } }, RefusalCode.INVALID],
    [
      "the deletion of an earlier namespace",
      { deleteNamespace: { namespace: "shop", id: 9 } },
      RefusalCode.UNKNOWN_NAMESPACE,
    ],
    [
      "the eviction of an unknown lease",
      { evictClient: { namespace: "shop", leaseId: "x" } },
      RefusalCode.LEASE_EXPIRED,
    ],
    ["an empty command", {}, RefusalCode.INVALID],
  ])("a command is refused, and changes nothing, if it involves %s", (_, command, code) => {
    const leader = withShop();
    const before = snapshotOf(leader.store);
    expect(leader.operator(command)?.refusal?.code).toBe(code);
    expect(snapshotOf(leader.store)).toEqual(before);
  });

  test("creating more than the maximum number of namespaces is refused, and each namespace takes little space in a snapshot", () => {
    const leader = new StoreLeader();
    for (let count = 0; count < NAMESPACES_MAX; count += 1) expect(leader.create(`n${count}`)?.refusal).toBeNull();
    expect(leader.create("more")?.refusal).toMatchObject({ name: "namespaces", value: "1001", allowed: "1000" });
    expect(snapshotOf(leader.store).length / NAMESPACES_MAX).toBeLessThan(300);
  });

  test("the limits of each namespace, including its limit on sessions, survive a snapshot", async () => {
    const leader = new StoreLeader();
    const limits = { ...NEW_NAMESPACE_LIMITS, leases: 3, sessions: 4 };
    expect(leader.create("shop", { leases: 3, sessions: 4 })?.limits?.limits).toEqual(limitList(limits));
    leader.operator({ setNamespaceLimits: { namespace: "default", limits: limitList({ sessions: 7 }) } });
    const next = await leader.successor();
    expect(shopOf(next).limits).toEqual(limits);
    expect(["default", "shop", "other"].map((name) => next.store.sessionLimits(name)?.sessions)).toEqual([
      7,
      4,
      undefined,
    ]);
  });

  test("unlike the operator, an ordinary client can set limits only in the default namespace", () => {
    const leader = withShop();
    const setLimits = { limits: limitList({ leases: 1 }) };
    expect(leader.execute("shop", { setLimits })?.refusal).toMatchObject({ name: "namespace", value: "shop" });
    expect(leader.execute("default", { setLimits })?.limits?.limits).toHaveLength(8);
    expect(shopOf(leader).limits).toEqual(NEW_NAMESPACE_LIMITS);
    const released = storeCommands.encode({ setLimits: { limits: limitList({ sessions: 1 }) } });
    expect(storeResults.decode(leader.store.apply(released, 9))?.refusal?.allowed).toBe(
      "storeBytes, leaseTtlMs, transactionOperations, leases, ephemeralKeys, holders, waiters, watchers",
    );
  });

  test("once the last namespace is deleted and the limits are reset, the snapshot is byte for byte what it was before", () => {
    const leader = new StoreLeader();
    leader.put("default", "k");
    const before = snapshotOf(leader.store);
    leader.create("shop");
    leader.operator({ deleteNamespace: { namespace: "shop" } });
    for (const limits of [{ sessions: 1 }, DEFAULT_OPERATOR_LIMITS])
      leader.operator({ setNamespaceLimits: { namespace: "default", limits: limitList(limits) } });
    expect(snapshotOf(leader.store)).toEqual(before);
  });
});

test("the store's memory use and its memory alarm cover all namespaces", async () => {
  const leader = withShop();
  for (const namespace of ["default", "shop"]) leader.put(namespace, "k");
  expect(leader.store.footprint().bytes).toBe(2 * leader.store.state.memoryBytes);
  leader.operator({ raiseMemoryAlarm: { node: "n1" } });
  for (const each of [leader, await leader.successor()]) expect(each.put("shop", "more")?.refusal?.name).toBe("memory");
});

describe.each(["default", "shop"])("an evicted client in the namespace %s", (namespace) => {
  function evicted(now: boolean): StoreLeader {
    const leader = withShop();
    leader.claim(namespace, "holder");
    leader.execute(namespace, { grantLease: { id: leaseId("waiter"), ttlMs: 60_000 } });
    leader.execute(namespace, { acquire: { lease: { id: leaseId("waiter") }, claim: 1, name: "job" } });
    leader.pass(400);
    expect(leader.renew(namespace, "holder").result?.refusal).toBeNull();
    leader.pass(400);
    leader.operator({ evictClient: { namespace, leaseId: leaseId("holder"), now } });
    return leader;
  }

  /** Keeps trying to renew the evicted client's lease, and returns the time until the waiting client gets the lock. */
  function msUntilGrant(leader: StoreLeader): number {
    const waiter = stateOfClaim(leader, namespace, "waiter");
    const startMs = leader.nowMs;
    while (waiter.result?.claim?.state !== ClaimState.HELD) {
      expect(leader.renew(namespace, "holder").result?.refusal?.code).toBe(RefusalCode.LEASE_EXPIRED);
      leader.pass(100);
      expect(leader.nowMs).toBeLessThan(5000);
    }
    return leader.nowMs - startMs;
  }

  test("cannot renew its lease, keeps its lock until the lease expires, and may return with a new lease", () => {
    const leader = evicted(false);
    expect(msUntilGrant(leader)).toBe(600);
    expect(leader.claim(namespace, "holder2")?.claim?.state).toBe(ClaimState.WAITING);
    expect(leader.renew(namespace, "holder2").result?.refusal).toBeNull();
  });

  test("loses its lock one lease TTL after a new leader takes over, although it keeps trying to renew", async () => {
    expect(msUntilGrant(await evicted(false).successor())).toBe(1000);
  });

  test("loses its lock at once if the eviction has the option `now`", () => {
    expect(msUntilGrant(evicted(true))).toBe(0);
  });
});

describe("the deletion of a namespace", () => {
  const DELETE = { deleteNamespace: { namespace: "shop" } };

  test("makes new and waiting queries and lease renewals fail with an error that names the namespace", () => {
    const leader = withShop();
    leader.claim("shop", "holder");
    leader.claim("shop", "waiter");
    const after = leader.read("shop", { watch: {} }).result?.watch?.cursor ?? null;
    const held = [{ watch: { after } }, { observeElection: { name: "e" } }].map((each) =>
      leader.read("shop", each, 3000),
    );
    held.push(stateOfClaim(leader, "shop", "waiter"));
    leader.operator(DELETE);
    const reads = [...held, leader.renew("shop", "holder"), leader.read("shop", { get: { key: "k" } })];
    expect(reads.map(({ response }) => response)).toEqual(reads.map(() => unknownNamespace("shop")));
    expect(leader.store.sessionLimits("shop")).toBeNull();
  });

  test("keeps the name taken until the leases have run out, and a new leader restarts that wait", async () => {
    const leader = withShop();
    leader.claim("shop", "holder");
    leader.operator(DELETE);
    // Apply a leader's command that was issued before the deletion began. It must not complete the deletion.
    leader.operator({ namespaceCommand: { namespace: "shop", id: shopOf(leader).id, command: { elapsedMs: 1 } } });
    leader.pass(900);
    const next = await leader.successor();
    next.pass(990);
    expect(next.renew("shop", "holder").response?.type).toBe("error");
    expect(next.create("shop")?.refusal?.code).toBe(RefusalCode.NAMESPACE_DELETING);
    next.pass(20);
    expect(next.create("shop")?.refusal).toBeNull();
  });

  test("removes the keys in bounded steps, which the next leader continues from a snapshot", async () => {
    const leader = withShop();
    for (let batch = 0; batch < 50; batch += 1) {
      const writes = Array.from({ length: 100 }, (_, at) => ({ key: `${batch}/${at}` }));
      leader.execute("shop", { transaction: { writes } });
    }
    leader.store.applyLoggedCommand(loggedCommands.encode(DELETE), ++leader.index);
    leader.poll();
    expect(shopOf(leader).state.keys.size).toBe(5000 - REMOVED_KEYS_MAX);
    const next = await leader.successor();
    expect([next.issued, next.store.namespaces.get("shop"), next.store.footprint().bytes]).toEqual([
      ["shop", "shop"],
      null,
      next.store.state.memoryBytes,
    ]);
  });

  test("leaves nothing to a new namespace of the same name, and a late command for the old namespace does not affect the new one", () => {
    const leader = withShop();
    const { id } = shopOf(leader);
    const after = leader.read("shop", { watch: {} }).result?.watch?.cursor ?? null;
    leader.put("shop", "old");
    leader.operator(DELETE);
    leader.create("shop");
    leader.put("shop", "new", "v", 5000);
    leader.pass(100);
    leader.operator({ namespaceCommand: { namespace: "shop", id, command: { elapsedMs: 60_000 } } });
    const { watch } = leader.read("shop", { watch: { after } }).result ?? {};
    expect(watch).toMatchObject({ reset: true, entries: [{ key: "new" }] });
  });
});

describe("the leader's work for many namespaces", () => {
  const names = Array.from({ length: 100 }, (_, at) => `n${at}`);

  test("a write in one namespace costs the leader no extra work for idle namespaces", () => {
    const readingsOfPut = (others: readonly string[]) => {
      const leader = withShop();
      for (const name of others) leader.create(name);
      for (const name of others) leader.claim(name, "holder");
      leader.pass(100);
      const before = leader.clockReadings;
      leader.put("shop", "k");
      return leader.clockReadings - before;
    };
    expect(readingsOfPut(names)).toBe(readingsOfPut(["one"]));
  });

  test("the leader handles the expired leases of a limited number of namespaces in one step, and reaches all of them in later steps", () => {
    const leader = new StoreLeader();
    for (const name of names) leader.create(name);
    for (const name of names) leader.claim(name, "holder");
    leader.nowMs = 2000;
    expect(leader.poll()).toBe(POLLED_NAMESPACES_MAX);
    leader.settle();
    expect([leader.issued.toSorted(), leader.coordinator.wakeAtMs]).toEqual([
      names.toSorted(),
      Number.POSITIVE_INFINITY,
    ]);
  });

  test("when a key expires, the leader writes log entries only for that key's namespace", () => {
    const leader = withShop();
    leader.create("billing");
    leader.put("shop", "k", "v", 500);
    leader.pass(500);
    expect(shopOf(leader).state.keys.size).toBe(1);
    leader.pass(100);
    expect([shopOf(leader).state.keys.size, new Set(leader.issued)]).toEqual([0, new Set(["shop"])]);
  });
});

describe("a node's log messages about namespaces", () => {
  const warnings = ({ logged }: StoreLeader) => logged.filter(({ level }) => level === "warn");
  function manage(leader: StoreLeader): void {
    leader.create("shop");
    for (const _ of [1, 2])
      leader.operator({ setNamespaceLimits: { namespace: "shop", limits: limitList({ leases: 9 }) } });
    leader.claim("shop", "x");
    leader.operator({ evictClient: { namespace: "shop", leaseId: leaseId("x"), now: true } });
    leader.operator({ deleteNamespace: { namespace: "shop" } });
    leader.operator({ namespaceCommand: { namespace: "shop", id: 1, command: {} } });
  }

  test("a follower logs a warning for each creation, change of limits, eviction and deletion", () => {
    const follower = new StoreLeader();
    follower.term = null;
    manage(follower);
    expect(warnings(follower)).toMatchObject([
      { message: "a namespace was created", values: { namespace: "shop", index: 1 } },
      { values: { by: "operator", from: { leases: 2000 }, to: { leases: 9 } } },
      { message: "a client was evicted", values: { client: "x", now: true } },
      { message: expect.stringContaining("is being deleted") },
      { message: "a namespace was deleted" },
    ]);
  });

  test("a node that replays its Raft log after a restart logs the old changes only at debug level", () => {
    const restarted = new StoreLeader({ storedIndex: 100 });
    manage(restarted);
    expect([warnings(restarted).length, restarted.logged.length]).toEqual([0, 5]);
  });

  test("a client that keeps changing the limits causes only one log line a second, and the last line has the final value", () => {
    const leader = new StoreLeader();
    for (let leases = 1; leases <= 100; leases += 1)
      leader.store.apply(storeCommands.encode({ setLimits: { limits: limitList({ leases }) } }), leases) &&
        leader.poll();
    leader.nowMs += 1000;
    leader.poll();
    expect(warnings(leader).map(({ values }) => values)).toMatchObject([
      { by: "client", from: { leases: 20_000 }, to: { leases: 1 }, changes: 1 },
      { by: "client", from: { leases: 1 }, to: { leases: 100 }, changes: 99 },
    ]);
  });
});

describe("the operator's listings", () => {
  const ageOf = (leader: StoreLeader) => (revision: number) => leader.coordinator.ageOf(revision);
  const jobOf = (leader: StoreLeader) =>
    lockPage(shopOf(leader), { kind: LockKind.LOCK, prefix: "j", after: "" }, ageOf(leader)).items[0];

  function pages<Item>(pageAfter: (after: string) => ListingPage<Item>): (readonly Item[])[] {
    const all = [pageAfter("")];
    for (let next = all[0]?.next; typeof next === "string"; next = all.at(-1)?.next) all.push(pageAfter(next));
    for (const page of all) expect(JSON.stringify(page).length).toBeLessThan(70_000);
    return all.map(({ items }) => items);
  }

  test("the pages hold each namespace, client and lock once, in the order of their names", () => {
    const leader = withShop();
    const names = Array.from({ length: 500 }, (_, at) => `n${(at * 7) % 500}`);
    for (const name of names) {
      leader.create(name);
      leader.execute("shop", { grantLease: { id: leaseId(name), ttlMs: 1000, client: name } });
      leader.execute("shop", { acquire: { lease: { id: leaseId(name) }, claim: 1, name } });
    }
    const shop = shopOf(leader);
    const namespaces = pages((after) => namespacePage(leader.store.namespaces, after, () => 0));
    const clients = pages((after) => clientPage(shop, { client: null, after }, ageOf(leader)));
    const locks = pages((after) => lockPage(shop, { kind: LockKind.LOCK, prefix: "", after }, ageOf(leader)));
    for (const { length } of [namespaces, clients, locks]) expect(length).toBeGreaterThan(1);
    expect(namespaces.flat().map(({ name }) => name)).toEqual(["default", ...names.toSorted(), "shop"]);
    expect(namespaces.flat().at(-1)).toMatchObject({ id: 1, leases: 500, holders: 500, waiters: 0 });
    expect(clients.flat().map(({ client }) => client)).toEqual(names.toSorted());
    expect(locks.flat().map(({ name }) => name)).toEqual(names.toSorted());
    expect(clientPage(shop, { client: "n1", after: "" }, ageOf(leader)).items).toMatchObject([
      { client: "n1", claims: 1 },
    ]);
  });

  test("a new leader lists the correct ages of locks and clients that appeared while it was a follower", () => {
    const node = new StoreLeader();
    node.term = null;
    node.create("shop");
    node.claim("shop", "holder");
    node.pass(5000);
    node.claim("shop", "waiter");
    node.pass(2000);
    node.term = 2;
    node.settle();
    expect(jobOf(node)).toMatchObject({ holders: [{ ageMs: 7000, mayBeOlder: false }], waiters: [{ ageMs: 2000 }] });
    node.execute("shop", { release: { lease: { id: leaseId("holder") }, claim: 1 } });
    expect(jobOf(node)?.holders).toMatchObject([{ client: "waiter", ageMs: 0 }]);
    expect(clientPage(shopOf(node), { client: "holder", after: "" }, ageOf(node)).items).toMatchObject([
      { ageMs: 7000 },
    ]);
  });

  test("a lock loaded from a snapshot is listed with the time since the load as its age, marked mayBeOlder", async () => {
    const leader = withShop();
    const node = new StoreLeader();
    for (const client of ["holder", "waiter"]) leader.claim("shop", client);
    node.term = null;
    node.pass(9000);
    node.store.namespaces = (await leader.successor()).store.namespaces;
    node.index = leader.index;
    node.settle();
    node.pass(500);
    const age = { ageMs: 500, mayBeOlder: true };
    expect(jobOf(node)).toMatchObject({ holders: [age], waiters: [age] });
  });

  test("the estimated age of a log entry is never too high and at most 2% too low, even after days of entries", () => {
    const ages = new EntryAges(0, 0);
    const count = 200_000;
    for (let index = 1; index <= count; index += 1) ages.applied(index, index * 1000);
    for (let index = 1; index < count; index += 997) {
      const share = ages.ageOf(index, count * 1000).ageMs / ((count - index) * 1000);
      expect(share <= 1 && share >= 0.98, `${share} at ${index}`).toBe(true);
    }
  });
});
