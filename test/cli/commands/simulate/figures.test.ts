/** Compares the times and rates that `graft simulate` prints with those of a fake clock and a fake campaign. */
import { afterEach, expect, test, vi } from "vitest";
import { CAMPAIGN_COMMAND } from "../../../../src/cli/commands/simulate/command.ts";
import { REPLAY_COMMAND } from "../../../../src/cli/commands/simulate/replay-command.ts";
import { shrunkText } from "../../../../src/cli/commands/simulate/shrink-report.ts";
import { summaryOf, summaryText, summed } from "../../../../src/cli/commands/simulate/summary.ts";
import { runCommand } from "../../../../src/cli/framework/command.ts";
import * as realProcess from "../../../../src/cli/framework/this-process.ts";
import { translatorFor } from "../../../../src/i18n/messages.ts";
import { storyLine } from "../../../../src/lab/simulator/application/story.ts";
import * as campaigns from "../../../../src/lab/simulator/search/campaign.ts";
import { decodeRecording } from "../../../../src/lib/operations/diagnostics/recorder/recording.ts";
import { fixturesOf } from "../../../released/fixture-files.ts";
import { runModelCommand, runSimulateCommand } from "../../commands.ts";
import { FakeStream } from "../../fake-environment.ts";

afterEach(() => void vi.restoreAllMocks());

const CAMPAIGN = {
  seeds: 100,
  violations: 0,
  simulatedMs: 9_000_000,
  faults: {},
  traceHash: "ab",
  events: 1,
  operations: 1,
  recoveryMsMax: 1700,
  firstSeed: 1,
  nextSeed: 101,
  failed: null,
} as campaigns.Campaign;

/** The campaign takes 40 s, and 75 s of CPU time. After 20 s it has played 25 seeds, of 45 minutes together. */
async function simulate(...args: string[]) {
  const time = { nowMs: 7000, cpuMs: 3000 };
  vi.spyOn(campaigns, "runCampaign").mockImplementation(async ({ onProgress }) => {
    time.nowMs += 20_000;
    onProgress(25, 2_700_000);
    time.nowMs += 20_000;
    time.cpuMs += 75_000;
    return CAMPAIGN;
  });
  const stdout = new FakeStream();
  const stderr = new FakeStream({ columns: 80, rows: 24 });
  const clocks = { nowMs: () => time.nowMs, cpuMs: () => time.cpuMs };
  await runSimulateCommand({ args, stdout, stderr, ...clocks, cores: 2, writeFile: async () => {} });
  return { out: stdout.text, progress: stderr.text.trim() };
}

test("a campaign shows its progress, its rates and its times", async () => {
  const { out, progress } = await simulate("--seeds", "100");
  expect(progress).toBe("[#####...............] 25 seeds, 1.3 a second, 0.750 h simulated");
  expect(out).toContain(
    "2.500 h simulated in 40.0 s (75.0 s of the processor), 2.5 seeds a second: 225 times real time, 120 times on each core\n",
  );
  expect(out).toContain("longest outage in a calm phase: 1.7 s\n");
});

test("the bar of a campaign with --minutes shows the share of that time", async () => {
  expect((await simulate("--minutes", "2")).progress).toMatch(/^\[#{3}\.{17}\]/);
});

test("the speed of a short campaign does not suffer from the rounding of its hours, also in a sum", () => {
  const short = (seed: number) =>
    summaryOf({ ...CAMPAIGN, seeds: 1, simulatedMs: 5000, firstSeed: seed, nextSeed: seed + 1 }, 500, 250);
  for (const summary of [short(1), summed([short(1), short(2)])])
    expect(summaryText(summary)).toContain("2.0 seeds a second: 10 times real time");
});

test("the CPU time of a campaign is the user time and the system time of the process", () => {
  vi.spyOn(realProcess, "stopSignal").mockReturnValue(new AbortController().signal);
  vi.spyOn(process, "cpuUsage").mockReturnValue({ user: 1_500_000, system: 250_000 });
  expect(CAMPAIGN_COMMAND.processEnvironment().cpuMs()).toBe(1750);
});

test.each([
  [[], / tried, 2\.5 s\)\n$/],
  [["--json"], /"seconds":2\.5,/],
])("the model check with %j shows how long it took", async (flags, shown) => {
  const stdout = new FakeStream();
  const nowMs = vi.fn().mockReturnValueOnce(1000).mockReturnValue(3500);
  await runModelCommand({ args: ["--model", "--depth", "1", ...flags], stdout, stderr: stdout, nowMs });
  expect(stdout.text).toMatch(shown);
});

test("a replay shows the time from the first step of the recording to the last, and the time of each step", async () => {
  const bytes = fixturesOf("0.1.0").unzipped("recording.graft.gz");
  const times = decodeRecording(bytes).chunks.flatMap(({ steps }) => steps.map(({ nowMs }) => nowMs));
  const stdout = new FakeStream();
  const environment = { env: {}, stdout, stderr: stdout, nowMs: () => 0, readFile: async () => bytes };
  await runCommand(REPLAY_COMMAND, { ...environment, args: ["--replay", "n1.graft", "--trace"] });
  const [, seconds] = /, ([\d.]+) s, written at/.exec(stdout.text) ?? [];
  const lengthMs = Math.max(...times) - Math.min(...times);
  expect(lengthMs).toBeGreaterThan(500);
  expect(Math.abs(Number(seconds) * 1000 - lengthMs)).toBeLessThanOrEqual(50);
  expect(stdout.text.split("\n")[0]).toContain(` ${times[0].toFixed(3)} ms`);
});

test("a shrunk run shows its length, and the times of its faults and violations, in ms", () => {
  const text = shrunkText(
    {
      recipe: { seed: 1, nodes: null, profile: null, skip: [], faultMs: null },
      verdict: { simulatedMs: 4321, violations: [{ checker: "oneLeader", atMs: 2500.5, what: "two" }] },
      faults: [{ number: 1, atMs: 1200.25, kind: "kill" }],
      voters: 3,
      faultsBefore: 9,
      runs: 5,
    } as never,
    translatorFor("en"),
    "graft simulate",
  );
  expect(text.match(/[\d.]+ ms/g)).toEqual(["4321 ms", "1200.250 ms", "2500.500 ms"]);
});

test("a line of an application's story shows its moment, its duration and its last repeat in seconds", () => {
  const event = {
    atMs: 12_340,
    who: "web",
    type: "freezes",
    text: "",
    forMs: 2500,
    repeats: { times: 3, untilMs: 45_670 },
  };
  expect(storyLine(event as never, "en")).toBe("  12.34 s web freezes for 2.5 s (3 times until 45.67 s)");
});
