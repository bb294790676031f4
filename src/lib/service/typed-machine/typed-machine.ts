/**
 * Runs a user's `MachineDefinition` behind the `StateMachine` interface, whose commands and results are bytes.
 *
 * Only the leader runs a command (`outcome-run.ts`), and every node applies its outcome (`outcome-chain.ts`). `apply`
 * runs the commands that a log from below feature level 4 holds (`cluster/migration`).
 *
 * Invariant: `apply` throws, and so stops the node, only for a well-formed command whose name this node does not
 * know, which fails for a reason that depends on the host, or which needs the Immer drafts of older releases. Other
 * nodes may execute that command, so skipping it would make the states differ.
 */

import { invalidOption, reasonOf } from "../../errors.ts";
import type { Index, Term } from "../../raft/core/types.ts";
import type { StateMachine } from "../ports/state-machine.ts";
import { announcementOf, hashOfName } from "./announcement.ts";
import { type CommandEffect, type Handler, rejected, runMachineCommand, runQuery } from "./calls.ts";
import type { InputSchema, MachineDefinition } from "./definition.ts";
import { type CallKind, decodeCall, decodeInUse, encodeMachineResult, type Problem } from "./format.ts";
import { OutcomeChain } from "./outcome-chain.ts";
import { ChainRun, firstOutcome, type RunCommand } from "./outcome-run.ts";
import type { OutcomeEntries, OutcomeId, OutcomeRun } from "./outcomes.ts";
import { readSnapshot, writeSnapshot } from "./snapshot.ts";
import { Containers } from "./state/containers.ts";
import { applyDelta } from "./state/delta.ts";
import { canonicalJson, type Json } from "./state/json.ts";

const WAY_BACK =
  "Correct its handler or validator so that it finishes or throws an error of its own for this input, and start the node with the new module";

const AFTER_OUTCOMES = "the command was logged by a node without the state machine";

const hostFailure = (name: string, cause: unknown): string =>
  `the command ${JSON.stringify(name)} failed for a reason that depends on the host: ${reasonOf(cause)}`;

const needsImmer = (name: string): string =>
  `the logged command ${JSON.stringify(name)} passes the state to Immer, which only graft-ts 0.18 and older can run again. Run 0.18 until graft status no longer says that the state machine logs commands, and upgrade then`;

export class TypedMachine implements StateMachine {
  /** `typedMachineOf` looks for this. */
  readonly isTyped = true;
  /** The names that this node knows, in the short form that its heartbeat acknowledgements carry. */
  readonly announcement: string;
  readonly hasCanonicalSnapshots = true;
  readonly #commands: ReadonlyMap<string, Handler>;
  readonly #queries: ReadonlyMap<string, Handler>;
  readonly #schemas: ReadonlyMap<string, InputSchema>;
  readonly #hashes: ReadonlyMap<string, string>;
  #chain: OutcomeChain;
  #lastSerial = 0;
  /**
   * The command names that are *in use*: the log has shown that all members knew them. They are replicated state, and
   * may include names that this version of the definition no longer has. The first outcome empties the set.
   */
  #inUse = new Set<string>();

  /** @throws whatever `initial` throws, and an Error if it does not return a JSON object or array */
  constructor({ initial, commands, queries, schemas }: MachineDefinition, containers = new Containers()) {
    this.#commands = new Map(Object.entries(commands));
    this.#queries = new Map(Object.entries(queries));
    this.#schemas = new Map(Object.entries(schemas));
    const names = [...this.#commands.keys()];
    this.#hashes = new Map(names.map((name) => [name, hashOfName(name)]));
    this.announcement = announcementOf(names);
    const state = initial();
    if (typeof state !== "object" || state === null) throw invalidOption("state", state, "an object or an array");
    this.#chain = new OutcomeChain(containers.copyOf(canonicalJson("state", state)), containers);
  }

  /** The applied state. It is immutable, so each change gives another object. */
  get state(): Json {
    return this.#chain.state;
  }

  /** Whether the state is the work of logged commands, as below feature level 4. The first outcome ends that. */
  get hasCommands(): boolean {
    return this.#inUse.size > 0;
  }

  /** Whether the first outcome has been applied. */
  get hasOutcomes(): boolean {
    return this.#chain.hasBegun;
  }

  /** Whether the log has produced the state. Until then each node has what its own `initial` has returned. */
  get hasReplicatedState(): boolean {
    return this.hasOutcomes || this.hasCommands;
  }

  /** The index of the first outcome if commands were logged before it, and otherwise 0. */
  get commandsEndIndex(): Index {
    return this.#chain.commandsEndIndex;
  }

  /** About the size of the state as JSON. It is known from the first outcome on. */
  get stateBytes(): number {
    return this.#chain.stateBytes;
  }

  /** Returns the applied state as bytes, which are the same for equal states on all nodes. */
  stateChunks(): Iterator<Uint8Array> {
    return writeSnapshot({ state: this.state, inUse: [], chain: null });
  }

  apply(command: Uint8Array): Uint8Array {
    if (this.hasOutcomes) return rejected("malformed", AFTER_OUTCOMES);
    const call = decodeCall("command", command);
    if ("problem" in call) return this.#applyOther(command, call.problem);
    const { name, input } = call;
    const handler = this.#commands.get(name);
    if (handler === undefined)
      throw new Error(`this node's state machine has no command ${JSON.stringify(name)}: deploy a version that has it`);
    this.#inUse.add(name);
    let effect: CommandEffect;
    try {
      effect = runMachineCommand(handler, this.#schemas.get(name), this.state, input);
    } catch (cause) {
      throw new Error(`${hostFailure(name, cause)}. ${WAY_BACK}`, { cause });
    }
    if (effect.hasUsedImmer) throw new Error(needsImmer(name));
    if (effect.delta !== null) this.#chain.state = applyDelta(this.state, effect.delta, this.#chain.containers);
    return effect.result;
  }

  /** Begins a run at the applied state. Call this only after the first outcome. */
  beginRun(): OutcomeRun {
    return new ChainRun(
      this.#chain,
      (state, command) => this.#run(state, command),
      (term) => this.#nextId(term),
    );
  }

  /** Returns the entries of the first outcome, which holds the whole applied state. */
  firstOutcome(term: Term): OutcomeEntries {
    return firstOutcome(this.state, [...this.#inUse], this.#nextId(term));
  }

  applyPart(part: Uint8Array): void {
    this.#chain.addPart(part);
  }

  /** Whether a logged outcome was computed on the applied state, and all its parts were applied. */
  fits(outcome: Uint8Array): boolean {
    return this.#chain.fits(outcome);
  }

  /** Applies an outcome that fits, and returns its result. */
  applyOutcome(outcome: Uint8Array, index: Index): Uint8Array {
    const result = this.#chain.apply(outcome, index);
    if (this.hasCommands) this.#inUse.clear();
    return result;
  }

  query(query: Uint8Array): Uint8Array {
    const call = decodeCall("query", query);
    if ("problem" in call) throw new Error(call.problem);
    const handler = this.#queries.get(call.name);
    if (handler === undefined) throw new Error(`the state machine has no query ${JSON.stringify(call.name)}`);
    return runQuery(handler, this.state, call.input);
  }

  snapshot(): Iterable<Uint8Array> {
    return writeSnapshot({ state: this.state, inUse: [...this.#inUse], chain: this.#chain.snapshot() });
  }

  async restore(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<void> {
    const { containers } = this.#chain;
    const { state, inUse, chain } = await readSnapshot(chunks, this.state, containers);
    this.#chain = new OutcomeChain(state, containers, chain);
    this.#inUse = new Set(inUse);
  }

  /** Returns the name of a client's command, or the reason why the bytes are not a command. */
  nameOf(command: Uint8Array): { readonly name: string } | Problem {
    return decodeCall("command", command);
  }

  /** Returns the name of the handler that runs a call, or undefined if this node has none for it. */
  handlerOf(kind: CallKind, bytes: Uint8Array): string | undefined {
    const call = decodeCall(kind, bytes);
    const handlers = kind === "command" ? this.#commands : this.#queries;
    return "name" in call && handlers.has(call.name) ? call.name : undefined;
  }

  /** Returns a function that reports whether an announcement contains `name`. */
  matcher(name: string): (announcement: string) => boolean {
    const hash = this.#hashes.get(name) ?? hashOfName(name);
    return (announcement) => announcement.includes(hash);
  }

  /** Runs a command that is not in the log. */
  #run(state: Json, command: Uint8Array): ReturnType<RunCommand> {
    const call = decodeCall("command", command);
    if ("problem" in call) return call;
    const { name, input } = call;
    const handler = this.#commands.get(name);
    if (handler === undefined) return { problem: `the state machine has no command ${JSON.stringify(name)}` };
    try {
      return runMachineCommand(handler, this.#schemas.get(name), state, input);
    } catch (cause) {
      return { problem: hostFailure(name, cause) };
    }
  }

  #nextId(term: Term): OutcomeId {
    this.#lastSerial += 1;
    return { term, serial: this.#lastSerial };
  }

  /** Applies bytes that are not a call: a leader's record of the names in use, or something malformed. */
  #applyOther(command: Uint8Array, problem: string): Uint8Array {
    const names = decodeInUse(command);
    if (names === null) return rejected("malformed", problem);
    for (const name of names) this.#inUse.add(name);
    return encodeMachineResult({ ok: true });
  }
}
