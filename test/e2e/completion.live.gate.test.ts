/** Presses Tab in real shells that have loaded the output of `graft completion`. zsh provides the pseudo-terminal. */
import { execFile, spawnSync } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import { GraftProcess } from "../support/graft-cluster.ts";
import { testFolder } from "../support/live-cluster.ts";

const isMissing =
  process.env.GRAFT_CI !== "1" && ["zsh", "bash"].some((shell) => spawnSync(shell, ["-c", ":"]).status !== 0);
const DRIVER = fileURLToPath(new URL("completion.zsh", import.meta.url));

/** Each line as it is typed, and the arguments that the command then gets. */
const CASES = [
  ["graft mem\t", "members"],
  ["graft --name node ele\t", "--name node elect"],
  ["graft kv wa\t", "kv watch"],
  ["graft kv --name list imp\t", "kv --name list import"],
  ["graft kv import key\t", "kv import keys 1.jsonl"],
  ["graft kv get --consi\tst\t", "kv get --consistency stale"],
  ["graft kv --consistency=li\t", "kv --consistency=linearizable"],
  ["graft node --nats nats://h:1 --data k\t", "node --nats nats://h:1 --data kept"],
  ["graft node --name ke\t", "node --name ke"],
  ["graft lock a --gr\t1s -- my-own-pro\t", "lock a --grace 1s -- my-own-program"],
  ["graft simulate --no-s\t", "simulate --no-shrink"],
  ["graft-members rem\t", "remove"],
] as const;

const COMPINIT = "autoload -U compinit; compinit -u -D";

test.skipIf(isMissing).for([
  ["bash", "source ./_graft", ["--norc", "--noprofile"]],
  ["zsh", `${COMPINIT}; source ./_graft`, ["-f"]],
  ["zsh", `fpath=($PWD $fpath); ${COMPINIT}`, ["-f"]],
] as const)(
  `%s completes graft's arguments on Tab after the setup line %s${isMissing ? " (skipped: needs zsh and bash)" : ""}`,
  async ([shell, load, options]) => {
    const cwd = await testFolder();
    const commands = ["graft", "graft-members"].map((name) => `${name}() { echo "<<$*>>"; }`);
    await writeFile(join(cwd, "my-own-program"), "", { mode: 0o755 });
    await mkdir(join(cwd, "kept"));
    await writeFile(join(cwd, "_graft"), (await new GraftProcess(["completion", shell]).ended).stdout);
    await writeFile(join(cwd, "setup"), [...commands, load].join("\n"));
    await writeFile(join(cwd, "lines"), CASES.map(([typed]) => typed).join("\n"));
    await writeFile(join(cwd, "keys 1.jsonl"), "");
    const env = { PATH: `${cwd}:${process.env.PATH}`, HOME: cwd, TERM: "dumb" };
    const { stdout } = await promisify(execFile)("zsh", ["-f", DRIVER, "lines", shell, ...options, "-i"], {
      cwd,
      env,
      timeout: 50_000,
    });
    // The shells differ in whether they keep the slash after a folder.
    expect(stdout.replaceAll("/\n", "\n").trimEnd().split("\n")).toEqual(CASES.map(([, completed]) => completed));
  },
);
