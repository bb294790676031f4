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
 * `session.ts` holds the rules of one session, and `session-table.ts` those of their expiry.
 */
import { GraftError, reasonError } from "../../../errors.ts";
import { type ClientRequest, type ClientResponse, failureResponse } from "../../ports/client-listener.ts";
import type { StateMachine } from "../../ports/state-machine.ts";
import {
  DEFAULT_NAMESPACE,
  isKvFormat,
  NO_STATE_MACHINE,
  type ReplicatedStore,
  type SessionLimits,
  type StoreBacklog,
  unknownNamespace,
} from "../../ports/store.ts";
import { CheckedStateMachine, type SnapshotStream } from "./checked-state-machine.ts";
import { type CommandEnvelope, decodeEnvelope } from "./envelope.ts";
import { Session } from "./session.ts";
import { SessionTable } from "./session-table.ts";
import { encodeSessions, encodeStore, SectionReader, type SnapshotVersion } from "./snapshot-sections.ts";

const NOTHING = new Uint8Array();

type Command = Extract<ClientRequest, { type: "propose" }>;

export class Sessions {
  /** The application's state machine, or the store's keys if the application has none. */
  readonly #stateMachine: CheckedStateMachine;
  readonly #hasOwnMachine: boolean;
  readonly #store: ReplicatedStore;
  /** The tables by namespace. A namespace gets its table with its first session. */
  #tables = new Map<string, SessionTable>();
  /** The version of a snapshot while only `default` has sessions. */
  #snapshotVersion: SnapshotVersion = 1;

  constructor(stateMachine: StateMachine | null, store: ReplicatedStore) {
    this.#stateMachine = new CheckedStateMachine(stateMachine ?? store.kv);
    this.#hasOwnMachine = stateMachine !== null;
    this.#store = store;
  }

  get count(): number {
    return [...this.#tables.values()].reduce((sum, { size }) => sum + size, 0);
  }

  get hasOwnMachine(): boolean {
    return this.#hasOwnMachine;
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
    if (envelope.type === "register" || envelope.type === "propose") return this.#applyRequest(envelope, index);
    this.#snapshotVersion = 2;
    if (envelope.type === "logged") return done(index, this.#applyLogged(envelope.command, index));
    this.#store.applyLeaderCommand(envelope.command, index);
    return done(index, NOTHING);
  }

  query(query: Uint8Array): Uint8Array {
    if (!this.#hasOwnMachine && !isKvFormat(query)) throw reasonError("INVALID_REQUEST", NO_STATE_MACHINE);
    return this.#stateMachine.query(query);
  }

  /** Captures the sessions, the store and the state machine's state now. The returned stream can be read later. */
  snapshot(): SnapshotStream {
    const tables = new Map([...this.#tables].map(([namespace, table]) => [namespace, table.copy()]));
    const ofDefault = tables.get(DEFAULT_NAMESPACE) ?? [];
    tables.delete(DEFAULT_NAMESPACE);
    const version = tables.size > 0 ? 3 : this.#snapshotVersion;
    const store = version === 1 ? null : new CheckedStateMachine(this.#store).snapshot();
    const stateMachine = version === 1 || this.#hasOwnMachine ? this.#stateMachine.snapshot() : null;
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
    if (version === 1 || this.#hasOwnMachine) await this.#stateMachine.restore(reader.rest());
    else for await (const _ of reader.rest()) throw machineMissing();
    this.#snapshotVersion = version === 1 ? 1 : 2;
    this.#tables = new Map([...tables].map(([namespace, sessions]) => [namespace, new SessionTable(sessions)]));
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

  #inSession(table: SessionTable | undefined, command: Command, index: number, limits: SessionLimits): ClientResponse {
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

  #execute({ command, pipelining, namespace }: Command, index: number): Uint8Array {
    if (pipelining?.target === "extended") return this.#store.applyExtendedCommand(command, index, namespace);
    return (pipelining?.target === "store" ? this.#store : this.#stateMachine).apply(command, index);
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

/** Returns the response for a `sequence` that is not above the session's highest. */
function outcomeIn(session: Session, sequence: number): ClientResponse {
  const result = session.resultOf(sequence);
  return result === null ? OVERTAKEN : done(result.index, result.bytes);
}

function machineMissing(): GraftError {
  const reason =
    "it holds the data of a state machine, and this node was started without the option stateMachine (--state-machine FILE)";
  return new GraftError("SNAPSHOT_UNREADABLE", `the snapshot cannot be restored: ${reason}`, { reason });
}
