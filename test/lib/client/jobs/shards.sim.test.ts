/** Shards on a simulated cluster. */
import { expect, test } from "vitest";
import type { ShardGrant } from "../../../../src/client.ts";
import { repeats } from "../../../support/repeats.ts";
import { aborted, type Simulation, simulated } from "../simulated.ts";
import { recordingClient } from "./recording-client.ts";
import { BEGAN_MS, hang, messagesOf, onOneNode } from "./schedule-replicas.ts";

type Work = (grant: ShardGrant<string | number>) => unknown;

function replica(
  sim: Simulation,
  list: number | string[],
  work: Work = ({ signal }) => aborted(signal),
  name = "group",
) {
  const client = recordingClient(sim);
  const shards = typeof list === "number" ? client.shards(name, list) : client.shards(name, list);
  const stop = new AbortController();
  const owned = new Set<string | number>();
  const startedMs: number[] = [];
  const recorded: Work = async (grant) => {
    owned.add(grant.shard);
    startedMs.push(sim.now);
    await Promise.resolve(work(grant)).finally(() => owned.delete(grant.shard));
  };
  const ended = shards.run(recorded, { signal: stop.signal, drainMs: 5000 });
  return { client, shards, owned, startedMs, ended, stop: () => stop.abort() };
}

test(
  "three replicas get 10 of 30 shards each, a fourth takes 7, and only those 7 move when the fourth dies",
  simulated(async (sim) => {
    const three = [replica(sim, 30), replica(sim, 30), replica(sim, 30)];
    const starts = () => three.flatMap(({ startedMs }) => startedMs).length;
    await sim.until(() => three.every(({ owned }) => owned.size === 10));
    const before = starts();
    const fourth = replica(sim, 30);
    await sim.sleep(1500);
    expect([starts() - before, fourth.startedMs.length]).toEqual([0, 7]);
    const owners = [...(await fourth.shards.owners())];
    expect(new Set(owners.flatMap(([shard, owner]) => (owner?.client === "c4" ? shard : [])))).toEqual(fourth.owned);
    fourth.client.kill();
    await sim.until(() => three.every(({ owned }) => owned.size === 10));
    expect(starts() - before).toBe(7);
  }),
);

for (const [cause, moving] of [
  ["a join", 3],
  ["close", 6],
  ["the signal", 6],
] as const)
  test(
    `when a replica gives up shards because of ${cause}, one shard that is slow to stop does not delay the others`,
    simulated(async (sim) => {
      let isFirst = true;
      const a = replica(sim, 6, async ({ signal, lost }) => {
        await aborted(signal);
        if (!isFirst) return;
        isFirst = false;
        await aborted(lost);
      });
      await sim.until(() => a.owned.size === 6);
      if (cause === "close") void a.client.close();
      if (cause === "the signal") a.stop();
      const b = replica(sim, 6);
      await sim.until(() => b.owned.size === moving - 1, cause === "a join" ? 1500 : 500);
      await sim.sleep(4000);
      expect(b.owned.size).toBe(moving - 1);
      await sim.until(() => b.owned.size === moving, 1500);
      if (cause !== "a join") await a.ended;
    }),
  );

test(
  "a shard that returns to a replica that had lost it does not start until the replica's earlier work on that shard has ended",
  simulated(async (sim) => {
    const a = replica(sim, 1, ({ signal }) => aborted(signal).then(() => sim.sleep(4500)));
    await sim.until(() => a.owned.size === 1);
    const b = replica(sim, 1);
    const heal = sim.isolate("c1");
    await sim.until(() => b.owned.size === 1);
    heal();
    await sim.sleep(2000);
    await b.client.close();
    await sim.sleep(1000);
    expect(a.startedMs).toHaveLength(1);
    await sim.until(() => a.startedMs.length === 2);
  }),
);

test(
  "a shard's work is restarted after one second if it returns, and after growing delays if it throws",
  simulated(async (sim) => {
    let calls = 0;
    const a = replica(sim, ["eu"], () => (++calls > 2 ? Promise.reject(new Error("bad")) : null));
    await sim.until(() => calls === 6);
    expect(a.startedMs.map((ms) => Math.round(ms - Math.min(...a.startedMs)))).toEqual([
      0, 1000, 2000, 3000, 5000, 9000,
    ]);
    expect(a.client.logged).toMatchObject(Array(4).fill({ shards: "group", shard: "eu", err: { message: "bad" } }));
  }),
);

test(
  "a shard goes only to a replica that lists it, and has no owner if no replica lists it",
  simulated(async (sim) => {
    const a = replica(sim, ["plan", "__proto__", "亚洲"]);
    const b = replica(sim, ["亚洲", "new"]);
    await sim.sleep(1000);
    expect([a.owned, b.owned]).toEqual([new Set(["plan", "__proto__"]), new Set(["亚洲", "new"])]);
    b.stop();
    await sim.until(() => a.owned.size === 3);
    expect([...(await b.shards.owners())]).toEqual([
      ["亚洲", { client: "c1", fencingToken: expect.any(Number) }],
      ["new", null],
    ]);
  }),
);

test(
  "two groups of shards stay separate although slashes in their names make their keys look alike",
  simulated(async (sim) => {
    const both = [replica(sim, ["replicas/x"], undefined, "g"), replica(sim, ["x"], undefined, "g/replicas")];
    await sim.sleep(1000);
    expect(both.map(({ owned }) => owned.size)).toEqual([1, 1]);
  }),
);

test(
  "a group of shards recovers when its keys in the store are deleted or overwritten",
  simulated(async (sim) => {
    const both = [replica(sim, 4), replica(sim, 4)];
    const { kv } = sim.client();
    for (const damage of [() => {}, () => kv.deletePrefix("_graft/"), () => kv.put("_graft/shards/group/plan", "?")]) {
      await damage();
      await sim.sleep(1000);
      expect(both.map(({ owned }) => owned.size)).toEqual([2, 2]);
    }
  }),
);

test(
  "a replica that is stopped during an outage hands its shards over after the outage, although its client stays open",
  simulated(async (sim) => {
    const a = replica(sim, 4);
    const b = replica(sim, 4);
    await sim.sleep(1000);
    const start = sim.stopAll();
    await sim.sleep(100);
    a.stop();
    await a.ended;
    start();
    await sim.until(() => b.owned.size === 4);
  }),
);

const fail = () => Promise.reject(new Error("fetch failed", { cause: new Error("no route") }));

test(
  "the status shows each shard's owner with its token, and the count and time of its failures",
  onOneNode(async (sim) => {
    const tokens = new Map<unknown, number>();
    const failedMs: number[] = [];
    const { shards } = replica(sim, ["good", "bad"], ({ name, shard, signal, fencingToken }) => {
      tokens.set(`${name} ${shard}`, fencingToken);
      return shard === "bad" ? failedMs.push(sim.now) && fail() : aborted(signal);
    });
    await sim.until(() => failedMs.length === 2);
    await sim.sleep(500);
    const ownerOf = (shard: string) => ({ client: "c1", fencingToken: tokens.get(`group ${shard}`) });
    const at = new Date(BEGAN_MS + failedMs[1]);
    expect(await shards.status()).toEqual({
      name: "group",
      shards: [
        { shard: "good", owner: ownerOf("good"), failure: null },
        {
          shard: "bad",
          owner: ownerOf("bad"),
          failure: { client: "c1", failures: 2, error: "fetch failed: no route", at },
        },
      ],
      unserved: [],
      failing: ["bad"],
      waiting: [],
    });
  }),
);

for (const lifeMs of [500, 3000])
  test(
    `a replica that keeps dying after ${lifeMs} ms is soon given no shards, and gets its share once it stays alive`,
    onOneNode(async (sim) => {
      const a = replica(sim, 6);
      const starts: number[] = [];
      await sim.sleep(1000);
      for (let life = 0; life < 8; life++) {
        await sim.sleep(500);
        const bad = replica(sim, 6);
        await sim.sleep(lifeMs);
        bad.client.kill();
        starts.push(bad.startedMs.length);
      }
      expect([starts.slice(2), a.owned.size]).toEqual([Array(6).fill(0), 6]);
      const mended = replica(sim, 6);
      await sim.until(() => mended.owned.size === 3, 41_000);
      expect(messagesOf(mended)).toContain("died soon after their start");
      await Promise.all([a.client.close(), mended.client.close()]);
      const alone = replica(sim, 6);
      await sim.until(() => alone.owned.size === 6, 500);
    }),
  );

test(
  "replicas that close in a rolling deployment are not mistaken for a crash loop, so new replicas get their shards quickly",
  onOneNode(async (sim) => {
    for (let step = 0, old = replica(sim, 6); step < 4; step++) {
      const next = replica(sim, 6);
      await sim.until(() => next.owned.size === 3, 1500);
      await old.client.close();
      await sim.until(() => next.owned.size === 6, 200);
      expect(next.client.logged).toEqual([]);
      old = next;
    }
  }),
);

test(
  "a replica whose work always fails leaves all shards to a healthy one, and tries again later",
  onOneNode(async (sim) => {
    const a = replica(sim, 6);
    const bad = replica(sim, 6, (grant) => (sim.now < 20_000 ? fail() : aborted(grant.signal)));
    await sim.sleep(5000);
    expect([a.owned.size, await a.shards.status()]).toMatchObject([6, { unserved: [], failing: [] }]);
    await sim.until(() => bad.owned.size === 3);
    expect(sim.now).toBeGreaterThan(30_000);
  }),
);

test(
  "a shard whose work fails on every replica moves between them less and less often, and status() shows the error",
  onOneNode(async (sim) => {
    const tokens = new Set<number>();
    const work: Work = ({ shard, signal, fencingToken }) =>
      shard === 0 ? tokens.add(fencingToken) && fail() : aborted(signal);
    const a = replica(sim, 6, work);
    const b = replica(sim, 6, work);
    await sim.sleep(120_000);
    expect(tokens.size).toBeGreaterThan(1);
    expect(tokens.size).toBeLessThanOrEqual(7);
    const { shards, unserved, failing } = await a.shards.status();
    expect([unserved, failing, a.owned.size + b.owned.size]).toEqual([[], [0], 5]);
    expect(shards[0]?.failure).toMatchObject({ client: shards[0]?.owner?.client, error: "fetch failed: no route" });
    await Promise.all([a.client.close(), b.client.close()]);
    expect(await sim.client().shards("group", 2).status()).toMatchObject({ unserved: [0, 1], failing: [] });
  }),
);

test(
  "no shard moves while the work of every shard fails on all replicas, and status() shows no failures once the work recovers",
  onOneNode(async (sim) => {
    const work: Work = ({ signal }) => (sim.now < 10_000 ? fail() : aborted(signal));
    const { shards } = replica(sim, 6, work);
    replica(sim, 6, work);
    await sim.sleep(2000);
    const owners = await shards.owners();
    await sim.sleep(26_000);
    expect([await shards.owners(), (await shards.status()).failing]).toEqual([owners, []]);
  }),
);

test(
  "a shard whose work hangs after it has lost its claim goes to another replica",
  onOneNode(async (sim) => {
    const a = replica(sim, 2, hang);
    const b = replica(sim, 2);
    await sim.sleep(7000);
    const hung = b.owned.has(0) ? 1 : 0;
    await sim.sleep(3000).then(sim.stopAll());
    await sim.until(() => b.owned.has(hung));
    expect(messagesOf(a)).toContain("has not returned within drainMs");
  }),
);

test(
  "30 groups of one shard spread over replicas that start one after the other",
  onOneNode(async (sim) => {
    const clients = [sim.client(), sim.client(), sim.client()];
    for (const client of clients) {
      for (let n = 0; n < 30; n++) void client.shards(`group ${n}`, 1).run(({ signal }) => aborted(signal));
      await sim.sleep(2000);
    }
    const shares = clients.map((client) => client.stats().claims);
    expect(shares.reduce((sum, share) => sum + share)).toBe(30);
    expect(Math.max(...shares)).toBeLessThanOrEqual(18);
  }),
);

const MANY = repeats(256, 4096);

test(
  `${MANY} shards are divided between two replicas`,
  simulated(async (sim) => {
    const a = replica(sim, MANY);
    await sim.until(() => a.owned.size === MANY);
    const b = replica(sim, MANY);
    await sim.until(() => b.owned.size === MANY / 2);
    expect([a.owned.size, a.client.logged, b.client.logged]).toEqual([MANY / 2, [], []]);
  }),
);

test(
  "an invalid count or list of shards gives INVALID_OPTION, and nothing is sent",
  simulated(async (sim) => {
    const client = sim.client();
    const names = (length: number, width: number) => Array.from({ length }, (_, at) => String(at).padStart(width));
    for (const bad of [
      0,
      1.5,
      4097,
      "3",
      null,
      [],
      [""],
      [1],
      ["a", "a"],
      names(1, 201),
      names(4097, 1),
      names(4096, 99),
    ])
      expect(() => client.shards("group", bad as never)).toThrow(expect.objectContaining({ code: "INVALID_OPTION" }));
    await sim.sleep(100);
    expect(client.traffic.sent).toBe(0);
  }),
);

test(
  "after a replica has crashed repeatedly, newly started replicas get shards only when an older replica leaves",
  onOneNode(async (sim) => {
    const old = [replica(sim, 12), replica(sim, 12)];
    await sim.sleep(2000);
    for (let life = 0; life < 4; life++) await sim.sleep(300).then(replica(sim, 12).client.kill);
    await sim.sleep(3000);
    const young = [replica(sim, 12)];
    const shares = () => sim.sleep(5500).then(() => [...old, ...young].map(({ owned }) => owned.size));
    expect(await shares()).toEqual([6, 6, 0]);
    old[0].stop();
    expect(await shares()).toEqual([0, 6, 6]);
    young.push(replica(sim, 12));
    expect(await shares()).toEqual([0, 6, 3, 3]);
    young[0].client.kill();
    expect((await shares())[1]).toBe(9);
  }),
);

test(
  "a replica that always dies 3 s after starting is given shards the first time, but not after its restarts",
  onOneNode(async (sim) => {
    const healthy = replica(sim, 12);
    await sim.sleep(2000);
    const tookShards = [];
    for (let life = 0; life < 4; life++) {
      const { client, startedMs } = replica(sim, 12);
      await sim.sleep(3000).then(client.kill);
      await sim.until(() => healthy.owned.size === 12, 30_000);
      tookShards.push(startedMs.length > 0);
    }
    expect(tookShards).toEqual([true, false, false, false]);
  }),
);

test(
  "during a deployment, a host in a crash loop takes no shards from the new replicas, which share them evenly",
  onOneNode(async (sim) => {
    const old = [1, 2, 3].map(() => replica(sim, 12));
    const bad = [];
    const crashLoop = async () => {
      while (sim.now < 30_000) {
        bad.push(replica(sim, 12));
        await sim.sleep(700).then(bad.at(-1).client.kill);
        await sim.sleep(1000);
      }
    };
    await sim.sleep(2000);
    void crashLoop();
    await sim.sleep(10_000);
    const young = [];
    for (const { client } of old) {
      young.push(replica(sim, 12));
      await sim.sleep(3000);
      await client.close();
    }
    await sim.sleep(5000);
    expect(bad.flatMap(({ startedMs }) => startedMs)).toEqual([]);
    expect(young.map(({ owned }) => owned.size)).toEqual([4, 4, 4]);
  }),
);

test(
  "after a crash loop, new replicas that start together serve all shards at once if there is no older replica",
  onOneNode(async (sim) => {
    for (let life = 0; life < 3; life++) await sim.sleep(300).then(replica(sim, 12).client.kill);
    await sim.sleep(3000);
    const young = [1, 2, 3].map(() => replica(sim, 12));
    await sim.until(() => young.reduce((sum, { owned }) => sum + owned.size, 0) === 12, 500);
    await sim.until(() => young.every(({ owned }) => owned.size === 4), 5500);
  }),
);

test(
  "an established replica deletes a leftover key that marks it as a newcomer, and keeps its shards",
  simulated(async (sim) => {
    const first = replica(sim, 4);
    await sim.sleep(3000);
    const second = replica(sim, 4);
    const { kv } = first.client;
    const newcomers = async () => (await kv.list({ prefix: "_graft/shards/group/newcomers/" })).items;
    await sim.sleep(500);
    const [offer] = await newcomers();
    await sim.until(() => second.owned.size === 2);
    // Put the replica's key under newcomers/ back. On slow disks that key can be left over: the replica stops counting
    // as new before it has seen its own write of the key, and then writes its regular key too.
    await kv.put(offer.key, offer.value);
    await sim.sleep(1000);
    expect(await newcomers()).toEqual([]);
    expect([first.owned.size, second.owned.size]).toEqual([2, 2]);
  }),
);
