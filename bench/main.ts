/** The entry point of `npm run bench`. Some benchmarks start this file again as a subprocess (`BENCH_PROCESSES`). */
import { firstPositional } from "../src/cli/args/arguments.ts";
import { TIMING_COMMAND } from "../src/cli/commands/timing/command.ts";
import { runCommand } from "../src/cli/framework/command.ts";
import { exitWith, thisProcess } from "../src/cli/framework/this-process.ts";
import { npmBenchCommand } from "./npm-command.ts";
import { BENCH_PROCESSES, BENCHES } from "./registry.ts";

process.stdout.on("error", () => process.exit(1)); // The reader has closed the pipe.

const [first = "", ...rest] = thisProcess.args;
const subprocess = Object.hasOwn(BENCH_PROCESSES, first) ? BENCH_PROCESSES[first] : undefined;
const nameAt = firstPositional(thisProcess.args, TIMING_COMMAND.flags ?? []);
if (subprocess !== undefined) await subprocess(rest);
else if (thisProcess.args[nameAt] === "timing") {
  const environment = { ...thisProcess, args: thisProcess.args.toSpliced(nameAt, 1) };
  await exitWith(await runCommand(TIMING_COMMAND, environment, "npm run bench -- timing"));
} else await exitWith(await runCommand(npmBenchCommand(BENCHES), thisProcess));
