/**
 * What the clients of a running cluster (`graft-kv`, `graft-members`) have in common.
 *
 * Stdout carries only the requested result, and other text for people goes to stderr. With `--json`, stdout has one
 * object per line, and the last object reports the outcome.
 */

import type { Translate } from "../../i18n/messages.ts";
import { helpText } from "../args/help.ts";
import type { ClientTable } from "../args/positionals.ts";
import { type Command, type ExitCode, reportFailure } from "../command.ts";
import type { CommandEnvironment } from "../environment.ts";
import type { GuardedOutput } from "../terminal/guarded-output.ts";
import { objectLine } from "../terminal/json-lines.ts";

/** The streams of a running client command. */
export interface ClientRun {
  readonly json: boolean;
  readonly translate: Translate;
  readonly stdout: GuardedOutput;
  /** Writes a JSON line if `--json` was given. */
  emitJson(type: string, fields: object): void;
  printError(text: string): void;
}

/** Returns the members of a client's `Command` that follow from its table and from `perform`, which does the work. */
export function clientCommand<Settings, Environment extends CommandEnvironment>(
  table: ClientTable,
  perform: (run: ClientRun, settings: Settings, environment: Environment) => Promise<ExitCode>,
): Pick<Command<Settings, Environment>, "name" | "subcommands" | "help" | "run"> {
  const flagHelp = { nats: "command.help.nats", json: "command.help.json" } as const;
  return {
    name: table.program,
    subcommands: table.commands,
    help: (translate) => helpText(translate, { ...table, usage: "command.help.usage", flagHelp }),
    async run(request, environment) {
      const { json, translate, stdout, stderr, settings } = request;
      const printError = (text: string): void => stderr.write(`${table.program}: ${text}\n`);
      const emitJson = (type: string, fields: object): void => {
        if (json) stdout.write(objectLine(environment.nowMs(), type, fields));
      };
      try {
        const exitCode = await perform({ json, translate, stdout, emitJson, printError }, settings, environment);
        if (stdout.failure === null) return exitCode;
        printError(translate("error.output", { message: stdout.failure.message }));
        return 1;
      } catch (error) {
        return reportFailure(table.program, request, error, environment.nowMs());
      }
    },
  };
}
