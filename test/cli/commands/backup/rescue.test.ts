/** The confirmation and the arguments of `graft rescue`. */
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { RESCUE_COMMAND } from "../../../../src/cli/commands/backup/rescue.ts";
import { runCommand } from "../../../../src/cli/framework/command.ts";
import { releasedFiles } from "../../../lib/node/restore/old-cluster.ts";
import { testFolder } from "../../../support/live-cluster.ts";
import { FakeKeyboard, FakeStream } from "../../fake-environment.ts";

async function rescue(args: readonly string[], { typed = "", isTerminal = true, env = {} } = {}) {
  const folder = join(await testFolder(), "it's a");
  mkdirSync(folder);
  for (const [name, bytes] of releasedFiles("a")) writeFileSync(join(folder, name), bytes);
  const stdin = new FakeKeyboard(isTerminal);
  const stdout = new FakeStream({ columns: 80, rows: 24 });
  const stderr = new FakeStream();
  stdin.end(typed);
  const environment = { args: ["--data", folder, ...args], env, stdin, stdout, stderr, nowMs: () => 0 };
  const exitCode = await runCommand(RESCUE_COMMAND, environment);
  return { exitCode, out: stdout.text, err: stderr.text, isChanged: !readdirSync(folder).includes("formation.json") };
}

test("on a terminal, graft rescue shows its plan, asks for confirmation, and then prints the command that starts the node", async () => {
  const { exitCode, out, isChanged } = await rescue([], { typed: "Yes\r\n" });
  expect([exitCode, isChanged]).toEqual([0, true]);
  expect(out).toMatch(/a, b, c\n.*term 1, index 130\n.*after index 130 are lost.*Type yes.*For 10 m 00 s after/s);
  expect(out).toMatch(/graft node --name fixture --id a --data '.*it'\\''s a'\n/);
});

test.each([
  ["another answer", { typed: "no\n" }],
  ["the end of the input", { typed: "" }],
  ["a yes from a pipe", { typed: "yes\n", isTerminal: false }],
  ["a yes from the environment", { env: { GRAFT_YES: "1" } }],
])("%s does not confirm a rescue", async (_, given) => {
  expect(await rescue([], given)).toMatchObject({ exitCode: 1, isChanged: false, err: expect.stringMatching(/--yes/) });
});

test.each(["30", "25h"])("--max-ttl %s is refused", async (value) => {
  const err = expect.stringMatching(new RegExp(`${value}.*from 0s to 24h`, "s"));
  expect(await rescue(["--yes", "--max-ttl", value])).toMatchObject({ exitCode: 2, isChanged: false, err });
});
