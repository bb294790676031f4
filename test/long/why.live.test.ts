/**
 * Injects random faults that depose the leader, one at a time, into real worker threads. The record of each leader
 * change (`why`) must name the fault as its cause in at least 95% of the trials, and a final record must never blame
 * another node. WHY_FAULTS sets the number of faults (10 by default) and TEST_SEED selects them. Both values are
 * printed.
 */
import { expect, test } from "vitest";
import type { Cluster } from "../../src/lab/cluster/cluster.ts";
import type { WhyCause } from "../../src/lib/operations/diagnostics/leader-change/explain.ts";
import { leaderOf, Sabotage } from "../lib/operations/diagnostics/leader-change/saboteur.ts";
import { PAST_STEADY_TIMEOUT_MS, settledLeader } from "../support/live-cluster.ts";
import { repeats } from "../support/repeats.ts";
import { SEED } from "../support/seed.ts";

/** The number of wrongly explained faults that is always allowed, because a short run may exceed 5% by chance. */
const MISSES_MIN = 2;
const COUNT = Number(process.env.WHY_FAULTS ?? repeats(10, 40));

/** Returns a seeded generator (mulberry32) of numbers in [0, 1). */
function seededRandom(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

interface Trial {
  readonly harm: string;
  readonly cause: WhyCause;
}

function trial(roll: () => number): Trial {
  const ms = PAST_STEADY_TIMEOUT_MS + Math.floor(roll() * 2_000);
  const all: readonly Trial[] = [
    { harm: `pause ${ms}`, cause: "paused" },
    { harm: `block ${ms}`, cause: "eventLoopBlocked" },
    { harm: `slow ${ms + 500}`, cause: "diskStalled" },
    { harm: "fail", cause: "diskFailed" },
    { harm: "disconnect", cause: "disconnected" },
    { harm: "@pause", cause: "paused" },
    { harm: "@isolate", cause: "partition" },
    { harm: "@cutFrom", cause: "partition" },
    { harm: "@disconnect", cause: "disconnected" },
    { harm: "@clog", cause: "disconnected" },
    { harm: "@stuck", cause: "diskStalled" },
    { harm: "@failsFsync", cause: "diskFailed" },
    { harm: "@slowLoop", cause: "eventLoopBlocked" },
    { harm: "@torn", cause: "crash" },
    { harm: "@crash", cause: "crash" },
    { harm: "throw", cause: "crash" },
    { harm: "exit", cause: "crash" },
    { harm: "crash", cause: "crash" },
    { harm: "transfer", cause: "transferByRequest" },
    { harm: "close", cause: "shutdown" },
  ];
  const drawn = all[Math.floor(roll() * all.length)];
  if (drawn === undefined) throw new Error("nothing drawn");
  return drawn;
}

/** Injects a fault through the cluster's fault API. */
async function inject(cluster: Cluster, sabotage: Sabotage, leader: string, harm: string): Promise<void> {
  const node = cluster.node(leader);
  const others = cluster.nodeIds.filter((id) => id !== leader);
  const forMs = PAST_STEADY_TIMEOUT_MS;
  if (harm === "@pause") await node.pause(forMs);
  if (harm === "@isolate") await node.isolate(forMs);
  if (harm === "@cutFrom") await cluster.inject({ type: "partition", sides: [[leader], others] }, { forMs });
  if (harm === "@disconnect") await node.disconnect(forMs);
  if (harm === "@clog") await node.clog(forMs);
  if (harm === "@stuck") await node.disk("stuck", { forMs });
  if (harm === "@failsFsync") await node.disk("failsFsync", { forMs });
  if (harm === "@slowLoop") await node.slow({ busyMs: forMs, everyMs: forMs + 50 }, { forMs });
  if (harm === "@torn") await node.tearNextWrite({ forMs });
  if (harm === "@crash") await cluster.inject({ type: "crash", nodes: [leader] }, { forMs });
  if (/stuck|fails|torn/.test(harm)) await sabotage.write();
}

test(
  `after each of ${COUNT} random faults, the record of the leader change nearly always names the right cause, and never blames the wrong node (seed ${SEED})`,
  async () => {
    const roll = seededRandom(SEED);
    const sabotage = new Sabotage({ size: 3, restart: { max: 1_000, withinMs: 60_000 } });
    const cluster = await sabotage.cluster;
    await settledLeader(cluster);
    const misses: string[] = [];
    const wronged: string[] = [];
    for (let nth = 1; nth <= COUNT; nth += 1) {
      const { harm, cause } = trial(roll);
      let { leader, term } = await leaderOf(cluster);
      if (harm.startsWith("@")) await inject(cluster, sabotage, leader, harm);
      else if (harm === "crash") await cluster.node(leader).crash();
      else if (harm === "close") await cluster.node(leader).close();
      else if (harm === "transfer") await cluster.node(leader).transferLeadership();
      else ({ leader, term } = await sabotage.harmLeader(harm));
      const why = await sabotage.why(term);
      const seen = `#${nth} ${harm} of ${leader} in term ${term}: ${JSON.stringify(why)}`;
      if (why.cause !== cause) misses.push(seen);
      if (why.blamed.some((node) => node !== leader)) wronged.push(seen);
      await cluster.heal();
      await sabotage.calm(leader);
    }
    process.stderr.write(
      `why: seed ${SEED}, named ${COUNT - misses.length} of ${COUNT}, blamed wrongly ${wronged.length}\n`,
    );
    for (const miss of misses) process.stderr.write(`  ${miss}\n`);
    expect(wronged, `seed ${SEED}`).toEqual([]);
    expect(misses.length, `seed ${SEED}`).toBeLessThanOrEqual(Math.max(MISSES_MIN, COUNT * 0.05));
  },
  COUNT * 15_000,
);
