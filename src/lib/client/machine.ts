/** The client of a typed state machine. It needs only the type of the definition, so a client loads none of the handlers. */

import { invalidOption } from "../errors.ts";
import { checkOptionNames } from "../platform/unknown-options.ts";
import type { Consistency } from "../raft/ports/client-listener.ts";
import {
  type CommandInput,
  type HandlerInput,
  type HandlerOutput,
  isHandlerName,
  type MachineDefinition,
  NAME_CHARACTERS_MAX,
  RESERVED_NAMES,
} from "../store/machine/definition.ts";
import { type CallKind, encodeCall, valueIn } from "../store/machine/format.ts";
import { JSON_ALLOWED, NotJson } from "../store/machine/json.ts";
import { checkedConsistency } from "./session/arguments.ts";
import type { CommandClient } from "./session/session-client.ts";

/** The options of a typed state machine's query. */
export interface QueryOptions {
  /** Default "linearizable". */
  readonly consistency?: Consistency;
}

/** The parameters of a query's method. The options come second, also if the query has no input. */
export type QueryInput<Handler> =
  HandlerInput<Handler> extends []
    ? [input?: undefined, options?: QueryOptions]
    : [...HandlerInput<Handler>, options?: QueryOptions];

/**
 * One method for each command and query of a definition.
 * @example
 * const stock = graft.machine<typeof definition>();
 * await stock.commands.take({ item: "tea", n: 2 });
 * const left = await stock.queries.left("tea");
 */
export interface MachineClient<Definition extends MachineDefinition> {
  /**
   * Each method executes its command exactly once. It rejects with MACHINE_REJECTED if the handler or the schema refuses, with
   * FEATURE_NOT_ENABLED if a member lacks the command, and with INVALID_OPTION if the input is not JSON. Only UNCERTAIN means that
   * the state may have changed.
   */
  readonly commands: {
    readonly [Name in keyof Definition["commands"]]: (
      ...input: CommandInput<Definition, Name>
    ) => Promise<HandlerOutput<Definition["commands"][Name]>>;
  };
  /** Each method rejects with MACHINE_REJECTED if the handler throws, and with INVALID_REQUEST if the leader lacks the query. */
  readonly queries: {
    readonly [Name in keyof Definition["queries"]]: (
      ...input: QueryInput<Definition["queries"][Name]>
    ) => Promise<HandlerOutput<Definition["queries"][Name]>>;
  };
}

/** Returns typed methods that send their calls through `client`. */
export function machineClient<Definition extends MachineDefinition>(client: CommandClient): MachineClient<Definition> {
  const commands = methods(async (name, input, options) => {
    checkOptionNames("a command", options, []);
    const { result } = await client.execute(requestOf("command", name, input));
    return valueIn("command", name, result);
  });
  const queries = methods(async (name, input, options) => {
    const { result } = await client.query(requestOf("query", name, input), checkedConsistency(options));
    return valueIn("query", name, result);
  });
  return { commands, queries } as MachineClient<Definition>;
}

/** Returns an object that has a method of every name, because the names of the definition are known only to the compiler. */
const methods = (call: (name: string, input: unknown, options: unknown) => Promise<unknown>): object =>
  new Proxy(Object.freeze(Object.create(null)), {
    get(_, name) {
      if (name === Symbol.toPrimitive) return () => "[object Object]";
      if (typeof name === "symbol" || RESERVED_NAMES.includes(name)) return undefined;
      return (input: unknown, options: unknown) => call(name, input, options);
    },
  });

function requestOf(kind: CallKind, name: string, input: unknown): Uint8Array {
  if (!isHandlerName(name)) throw invalidOption(kind, name, `a name of 1 to ${NAME_CHARACTERS_MAX} characters`);
  try {
    return encodeCall(kind, name, input);
  } catch (error) {
    throw error instanceof NotJson ? invalidOption(error.path, error.found, JSON_ALLOWED, { handler: name }) : error;
  }
}
