/**
 * Client sessions, which give exactly-once execution on top of the user's state machine and the
 * built-in store (thesis 6.3).
 *
 * Invariants:
 * - Each (client id, sequence) is executed once, however often and in whatever order it is retried.
 * - Sessions depend only on the log, so all nodes hold the same sessions.
 * - Only a registration entry creates a session. If a command could create one, a late retry from an expired client
 *   would be executed twice.
 * - A session belongs to one namespace. Its id is unknown in all others, and it ends when its namespace is deleted.
 *
 * A registration entry holds the client's id. At feature level 1 it holds none, and its index serves as the id (see
 * `client-ids.ts`).
 *
 * Until a typed state machine has started (`StartRule`), a node with its module has the same state and
 * writes the same snapshots as a node without. A node without the module stops at the start, so it never holds a state
 * that lacks the machine's.
 *
 * `session.ts` holds the rules of one session, and `session-table.ts` those of their expiry.
 */

import { GraftError, reasonError } from "../../errors.ts";
import type { Index } from "../../raft/core/types.ts";
import type { SnapshotStream } from "../../raft/ports/application.ts";
import { type ClientResponse, failureResponse } from "../ports/client-listener.ts";
import type { StateMachine } from "../ports/state-machine.ts";
import {
  DEFAULT_NAMESPACE,
  isKvFormat,
  NO_STATE_MACHINE,
  type ReplicatedStore,
  type SessionLimits,
  type StoreBacklog,
  unknownNamespace,
} from "../ports/store.ts";
import { looksTyped, typedMachineOf } from "../typed-machine/recognition.ts";
import type { TypedMachine } from "../typed-machine/typed-machine.ts";
import { CheckedStateMachine } from "./checked-state-machine.ts";
import {
  type CommandEnvelope,
  decodeEnvelope,
  isForStateMachine,
  type OutcomeEnvelope,
  type ProposeRequest,
} from "./envelope.ts";
import { Session } from "./session.ts";
import { SessionTable } from "./session-table.ts";
import { encodeSessions, encodeStore, SectionReader, type SnapshotVersion } from "./snapshot-sections.ts";

const NOTHING = new Uint8Array();

/** Decides from which entry on a log belongs to a typed state machine. A node without the module needs this too. */
export interface StartRule {
  /** Whether the machine starts with `entry`, which holds a command that looks typed. It may throw to stop the node. */
  startsWith(entry: Uint8Array, index: Index, hasModule: boolean): boolean;
}

export class Sessions {
  /** The application's state machine, if it has one. */
  readonly #own: CheckedStateMachine | null;
  /** The same machine, if it is a typed one. */
  readonly #typed: TypedMachine | null;
  /** Stands in for the state machine while none has started. */
  readonly #keys: CheckedStateMachine;
  readonly #store: ReplicatedStore;
  /** The tables by namespace. A namespace gets its table with its first session. */
  #tables = new Map<string, SessionTable>();
  /** The version of a snapshot while only `default` has sessions. */
  #snapshotVersion: SnapshotVersion = 1;
  /** The application's state machine once it has started. One of bytes runs from the first entry on. */
  #started: CheckedStateMachine | null;
  /** Whether `#keys` was used. Version 1 has only one section, so it cannot hold both them and a state machine. */
  #hasKeys = false;
  /** Until `followLog`, every typed command starts the machine. */
  #startRule: StartRule = { startsWith: (_entry, _index, hasModule) => hasModule };

  constructor(stateMachine: StateMachine | null, store: ReplicatedStore) {
    this.#own = stateMachine && new CheckedStateMachine(stateMachine);
    this.#typed = typedMachineOf(stateMachine);
    this.#keys = new CheckedStateMachine(store.kv);
    this.#store = store;
    this.#started = this.#typed?.hasCommands === false ? null : this.#own;
  }

  /**
   * Sets the rule for the log that will be applied. `isFoundedWithMachine` says that the log is applied from its first
   * entry, and that the cluster is known to have had the node's state machine from then on.
   */
  followLog(startRule: StartRule, isFoundedWithMachine: boolean): void {
    this.#startRule = startRule;
    if (isFoundedWithMachine) this.#started = this.#own;
  }

  get count(): number {
    return [...this.#tables.values()].reduce((sum, { size }) => sum + size, 0);
  }

  get hasOwnMachine(): boolean {
    return this.#own !== null;
  }

  /** Whether the state, and so a snapshot, includes that of the application's state machine. */
  get hasMachineState(): boolean {
    return this.#started !== null;
  }

  /** Whether commands and queries in the compact format reach the store's keys. A machine of bytes gets them itself. */
  get servesKeys(): boolean {
    return this.#own === null || this.#typed !== null;
  }

  /** Whether applying an entry may run a typed handler, as it does until the log holds outcomes. */
  get appliesTypedCommands(): boolean {
    return this.#typed?.hasOutcomes === false;
  }

  /** Returns the name of the typed handler that runs `call`, or undefined if there is none. */
  handlerOf(kind: "command" | "query", call: Uint8Array): string | undefined {
    return this.#typed?.handlerOf(kind, call);
  }

  /** Returns null if the store does all work at once. */
  deferLongWork(): StoreBacklog | null {
    return this.#store.deferLongWork?.() ?? null;
  }

  hasNamespace(name: string): boolean {
    return this.#store.sessionLimits(name) !== null;
  }

  /** How many sessions the namespace `default` has, and how many it may have. */
  get occupancy(): { readonly count: number; readonly limit: number } {
    const count = this.#tables.get(DEFAULT_NAMESPACE)?.size ?? 0;
    return { count, limit: this.#store.sessionLimits(DEFAULT_NAMESPACE)?.sessions ?? 0 };
  }

  /** Returns a session of the namespace `default`. */
  sessionOf(clientId: number): Readonly<Pick<Session, "sequence" | "results" | "usedAt">> | undefined {
    return this.#tables.get(DEFAULT_NAMESPACE)?.get(clientId);
  }

  /** Returns the response to a command that was already executed or superseded, or null if the command is unknown. */
  outcomeOf(clientId: number, sequence: number, namespace = DEFAULT_NAMESPACE): ClientResponse | null {
    const session = this.#tables.get(namespace)?.get(clientId);
    return session === undefined || sequence > session.sequence ? null : outcomeIn(session, sequence);
  }

  /** Executes a committed entry. Exceptions of the state machine propagate. */
  apply(bytes: Uint8Array, index: number): ClientResponse {
    const envelope = decodeEnvelope(bytes);
    if (envelope === null) return NOT_UNDERSTOOD;
    if (this.#started === null && envelope.type === "propose") this.#startIfDue(envelope, bytes, index);
    if (envelope.type === "register" || envelope.type === "propose") return this.#applyRequest(envelope, index);
    this.#snapshotVersion = 2;
    if (envelope.type === "outcome") return this.#applyOutcome(envelope, index);
    if (envelope.type === "outcomePart") {
      this.#start().applyPart(envelope.part);
      return done(index, NOTHING);
    }
    if (envelope.type === "logged") return done(index, this.#applyLogged(envelope.command, index));
    this.#store.applyLeaderCommand(envelope.command, index);
    return done(index, NOTHING);
  }

  query(query: Uint8Array): Uint8Array {
    if (this.servesKeys && isKvFormat(query)) return this.#keys.query(query);
    if (this.#own === null) throw reasonError("INVALID_REQUEST", NO_STATE_MACHINE);
    return this.#own.query(query);
  }

  /** Captures the sessions, the store and the state machine's state now. The returned stream can be read later. */
  snapshot(): SnapshotStream {
    const tables = new Map([...this.#tables].map(([namespace, table]) => [namespace, table.copy()]));
    const ofDefault = tables.get(DEFAULT_NAMESPACE) ?? [];
    tables.delete(DEFAULT_NAMESPACE);
    if (this.#hasKeys && this.#started !== null) this.#snapshotVersion = 2;
    const version = tables.size > 0 ? 3 : this.#snapshotVersion;
    const store = version === 1 ? null : new CheckedStateMachine(this.#store).snapshot();
    const stateMachine = (this.#started ?? (version === 1 ? this.#keys : null))?.snapshot() ?? null;
    const chunks = (async function* () {
      yield* encodeSessions(version, ofDefault, tables);
      if (store !== null) yield* encodeStore(store);
      if (stateMachine !== null) yield* stateMachine;
    })();
    return {
      next: () => chunks.next(),
      return: async () => {
        await Promise.all([store?.return(), stateMachine?.return()]);
        return { done: true, value: undefined };
      },
      [Symbol.asyncIterator]() {
        return this;
      },
    };
  }

  /**
   * The old store is dropped first, because a node may not have the memory for two. It must not be read
   * until this call has ended.
   * @throws the error of `chunks`; GraftError SNAPSHOT_UNREADABLE, or a GraftError that the state machine throws
   */
  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.#store.clear();
    const reader = new SectionReader(chunks);
    try {
      await this.#restoreSections(reader);
    } finally {
      // A state machine may catch the error of a damaged snapshot, and keep half a state or throw an error of its own.
      reader.throwIfSourceFailed();
    }
  }

  async #restoreSections(reader: SectionReader): Promise<void> {
    const { version, tables } = await reader.sessions();
    if (version > 1) await this.#store.restore(reader.store());
    const start = await reader.peek();
    const isOfMachine = !this.servesKeys || (start !== null && (version > 1 || looksTyped(start)));
    // Such a snapshot comes from a node of an older release that was started without the module.
    if (!isOfMachine && this.#typed?.hasReplicatedState) throw unrestorable(LACKS_MACHINE);
    this.#started = isOfMachine ? this.#own : null;
    this.#hasKeys = !isOfMachine && version === 1;
    if (isOfMachine && this.#started === null) throw unrestorable(`it holds the data of a state machine, ${NO_MODULE}`);
    if (isOfMachine || this.#hasKeys) await (this.#started ?? this.#keys).restore(reader.rest());
    this.#snapshotVersion = version === 1 ? 1 : 2;
    this.#tables = new Map([...tables].map(([namespace, sessions]) => [namespace, new SessionTable(sessions)]));
  }

  #startIfDue(request: ProposeRequest, bytes: Uint8Array, index: Index): void {
    if (!isForStateMachine(request) || !looksTyped(request.command)) return;
    if (this.#startRule.startsWith(bytes, index, this.#typed !== null)) this.#start();
  }

  #start(): TypedMachine {
    if (this.#typed === null)
      throw new Error(`the cluster has a typed state machine, ${this.#own === null ? NO_MODULE : OTHER_MODULE}`);
    this.#started = this.#own;
    return this.#typed;
  }

  /** A duplicate gets its stored result even if it is stale. Otherwise a stale outcome leaves its session as it is. */
  #applyOutcome(envelope: OutcomeEnvelope, index: Index): ClientResponse {
    const { clientId, sequence, outcome } = envelope;
    const machine = this.#start();
    if (!machine.fits(outcome)) return this.outcomeOf(clientId, sequence) ?? STALE_OUTCOME;
    if (sequence === 0) return done(index, machine.applyOutcome(outcome, index));
    const limits = this.#store.sessionLimits(DEFAULT_NAMESPACE);
    if (limits === null) return unknownNamespace(DEFAULT_NAMESPACE);
    return this.#inSession(this.#tables.get(DEFAULT_NAMESPACE), envelope, index, limits);
  }

  /** The sessions of a deleted namespace are dropped as one table, so their number does not matter. */
  #applyLogged(command: Uint8Array, index: number): Uint8Array {
    const result = this.#store.applyLoggedCommand(command, index);
    for (const namespace of this.#tables.keys()) if (!this.hasNamespace(namespace)) this.#tables.delete(namespace);
    return result;
  }

  #applyRequest(request: Extract<CommandEnvelope, { type: "register" | "propose" }>, index: number): ClientResponse {
    const { namespace = DEFAULT_NAMESPACE } = request;
    const limits = this.#store.sessionLimits(namespace);
    if (limits === null) return unknownNamespace(namespace);
    if (request.type === "register") return this.#register(namespace, request.clientId ?? index, index, limits);
    if (request.pipelining !== undefined) this.#snapshotVersion = 2;
    if (request.sequence === 0) return done(index, this.#execute(request, index));
    return this.#inSession(this.#tables.get(namespace), request, index, limits);
  }

  #register(namespace: string, clientId: number, index: number, limits: SessionLimits): ClientResponse {
    const table = this.#tables.get(namespace) ?? new SessionTable();
    if (table.get(clientId) !== undefined) return ID_TAKEN;
    this.#tables.set(namespace, table);
    table.add(clientId, new Session(0, [{ index, bytes: NOTHING }], index), limits);
    return done(clientId, NOTHING);
  }

  #inSession(
    table: SessionTable | undefined,
    command: ProposeRequest | OutcomeEnvelope,
    index: number,
    limits: SessionLimits,
  ): ClientResponse {
    const { clientId, sequence, pipelining } = command;
    const session = table?.get(clientId);
    if (session === undefined) return SESSION_EXPIRED;
    session.usedAt = index;
    if (sequence <= session.sequence) return outcomeIn(session, sequence);
    const floor = pipelining?.floor ?? sequence;
    const bytesBefore = session.bytes;
    session.forgetBelow(floor);
    const isNext = session.isNext(sequence, floor);
    if (isNext) session.executed(sequence, { index, bytes: new Uint8Array(this.#execute(command, index)) });
    table?.resized(session.bytes - bytesBefore, limits);
    return isNext ? outcomeIn(session, sequence) : NOT_NEXT;
  }

  #execute(request: ProposeRequest | OutcomeEnvelope, index: number): Uint8Array {
    if (request.type === "outcome") return this.#start().applyOutcome(request.outcome, index);
    const { command, pipelining, namespace } = request;
    if (pipelining?.target === "extended")
      return this.#store.applyExtendedCommand(command, index, namespace, pipelining.lifetimeRule);
    if (pipelining?.target === "store") return this.#store.apply(command, index);
    if (this.#started !== null && !(this.servesKeys && isKvFormat(command))) return this.#started.apply(command, index);
    this.#hasKeys = true;
    return this.#keys.apply(command, index);
  }
}

const done = (index: number, result: Uint8Array): ClientResponse => ({ type: "ok", index, result });

const NOT_UNDERSTOOD = failureResponse("INVALID_REQUEST", "the log entry has an unknown format");

/** Two random ids were equal. OVERLOADED makes the client register again, and another id is drawn. */
const ID_TAKEN = failureResponse("OVERLOADED", "the new client id is already in use: register again");

/** This copy of the command was not executed, but an earlier copy may have been while the session existed. */
export const SESSION_EXPIRED = failureResponse(
  "SESSION_EXPIRED",
  "the session does not exist or has expired: register again",
  true,
);

/** The client has moved on to a higher sequence. The command will not be executed now, but may have been earlier. */
const OVERTAKEN = failureResponse(
  "INVALID_REQUEST",
  "the session has moved on to a higher sequence, and the result of this command is no longer stored",
  true,
);

/** The command is not buffered. Its client sends it again after the earlier ones. */
export const NOT_NEXT = failureResponse(
  "OUT_OF_ORDER",
  "an earlier command of the session is not done yet: send this one again after it",
);

/** The client sends the command again, and the leader runs it on the right state. */
const STALE_OUTCOME = failureResponse("NOT_LEADER", "the state has changed since the command was run: try again");

/** Returns the response for a `sequence` that is not above the session's highest. */
function outcomeIn(session: Session, sequence: number): ClientResponse {
  const result = session.resultOf(sequence);
  return result === null ? OVERTAKEN : done(result.index, result.bytes);
}

const NO_MODULE = "and this node was started without the option stateMachine (--state-machine FILE)";
const OTHER_MODULE = "and the option stateMachine of this node names a state machine of bytes";
const LACKS_MACHINE = "it lacks the data of the state machine";

const unrestorable = (reason: string): GraftError =>
  new GraftError("SNAPSHOT_UNREADABLE", `the snapshot cannot be restored: ${reason}`, { reason });
