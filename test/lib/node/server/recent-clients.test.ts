/** The leader's list of the clients that have used it lately. */
import { expect, test } from "vitest";
import { ClientAccounts } from "../../../../src/lib/node/server/flow/client-accounts.ts";

const clientsAt = (accounts: ClientAccounts, nowMs: number, namespace: string | null = null): string[] =>
  accounts.recent(namespace, nowMs).items.map(({ client }) => client);

test("a client is listed from its first request until it has been quiet for a whole period, the busiest first", () => {
  const accounts = new ClientAccounts(0);
  accounts.of("few.1", 1000).requests += 1;
  accounts.of("many.1", 1000, "shop").requests += 50;
  expect(clientsAt(accounts, 2000)).toEqual(["many", "few"]);
  expect(clientsAt(accounts, 2000, "default")).toEqual(["few"]);
  accounts.of("many.2", 10_000, "shop").requests += 25;
  expect(accounts.recent("shop", 15_000).items).toMatchObject([{ requestsPerSecond: 5, leaseId: null }]);
  expect(clientsAt(accounts, 20_000)).toEqual(["many"]);
});

test("an idle hour neither keeps an old client in the list nor lowers the rate of a new one", () => {
  const accounts = new ClientAccounts(0);
  accounts.of("old.1", 0).requests += 1;
  accounts.of("new.1", 3_600_000).requests += 100;
  expect(accounts.recent(null, 3_602_000)).toMatchObject({ count: 1, items: [{ requestsPerSecond: 50 }] });
});

test("a client with a few slow commands comes before one with many quick requests", () => {
  const accounts = new ClientAccounts(0);
  accounts.of("quick.1", 0).requests += 1000;
  const slow = accounts.of("slow.1", 9000);
  slow.requests += 1;
  accounts.noteSession(42, slow);
  accounts.of("quick.2", 10_000);
  accounts.chargeSession(42, 3000);
  expect(accounts.recent(null, 12_000).items).toMatchObject([{ client: "slow", cpuRatio: 0.25 }, { client: "quick" }]);
});

test.each([
  ["short", "web", 500],
  ["long", "\u0001".repeat(256), 79],
])("of 2,000 clients with %s names, the list has the busiest and counts all", (_, name, listed) => {
  const accounts = new ClientAccounts(0);
  for (let n = 1; n <= 2000; n += 1) Object.assign(accounts.of(`c${n}.1`, 0), { name, requests: n });
  const { items, count } = accounts.recent(null, 1000);
  expect([items.length, items[0]?.client, count]).toEqual([listed, "c2000", 2000]);
});
