/**
 * Tests the summary of a campaign, which is a run of the simulator over many seeds: its contents, and that the
 * summaries of several seed ranges add up to the summary of the whole range.
 */
import { describe, expect, test } from "vitest";
import {
  parseSummary,
  type Summary,
  summaryOf,
  summaryText,
  summed,
} from "../../../../src/cli/commands/simulate/summary.ts";
import { runCampaign } from "../../../../src/lab/simulator/search/campaign.ts";
import { runSumCommand } from "../../commands.ts";

const campaign = (from: number, count: number) =>
  runCampaign({ from, count, nodes: null, threads: 1, onProgress: () => undefined });

const summary = (more: Partial<Summary>): Summary => ({
  seeds: 10,
  violations: 0,
  simulatedHours: 0.5,
  faults: { kill: 2 },
  traceHash: "ab",
  events: 100,
  operations: 7,
  longestOutageMs: 900,
  seconds: 4,
  cpuSeconds: 6,
  timesRealTimePerCore: 300,
  firstSeed: 1,
  nextSeed: 11,
  ...more,
});

describe("the summary of a simulator run over a range of seeds", () => {
  test("has the number of seeds, the speed, and the longest outage while no fault was active", async () => {
    const requested = await campaign(3, 1);
    const reported = summaryOf(requested, 2_000, 1_000);
    expect(reported).toMatchObject({ seeds: 1, firstSeed: 3, nextSeed: 4, seconds: 2, cpuSeconds: 1 });
    expect(reported.timesRealTimePerCore).toBeCloseTo(requested.simulatedMs / 1_000, 0);
    expect(reported.longestOutageMs).toBe(Math.round(requested.recoveryMsMax));
    expect(summaryText(reported)).toContain(
      `longest outage in a calm phase: ${(reported.longestOutageMs / 1000).toFixed(1)} s`,
    );
    expect(parseSummary(JSON.stringify(reported))).toEqual(reported);
  });

  test("equals the sum of the summaries of the range's parts", async () => {
    const whole = await campaign(3, 2);
    const first = await campaign(3, 1);
    const second = await campaign(4, 1);
    const sum = summed([summaryOf(second, 3_000, 500), summaryOf(first, 1_000, 1_500)]);
    const { traceHash: _, simulatedHours, timesRealTimePerCore, ...rest } = summaryOf(whole, 4_000, 2_000);
    expect(sum).toMatchObject(rest);
    expect(sum.simulatedHours).toBeCloseTo(simulatedHours, 2);
    expect(sum.timesRealTimePerCore / timesRealTimePerCore).toBeCloseTo(1, 0);
  });
});

describe("the sum of summaries", () => {
  test("does not depend on the order of its parts", () => {
    const parts = [summary({}), summary({ firstSeed: 11, nextSeed: 21, traceHash: "cd", faults: { cut: 1, kill: 1 } })];
    const sum = summed(parts);
    expect(sum).toMatchObject({ seeds: 20, faults: { cut: 1, kill: 3 }, timesRealTimePerCore: 300, nextSeed: 21 });
    expect(summed([...parts].reverse())).toEqual(sum);
  });

  test("refuses overlapping seed ranges and an empty list", () => {
    expect(() => summed([summary({}), summary({ firstSeed: 8, nextSeed: 30 })])).toThrow(
      /from 8 to 10 would count twice/,
    );
    expect(() => summed([])).toThrow(/nothing/);
  });
});

describe("graft simulate --sum", () => {
  async function requested(files: Readonly<Record<string, string>>, ...args: readonly string[]) {
    const out: string[] = [];
    const errors: string[] = [];
    const readFile = async (path: string): Promise<string> => files[path] ?? Promise.reject(new Error(`no ${path}`));
    const stdout = { write: (text: string) => out.push(text) };
    const stderr = { write: (text: string) => errors.push(text) };
    const code = await runSumCommand({ args: ["--sum", ...args], stdout, stderr, readFile });
    return { code, out: out.join(""), errors: errors.join("") };
  }
  const a = `${JSON.stringify(summary({}))}\n`;
  const b = `something before\n${JSON.stringify(summary({ firstSeed: 11, nextSeed: 21, violations: 1 }))}\n`;

  test("adds up the summaries in the last lines of the given files", async () => {
    expect(await requested({ a }, "a")).toMatchObject({
      code: 0,
      out: expect.stringMatching(/^10 seeds, 0 violations\n/),
    });
    const both = await requested({ a, b }, "a", "b", "--json");
    expect(both.code).toBe(1);
    expect(JSON.parse(both.out)).toMatchObject({ seeds: 20, violations: 1 });
  });

  test.each([
    [{ a: "seeds: 10\n" }, ["a"], /a does not end with the summary/],
    [{ a: '{"seeds":1}' }, ["a"], /a does not end with the summary/],
    [{ a }, ["a", "a"], /would count twice/],
    [{ a }, ["b"], /no b/],
    [{ a }, [], /nothing to sum/],
  ])("exits with 2 for missing, invalid or repeated summary files: %j", async (files, args, message) => {
    const reported = await requested(files, ...args);
    expect(reported.code).toBe(2);
    expect(reported.errors).toMatch(message);
  });
});
