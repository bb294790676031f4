/**
 * Checks shared locks, locks on several names, and semaphores whose holders ask for different limits, while a cluster
 * and its clients are upgraded from release 0.2.0.
 */
import { expect } from "vitest";
import type { Graft, LockOptions } from "../../src/index.ts";
import { eventually } from "../support/eventually.ts";
import type { UpgradeChecks } from "./upgrade-cluster.ts";

/**
 * Acquires a lock with `locks.request`, which both the old and the current client have. Resolves to the function that
 * releases the lock.
 */
function request({ locks }: Graft, name: string, options: LockOptions = {}) {
  return new Promise<() => void>((granted, failed) => {
    locks.request(name, options, () => new Promise<void>(granted)).catch(failed);
  });
}

const expectQueue = (graft: Graft, prefix: string, holderCount: number, waiterCount: number): Promise<void> =>
  eventually(async () => expect(await graft.locks.query({ prefix })).toMatchObject([{ holderCount, waiterCount }]));

/**
 * Checks that the new kinds of lock are refused until all nodes are upgraded, and that they then wait in the same
 * queues as the requests of old clients.
 */
export async function lockChecks(current: Graft, old: Graft): Promise<UpgradeChecks> {
  const writer = await current.locks.acquire("doc");
  const releaseOld = await request(old, "api", { limit: 2 });
  const early = await current.locks.acquire("api", { limit: 2 });
  expect((await current.locks.query()).filter(({ name }) => ["api", "doc"].includes(name))).toMatchObject([
    { name: "api", holders: [{ mode: "shared" }, { mode: "shared" }] },
    { name: "doc", holders: [{ mode: "exclusive" }] },
  ]);
  const expectRefusals = async (): Promise<void> => {
    const refusal = (text: string) => ({ code: "FEATURE_NOT_ENABLED", message: expect.stringContaining(text) });
    await expect(current.locks.acquire("x", { mode: "shared" })).rejects.toMatchObject(refusal('mode "shared"'));
    await expect(current.locks.acquire(["x", "y"])).rejects.toMatchObject(refusal("several names"));
    await expect(current.locks.acquire("api", { limit: 3 })).rejects.toMatchObject({ code: "INVALID_OPTION" });
    expect(await current.locks.request("x", { limit: 5 }, ({ name }) => name)).toBe("x");
  };

  const afterwards = async (): Promise<void> => {
    // An old client's exclusive request waits for the shared holders before it, and a later request for several names
    // waits for that exclusive request.
    const readers = Promise.all([1, 2].map(() => current.locks.acquire("doc", { mode: "shared" })));
    await writer.release();
    const oldWriter = request(old, "doc");
    await expectQueue(old, "doc", 2, 1);
    const both = current.locks.acquire(["doc", "index"], { mode: "shared" });
    await expectQueue(old, "index", 0, 1);
    expect(await old.locks.request("index", { ifAvailable: true }, (lock) => lock)).toBeNull();
    for (const reader of await readers) await reader.release();
    const releaseWriter = await oldWriter;
    await expectQueue(old, "doc", 1, 1);
    releaseWriter();
    await (await both).release();

    // The semaphore's limit rises from 2 to 3 when the last holder that asked for the limit 2 has left. A client of the
    // old release is still admitted.
    const raised = Promise.all([1, 2, 3].map(() => current.locks.acquire("api", { limit: 3 })));
    await early.release();
    await expectQueue(old, "api", 2, 2);
    releaseOld();
    const holders = await raised;
    const oldAgain = request(old, "api", { limit: 2 });
    await expectQueue(old, "api", 3, 1);
    for (const holder of holders) await holder.release();
    (await oldAgain)();
  };
  return { whileMixed: () => eventually(expectRefusals), afterwards };
}
