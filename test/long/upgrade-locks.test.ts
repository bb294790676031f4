/** Shared locks, locks on several names and mixed limits, while a cluster and its clients are upgraded from version 0.2.0. */
import { beforeAll, describe, expect, test } from "vitest";
import type { Graft, LockOptions } from "../../src/index.ts";
import { distOf, releasedMissing, releasedSkipNote } from "./released.ts";
import { eventually, MixedCluster } from "./upgrade-cluster.ts";

const IDS = ["a", "b", "c"];
/** No pause of a busy machine costs a holder this lease. */
const OPTIONS = { ttlMs: 120_000 };

/** Holds a lock through `request`, which both versions have. Resolves, once granted, to the function that releases it. */
function request({ locks }: Graft, name: string, options: LockOptions = {}) {
  return new Promise<() => void>((granted, failed) => {
    locks.request(name, options, () => new Promise<void>(granted)).catch(failed);
  });
}

const expectQueue = (graft: Graft, prefix: string, holderCount: number, waiterCount: number): Promise<void> =>
  eventually(async () => expect(await graft.locks.query({ prefix })).toMatchObject([{ holderCount, waiterCount }]));

describe.skipIf(releasedMissing)(`locks during an upgrade from 0.2.0${releasedSkipNote}`, { timeout: 180_000 }, () => {
  beforeAll(() => distOf("0.2.0"), 180_000);

  test("the new kinds are refused by name until all nodes are new, and then share their queues with released clients", async () => {
    const cluster = await MixedCluster.open();
    await Promise.all(IDS.map((id) => cluster.start(id, "0.2.0")));
    const [old, current] = await Promise.all([cluster.connect(OPTIONS, "0.2.0"), cluster.connect(OPTIONS)]);
    const writer = await current.locks.acquire("doc");
    const releaseOld = await request(old, "api", { limit: 2 });
    const early = await current.locks.acquire("api", { limit: 2 });
    expect(await current.locks.query()).toMatchObject([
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

    // An old leader has new followers, and then a new leader has an old follower.
    await cluster.makeLeader("c");
    for (const id of ["a", "b"]) await cluster.restartAs(id, "current");
    await cluster.makeLeader("c");
    await eventually(expectRefusals);
    await cluster.makeLeader("a");
    await eventually(expectRefusals);
    await cluster.restartAs("c", "current");
    await cluster.atNewestLevel(IDS);

    // A released writer waits for the readers before it, and a later claim on several names waits for that writer.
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

    // The limit rises from 2 to 3 when the last holder with the old limit has left. A released client is still admitted.
    const raised = Promise.all([1, 2, 3].map(() => current.locks.acquire("api", { limit: 3 })));
    await early.release();
    await expectQueue(old, "api", 2, 2);
    releaseOld();
    const holders = await raised;
    const oldAgain = request(old, "api", { limit: 2 });
    await expectQueue(old, "api", 3, 1);
    for (const holder of holders) await holder.release();
    (await oldAgain)();
    expect(cluster.failures).toEqual([]);
  });
});
