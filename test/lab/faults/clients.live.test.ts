/** What an application sees when a test breaks its client with `cluster.client(name)`. */
import { once } from "node:events";
import { expect, onTestFinished, test } from "vitest";
import { findNatsServer } from "../../../src/lab/broker/nats-server.ts";
import { type ClusterOptions, startCluster } from "../../../src/lab/cluster/cluster.ts";
import type { Grant } from "../../../src/lib/client/claims/work.ts";
import { connect } from "../../../src/lib/client/connect.ts";
import type { Graft } from "../../../src/lib/client/graft.ts";

/** A lease TTL that is longer than a test may take, so that no test can pass by waiting for the lease to expire. */
const LONG_TTL_MS = 600_000;
const hasNatsServer = (await findNatsServer()) !== null;

async function start(ttlMs: number, options: ClusterOptions = {}) {
  const cluster = await startCluster({ size: 1, logLevel: "silent", ...options });
  onTestFinished(() => cluster.close());
  const worker = await cluster.connect({ name: "worker", ttlMs });
  return { cluster, worker, other: await cluster.connect({ name: "other" }), faults: cluster.client("worker") };
}

/** Holds the lock until its signal aborts. */
const hold = (graft: Graft, name = "job"): Promise<Grant> =>
  new Promise((resolve, reject) => {
    const work = (grant: Grant): Promise<unknown> => {
      resolve(grant);
      return once(grant.signal, "abort");
    };
    graft.locks.request(name, work).catch(reject);
  });

test("when an isolated lock holder's lease is expired by force, its `lost` signal aborts before the next holder starts", async () => {
  const { cluster, worker, other, faults } = await start(LONG_TTL_MS);
  const { lost } = await hold(worker);
  const wasLostFirst = other.locks.request("job", () => lost.aborted);
  await faults.isolate();
  await faults.expire();
  expect(await wasLostFirst).toBe(true);
  await cluster.heal();
  expect((await hold(worker)).lost.aborted).toBe(false);
});

test("pausing a client passes its lock to the next client at once, and the paused client's fenced write is refused", async () => {
  const { worker, other, faults } = await start(LONG_TTL_MS);
  const { lost, kv } = await hold(worker);
  await faults.pause();
  await hold(other);
  await worker.kv.put("unfenced", "1");
  expect(lost.aborted).toBe(false);
  await expect(kv.put("fenced", "1")).rejects.toMatchObject({ code: "LOCK_LOST" });
  expect(await other.kv.get("fenced")).toBeNull();
});

test("each pause of a client makes it lose the locks that it holds at that moment", async () => {
  const { worker, faults } = await start(LONG_TTL_MS);
  for (const name of ["first", "second", "third"]) {
    const job = worker.locks.request(name, async ({ kv }) => {
      await faults.pause();
      await kv.put(name, "paid");
    });
    await expect(job, name).rejects.toMatchObject({ code: "LOCK_LOST" });
  }
});

test("pausing a client does not pause a second client that connects later under the same name", async () => {
  const { cluster, faults } = await start(LONG_TTL_MS);
  await faults.pause();
  const { kv } = await hold(await cluster.connect({ name: "worker", ttlMs: LONG_TTL_MS }));
  await cluster.client("other").delay(1);
  await cluster.endFault(cluster.faults[1]);
  await kv.put("fenced", "1");
});

test("a paused client notices its lost lock when it resumes, even if an older client of the same name stays paused", async () => {
  const { cluster, faults } = await start(LONG_TTL_MS);
  await faults.pause();
  const { lost } = await hold(await cluster.connect({ name: "worker", ttlMs: LONG_TTL_MS }));
  await faults.pause();
  await faults.pause();
  const [, second, third] = cluster.faults;
  await cluster.endFault(third);
  expect(lost.aborted).toBe(false);
  await cluster.endFault(second);
  await expect.poll(() => lost.aborted).toBe(true);
});

test("a paused client does not notice the loss of its lock even after its TTL, and notices it when it is healed", async () => {
  const { cluster, worker, other, faults } = await start(3000);
  const { lost } = await hold(worker);
  await faults.pause();
  await other.kv.put("timer", "1", { ttlMs: 3100 });
  await expect.poll(() => other.kv.get("timer")).toBeNull();
  expect(lost.aborted).toBe(false);
  await cluster.heal();
  expect(lost.aborted).toBe(true);
});

test("failNextWrite fails one write, before or after its execution, and affects neither a lock nor a read", async () => {
  const { cluster, worker, faults } = await start(LONG_TTL_MS);
  for (const executed of [true, false])
    for (const isFenced of [true, false]) {
      const key = `${executed}/${isFenced}`;
      await faults.failNextWrite({ executed });
      const { kv } = isFenced ? await hold(worker, key) : worker;
      expect(await kv.get(key)).toBeNull();
      await expect(kv.put(key, "1")).rejects.toMatchObject({ code: "UNCERTAIN" });
      expect((await kv.get(key)) !== null).toBe(executed);
    }
  await faults.failNextWrite({ executed: false });
  await cluster.heal();
  await worker.kv.put("healed", "1");
});

test("failNextWrite with a key hits only a write that changes that key, and the timeline names the write", async () => {
  const { cluster, worker, faults } = await start(LONG_TTL_MS);
  const { kv } = worker;
  const key = "订单/17";
  const writes = {
    [`its write to ${key},`]: () => kv.put(key, "1"),
    [`its write to a, ${key},`]: () => kv.transact({ write: [{ put: "a", value: "1" }, { delete: key }] }),
    [`its write to ${key}, which`]: () => kv.increment(key),
    'its deletion of the prefix "订单/"': () => kv.deletePrefix("订单/"),
  };
  for (const [text, write] of Object.entries(writes)) {
    await faults.failNextWrite({ executed: false, key });
    await kv.put(`${key}0`, "1");
    await kv.deletePrefix("other/");
    await expect(write()).rejects.toMatchObject({ code: "UNCERTAIN" });
    expect(cluster.timeline().split("\n").at(-1)).toContain(`client worker gets UNCERTAIN for ${text}`);
  }
  await kv.put(key, "1");
  for (const wrong of ["", 17, null])
    await expect(faults.failNextWrite({ executed: true, key: wrong })).rejects.toMatchObject({
      code: "INVALID_OPTION",
    });
});

test("the control characters in a client's name reach neither the timeline nor an error", async () => {
  const { cluster } = await start(LONG_TTL_MS);
  const name = "\x1b[31mweb\x9b\u202e";
  const { kv } = await cluster.connect({ name });
  await cluster.client(name).failNextWrite({ executed: false, key: name });
  await kv.put(name, "1").catch(() => undefined);
  await cluster.client(name).isolate();
  await cluster.partition([name], ["n1"]);
  await cluster.heal();
  const refused = [
    async () => cluster.client("nobody"),
    () => cluster.partition(["nobody"], ["n1"]),
    () => cluster.partition([name], [name]),
  ];
  const messages = await Promise.all(refused.map((call) => call().catch(({ message }) => message)));
  for (const text of [cluster.timeline(), cluster.timeline({ language: "zh" }), ...messages]) {
    expect(text).toContain("[31mweb");
    expect(text).not.toMatch(/(?!\n)\p{Cc}|\u202e/u);
  }
});

test.for(["embedded", "nats-server"] as const)(
  "with the %s broker, a client's connection stays slow or silent until it is healed",
  async (broker, { skip }) => {
    if (broker === "nats-server" && !hasNatsServer) skip("needs nats-server on PATH");
    const { cluster, worker, other, faults } = await start(1000, { broker });
    await faults.delay(100);
    const beganMs = performance.now();
    await worker.kv.get("a");
    expect(performance.now() - beganMs).toBeGreaterThanOrEqual(200);
    const { lost } = await hold(worker);
    await faults.isolate();
    expect(cluster.faults).toHaveLength(2);
    expect(await other.locks.request("job", () => lost.aborted)).toBe(true);
    await cluster.heal();
    await worker.kv.put("a", "1");
  },
);

test("isolating a client that connected on its own with connect() keeps it cut off across a broker restart", async () => {
  const { cluster, other } = await start(LONG_TTL_MS);
  const own = await connect({ ...(await cluster.access()).nats, cluster: "graft", name: "own", callTimeoutMs: 1000 });
  onTestFinished(() => own.close());
  await cluster.client("own").isolate();
  await expect(own.ping()).rejects.toThrow();
  await cluster.broker.restart();
  await other.ping();
  await expect(own.ping()).rejects.toThrow();
  await cluster.heal();
  await expect.poll(() => own.ping().then(() => true)).toBe(true);
  await expect(cluster.client("own").pause()).rejects.toThrow("cluster.connect({ name }) (worker, other)");
});

test("an unknown client name and bad values are refused, and a fault ends after forMs", async () => {
  const { cluster, worker, faults } = await start(LONG_TTL_MS);
  expect(() => cluster.client("wroker")).toThrow("(worker, other)");
  await expect(faults.delay(-1)).rejects.toMatchObject({ code: "INVALID_OPTION" });
  await expect(faults.failNextWrite({} as never)).rejects.toMatchObject({ code: "INVALID_OPTION" });
  await faults.isolate({ forMs: 200 });
  await worker.ping();
  expect(cluster.faults).toEqual([]);
});
