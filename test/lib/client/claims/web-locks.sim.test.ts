/**
 * `locks.request` and `locks.query` against the behaviour that the W3C Web Locks API specifies for modes, order,
 * `ifAvailable` and `signal`.
 */
import { describe, expect, test } from "vitest";
import type { LockMode } from "../../../../src/index.ts";
import { type Client, deferred, hold, simulated } from "../simulated.ts";

const onOneNode = (body: Parameters<typeof simulated>[0]) => simulated(body, "cluster of 1");
const never = () => expect.unreachable("the callback must not run");
const isAvailable = (client: Client, name: string, mode: LockMode) =>
  client.locks.request(name, { mode, ifAvailable: true }, (lock) => lock !== null);

describe("the option mode", () => {
  test(
    "a lock is exclusive by default, and reports its name and its mode",
    onOneNode(async (sim) => {
      const { locks } = sim.client();
      const seen = [undefined, "exclusive", "shared"] as const;
      expect(
        await Promise.all(seen.map((mode) => locks.request("a", { mode }, (lock) => [lock.name, lock.mode]))),
      ).toEqual([
        ["a", "exclusive"],
        ["a", "exclusive"],
        ["a", "shared"],
      ]);
    }),
  );

  test(
    "a shared holder can take the same lock in shared mode again",
    onOneNode(async (sim) => {
      const { locks } = sim.client();
      const shared = { mode: "shared" } as const;
      expect(await locks.request("a", shared, () => locks.request("a", shared, () => "inner"))).toBe("inner");
    }),
  );

  test(
    "requests that one client makes at once are granted in order, and readers between two writers hold together",
    onOneNode(async (sim) => {
      const { locks } = sim.client();
      const events: string[] = [];
      const modes = ["shared", "shared", "exclusive", "shared", "shared", "exclusive"] as const;
      const run = async (at: number) => {
        events.push(`+${at}`);
        await sim.sleep(100 + at);
        events.push(`-${at}`);
      };
      await Promise.all(modes.map((mode, at) => locks.request("a", { mode }, () => run(at))));
      expect(events.join(" ")).toBe("+0 +1 -0 -1 +2 -2 +3 +4 -3 -4 +5 -5");
    }),
  );

  test(
    "a request that waits does not delay a later request for another name",
    onOneNode(async (sim) => {
      const client = sim.client();
      hold(client, "a");
      const waiter = hold(client, "a");
      expect(await client.locks.request("b", () => waiter.grant)).toBeNull();
    }),
  );
});

describe("the promise of locks.request", () => {
  test(
    "rejects with what the callback threw, and only after the lock is free again",
    onOneNode(async (sim) => {
      const client = sim.client();
      const other = sim.client();
      const failure = { name: "not an Error" };
      const throwing = () => {
        throw failure;
      };
      for (const callback of [throwing, async () => throwing()]) {
        await expect(client.locks.request("a", { mode: "shared" }, callback)).rejects.toBe(failure);
        expect(await isAvailable(other, "a", "exclusive")).toBe(true);
      }
    }),
  );
});

describe("the option ifAvailable", () => {
  test.each([
    ["exclusive", "exclusive", false],
    ["exclusive", "shared", false],
    ["shared", "exclusive", false],
    ["shared", "shared", true],
  ] as const)(
    "while a lock is held in mode %s, a request in mode %s reports that the lock is available: %s",
    (held, mode, expected) =>
      onOneNode(async (sim) => {
        const client = sim.client();
        expect(await client.locks.request("a", { mode: held }, () => isAvailable(client, "a", mode))).toBe(expected);
      })(),
  );

  test(
    "a shared request does not overtake a writer that waits, and leaves nothing in the queue",
    onOneNode(async (sim) => {
      const client = sim.client();
      hold(client, "a", { mode: "shared" });
      hold(client, "a");
      expect(await isAvailable(client, "a", "shared")).toBe(false);
      expect(await client.locks.query()).toMatchObject([{ holderCount: 1, waiterCount: 1 }]);
    }),
  );

  test(
    "if the lock is busy and the callback, called with null, rejects, the request rejects with that error",
    onOneNode(async (sim) => {
      const client = sim.client();
      hold(client, "a");
      const request = client.locks.request("a", { ifAvailable: true }, (lock) => Promise.reject({ lock }));
      await expect(request).rejects.toEqual({ lock: null });
    }),
  );
});

describe("the option signal", () => {
  test(
    "a signal that has aborted rejects the request with its reason, and nothing is sent",
    onOneNode(async (sim) => {
      const client = sim.client();
      const request = client.locks.request("a", { signal: AbortSignal.abort("why") }, never);
      await expect(request).rejects.toBe("why");
      expect(client.traffic.sent).toBe(0);
    }),
  );

  test.each(["exclusive", "shared"] as const)(
    "a request in mode %s that is aborted right after the call never runs its callback, and leaves the lock available",
    (mode) =>
      onOneNode(async (sim) => {
        const client = sim.client();
        const controller = new AbortController();
        const first = client.locks.request("a", { mode, signal: controller.signal }, never).catch(({ name }) => name);
        controller.abort();
        expect(await Promise.all([first, isAvailable(client, "a", "exclusive")])).toEqual(["AbortError", true]);
      })(),
  );

  test(
    "aborting a waiting exclusive request lets the shared requests behind it get the lock",
    onOneNode(async (sim) => {
      const client = sim.client();
      const controller = new AbortController();
      hold(client, "a", { mode: "shared" });
      const writer = hold(client, "a", { signal: controller.signal });
      const reader = hold(client, "a", { mode: "shared" });
      await sim.sleep(100);
      expect(reader.grant).toBeNull();
      controller.abort();
      await sim.until(() => reader.grant, 100);
      expect(await writer.outcome).toBe("AbortError");
    }),
  );

  test(
    "an abort after the grant has no effect",
    onOneNode(async (sim) => {
      const client = sim.client();
      const controller = new AbortController();
      const outcome = await client.locks.request("a", { signal: controller.signal }, async ({ signal }) => {
        controller.abort();
        return [await isAvailable(client, "a", "shared"), signal.aborted];
      });
      expect(outcome).toEqual([false, false]);
    }),
  );
});

describe("locks.query", () => {
  test(
    "lists the requests that the client has just made, with their modes and in their order",
    simulated(async (sim) => {
      const client = sim.client();
      for (const mode of ["shared", "shared", "exclusive", "shared"] as const) hold(client, "a", { mode });
      const shared = { mode: "shared" };
      const exclusive = { mode: "exclusive" };
      expect(await client.locks.query()).toMatchObject([
        { name: "a", holders: [shared, shared], waiters: [exclusive, shared] },
      ]);
    }),
  );

  test(
    "no longer lists a request that the client has just aborted, or a lock that it has just released",
    simulated(async (sim) => {
      const client = sim.client();
      const controller = new AbortController();
      const lock = await client.locks.acquire("a");
      hold(client, "a", { signal: controller.signal });
      await sim.sleep(100);
      for (const { disk } of sim.nodes) disk.slowMs = 50;
      controller.abort();
      void lock.release();
      expect(await client.locks.query()).toEqual([]);
    }),
  );

  test(
    "lists a request that has to be sent again because the cluster had ended the client's lease",
    onOneNode(async (sim) => {
      const client = sim.client({ ttlMs: 400 });
      await client.locks.request("warm", () => {});
      client.host.pause();
      await sim.sleep(2000);
      void client.locks.request("a", () => deferred().promise);
      const listed = client.locks.query();
      client.host.resume();
      expect(await listed).toMatchObject([{ name: "a", holderCount: 1 }]);
    }),
  );
});
