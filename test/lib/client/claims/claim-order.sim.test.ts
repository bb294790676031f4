/**
 * A lock's release may overtake some of the commands that its client has queued. These tests check which ones, and in
 * which order the callbacks of a lock start.
 */
import { describe, expect, test } from "vitest";
import { type Client, simulated } from "../simulated.ts";

const onOneNode = (body: Parameters<typeof simulated>[0]) => simulated(body, "cluster of 1");
const OPTIONS = { ttlMs: 20_000 };

/** Makes more lock requests than a new client may have in flight, so that some of them stay in its queue. */
const backlog = ({ locks }: Client) => Array.from({ length: 60 }, (_, at) => locks.acquire(`${at}`.padEnd(1000, "-")));
const lastToken = async (locks: ReturnType<typeof backlog>) => (await Promise.all(locks)).at(-1)?.fencingToken ?? 0;

describe("when a client has a backlog of lock requests to send", () => {
  test(
    "the release of another lock is sent ahead of them",
    onOneNode(async (sim) => {
      const client = sim.client(OPTIONS);
      const other = sim.client();
      const lock = await client.locks.acquire("a", { limit: 1 });
      const next = other.locks.acquire("a");
      await sim.sleep(100);
      const requests = backlog(client);
      await lock.release();
      expect((await next).fencingToken).toBeLessThan(await lastToken(requests));
      await sim.sleep(OPTIONS.ttlMs);
      expect((await Promise.all(requests)).filter(({ lost }) => lost.aborted)).toEqual([]);
    }),
  );

  test(
    "a write under a held lock is still executed before that lock's release",
    onOneNode(async (sim) => {
      const client = sim.client(OPTIONS);
      const lock = await client.locks.acquire("a");
      await Promise.all([...backlog(client), lock.kv.put("key", "written"), lock.release()]);
      expect((await client.kv.get("key"))?.string()).toBe("written");
    }),
  );

  test(
    "aborting one of those requests does not delay the release of another lock",
    onOneNode(async (sim) => {
      const client = sim.client(OPTIONS);
      const other = sim.client();
      const lock = await client.locks.acquire("a");
      const next = other.locks.acquire("a");
      await sim.sleep(100);
      const requests = backlog(client);
      const controller = new AbortController();
      const aborted = client.locks.acquire("b", { signal: controller.signal });
      controller.abort("why");
      await Promise.all([lock.release(), expect(aborted).rejects.toBe("why")]);
      expect((await next).fencingToken).toBeLessThan(await lastToken(requests));
      expect(await client.locks.query({ prefix: "b" })).toEqual([]);
    }),
  );

  test(
    "an ifAvailable request that is made just before the lock's release finds the lock busy",
    onOneNode(async (sim) => {
      const client = sim.client(OPTIONS);
      const lock = await client.locks.acquire("a");
      const requests = backlog(client);
      const [tried] = await Promise.all([
        client.locks.acquire("a", { ifAvailable: true }),
        lock.release(),
        ...requests,
      ]);
      expect(tried).toBeNull();
    }),
  );

  test(
    "each request is executed once, even if the network loses the first requests and a release",
    onOneNode(async (sim) => {
      const client = sim.client(OPTIONS);
      const lock = await client.locks.acquire("a");
      const heal = sim.cut(client.name, null);
      const all = Promise.all([...backlog(client), lock.release()]);
      await sim.sleep(100);
      heal();
      await all;
      expect((await client.locks.query()).map(({ holderCount }) => holderCount)).toEqual(Array(60).fill(1));
    }),
  );

  test(
    "in an outage, those requests time out on time, even if the client releases another lock meanwhile",
    onOneNode(async (sim) => {
      const client = sim.client({ ...OPTIONS, callTimeoutMs: 2000 });
      const lock = await client.locks.acquire("a");
      sim.isolate(client.name);
      const beganMs = sim.now;
      const failed = Promise.allSettled(backlog(client));
      await sim.sleep(1900);
      void lock.release();
      await failed;
      expect(sim.now - beganMs).toBeLessThan(2500);
    }),
  );
});

describe("the callbacks of lock requests", () => {
  test(
    "start in the order in which the locks were granted, even if the answer with the first grant is lost",
    onOneNode(async (sim) => {
      const client = sim.client(OPTIONS);
      const other = sim.client();
      const started: string[] = [];
      const request = (name: string) => client.locks.request(name, () => started.push(name));
      const lock = await other.locks.acquire("busy");
      const busy = request("busy");
      await sim.sleep(100);
      const heal = sim.cut(null, client.name);
      const free = request("free");
      await sim.sleep(100);
      heal();
      await Promise.all([lock.release(), busy, free, request("later")]);
      expect(started).toEqual(["free", expect.any(String), expect.any(String)]);
    }),
  );

  test(
    "start in the order of the requests, whatever their options are",
    onOneNode(async (sim) => {
      const { locks } = sim.client();
      const started: number[] = [];
      const options = [{ mode: "shared" }, { signal: new AbortController().signal }, {}, { limit: 2 }, {}] as const;
      await Promise.all(options.map((each, at) => locks.request(`${at}`, each, () => started.push(at))));
      await Promise.all(
        [5, 6, 7].map((at) => locks.request(`${at > 5}`, { ifAvailable: true }, () => started.push(at))),
      );
      expect(started).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
    }),
  );
});
