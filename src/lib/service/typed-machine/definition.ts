/** `defineMachine`: the types of a typed state machine, and the checks of its definition. */
import { invalidOption, isRecord } from "../../errors.ts";

/** The part of the Standard Schema interface (version 1) that is used here. Zod, Valibot and ArkType implement it. */
export interface InputSchema<Input = unknown, Output = Input> {
  readonly "~standard": {
    readonly validate: (value: unknown) => SchemaResult<Output> | Promise<SchemaResult<Output>>;
    readonly types?: { readonly input: Input; readonly output: Output } | undefined;
  };
}

export type SchemaResult<Output> =
  | { readonly value: Output; readonly issues?: undefined }
  | { readonly issues: readonly SchemaIssue[] };

export interface SchemaIssue {
  readonly message: string;
  readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
}

/** The names and positions that lead to an issue. */
export const issuePath = ({ path = [] }: SchemaIssue): string[] =>
  Array.from(path, (step) => String(typeof step === "object" ? step.key : step));

/** Describes why a value has failed its schema. `name` begins the path of each issue. */
export function issuesText(name: string, issues: readonly SchemaIssue[]): string {
  const textOf = (issue: SchemaIssue): string => `${[name, ...issuePath(issue)].join(".")}: ${issue.message}`;
  return issues.map(textOf).join("; ");
}

/** Anything but a promise. */
// biome-ignore lint/suspicious/noConfusingVoidType: a handler may return nothing
export type HandlerResult = string | number | boolean | null | undefined | void | (object & { readonly then?: never });

export type Handlers<State> = Readonly<Record<string, (state: State, input: never) => HandlerResult>>;

/** A command that has a schema receives the schema's output. */
export type ValidatedHandlers<State, Schemas> = {
  readonly [Name in keyof Schemas]: (
    state: State,
    input: Schemas[Name] extends InputSchema<unknown, infer Output> ? Output : never,
  ) => HandlerResult;
};

/** A typed state machine, as `defineMachine` returns it. */
export interface MachineDefinition<State = unknown, Commands = object, Queries = object, Schemas = object> {
  readonly initial: () => State;
  readonly commands: Commands;
  readonly queries: Queries;
  readonly schemas: Schemas;
}

export const COMMANDS_MAX = 256;
export const NAME_CHARACTERS_MAX = 128;

/**
 * The names that no handler may have. `await` and `JSON.stringify` call these methods on any object, including a typed
 * client.
 */
export const RESERVED_NAMES: readonly string[] = ["then", "toJSON"];

/**
 * Marks a definition. It is a registered symbol, because the module that defines a machine and the worker that runs it
 * have different copies of this file.
 */
const BRAND = Symbol.for("graft-ts.machine");

/**
 * Defines a replicated state machine whose state, inputs and results are JSON values. Export the result as the default
 * of a module, and pass that module as the option `stateMachine`.
 *
 * Handlers must be synchronous. A command changes `state` in place. If it throws, nothing is changed, and only that
 * call is rejected. Only the leader runs a command, and it logs the result and the change of the state.
 * @throws GraftError INVALID_OPTION
 * @example
 * export default defineMachine({
 *   initial: () => ({ count: 0 }),
 *   commands: { add: (state, n: number) => (state.count += n) },
 *   queries: { count: (state) => state.count },
 * });
 */
export function defineMachine<
  State extends object,
  Commands extends Handlers<State> & ValidatedHandlers<State, Schemas>,
  Queries extends Handlers<State> = Record<never, never>,
  Schemas extends Readonly<Record<string, InputSchema>> = Record<never, never>,
>(definition: {
  /** Returns the state of a new cluster: an object or an array. */
  readonly initial: () => State;
  /** Standard Schema validators for the inputs of commands, by the name of the command. */
  readonly schemas?: Schemas;
  readonly commands: Commands;
  readonly queries?: Queries & Handlers<State>;
}): MachineDefinition<State, Commands, Queries, Schemas> {
  if (!isRecord(definition)) throw invalidOption("definition", definition, "an object with initial and commands");
  const { initial, commands, queries = {} as Queries, schemas = {} as Schemas, ...others } = definition;
  for (const name of Object.keys(others))
    throw invalidOption("definition", name, "initial, schemas, commands, queries");
  checkFunction("initial", initial);
  checkHandlers("commands", commands);
  checkHandlers("queries", queries);
  const count = Object.keys(commands).length;
  if (count > COMMANDS_MAX) throw invalidOption("commands", count, `at most ${COMMANDS_MAX} commands`);
  checkSchemas(schemas, commands);
  const branded = { initial, commands, queries, schemas, [BRAND]: true };
  return Object.freeze(branded);
}

/** Whether `value` comes from `defineMachine`, in this or in another copy of the package. */
export const isMachineDefinition = (value: unknown): value is MachineDefinition => isRecord(value) && BRAND in value;

export const isHandlerName = (name: unknown): name is string =>
  typeof name === "string" && name !== "" && name.length <= NAME_CHARACTERS_MAX;

function checkFunction(option: string, value: unknown): void {
  if (typeof value !== "function") throw invalidOption(option, value, "a function");
  const kind: unknown = Reflect.get(value, Symbol.toStringTag);
  if (kind === undefined) return;
  const given = kind === "AsyncFunction" ? "an async function" : "a generator";
  throw invalidOption(option, given, "a synchronous function");
}

function checkHandlers(option: string, handlers: unknown): void {
  if (!isRecord(handlers)) throw invalidOption(option, handlers, "an object of functions");
  const allowed = `names of 1 to ${NAME_CHARACTERS_MAX} characters, other than ${RESERVED_NAMES.join(" and ")}`;
  for (const [name, handler] of Object.entries(handlers)) {
    if (!isHandlerName(name) || RESERVED_NAMES.includes(name)) throw invalidOption(option, name, allowed);
    checkFunction(`${option}.${name}`, handler);
  }
}

function checkSchemas(schemas: unknown, commands: object): void {
  if (!isRecord(schemas)) throw invalidOption("schemas", schemas, "an object of Standard Schema validators");
  for (const [name, schema] of Object.entries(schemas)) {
    if (!Object.hasOwn(commands, name))
      throw invalidOption("schemas", name, `the name of a command: ${Object.keys(commands).join(", ")}`);
    const standard = (schema as Partial<InputSchema> | null | undefined)?.["~standard"];
    if (typeof standard?.validate !== "function")
      throw invalidOption(`schemas.${name}`, schema, "a Standard Schema validator");
  }
}

/** The parameters of a handler after the state. */
export type HandlerInput<Handler> = Handler extends (state: never, ...input: infer Input) => unknown ? Input : never;

export type HandlerOutput<Handler> = Handler extends (...parameters: never) => infer Output ? Output : never;

/** The parameters of a command's method. A command with a schema takes the schema's input. */
export type CommandInput<Definition extends MachineDefinition, Name extends keyof Definition["commands"]> =
  Definition["schemas"] extends Readonly<Record<Name, InputSchema<infer Input, unknown>>>
    ? undefined extends Input
      ? [input?: Input]
      : [input: Input]
    : HandlerInput<Definition["commands"][Name]>;
