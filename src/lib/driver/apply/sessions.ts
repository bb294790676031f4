/**
 * Client sessions, which give exactly-once execution on top of the user's state machine (thesis 6.3).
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
 * A client has one command in flight. A higher sequence means that the client has received or abandoned the answers to
 * all lower ones, so each session keeps one result and refuses lower sequences. The least recently used session expires
 * when there are more than SESSIONS_MAX sessions, or when their results take more than RESULTS_BYTES_MAX.
 *
 * The log stores each request in an envelope (numbers are big-endian):
 *
 *     register    1
 *     in session  2 | client id u64 | sequence u64 | command
 *     no session  3 | command
 *     register    4 | client id u64                              from feature level 2 on
 *
 * A snapshot stores the sessions before the state machine's bytes, least recently used first:
 *
 *     version u8 = 1 | bytes u32 | count u32 | count x (client id u64 | sequence u64 | index u64 | length u32 | result)
 *
 * The field `bytes` is the length of everything from `count` on.
 */
import { GraftError } from "../../errors.ts";
import type { ClientRequest, ClientResponse } from "../../ports/client-listener.ts";
import type { StateMachine } from "../../ports/state-machine.ts";
import { CheckedStateMachine, type SnapshotStream } from "./checked-state-machine.ts";

export const SESSIONS_MAX = 10_000;
export const RESULTS_BYTES_MAX = 64 * 1024 * 1024;

const REGISTER = 1;
const IN_SESSION = 2;
const NO_SESSION = 3;
const REGISTER_WITH_ID = 4;
const REGISTER_WITH_ID_BYTES = 9;
const IN_SESSION_HEADER_BYTES = 17;

const SNAPSHOT_VERSION = 1;
const SNAPSHOT_HEADER_BYTES = 5;
const SESSION_HEADER_BYTES = 28;
/** A snapshot chunk ends with the first session that brings it to this size. */
const CHUNK_BYTES = 64 * 1024;

const NOTHING = new Uint8Array();

/** A session is immutable, because a snapshot in progress may share it. */
interface Session {
  /** The highest executed sequence, or 0 if none was executed. */
  readonly sequence: number;
  /** The index of the entry that executed `sequence`. */
  readonly index: number;
  readonly result: Uint8Array;
  /**
   * The index of the last entry that used the session. Restored sessions have negative values in snapshot order, so
   * they sort before all later uses.
   */
  readonly usedAt: number;
}

/**
 * Envelopes are allocated from dedicated pages. Envelopes leave the log in the order of their arrival, so whole pages
 * are freed together. In Buffer's shared pool, each envelope would keep unrelated short-lived bytes in memory.
 */
const PAGE_BYTES = 64 * 1024;
const PAGED_BYTES_MAX = PAGE_BYTES / 8;
let page = new ArrayBuffer(0);
let pageUsed = 0;

/**
 * Allocates a plain Uint8Array and not a Buffer. Envelopes from the leader are plain arrays too, and V8 runs the code
 * that reads them faster when it sees only one type.
 */
function paged(bytes: number): Uint8Array {
  if (bytes > PAGED_BYTES_MAX) return new Uint8Array(bytes);
  if (bytes > page.byteLength - pageUsed) {
    page = new ArrayBuffer(PAGE_BYTES);
    pageUsed = 0;
  }
  pageUsed += bytes;
  return new Uint8Array(page, pageUsed - bytes, bytes);
}

/** Copies a request into the envelope that the log stores. */
export function encodeEnvelope(request: Exclude<ClientRequest, { type: "read" }>): Uint8Array {
  if (request.type === "register") return Uint8Array.of(REGISTER);
  const { clientId, sequence, command } = request;
  const headerBytes = clientId === 0 ? 1 : IN_SESSION_HEADER_BYTES;
  const envelope = paged(headerBytes + command.length);
  envelope.set(command, headerBytes);
  envelope[0] = clientId === 0 ? NO_SESSION : IN_SESSION;
  if (clientId === 0) return envelope;
  writeU64(envelope, clientId, 1);
  writeU64(envelope, sequence, 9);
  return envelope;
}

/** The entry that registers a client under `clientId`. Only nodes of feature level 2 or higher understand it. */
export function encodeRegistration(clientId: number): Uint8Array {
  const envelope = new Uint8Array(REGISTER_WITH_ID_BYTES);
  envelope[0] = REGISTER_WITH_ID;
  writeU64(envelope, clientId, 1);
  return envelope;
}

export class Sessions {
  readonly #stateMachine: CheckedStateMachine;
  /** The sessions by client id. */
  #sessions = new Map<number, Session>();
  /** The total size of the sessions' results. */
  #resultsBytes = 0;

  constructor(stateMachine: StateMachine) {
    this.#stateMachine = new CheckedStateMachine(stateMachine);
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
  apply(envelope: Uint8Array, index: number): ClientResponse {
    const kind = envelope[0];
    if (kind === REGISTER && envelope.length === 1) return this.#register(index, index);
    if (kind === REGISTER_WITH_ID && envelope.length === REGISTER_WITH_ID_BYTES)
      return this.#register(readU64(envelope, 1), index);
    if (kind === NO_SESSION) return done(index, this.#stateMachine.apply(envelope.subarray(1), index));
    if (kind !== IN_SESSION || envelope.length < IN_SESSION_HEADER_BYTES) return NOT_UNDERSTOOD;
    const clientId = readU64(envelope, 1);
    const sequence = readU64(envelope, 9);
    if (!Number.isSafeInteger(clientId) || !Number.isSafeInteger(sequence) || sequence < 1) return NOT_UNDERSTOOD;
    return this.#inSession(clientId, sequence, envelope.subarray(IN_SESSION_HEADER_BYTES), index);
  }

  query(query: Uint8Array): Uint8Array {
    return this.#stateMachine.query(query);
  }

  /** Captures the sessions and the state machine's state now. The returned stream can be read later. */
  snapshot(): SnapshotStream {
    const leastRecentFirst = [...this.#sessions].sort(([, a], [, b]) => a.usedAt - b.usedAt);
    const section = encodeSection(leastRecentFirst);
    const stateMachine = this.#stateMachine.snapshot();
    return {
      next: async () => {
        const own = section.next();
        return own.done === true ? stateMachine.next() : own;
      },
      return: () => stateMachine.return(),
      [Symbol.asyncIterator]() {
        return this;
      },
    };
  }

  /** @throws GraftError SNAPSHOT_UNREADABLE, or a GraftError that the state machine throws */
  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const { section, rest } = await sectionOf(chunks);
    const sessions = decodeSection(section);
    await this.#stateMachine.restore(rest);
    this.#sessions = sessions;
    this.#resultsBytes = 0;
    for (const { result } of sessions.values()) this.#resultsBytes += result.length;
  }

  #register(clientId: number, index: number): ClientResponse {
    if (this.#sessions.has(clientId)) return ID_TAKEN;
    this.#sessions.set(clientId, { sequence: 0, index, result: NOTHING, usedAt: index });
    this.#expire();
    return done(clientId, NOTHING);
  }

  /** Evicts sessions until both limits hold. The current entry's session is the most recently used one, so it stays. */
  #expire(): void {
    while (this.#sessions.size > SESSIONS_MAX || (this.#resultsBytes > RESULTS_BYTES_MAX && this.#sessions.size > 1)) {
      const clientId = this.#leastRecentlyUsed();
      this.#resultsBytes -= this.#sessions.get(clientId)?.result.length ?? 0;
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

  #inSession(clientId: number, sequence: number, command: Uint8Array, index: number): ClientResponse {
    const session = this.#sessions.get(clientId);
    if (session === undefined) return SESSION_EXPIRED;
    if (sequence <= session.sequence) {
      this.#sessions.set(clientId, { ...session, usedAt: index });
      return outcomeIn(session, sequence);
    }
    const result = new Uint8Array(this.#stateMachine.apply(command, index));
    this.#sessions.set(clientId, { sequence, index, result, usedAt: index });
    this.#resultsBytes += result.length - session.result.length;
    this.#expire();
    return done(index, result);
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

/** Returns the response for a `sequence` that is not above the session's highest. */
const outcomeIn = (session: Session, sequence: number): ClientResponse =>
  sequence < session.sequence ? OVERTAKEN : done(session.index, session.result);

const HIGH = 2 ** 32;

/** `value` must be a safe integer. BigInt is avoided because it would allocate for every command. */
function writeU64(bytes: Uint8Array, value: number, at: number): void {
  writeU32(bytes, Math.floor(value / HIGH), at);
  writeU32(bytes, value % HIGH, at + 4);
}

function writeU32(bytes: Uint8Array, value: number, at: number): void {
  bytes[at] = value >>> 24;
  bytes[at + 1] = value >>> 16;
  bytes[at + 2] = value >>> 8;
  bytes[at + 3] = value;
}

function readU64(bytes: Uint8Array, at: number): number {
  let value = 0;
  for (let place = at; place < at + 8; place += 1) value = value * 256 + (bytes[place] ?? 0);
  return value;
}

/** Yields a few sessions at a time, because copying all results at once could take longer than a heartbeat interval. */
function* encodeSection(sessions: readonly (readonly [number, Session])[]): Iterator<Uint8Array> {
  const header = Buffer.alloc(SNAPSHOT_HEADER_BYTES + 4);
  header.writeUInt8(SNAPSHOT_VERSION);
  header.writeUInt32BE(
    sessions.reduce((sum, [, { result }]) => sum + SESSION_HEADER_BYTES + result.length, 4),
    1,
  );
  header.writeUInt32BE(sessions.length, SNAPSHOT_HEADER_BYTES);
  let buffers: Uint8Array[] = [header];
  let bytes = header.length;
  for (const [clientId, session] of sessions) {
    buffers.push(encodeSession(clientId, session), session.result);
    bytes += SESSION_HEADER_BYTES + session.result.length;
    if (bytes < CHUNK_BYTES) continue;
    yield Buffer.concat(buffers);
    buffers = [];
    bytes = 0;
  }
  if (buffers.length > 0) yield Buffer.concat(buffers);
}

/** Encodes the session's header. The result follows it. */
function encodeSession(clientId: number, { sequence, index, result }: Session): Buffer {
  const header = Buffer.alloc(SESSION_HEADER_BYTES);
  writeU64(header, clientId, 0);
  writeU64(header, sequence, 8);
  writeU64(header, index, 16);
  header.writeUInt32BE(result.length, 24);
  return header;
}

/** Splits the sessions section off the stream. `rest` is the state machine's data. */
async function sectionOf(chunks: AsyncIterable<Uint8Array>) {
  const source = chunks[Symbol.asyncIterator]();
  const header = await filled(Buffer.alloc(0), SNAPSHOT_HEADER_BYTES, source);
  if (header.readUInt8() !== SNAPSHOT_VERSION) throw unreadable(`its version ${header.readUInt8()} is unknown here`);
  const end = SNAPSHOT_HEADER_BYTES + header.readUInt32BE(1);
  const bytes = await filled(header, end, source);
  return { section: bytes.subarray(SNAPSHOT_HEADER_BYTES, end), rest: continued(bytes.subarray(end), source) };
}

/** Extends `bytes` from `source` to at least `length` bytes. It concatenates once, which avoids quadratic copying. */
async function filled(bytes: Buffer, length: number, source: AsyncIterator<Uint8Array>): Promise<Buffer> {
  const buffers: Uint8Array[] = [bytes];
  for (let missing = length - bytes.length; missing > 0; ) {
    const next = await source.next();
    if (next.done === true) throw unreadable("it ends within the sessions");
    buffers.push(next.value);
    missing -= next.value.length;
  }
  return Buffer.concat(buffers);
}

async function* continued(first: Uint8Array, source: AsyncIterator<Uint8Array>): AsyncIterable<Uint8Array> {
  if (first.length > 0) yield first;
  for (let next = await source.next(); next.done !== true; next = await source.next()) yield next.value;
}

function decodeSection(section: Buffer): Map<number, Session> {
  const sessions = new Map<number, Session>();
  const count = section.length < 4 ? 0 : section.readUInt32BE();
  let at = 4;
  while (section.length - at >= SESSION_HEADER_BYTES) {
    const end = at + SESSION_HEADER_BYTES + section.readUInt32BE(at + 24);
    if (end > section.length) break;
    const result = new Uint8Array(section.subarray(at + SESSION_HEADER_BYTES, end));
    const usedAt = sessions.size - count;
    sessions.set(readU64(section, at), {
      sequence: readU64(section, at + 8),
      index: readU64(section, at + 16),
      result,
      usedAt,
    });
    at = end;
  }
  if (at !== section.length || sessions.size !== count) throw unreadable("its sessions are malformed");
  return sessions;
}

const unreadable = (reason: string): GraftError =>
  new GraftError("SNAPSHOT_UNREADABLE", `the snapshot's session table cannot be read: ${reason}`, { reason });
