/**
 * A drill causes one event in a healthy simulated cluster, such as a failover, and checks how long the event takes.
 * Each drill must pass normally, and must fail if the disks are slower than its time limit assumes.
 */
import { expect, test } from "vitest";
import { Rng } from "../../../../src/lab/rng.ts";
import { SimulatedEnvironment } from "../../../../src/lab/simulator/environment/environment.ts";
import { DRILL_NAMES, type DrillName, runDrills } from "../../../../src/lab/simulator/workloads/drills/drills.ts";
import { drawSetup, type Setup } from "../../../../src/lab/simulator/workloads/setup.ts";
import { SEED } from "../../../support/seed.ts";

const PROMISES: Readonly<Record<DrillName, string>> = {
  crash: "failover after a crash",
  freeze: "after a freeze",
  leaderTransfer: "a transfer of leadership",
  calls: "a small write",
  lockHandOver: "the hand-over of a contended lock",
  deadLease: "the end of a dead client's lease",
  disconnect: "the end of a lease with releaseOnDisconnect",
  clientClose: "the end of a closed client's lease",
  keyTtl: "the expiry of a key",
  stepIn: "stepping in for a frozen replica",
  ticks: "the start of a due tick",
  trigger: "the start of a triggered run",
  shardMove: "the move of a shard whose work has returned",
  laggingFollower: "a follower's catching up",
  largeWrites: "a queued large write",
  lastingCuts: "settling under lasting cuts",
};

/** The cluster in which the drills run. The profile `degraded` gives it the default timeouts and equal priorities. */
const SITE: Setup = {
  ...drawSetup({ seed: 1, nodes: 3, profile: "degraded" }, new Rng("site")),
  network: "machine",
  syncMs: [0.1, 1],
};

/** Runs one drill. Each fsync takes `slowMs` longer than the drill's time limit assumes. */
async function run(name: DrillName, slowMs: number, seed = SEED) {
  const lines: string[] = [];
  const environment = new SimulatedEnvironment(SITE, new Rng(`drill ${seed}`), (line) => lines.push(line));
  await environment.awaitFormation(environment.cluster.form(SITE.voters, SITE.leaseMs));
  for (const { disk } of environment.cluster.nodes) disk.slowMs = slowMs;
  await runDrills(environment, SITE, [name]);
  return { violations: environment.violations, timed: lines.filter((line) => line.includes(" timed: ")).join("\n") };
}

test.each(DRILL_NAMES)(
  "in a healthy simulated cluster, the timed operation %s finishes within its time limit",
  async (name) => {
    expect(await run(name, 0)).toEqual({ violations: [], timed: expect.stringContaining(PROMISES[name]) });
  },
);

/** The drills that have a time limit. lastingCuts counts terms instead, so mutants test that it can fail. */
const TIMED_DRILLS = DRILL_NAMES.filter((name) => name !== "lastingCuts");

test.each(TIMED_DRILLS)(
  "with very slow disks, the simulator reports that the timed operation %s has exceeded its time limit",
  async (name) => {
    const what = expect.stringMatching(`${PROMISES[name]}.* took longer than [\\d.]+ ms \\([\\d.]+ ms for `);
    // Try up to 20 seeds. In some, a client's lease was renewed long before the client died, which hides the delay.
    const found: object[] = [];
    for (let seed = SEED; seed < SEED + 20 && found.length === 0; seed++)
      found.push(...(await run(name, 450, seed)).violations);
    expect(found).toMatchObject([{ checker: "promised time", what }]);
  },
);

test("each operation that the simulator can time, such as a failover, is timed in at least a third of the seeds", () => {
  const drawn = Array.from({ length: 1500 }, (_, seed) => drawSetup({ seed, nodes: null }, new Rng(`${seed}`)).drills);
  expect(DRILL_NAMES.filter((name) => drawn.filter((all) => all.includes(name)).length < 500)).toEqual([]);
});
