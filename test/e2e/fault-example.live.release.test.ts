import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { Program } from "../support/program.ts";

test("examples/partition-a-leader.test.js passes in Node's own test runner", async () => {
  const example = new Program("examples/partition-a-leader.test.js", []);
  expect(await example.exited, example.lines.join("\n")).toBe(0);
  expect(example.lines).toContainEqual(expect.stringContaining("pass 1"));
});

test("examples/raft.test.js passes in Node's own test runner", { timeout: 300_000 }, async () => {
  const example = new Program("examples/raft.test.js", []);
  expect(await example.exited, example.lines.join("\n")).toBe(0);
  expect(example.lines).toContainEqual(expect.stringContaining("pass 10"));
});

test("the example's payment job passes with fencing, and pays twice without it", { timeout: 120_000 }, async () => {
  const run = (FENCING: string) =>
    promisify(execFile)(process.execPath, ["--test", "--test-reporter=tap", "examples/payment-job.test.js"], {
      env: { ...process.env, FENCING },
    });
  expect((await run("on")).stdout).toContain("# pass 6");
  await expect(run("off")).rejects.toMatchObject({ stdout: expect.stringMatching(/'200'.*# fail 3/s) });
});
