/** Runs each command as main.ts does, but in an environment that the test provides. */

import { CLUSTER_COMMAND } from "../../src/cli/commands/cluster/command.ts";
import { SENTINEL_COMMAND } from "../../src/cli/commands/cluster/sentinel.ts";
import { KV_COMMAND } from "../../src/cli/commands/kv/command.ts";
import { MEMBERS_COMMAND } from "../../src/cli/commands/manage/members.ts";
import { NODE_COMMAND } from "../../src/cli/commands/node/command.ts";
import { type ScenarioCommandEnvironment, scenarioCommand } from "../../src/cli/commands/scenario/command.ts";
import { CAMPAIGN_COMMAND } from "../../src/cli/commands/simulate/command.ts";
import { MODEL_COMMAND } from "../../src/cli/commands/simulate/model-command.ts";
import { MUTANTS_COMMAND } from "../../src/cli/commands/simulate/mutants-command.ts";
import { SUM_COMMAND } from "../../src/cli/commands/simulate/sum-command.ts";
import type { CommandEnvironment } from "../../src/cli/environment.ts";
import { type CliCommand, type ExitCode, runCommand } from "../../src/cli/framework/command.ts";
import type { Language } from "../../src/i18n/language.ts";

interface Writer {
  readonly isTTY?: boolean | undefined;
  write(text: string): unknown;
}

/**
 * A command's environment as a test gives it. The environment variables, the clock and the streams' events are
 * optional, and `language` may be added.
 */
type TestEnvironment<Environment> = Omit<Environment, keyof CommandEnvironment> &
  Partial<Pick<CommandEnvironment, "env" | "nowMs">> & {
    readonly args: readonly string[];
    readonly stdout: Writer;
    readonly stderr: Writer;
    readonly language?: Language;
  };

const streamOf = (writer: Writer): Writer => ("on" in writer ? writer : { ...writer, on: () => undefined }) as Writer;

const runnerOf =
  <Settings, Environment extends CommandEnvironment>(command: CliCommand<Settings, Environment>) =>
  (given: TestEnvironment<Environment>): Promise<ExitCode> => {
    const streams = { stdout: streamOf(given.stdout), stderr: streamOf(given.stderr) };
    const environment = { env: { LANG: given.language }, nowMs: () => 0, ...given, ...streams };
    return runCommand(command, environment as unknown as Environment);
  };

export const runClusterCommand = runnerOf(CLUSTER_COMMAND);
export const runNodeCommand = runnerOf(NODE_COMMAND);
export const runKvCommand = runnerOf(KV_COMMAND);
export const runMembersCommand = runnerOf(MEMBERS_COMMAND);
export const runSentinelCommand = runnerOf(SENTINEL_COMMAND);
export const runSimulateCommand = runnerOf(CAMPAIGN_COMMAND);
export const runModelCommand = runnerOf(MODEL_COMMAND);
export const runSumCommand = runnerOf(SUM_COMMAND);
export const runMutantsCommand = runnerOf(MUTANTS_COMMAND);
export const runScenarioCommand = (given: TestEnvironment<ScenarioCommandEnvironment>): Promise<ExitCode> =>
  runnerOf(scenarioCommand(given.backend))(given);
