/** Shards on a simulated cluster. */
import { expect, test } from "vitest";
import type { ShardGrant } from "../../../../src/client.ts";
import { repeats } from "../../../support/repeats.ts";
import { aborted, type Simulation, simulated } from "../simulated.ts";
import { recordingClient } from "./recording-client.ts";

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
  "three replicas get 10 of 30 shards each, a fourth takes 7, and its death moves only those",
  simulated(async (sim) => {
    const three = [replica(sim, 30), replica(sim, 30), replica(sim, 30)];
    const starts = () => three.flatMap(({ startedMs }) => startedMs).length;
    await sim.until(() => three.every(({ owned }) => owned.size === 10));
    const before = starts();
    const fourth = replica(sim, 30);
    await sim.sleep(1000);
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
    `after ${cause} a slow shard keeps its claim for drainMs, and delays no other`,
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
      await sim.until(() => b.owned.size === moving - 1, 500);
      await sim.sleep(4000);
      expect(b.owned.size).toBe(moving - 1);
      await sim.until(() => b.owned.size === moving, 1500);
      if (cause !== "a join") await a.ended;
    }),
  );

test(
  "a shard that comes back while its lost work still runs waits for that work",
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
  "work that returns starts again after a second, and work that throws after growing pauses",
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
  "a shard goes only to a replica that lists it, and has no owner without one",
  simulated(async (sim) => {
    const [a, b] = [replica(sim, ["plan", "__proto__", "亚洲"]), replica(sim, ["亚洲", "new"])];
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
  "a slash in a name does not mix two groups",
  simulated(async (sim) => {
    const both = [replica(sim, ["replicas/x"], undefined, "g"), replica(sim, ["x"], undefined, "g/replicas")];
    await sim.sleep(1000);
    expect(both.map(({ owned }) => owned.size)).toEqual([1, 1]);
  }),
);

test(
  "a group recovers when its keys are deleted or overwritten",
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
  "a replica that stops in an outage leaves the group afterwards, although its client lives on",
  simulated(async (sim) => {
    const [a, b] = [replica(sim, 4), replica(sim, 4)];
    await sim.sleep(1000);
    const start = sim.stopAll();
    await sim.sleep(100);
    a.stop();
    await a.ended;
    start();
    await sim.until(() => b.owned.size === 4);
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
  "a bad count or list gives INVALID_OPTION, and nothing is sent",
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
