/**
 * Shows a listener what the application's state machine throws. The stack of such an error differs between nodes, so it
 * cannot be part of a replicated result. The lab uses this to put the stack into a test's output.
 */
import type { StateMachine } from "../raft/ports/state-machine.ts";
import type { MachineDefinition } from "../store/machine/definition.ts";

/** `handler` is the name of a typed command or query. For a state machine of bytes it is "apply" or "query". */
export type HandlerErrorListener = (handler: string, error: unknown) => void;

function reporting<Input extends unknown[], Output>(
  name: string,
  handler: (...input: Input) => Output,
  listener: HandlerErrorListener,
): (...input: Input) => Output {
  return (...input) => {
    try {
      return handler(...input);
    } catch (error) {
      listener(name, error);
      throw error;
    }
  };
}

export function reportingDefinition(definition: MachineDefinition, listener: HandlerErrorListener): MachineDefinition {
  const all = (handlers: object): object =>
    Object.fromEntries(Object.entries(handlers).map(([name, handler]) => [name, reporting(name, handler, listener)]));
  return { ...definition, commands: all(definition.commands), queries: all(definition.queries) };
}

/** `machine` must be a plain object whose methods do not use `this`. */
export const reportingMachine = (machine: StateMachine, listener: HandlerErrorListener): StateMachine => ({
  ...machine,
  apply: reporting("apply", machine.apply, listener),
  query: reporting("query", machine.query, listener),
});
