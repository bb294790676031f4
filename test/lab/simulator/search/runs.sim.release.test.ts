/** Whole simulator runs: their determinism, their options, and the command that starts them. */
import { describe, expect, test } from "vitest";
import { seedFailureText } from "../../../../src/cli/commands/simulate/command.ts";
import { parseSummary } from "../../../../src/cli/commands/simulate/summary.ts";
import { translatorFor } from "../../../../src/i18n/messages.ts";
import { PROFILES } from "../../../../src/lab/simulator/faults/profiles.ts";
import { simulate } from "../../../../src/lab/simulator/search/run.ts";
import { runSimulateCommand } from "../../../cli/commands.ts";

describe("a simulator run", () => {
  test("has the same trace for the same seed, and a different trace for another seed", async () => {
    const lines: string[] = [];
    const first = await simulate({ seed: 7, nodes: null, onLine: (line) => lines.push(line) });
    const again = await simulate({ seed: 7, nodes: null });
    expect(again.traceHash).toBe(first.traceHash);
    expect(again).toEqual(first);
    expect(lines.length).toBeGreaterThan(500);
    expect((await simulate({ seed: 8, nodes: null })).traceHash).not.toBe(first.traceHash);
  });

  test("with a fault profile injects mostly that profile's faults", async () => {
    const faults: [kind: string, count: number][] = [];
    for (let seed = 1; seed <= 16; seed++) {
      const verdict = await simulate({ seed, nodes: 3, profile: "clocks" }, { workloads: [], episodes: [] });
      faults.push(...Object.entries(verdict.faults));
    }
    const main: readonly string[] = PROFILES.clocks?.kinds ?? [];
    const times = (isMain: boolean): number =>
      faults.reduce((sum, [kind, count]) => sum + (main.includes(kind) === isMain ? count : 0), 0);
    expect(times(true)).toBeGreaterThan(times(false));
  });

  test("has the requested number of nodes", async () => {
    const lines: string[] = [];
    await simulate({ seed: 3, nodes: 6, onLine: (line) => lines.push(line) });
    expect(lines.filter((line) => /^\S+ n6#1 starts/.test(line))).toHaveLength(1);
  });

  test("records the messages between nodes in its trace", async () => {
    const lines: string[] = [];
    await simulate({ seed: 42, nodes: 3, onLine: (line) => lines.push(line) });
    const traceLine = (what: RegExp) => expect.stringMatching(new RegExp(`^\\S+ n\\d > n\\d t\\d+ ${what.source}`));
    expect(lines).toContainEqual(traceLine(/voteRequest last 0:t0/));
    expect(lines).toContainEqual(traceLine(/appendEntries prev \d+:t\d+, .*command\(\d+\)/));
  });
});

function setup(...args: readonly string[]) {
  const out: string[] = [];
  const errors: string[] = [];
  const files = new Map<string, string>();
  const clock = { nowMs: 0 };
  return {
    out,
    errors,
    files,
    args,
    stdout: { write: (text: string) => out.push(text) },
    stderr: { write: (text: string) => errors.push(text) },
    language: "en" as const,
    nowMs: () => (clock.nowMs += 20_000),
    cpuMs: () => 0,
    cores: 1,
    writeFile: async (path: string, text: string) => void files.set(path, text),
  };
}

describe("the simulate command", () => {
  test("prints its summary as one line of JSON with --json", async () => {
    const requested = setup("--seeds", "2", "--seed", "5", "--json");
    expect(await runSimulateCommand(requested)).toBe(0);
    const summary: unknown = JSON.parse(requested.out.join(""));
    expect(summary).toMatchObject({ seeds: 2, violations: 0, traceHash: expect.stringMatching(/^[0-9a-f]{32}$/) });
    expect(Object.keys(summary ?? {})).toEqual([
      "seeds",
      "violations",
      "simulatedHours",
      "faults",
      "traceHash",
      "events",
      "operations",
      "longestOutageMs",
      "seconds",
      "cpuSeconds",
      "timesRealTimePerCore",
      "firstSeed",
      "nextSeed",
    ]);
    expect(parseSummary(requested.out.join(""))).toMatchObject({ firstSeed: 5, nextSeed: 7 });
  });

  test("prints the partial summary and how to resume when it is stopped", async () => {
    const requested = setup("--seeds", "40", "--seed", "5", "--json", "--threads", "1");
    expect(await runSimulateCommand({ ...requested, isStopped: () => true })).toBe(130);
    expect(JSON.parse(requested.out.join(""))).toMatchObject({ seeds: 0, firstSeed: 5, nextSeed: 5 });
    expect(requested.errors).toEqual(["stopped; resume with --seed 5 --seeds 40\n"]);
    const byTime = setup("--minutes", "9", "--threads", "1", "--json");
    expect(await runSimulateCommand({ ...byTime, isStopped: () => true })).toBe(130);
    expect(byTime.errors).toEqual(["stopped; resume with --seed 1\n"]);
  });

  test("prints no resume hint if it is stopped after the last seed", async () => {
    const requested = setup("--seeds", "1", "--json", "--threads", "1");
    let checks = 0;
    expect(await runSimulateCommand({ ...requested, isStopped: () => ++checks > 1 })).toBe(0);
    expect(requested.errors).toEqual([]);
  });

  test("starts no more runs after --minutes, and prints no progress into a pipe", {
    timeout: 1_200_000,
  }, async () => {
    const requested = setup("--minutes", "1", "--json", "--threads", "1");
    expect(await runSimulateCommand(requested)).toBe(0);
    // Each reading of the fake clock advances it by 20 s, so the third batch of seeds would begin after the minute is
    // over.
    expect(JSON.parse(requested.out.join(""))).toMatchObject({ seeds: 4 });
    expect(requested.errors).toEqual([]);
  });

  test("shows its progress, its rate and the simulated time on a terminal", {
    timeout: 1_200_000,
  }, async () => {
    const requested = setup("--seeds", "4", "--threads", "1");
    expect(await runSimulateCommand({ ...requested, stderr: { ...requested.stderr, isTTY: true } })).toBe(0);
    expect(requested.errors[0]).toMatch(/^\r\[#{10}\.{10}\] 2 seeds, \d+\.\d a second, \d+\.\d{3} h simulated$/);
    expect(requested.out.join("")).toMatch(/longest outage in a calm phase: \d+\.\d s/);
    expect(requested.out.join("")).toMatch(/seeds a second: .* times real time, .* times on each core/);
  });

  test("draws no progress bar on a dumb terminal", async () => {
    const requested = setup("--seeds", "1", "--threads", "1");
    const stderr = { ...requested.stderr, isTTY: true };
    expect(await runSimulateCommand({ ...requested, stderr, env: { TERM: "dumb" } })).toBe(0);
    expect(requested.errors).toEqual([]);
  });

  test("writes a trace of one seed", async () => {
    const requested = setup("--seed", "3", "--trace", "t.txt");
    expect(await runSimulateCommand(requested)).toBe(0);
    expect(requested.files.get("t.txt")).toMatch(/is leader in term/);
  });

  test("writes a trace with faults left out by --skip and ended early by --fault-ms", async () => {
    const requested = setup("--seed", "3", "--trace", "t.txt", "--skip", "1-2000", "--fault-ms", "400");
    expect(await runSimulateCommand(requested)).toBe(0);
    const trace = requested.files.get("t.txt") ?? "";
    expect(trace).toMatch(/is leader in term/);
    expect(trace).not.toMatch(/ fault \w+: /);
    const lines: string[] = [];
    await simulate({ seed: 3, nodes: null, plan: [], faultMs: 0, onLine: (line) => lines.push(line) }, { drills: [] });
    const calmMs = (text: string): number => Number(/^(\S+) calm$/m.exec(text)?.[1]);
    expect(calmMs(trace) - calmMs(lines.join("\n"))).toBeCloseTo(400);
  });

  test.each([
    [["--seeds", "0"], /--seeds cannot be "0"; allowed:/],
    [["--minutes", "0.5"], /--minutes cannot be "0.5"; allowed: a time from/],
    [["--nodes", "9"], /--nodes cannot be "9"; allowed: a whole number from 3 to 7/],
    [["--faults", "weather"], /--faults cannot be "weather"; allowed: one of any, crashes/],
    [["--sedes", "9"], /sedes/],
    [["--lang", "fr"], /--lang cannot be "fr"; allowed: en or zh/],
    [["--skip", "1-3"], /--skip and --fault-ms go with --trace/],
    [["--skip", "x", "--trace", "t"], /--skip cannot be "x"; allowed: .* 1-3,7/],
    [["--fault-ms", "soon", "--trace", "t"], /--fault-ms cannot be "soon"; allowed: a time from/],
  ])("refuses %s", async (args, message) => {
    const requested = setup(...args);
    expect(await runSimulateCommand(requested)).toBe(2);
    expect(requested.errors.join("")).toMatch(message);
  });

  test("lists the same options in its English and Chinese help, chosen by --lang or the environment", async () => {
    const help = async (language: "en" | "zh", ...args: readonly string[]): Promise<string> => {
      const requested = { ...setup("--help", ...args), language };
      expect(await runSimulateCommand(requested)).toBe(0);
      return requested.out.join("");
    };
    const english = await help("en");
    const chinese = await help("zh");
    const options = (text: string): string[] => text.match(/--[a-z-]+/g) ?? [];
    expect(options(chinese)).toEqual(options(english));
    expect(options(english).length).toBeGreaterThan(30);
    expect(chinese).toMatch(/种子/);
    expect(english).not.toMatch(/[\u4e00-\u9fff]/);
    expect(await help("en", "--lang", "zh")).toBe(chinese);
    expect(await help("zh", "--lang", "en")).toBe(english);
  });

  test("reports a failure with the seed first, and with the command that replays it", () => {
    const violations = [{ checker: "election safety", atMs: 12, what: "n1 and n2 both lead term 3" }];
    const verdict = {
      seed: 42,
      violations,
      simulatedMs: 1,
      events: 1,
      operations: 1,
      recoveryMs: 1,
      faults: {},
      traceHash: "ab",
    };
    const text = seedFailureText(verdict, { nodes: 5, profile: "clocks" }, translatorFor("en"), "npm run simulate --");
    expect(text).toMatch(/^seed 42 fails/);
    expect(text).toContain("npm run simulate -- --seed 42 --nodes 5 --faults clocks");
  });
});
