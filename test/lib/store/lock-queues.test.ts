/**
 * Tests shared locks, locks on several names and semaphores with different limits in the store. The tests send raw
 * protobuf commands, as a client in another language would.
 */
import { Readable } from "node:stream";
import fc from "fast-check";
import { expect, test } from "vitest";
import { CLAIM_NAMES_MAX, SEMAPHORE_LIMIT_MAX as SHARED } from "../../../src/lib/store/limits.ts";
import { Store } from "../../../src/lib/store/store.ts";
import {
  ClaimState,
  type ExtendedCommand,
  extendedCommands,
  LockKind,
  leaderCommands,
  RefusalCode,
  storeResults,
} from "../../../src/lib/wire/store-codec.ts";

const lease = { id: "x".repeat(16) };
const bytesOf = (store: Store) => Buffer.concat([...store.snapshot()]);

/** Returns a store with one lease, and functions that request and release locks. Requests are numbered from 1. */
function rig() {
  const store = new Store();
  let index = 0;
  let claims = 0;
  const apply = (command: ExtendedCommand) => {
    const bytes = extendedCommands.encode(command);
    const result = command.acquireLocks ? store.applyExtendedCommand(bytes, ++index) : store.apply(bytes, ++index);
    return storeResults.decode(result);
  };
  apply({ grantLease: { ...lease, ttlMs: 1000 } });
  return {
    store,
    apply,
    acquire: (names: string[], limit = 1, ifAvailable = false) =>
      apply({ acquireLocks: { lease, claim: ++claims, names, limit, ifAvailable } }),
    /** Sends the older command `Acquire` (feature level 2). All such requests for one lock must have the same limit. */
    acquireStrict: (name: string, limit = 1) => apply({ acquire: { lease, claim: ++claims, name, limit } }),
    release: (claim: number) => apply({ release: { lease, claim } }),
    holders: () =>
      store.state.queues
        .claimsOf(lease.id)
        .flatMap(({ id, token }) => (token === 0 ? [] : [id]))
        .sort(),
    reload: () => store.restore(Readable.from([bytesOf(store)])),
  };
}

test("readers share a lock, a writer waits for them, and later readers wait behind the writer", () => {
  const { acquire, acquireStrict, release, holders } = rig();
  acquire(["a"], SHARED);
  acquire(["a"], SHARED);
  acquireStrict("a");
  acquire(["a"], SHARED);
  acquire(["a"], SHARED);
  const seen = [holders()];
  for (const claim of [1, 2, 3]) seen.push(release(claim) ? holders() : []);
  expect(seen).toEqual([[1, 2], [2], [3], [4, 5]]);
});

test("readers behind a waiting writer are granted when the writer gives up", () => {
  const { acquire, release, holders } = rig();
  for (const limit of [SHARED, 1, SHARED]) acquire(["a"], limit);
  release(2);
  expect(holders()).toEqual([1, 3]);
});

test("a request for several locks holds none until it can hold all, and keeps its place in the queue of each lock", () => {
  const { store, acquire, release, holders } = rig();
  acquire(["b"]);
  acquire(["a", "b"]);
  expect(acquire(["a"], 1, true)?.claim?.state).toBe(ClaimState.BUSY);
  acquire(["a"]);
  expect([holders(), store.state.queues.lock(LockKind.LOCK, "a")?.holders.size]).toEqual([[1], 0]);
  release(1);
  expect(holders()).toEqual([2]);
  release(2);
  expect(holders()).toEqual([4]);
});

test("when a shared request for locks A and B is granted, a shared request that waited behind it for B is granted too", () => {
  const { acquire, release, holders } = rig();
  acquire(["a"]);
  acquire(["a", "b"], SHARED);
  acquire(["b"], SHARED);
  release(1);
  expect(holders()).toEqual([2, 3]);
});

test("when requests for one semaphore give different limits, the smallest limit among the holders and the next waiter applies", () => {
  const { acquire, release, holders } = rig();
  for (const limit of [2, 4, 4, 4, 3]) acquire(["a"], limit);
  const seen = [holders()];
  for (const claim of [1, 2]) seen.push(release(claim) ? holders() : []);
  expect(seen).toEqual([
    [1, 2],
    [2, 3, 4],
    [3, 4, 5],
  ]);
});

test("the old Acquire command is refused if its semaphore limit differs from another Acquire's, but may differ from an AcquireLocks command's", async () => {
  const { acquire, acquireStrict, release, reload } = rig();
  acquire(["a"], 8);
  expect(acquireStrict("a", 4)?.claim?.state).toBe(ClaimState.HELD);
  await reload();
  const refusal = { code: RefusalCode.INVALID, name: "limit", value: "8", allowed: "4, as long as the lock is in use" };
  expect(acquireStrict("a", 8)?.refusal).toMatchObject(refusal);
  release(2);
  expect(acquireStrict("a", 5)?.claim?.state).toBe(ClaimState.HELD);
});

test("an AcquireLocks command is refused as unknown if it is sent in the older format of feature level 2", () => {
  const { store } = rig();
  const command = extendedCommands.encode({ acquireLocks: { lease, claim: 1, names: ["a"] } });
  expect(storeResults.decode(store.apply(command, 9))?.refusal).toMatchObject({ name: "command" });
});

test.each([
  ["no name", [], 1, "names"],
  ["too many names", Array.from({ length: CLAIM_NAMES_MAX + 1 }, (_, at) => `n${at}`), 1, "names"],
  ["a name twice", ["a", "b", "a"], 1, "name"],
  ["an empty name", ["a", ""], 1, "name"],
  ["a limit above the maximum", ["a"], SHARED + 1, "limit"],
])("a claim with %s is refused with an error that names the field, and changes nothing", (_, names, limit, name) => {
  const { store, acquire } = rig();
  const before = bytesOf(store);
  expect(acquire(names, limit)?.refusal).toMatchObject({ code: RefusalCode.INVALID, name });
  expect(bytesOf(store)).toEqual(before);
});

test("a request for several locks counts towards the limits on holders and waiters once for each lock", () => {
  const { apply, acquire } = rig();
  apply({ setLimits: { limits: ["holders", "waiters"].map((name) => ({ name, value: 3 })) } });
  acquire(["a", "b"]);
  expect(acquire(["c", "d"])?.refusal).toMatchObject({ name: "holders", value: "4" });
  acquire(["a", "c"]);
  expect(acquire(["b", "d"])?.refusal).toMatchObject({ name: "waiters", value: "4" });
});

test("when one release grants a lock to more readers than the store's limit on holders, the extra readers count as waiters", () => {
  const { apply, acquire, acquireStrict, release } = rig();
  apply({ setLimits: { limits: ["holders", "waiters"].map((name) => ({ name, value: 3 })) } });
  for (const name of "abc") acquire([name]);
  for (let reader = 0; reader < 3; reader++) acquire(["a"], SHARED);
  release(1);
  expect(acquire(["b"], SHARED)?.claim?.state).toBe(ClaimState.WAITING);
  expect([acquire(["b"], SHARED), acquireStrict("b", 9)]).toMatchObject(
    Array(2).fill({ refusal: { name: "waiters" } }),
  );
});

test("while the store temporarily grants no locks, shared requests wait, and are granted when that pause ends", async () => {
  const { store, acquire, holders, reload } = rig();
  store.state.queues.pause(100);
  acquire(["a", "b"], SHARED);
  acquire(["b"], SHARED);
  expect([acquire(["c"], SHARED, true)?.claim?.state, holders()]).toEqual([ClaimState.BUSY, []]);
  await reload();
  store.applyLeaderCommand(leaderCommands.encode({ elapsedMs: 100 }), 50);
  expect(holders()).toEqual([1, 2]);
});

test("a shared request waits while the lock already has the maximum number of holders", () => {
  const { store, acquire, release } = rig();
  acquire(["a"]);
  for (let reader = 0; reader <= SHARED; reader++) acquire(["a"], SHARED);
  release(1);
  expect([store.state.queues.holderCount, store.state.queues.waiterCount]).toEqual([SHARED, 1]);
});

interface ModelClaim {
  readonly id: number;
  readonly names: readonly string[];
  readonly limit: number;
  holds: boolean;
}

/**
 * A simple model of the lock queues. In order of arrival, a claim is granted if, on each of its locks, all earlier
 * claims are holders and no claim's limit would be exceeded.
 */
function grantInModel(claims: readonly ModelClaim[]): void {
  for (const [at, claim] of claims.entries())
    claim.holds ||= claim.names.every((name) => {
      const upToIt = claims.slice(0, at + 1).filter(({ names }) => names.includes(name));
      return upToIt.every((each) => (each.holds || each === claim) && upToIt.length <= each.limit);
    });
}

test("after random lock requests, releases and restores from a snapshot, the store has the same holders as a simple model", async () => {
  const step = fc.record({
    action: fc.constantFrom("acquire", "acquire", "strict", "release", "release", "reload"),
    names: fc.shuffledSubarray(["a", "b", "c"], { minLength: 1 }),
    limit: fc.constantFrom(1, 2, 3, SHARED, SHARED),
    pick: fc.nat(),
  });
  await fc.assert(
    fc.asyncProperty(fc.array(step, { maxLength: 40, size: "max" }), async (steps) => {
      const whole = rig();
      const reloaded = rig();
      const model: ModelClaim[] = [];
      let id = 0;
      for (const { action, names, limit, pick } of steps) {
        if (action === "reload") await reloaded.reload();
        else if (action === "release")
          for (const gone of model.splice(pick % model.length, 1))
            for (const each of [whole, reloaded]) each.release(gone.id);
        else {
          const used = action === "strict" ? names.slice(0, 1) : names;
          const [result, again] = [whole, reloaded].map((each) =>
            action === "strict" ? each.acquireStrict(used.join(), limit) : each.acquire(used, limit),
          );
          expect(again).toEqual(result);
          id += 1;
          if (result?.refusal === null) model.push({ id, names: used, limit, holds: false });
        }
        grantInModel(model);
        const holders = model.filter(({ holds }) => holds);
        expect(whole.holders()).toEqual(holders.map((claim) => claim.id).sort());
        expect(bytesOf(reloaded.store).equals(bytesOf(whole.store))).toBe(true);
        for (const { queues } of [whole.store.state, reloaded.store.state])
          expect([queues.holderCount, queues.holderCount + queues.waiterCount]).toEqual(
            [holders, model].map((claims) => claims.flatMap((claim) => claim.names).length),
          );
      }
    }),
    { numRuns: 50 },
  );
});
