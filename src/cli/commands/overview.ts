/** `graft` without a known subcommand: lists the subcommands, or suggests the one that was meant. */
import { parseCommandLine } from "../args/arguments.ts";
import { COMMON_FLAGS, type Flag } from "../args/flags.ts";
import { type HelpPage, helpText } from "../args/help.ts";
import type { CliCommand, LoadedSubcommand } from "../framework/command.ts";
import { knownCommand } from "../framework/define-command.ts";
import { thisProcess } from "../framework/this-process.ts";

/** `leadingFlags` are accepted before a subcommand. */
export function overviewCommand(loaded: readonly LoadedSubcommand[], leadingFlags: readonly Flag[]): CliCommand {
  const subcommands = loaded.map(({ name, command }) => ({
    name,
    synopsis: name,
    help: command.summary ?? (() => ""),
  }));
  const names = loaded.map(({ name }) => name);
  const page: HelpPage = {
    intro: "graft.intro",
    subcommands,
    flags: COMMON_FLAGS,
    examples: [
      ["cluster", "example.cluster"],
      ["kv put config/mode fast", "example.kv"],
    ],
    exit: "graft.more",
  };
  return {
    name: "graft",
    subcommands,
    flags: leadingFlags,
    parse(args, env) {
      const check = (token?: string): string => knownCommand(token, names);
      return parseCommandLine(args, env, leadingFlags, () => check(), check, names);
    },
    help: (translate, program) => helpText(translate, page, program),
    run: () => Promise.reject(new Error("The parser of the overview accepts no command line.")),
    processEnvironment: () => thisProcess,
  };
}
