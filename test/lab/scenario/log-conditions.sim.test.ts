/** A scenario's conditions about a node's log and commit index are true or false as expected. */
import { expect, test } from "vitest";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import { simulateScenario } from "../../../src/lab/simulator/scenario/backend.ts";

/** n1 and n2 have committed two entries of term 1, and n1 has a third. n3 is down. */
const START = `cluster of 3
wait n1 leader
let t be term
write a = 1 on n1
wait all applied
crash n3
hold AppendEntries
begin write b = 1 on n1
wait held AppendEntries`;

test.each([
  ["n1 commit 2", true],
  ["n1 commit 3", false],
  ["n2 commit >= 1", true],
  ["n3 commit 0", false],
  ["n1 has entry 3", true],
  ["n1 has entry 3 of term t", true],
  ["n1 has entry 3 of term 2", false],
  ["n1 has no entry 3 of term 2", true],
  ["n1 has no entry 3", false],
  ["n2 has entry 3", false],
  ["n2 has no entry 3", true],
  ["n3 has entry 1", false],
  ["n3 has no entry 1", false],
])('for a cluster with known logs, the scenario condition "%s" evaluates to %s', async (condition, isTrue) => {
  const { failure } = await simulateScenario(parseScenario(`${START}\nexpect ${condition}`), { seed: 1 });
  expect(failure && [failure.type, failure.text]).toEqual(isTrue ? null : ["notTrue", `expect ${condition}`]);
});

test("only the simulator can play a scenario that reads a log", () => {
  expect(parseScenario("cluster of 3\nexpect n1 has entry 1").simulatorOnly).toMatchObject({ line: 2 });
  expect(parseScenario("cluster of 3\nexpect n1 commit 1").simulatorOnly).toBeNull();
});
