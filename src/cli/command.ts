/** What a command consists of, and the handling of help, version, wrong usage and failure that all commands share. */
import { failureExitCode, failureMessage } from "../i18n/error-message.ts";
import type { Language } from "../i18n/language.ts";
import { type Translate, translatorFor } from "../i18n/messages.ts";
import type { Invocation } from "./args/arguments.ts";
import type { EnvVars } from "./args/env-vars.ts";
import { type CommandForm, type UsageProblem, usageMessage } from "./args/usage.ts";
import type { CommandEnvironment } from "./environment.ts";
import { GuardedOutput } from "./terminal/guarded-output.ts";
import { failureJson, misuseJson } from "./terminal/json-lines.ts";
import { VERSION } from "./version.ts";

/**
 * 0 is success, 1 failure, and 2 wrong usage. 3 means that the command worked but its answer is negative or incomplete,
 * such as a key that does not exist. 130 (128 + SIGINT) means that a signal cut the command short.
 */
export type ExitCode = 0 | 1 | 2 | 3 | 130;

/** A valid command line, together with the streams that the command writes to. */
export interface CommandRequest<Settings> {
  readonly settings: Settings;
  readonly language: Language;
  readonly translate: Translate;
  readonly json: boolean;
  readonly stdout: GuardedOutput;
  readonly stderr: GuardedOutput;
}

/** The report of wrong usage: a message for stderr, and a line for stdout that is written only with `--json`. */
export interface Misuse {
  readonly text: string;
  readonly json: string;
}

export interface Command<Settings = unknown, Environment extends CommandEnvironment = CommandEnvironment> {
  /** The name by which messages refer to the command. */
  readonly name: string;
  readonly subcommands?: readonly CommandForm[];
  /** Checks the arguments against the command's flags. */
  parse(args: readonly string[], env: EnvVars): Invocation<Settings>;
  help(translate: Translate): string;
  /** Replaces the standard report of wrong usage. */
  describeMisuse?(translate: Translate, problem: UsageProblem): Misuse;
  /** Resolves when everything that the command started has ended. Its output may not be flushed yet. */
  run(request: CommandRequest<Settings>, environment: Environment): Promise<ExitCode>;
  /** Connects the command to the real process, files and network. Tests pass their own environment instead. */
  processEnvironment(): Environment | Promise<Environment>;
}

/** Parses the arguments and runs the command. Nothing is started unless the whole command line is valid. */
export async function runCommand<Settings, Environment extends CommandEnvironment>(
  command: Command<Settings, Environment>,
  environment: NoInfer<Environment>,
): Promise<ExitCode> {
  const stdout = new GuardedOutput(environment.stdout);
  const stderr = new GuardedOutput(environment.stderr);
  const invocation = command.parse(environment.args, environment.env);
  if (invocation.type === "version") {
    stdout.write(`${VERSION}\n`);
    return 0;
  }
  const translate = translatorFor(invocation.language);
  switch (invocation.type) {
    case "help":
      stdout.write(command.help(translate));
      return 0;
    case "misused": {
      const { name, subcommands } = command;
      const { problem } = invocation;
      const misuse = command.describeMisuse?.(translate, problem) ?? {
        text: `${name}: ${usageMessage(translate, problem, name, subcommands)}`,
        json: misuseJson(problem, environment.nowMs(), name, subcommands),
      };
      if (invocation.json) stdout.write(misuse.json);
      stderr.write(`${misuse.text}\n`);
      return 2;
    }
    case "run":
      return command.run({ ...invocation, translate, stdout, stderr }, environment);
  }
}

/** Reports the error that ended the command `name`, and returns the exit code for it. */
export function reportFailure(name: string, request: CommandRequest<unknown>, error: unknown, atMs: number): ExitCode {
  if (request.json) request.stdout.write(failureJson(error, atMs));
  request.stderr.write(`${name}: ${failureMessage(request.language, error)}\n`);
  return failureExitCode(error);
}
