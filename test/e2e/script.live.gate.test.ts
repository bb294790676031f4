/** The built `graft cluster` takes its commands from a real pipe and a real file. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ROOT } from "../../scripts/project.mjs";
import { STEADY_FLAGS, testFolder } from "../support/live-cluster.ts";

const COMMAND = [join(ROOT, "dist/cluster.js"), "--lang", "en", ...STEADY_FLAGS];

test("a script in a pipe that stays open crashes the leader, learns why, and ends one of two faults", async () => {
  const child = spawn(process.execPath, COMMAND);
  onTestFinished(() => void child.kill("SIGKILL"));
  let out = "";
  child.stdout.setEncoding("utf8").on("data", (text) => (out += text));
  child.stdin.write("put a 1\ncrash leader\nput a 2\nwhy\nblock TimeoutNow force\nheal #1\nstatus\nquit\n");
  const [code] = await once(child, "close");
  const [, crashed] = /(n\d) has crashed/.exec(out) ?? [];
  expect(code, out).toBe(0);
  expect(out).toMatch(new RegExp(`a = 2, revision.*> why\n.*cause +${crashed} died`, "s"));
  const status = out.slice(out.indexOf("> status"));
  expect(status.match(/#\d.*;/g)).toEqual(["#2 block TimeoutNow: 0 hits so far;"]);
});

test("a file with a mistake runs to its end, and the exit code is 1", async () => {
  const file = join(await testFolder(), "commands");
  writeFileSync(file, "put a 1\nget\nget a\nquit\n");
  const input = openSync(file, "r");
  onTestFinished(() => closeSync(input));
  const run = spawnSync(process.execPath, [...COMMAND, "--size", "1"], { stdio: [input], encoding: "utf8" });
  expect([run.status, run.stdout.match(/a = 1/g)?.length]).toEqual([1, 2]);
  expect(run.stderr).toContain("line 2 of the input was not understood: get");
});
