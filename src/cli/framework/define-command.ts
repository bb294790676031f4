/**
 * Builds a command from one definition. The parser, the help, the environment variables and the completion all follow
 * from the definition's flags, so they cannot disagree.
 *
 * Stdout carries only the requested result, and other text for people goes to stderr. With `--json`, stdout has one
 * object per line, and the last object reports the outcome.
 *
 * To add a subcommand to `graft`, define it in commands/, add a row to the table in subcommands.ts, and add its line of
 * `graft --help` to i18n/en/graft.ts. A command that needs more than one file gets a folder. commands/completion.ts is
 * a short example with a catalog of its own.
 */
import type { Language } from "../../i18n/language.ts";
import { type Synonyms, suggest } from "../../i18n/suggest.ts";
import { type GivenValues, parseCommandLine } from "../args/arguments.ts";
import type { EnvVars } from "../args/env-vars.ts";
import { COMMON_FLAGS } from "../args/flags.ts";
import { type HelpPage, helpText } from "../args/help.ts";
import { type CommandSyntax, UsageError } from "../args/usage.ts";
import type { CommandEnvironment } from "../environment.ts";
import { objectLine } from "../terminal/json-lines.ts";
import { type CliCommand, type CommandRequest, type ExitCode, type OutputKind, reportFailure } from "./command.ts";

/** A command line that has passed the checks that all commands share. */
export interface TypedCommand {
  /** The subcommand, such as `put` in `graft kv put`. It is empty if the command has no subcommands. */
  readonly command: string;
  /** Every argument after `--` is an operand too. */
  readonly operands: readonly string[];
  /** The last operands, which followed `--`. */
  readonly afterDashes: readonly string[];
  /** `required` and `optional` of args/arguments.ts parse these values. */
  readonly given: GivenValues;
  readonly env: EnvVars;
  /** Returns all values that were typed for an option, in order. */
  every(option: string): readonly string[];
  /** Returns the error for too many or too few operands. */
  badArguments(): UsageError;
}

/** The streams and the language of a running command. */
export interface CommandRun extends Omit<CommandRequest<unknown>, "settings"> {
  /** Writes a JSON line if `--json` was given. */
  emitJson(type: string, fields: object): void;
  /** Writes a line to stdout unless `--json` was given. */
  print(text: string): void;
  /** Writes a line to stderr, after the name of the command. */
  printError(text: string): void;
  /**
   * Reports a failure that is no `GraftError`: on stderr, and with `--json` as an error object with an English message.
   */
  fail(code: string, message: (language: Language) => string, values: object): void;
}

/**
 * `flags` leaves out `--json`, `--lang`, `--help` and `--version`. A command without `operands` or
 * `subcommands` takes no operands.
 */
export interface CommandDefinition<Settings, Environment extends CommandEnvironment> extends HelpPage {
  /** The full name, such as `graft status`. */
  readonly name: string;
  /** The default is `result`. */
  readonly output?: OutputKind;
  readonly examples: NonNullable<HelpPage["examples"]>;
  readonly synonyms?: Synonyms;
  readonly guesses?: NonNullable<CommandSyntax["guesses"]>;
  /** The subcommand that runs if none is typed. */
  readonly defaultSubcommand?: string;
  /** For each flag that only some subcommands accept, the names of those subcommands. */
  readonly takenBy?: Readonly<Record<string, readonly string[]>>;
  /**
   * If true, a stray operand is reported by its value (`unexpectedArgument`), and not by the command's
   * syntax (`badArguments`).
   */
  readonly namesStrayOperand?: boolean;
  /** Replaces the standard JSON line for wrong usage, where a command has published another format. */
  misuseLine?(message: string): string;
  /** @throws UsageError */
  settingsOf(typed: TypedCommand): Settings;
  /** Does the work. If it throws, the error is reported in the user's language, and as JSON with `--json`. */
  perform(run: CommandRun, settings: Settings, environment: Environment): Promise<ExitCode>;
  processEnvironment(): Environment | Promise<Environment>;
}

export function defineCommand<Settings, Environment extends CommandEnvironment>(
  definition: CommandDefinition<Settings, Environment>,
): CliCommand<Settings, Environment> {
  const page = { ...definition, flags: [...definition.flags, ...COMMON_FLAGS] };
  return {
    ...page,
    parse(args, env) {
      const positionals: string[] = [];
      const afterDashes = args.includes("--") ? args.slice(args.indexOf("--") + 1) : [];
      const settingsOf = (given: GivenValues, _: EnvVars, every: TypedCommand["every"]): Settings =>
        page.settingsOf({ ...typedCommand(page, positionals, given), afterDashes, env, every });
      const names = page.subcommands?.map(({ name }) => name);
      const onPositional = (value: string): void => {
        if (page.namesStrayOperand) throw new UsageError({ type: "unexpectedArgument", value });
        positionals.push(value);
      };
      return parseCommandLine(args, env, page.flags, settingsOf, onPositional, names);
    },
    help: (translate, program) => helpText(translate, page, program),
    async run(request, environment) {
      try {
        return await page.perform(commandRun(request, environment), request.settings, environment);
      } catch (error) {
        return reportFailure(request, error, environment.nowMs());
      }
    },
  };
}

function commandRun(request: CommandRequest<unknown>, environment: CommandEnvironment): CommandRun {
  const { program, language, json, stdout, stderr } = request;
  const run: CommandRun = {
    ...request,
    emitJson(type, fields) {
      if (json) stdout.write(objectLine(environment.nowMs(), type, fields));
    },
    print(text) {
      if (!json) stdout.write(`${text}\n`);
    },
    printError: (text) => stderr.write(`${program}: ${text}\n`),
    fail(code, message, values) {
      run.emitJson("error", { code, message: message("en"), values });
      run.printError(message(language));
    },
  };
  return run;
}

type Syntax = Pick<
  CommandDefinition<unknown, CommandEnvironment>,
  "name" | "operands" | "subcommands" | "synonyms" | "guesses" | "defaultSubcommand" | "takenBy"
>;

function typedCommand(
  syntax: Syntax,
  positionals: readonly string[],
  given: GivenValues,
): Omit<TypedCommand, "afterDashes" | "env" | "every"> {
  const { name, operands = "", subcommands, takenBy = {} } = syntax;
  const wrong = (command: string) => (): UsageError => new UsageError({ type: "badArguments", command });
  if (subcommands === undefined) {
    const badArguments = wrong(`${name} ${operands}`.trim());
    if (operands === "" && positionals.length > 0) throw badArguments();
    return { command: "", operands: positionals, given, badArguments };
  }
  const [token = syntax.defaultSubcommand, ...rest] = positionals;
  const command = knownCommand(token, syntax);
  const foreign = Object.keys(takenBy).filter((option) => !takenBy[option]?.includes(command));
  const option = foreign.find((flag) => given.typed.has(flag));
  if (option !== undefined) throw new UsageError({ type: "notOfCommand", option, command });
  return { command, operands: rest, given: given.withoutVariables(...foreign), badArguments: wrong(command) };
}

/** @throws UsageError with a suggestion, unless `token` is one of the subcommands */
export function knownCommand(
  token: string | undefined,
  { subcommands = [], synonyms, guesses }: CommandSyntax,
): string {
  if (token === undefined) throw new UsageError({ type: "noCommand" });
  const names = subcommands.map(({ name }) => name);
  if (names.includes(token)) return token;
  const suggestion = guesses?.has(token) ? null : suggest(token, names, synonyms);
  throw new UsageError({ type: "unknownCommand", value: token, suggestion });
}
