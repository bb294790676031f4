/**
 * `graft machine`: prints the state of a typed state machine, or runs one of its handlers.
 *
 * As in `graft kv`, the exit code 3 means a negative answer: a key is missing, or the state machine has rejected the
 * call. A script can thus tell a rejected command from one whose outcome is unknown.
 */
import { printableJsonText } from "../../../i18n/text-width.ts";
import { connect } from "../../../lib/client/connect.ts";
import { codeOf } from "../../../lib/errors.ts";
import type { MachineDefinition } from "../../../lib/store/machine/definition.ts";
import { storeOptions } from "../../args/client-flags.ts";
import type { StoppableEnvironment } from "../../environment.ts";
import { type ExitCode, reportFailure } from "../../framework/command.ts";
import { type CommandRun, defineCommand } from "../../framework/define-command.ts";
import { thisProcess } from "../../framework/this-process.ts";
import { type CallSettings, type GetSettings, MACHINE_SYNTAX } from "./arguments.ts";
import { INDENT, printState } from "./get.ts";

type AnyHandlers = Readonly<Record<string, (state: unknown, input: unknown) => unknown>>;

export const MACHINE_COMMAND = defineCommand<GetSettings | CallSettings, StoppableEnvironment>({
  ...MACHINE_SYNTAX,
  perform: (run, settings, environment) =>
    settings.type === "get" ? printState(run, settings, environment) : runHandler(run, settings, environment),
  processEnvironment: () => thisProcess,
});

async function runHandler(
  run: CommandRun,
  { type, name, input, consistency, target }: CallSettings,
  { nowMs }: StoppableEnvironment,
): Promise<ExitCode> {
  const graft = await connect({ ...storeOptions(target), name: "graft-machine" });
  try {
    const { commands, queries } = graft.machine<MachineDefinition<unknown, AnyHandlers, AnyHandlers>>();
    const value = await (type === "call" ? commands[name]?.(input) : queries[name]?.(input, { consistency }));
    run.emitJson(type, { name, value });
    if (value !== undefined) run.print(printableJsonText(JSON.stringify(value, null, INDENT)));
    return 0;
  } catch (error) {
    const exitCode = reportFailure(run, error, nowMs());
    return codeOf(error) === "MACHINE_REJECTED" ? 3 : exitCode;
  } finally {
    await graft.close();
  }
}
