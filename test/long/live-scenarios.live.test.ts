/** Plays the scenarios on worker threads and a real nats-server, slowed down so that a stall of the host changes nothing. */
import { expect, test } from "vitest";
import { parseScenario } from "../../src/lab/scenario/language/parse.ts";
import { playLive } from "../../src/lab/scenario/live/backend.ts";
import { STEADY, STEADY_FACTOR } from "../support/live-cluster.ts";
import { SEED } from "../support/seed.ts";
import { steadyScenario } from "../support/steady-scenario.ts";
import { LEADER_FLAP, LIVE_SCENARIOS, PLAY_MS_MAX } from "./scenario-files.ts";

test("a live cluster supports many of the scenarios", () => {
  expect(LIVE_SCENARIOS.length).toBeGreaterThan(25);
});

test("slowing a scenario down multiplies its times and their defaults, and no other number", () => {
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

for (const { name, text } of LIVE_SCENARIOS.filter(({ name }) => name !== LEADER_FLAP))
  test.concurrent(`${name} passes with nats-server`, { timeout: PLAY_MS_MAX }, async () => {
    const scenario = steadyScenario(parseScenario(text));
    const { failure } = await playLive(scenario, { nats: null, broker: "nats-server", seed: SEED });
    expect(failure).toBeNull();
  });
