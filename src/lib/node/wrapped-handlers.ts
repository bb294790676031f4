/**
 * Passes each call of the application's state machine through a wrapper. A node uses this to log the bugs of
 * handlers. The lab also shows a handler its node's faulty clock, and puts the stack of its error into a test's output.
 */
import type { StateMachine } from "../service/ports/state-machine.ts";
import type { InputSchema, MachineDefinition } from "../service/typed-machine/definition.ts";
import type { CallKind } from "../service/typed-machine/format.ts";

/**
 * Must return or throw what `call` does. `handler` is the name of a typed command or query, also while the command's
 * validator runs. For a state machine of bytes it is "apply" or "query".
 */
export type HandlerWrapper = <Output>(handler: string, call: () => Output, kind: CallKind) => Output;

const wrapped =
  <Input extends unknown[], Output>(
    kind: CallKind,
    name: string,
    handler: (...input: Input) => Output,
    wrapper: HandlerWrapper,
  ) =>
  (...input: Input): Output =>
    wrapper(name, () => handler(...input), kind);

export function wrappedDefinition(definition: MachineDefinition, wrapper: HandlerWrapper): MachineDefinition {
  const all = (kind: CallKind, handlers: object): object =>
    Object.fromEntries(
      Object.entries(handlers).map(([name, handler]) => [name, wrapped(kind, name, handler, wrapper)]),
    );
  const wrappedSchema = (name: string, schema: InputSchema): InputSchema => ({
    "~standard": {
      validate: wrapped("command", name, (input: unknown) => schema["~standard"].validate(input), wrapper),
    },
  });
  const schemas = Object.entries(definition.schemas).map(([name, schema]) => [name, wrappedSchema(name, schema)]);
  const { commands, queries } = definition;
  return {
    ...definition,
    commands: all("command", commands),
    queries: all("query", queries),
    schemas: Object.fromEntries(schemas),
  };
}

/** `machine` must be a plain object whose methods do not use `this`. */
export const wrappedMachine = (machine: StateMachine, wrapper: HandlerWrapper): StateMachine => ({
  ...machine,
  apply: wrapped("command", "apply", machine.apply, wrapper),
  query: wrapped("query", "query", machine.query, wrapper),
});
