/**
 * `npm run simulate -- --mutants`: starts the mutant runner, which builds the code with known bugs and checks that each
 * is caught. The runner needs the sources and the build tools, so it is not part of the published package.
 */

import { once } from "node:events";
import { existsSync } from "node:fs";
import { environmentLanguage } from "../../../i18n/language.ts";
import { parseLanguageTag } from "../../../i18n/language-tag.ts";
import { hasVersionOption, plainSimulateArguments } from "../../args/simulate-arguments.ts";
import type { CliCommand } from "../../command.ts";
import type { CommandEnvironment } from "../../environment.ts";
import { exitWith, thisProcess } from "../../this-process.ts";

export interface MutantsCommandEnvironment extends CommandEnvironment {
  /** The runner's module, which reads its flags from `process.argv` and sets the exit code itself. */
  readonly runner: URL;
}

export const MUTANTS_COMMAND: CliCommand<null, MutantsCommandEnvironment> = {
  name: "npm run simulate -- --mutants",
  // Every other flag, including --help, is left to the runner.
  parse(typed, env) {
    const args = plainSimulateArguments(typed);
    if (hasVersionOption(args)) return { type: "version" };
    const tags = args.map((arg, index) => (arg === "--lang" ? args[index + 1] : /^--lang=(.*)/.exec(arg)?.[1]));
    const language = parseLanguageTag(tags.findLast((tag) => tag !== undefined) ?? "") ?? environmentLanguage(env);
    return { type: "run", language, json: false, settings: null };
  },
  help: () => "",
  async run({ translate, stderr }, { runner }) {
    if (!existsSync(runner)) {
      stderr.write(`${translate("simulate.needsCheckout")}\n`);
      return 2;
    }
    await import(runner.href);
    // The runner may still be working when its module has been evaluated.
    await once(process, "beforeExit");
    return exitWith(Number(process.exitCode ?? 0));
  },
  // This code runs from a bundle directly in dist/, so the path is relative to that folder.
  processEnvironment: () => ({ ...thisProcess, runner: new URL("../test/mutants/run.mjs", import.meta.url) }),
};
