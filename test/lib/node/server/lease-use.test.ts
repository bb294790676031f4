/** Tests how `graft clients` finds the load that the leader has measured for a client, given the client's lease. */
import { expect, test } from "vitest";
import { ClientAccounts } from "../../../../src/lib/node/server/flow/client-accounts.ts";

test("useOfLease returns the recent request rate of the client that holds a given lease in a given namespace", () => {
  const accounts = new ClientAccounts(0);
  Object.assign(accounts.of("a.1", 0, "shop"), { leaseId: "x", requests: 50 });
  Object.assign(accounts.of("b.1", 0, "mail"), { leaseId: "x", requests: 10 });
  expect(accounts.useOfLease("shop", "x", 9999)).toBeNull();
  expect(accounts.useOfLease("shop", "x", 10_000)).toMatchObject({ client: "a", requestsPerSecond: 5 });
  expect(accounts.useOfLease("default", "x", 10_000)).toBeNull();
  expect(accounts.useOfLease("shop", "x", 20_000)).toBeNull();
});
