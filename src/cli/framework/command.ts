/** What a command consists of, and what all commands share: help, version, wrong usage, failure and lost output. */
import { failureExitCode, failureMessage } from "../../i18n/error-message.ts";
import type { Language } from "../../i18n/language.ts";
import { type Translate, translatorFor } from "../../i18n/messages.ts";
import { VERSION } from "../../lib/platform/version.ts";
import type { Invocation } from "../args/arguments.ts";
import type { EnvVars } from "../args/env-vars.ts";
import { type CommandSyntax, usageMessage } from "../args/usage.ts";
import type { CommandEnvironment } from "../environment.ts";
import { GuardedOutput } from "../terminal/guarded-output.ts";
import { failureJson, misuseJson } from "../terminal/json-lines.ts";

/**
 * 0 is success, 1 failure, and 2 wrong usage. 3 means that the command worked but its answer is negative or incomplete,
 * such as a key that does not exist. 130 (128 + SIGINT) means that a signal cut the command short. A command that runs
 * a program passes on that program's exit code.
 */
export type ExitCode = number;

/**
 * What stdout carries, which decides whether incomplete output turns exit code 0 into 1.
 *
 * - `result` must be complete.
 * - `log` may lose its last lines to a reader that stalls after a stop signal, because the service has stopped well.
 * - `program` is the output of another program, whose exit code is passed on in any case.
 */
export type OutputKind = "result" | "log" | "program";

/** A valid command line, together with the streams that the command writes to. */
export interface CommandRequest<Settings> {
  /** The name by which the command was called, such as `graft kv` or `graft-kv`. */
  readonly program: string;
  readonly settings: Settings;
  readonly language: Language;
  readonly translate: Translate;
  readonly json: boolean;
  readonly stdout: GuardedOutput;
  readonly stderr: GuardedOutput;
}

export interface CliCommand<Settings = unknown, Environment extends CommandEnvironment = CommandEnvironment>
  extends CommandSyntax {
  /** The name by which messages refer to the command, unless it was called by another. */
  readonly name: string;
  /** The operands in the usage line. Completion offers paths if they mention FILE or DIR. */
  readonly operands?: string;
  /** The option that selects this command, with its value, such as `--replay FILE`. */
  readonly mode?: string;
  /** The default is `result`. */
  readonly output?: OutputKind;
  /** Checks the arguments against the command's flags. */
  parse(args: readonly string[], env: EnvVars): Invocation<Settings>;
  help(translate: Translate, program: string): string;
  /** Replaces the standard JSON line for wrong usage. */
  misuseLine?(message: string): string;
  /** Resolves when everything that the command started has ended. Its output may not be flushed yet. */
  run(request: CommandRequest<Settings>, environment: Environment): Promise<ExitCode>;
  /** Connects the command to the real process, files and network. Tests pass their own environment instead. */
  processEnvironment(): Environment | Promise<Environment>;
}

/** A subcommand of `graft`, with the other commands that its options select. */
export interface LoadedSubcommand {
  readonly name: string;
  readonly command: CliCommand;
  readonly modes: readonly CliCommand[];
}

/**
 * Parses the arguments, runs the command, and waits until its output is written. Nothing is started unless the whole
 * command line is valid.
 */
export async function runCommand<Settings, Environment extends CommandEnvironment>(
  command: CliCommand<Settings, Environment>,
  environment: NoInfer<Environment>,
  program: string = command.name,
): Promise<ExitCode> {
  const stdout = new GuardedOutput(environment.stdout, environment.env);
  const stderr = new GuardedOutput(environment.stderr, environment.env);
  const invocation = refuseGarbled(command.parse(environment.args, environment.env), environment);
  const translate = translatorFor(invocation.language);
  const exitCode = await respond(command, invocation, { program, translate, stdout, stderr }, environment);

  const isCut = (await environment.flush?.(exitCode)) === false && !stdout.isBroken;
  const { failure } = stdout;
  if (failure === null && !isCut) return exitCode;
  const problem = failure === null ? translate("output.cut") : translate("error.output", { message: failure.message });
  stderr.write(`${program}: ${problem}\n`);
  const output = invocation.type === "run" ? command.output : "result";
  const keepsExitCode = exitCode !== 0 || output === "program" || (output === "log" && isCut);
  return keepsExitCode ? exitCode : 1;
}

async function respond<Settings, Environment extends CommandEnvironment>(
  command: CliCommand<Settings, Environment>,
  invocation: Invocation<Settings>,
  { program, translate, stdout, stderr }: Omit<CommandRequest<Settings>, "settings" | "language" | "json">,
  environment: Environment,
): Promise<ExitCode> {
  switch (invocation.type) {
    case "version":
      stdout.write(`${VERSION}\n`);
      return 0;
    case "help":
      stdout.write(command.help(translate, program));
      return 0;
    case "misused": {
      const { problem } = invocation;
      const helpCommand = command.mode === undefined ? program : `${program} ${command.mode.split(" ")[0]}`;
      const message = usageMessage(translate, problem, helpCommand, command);
      if (invocation.json)
        stdout.write(command.misuseLine?.(message) ?? misuseJson(problem, environment.nowMs(), helpCommand, command));
      stderr.write(`${program}: ${message}\n`);
      return 2;
    }
    case "run":
      return command.run({ ...invocation, program, translate, stdout, stderr }, environment);
  }
}

/**
 * A command must not run with a key, a name or a path other than the one that was typed. Node replaces bytes that are
 * not UTF-8 with U+FFFD, so a name in GBK or Latin-1 would become another name.
 */
function refuseGarbled<Settings>(invocation: Invocation<Settings>, { args }: CommandEnvironment): Invocation<Settings> {
  const position = args.findIndex((argument) => argument.includes("\uFFFD")) + 1;
  if (invocation.type !== "run" || position === 0) return invocation;
  const { language, json } = invocation;
  return { type: "misused", language, json, problem: { type: "notUtf8", position } };
}

/** Reports the error that ended the command, and returns the exit code for it. */
export function reportFailure(
  request: Omit<CommandRequest<unknown>, "settings">,
  error: unknown,
  atMs: number,
): ExitCode {
  if (request.json) request.stdout.write(failureJson(error, atMs));
  request.stderr.write(`${request.program}: ${failureMessage(request.language, error)}\n`);
  return failureExitCode(error);
}
