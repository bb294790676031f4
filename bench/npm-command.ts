/**
 * `npm run bench`: all benchmarks of a checkout. Unlike `graft bench`, it prints bare JSON, and
 * exits with 0 after Ctrl-C.
 */
import { spawnSync } from "node:child_process";
import { plainArguments } from "../src/cli/args/arguments.ts";
import type { CommandEnvironment } from "../src/cli/environment.ts";
import type { CliCommand, ExitCode } from "../src/cli/framework/command.ts";
import { defineCommand } from "../src/cli/framework/define-command.ts";
import { stopSignal, thisProcess } from "../src/cli/framework/this-process.ts";
import { BENCH_PROGRAM } from "./clusters/program.ts";
import { type Benches, type BenchTask, benchSyntax, measureAndReport } from "./harness/command.ts";
import { ALL_BENCH_FLAGS } from "./harness/flags.ts";
import { benchText } from "./harness/messages.ts";
import { profilesIn, topOfProfiles } from "./harness/profiles.ts";

const PROFILED_FUNCTIONS = 15;

/** The first Ctrl-C aborts the signal that `createSignal` returns. */
export const npmBenchCommand = (benches: Benches, createSignal = stopSignal): CliCommand<BenchTask> =>
  defineCommand<BenchTask, CommandEnvironment>({
    ...benchSyntax(benches, ["timing"]),
    name: "npm run bench --",
    intro: benchText("all.intro"),
    operands: "[NAME]",
    defaultSubcommand: "quick",
    flags: ALL_BENCH_FLAGS,
    examples: [["deployed --peers etcd --out results", benchText("example.peers")]],
    exit: benchText("all.exit"),
    async perform(run, task, environment) {
      if (task.cpuProf !== null) return profile(task.cpuProf, task.name, environment);
      return measureAndReport(run, task, createSignal(), (summary) => run.stdout.write(`${JSON.stringify(summary)}\n`));
    },
    processEnvironment: () => thisProcess,
  });

/** Runs the same command in a process that profiles its threads, which costs about a tenth of the speed. */
function profile(folder: string, name: string, { args, stderr }: CommandEnvironment): ExitCode {
  const plain = plainArguments(args, ALL_BENCH_FLAGS, [name]);
  const at = plain.findIndex((argument) => /^--cpu-prof(=|$)/.test(argument));
  const others = plain.toSpliced(at, plain[at] === "--cpu-prof" ? 2 : 1);
  const before = profilesIn(folder);
  const command = ["--cpu-prof", `--cpu-prof-dir=${folder}`, BENCH_PROGRAM, ...others];
  const { status } = spawnSync(process.execPath, command, { stdio: "inherit" });
  if (status === 0) for (const line of topOfProfiles(folder, before, PROFILED_FUNCTIONS)) stderr.write(`${line}\n`);
  return status ?? 1;
}
