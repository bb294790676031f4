/** `graft simulate --mutants` hands its arguments to the mutant runner. */
import { expect, test } from "vitest";
import { Program } from "../../../support/program.ts";

test("`graft simulate --mutants` selects the same mutants as running test/mutants/run.mjs directly", async () => {
  const runner = new Program("test/mutants/run.mjs", ["--mutants", "--check"]);
  const command = new Program("dist/graft.js", ["simulate", "--mutants", "--check"]);
  expect(await Promise.all([runner.exited, command.exited])).toEqual([0, 0]);
  expect(command.lines).toEqual(runner.lines);
});
