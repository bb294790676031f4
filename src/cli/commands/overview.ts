/** `graft` without a known subcommand: lists the subcommands, or suggests the one that was meant. */
import type { Text } from "../../i18n/messages.ts";
import type { Synonyms } from "../../i18n/suggest.ts";
import { parseCommandLine } from "../args/arguments.ts";
import { COMMON_FLAGS, type Flag } from "../args/flags.ts";
import { type HelpPage, helpText } from "../args/help.ts";
import type { CliCommand } from "../framework/command.ts";
import { knownCommand } from "../framework/define-command.ts";
import { thisProcess } from "../framework/this-process.ts";

const SYNONYMS: Synonyms = {
  put: "kv put",
  set: "kv put",
  get: "kv get",
  health: "status",
  election: "elect",
  cron: "schedule",
  jobs: "schedules",
  resume: "job resume",
  nodes: "members",
  snapshot: "backup",
  benchmark: "bench",
};

const GUESSES: ReadonlyMap<string, Text> = new Map([
  ["unlock", "graft.howToUnlock"],
  ["restart", "graft.howToRestart"],
]);

/** A line of `graft --help`. */
interface SubcommandSummary {
  readonly name: string;
  readonly summary: Text;
}

/** `leadingFlags` are accepted before a subcommand. No subcommand is loaded, so that the help appears quickly. */
export function overviewCommand(summaries: readonly SubcommandSummary[], leadingFlags: readonly Flag[]): CliCommand {
  const subcommands = summaries.map(({ name, summary }) => ({ name, synopsis: name, help: summary }));
  const names = summaries.map(({ name }) => name);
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
  const syntax = { subcommands, synonyms: SYNONYMS, guesses: GUESSES, flags: leadingFlags };
  return {
    ...syntax,
    name: "graft",
    parse(args, env) {
      const check = (token?: string): string => knownCommand(token, syntax);
      return parseCommandLine(args, env, leadingFlags, () => check(), check, names);
    },
    help: (translate, program) => helpText(translate, page, program),
    run: () => Promise.reject(new Error("The parser of the overview accepts no command line.")),
    processEnvironment: () => thisProcess,
  };
}
