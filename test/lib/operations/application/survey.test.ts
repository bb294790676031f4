/** What a node finds out about its clients' limits, waits and expired leases, in virtual time. */
import { expect, test } from "vitest";
import { isClientFindings } from "../../../../src/lib/operations/application/finding-checks.ts";
import type { ClientFindings } from "../../../../src/lib/operations/application/findings.ts";
import { surveyClients } from "../../../../src/lib/operations/application/survey.ts";
import { RepeatedReading } from "../../../../src/lib/operations/jobs/repeated-reading.ts";
import { LockKind } from "../../../../src/lib/wire/store-codec.ts";
import { leaseId, StoreLeader } from "../../node/server/store-leader.ts";

function findingsOf({ store, coordinator }: StoreLeader): ClientFindings {
  const survey = surveyClients(store.namespaces, coordinator);
  let step = survey.next();
  while (!step.done) step = survey.next();
  expect(isClientFindings(JSON.parse(JSON.stringify(step.value)))).toBe(true);
  return step.value;
}

let ids = 0;

function clientOf(leader: StoreLeader, client: string, { namespace = "default", ttlMs = 600_000 } = {}) {
  const lease = { id: leaseId(`lease-${++ids}`) };
  leader.execute(namespace, { grantLease: { ...lease, ttlMs, client } });
  return {
    lease,
    claim: (name: string, more = {}) => leader.execute(namespace, { acquire: { lease, claim: ++ids, name, ...more } }),
    claimAll: (...names: string[]) => leader.execute(namespace, { acquireLocks: { lease, claim: ++ids, names } }),
    announce: (key: string) =>
      leader.execute(namespace, {
        transaction: { lease, writes: [{ key, value: Buffer.from("v"), ephemeral: true }] },
      }),
  };
}

test("a lock with a waiter is named once its holder has held it for more than 10 s, however short the wait is", () => {
  const leader = new StoreLeader();
  clientOf(leader, "web-1").claim("orders");
  leader.pass(5000);
  clientOf(leader, "web-2").claim("orders");
  leader.pass(4000);
  clientOf(leader, "web-3").claim("orders");
  leader.pass(1000);
  expect(findingsOf(leader)).toEqual({});
  leader.pass(500);
  const wait = { ageMs: 5500, mayBeOlder: false };
  const holder = { client: "web-1", ageMs: 10_500, mayBeOlder: false };
  const items = [{ namespace: "default", name: "orders", kind: "lock", waiters: 2, wait, holders: 1, holder }];
  expect(findingsOf(leader)).toEqual({ longWaits: { count: 1, items } });
});

test("a lock is named once a request has waited for more than 10 s, although each holder is quick", () => {
  const leader = new StoreLeader();
  const first = clientOf(leader, "web-1");
  for (const client of [first, clientOf(leader, "web-2"), clientOf(leader, "web-3")]) client.claim("orders");
  leader.pass(6000);
  leader.execute("default", { revokeLease: first.lease });
  leader.pass(5000);
  expect(findingsOf(leader).longWaits?.items).toMatchObject([
    { wait: { ageMs: 11_000 }, holder: { client: "web-2", ageMs: 5000 } },
  ]);
});

test("a semaphore with one long holder is no finding while its other slots change hands", () => {
  const leader = new StoreLeader();
  clientOf(leader, "batch").claim("api", { limit: 2 });
  leader.pass(60_000);
  for (const client of ["web-1", "web-2"]) clientOf(leader, client).claim("api", { limit: 2 });
  expect(findingsOf(leader)).toEqual({});
  leader.pass(11_000);
  expect(findingsOf(leader).longWaits?.items).toMatchObject([{ name: "api", holder: { client: "batch" } }]);
});

test("a long wait is listed before longer holds", () => {
  const leader = new StoreLeader();
  const holder = clientOf(leader, "web-1");
  const waiter = clientOf(leader, "web-2");
  const batches = ["a", "b", "c", "d", "e"];
  for (const name of batches) holder.claim(name);
  leader.pass(60_000);
  for (const client of [holder, waiter]) client.claim("checkout");
  leader.pass(11_000);
  for (const name of batches) waiter.claim(name);
  const { count, items } = findingsOf(leader).longWaits ?? {};
  expect([count, items?.[0]?.name]).toEqual([6, "checkout"]);
});

test("an election's candidates and a lock without waiters are no finding, and a lock with room is not blamed for a held one", () => {
  const leader = new StoreLeader();
  const first = clientOf(leader, "web-1");
  const second = clientOf(leader, "web-2");
  for (const client of [first, second]) client.claim("leader", { kind: LockKind.ELECTION });
  first.claim("alone");
  first.claim("held");
  first.claim("shared", { limit: 2 });
  const names = ["free", "shared", "held"];
  leader.execute("default", { acquireLocks: { lease: second.lease, claim: ++ids, names, limit: 2 } });
  leader.pass(60_000);
  expect(findingsOf(leader).longWaits).toMatchObject({ count: 1, items: [{ name: "held" }] });
});

test("a node that has loaded the claims from a snapshot says that their ages are lower bounds", async () => {
  const leader = new StoreLeader();
  for (const client of ["web-1", "web-2"]) clientOf(leader, client).claim("migrate", { kind: LockKind.ONCE });
  const next = await leader.successor();
  next.pass(11_000);
  expect(findingsOf(next).longWaits?.items).toMatchObject([
    { kind: "once", wait: { ageMs: 11_000, mayBeOlder: true } },
  ]);
});

test("of 10,000 locks with long waits, a survey counts all, lists the five longest, and lets other work in between", async () => {
  const leader = new StoreLeader();
  const holder = clientOf(leader, "web-1");
  const waiter = clientOf(leader, "web-2");
  const names = Array.from({ length: 10_000 }, (_, at) => `lock-${at}`);
  for (const [at, name] of names.toReversed().entries()) {
    holder.claim(name);
    waiter.claim(name);
    if (at < 5) leader.pass(1000);
  }
  leader.pass(11_000);
  let pauses = 0;
  const afterInput = (callback: () => void): void => {
    pauses += 1;
    queueMicrotask(callback);
  };
  const survey = () => surveyClients(leader.store.namespaces, leader.coordinator);
  const { longWaits } = await new RepeatedReading({ nowMs: () => 0, afterInput }, survey).refresh();
  expect(longWaits?.count).toBe(10_000);
  expect(longWaits?.items.map(({ name }) => name)).toEqual(names.slice(-5).reverse());
  expect(pauses).toBe(3);
});

test("a limit is named from 90% of its use, with the client that uses most, and clients of one name count together", () => {
  const leader = new StoreLeader();
  leader.create("shop", { holders: 10, waiters: 3, leases: 5, ephemeralKeys: 2 });
  const inShop = (name: string) => clientOf(leader, name, { namespace: "shop" });
  const modest = inShop("modest");
  const hog = inShop("hog");
  modest.claim("a");
  modest.claim("b");
  hog.claimAll("c", "d", "e", "f", "g", "h");
  modest.announce("one");
  hog.announce("two");
  expect(findingsOf(leader)).toEqual({});
  modest.claim("i");
  hog.claim("a");
  modest.claimAll("c", "d");
  modest.announce("three");
  for (let count = 0; count < 3; count += 1) inShop("leak");
  expect(findingsOf(leader).limits?.items).toEqual(
    [
      { limit: "leases", used: 5, allowed: 5, client: "leak", usedByClient: 3 },
      { limit: "waiters", used: 3, allowed: 3, client: "modest", usedByClient: 2 },
      { limit: "ephemeralKeys", used: 2, allowed: 2, client: "modest", usedByClient: 2 },
      { limit: "holders", used: 9, allowed: 10, client: "hog", usedByClient: 6 },
    ].map((reached) => ({ namespace: "shop", ...reached })),
  );
});

test.each(["default", "shop"])(
  "a lease that expires in %s while its client holds something is reported for ten minutes, also after a leader change",
  (namespace) => {
    const leader = new StoreLeader();
    leader.create("shop");
    const shortLived = (name: string) => clientOf(leader, name, { namespace, ttlMs: 1000 });
    clientOf(leader, "alive", { namespace }).claim("busy");
    const dead = shortLived("dead");
    dead.claimAll("a", "b", "c", "d");
    dead.claim("busy");
    dead.announce("here");
    shortLived("idle");
    shortLived("waiting").claim("busy");
    const closed = shortLived("closed");
    closed.claim("e");
    leader.execute(namespace, { revokeLease: closed.lease });
    const evicted = shortLived("evicted");
    evicted.claim("f");
    leader.operator({ evictClient: { namespace, leaseId: evicted.lease.id } });
    leader.pass(5000);
    leader.term = 2;
    leader.settle();
    const lost = { held: 4, names: ["a", "b", "c"], ephemeralKeys: 1 };
    const items = [{ namespace, client: "dead", ttlMs: 1000, agoMs: 4000, ...lost }];
    expect(findingsOf(leader)).toEqual({ expiredLeases: { count: 1, items } });
    leader.nowMs += 596_001;
    expect(findingsOf(leader)).toEqual({});
  },
);

test("a node that replays an expiry from its disk does not report it as recent", () => {
  const leader = new StoreLeader({ storedIndex: 100 });
  leader.claim("default", "dead");
  leader.pass(2000);
  expect(leader.store.state.leases.size).toBe(0);
  expect(findingsOf(leader)).toEqual({});
});

test("a node remembers at most 1,000 expired leases, and lists the latest five", () => {
  const leader = new StoreLeader();
  for (let at = 0; at < 1200; at += 1) clientOf(leader, `web-${at}`, { ttlMs: 1000 }).claim(`lock-${at}`);
  leader.pass(2000);
  const { count, items = [] } = findingsOf(leader).expiredLeases ?? {};
  expect(count).toBe(1000);
  expect(items.map(({ client }) => client)).toEqual([1199, 1198, 1197, 1196, 1195].map((at) => `web-${at}`));
});

test.each([
  ["prefixes", { prefixes: ["_graft/", "z/", "a/"], keys: ["mode"] }, ["boss"], "a/"],
  ["keys", { prefixes: ["_graft/"], keys: ["mode", "z", "a"] }, ["boss"], "a"],
  ["elections", { prefixes: ["_graft/"], keys: ["mode"] }, ["boss", "z", "a"], "a"],
])("at the limit watchers, the example for a client that leaks %s is the newest of them", (_, many, names, watched) => {
  const leader = new StoreLeader();
  leader.create("shop", { watchers: 5 });
  const first = leader.read("shop", { watch: { prefix: "" } }, 500);
  leader.settle();
  leader.read("shop", { watchMany: { ...many, after: [first.result?.watch?.cursor ?? {}] } }, 5000);
  for (const name of names) leader.read("shop", { observeElection: { name } }, 5000);
  expect(findingsOf(leader).limits?.items).toMatchObject([{ limit: "watchers", usedByClient: 5, watched }]);
});
