/** The client's view of its lease when its event loop is blocked, so that timers and answers are handled late. */

import { expect, test } from "vitest";
import type { StoreAccess } from "../../../../src/lib/client/calls/store-access.ts";
import { ClientLease } from "../../../../src/lib/client/lease/lease.ts";
import { LeaseTtl } from "../../../../src/lib/client/lease/lease-ttl.ts";
import { ClusterTiming } from "../../../../src/lib/client/session/cluster-timing.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";
import { deferred } from "../simulated.ts";

const microtasks = () => new Promise(setImmediate);

/** Returns a lease of 1000 ms whose first renewal was sent at 250 ms and is unanswered. */
async function renewing() {
  const clock = new VirtualClock();
  const renewals: (() => void)[] = [];
  const query = () => {
    const { promise, resolve } = deferred();
    renewals.push(resolve);
    return promise.then(() => ({ claimCount: 0 }));
  };
  const store = { execute: async () => ({}), query } as unknown as StoreAccess;
  const lease = new ClientLease(
    { id: "a" },
    new LeaseTtl({ ttlMs: 1000 }, new ClusterTiming(), () => {}),
    store,
    clock,
  );
  const seen: boolean[] = [];
  lease.onChange(() => seen.push(lease.isValid));
  await microtasks();
  clock.pass(250);
  const answer = (at: number) => {
    renewals[at]?.();
    return microtasks();
  };
  return { lease, clock, seen, answer };
}

test("a client whose event loop was blocked reads the renewal answer that arrived meanwhile, and keeps its lease", async () => {
  const { clock, seen, answer } = await renewing();
  clock.freeze(750);
  clock.fireDue();
  await answer(0);
  clock.settle();
  expect(seen).toEqual([true]);
});

test("a client whose event loop was blocked gives up its expired lease in the same event-loop turn if no renewal answer has arrived", async () => {
  const { clock, seen } = await renewing();
  clock.freeze(750);
  clock.fireDue();
  clock.settle();
  expect(seen).toEqual([true, false]);
});

test("a client whose event loop was blocked for a whole TTL gives up its lease at once, without waiting for the renewal's answer", async () => {
  const { clock, seen } = await renewing();
  clock.freeze(1000);
  clock.fireDue();
  expect(seen).toEqual([true, false]);
});

test("a renewal answer that comes too late to extend the lease does not keep listeners from learning that the lease has expired", async () => {
  const { clock, seen, answer } = await renewing();
  clock.freeze(1000);
  await answer(0);
  expect(seen).toEqual([true, false]);
});

test("when a renewal answer revives a lease that has only just run out, nextRenewal resolves and listeners see no expiry", async () => {
  const { lease, clock, seen, answer } = await renewing();
  clock.freeze(750);
  expect(lease.isValid).toBe(false);
  let isWoken = false;
  void lease.nextRenewal(new AbortController().signal).then(() => (isWoken = true));
  await answer(0);
  expect({ isWoken, isValid: lease.isValid, seen }).toEqual({ isWoken: true, isValid: true, seen: [true] });
});

test("nextRenewal resolves when the lease ends, so its caller does not wait for ever", async () => {
  const { lease } = await renewing();
  const woken = lease.nextRenewal(new AbortController().signal);
  lease.end();
  await expect(woken).resolves.toBeUndefined();
});
