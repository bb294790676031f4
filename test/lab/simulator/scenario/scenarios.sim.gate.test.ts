/**
 * Each scenario in test/scenarios passes. scenario-strength.sim.release.test.ts checks that it also passes with other
 * seeds, and fails with the bug that it guards against. It also plays the longest scenario, which is left out here.
 */
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { describe, expect, test } from "vitest";
import { translatorFor } from "../../../../src/i18n/messages.ts";
import { failureText, warningText } from "../../../../src/lab/console/scenario-text.ts";
import { parseScenario, STATEMENT_KEYWORDS } from "../../../../src/lab/scenario/language/parse.ts";
import { simulateScenario } from "../../../../src/lab/simulator/scenario/backend.ts";
import { LEADER_FLAP } from "../../../long/scenario-files.ts";

const root = fileURLToPath(new URL("../../../..", import.meta.url));
const folder = `${root}test/scenarios`;
const files = readdirSync(folder).filter((name) => name.endsWith(".scenario"));
const textOf = (file: string): string => readFileSync(`${folder}/${file}`, "utf8");

const outcome = async (file: string, seed: number): Promise<string> => {
  const { failure, warnings } = await simulateScenario(parseScenario(textOf(file)), { seed });
  if (failure !== null) return failureText(translatorFor("en"), file, failure);
  return ["passed", ...warnings.map((warning) => warningText(translatorFor("en"), file, warning))].join("\n");
};

describe("each scenario", () => {
  test.each(files.filter((file) => file !== LEADER_FLAP))("%s passes without a warning", async (file) => {
    expect(await outcome(file, 1)).toBe("passed");
  });

  test.each(files)("%s opens with a description, and parses", (file) => {
    expect(textOf(file)).toMatch(/^# .+/);
    expect(parseScenario(textOf(file)).statements.length).toBeGreaterThan(3);
  });

  test("has the same trace for the same seed, and a different trace for another seed", async () => {
    const scenario = parseScenario(textOf("04-figure-8.scenario"));
    const lines: string[] = [];
    const first = await simulateScenario(scenario, { seed: 3, onLine: (line) => lines.push(line) });
    expect(lines.length).toBeGreaterThan(200);
    expect(lines).toContainEqual(expect.stringMatching(/ n1 > n3 t\d+ appendEntries prev /));
    expect(await simulateScenario(scenario, { seed: 3 })).toEqual(first);
    expect((await simulateScenario(scenario, { seed: 4 })).traceHash).not.toBe(first.traceHash);
  });
});

describe("a scenario depends on its faults", () => {
  const FAULT =
    /^(crash|restart|stop|pause|suspend|power|wipe|cut|partition|isolate|link|heal|clog|disconnect|broker|clock|disk|corrupt)\b/;
  const isFault = (line: string): boolean => FAULT.test(line);
  // paper-wall-clock is left out, because its point is that setting the wall clock has no effect.
  const scenarios = files
    .filter((file) => /^(paper|outage|thesis)-/.test(file) && file !== "paper-wall-clock.scenario")
    .filter((file) => textOf(file).split("\n").some(isFault));

  test.each(scenarios)("%s fails when its fault statements are removed", async (file) => {
    const lines = textOf(file).split("\n");
    const harmless = parseScenario(lines.filter((line) => !isFault(line)).join("\n"));
    expect((await simulateScenario(harmless, { seed: 1 })).failure).not.toBeNull();
  });

  test.each([
    ["paper-slow-follower.scenario", "disk f slow", "disk followers slow", "one by one"],
    ["paper-rolling-restart.scenario", "stop n2", "stop n2 n3", "write without-n2"],
  ])("%s fails when its fault hits a majority", async (file, fault, ofMajority, claim) => {
    const scenario = parseScenario(textOf(file).replace(fault, ofMajority));
    expect((await simulateScenario(scenario, { seed: 1 })).failure?.text).toContain(claim);
  });
});

describe.each(["docs/reference/scenarios.md", "docs/zh/reference/scenarios.md"])("the reference page %s", (path) => {
  const text = readFileSync(`${root}${path}`, "utf8");

  test("has example scenarios that pass without a warning", async () => {
    const examples = Array.from(text.matchAll(/^```\n([\s\S]*?)^```$/gm), ([, example]) => parseScenario(example));
    expect(examples.length).toBeGreaterThan(2);
    for (const example of examples) {
      const verdict = await simulateScenario(example, { seed: example.cluster.seed ?? 1 });
      expect(verdict).toMatchObject({ failure: null, warnings: [] });
    }
  });

  test("names every keyword that can begin a statement", () => {
    expect(STATEMENT_KEYWORDS.filter((word) => !new RegExp(`(\`|^ .*)${word}\\b`, "m").test(text))).toEqual([]);
  });

  test("has cluster statements that parse", () => {
    const clusters = text.match(/^ {4}cluster of .*$/gm) ?? [];
    expect(clusters.length).toBeGreaterThan(2);
    for (const cluster of clusters) expect(parseScenario(cluster).statements).toEqual([]);
  });
});

describe("the table in test/scenarios/README.md", () => {
  const rows = [...textOf("README.md").matchAll(/^\| `(\S+\.scenario)` \| (.*) \|$/gm)];

  test("names each file once, and the bug that it guards against", () => {
    expect(rows.map(([, file]) => file).sort()).toEqual([...files].sort());
    expect(rows.filter(([, , mutants = ""]) => !/^`[a-z-]+`/.test(mutants))).toEqual([]);
  });

  test("has at least 25 scenarios that live clusters can play too", () => {
    const common = files.filter((file) => parseScenario(textOf(file)).statements.every(({ only }) => only === null));
    expect(common.length).toBeGreaterThanOrEqual(25);
  });
});
