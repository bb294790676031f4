/**
 * A drill causes one event in a healthy simulated cluster, such as a failover, and checks how long the event takes.
 * Each drill must pass normally, and must fail if the disks are slower than its time limit assumes.
 */
import { expect, test } from "vitest";
import { Rng } from "../../../../src/lab/rng.ts";
import { SimulatedEnvironment } from "../../../../src/lab/simulator/environment/environment.ts";
import { beginEpisode, FULL_SPEED } from "../../../../src/lab/simulator/faults/episodes.ts";
import { stepTimesOf } from "../../../../src/lab/simulator/workloads/drills/bounds.ts";
import { Drill } from "../../../../src/lab/simulator/workloads/drills/drill.ts";
import { DRILL_NAMES, type DrillName, runDrills } from "../../../../src/lab/simulator/workloads/drills/drills.ts";
import { crash } from "../../../../src/lab/simulator/workloads/drills/leadership.ts";
import { drawSetup, type Setup } from "../../../../src/lab/simulator/workloads/setup.ts";
import type { Body } from "../../../../src/lib/raft/core/message.ts";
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
  fullDisks: " full disks (the leader's ",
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

test.each(["first", "last"])(
  "with two full disks of three, the leader's %s, it stays, and reads and locks go on",
  async (order) => {
    for (let seed = SEED; ; seed++) {
      const { violations, timed } = await run("fullDisks", 0, seed);
      expect(violations).toEqual([]);
      if (timed.includes(`a read with 2 full disks (the leader's ${order})`)) return;
      expect(seed - SEED).toBeLessThan(100);
    }
  },
);

/** The drills whose time limit depends on the disks. Mutants test that the other two can fail. */
const TIMED_DRILLS = DRILL_NAMES.filter((name) => name !== "lastingCuts" && name !== "fullDisks");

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

/**
 * Runs the drill of a crash in its slowest case. NATS reports nothing, and the leader dies just after a heartbeat. The
 * voter gets that heartbeat late, so the successor's PreVote arrives before the voter has probed the leader. The nodes
 * repeat a PreVote after `repeatMs`, whereas the drill assumes 10 ms. Resolves to the number of the successor's
 * PreVotes.
 */
async function crashWithUnansweredPreVote(repeatMs: number): Promise<number> {
  const site = { ...SITE, driftMax: 0, timing: { ...SITE.timing, earlyStartStepMs: 10 } };
  const timing = { ...site.timing, earlyStartStepMs: repeatMs };
  const environment = new SimulatedEnvironment({ ...site, timing }, new Rng(`drill ${SEED}`), null);
  environment.broker.disconnectEvents = { areSent: false, lateMs: 0 };
  await environment.awaitFormation(environment.cluster.form(SITE.voters, SITE.leaseMs));
  environment.conditions.hasSpikes = false;
  const drill = new Drill(environment, site, "crash");
  const sent: Body[] = [];
  const preVoteSenders: string[] = [];
  environment.onSend = ({ id }, { body }) => {
    sent.push(body);
    if (body.type === "preVoteRequest") preVoteSenders.push(id);
  };
  const settle = drill.settle.bind(drill);
  drill.settle = async () => {
    await settle();
    await drill.sleep(3 * timing.heartbeatMs);
    sent.length = 0;
    preVoteSenders.length = 0;
    const heartbeat = () => sent.find((body) => body.type === "heartbeat");
    await drill.until("a heartbeat", () => heartbeat() !== undefined);
    const voter = drill.followers.find(({ id }) => id !== heartbeat().successor);
    voter.host.pause();
    environment.loop.after(3, () => voter.resume());
  };
  await crash(drill);
  return preVoteSenders.filter((id) => id === preVoteSenders[0]).length;
}

test("the time limit of a crash allows for a PreVote that arrives before the voter's probe and is repeated", async () => {
  expect(await crashWithUnansweredPreVote(10)).toBe(2);
});

test("the time limit of a crash is exceeded if the unanswered PreVote is repeated after 20 ms instead of 10", async () => {
  await expect(crashWithUnansweredPreVote(20)).rejects.toThrow(
    /^failover after a crash took longer than .* 10 ms for a repeated PreVote/,
  );
});

test("the time limit of a freeze allows for no repeated PreVote, because a frozen leader gives no hint", async () => {
  const [{ what }] = (await run("freeze", 2000)).violations;
  expect(what).toMatch(/^failover after a freeze took longer than .* ms for the votes/);
  expect(what).not.toContain("a repeated PreVote");
});

/** A round trip between two nodes takes 132 ms here, and the time limits allow a little more. */
const FAR_SITE: Setup = { ...SITE, distanceMs: 66, driftMax: 0 };
/** The shortest lease of which 90% outlast the round trip that the limits allow. */
const PROMISED_LEASE_MS = Math.floor(stepTimesOf(FAR_SITE).roundTripMs / 0.9) + 1;

/** Freezes the leader of a cluster whose nodes are really `distanceMs` apart. */
async function freezeFarApart(leaseMs: number, distanceMs: number) {
  const lines: string[] = [];
  const setup = { ...FAR_SITE, distanceMs };
  const environment = new SimulatedEnvironment(setup, new Rng(`drill ${SEED}`), (line) => lines.push(line));
  beginEpisode({ environment, setup, rng: new Rng("episode") }, FULL_SPEED);
  await environment.awaitFormation(environment.cluster.form(SITE.voters, leaseMs));
  await runDrills(environment, FAR_SITE, ["freeze"]);
  return { violations: environment.violations, trace: lines.join("\n") };
}

test("a freeze promises no lease of which 90% are shorter than a round trip", async () => {
  const { violations, trace } = await freezeFarApart(140, 66);
  expect(violations).toEqual([]);
  expect(trace).toContain("timed: the first write after a freeze");
});

test("a freeze promises the shortest lease that outlasts a round trip, and the drill fails if the leader never holds it", async () => {
  const kept = await freezeFarApart(PROMISED_LEASE_MS, 66);
  expect(kept).toEqual({ violations: [], trace: expect.stringContaining("timed: the leader's lease after a freeze") });
  const { violations } = await freezeFarApart(PROMISED_LEASE_MS, (0.9 * PROMISED_LEASE_MS) / 2 + 0.5);
  expect(violations).toMatchObject([{ what: expect.stringMatching(/^the leader's lease after a freeze took longer/) }]);
});

/** Syncs may take 4 s here, so the drill `stepIn` draws an interval of four to eight minutes. */
const SLOW_SITE: Setup = {
  ...SITE,
  syncMs: [0.1, 4000],
  timing: { ...SITE.timing, electionTimeoutMinMs: 20_000, electionTimeoutMaxMs: 40_000, heartbeatMs: 5000 },
};

async function slowEnvironment(): Promise<SimulatedEnvironment> {
  const site = { ...SLOW_SITE, syncMs: SITE.syncMs };
  const environment = new SimulatedEnvironment(site, new Rng(`drill ${SEED}`), null);
  await environment.awaitFormation(environment.cluster.form(SITE.voters, SITE.leaseMs));
  return environment;
}

test("the drill of a frozen replica waits for a tick whose interval is longer than three minutes", async () => {
  const environment = await slowEnvironment();
  await runDrills(environment, SLOW_SITE, ["stepIn"]);
  expect(environment.violations).toEqual([]);
});

test("a wait that is not measured allows three minutes beyond the times that the drill has drawn, and no more", async () => {
  const drill = new Drill(await slowEnvironment(), SLOW_SITE, "wait");
  const waitFor = (tookMs: number): Promise<void> => {
    const endMs = drill.nowMs + tookMs;
    return drill.until("a tick", () => drill.nowMs >= endMs, { "the interval": 200_000 });
  };
  await waitFor(379_999);
  await expect(waitFor(380_001)).rejects.toThrow(
    "a tick has not ended in 380000 ms (200000 ms for the interval, 180000 ms for any step)",
  );
});

test("each operation that the simulator can time, such as a failover, is timed in at least a third of the seeds", () => {
  const drawn = Array.from({ length: 1500 }, (_, seed) => drawSetup({ seed, nodes: null }, new Rng(`${seed}`)).drills);
  expect(DRILL_NAMES.filter((name) => drawn.filter((all) => all.includes(name)).length < 500)).toEqual([]);
});
