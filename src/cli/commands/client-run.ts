/**
 * One run of a program that asks something of a running cluster, from its words to its exit code: 0 done, 1 failed, 2 wrong usage.
 *
 * Law: what is said to a person goes to stderr, but for what was asked for. With `--json`, stdout has one object a line, and the
 * last one tells how it ended.
 */

import { failureExitCode, failureMessage } from "../../i18n/error-message.ts";
import type { EnvVars } from "../../i18n/language.ts";
import { type Translate, translatorFor } from "../../i18n/messages.ts";
import type { Invocation } from "../args/arguments.ts";
import { columns, optionLines } from "../args/help.ts";
import type { ClientTable } from "../args/positionals.ts";
import { usageMessage } from "../args/usage.ts";
import type { OutputStream } from "../environment.ts";
import { failureJson, misuseJson, objectLine } from "../terminal/event-json.ts";
import { GuardedOutput } from "../terminal/guarded-output.ts";
import { VERSION } from "../version.ts";

/** 3: the cluster has answered, and the answer is no. */
export type ClientExitCode = 0 | 1 | 2 | 3;

export interface ClientCommandEnvironment {
  /** Without the program's own name. */
  readonly args: readonly string[];
  readonly env: EnvVars;
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  /** Since the process started. */
  readonly nowMs: () => number;
}

type Misused = Extract<Invocation<unknown>, { type: "misused" }>;

export class ClientRun {
  readonly stdout: GuardedOutput;
  readonly #stderr: GuardedOutput;
  readonly #environment: ClientCommandEnvironment;
  readonly #table: ClientTable;
  translate: Translate = translatorFor("en");
  json = false;

  constructor(environment: ClientCommandEnvironment, table: ClientTable) {
    this.#environment = environment;
    this.#table = table;
    this.stdout = new GuardedOutput(environment.stdout);
    this.#stderr = new GuardedOutput(environment.stderr);
  }

  /** Resolves when all is done; what was written may still be on its way. */
  async run<Settings>(
    invocation: Invocation<Settings>,
    perform: (settings: Settings) => Promise<ClientExitCode>,
  ): Promise<ClientExitCode> {
    switch (invocation.type) {
      case "help":
        this.stdout.write(helpText(translatorFor(invocation.language), this.#table));
        return 0;
      case "version":
        this.stdout.write(`${VERSION}\n`);
        return 0;
      case "misused":
        return this.#misused(invocation);
      case "run":
        return this.#run(invocation, perform);
    }
  }

  /** For programs: `at` and `type` first, as in every command's JSON. */
  emitJson(type: string, fields: object): void {
    if (this.json) this.stdout.write(objectLine(this.#environment.nowMs(), type, fields));
  }

  printError(text: string): void {
    this.#stderr.write(`${this.#table.program}: ${text}\n`);
  }

  #misused({ json, language, problem }: Misused): ClientExitCode {
    const { program, commands } = this.#table;
    if (json) this.stdout.write(misuseJson(problem, this.#environment.nowMs(), program, commands));
    this.printError(usageMessage(translatorFor(language), problem, program, commands));
    return 2;
  }

  async #run<Settings>(
    { settings, language, json }: Extract<Invocation<Settings>, { type: "run" }>,
    perform: (settings: Settings) => Promise<ClientExitCode>,
  ): Promise<ClientExitCode> {
    this.json = json;
    this.translate = translatorFor(language);
    try {
      const exitCode = await perform(settings);
      const { failure } = this.stdout;
      if (failure === null) return exitCode;
      this.printError(this.translate("error.output", { message: failure.message }));
      return 1;
    } catch (error) {
      if (json) this.stdout.write(failureJson(error, this.#environment.nowMs()));
      this.printError(failureMessage(language, error));
      return failureExitCode(error);
    }
  }
}

const helpText = (translate: Translate, { program, commands, flags, intro, exit }: ClientTable): string =>
  [
    translate(intro),
    "",
    translate("command.help.usage", { program }),
    "",
    ...columns(commands.map(({ synopsis, help }) => [synopsis, translate(help)])),
    "",
    translate("help.options"),
    ...optionLines(translate, flags, { nats: "command.help.nats", json: "command.help.json" }),
    "",
    translate(exit),
    "",
  ].join("\n");
