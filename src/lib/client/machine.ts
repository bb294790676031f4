/**
 * The client of a typed state machine. It needs only the type of the definition, so a client
 * loads none of the handlers.
 */

import { invalidOption } from "../errors.ts";
import {
  type CommandInput,
  type HandlerInput,
  type HandlerOutput,
  isHandlerName,
  type MachineDefinition,
  NAME_CHARACTERS_MAX,
  RESERVED_NAMES,
} from "../service/typed-machine/definition.ts";
import { type CallKind, encodeCall, valueIn } from "../service/typed-machine/format.ts";
import { JSON_ALLOWED, NotJson } from "../service/typed-machine/state/json.ts";
import type { LiveQueries } from "./live-queries/live-queries.ts";
import type { CallTracer } from "./monitor/call-tracer.ts";
import { type CallOptions, checkedQueryOptions, onlySignalIn, type QueryOptions } from "./session/arguments.ts";
import type { CommandClient } from "./session/session-client.ts";

/** The parameters of a method with options. The options come second, also if the handler has no input. */
export type WithOptions<Input extends unknown[], Options> = Input extends []
  ? [input?: undefined, options?: Options]
  : [...Input, options?: Options];

/** The parameters of a query's method. */
export type QueryInput<Handler> = WithOptions<HandlerInput<Handler>, QueryOptions>;

/** A command's method. The signature without options lets it be passed to `Array.map`. */
export interface CommandMethod<Input extends unknown[], Output> {
  (...input: WithOptions<Input, CallOptions>): Promise<Output>;
  (...input: Input): Promise<Output>;
}

/**
 * One method for each command and query of a definition.
 * @example
 * const stock = graft.machine<typeof definition>();
 * await stock.commands.take({ item: "tea", n: 2 });
 * const left = await stock.queries.left("tea");
 */
export interface MachineClient<Definition extends MachineDefinition> {
  /**
   * Each method executes its command exactly once. It rejects with MACHINE_REJECTED if the handler or the schema
   * refuses, with FEATURE_NOT_ENABLED if a member lacks the command, and with INVALID_OPTION if the input is not JSON.
   * Only UNCERTAIN means that the state may have changed.
   */
  readonly commands: {
    readonly [Name in keyof Definition["commands"]]: CommandMethod<
      CommandInput<Definition, Name>,
      HandlerOutput<Definition["commands"][Name]>
    >;
  };
  /**
   * Each method rejects with MACHINE_REJECTED if the handler throws, with INVALID_REQUEST if the leader lacks the
   * query, and with FEATURE_NOT_ENABLED while the state machine cannot start.
   */
  readonly queries: {
    readonly [Name in keyof Definition["queries"]]: (
      ...input: QueryInput<Definition["queries"][Name]>
    ) => Promise<HandlerOutput<Definition["queries"][Name]>>;
  };
  /**
   * Each method yields the current result of its query, and then each different result. A slow consumer skips to the
   * newest. The iteration waits while the cluster cannot be reached, and ends with `signal` or with the client. It
   * throws what the query throws, and LIMIT_EXCEEDED at the limit `watchers`. It also throws if the query has failed
   * three times although the cluster has answered in between, as a query does that deposes each leader.
   * @example
   * const stock = graft.machine<typeof definition>();
   * for await (const left of stock.watch.left("tea", { signal })) console.log(left);
   */
  readonly watch: {
    readonly [Name in keyof Definition["queries"]]: (
      ...input: WithOptions<HandlerInput<Definition["queries"][Name]>, CallOptions>
    ) => AsyncGenerator<HandlerOutput<Definition["queries"][Name]>, void>;
  };
}

const UNTRACED: Pick<CallTracer, "call"> = { call: (_operation, _subject, call) => call() };

/**
 * Lets the lab add to the error of a rejected call before the caller gets it. It returns a promise only if it has to
 * wait, because later calls then settle first. It must not fail.
 */
export type RejectionHook = (error: unknown) => Promise<void> | null;

/** Returns typed methods that send their calls through `client`. */
export function machineCalls<Definition extends MachineDefinition>(
  client: CommandClient,
  tracer: Pick<CallTracer, "call"> = UNTRACED,
  onRejection?: RejectionHook,
): Omit<MachineClient<Definition>, "watch"> {
  const commands = methods((name, input, options) =>
    tracer.call("machine.command", name, async () => {
      const signal = onlySignalIn("a command", options);
      const { result } = await client.execute(requestOf("command", name, input), { signal });
      return outcomeOf("command", name, result, onRejection);
    }),
  );
  const queries = methods((name, input, options) =>
    tracer.call("machine.query", name, async () => {
      const { consistency, signal } = checkedQueryOptions("a query", options);
      const { result } = await client.query(requestOf("query", name, input), consistency, { signal });
      return outcomeOf("query", name, result, onRejection);
    }),
  );
  return { commands, queries } as Omit<MachineClient<Definition>, "watch">;
}

/** Returns the typed methods of `MachineClient.watch`. */
export function machineWatch<Definition extends MachineDefinition>(
  liveQueries: LiveQueries,
  tracer: Pick<CallTracer, "iterate">,
  onRejection?: RejectionHook,
): MachineClient<Definition>["watch"] {
  const watch = methods((name, input, options) => {
    // The arguments count as they are at the call, although the iteration begins later and throws their errors.
    const checked = settledNow(() => ({
      signal: onlySignalIn("a live query", options),
      query: requestOf("query", name, input),
    }));
    return tracer.iterate("machine.watch", name, async function* (left) {
      const { query, signal } = checked();
      for await (const result of liveQueries.follow(query, [signal, left]))
        yield outcomeOf("query", name, result, onRejection);
    });
  });
  return watch as MachineClient<Definition>["watch"];
}

/** Calls `compute` at once, and returns a function that returns its result or throws its error. */
function settledNow<T>(compute: () => T): () => T {
  try {
    const value = compute();
    return () => value;
  } catch (error) {
    return () => {
      throw error;
    };
  }
}

/**
 * Returns an object that has a method of every name, because the names of the definition are
 * known only to the compiler.
 */
const methods = (call: (name: string, input: unknown, options?: CallOptions) => unknown): object =>
  new Proxy(Object.freeze(Object.create(null)), {
    get(_, name) {
      if (name === Symbol.toPrimitive) return () => "[object Object]";
      if (typeof name === "symbol" || RESERVED_NAMES.includes(name)) return undefined;
      return (input: unknown, options?: CallOptions) => call(name, input, options);
    },
  });

function outcomeOf(kind: CallKind, name: string, result: Uint8Array, onRejection: RejectionHook | undefined): unknown {
  try {
    return valueIn(kind, name, result);
  } catch (error) {
    const adding = onRejection?.(error);
    if (!adding) throw error;
    return adding.then(() => Promise.reject(error));
  }
}

function requestOf(kind: CallKind, name: string, input: unknown): Uint8Array {
  if (!isHandlerName(name)) throw invalidOption(kind, name, `a name of 1 to ${NAME_CHARACTERS_MAX} characters`);
  try {
    return encodeCall(kind, name, input);
  } catch (error) {
    throw error instanceof NotJson ? invalidOption(error.path, error.found, JSON_ALLOWED, { handler: name }) : error;
  }
}
