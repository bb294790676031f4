import { expect, test } from "vitest";
import type { NatsLink } from "../../../../src/lib/nats/link.ts";
import { StoreCoordinator } from "../../../../src/lib/node/server/coordinator/coordinator.ts";
import { atOnce } from "../../../../src/lib/service/ports/client-listener.ts";
import { Store } from "../../../../src/lib/store/store.ts";
import { LockKind, type StoreQuery, storeCommands, storeQueries } from "../../../../src/lib/wire/store-codec.ts";

const LEASE = "a".repeat(32);

/** Returns whether `query` needs a quorum check, on a node whose store has granted a lock to claim 1 of `LEASE`. */
function needsQuorum(query: StoreQuery, leadingTerm: number | null = 1): boolean {
  const store = new Store();
  store.apply(storeCommands.encode({ grantLease: { id: LEASE, ttlMs: 5000 } }), 1);
  const acquire = { lease: { id: LEASE }, claim: 1, kind: LockKind.LOCK, name: "job", limit: 1 };
  store.apply(storeCommands.encode({ acquire }), 2);
  const coordinator = new StoreCoordinator({
    store,
    clusterName: "c",
    machineState: () => null,
    host: { leadingTerm: () => leadingTerm, appliedIndex: () => 2, isCaughtUp: () => true, requestPoll: () => {} },
    link: { watch: () => {} } as unknown as NatsLink,
    clock: { nowMs: () => 0 },
    randomHex: () => LEASE,
  });
  return coordinator.open(storeQueries.encode(query), { waitMs: 0, isLinearizable: true, enqueue: atOnce }, () => {})
    .needsQuorum;
}

test("a leader may answer a query about a known lock claim without confirming its quorum, but must confirm it for other reads", () => {
  expect(needsQuorum({ awaitClaim: { leaseId: LEASE, claim: 1 } })).toBe(false);
  expect(needsQuorum({ awaitClaim: { leaseId: LEASE, claim: 2 } })).toBe(true);
  expect(needsQuorum({ awaitClaim: { leaseId: LEASE, claim: 1 } }, null)).toBe(true);
  expect(needsQuorum({ renewLease: { lease: { id: LEASE } } })).toBe(true);
  expect(needsQuorum({ observeElection: { name: "job" } })).toBe(true);
});
