import { afterEach, expect, test, vi } from "vitest";
import { CAMPAIGN_COMMAND } from "../../../../src/cli/commands/simulate/command.ts";
import { runCommand } from "../../../../src/cli/framework/command.ts";
import * as campaigns from "../../../../src/lab/simulator/search/campaign.ts";
import * as runs from "../../../../src/lab/simulator/search/run.ts";
import { FakeStream } from "../../fake-environment.ts";

afterEach(() => void vi.restoreAllMocks());

const PLAN = Array.from({ length: 16 }, (_, at) => ({ number: at + 1, atMs: 100 * at, kind: "kill" }));
const FAILED = { seed: 7, simulatedMs: 9, traceHash: "ab", violations: [{ checker: "leases", atMs: 1, what: "two" }] };

/** Every run fails, so the second one halves the faults, and further runs remove them all. */
async function shrinkUntil(stopAfterRuns: number, program = CAMPAIGN_COMMAND.name) {
  vi.spyOn(campaigns, "runCampaign").mockResolvedValue({ ...FAILED, seeds: 1, faults: {}, failed: FAILED } as never);
  const simulate = vi.spyOn(runs, "simulate").mockImplementation(async ({ plan = PLAN, onPlan }) => {
    onPlan?.(plan as never, 3);
    return FAILED as never;
  });
  const files = new Map<string, string>();
  const stderr = new FakeStream();
  const environment = {
    env: {},
    args: ["--seed", "5", "--nodes", "3", "--json"],
    stdout: new FakeStream(),
    stderr,
    nowMs: () => 0,
    cpuMs: () => 0,
    cores: 1,
    writeFile: async (path, text) => void files.set(path, text),
    isStopped: () => simulate.mock.calls.length >= stopAfterRuns,
  };
  const code = await runCommand(CAMPAIGN_COMMAND, environment as never, program);
  return { code, text: stderr.text, saved: JSON.parse(files.get("seed-7.json") ?? "") };
}

test("a stop request ends the shrinking, and the command saves the smallest run so far and says how to go on", async () => {
  const { code, text, saved } = await shrinkUntil(2);
  expect([code, saved.skip]).toEqual([1, "1-8"]);
  expect(text).toContain(
    "the shrinking was stopped early; to finish it, run again with --seed 7 --nodes 3 --seeds 1\n",
  );
  expect(text).toContain("--seed 7 --nodes 3 --skip 1-8 --trace trace.txt");
});

test("without a stop request, the shrinking runs to its end", async () => {
  const { code, text, saved } = await shrinkUntil(Number.POSITIVE_INFINITY);
  expect([code, saved.skip]).toEqual([1, "1-16"]);
  expect(text).not.toContain("stopped");
});

test.each(["graft simulate", "npm run simulate --"])(
  "every replay command of `%s` begins with that name",
  async (program) => {
    const { text, saved } = await shrinkUntil(Number.POSITIVE_INFINITY, program);
    const commands = [...text.split("\n").filter((line) => line.endsWith("--trace trace.txt")), saved.replay];
    expect(commands.map((command) => command.split(" --seed ")[0].trim())).toEqual([program, program, program]);
  },
);
