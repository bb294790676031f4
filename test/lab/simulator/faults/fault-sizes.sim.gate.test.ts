/**
 * A fault statement of a scenario has the same effect on the simulated network as on the links of a live cluster, and
 * the fault ends after its stated duration.
 */
import { expect, test } from "vitest";
import { PROMPT_COMMANDS } from "../../../../src/lab/console/prompt-tokens.ts";
import type { Fault } from "../../../../src/lab/faults/fault.ts";
import { deliveryOf } from "../../../../src/lab/faults/link-rules.ts";
import { planFor } from "../../../../src/lab/faults/node-plan.ts";
import { Rng } from "../../../../src/lab/rng.ts";
import { parseScenario } from "../../../../src/lab/scenario/language/parse.ts";
import { Host } from "../../../../src/lab/simulator/environment/host.ts";
import { simulateScenario } from "../../../../src/lab/simulator/scenario/backend.ts";
import { ScenarioEnvironment } from "../../../../src/lab/simulator/scenario/environment.ts";
import { beginNetworkFault } from "../../../../src/lab/simulator/scenario/network.ts";

const MESSAGES = 1000;
const GAP_MS = 1000;
const scenarioOf = (lines: string) =>
  parseScenario(`cluster of 3, network machine, lease 300ms\n${lines.replaceAll("; ", "\n")}`);
const actionsOf = (lines: string) => scenarioOf(lines).statements.map(({ action }) => action);

/** Returns the delay of each copy that reaches n2 from n1. */
function liveDelays(faults: readonly Fault<string>[]): number[] {
  const rng = new Rng("live");
  const { links } = planFor("n2", faults);
  const deliver = () => deliveryOf(links, { from: "n1", to: "n2", typeOf: () => null }, () => rng.unit());
  return Array.from({ length: MESSAGES }, deliver).flatMap(({ copies }) => copies.map(({ ms }) => ms));
}

async function simulatedDelays(faults: readonly Fault<string>[]): Promise<number[]> {
  const environment = new ScenarioEnvironment(scenarioOf("").cluster, 3, 1, null);
  const { loop, broker } = environment;
  const connect = (id: string) => broker.connect(id, new Host({ loop, clockRate: 1, onTurn: () => {} }));
  const delays: number[] = [];
  const sender = connect("n1");
  connect("n2").subscribe(
    "probe",
    () => delays.push(loop.nowMs % GAP_MS),
    () => {},
  );
  for (const fault of faults) beginNetworkFault(environment, fault);
  for (let n = 1; n <= MESSAGES; n++) loop.at(n * GAP_MS, () => sender.publish("probe", Uint8Array.of(1)));
  await loop.run((MESSAGES + 1) * GAP_MS);
  return delays;
}

test.each([
  ["link all <> all delay 100ms", 1, 100],
  ["link n1 <> all delay 20ms..80ms", 1, 50],
  ["link all <> all drop 30%", 0.7, 0],
  ["link all <> all duplicate 30%", 1.3, 0],
  ["link all <> all reorder 40ms..80ms", 1, 60],
  ["link n1 > n2 reorder 50ms", 1, 25],
  ["link n2 > n1 delay 100ms", 1, 0],
  ["link all <> all delay 100ms; link n1 > n2 delay 50ms", 1, 150],
  ["link all <> all delay 100ms; link n1 > n2 drop 30%", 0.7, 100],
  ["link all <> all delay 100ms; cut n1 > n2", 0, 0],
  ["link all <> all delay 100ms; isolate n2", 0, 0],
  ["link all <> all delay 100ms; partition n1 | n2", 0, 0],
])(
  'under the fault "%s", on average %d copies of a message arrive after %d ms, both simulated and live',
  async (lines, copies, meanMs) => {
    const faults = actionsOf(lines) as Fault<string>[];
    for (const delays of [liveDelays(faults), await simulatedDelays(faults)]) {
      expect(delays.length / MESSAGES).toBeCloseTo(copies, 1);
      expect(Math.abs(delays.reduce((sum, ms) => sum + ms / delays.length, 0) - meanMs)).toBeLessThan(2);
    }
  },
);

test.each([
  "isolate f 3s",
  "partition f for 3s force",
  "link all > f drop 100% 3s",
  "block AppendEntries to f 3s",
  "crash f 3s !",
  "power loss f 3s",
  "wipe f 3s",
  "isolate f 1s; isolate f 3s",
  "crash f 1s; restart f; crash f 3s",
  "disk f fails fsync 3s",
])(
  'the fault "%s" takes a follower out of service for 3 s, after which the follower applies writes again',
  async (lines) => {
    const isWipe = lines.startsWith("wipe"); // A node is replaced only while the other two work.
    const blocked = isWipe
      ? "expect f down for 2500ms; wait f running; wait f voter"
      : "begin put a 1; expect write a unacknowledged for 2500ms; wait 3s";
    const before = `wait leader; put a 0; ${isWipe ? "" : "crash follower; "}let f be follower`;
    const scenario = scenarioOf(`${before}; ${lines}; ${blocked}; put a 2; wait f applied`);
    expect((await simulateScenario(scenario, { seed: 1 })).failure).toBeNull();
  },
);

test.each(PROMPT_COMMANDS)(
  "a scenario file accepts the prompt command $example, unless that command only makes sense on a terminal",
  ({ keyword, example }) => {
    if (["status", "why", "show", "log", "keys", "chaos", "help", "quit"].includes(keyword))
      expect(() => actionsOf(example)).toThrow();
    else expect(actionsOf(example)).toHaveLength(1);
  },
);

test.each([
  ["put a 1", "write a = 1"],
  ["after 1s try put config/名 two words # a comment", 'after 1s try write "config/名" = "two words"'],
  ['put "a b" "c # d"', 'write "a b" = "c # d"'],
  ["get a/b; delete a/b", 'read "a/b"; delete "a/b"'],
  ["isolate n5; add; add", "isolate n5; add n4; add n5"],
])("in a scenario file, the short form `%s` is parsed like `%s`", (short, long) => {
  expect(actionsOf(short)).toEqual(actionsOf(long));
});

test('a scenario may name a client "put", although put is also a statement', () => {
  expect(actionsOf("client put; put locks a")[1]).toMatchObject({ operation: { type: "byClient" } });
});
