/** Runs the guide's commands that fail a build when the failover gets slower. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { testFolder } from "../support/live-cluster.ts";
import { skipOnWindows } from "../support/platform.ts";
import { chineseOf, codeBlocksOf, ROOT, read } from "./pages.ts";

const GUIDE = "docs/comparing-settings.md";

const blocksOf = (page: string): string[] => codeBlocksOf(read(page)).map(({ code }) => code);

test("the guide has the same programs in English and in Chinese", () => {
  expect(blocksOf(chineseOf(GUIDE))).toEqual(blocksOf(GUIDE));
});

test("the build passes with the same or a shorter timeout, and fails with a longer one", async (context) => {
  skipOnWindows(context, "a POSIX shell");
  const [baseline, build] = blocksOf(GUIDE);
  const cwd = await testFolder();
  // Ten trials are enough for these differences.
  const programs = 'graft() { "$NODE" "$PROGRAM" "$@" --trials 10; }';
  const run = (commands: string, timeout = "") => {
    const env = {
      ...process.env,
      NODE: process.execPath,
      PROGRAM: join(ROOT, "dist/graft.js"),
      ELECTION_TIMEOUT: timeout,
    };
    const { status, stdout } = spawnSync("sh", ["-ec", `${programs}\n${commands}`], { cwd, env, encoding: "utf8" });
    return [status, /to a new leader .*?\((.+?)\)/.exec(stdout)?.[1]];
  };
  expect(run(baseline)[0]).toBe(0);
  expect(run(build, "500-1000")).toEqual([0, "within noise"]);
  expect(run(build, "200-400")).toEqual([0, "better"]);
  expect(run(build, "1000-2000")).toEqual([1, "worse"]);
});
