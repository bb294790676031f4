/**
 * One run of a program that asks something of a running cluster, from its words to its exit code: 0 done, 1 failed, 2 wrong usage.
 *
 * Law: what is said to a person goes to stderr, but for what was asked for. With `--json`, stdout has one object a line, and the
 * last one tells how it ended.
 */

import { failureExitCode, failureMessage } from "../../i18n/error-message.ts";
import type { Environment } from "../../i18n/language.ts";
import { type Say, sayIn } from "../../i18n/messages.ts";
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

export interface ClientWorld {
  /** Without the program's own name. */
  readonly args: readonly string[];
  readonly env: Environment;
  readonly stdout: OutputStream;
  readonly stderr: OutputStream;
  /** Since the process started. */
  readonly nowMs: () => number;
}

type Misused = Extract<Invocation<unknown>, { type: "misused" }>;

export class ClientRun {
  readonly stdout: GuardedOutput;
  readonly #stderr: GuardedOutput;
  readonly #world: ClientWorld;
  readonly #table: ClientTable;
  say: Say = sayIn("en");
  json = false;

  constructor(world: ClientWorld, table: ClientTable) {
    this.#world = world;
    this.#table = table;
    this.stdout = new GuardedOutput(world.stdout);
    this.#stderr = new GuardedOutput(world.stderr);
  }

  /** Resolves when all is done; what was written may still be on its way. */
  async run<Settings>(
    invocation: Invocation<Settings>,
    perform: (settings: Settings) => Promise<ClientExitCode>,
  ): Promise<ClientExitCode> {
    switch (invocation.type) {
      case "help":
        this.stdout.write(helpText(sayIn(invocation.language), this.#table));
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
  tell(type: string, fields: object): void {
    if (this.json) this.stdout.write(objectLine(this.#world.nowMs(), type, fields));
  }

  complain(text: string): void {
    this.#stderr.write(`${this.#table.program}: ${text}\n`);
  }

  #misused({ json, language, problem }: Misused): ClientExitCode {
    const { program, commands } = this.#table;
    if (json) this.stdout.write(misuseJson(problem, this.#world.nowMs(), program, commands));
    this.complain(usageMessage(sayIn(language), problem, program, commands));
    return 2;
  }

  async #run<Settings>(
    { settings, language, json }: Extract<Invocation<Settings>, { type: "run" }>,
    perform: (settings: Settings) => Promise<ClientExitCode>,
  ): Promise<ClientExitCode> {
    this.json = json;
    this.say = sayIn(language);
    try {
      const exitCode = await perform(settings);
      const { failure } = this.stdout;
      if (failure === null) return exitCode;
      this.complain(this.say("error.output", { message: failure.message }));
      return 1;
    } catch (error) {
      if (json) this.stdout.write(failureJson(error, this.#world.nowMs()));
      this.complain(failureMessage(language, error));
      return failureExitCode(error);
    }
  }
}

const helpText = (say: Say, { program, commands, flags, intro, exit }: ClientTable): string =>
  [
    say(intro),
    "",
    say("command.help.usage", { program }),
    "",
    ...columns(commands.map(({ synopsis, help }) => [synopsis, say(help)])),
    "",
    say("help.options"),
    ...optionLines(say, flags, { nats: "command.help.nats", json: "command.help.json" }),
    "",
    say(exit),
    "",
  ].join("\n");
