/** The timeline of a scenario on a live host, on which each line and each timer takes longer than planned. */
import { expect, test } from "vitest";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import { Timeline } from "../../../src/lab/scenario/timeline.ts";

/** Each timer fires `delayMs` late, and each line takes `delayMs` longer than it says. */
async function warningsOf(lines: string, delayMs: number): Promise<string[]> {
  const host = {
    kind: "live" as const,
    nowMs: 0,
    async until(_: unknown, forMs: number) {
      host.nowMs += forMs + delayMs;
      return false;
    },
  };
  const timeline = new Timeline(host);
  const warnings = [];
  for (const statement of parseScenario(`cluster of 3; ${lines}`.replaceAll("; ", "\n")).statements) {
    warnings.push((await timeline.begin(statement))?.type);
    host.nowMs += (statement.action.forMs ?? 0) + delayMs;
    timeline.end(statement);
  }
  return warnings.filter((type) => type !== undefined);
}

test.each([
  ["at 1s crash n1; at 1s crash n2; at 1s write k = v; at 1s expect no leader", 200],
  ["write k = v; after 10ms expect leader", 200],
  ["wait 1s; at 1s expect leader for 1s; at 2s expect leader", 3_000],
])("the delays of a live host cause no warning: %s", async (lines, delayMs) => {
  expect(await warningsOf(lines, delayMs)).toEqual([]);
});

test.each([
  ["at 2s write k = v; at 2100ms expect leader", 300, "overdue"],
  ["write k = v; after 100ms expect leader", 300, "usedUp"],
  ["wait 20ms; at 10ms expect leader", 1, "overdue"],
  ["expect leader for 20ms; after 20ms expect leader", 1, "usedUp"],
])("a line that waits uses up the time of the next on a live host: %s", async (lines, delayMs, warning) => {
  expect(await warningsOf(lines, delayMs)).toEqual([warning]);
});
