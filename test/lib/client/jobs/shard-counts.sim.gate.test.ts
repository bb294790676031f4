/** Deployments that change the count of a group of shards. Every test also checks that two counts never overlap. */
import { expect, test, vi } from "vitest";
import { remainingMsOf } from "../../../../src/lib/client/claims/work.ts";
import { Kv } from "../../../../src/lib/client/kv/kv.ts";
import { aborted, type Simulation, TTL_MS } from "../simulated.ts";
import { recordingClient } from "./recording-client.ts";
import { onOneNode } from "./schedule-replicas.ts";

const PREFIX = "_graft/shards/users/";

function deployment(sim: Simulation) {
  const running = new Set<{ count: number; isValid(): boolean }>();
  const overlaps: string[] = [];

  function begin(count: number, isValid: () => boolean) {
    for (const other of running)
      if (other.count !== count && other.isValid()) overlaps.push(`${count} beside ${other.count} at ${sim.now}`);
    const work = { count, isValid };
    running.add(work);
    return () => running.delete(work);
  }

  /** The work of the last shard takes `drainsMs` to return, because no smaller count has that shard's claim. */
  function start(count: number, drainsMs = 0) {
    const client = recordingClient(sim);
    const stop = new AbortController();
    const replica = { client, owned: new Set<number>(), starts: 0, stop: () => stop.abort() };
    const work = async (grant) => {
      const end = begin(count, () => client.host.isAlive && remainingMsOf(grant) > 0);
      replica.owned.add(grant.shard);
      replica.starts += 1;
      await aborted(grant.signal);
      if (grant.shard === count - 1) await sim.sleep(drainsMs);
      replica.owned.delete(grant.shard);
      end();
    };
    void client.shards("users", count).run(work, { signal: stop.signal });
    return replica;
  }

  const waiting = async () => (await sim.client().shards("users", 1).status()).waiting;
  return { start, waiting, overlaps };
}

const deploying = (body: (sim: Simulation, tools: ReturnType<typeof deployment>) => Promise<void>) =>
  onOneNode(async (sim) => {
    const tools = deployment(sim);
    await body(sim, tools);
    expect(tools.overlaps).toEqual([]);
  });

for (const [from, to] of [
  [4, 8],
  [8, 4],
])
  test(
    `replicas with the count ${to} wait and say why until the last work of the count ${from} has returned`,
    deploying(async (sim, { start, waiting }) => {
      const old = [start(from), start(from, 3000)];
      await sim.sleep(2000);
      const young = [start(to), start(to)];
      const expected = young.map(({ client }) => ({ client: client.name, count: to, waitsFor: from }));
      old[0].stop();
      await sim.sleep(30_000);
      expect([old[1].owned.size, await waiting()]).toEqual([from, expected]);
      old[1].stop();
      await sim.sleep(2900);
      expect([young[0].starts, young[1].starts, await waiting()]).toEqual([0, 0, expected]);
      await sim.until(() => young.every(({ owned }) => owned.size === to / 2), 1500);
      expect(await waiting()).toEqual([]);
      expect(young[0].client.logged).toMatchObject([{ shards: "users", count: to, waitsFor: from }]);
    }),
  );

test(
  "while another count waits, a new replica with the count in force gets its share, and a rollback moves no shard",
  deploying(async (sim, { start, waiting }) => {
    const old = start(4);
    await sim.sleep(2000);
    const young = start(8);
    await sim.sleep(2000);
    const restarted = start(4);
    await sim.until(() => restarted.owned.size === 2, 1500);
    young.stop();
    await sim.sleep(2000);
    expect([old.starts, restarted.starts, young.starts, await waiting()]).toEqual([4, 2, 0, []]);
  }),
);

test(
  "a rollback while the old count still drains serves that count again",
  deploying(async (sim, { start }) => {
    const old = start(8, 3000);
    await sim.sleep(2000);
    const young = start(4);
    old.stop();
    await sim.sleep(500);
    const back = start(8);
    young.stop();
    await sim.until(() => back.owned.size === 8, 4000);
    expect(young.starts).toBe(0);
  }),
);

test(
  "the new count begins when the lease of a dead replica has ended",
  deploying(async (sim, { start }) => {
    const old = start(8);
    await sim.sleep(2000);
    const young = start(4);
    await sim.sleep(2000);
    old.client.kill();
    await sim.until(() => young.owned.size === 4, TTL_MS + 500);
  }),
);

test(
  "a replica that returns after its count was replaced waits, disturbs no shard, and serves again when it is alone",
  deploying(async (sim, { start, waiting }) => {
    const old = start(8);
    await sim.sleep(2000);
    const young = start(4);
    const heal = sim.isolate(old.client.name);
    await sim.until(() => young.owned.size === 4);
    heal();
    await sim.sleep(10_000);
    expect([old.starts, young.starts, await waiting()]).toEqual([8, 4, [{ client: "c1", count: 8, waitsFor: 4 }]]);
    young.stop();
    await sim.until(() => old.owned.size === 8, 500);
  }),
);

test(
  "a replica whose mirror has not shown the new count starts no work under the claims that it gets",
  deploying(async (sim, { start }) => {
    // While this is frozen, the first replica's mirror shows no change.
    const { mirror } = Kv.prototype;
    let isFrozen = false;
    const spy = vi.spyOn(Kv.prototype, "mirror").mockImplementation(async function (options) {
      const keys = await mirror.call(this, options);
      const shown = new Map(keys);
      keys.on("change", () => {
        if (isFrozen) return;
        shown.clear();
        for (const [key, entry] of keys) shown.set(key, entry);
      });
      return Object.assign(shown, { on: keys.on.bind(keys), close: () => keys.close() });
    });
    const old = start(8);
    await sim.sleep(2000);
    spy.mockRestore();
    const young = start(4);
    isFrozen = true;
    const heal = sim.isolate(old.client.name);
    await sim.until(() => young.owned.size === 4);
    heal();
    await sim.sleep(10_000);
    expect(old.starts).toBe(8);
  }),
);

test(
  "three counts that start together are served one after the other",
  deploying(async (sim, { start }) => {
    const left = new Map([3, 5, 8].map((count) => [count, [start(count, 500), start(count, 500)]]));
    const served = () => [...left].find(([count, [a, b]]) => a.owned.size + b.owned.size === count);
    while (left.size > 0) {
      await sim.until(served, 2000);
      await sim.sleep(3000);
      const [count, replicas] = served();
      for (const { stop } of replicas) stop();
      left.delete(count);
    }
  }),
);

for (const damage of ["deleted", "overwritten"])
  test(
    `one of two counts is served again after the key of the count was ${damage}`,
    deploying(async (sim, { start }) => {
      const { kv } = sim.client();
      const old = start(8, 1000);
      await sim.sleep(2000);
      const young = start(4);
      await sim.sleep(2000);
      await (damage === "deleted" ? kv.deletePrefix("_graft/") : kv.put(`${PREFIX}count`, "?"));
      await sim.sleep(4000);
      expect(["8,0", "0,4"]).toContain([old.owned.size, young.owned.size].join());
    }),
  );

test(
  "a count can change when the limit transactionOperations is only 2",
  deploying(async (sim, { start }) => {
    await sim.client().limits.set({ transactionOperations: 2 });
    const old = start(8);
    await sim.until(() => old.owned.size === 8);
    const young = start(4);
    old.stop();
    await sim.until(() => young.owned.size === 4, 1500);
  }),
);

test(
  "a group that was stored without a count in force takes the count of its first replica",
  deploying(async (sim, { start }) => {
    const { kv } = sim.client();
    await kv.put(`${PREFIX}list`, "[0,1,2,3,4,5,6,7]");
    await kv.put(`${PREFIX}plan`, '{"f0":[0,1,2,3,4,5,6,7]}');
    const young = start(4);
    await sim.until(() => young.owned.size === 4, 500);
    expect(young.client.logged).toEqual([]);
  }),
);

test(
  "a replica with a count and one with names both serve their shards, also if a name is a number",
  deploying(async (sim, { start }) => {
    const named = sim.client();
    void named.shards("users", ["eu", "17"]).run(({ signal }) => aborted(signal));
    await sim.sleep(2000);
    const counted = start(4);
    await sim.until(() => counted.owned.size === 4, 500);
    expect(named.stats().claims).toBe(2);
  }),
);
