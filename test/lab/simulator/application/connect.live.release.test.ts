import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import {
  type Cluster,
  connect,
  connectKv,
  type SimulateOptions,
  simulate,
  startCluster,
} from "../../../../src/index.ts";

const BRIEF: SimulateOptions = { seeds: 1, replicas: 1, forMs: 0, calmMs: 1000 };
const run = (create, options?: SimulateOptions) => simulate(create, { ...BRIEF, ...options });
const foreignClient = (process = "replica-1") => ({ values: { reason: "foreignClient", process } });

let cluster: Cluster;
let address: { cluster: string; servers: string | readonly string[] };
let real: Awaited<ReturnType<typeof connect>>;
beforeAll(async () => {
  cluster = await startCluster({ size: 1 });
  address = { ...(await cluster.access()).nats, cluster: cluster.name };
  real = await cluster.connect();
});
afterAll(() => cluster.close());

const expectNoRealWrite = async () => expect(await real.kv.get("a")).toBeFalsy();

describe("connect() inside a simulated replica", () => {
  test("returns a client of the simulated cluster, which is closed when the replica stops", async () => {
    await run(() => ({
      async replica() {
        const graft = await connect({ ...address, namespace: "billing", name: "web" });
        await graft.election("e").run(({ kv, signal }) => kv.put("a", "1").then(() => once(signal, "abort")));
      },
      check: async ({ graft }) => expect((await graft.kv.get("a")).string()).toBe("1"),
    }));
    await expectNoRealWrite();
  });

  test("returns a client that uses the given options, and dies when the replica is killed", () =>
    run(() => {
      const work = vi.fn(({ signal }) => once(signal, "abort"));
      return {
        replica: async ({ signal }) => (await connect({ ...address, ttlMs: 600 })).election("e").run(work, { signal }),
        async script({ replicas }) {
          await sleep(500);
          await replicas.stop(replicas.alive[0], 0);
          replicas.start();
        },
        check: () => expect(work).toHaveBeenCalledTimes(2),
      };
    }));

  test.each([{ ttlMs: 1 }, { namespace: "other" }, { cluster: "other" }])(
    "refuses a second call with the different options %j",
    (options) =>
      expect(
        run(() => ({ replica: () => connect(address).then(() => connect({ ...address, ...options })) })),
      ).rejects.toMatchObject({ cause: { code: "INVALID_OPTION", values: { option: Object.keys(options)[0] } } }),
  );

  test("never reaches a real cluster, even if it is called after the simulation has been aborted", async () => {
    let connecting: Promise<unknown> | undefined;
    let release = (_?: unknown) => {};
    const afterRun = new Promise((resolve) => (release = resolve));
    async function replica() {
      await Promise.all([readFile(import.meta.filename), afterRun]);
      await readFile(import.meta.filename);
      connecting = connect(address).then((graft) => graft.kv.put("a", "1"));
    }
    await expect(run(() => ({ replica }))).rejects.toMatchObject({ values: { reason: "realIo" } });
    release();
    await expect.poll(() => connecting !== undefined).toBe(true);
    // If the replica had connected to the real cluster, its write would arrive before that of this later client.
    const later = await connect(address);
    await later.kv.put("b", "1").finally(() => later.close());
    await expectNoRealWrite();
  });
});

describe("a simulation fails, and nothing is written, if a replica uses", () => {
  test("a client of a real cluster", async () => {
    await expect(run(() => ({ replica: () => real.kv.put("a", "1") }))).rejects.toMatchObject(foreignClient());
    await expectNoRealWrite();
  });

  test("a real client from connectKv, opened before or during the simulation", async () => {
    const options = { ...address, name: "test" };
    const { client, close } = await connectKv(options);
    for (const replica of [() => client.put("a", Buffer.from("1")), () => connectKv(options)])
      await expect(run(() => ({ replica }))).rejects.toMatchObject(foreignClient());
    expect(await client.get("a").finally(close)).toBeFalsy();
  });

  test("a client that the application's setup function has connected for all replicas", () =>
    expect(run(() => connect(address))).rejects.toMatchObject(foreignClient("setup")));

  test("a client that a module has kept from an earlier simulated run", async () => {
    let kept: ReturnType<typeof connect> | undefined;
    async function replica() {
      kept ??= connect(address);
      await (await kept).kv.put("a", "1");
    }
    await expect(run(() => ({ replica }))).rejects.toMatchObject(foreignClient());
  });
});
