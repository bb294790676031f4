/** Tests `locks.acquire`, locks on several names, and semaphores with different limits. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { LockOptions } from "../../../../src/index.ts";
import { StoreState } from "../../../../src/lib/store/state.ts";
import { aborted, hold, present, simulated, TTL_MS } from "../simulated.ts";

const onOneNode = (body: Parameters<typeof simulated>[0]) => simulated(body, "cluster of 1");

describe("locks.acquire", () => {
  test(
    "holds the lock until the end of an await using block, during which another client's ifAvailable request gets null",
    onOneNode(async (sim) => {
      const client = sim.client();
      const other = sim.client();
      {
        await using lock = await client.locks.acquire("a");
        await lock.kv.put("state", "paid");
        expect(await other.locks.acquire("a", { ifAvailable: true })).toBeNull();
      }
      expect(await other.locks.acquire("a", { ifAvailable: true })).toMatchObject({ name: "a", mode: "exclusive" });
    }),
  );

  test(
    "a released lock aborts its signals and refuses writes, and releasing it again does not affect the next holder",
    onOneNode(async (sim) => {
      const { locks } = sim.client();
      const first = await locks.acquire("a");
      await first.release();
      const second = await locks.acquire("a");
      await first.release();
      expect([first.signal.aborted, first.lost.aborted, second.signal.aborted]).toEqual([true, true, false]);
      await expect(first.kv.put("state", "late")).rejects.toMatchObject({ code: "LOCK_LOST" });
      expect(await locks.query()).toMatchObject([{ holders: [{ fencingToken: second.fencingToken }] }]);
    }),
  );

  test(
    "when the cluster is down, the lock's signal aborts with LOCK_LOST, and release() resolves at once",
    onOneNode(async (sim) => {
      const lock = await sim.client().locks.acquire("a");
      sim.stopAll();
      await aborted(lock.signal);
      const lostMs = sim.now;
      await lock.release();
      expect([lock.signal.reason.code, sim.now]).toEqual(["LOCK_LOST", lostMs]);
    }),
  );

  test.each([
    ["is released after 300 ms", 300],
    ["is never released", 1000],
  ])("when the client closes, a lock with a drainMs of 1000 that %s goes to the next waiter after %i ms", (_, heldMs) =>
    onOneNode(async (sim) => {
      const client = sim.client();
      const lock = await client.locks.acquire("a", { drainMs: 1000 });
      const next = sim.client().locks.acquire("a");
      const closedMs = sim.now;
      void client.close();
      expect([lock.signal.reason.code, lock.lost.aborted]).toEqual(["CLIENT_CLOSED", false]);
      if (heldMs < 1000) void sim.sleep(heldMs).then(lock.release);
      await next;
      expect([Math.floor((sim.now - closedMs) / 100) * 100, lock.lost.aborted]).toEqual([heldMs, true]);
      await lock.release();
    })(),
  );
});

describe("a lock on several names", () => {
  test(
    "clients that list the same names in opposite orders neither deadlock nor overlap, even through a leader change",
    simulated(async (sim) => {
      const counter = sim.client().kv;
      const transfer = async (names: string[]) => {
        const { locks } = sim.client();
        for (let round = 0; round < 5; round++)
          await locks.request(names, async ({ kv }) =>
            kv.put("n", `${Number((await kv.get("n"))?.string() ?? 0) + 1}`),
          );
      };
      const all = Promise.all(["ab", "ba", "bc", "cb"].map((names) => transfer([...names])));
      await sim.sleep(40);
      await sim.replaceLeader();
      await all;
      expect((await counter.get("n"))?.string()).toBe("20");
      await sim.expectEqualStates();
    }),
  );

  test(
    "has one fencing token for all its names, and a holder that is cut off loses all the names and cannot write",
    onOneNode(async (sim) => {
      const client = sim.client({ callTimeoutMs: 60_000 });
      const other = sim.client();
      const { name, names, fencingToken, kv } = await client.locks.acquire(["b", "a"]);
      expect([name, names]).toEqual(["b", ["b", "a"]]);
      expect(await other.locks.query()).toMatchObject(Array(2).fill({ holders: [{ fencingToken }] }));
      const heal = sim.isolate(client.name);
      const late = kv.put("state", "late").catch(({ code }) => code);
      await Promise.all(names.map((each) => other.locks.acquire(each)));
      heal();
      expect(await late).toBe("LOCK_LOST");
    }),
  );

  test(
    "with releaseOnDisconnect, a waiter that dies stops blocking the requests behind it long before its TTL is over",
    onOneNode(async (sim) => {
      const dying = sim.client({ ttlMs: 30 * TTL_MS, releaseOnDisconnect: true });
      await sim.client().locks.acquire("a");
      hold(dying, ["a", "b"]);
      await dying.locks.query();
      const next = hold(sim.client(), "b");
      await sim.sleep(500);
      expect(next.grant).toBeNull();
      dying.kill();
      await sim.until(() => next.grant, 500);
    }),
  );
});

test(
  "a semaphore whose limit is raised from 2 to 3 admits a third holder once the last holder with limit 2 has left",
  onOneNode(async (sim) => {
    const client = sim.client();
    const holders = [2, 3, 3, 3, 3].map((limit) => hold(client, "api", { limit }));
    expect(await client.locks.query()).toMatchObject([{ limit: 2, holderCount: 2, waiterCount: 3 }]);
    present(holders[0]).release();
    await holders[0]?.outcome;
    expect(await client.locks.query()).toMatchObject([{ limit: 3, holderCount: 3, waiterCount: 1 }]);
  }),
);

test(
  "a semaphore reports the mode shared if its limit is above 1, and exclusive otherwise",
  onOneNode(async (sim) => {
    const { locks } = sim.client();
    const grants = [await locks.acquire("a", { limit: 1 }), await locks.acquire("b", { limit: 2 })];
    expect(grants.map(({ mode }) => mode)).toEqual(["exclusive", "shared"]);
    expect(await locks.query()).toMatchObject(grants.map(({ mode }) => ({ holders: [{ mode }] })));
  }),
);

test(
  "locks.query lists at most 100 holders and 100 waiters of a lock, but counts all of them",
  onOneNode(async (sim) => {
    const client = sim.client();
    for (let at = 0; at < 203; at++) hold(client, "a", { mode: at < 101 ? "shared" : "exclusive" });
    const [lock] = await client.locks.query();
    expect(lock).toMatchObject({ limit: 10_000, holderCount: 101, waiterCount: 102 });
    expect([lock.holders.length, lock.waiters.length]).toEqual([100, 100]);
  }),
);

test(
  "locks.query returns all locks in the order of their names, even if they fill several pages",
  onOneNode(async (sim) => {
    const { locks } = sim.client();
    const names = Array.from({ length: 320 }, (_, at) => String(at).padStart(1000, "0"));
    for (let end = names.length; end > 0; end -= 64) await locks.acquire(names.slice(end - 64, end));
    expect((await locks.query()).map(({ name }) => name)).toEqual(names);
  }),
);

test(
  "while the cluster is temporarily granting no locks, locks.query reports the length of that pause as pausedMs",
  onOneNode(async (sim) => {
    const { locks } = sim.client();
    await locks.acquire("a");
    const pause = vi.spyOn(StoreState.prototype, "pausedMs", "get").mockReturnValue(7000);
    onTestFinished(() => pause.mockRestore());
    expect(await locks.query()).toMatchObject([{ name: "a", pausedMs: 7000 }]);
  }),
);

test.each([
  ["an empty list", [], {}, "names"],
  ["65 names", Array.from({ length: 65 }, (_, at) => `n${at}`), {}, "names"],
  ["a name twice", ["a", "b", "a"], {}, "name"],
  ["a list with a number", ["a", 1], {}, "name"],
  ["an unknown mode", "a", { mode: "read" }, "mode"],
  ["the mode null", "a", { mode: null }, "mode"],
  ["mode with limit", "a", { mode: "exclusive", limit: 2 }, "mode"],
  ["steal", "a", { steal: true }, "options"],
])(
  "a lock request with %s is refused with an error that names the wrong option, and nothing is sent",
  (_, names, options, option) =>
    onOneNode(async (sim) => {
      const { locks, traffic } = sim.client();
      const args = [names as string[], options as LockOptions] as const;
      for (const call of [locks.acquire(...args), locks.request(...args, () => {})])
        await expect(call).rejects.toMatchObject({ code: "INVALID_OPTION", values: { option } });
      expect(traffic.sent).toBe(0);
    })(),
);

test(
  "during an outage, locks.query can be aborted and times out on time, even if it is queued behind a lock request",
  onOneNode(async (sim) => {
    const client = sim.client({ callTimeoutMs: 1000 });
    sim.stopAll();
    hold(client, "a");
    const controller = new AbortController();
    const calls = [client.locks.query({ signal: controller.signal }), client.locks.query()];
    const startMs = sim.now;
    controller.abort("why");
    await expect(calls[0]).rejects.toBe("why");
    expect(sim.now).toBe(startMs);
    await expect(calls[1]).rejects.toMatchObject({ name: "GraftError" });
    expect(sim.now - startMs).toBeLessThan(1100);
  }),
);
