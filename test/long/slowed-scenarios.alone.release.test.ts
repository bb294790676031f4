/**
 * Plays the scenario files on worker threads and a real nats-server. Their times are stretched, so that a brief stall
 * of the host does not change the result.
 */
import { expect, test } from "vitest";
import { parseScenario } from "../../src/lab/scenario/language/parse.ts";
import { playLive } from "../../src/lab/scenario/live/backend.ts";
import { STEADY, STEADY_FACTOR } from "../support/live-cluster.ts";
import { SEED } from "../support/seed.ts";
import { steadyScenario } from "../support/steady-scenario.ts";
import { LEADER_FLAP, LIVE_SCENARIOS, PLAY_MS_MAX } from "./scenario-files.ts";

test("more than 25 of the scenario files can be played on a live cluster", () => {
  expect(LIVE_SCENARIOS.length).toBeGreaterThan(25);
});

test("steadyScenario multiplies a scenario's durations and default timeouts, and leaves its other numbers unchanged", () => {
  const lines = ["cluster of 3, priority n1 5", "after 1s pause n2 for 2s", "write 7 keys"];
  expect(steadyScenario(parseScenario(lines.join("\n")))).toMatchObject({
    cluster: {
      size: 3,
      electionTimeoutMs: [STEADY.electionTimeoutMinMs, STEADY.electionTimeoutMaxMs],
      priorities: new Map([["n1", 5]]),
    },
    statements: [
      { due: { ms: STEADY_FACTOR * 1_000 }, action: { forMs: STEADY_FACTOR * 2_000 } },
      { action: { operation: { count: 7 }, withinMs: STEADY_FACTOR * 10_000 } },
    ],
  });
});

let previousStart: Promise<void> = Promise.resolve();

/**
 * Waits until no other cluster is starting, and returns the function that lets the next one start. A start keeps the
 * cores busy, and nats-server gives each login only 2 s.
 */
function turnToStart(): Promise<() => void> {
  return new Promise((giveTurn) => {
    previousStart = previousStart.then(() => new Promise((endTurn) => giveTurn(() => endTurn())));
  });
}

for (const { name, text } of LIVE_SCENARIOS.filter(({ name }) => name !== LEADER_FLAP))
  test.concurrent(`the scenario ${name} passes on a live cluster with nats-server`, {
    timeout: PLAY_MS_MAX,
  }, async () => {
    const scenario = steadyScenario(parseScenario(text));
    const endTurn = await turnToStart();
    const options = { nats: null, broker: "nats-server", seed: SEED, onStatement: endTurn } as const;
    const powerLosses = scenario.statements.filter((statement) => /\bpower loss\b/.test(statement.text));
    const warnings = powerLosses.map(({ line }) => ({ line, type: "onlyCrash" }));
    expect(await playLive(scenario, options).finally(endTurn)).toMatchObject({ failure: null, warnings });
  });
