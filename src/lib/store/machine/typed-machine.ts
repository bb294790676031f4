/**
 * Runs a user's `MachineDefinition` behind the `StateMachine` interface, whose commands and results are bytes. This
 * file loads Immer, so other files import it with `import()`.
 *
 * Invariant: `apply` throws, and so stops the node, only for a well-formed command whose name this node does not
 * know, or which fails for a reason that depends on the host. Other nodes may execute that command, so skipping it
 * would make the states differ.
 */
import { invalidOption, reasonOf } from "../../errors.ts";
import type { CommandNames, CommandTrial, NamedStateMachine } from "../../raft/ports/command-names.ts";
import { announcementOf, hashOfName } from "./announcement.ts";
import { type Handler, runMachineCommand, runQuery } from "./calls.ts";
import type { InputSchema, MachineDefinition } from "./definition.ts";
import { type CallKind, decodeCall, decodeInUse, encodeInUse, encodeMachineResult } from "./format.ts";
import { canonicalJson, type Json } from "./json.ts";
import { PLACEHOLDER } from "./placeholder.ts";
import { readSnapshot, writeSnapshot } from "./snapshot.ts";

/**
 * Unused arguments that fill 128 KiB of the stack while the leader tries a command before logging it. A command that
 * passes this trial thus has stack to spare when it is applied.
 */
const STACK_RESERVE: readonly number[] = Array.from({ length: 16 * 1024 }, () => 0);

const WAY_BACK =
  "Correct its handler or validator so that it finishes or throws an error of its own for this input, and start the node with the new module";

const hostFailure = (name: string, cause: unknown): string =>
  `the command ${JSON.stringify(name)} failed for a reason that depends on the host: ${reasonOf(cause)}`;

export class TypedMachine implements NamedStateMachine, CommandNames {
  readonly announcement: string;
  readonly hasCanonicalSnapshots = true;
  readonly placeholder = PLACEHOLDER;
  readonly #commands: ReadonlyMap<string, Handler>;
  readonly #queries: ReadonlyMap<string, Handler>;
  readonly #schemas: ReadonlyMap<string, InputSchema>;
  readonly #hashes: ReadonlyMap<string, string>;
  #state: Json;
  /**
   * The command names that are *in use*: the log has shown that all members knew them. They are replicated state, and
   * may include names that this version of the definition no longer has.
   */
  #inUse: ReadonlySet<string> = new Set();
  #unused: readonly string[];

  /** @throws whatever `initial` throws, and an Error if it does not return a JSON object or array */
  constructor({ initial, commands, queries, schemas }: MachineDefinition) {
    this.#commands = new Map(Object.entries(commands));
    this.#queries = new Map(Object.entries(queries));
    this.#schemas = new Map(Object.entries(schemas));
    this.#unused = [...this.#commands.keys()];
    this.#hashes = new Map(this.#unused.map((name) => [name, hashOfName(name)]));
    this.announcement = announcementOf(this.#unused);
    const state = initial();
    if (typeof state !== "object" || state === null) throw invalidOption("state", state, "an object or an array");
    this.#state = canonicalJson("state", state);
  }

  get commandNames(): CommandNames {
    return this;
  }

  get state(): Json {
    return this.#state;
  }

  get unused(): readonly string[] {
    return this.#unused;
  }

  apply(command: Uint8Array): Uint8Array {
    const call = decodeCall("command", command);
    if ("problem" in call) return this.#applyOther(command, call.problem);
    const handler = this.#commands.get(call.name);
    if (handler === undefined)
      throw new Error(
        `this node's state machine has no command ${JSON.stringify(call.name)}: deploy a version that has it`,
      );
    if (!this.#inUse.has(call.name)) this.#setInUse([...this.#inUse, call.name]);
    try {
      const { state, result } = runMachineCommand(handler, this.#schemas.get(call.name), this.#state, call.input);
      this.#state = state;
      return result;
    } catch (cause) {
      throw new Error(`${hostFailure(call.name, cause)}. ${WAY_BACK}`, { cause });
    }
  }

  beginTrial(): CommandTrial {
    let state = this.#state;
    return (command) => {
      const call = decodeCall("command", command);
      if ("problem" in call) return call;
      const { name, input } = call;
      const handler = this.#commands.get(name);
      if (handler === undefined) return { problem: `the state machine has no command ${JSON.stringify(name)}` };
      const run = (): ReturnType<CommandTrial> => {
        const next = runMachineCommand(handler, this.#schemas.get(name), state, input);
        state = next.state;
        return next;
      };
      try {
        return Reflect.apply(run, null, STACK_RESERVE);
      } catch (cause) {
        return { problem: hostFailure(name, cause) };
      }
    };
  }

  query(query: Uint8Array): Uint8Array {
    const call = decodeCall("query", query);
    if ("problem" in call) throw new Error(call.problem);
    const handler = this.#queries.get(call.name);
    if (handler === undefined) throw new Error(`the state machine has no query ${JSON.stringify(call.name)}`);
    return runQuery(handler, this.#state, call.input);
  }

  snapshot(): Iterable<Uint8Array> {
    return writeSnapshot({ state: this.#state, inUse: [...this.#inUse] });
  }

  async restore(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<void> {
    const { state, inUse } = await readSnapshot(chunks);
    this.#state = state;
    this.#setInUse(inUse);
  }

  nameOf(command: Uint8Array): ReturnType<CommandNames["nameOf"]> {
    return decodeCall("command", command);
  }

  handlerOf(kind: CallKind, bytes: Uint8Array): string | undefined {
    const call = decodeCall(kind, bytes);
    const handlers = kind === "command" ? this.#commands : this.#queries;
    return "name" in call && handlers.has(call.name) ? call.name : undefined;
  }

  matcher(name: string): (announcement: string) => boolean {
    const hash = this.#hashes.get(name) ?? hashOfName(name);
    return (announcement) => announcement.includes(hash);
  }

  isInUse(name: string): boolean {
    return this.#inUse.has(name);
  }

  encodeInUse(names: readonly string[]): Uint8Array {
    return encodeInUse(names);
  }

  /** Applies bytes that are not a call: the leader's list of names, its placeholder, or something malformed. */
  #applyOther(command: Uint8Array, problem: string): Uint8Array {
    const names = decodeInUse(command);
    if (names === null) return encodeMachineResult({ ok: false, cause: "malformed", reason: problem });
    this.#setInUse([...this.#inUse, ...names]);
    return encodeMachineResult({ ok: true });
  }

  #setInUse(names: readonly string[]): void {
    this.#inUse = new Set(names);
    this.#unused = [...this.#commands.keys()].filter((name) => !this.#inUse.has(name));
  }
}
