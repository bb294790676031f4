/** `graft simulate --mutants` hands its arguments to the mutant runner. */
import { expect, test } from "vitest";
import { Program } from "../../../support/program.ts";

test("the word simulate of the subcommand does not narrow the selection of mutants", async () => {
  const runner = new Program("test/mutants/run.mjs", ["--mutants", "--check"]);
  const command = new Program("dist/graft.js", ["simulate", "--mutants", "--check"]);
  expect(await Promise.all([runner.exited, command.exited])).toEqual([0, 0]);
  expect(command.lines).toEqual(runner.lines);
});
