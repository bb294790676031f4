/** How `npm run soak`, the long nightly test run, chooses its jobs and divides its time among its parts. */
import { expect, test } from "vitest";
import { soakParts } from "../../scripts/soak/parts.mjs";
import { runParts } from "../../scripts/soak/schedule.mjs";
import { PROFILE_NAMES } from "../../src/lab/simulator/faults/profiles.ts";
import { readCatalogue } from "../mutants/catalogue.mjs";
import { sourcesUnder } from "../style/sources.ts";

/** Each job takes one millisecond of virtual time, and the job "bad" fails. */
function soak(parts: readonly object[], totalMs: number): { passed: string[]; failed: string[] }[] {
  let nowMs = 0;
  const run = (command: string): boolean => {
    nowMs += 1;
    return command !== "bad";
  };
  return runParts(parts, totalMs, { run, nowMs: () => nowMs });
}

const good = (share: number, count: number) => ({ share, jobs: Array(count).fill("good") });

test("when one part of the soak run finishes early, the later parts share the time that is left", () => {
  const results = soak([good(4, 2), good(1, 100), good(3, 100)], 42);
  expect(results.map(({ passed }) => passed.length)).toEqual([2, 10, 30]);
});

test("each part of the soak run executes at least one job, even after a failure or when the time is over", () => {
  expect(soak([{ share: 1, jobs: ["bad", "good"] }, good(1, 5)], 1)).toMatchObject([
    { passed: [], failed: ["bad"] },
    { passed: ["good"], failed: [] },
  ]);
});

test("a long soak run covers every test file, every mutant and every fault profile of the simulator", async () => {
  const words = soak(await soakParts(12_345), 2_000).flatMap(({ passed }) =>
    passed.flatMap((job) => job.split(/[ ,]/)),
  );
  const testsIn = (paths: string[]): string[] => paths.filter((path) => path.endsWith(".test.ts")).sort();
  expect(testsIn(words)).toEqual(testsIn(sourcesUnder("test").map(({ path }) => path)));
  const names = [...readCatalogue().map(({ name }) => name), ...PROFILE_NAMES];
  expect(names.filter((name) => !words.includes(name))).toEqual([]);
});

test("two short soak runs with different seeds run different jobs, apart from the model checker", async () => {
  const jobsOf = async (seed: number) => soak(await soakParts(seed), 1).flatMap(({ passed }) => passed);
  const one = await jobsOf(1);
  const other = await jobsOf(102);
  expect(one.filter((job) => other.includes(job))).toEqual([expect.stringContaining("--model --depth 12")]);
});
