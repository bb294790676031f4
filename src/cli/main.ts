/** The entry points that the files in bin/ call: `graft`, and the aliases of its subcommands, such as `graft-kv`. */

import { FULL_WIDTH_SPACE, toHalfWidth } from "../lib/platform/full-width.ts";
import { firstPositional } from "./args/arguments.ts";
import { clientFlags, NAMESPACE_FLAG } from "./args/client-flags.ts";
import { COMMON_FLAGS } from "./args/flags.ts";
import { type CliCommand, runCommand } from "./framework/command.ts";
import { exitWith, setSignalDefaults, thisProcess } from "./framework/this-process.ts";
import { loadCommand, SUBCOMMAND_NAMES, type SubcommandName } from "./subcommands.ts";

/** A command, with the name by which it was called and the arguments that are left for it. */
export interface Selection {
  readonly command: CliCommand;
  readonly program: string;
  readonly args: readonly string[];
}

/** The flags that may also come before the subcommand, as in `graft --name orders status`. */
const LEADING_FLAGS = [...clientFlags("", NAMESPACE_FLAG), ...COMMON_FLAGS];

/** Loads the command that the arguments of `graft` select. Without a known subcommand, that is the overview. */
export async function select(args: readonly string[]): Promise<Selection> {
  const at = firstPositional(args, LEADING_FLAGS);
  // A shell does not split words at a full-width space.
  const [typed = "", ...joined] = (args[at] ?? "").split(FULL_WIDTH_SPACE);
  const word = toHalfWidth(typed);
  const attached = joined.join(FULL_WIDTH_SPACE);
  const rest = args.flatMap((arg, index) => (index !== at ? [arg] : attached === "" ? [] : [attached]));
  if (word === "help") return select(["--help", ...rest]);
  const name = SUBCOMMAND_NAMES.find((known) => known === word);
  if (name !== undefined) return { command: await loadCommand(name, rest), program: `graft ${name}`, args: rest };
  const { overviewCommand } = await import("./commands/overview.ts");
  // The options after a mistyped subcommand belong to that subcommand, so they must not be reported as unknown.
  const own = at < 0 ? args : [...args.slice(0, at + 1), ...reportOptions(args.slice(at + 1))];
  const summaries = SUBCOMMAND_NAMES.map((name) => ({ name, summary: `summary.${name}` as const }));
  return { command: overviewCommand(summaries, LEADING_FLAGS), program: "graft", args: own };
}

/** Returns the options that decide how wrong usage is reported. */
const reportOptions = (args: readonly string[]): string[] =>
  args.filter((arg, index) => /^--(json$|lang(=|$))/.test(arg) || args[index - 1] === "--lang");

async function runHere({ command, program, args }: Selection): Promise<never> {
  const environment = { ...(await command.processEnvironment()), args };
  return exitWith(await runCommand(command, environment, program));
}

/** Runs `graft` in this process, and exits with its exit code. */
export async function graft(): Promise<never> {
  setSignalDefaults();
  return runHere(await select(thisProcess.args));
}

/** Runs one subcommand under its own name. */
export async function main(name: SubcommandName): Promise<never> {
  setSignalDefaults();
  const { args } = thisProcess;
  const command = await loadCommand(name, args);
  return runHere({ command, program: command.name, args });
}
