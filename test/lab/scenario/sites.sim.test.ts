/** Scenarios on sites, in the simulator. */
import { describe, expect, test } from "vitest";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import { simulateScenario } from "../../../src/lab/simulator/scenario/backend.ts";

const CLUSTER = "cluster of 3, site eu 1, site us 1, site asia 1";
const failureOf = async (text: string) => (await simulateScenario(parseScenario(text), { seed: 1 })).failure;

describe("a scenario on sites", () => {
  test("has the round trips of its sites, and places a node that it adds", async () => {
    const start = `${CLUSTER}, rtt 200ms, priority n1 5\nwait leader = n1 within 1m\nwait 2s\nclient web, site us`;
    const puts = `${start}\nweb writes a = 1\nweb writes a = 2 within`;
    expect(await failureOf(`${puts} 450ms`)).toBeNull();
    expect(await failureOf(`${puts} 390ms`)).toMatchObject({ type: "answer" });
    // Two of four nodes are no majority. If n4 stood in no site, it would give us and asia one.
    expect(await failureOf(`${start}\nadd n4\nisolate eu\nwait no leader\nexpect no leader for 10s`)).toBeNull();
    expect(await failureOf(`${start}\npartition eu | eu`)).toMatchObject({ type: "refused" });
  });

  test.each([
    ["partition eu us asia", "nothing is left on the other side"],
    ["restart n4\nadd n4", "n4 has no site yet"],
    ["replace n4\nadd n4", "n4 has no site yet"],
  ])("refuses `%s`", async (lines, reason) => {
    const failure = await failureOf(`${CLUSTER}\nwait leader\n${lines}`);
    expect(JSON.stringify(failure)).toContain(reason);
  });

  test("adds a node to the site that a removal has emptied, unless a partition cuts that site off", async () => {
    const start = `${CLUSTER}, priority n1 5\nwait leader = n1 within 1m\nremove n3`;
    // n1 and n4 are a majority only if n4 does not stand in asia.
    const losesAsia = "heal\ncrash n2\nisolate asia\nwrite a = 1";
    expect(await failureOf(`${start}\nadd n4\n${losesAsia} fails`)).toBeNull();
    expect(await failureOf(`${start}\nisolate asia\nadd n4\n${losesAsia}`)).toBeNull();
  });
});
