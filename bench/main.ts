/**
 * The entry point of `npm run bench`. It connects `harness/command.ts` to the process.
 *
 * `--cpu-prof DIR` writes a profile of each thread and prints the most expensive functions. Profiling costs about a
 * tenth of the speed. Some benchmarks start this file again as a subprocess (`BENCH_PROCESSES`).
 */
import { spawnSync } from "node:child_process";
import { firstPositional } from "../src/cli/args/arguments.ts";
import { isShortVersionOption } from "../src/cli/args/command-line.ts";
import { runCommand } from "../src/cli/command.ts";
import { TIMING_COMMAND } from "../src/cli/commands/timing/command.ts";
import { exitWith, stopSignal, thisProcess } from "../src/cli/this-process.ts";
import { VERSION } from "../src/cli/version.ts";
import { environmentLanguage } from "../src/i18n/language.ts";
import { tuneGarbageCollection } from "../src/lab/cluster/memory.ts";
import { reasonOf } from "../src/lib/errors.ts";
import { type BenchRequest, normalizeBenchArguments } from "./harness/arguments.ts";
import { runBenchCommand } from "./harness/command.ts";
import { profilesIn, topOfProfiles } from "./harness/profiles.ts";
import { BENCH_PROCESSES, BENCHES } from "./registry.ts";

const TOP = 15;

/** Runs the same command in a process that profiles its threads. */
function profile({ cpuProf }: BenchRequest): number {
  const folder = cpuProf ?? "";
  const argv = normalizeBenchArguments(process.argv.slice(2), Object.keys(BENCHES));
  const at = argv.findIndex((argument) => /^--cpu-prof(=|$)/.test(argument));
  const rest = argv[at] === "--cpu-prof" ? argv.toSpliced(at, 2) : argv.toSpliced(at, 1);
  const flags = ["--cpu-prof", `--cpu-prof-dir=${folder}`];
  const before = profilesIn(folder);
  const { status } = spawnSync(process.execPath, [...flags, ...process.argv.slice(1, 2), ...rest], {
    stdio: "inherit",
  });
  if (status === 0) for (const line of topOfProfiles(folder, before, TOP)) process.stderr.write(`${line}\n`);
  return status ?? 1;
}

process.stdout.on("error", () => process.exit(1)); // The reader has closed the pipe.

const [first = "", ...rest] = process.argv.slice(2);
const subprocess = Object.hasOwn(BENCH_PROCESSES, first) ? BENCH_PROCESSES[first] : undefined;
const nameAt = firstPositional(thisProcess.args, TIMING_COMMAND.flags ?? []);
if (subprocess !== undefined) await subprocess(rest);
else if (first === "--version" || isShortVersionOption(first)) process.stdout.write(`${VERSION}\n`);
else if (thisProcess.args[nameAt] === "timing") {
  const environment = { ...thisProcess, args: thisProcess.args.toSpliced(nameAt, 1) };
  await exitWith(await runCommand(TIMING_COMMAND, environment, "npm run bench -- timing"));
} else {
  const exitCode = await runBenchCommand({
    args: process.argv.slice(2),
    stdout: process.stdout,
    stderr: process.stderr,
    language: environmentLanguage(process.env),
    benches: BENCHES,
    signal: stopSignal(),
    profile,
    prepare: ({ options }) => tuneGarbageCollection(Math.max(...options.nodes)),
  }).catch((error: unknown) => {
    process.stderr.write(`${reasonOf(error)}\n`);
    return 1;
  });
  // After a failure, leftover handles could keep the process alive.
  await exitWith(exitCode);
}
