/** A run passes if a call is late because of a known limit, and fails if the same delay has another cause. */
import { afterEach, expect, test, vi } from "vitest";
import { ProgressChecker } from "../../../../src/lab/checkers/progress.ts";
import { Rng } from "../../../../src/lab/rng.ts";
import { SimulatedEnvironment } from "../../../../src/lab/simulator/environment/environment.ts";
import { CLIENT_HOST, FULL_SPEED } from "../../../../src/lab/simulator/faults/episodes.ts";
import { watchReadsBehindExpiry } from "../../../../src/lab/simulator/search/known-limits.ts";
import { runWorkloads, simulate } from "../../../../src/lab/simulator/search/run.ts";
import { BYSTANDER, BystanderWorkload } from "../../../../src/lab/simulator/workloads/bystander.ts";
import { drawSetup, type Setup } from "../../../../src/lab/simulator/workloads/setup.ts";
import type { Workload } from "../../../../src/lab/simulator/workloads/workload.ts";
import { TOO_LATE } from "../../../../src/lib/node/server/flow/read-scheduler.ts";
import { failureResponse } from "../../../../src/lib/service/ports/client-listener.ts";
import { createClientCodec } from "../../../../src/lib/wire/listener-codec.ts";
import { SEED } from "../../../support/seed.ts";

afterEach(() => vi.restoreAllMocks());

const TIMEOUT_MS = 4000;
const SETUP: Setup = {
  ...drawSetup({ seed: 1, nodes: 3, profile: "degraded" }, new Rng("site")),
  timing: { electionTimeoutMinMs: TIMEOUT_MS, electionTimeoutMaxMs: 4100, heartbeatMs: 100, earlyStartStepMs: 10 },
  scripted: { priorityOf: () => 0, mayStopWith: new Set() },
  network: "lan",
  distanceMs: 0,
  syncMs: [0.1, 1],
  workloads: ["bystander"],
  episodes: [{ ...FULL_SPEED, minority: "down" }],
  drills: [],
  faultMs: 2 * TIMEOUT_MS,
  hasFaults: false,
};

interface Transfer {
  /** How long the target has been dead, and how long the transfer lasts, in election timeouts. */
  readonly deadFor: number;
  readonly lasts: number;
  /** The target's priority. That of the leader is 0. */
  readonly priority: number;
}

/** Kills a follower, lets the leader transfer leadership to it, and returns the violations. */
async function violationsOf({ deadFor, lasts, priority }: Transfer): Promise<string[]> {
  const rng = new Rng(`offer ${SEED}`);
  let diedAtMs = 0;
  const environment = new SimulatedEnvironment(SETUP, rng, (line) => {
    if (line.endsWith("stays down")) diedAtMs = environment.loop.nowMs;
  });
  const { loop, cluster } = environment;
  const deps = { environment, setup: SETUP, rng, progress: new ProgressChecker(() => loop.nowMs) };
  const offer: Workload = {
    operations: 0,
    delayMs: 1,
    start: () => undefined,
    stop: () => undefined,
    unfinished: () => null,
    async surge() {
      await environment.sleep(diedAtMs + deadFor * TIMEOUT_MS - loop.nowMs);
      const { leader } = cluster;
      const { role } = leader.state;
      const { id } = cluster.voters().find(({ isUp }) => !isUp);
      role.progress.get(id).priority = priority;
      leader.transferLeadership(id);
      await environment.sleep(10);
      for (const time of ["startedMs", "latestMs", "committedAtMs", "deadlineMs"])
        role.transfer[time] += (lasts - 1) * TIMEOUT_MS;
    },
  };
  await runWorkloads(deps, [new BystanderWorkload(deps), offer]);
  return environment.violations.map(({ what }) => what);
}

test("a run passes if the leader refuses writes while it offers leadership by priority to a node that has just died", async () => {
  expect(await violationsOf({ deadFor: 0.9, lasts: 1, priority: 1 })).toEqual([]);
});

test.each([
  ["has been dead for more than an election timeout", { deadFor: 1.1, lasts: 1, priority: 1 }],
  ["has no higher priority", { deadFor: 0.9, lasts: 1, priority: 0 }],
  ["has just died, but the transfer outlasts an election timeout", { deadFor: 0.9, lasts: 1.3, priority: 1 }],
])("a run fails if the leader refuses writes for a transfer whose target %s", async (_, transfer) => {
  expect(await violationsOf(transfer)).toEqual([expect.stringMatching(/^the put of bystander .* has not succeeded/)]);
});

test.each([
  ["it is refused as too late behind the leader's expiry", 600, "leader", CLIENT_HOST, TOO_LATE],
  ["it is refused as too late while only a follower applies an expiry", 100, "follower", CLIENT_HOST, TOO_LATE],
  ["it is refused for another reason", 100, "leader", CLIENT_HOST, failureResponse("OVERLOADED", "too many reads")],
  ["another client's read is refused as too late", 100, "leader", "reader", TOO_LATE],
])("if %s, a get with a bound of 100 ms may take %d ms", (_, limitMs, instance, host, response) => {
  let nowMs = 0;
  const progress = new ProgressChecker(() => nowMs);
  const environment = { checkers: { onBacklogSlice: [] }, cluster: { leader: { instance: "leader" } }, onDelivery: [] };
  watchReadsBehindExpiry({ environment, progress } as never);
  progress.begin(BYSTANDER, "get");
  nowMs = 1000;
  for (const listener of environment.checkers.onBacklogSlice) listener(instance);
  for (const listener of environment.onDelivery) listener(host, createClientCodec().encodeResponse(response));
  expect(progress.late({ get: { longest: 100 } } as never)).toContain(`within ${limitMs} ms`);
});

test("on throttled CPUs the leader refuses a get behind a mass expiry, and the progress checker learns of both", async () => {
  const expiry = vi.spyOn(ProgressChecker.prototype, "leaderWorksOnExpiry");
  const refusal = vi.spyOn(ProgressChecker.prototype, "getRefusedAsLate");
  const changes: Partial<Setup> = {
    network: "lan",
    drills: [],
    // The large reads may time out.
    mayFail: true,
    workloads: ["bystander", "largeReads", "massExpiry"],
    episodes: [{ slow: "cpu", of: "all", ms: 52 }],
    distanceMs: 50,
    nodeRate: 1_500_000,
    faultMs: 1000,
  };
  for (let seed = 1; seed <= 30 && refusal.mock.calls.length === 0; seed++)
    expect((await simulate({ seed, nodes: 3, profile: "degraded" }, changes)).violations).toEqual([]);
  expect(expiry).toHaveBeenCalled();
  expect(refusal).toHaveBeenCalledWith(BYSTANDER);
});
