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
