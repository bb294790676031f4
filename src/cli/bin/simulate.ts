#!/usr/bin/env node
/**
 * `npm run simulate`: runs the simulator; with `--mutants` hunts known bugs by it, with `--replay` takes again what a node has
 * recorded, with `--model` explores all that an election may come to, with `--scenario` plays a story, with `--sum` adds up what
 * campaigns have said. Law: this file only connects `simulator/` to the process
 * it runs in. The hunt builds the code anew, with a bug in it, and so needs the sources and what builds them; it is no part of
 * what is published.
 */
import { readFile, stat, writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { environmentLanguage } from "../../i18n/language.ts";
import { simulateScenario } from "../../lab/simulator/script.ts";
import { RESULT_FILE_BYTES_MAX, readTextFile } from "../../lib/input/text-file.ts";
import { hasOption, isShortVersionOption } from "../args/command-line.ts";
import { runScenarioCommand } from "../commands/scenario.ts";
import { runSimulateCommand } from "../commands/simulate/command.ts";
import { runModelCommand, wantsModel } from "../commands/simulate/model-command.ts";
import { runReplayCommand, wantsReplay } from "../commands/simulate/replay-command.ts";
import { runSumCommand, wantsSum } from "../commands/simulate/sum-command.ts";
import { plainSimulateArguments } from "../commands/simulate/values.ts";
import { GuardedOutput } from "../terminal/guarded-output.ts";
import { stopSignal } from "../this-process.ts";
import { VERSION } from "../version.ts";

const args = plainSimulateArguments(process.argv.slice(2));
const stdout = new GuardedOutput(process.stdout);
const stderr = new GuardedOutput(process.stderr);
const language = environmentLanguage(process.env);
const nowMs = (): number => performance.now();

async function readAtMost(path: string, bytesMax: number): Promise<Buffer> {
  const { size } = await stat(path);
  if (size > bytesMax) throw new RangeError(`${size} bytes`);
  return readFile(path);
}

if (args.includes("--version") || isShortVersionOption(args[0])) stdout.write(`${VERSION}\n`);
else if (args.includes("--mutants")) await import(new URL("../../../.ci/mutants.mjs", import.meta.url).href);
else if (wantsModel(args)) process.exitCode = runModelCommand({ args, stdout, stderr, language, nowMs });
else if (wantsReplay(args))
  process.exitCode = await runReplayCommand({ args, stdout, stderr, language, readFile: readAtMost });
else if (wantsSum(args))
  process.exitCode = await runSumCommand({
    args,
    stdout,
    stderr,
    readFile: async (path) => readTextFile("--sum", path, RESULT_FILE_BYTES_MAX),
  });
else if (hasOption(args, "scenario"))
  process.exitCode = await runScenarioCommand({
    args,
    env: process.env,
    stdout,
    stderr,
    readFile: async (path) => readTextFile("--scenario", path),
    writeFile: (path, text) => writeFile(path, text),
    backend: "simulator",
    play: simulateScenario,
  });
else {
  // Asked to end, a campaign does so with the worlds that are under way.
  const stop = stopSignal();
  process.exitCode = await runSimulateCommand({
    args,
    stdout,
    stderr,
    language,
    nowMs,
    cpuMs: () => {
      const { user, system } = process.cpuUsage();
      return (user + system) / 1000;
    },
    cores: availableParallelism(),
    isStopped: () => stop.aborted,
    writeFile: (path, text) => writeFile(path, text),
  });
}
