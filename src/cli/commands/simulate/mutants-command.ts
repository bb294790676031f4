/**
 * `npm run simulate -- --mutants`: starts the mutant runner, which builds the code with known bugs and checks that each
 * is caught. The runner needs the sources and the build tools, so it is not part of the published package.
 */

import { once } from "node:events";
import { existsSync } from "node:fs";
import { type Flag, switchFlag, valueFlag } from "../../args/flags.ts";
import type { CommandEnvironment } from "../../environment.ts";
import { defineCommand } from "../../framework/define-command.ts";
import { exitWith, thisProcess } from "../../framework/this-process.ts";
import { SIMULATE_PROGRAM } from "./program.ts";

export interface MutantsCommandEnvironment extends CommandEnvironment {
  /** The runner's module, which reads its flags from `process.argv` and sets the exit code itself. */
  readonly runner: URL;
}

const VALUES = {
  only: "NAME,...",
  kind: "KIND,...",
  seeds: "N",
  seed: "N",
  faults: "PROFILE",
  duration: "TIME",
  depth: "N",
  jobs: "N",
} as const;
const SWITCHES = ["scenarios", "model", "check"] as const;

/** The runner checks the values itself, and reads no environment variables. */
const FLAGS: readonly Flag[] = [
  switchFlag("mutants", { help: "mutants.help.mutants" }),
  ...(Object.keys(VALUES) as (keyof typeof VALUES)[]).map((name) =>
    valueFlag(name, VALUES[name], null, { help: `mutants.help.${name}`, allowed: () => VALUES[name], variable: null }),
  ),
  ...SWITCHES.map((name) => switchFlag(name, { help: `mutants.help.${name}`, variable: null })),
];

export const MUTANTS_COMMAND = defineCommand<null, MutantsCommandEnvironment>({
  name: SIMULATE_PROGRAM,
  mode: "--mutants",
  operands: "[WORD...]",
  intro: "mutants.intro",
  flags: FLAGS,
  flagHelp: { json: "simulate.help.json" },
  examples: [["--mutants --scenarios", "mutants.example"]],
  exit: "mutants.exit",
  settingsOf: () => null,
  async perform({ translate, stderr }, _settings, { runner, args }) {
    if (!existsSync(runner)) {
      stderr.write(`${translate("simulate.needsCheckout")}\n`);
      return 2;
    }
    // The runner would take the word "simulate" of `graft simulate` for a selection of mutants.
    process.argv = [...process.argv.slice(0, 2), ...args];
    await import(runner.href);
    // The runner may still be working when its module has been evaluated.
    await once(process, "beforeExit");
    return exitWith(Number(process.exitCode ?? 0));
  },
  // This code runs from a bundle directly in dist/, so the path is relative to that folder.
  processEnvironment: () => ({ ...thisProcess, runner: new URL("../test/mutants/run.mjs", import.meta.url) }),
});
