/** A state machine of bytes runs on every node, so a seed must fail if it leaves them with different states. */
import { buffer } from "node:stream/consumers";
import { expect, test } from "vitest";
import { ProgressChecker } from "../../../../src/lab/checkers/progress.ts";
import { Rng } from "../../../../src/lab/rng.ts";
import { SimulatedEnvironment } from "../../../../src/lab/simulator/environment/environment.ts";
import { runWorkloads } from "../../../../src/lab/simulator/search/run.ts";
import { drawSetup } from "../../../../src/lab/simulator/workloads/setup.ts";

/** The mistake: `apply` reads its own clock, instead of the time in the command, to see when a reservation ends. */
function reservations(ownNowMs: (() => number) | null) {
  let untilMs = 0;
  return {
    apply(command: Uint8Array) {
      const nowMs = ownNowMs?.() ?? Number(Buffer.from(command));
      if (untilMs <= nowMs) untilMs = nowMs + 900_000;
      return new Uint8Array();
    },
    query: () => new Uint8Array(),
    snapshot: () => [Buffer.from(String(untilMs))],
    async restore(chunks: AsyncIterable<Uint8Array>) {
      untilMs = Number(await buffer(chunks));
    },
  };
}

/** Makes one reservation, at the start of the workload or when it is told to stop. Returns the checkers that object. */
async function objections({ readsClock, at }: { readsClock: boolean; at: "start" | "stop" }) {
  const rng = new Rng("reservations");
  const drawn = drawSetup({ seed: 1, nodes: 3, profile: "jobs" }, rng.fork("setup"));
  const calm = { hasFaults: false, faultMs: 1000, isSelfFormed: false, strayId: null, drills: [], episodes: [] };
  const setup = { ...drawn, ...calm, workloads: [] };
  const environment = new SimulatedEnvironment(setup, rng, null);
  const { cluster, loop } = environment;
  for (const [skewMs, node] of cluster.nodes.entries())
    node.createStateMachine = () => reservations(readsClock ? () => loop.nowMs + skewMs : null);
  let answer: unknown = null;
  const reserve = (): void => {
    const command = Buffer.from(String(loop.nowMs));
    cluster.leader?.driver?.application.request(
      { type: "propose", clientId: 0, sequence: 0, command },
      (one) => (answer = one),
    );
  };
  const unfinished = () => (answer === null ? "the reservation" : null);
  const workload = { operations: 0, start() {}, stop() {}, unfinished, [at]: reserve };
  await runWorkloads({ environment, setup, rng, progress: new ProgressChecker(() => loop.nowMs) }, [workload]);
  expect(answer).toMatchObject({ type: "ok" });
  return [...new Set(environment.violations.map(({ checker }) => checker))];
}

test("a state machine that reads the clock fails the seed, and passes once the command carries the time", async () => {
  expect(await objections({ readsClock: true, at: "start" })).toEqual(["same machines"]);
  expect(await objections({ readsClock: false, at: "start" })).toEqual([]);
});

test("nodes that diverge after the workload was told to stop still fail the seed", async () => {
  expect(await objections({ readsClock: true, at: "stop" })).toEqual(["same machines"]);
});
