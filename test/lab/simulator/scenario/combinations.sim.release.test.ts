/** The faults of a simulated scenario combine and end as those of a live cluster do. */
import { expect, test } from "vitest";
import { simulateScenario } from "../../../../src/lab/simulator/scenario/backend.ts";
import { ScenarioEnvironment } from "../../../../src/lab/simulator/scenario/environment.ts";
import { ScenarioFaults } from "../../../../src/lab/simulator/scenario/faults.ts";
import { ScenarioRequests } from "../../../../src/lab/simulator/scenario/requests.ts";
import { COMBINATIONS, combinationScenario } from "../../faults/combinations.ts";

test.each(Object.entries(COMBINATIONS))("faults combine and end correctly in the simulator: %s", async (_, lines) => {
  expect((await simulateScenario(combinationScenario(lines), { seed: 1 })).failure).toBeNull();
});

test("clock drift and a wall clock jump survive a restart of the node, and the jump is undone exactly once when it expires", async () => {
  const environment = new ScenarioEnvironment(combinationScenario("").cluster, 3, 1, null);
  const faults = new ScenarioFaults(environment, new ScenarioRequests(environment));
  await environment.form();
  const clockOf = (name: string) => environment.node(name)?.host?.clock;
  const aheadMs = () => Number(clockOf("n1")?.wallMs()) - Number(clockOf("n2")?.wallMs());
  await faults.perform({ type: "jump", node: "n1", ms: 60_000 }, 3000);
  await faults.perform({ type: "drift", node: "n1", rate: 1.01 });
  await faults.perform({ type: "crash", nodes: ["n1"] }, 100);
  await environment.pass(1000);
  expect(aheadMs()).toBe(60_000);
  const beforeMs = Number(clockOf("n1")?.nowMs());
  await environment.pass(3000);
  expect(Number(clockOf("n1")?.nowMs()) - beforeMs).toBeCloseTo(3030);
  expect(aheadMs()).toBe(0);
});
