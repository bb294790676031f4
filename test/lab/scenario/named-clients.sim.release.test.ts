/** Plays short scenarios with named clients in the simulator: each statement does what the docs say, and can fail. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { failureText } from "../../../src/lab/console/scenario-text.ts";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import { simulateScenario } from "../../../src/lab/simulator/scenario/backend.ts";

const START = ["cluster of 1", "wait leader", "client alice, ttl 1s", "client bob"];

async function outcome(lines: string, language: "en" | "zh" = "en"): Promise<string> {
  const scenario = parseScenario([...START, ...lines.split(/;\s*/)].join("\n"));
  const { failure } = await simulateScenario(scenario, { seed: 1 });
  return failure === null ? "passed" : failureText(translatorFor(language), "story", failure);
}

describe("a scenario with named clients", () => {
  test.each([
    ["a busy lock", "alice locks x; bob locks x if available fails with BUSY; alice unlocks x; expect no holder of x"],
    [
      "a semaphore",
      `client carol; alice locks x limit 2; bob locks x limit 2; begin carol locks x limit 2; wait carol waits for x;
      bob unlocks x; wait carol holds x; expect alice holds x; expect bob does not hold x`,
    ],
    [
      "a waiter that gives up",
      "alice locks x; begin bob locks x; wait bob waits for x; bob unlocks x; wait bob does not wait for x",
    ],
    [
      "a holder that is killed",
      `alice locks x; alice writes k = v ephemeral; bob watches k; crash alice; expect alice does not hold x;
      bob locks x fails within 500ms; wait bob holds x within 1s; wait bob saw k expired; expect no acknowledged write lost`,
    ],
    [
      "a holder that stops",
      `alice locks x; alice writes k = v ephemeral; bob watches k; stop alice; bob locks x within 100ms;
      wait bob saw k deleted`,
    ],
    [
      "a holder that is released on a disconnect",
      `client carol, release on disconnect; carol locks x; begin bob locks x; wait bob waits for x; disconnect carol for 2s;
      wait bob holds x within 1s; expect carol lost x`,
    ],
    [
      "a fenced write that arrives late",
      `alice locks x; clog alice for 3s; begin alice writes k = v under x; bob locks x; expect alice lost x;
      wait write k refused; expect read k = nothing`,
    ],
    [
      "a paused client, which asks when it resumes",
      "pause alice for 2s; begin alice writes k = v; expect write k unanswered for 1900ms; wait write k acknowledged",
    ],
    [
      "a transaction",
      `bob watches ""; write a = 1; alice transacts a = nothing, b = 1 if a = 1, b = nothing;
      alice transacts b = 2 if a = 1 fails with CONFLICT; wait bob sees b = 1; expect bob sees a = nothing;
      expect no acknowledged write lost`,
    ],
    ["a TTL that the cluster refuses", "client carol, ttl 1ms; carol locks x fails with INVALID_OPTION"],
  ])("passes with %s", async (_, lines) => {
    expect(await outcome(lines)).toBe("passed");
  });

  test.each([
    ["alice locks x; expect alice lost x", 'alice: holds "x"; has lost nothing'],
    ["alice locks x; expect no holder of x", "The condition was false."],
    ["alice locks x; expect alice waits for x", "The condition was false."],
    ["alice locks x; crash n1; expect no holder of x", "Actual: no answer."],
    ["alice locks x; bob locks x within 1s", "Expected: success within 1.000 s. Actual: no answer."],
    ["write k = v; bob watches k; expect bob saw k = v", "The condition was false."],
    ["alice locks x; alice locks x", "alice already holds or waits for x"],
    ["alice locks x; begin bob locks x; bob writes k = v under x", "bob has never held x"],
    ["crash alice; alice writes k = v", "alice has ended"],
    ["alice locks x; clock n1 drift +900%; bob locks x", "checker found"],
  ])("fails with the expected message for the statements %j", async (lines, expected) => {
    expect(await outcome(lines)).toContain(expected);
  });

  test.each([
    ["is the last line", ""],
    ["is followed by lines that pass", "; bob writes a = 1; bob writes b = 1"],
    ["is followed by a line that fails", "; bob writes a = 1; expect read a = 2"],
    ["is followed by a line that fails and is not the last", "; bob writes a = 1; expect read a = 2; bob writes b = 1"],
  ])("names the line of a violation in a long history, if it %s", async (_, after) => {
    const long = "bob locks y; bob unlocks y; ".repeat(100);
    const text = await outcome(`${long}alice locks x; clock n1 drift +900%; bob locks x${after}`);
    expect(text).toMatch(/^story:207: .*: bob locks x\n.*checker found/);
  });

  test.each(["bob unlocks x", "alice unlocks x", "crash alice", "pause alice for 1s"])(
    "with a long history fails for two holders, although the next line, %s, ends their overlap in the same instant",
    async (next) => {
      const long = "bob locks y; bob unlocks y; ".repeat(100);
      const overlap =
        "alice locks x; clock n1 drift +900%; begin bob locks x; disconnect alice for 5s; wait bob holds x";
      expect(await outcome(`${long}${overlap}; ${next}`)).toMatch(/^story:209: .*: wait bob holds x\n.*together/);
    },
  );

  test("does not conclude that a client does not wait, if it is behind the 100 waiters that are listed", async () => {
    const queue = Array.from({ length: 100 }, (_, at) => `client c${at}; begin c${at} locks x; `).join("");
    const lines = `alice locks x; ${queue}wait 100ms; begin bob locks x; wait 100ms; expect bob does not wait for x`;
    expect(await outcome(lines)).toMatch(/^story:209: .*: expect bob does not wait for x\n/);
  });

  test("reports in Chinese which locks each client holds and has lost, if that is the chosen language", async () => {
    expect(await outcome("alice locks x; expect alice lost x", "zh")).toContain('alice：持有："x"；已失去：无');
  });

  test("can be played only in the simulator if it suspends a client, but not if it pauses one", () => {
    const unfit = (line: string) => parseScenario([...START, line].join("\n")).simulatorOnly;
    expect(unfit("pause alice")).toBeNull();
    expect(unfit("suspend alice")).toMatchObject({ line: 5 });
  });

  test.each(["reference/scenarios.md", "zh/reference/scenarios.md"])(
    "that is the example in %s passes",
    async (file) => {
      const text = readFileSync(new URL(`../../../docs/${file}`, import.meta.url), "utf8");
      const example = [...text.matchAll(/^```\n([\s\S]*?)^```$/gm)].find(([block]) => block.includes("client alice"));
      const verdict = await simulateScenario(parseScenario(example?.[1] ?? ""), { seed: 1 });
      expect(verdict).toMatchObject({ failure: null, warnings: [] });
    },
  );
});
