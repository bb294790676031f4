/** The shortest real run of `graft timing`. `command.live.release.test.ts` has its sweeps and its live check. */
import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";

test("graft timing simulates a setting, and finds that a frozen leader is replaced after an election timeout", () => {
  const flags = "--election-timeout 1s --heartbeat 100 --duration 5s --trials 1 --threads 1 --live-trials 0 --json";
  const output = execFileSync(process.execPath, ["dist/graft.js", "timing", ...flags.split(" ")], { encoding: "utf8" });
  const [result] = JSON.parse(output).results;
  expect(result).toMatchObject({ isStable: true, setting: { electionTimeoutMinMs: 1000 }, pause: { n: 1 } });
  expect(result.pause.p50).toBeGreaterThanOrEqual(1000 - 100);
});
