import { afterEach, expect, test, vi } from "vitest";
import * as campaigns from "../../../../src/lab/simulator/search/campaign.ts";
import * as runs from "../../../../src/lab/simulator/search/run.ts";
import { runSimulateCommand } from "../../commands.ts";
import { FakeStream } from "../../fake-environment.ts";

afterEach(() => void vi.restoreAllMocks());

const PLAN = Array.from({ length: 16 }, (_, at) => ({ number: at + 1, atMs: 100 * at, kind: "kill" }));
const FAILED = { seed: 7, simulatedMs: 9, traceHash: "ab", violations: [{ checker: "leases", atMs: 1, what: "two" }] };

test("a stop request ends the shrinking of a failing seed, and the smallest failing run so far is saved", async () => {
  vi.spyOn(campaigns, "runCampaign").mockResolvedValue({ ...FAILED, seeds: 1, faults: {}, failed: FAILED } as never);
  // Every run fails, so the second one halves the faults, and further runs would remove them all.
  const simulate = vi.spyOn(runs, "simulate").mockImplementation(async ({ plan = PLAN, onPlan }) => {
    onPlan?.(plan as never, 3);
    return FAILED as never;
  });
  const files = new Map<string, string>();
  const stderr = new FakeStream();
  const code = await runSimulateCommand({
    args: ["--seed", "7", "--seeds", "1", "--json"],
    stdout: new FakeStream(),
    stderr,
    nowMs: () => 0,
    cpuMs: () => 0,
    cores: 1,
    writeFile: async (path, text) => void files.set(path, text),
    isStopped: () => simulate.mock.calls.length >= 2,
  });
  expect(code).toBe(1);
  expect(JSON.parse(files.get("seed-7.json") ?? "")).toMatchObject({ skip: "1-8", faultMs: null });
  expect(stderr.text).toContain("--seed 7 --skip 1-8 --trace trace.txt");
});
