/** The faults of a simulated scenario combine and end as those of a live cluster do. */
import { expect, test } from "vitest";
import { parseScenario } from "../../../../src/lab/scenario/language/parse.ts";
import { simulateScenario } from "../../../../src/lab/simulator/scenario/backend.ts";
import { ScenarioEnvironment } from "../../../../src/lab/simulator/scenario/environment.ts";
import { ScenarioFaults } from "../../../../src/lab/simulator/scenario/faults.ts";
import { ScenarioRequests } from "../../../../src/lab/simulator/scenario/requests.ts";
import { COMBINATIONS, combinationScenario } from "../../faults/combinations.ts";

test.each(Object.entries(COMBINATIONS))("faults combine and end correctly in the simulator: %s", async (_, lines) => {
  expect((await simulateScenario(combinationScenario(lines), { seed: 1 })).failure).toBeNull();
});

test.each([
  "crash n2 for 1s; wait 1005ms; disconnect n2 for 4s",
  "crash n2 for 1s; wait 1010ms; broker restart for 3s",
  "isolate n2; crash n2 for 1s; wait 1200ms; broker restart for 3s",
])("a member of a self-formed cluster that loses NATS during its start runs once NATS is back: %s", async (faults) => {
  const text = `cluster of 3, formed by themselves; wait leader within 20s; write a = 1; ${faults}; wait 15s; expect n2 running`;
  expect((await simulateScenario(parseScenario(text.replaceAll("; ", "\n")), { seed: 1 })).failure).toBeNull();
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
