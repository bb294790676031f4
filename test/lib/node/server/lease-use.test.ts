/** The leader's measurement of each client, as `graft clients` looks it up by lease. */
import { expect, test } from "vitest";
import { ClientAccounts } from "../../../../src/lib/node/server/flow/client-accounts.ts";

test("a lease shows its own client's load in the last complete period, and no load from another namespace", () => {
  const accounts = new ClientAccounts(0);
  Object.assign(accounts.of("a.1", 0, "shop"), { leaseId: "x", requests: 50 });
  Object.assign(accounts.of("b.1", 0, "mail"), { leaseId: "x", requests: 10 });
  expect(accounts.useOfLease("shop", "x", 9999)).toBeNull();
  expect(accounts.useOfLease("shop", "x", 10_000)).toMatchObject({ client: "a", requestsPerSecond: 5 });
  expect(accounts.useOfLease("default", "x", 10_000)).toBeNull();
  expect(accounts.useOfLease("shop", "x", 20_000)).toBeNull();
});
