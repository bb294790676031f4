/**
 * Compares the network of `--rtt` with a real one: a nats-server that each node reaches over a link that takes a
 * quarter of the round trip in each direction.
 */
import { expect, onTestFinished, test } from "vitest";
import { startWriter } from "../../bench/clusters/live-trials.ts";
import { CLUSTER } from "../../bench/clusters/program.ts";
import { pause } from "../../bench/clusters/waits.ts";
import { LongLink } from "../../bench/systems/degraded/long-link.ts";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { type Cluster, startCluster } from "../../src/lab/cluster/cluster.ts";
import { imposeConditions } from "../../src/lab/timing/live-cluster.ts";
import { simulateFailovers } from "../../src/lab/timing/simulated-failovers.ts";
import { RealTime } from "../../src/lab/timing/trial-time.ts";
import { settledLeader } from "../support/live-cluster.ts";
import { SEED } from "../support/seed.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";

/** The round trip is long, so that the time in which the code runs is small beside it. */
const RTT_MS = 400;
const TRIALS = 5;
const conditions = { rttMs: RTT_MS, jitterMs: 0, loss: 0, syncMs: 0, pauseMs: 0, pauseEveryMs: 0 };
const timing = { electionTimeoutMinMs: 4000, electionTimeoutMaxMs: 8000, heartbeatMs: 80 };
const leaseMs = 1000;
const missing = missingTools("nats-server");

/**
 * Crashes the leader several times. If the server sends disconnect events, a client beside it writes. Otherwise nobody
 * does, because writes make followers probe a living leader, and such a probe may find the crash early by chance.
 */
async function liveCrashes(network: "real" | "modelled", { hasEvents }: { hasEvents: boolean }) {
  const server = await startNatsServer(hasEvents ? {} : { configuration: "" });
  onTestFinished(() => server.close());
  const link = new LongLink();
  const nats = [`nats://127.0.0.1:${await link.route(server.port)}`];
  await using cluster = await startCluster({
    name: CLUSTER,
    nats,
    timing,
    leaseMs,
    restart: false,
    logLevel: "silent",
  });
  await settledLeader(cluster);
  if (network === "real") link.delayMs = RTT_MS / 4;
  else await imposeConditions(cluster, conditions);
  const writer = hasEvents ? await startWriter([server.url], new RealTime(new AbortController().signal)) : null;
  try {
    const trials = [];
    while (trials.length < TRIALS) trials.push(await crashLeader(cluster));
    return trials;
  } finally {
    await writer?.close();
  }
}

async function crashLeader(cluster: Cluster) {
  const leader = cluster.node(await settledLeader(cluster));
  // The node that has restarted must catch up, and prove that its probes work.
  await cluster.waitForSync();
  await pause((2 + Math.random()) * RTT_MS);
  const { term } = await leader.report();
  const beganMs = performance.now();
  const campaignsMs: number[] = [];
  const stop = cluster.observe(({ type }) => type === "stateChange" && campaignsMs.push(performance.now() - beganMs));
  await leader.crash();
  const successor = await cluster.waitForLeader({ not: leader.id });
  const ledMs = performance.now() - beganMs;
  stop();
  const lostTerms = (await cluster.node(successor).report()).term - term - 1;
  await leader.restart();
  return { noticedMs: campaignsMs[0], ledMs, lostTerms };
}

/** A busy host makes many trials slower. It can also make one faster, if a late heartbeat causes an early probe. */
const secondLeast = (trials, figure: string) => trials.map((trial) => trial[figure]).sort((a, b) => a - b)[1];

/** A report that takes no time would be half a round trip too early. */
function expectAlike(modelled, real) {
  for (const figure of ["noticedMs", "ledMs"])
    expect(Math.abs(secondLeast(modelled, figure) - secondLeast(real, figure)), figure).toBeLessThan(RTT_MS / 4);
  expect(modelled.map(({ lostTerms }) => lostTerms)).toEqual(real.map(({ lostTerms }) => lostTerms));
}

const OPTIONS = { skip: missing !== null, timeout: 180_000 };

test(
  `with disconnect events, a crash under --rtt takes as long as on a real link, live and simulated${skipNoteFor(missing)}`,
  OPTIONS,
  async () => {
    const real = await liveCrashes("real", { hasEvents: true });
    expectAlike(await liveCrashes("modelled", { hasEvents: true }), real);
    const task = { nodes: 3, setting: { ...timing, leaseMs }, conditions, trials: TRIALS, seed: SEED };
    expectAlike(await simulateFailovers({ ...task, failure: "crash" }), real);
  },
);

test(
  `without disconnect events, a crash under --rtt takes as long as on a real link${skipNoteFor(missing)}`,
  OPTIONS,
  async () => {
    const real = await liveCrashes("real", { hasEvents: false });
    expectAlike(await liveCrashes("modelled", { hasEvents: false }), real);
  },
);
