import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";

test.each([
  ["test", 3],
  ["soak", 30],
])("in the Vitest mode %s, kill-nine.live.release.test.ts kills the cluster's process %d times", (mode, kills) => {
  const args = ["node_modules/vitest/vitest.mjs", "list", "--mode", mode, "test/long/kill-nine.live.release.test.ts"];
  // In the release tier that file may have passed already, and Vitest would then leave it out.
  const env = { ...process.env, GRAFT_PASSED: undefined };
  expect(execFileSync(process.execPath, args, { encoding: "utf8", env })).toContain(`in ${kills} kills`);
});
