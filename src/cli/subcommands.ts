/**
 * The table of the subcommands of `graft`. framework/define-command.ts explains how to add one.
 *
 * A command, with its flags and its help, is loaded only when it is selected. `graft kv`, for example, loads nothing
 * of the lab.
 */
import { hasOption } from "./args/command-line.ts";
import type { CliCommand, LoadedSubcommand } from "./framework/command.ts";

type LoadCommand = () => Promise<CliCommand>;

interface Subcommand {
  /** The command that runs if no option selects another. */
  readonly load: LoadCommand;
  /** Other commands, by the option that selects each. The first option in this list that is given wins. */
  readonly modes?: Readonly<Record<string, LoadCommand>>;
}

/** The order of the rows is the order of `graft --help`. */
const SUBCOMMANDS = {
  cluster: {
    load: async () => (await import("./commands/cluster/command.ts")).CLUSTER_COMMAND,
    modes: {
      sentinel: async () => (await import("./commands/cluster/sentinel.ts")).SENTINEL_COMMAND,
      scenario: async () => (await import("./commands/scenario/command.ts")).scenarioCommand("live"),
    },
  },
  node: { load: async () => (await import("./commands/node/command.ts")).NODE_COMMAND },
  status: { load: async () => (await import("./commands/manage/status.ts")).STATUS_COMMAND },
  kv: { load: async () => (await import("./commands/kv/command.ts")).KV_COMMAND },
  machine: { load: async () => (await import("./commands/machine/command.ts")).MACHINE_COMMAND },
  lock: { load: async () => (await import("./commands/lock/hold.ts")).LOCK_COMMAND },
  elect: { load: async () => (await import("./commands/lock/hold.ts")).ELECT_COMMAND },
  locks: { load: async () => (await import("./commands/lock/locks.ts")).LOCKS_COMMAND },
  schedule: { load: async () => (await import("./commands/schedule/run.ts")).SCHEDULE_COMMAND },
  schedules: { load: async () => (await import("./commands/schedule/list.ts")).SCHEDULES_COMMAND },
  job: { load: async () => (await import("./commands/schedule/control.ts")).JOB_COMMAND },
  shards: { load: async () => (await import("./commands/schedule/shards.ts")).SHARDS_COMMAND },
  members: { load: async () => (await import("./commands/manage/members.ts")).MEMBERS_COMMAND },
  namespaces: { load: async () => (await import("./commands/manage/namespaces.ts")).NAMESPACES_COMMAND },
  limits: { load: async () => (await import("./commands/manage/limits.ts")).LIMITS_COMMAND },
  clients: { load: async () => (await import("./commands/manage/clients.ts")).CLIENTS_COMMAND },
  "nats-config": { load: async () => (await import("./commands/nats-config/command.ts")).NATS_CONFIG_COMMAND },
  dashboard: { load: async () => (await import("./commands/dashboard.ts")).DASHBOARD_COMMAND },
  backup: { load: async () => (await import("./commands/backup/backup.ts")).BACKUP_COMMAND },
  verify: { load: async () => (await import("./commands/backup/verify.ts")).VERIFY_COMMAND },
  restore: { load: async () => (await import("./commands/backup/restore.ts")).RESTORE_COMMAND },
  rescue: { load: async () => (await import("./commands/backup/rescue.ts")).RESCUE_COMMAND },
  simulate: {
    load: async () => (await import("./commands/simulate/command.ts")).CAMPAIGN_COMMAND,
    modes: {
      app: async () => (await import("./commands/simulate/app-command.ts")).APP_COMMAND,
      mutants: async () => (await import("./commands/simulate/mutants-command.ts")).MUTANTS_COMMAND,
      model: async () => (await import("./commands/simulate/model-command.ts")).MODEL_COMMAND,
      replay: async () => (await import("./commands/simulate/replay-command.ts")).REPLAY_COMMAND,
      sum: async () => (await import("./commands/simulate/sum-command.ts")).SUM_COMMAND,
      scenario: async () => (await import("./commands/scenario/command.ts")).scenarioCommand("simulator"),
    },
  },
  bench: { load: async () => (await import("../../bench/subcommand.ts")).BENCH_COMMAND },
  timing: { load: async () => (await import("./commands/timing/command.ts")).TIMING_COMMAND },
  completion: { load: async () => (await import("./commands/completion.ts")).completionCommand(loadSubcommands) },
} satisfies Record<string, Subcommand>;

export type SubcommandName = keyof typeof SUBCOMMANDS;

/** Loads the command of a subcommand that the arguments select. */
export function loadCommand(name: SubcommandName, args: readonly string[]): Promise<CliCommand> {
  const { load, modes = {} }: Subcommand = SUBCOMMANDS[name];
  const [, loadSelected = load] = Object.entries(modes).find(([option]) => hasOption(args, option)) ?? [];
  return loadSelected();
}

export const SUBCOMMAND_NAMES = Object.keys(SUBCOMMANDS) as readonly SubcommandName[];

/** Loads every subcommand, for completion. */
export function loadSubcommands(): Promise<LoadedSubcommand[]> {
  const rows: [string, Subcommand][] = Object.entries(SUBCOMMANDS);
  return Promise.all(
    rows.map(async ([name, { load, modes = {} }]) => ({
      name,
      command: await load(),
      modes: await Promise.all(Object.values(modes).map((loadMode) => loadMode())),
    })),
  );
}
