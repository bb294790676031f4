/**
 * The table of all commands, and the entry point that each file in bin/ calls.
 *
 * A command, with its flags and its help, is loaded only when it is selected. `graft-kv`, for example, loads nothing
 * of the lab.
 */
import { plainArguments } from "./args/arguments.ts";
import { hasOption } from "./args/command-line.ts";
import { FLAGS } from "./args/flags.ts";
import { plainSimulateArguments } from "./args/simulate-arguments.ts";
import { type Command, runCommand } from "./command.ts";
import { exitWith, thisProcess } from "./this-process.ts";

type LoadCommand = () => Promise<Command>;

interface Program {
  /** The command that runs if no option selects another. */
  readonly load: LoadCommand;
  /** Other commands, by the option that selects each. The first option in this list that is given wins. */
  readonly modes?: Readonly<Record<string, LoadCommand>>;
  /** Converts full-width characters, so that those options are recognised. */
  readonly normalize?: (args: readonly string[]) => readonly string[];
}

const PROGRAMS = {
  cluster: {
    load: async () => (await import("./commands/cluster.ts")).CLUSTER_COMMAND,
    modes: {
      sentinel: async () => (await import("./commands/sentinel.ts")).SENTINEL_COMMAND,
      scenario: async () => (await import("./commands/scenario.ts")).scenarioCommand("live"),
    },
    normalize: (args) => plainArguments(args, FLAGS),
  },
  node: { load: async () => (await import("./commands/node.ts")).NODE_COMMAND },
  kv: { load: async () => (await import("./commands/kv.ts")).KV_COMMAND },
  members: { load: async () => (await import("./commands/members.ts")).MEMBERS_COMMAND },
  simulate: {
    load: async () => (await import("./commands/simulate/command.ts")).CAMPAIGN_COMMAND,
    modes: {
      mutants: async () => (await import("./commands/simulate/mutants-command.ts")).MUTANTS_COMMAND,
      model: async () => (await import("./commands/simulate/model-command.ts")).MODEL_COMMAND,
      replay: async () => (await import("./commands/simulate/replay-command.ts")).REPLAY_COMMAND,
      sum: async () => (await import("./commands/simulate/sum-command.ts")).SUM_COMMAND,
      scenario: async () => (await import("./commands/scenario.ts")).scenarioCommand("simulator"),
    },
    normalize: plainSimulateArguments,
  },
} satisfies Record<string, Program>;

export type ProgramName = keyof typeof PROGRAMS;

/** Loads the command of a program that the arguments select. */
export function loadCommand(name: ProgramName, args: readonly string[]): Promise<Command> {
  const { load, modes = {}, normalize }: Program = PROGRAMS[name];
  const normalized = normalize?.(args) ?? args;
  const [, loadSelected = load] = Object.entries(modes).find(([option]) => hasOption(normalized, option)) ?? [];
  return loadSelected();
}

/** Runs a program in this process, and exits with its exit code. */
export async function main(name: ProgramName): Promise<never> {
  const command = await loadCommand(name, thisProcess.args);
  return exitWith(await runCommand(command, await command.processEnvironment()));
}
