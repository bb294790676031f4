/**
 * Client sessions, which give exactly-once execution on top of the user's state machine and the built-in store (thesis 6.3).
 *
 * Invariants:
 * - Each (client id, sequence) is executed once, however often and in whatever order it is retried.
 * - Sessions depend only on the log, so all nodes hold the same sessions.
 * - Only a registration entry creates a session. If a command could create one, a late retry from an expired client
 *   would be executed twice.
 *
 * A registration entry holds the client's id. At feature level 1 it holds none, and its index serves as the id (see
 * `client-ids.ts`).
 *
 * `session.ts` holds the rules of one session. The least recently used session expires when there are more than
 * SESSIONS_MAX sessions, or when their results take more than RESULTS_BYTES_MAX.
 */
import { GraftError } from "../../../errors.ts";
import type { ClientRequest, ClientResponse } from "../../ports/client-listener.ts";
import type { StateMachine } from "../../ports/state-machine.ts";
import type { ReplicatedStore } from "../../ports/store.ts";
import { CheckedStateMachine, type SnapshotStream } from "./checked-state-machine.ts";
import { decodeEnvelope } from "./envelope.ts";
import { Session } from "./session.ts";
import { encodeSessions, encodeStore, SectionReader, type SnapshotVersion } from "./snapshot-sections.ts";

export const SESSIONS_MAX = 10_000;
export const RESULTS_BYTES_MAX = 64 * 1024 * 1024;

const NOTHING = new Uint8Array();

type Command = Extract<ClientRequest, { type: "propose" }>;

export class Sessions {
  /** The application's state machine, or the store's keys if the application has none. */
  readonly #stateMachine: CheckedStateMachine;
  readonly #hasOwnMachine: boolean;
  readonly #store: ReplicatedStore;
  /** The sessions by client id. */
  #sessions = new Map<number, Session>();
  /** The total size of the sessions' results. */
  #resultsBytes = 0;
  #snapshotVersion: SnapshotVersion = 1;

  constructor(stateMachine: StateMachine | null, store: ReplicatedStore) {
    this.#stateMachine = new CheckedStateMachine(stateMachine ?? store.kv);
    this.#hasOwnMachine = stateMachine !== null;
    this.#store = store;
  }

  get count(): number {
    return this.#sessions.size;
  }

  /** Returns the response to a command that was already executed or superseded, or null if the command is unknown. */
  outcomeOf(clientId: number, sequence: number): ClientResponse | null {
    const session = this.#sessions.get(clientId);
    return session === undefined || sequence > session.sequence ? null : outcomeIn(session, sequence);
  }

  /** Executes a committed entry. Exceptions of the state machine propagate. */
  apply(bytes: Uint8Array, index: number): ClientResponse {
    const envelope = decodeEnvelope(bytes);
    if (envelope === null) return NOT_UNDERSTOOD;
    if (envelope.type === "register") return this.#register(envelope.clientId ?? index, index);
    if (envelope.type !== "propose" || envelope.pipelining !== undefined) this.#snapshotVersion = 2;
    if (envelope.type === "propose")
      return envelope.sequence === 0 ? done(index, this.#execute(envelope, index)) : this.#inSession(envelope, index);
    if (envelope.type === "logged") return done(index, this.#store.applyLoggedCommand(envelope.command, index));
    this.#store.applyLeaderCommand(envelope.command, index);
    return done(index, NOTHING);
  }

  query(query: Uint8Array): Uint8Array {
    return this.#stateMachine.query(query);
  }

  /** Captures the sessions, the store and the state machine's state now. The returned stream can be read later. */
  snapshot(): SnapshotStream {
    const version = this.#snapshotVersion;
    const leastRecentFirst = [...this.#sessions]
      .sort(([, a], [, b]) => a.usedAt - b.usedAt)
      .map(([clientId, { sequence, results }]) => ({ clientId, sequence, results: [...results] }));
    const store = version === 1 ? null : new CheckedStateMachine(this.#store).snapshot();
    const stateMachine = version === 1 || this.#hasOwnMachine ? this.#stateMachine.snapshot() : null;
    const chunks = (async function* () {
      yield* encodeSessions(version, leastRecentFirst);
      if (store !== null) yield* encodeStore(store);
      if (stateMachine !== null) yield* stateMachine;
    })();
    return {
      next: () => chunks.next(),
      return: async () => (await stateMachine?.return()) ?? { done: true, value: undefined },
      [Symbol.asyncIterator]() {
        return this;
      },
    };
  }

  /**
   * The old store is dropped first, because a node may not have the memory for two. It must not be read until this call has ended.
   * @throws GraftError SNAPSHOT_UNREADABLE, or a GraftError that the state machine throws
   */
  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.#store.clear();
    const reader = new SectionReader(chunks);
    const { version, sessions } = await reader.sessions();
    if (version === 2) await this.#store.restore(reader.store());
    if (version === 1 || this.#hasOwnMachine) await this.#stateMachine.restore(reader.rest());
    // Reading to the end lets the storage verify its checksum.
    else for await (const _ of reader.rest()) throw machineMissing();
    this.#snapshotVersion = version;
    this.#sessions = sessions;
    this.#resultsBytes = 0;
    for (const { bytes } of sessions.values()) this.#resultsBytes += bytes;
  }

  #register(clientId: number, index: number): ClientResponse {
    if (this.#sessions.has(clientId)) return ID_TAKEN;
    this.#sessions.set(clientId, new Session(0, [{ index, bytes: NOTHING }], index));
    this.#expire();
    return done(clientId, NOTHING);
  }

  /** Evicts sessions until both limits hold. The current entry's session is the most recently used one, so it stays. */
  #expire(): void {
    while (this.#sessions.size > SESSIONS_MAX || (this.#resultsBytes > RESULTS_BYTES_MAX && this.#sessions.size > 1)) {
      const clientId = this.#leastRecentlyUsed();
      this.#resultsBytes -= this.#sessions.get(clientId)?.bytes ?? 0;
      this.#sessions.delete(clientId);
    }
  }

  /**
   * Scans all sessions. Keeping them sorted would add a cost to every command, whereas the scan runs only on eviction.
   */
  #leastRecentlyUsed(): number {
    let least = { clientId: 0, usedAt: Number.POSITIVE_INFINITY };
    for (const [clientId, { usedAt }] of this.#sessions) if (usedAt < least.usedAt) least = { clientId, usedAt };
    return least.clientId;
  }

  #inSession(command: Command, index: number): ClientResponse {
    const { clientId, sequence, pipelining } = command;
    const session = this.#sessions.get(clientId);
    if (session === undefined) return SESSION_EXPIRED;
    session.usedAt = index;
    if (sequence <= session.sequence) return outcomeIn(session, sequence);
    const floor = pipelining?.floor ?? sequence;
    const bytesBefore = session.bytes;
    session.forgetBelow(floor);
    const isNext = session.isNext(sequence, floor);
    if (isNext) session.executed(sequence, { index, bytes: new Uint8Array(this.#execute(command, index)) });
    this.#resultsBytes += session.bytes - bytesBefore;
    this.#expire();
    return isNext ? outcomeIn(session, sequence) : OUT_OF_ORDER;
  }

  #execute({ command, pipelining }: Command, index: number): Uint8Array {
    if (pipelining?.target === "extended") return this.#store.applyExtendedCommand(command, index);
    return (pipelining?.target === "store" ? this.#store : this.#stateMachine).apply(command, index);
  }
}

const done = (index: number, result: Uint8Array): ClientResponse => ({ type: "ok", index, result });

const NOT_UNDERSTOOD: ClientResponse = {
  type: "error",
  code: "INVALID_REQUEST",
  message: "the log entry has an unknown format",
  mayHaveExecuted: false,
  leader: null,
};

/** Two random ids were equal. OVERLOADED makes the client register again, and another id is drawn. */
const ID_TAKEN: ClientResponse = {
  type: "error",
  code: "OVERLOADED",
  message: "the new client id is already in use: register again",
  mayHaveExecuted: false,
  leader: null,
};

/** This copy of the command was not executed, but an earlier copy may have been while the session existed. */
export const SESSION_EXPIRED: ClientResponse = {
  type: "error",
  code: "SESSION_EXPIRED",
  message: "the session does not exist or has expired: register again",
  mayHaveExecuted: true,
  leader: null,
};

/** The client has moved on to a higher sequence. The command will not be executed now, but may have been earlier. */
const OVERTAKEN: ClientResponse = {
  type: "error",
  code: "INVALID_REQUEST",
  message: "the session has moved on to a higher sequence, and the result of this command is no longer stored",
  mayHaveExecuted: true,
  leader: null,
};

/** The command is not buffered. Its client sends it again after the earlier ones. */
const OUT_OF_ORDER: ClientResponse = {
  type: "error",
  code: "OUT_OF_ORDER",
  message: "an earlier command of the session is not done yet: send this one again after it",
  mayHaveExecuted: false,
  leader: null,
};

/** Returns the response for a `sequence` that is not above the session's highest. */
function outcomeIn(session: Session, sequence: number): ClientResponse {
  const result = session.resultOf(sequence);
  return result === null ? OVERTAKEN : done(result.index, result.bytes);
}

function machineMissing(): GraftError {
  const reason = "it holds the data of a state machine, and this node was started without one";
  return new GraftError("SNAPSHOT_UNREADABLE", `the snapshot cannot be restored: ${reason}`, { reason });
}
