/**
 * `graft machine`: prints the state of a typed state machine, runs one of its handlers, or follows a query.
 *
 * As in `graft kv`, the exit code 3 means a negative answer: a key is missing, or the state machine has rejected the
 * call. A script can thus tell a rejected command from one whose outcome is unknown.
 */
import { printableJsonText } from "../../../i18n/text-width.ts";
import { connect } from "../../../lib/client/connect.ts";
import type { Graft } from "../../../lib/client/graft.ts";
import { codeOf } from "../../../lib/errors.ts";
import type { MachineDefinition } from "../../../lib/service/typed-machine/definition.ts";
import { storeOptions } from "../../args/client-flags.ts";
import type { StoppableEnvironment } from "../../environment.ts";
import { type ExitCode, reportFailure } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { StopSignals } from "../../terminal/stop-signals.ts";
import { type CallSettings, type GetSettings, MACHINE_SYNTAX } from "./arguments.ts";
import { INDENT, printState } from "./get.ts";

type AnyHandlers = Readonly<Record<string, (state: unknown, input: unknown) => unknown>>;
type AnyMachine = MachineDefinition<unknown, AnyHandlers, AnyHandlers>;

const textOf = (value: unknown): string => printableJsonText(JSON.stringify(value, null, INDENT));

export const MACHINE_COMMAND = defineCommand<GetSettings | CallSettings, StoppableEnvironment>({
  ...MACHINE_SYNTAX,
  perform: (run, settings, environment) =>
    settings.type === "get" ? printState(run, settings, environment) : runHandler(run, settings, environment),
  processEnvironment: () => thisProcess,
});

async function runHandler(
  run: CommandRun,
  settings: CallSettings,
  environment: StoppableEnvironment,
): Promise<ExitCode> {
  const { type, name, input, consistency, target } = settings;
  const graft = await connect({ ...storeOptions(target), name: "graft-machine" });
  try {
    if (settings.isWatching) return await watchQuery(run, graft, settings, environment);
    const { commands, queries } = graft.machine<AnyMachine>();
    const value = await (type === "call" ? commands[name]?.(input) : queries[name]?.(input, { consistency }));
    run.emitJson(type, { name, value });
    if (value !== undefined) run.print(textOf(value));
    return 0;
  } catch (error) {
    const exitCode = reportFailure(run, error, environment.nowMs());
    return codeOf(error) === "MACHINE_REJECTED" ? 3 : exitCode;
  } finally {
    await graft.close();
  }
}

/** Prints each result until it is stopped. Once it has begun, it waits while the cluster is unreachable. */
async function watchQuery(
  run: CommandRun,
  graft: Graft,
  { name, input }: CallSettings,
  environment: StoppableEnvironment,
): Promise<ExitCode> {
  // A live query would wait for ever for a cluster whose name is mistyped. A ping fails after `--timeout`.
  await graft.ping();
  const controller = new AbortController();
  const { signal } = controller;
  const stop = (): void => controller.abort();
  const stops = new StopSignals(environment, stop);
  run.stdout.whenBroken(stop);
  try {
    for await (const value of graft.machine<AnyMachine>().watch[name]?.(input, { signal }) ?? []) {
      run.emitJson("query", { name, value });
      run.print(value === undefined ? "" : textOf(value));
      await run.stdout.waitForReader(signal);
    }
    if (run.stdout.wasWaitAborted) run.printError(run.translate("output.watchBehind"));
    return 0;
  } finally {
    stops.close();
  }
}
