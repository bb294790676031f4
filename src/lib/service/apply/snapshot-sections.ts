/**
 * The layout of a snapshot's data: the sessions, the built-in store and the application's state
 * machine. Numbers are big-endian.
 *
 *     version 1   1 | bytes u32 | count u32 | count x session | state machine
 *                 session = client id u64 | sequence u64 | result
 *     version 2   2 | bytes u32 | count u32 | count x session | store | state machine, if the cluster has one
 *                 session = client id u64 | sequence u64 | results u32 | results x result
 *     version 3   3 | bytes u32 | count u32 | count x session | any number of namespace | 0 u8 |
 *                     the rest as in version 2
 *                 namespace = name length u8 | name | bytes u32 | count u32 | count x session
 *
 *     result = index u64 | length u32 | bytes
 *     store  = any number of (length u32 | bytes) | 0 u32
 *
 * The field `bytes` is the length of everything from `count` to the last session. Sessions are stored least recently
 * used first. Version 1 is that of graft-ts 0.1, and is written until the log has held an entry that needs
 * version 2. Version 3 is written only while a namespace other than `default` has sessions. Those namespaces are in
 * the order of their names.
 */
import { GraftError } from "../../errors.ts";
import { readU64, writeU64 } from "../../platform/big-endian.ts";
import { DEFAULT_NAMESPACE } from "../ports/store.ts";
import { Session, type SessionResult } from "./session.ts";

export type SnapshotVersion = 1 | 2 | 3;

/** A session as it was when the snapshot began. */
export interface SessionCopy {
  readonly clientId: number;
  readonly sequence: number;
  readonly results: readonly SessionResult[];
}

const LENGTH_BYTES = 4;
const RESULT_HEADER_BYTES = 12;
const sessionHeaderBytes = (version: SnapshotVersion): number => (version === 1 ? 16 : 20);

/** A chunk ends with the first session that brings it to this size. */
const CHUNK_BYTES = 64 * 1024;

/** `sessions` are those of `default`, and `namespaces` has those of the others, which need version 3. */
export function* encodeSessions(
  version: SnapshotVersion,
  sessions: readonly SessionCopy[],
  namespaces: ReadonlyMap<string, readonly SessionCopy[]> = new Map(),
): Generator<Uint8Array> {
  yield* encodeTable(version, Uint8Array.of(version), sessions);
  if (version < 3) return;
  for (const [name, table] of [...namespaces].sort(([a], [b]) => (a < b ? -1 : 1)))
    yield* encodeTable(version, Uint8Array.of(name.length, ...Buffer.from(name, "latin1")), table);
  yield Uint8Array.of(0);
}

/** Yields a few sessions at a time, because copying all results at once could take longer than a heartbeat interval. */
function* encodeTable(
  version: SnapshotVersion,
  head: Uint8Array,
  sessions: readonly SessionCopy[],
): Generator<Uint8Array> {
  const sizeOf = ({ results }: SessionCopy): number =>
    results.reduce((sum, { bytes }) => sum + RESULT_HEADER_BYTES + bytes.length, sessionHeaderBytes(version));
  const sectionBytes = sessions.reduce((sum, session) => sum + sizeOf(session), LENGTH_BYTES);
  let buffers: Uint8Array[] = [head, u32(sectionBytes), u32(sessions.length)];
  let bytes = head.length + 2 * LENGTH_BYTES;
  for (const session of sessions) {
    buffers.push(u64(session.clientId), u64(session.sequence));
    if (version > 1) buffers.push(u32(session.results.length));
    for (const result of session.results) buffers.push(u64(result.index), u32(result.bytes.length), result.bytes);
    bytes += sizeOf(session);
    if (bytes < CHUNK_BYTES) continue;
    yield Buffer.concat(buffers);
    buffers = [];
    bytes = 0;
  }
  if (buffers.length > 0) yield Buffer.concat(buffers);
}

export async function* encodeStore(
  chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    // A write of its own for the length costs less than a copy of a large chunk.
    if (chunk.length >= CHUNK_BYTES) yield* [u32(chunk.length), chunk];
    else if (chunk.length > 0) yield Buffer.concat([u32(chunk.length), chunk]);
  }
  yield u32(0);
}

function u32(value: number): Buffer {
  const bytes = Buffer.allocUnsafe(4);
  bytes.writeUInt32BE(value);
  return bytes;
}

function u64(value: number): Buffer {
  const bytes = Buffer.allocUnsafe(8);
  writeU64(bytes, value, 0);
  return bytes;
}

/**
 * Reads the sections of a snapshot in order. Every method throws GraftError SNAPSHOT_UNREADABLE
 * if the data is malformed.
 */
export class SectionReader {
  readonly #source: AsyncIterator<Uint8Array>;
  #buffered: Uint8Array = new Uint8Array();
  #sourceFailure: { readonly error: unknown } | null = null;

  constructor(chunks: AsyncIterable<Uint8Array>) {
    this.#source = chunks[Symbol.asyncIterator]();
  }

  /** Returns the sessions by namespace and client id. */
  async sessions(): Promise<{ version: SnapshotVersion; tables: Map<string, Map<number, Session>> }> {
    const version = await this.#version();
    const tables = new Map<string, Map<number, Session>>();
    for await (const { namespace, bytes } of this.#tables(version)) {
      if (tables.has(namespace)) throw unreadable("it has a namespace twice");
      tables.set(namespace, decodeSessions(version, await this.#read(bytes, "sessions")));
    }
    return { version, tables };
  }

  /** Passes over the sessions without holding them in memory, and returns the version. */
  async skipSessions(): Promise<SnapshotVersion> {
    const version = await this.#version();
    for await (const { bytes } of this.#tables(version))
      for (let left = bytes; left > 0; left -= CHUNK_BYTES) await this.#read(Math.min(left, CHUNK_BYTES), "sessions");
    return version;
  }

  async #version(): Promise<SnapshotVersion> {
    const version = (await this.#read(1, "sessions")).readUInt8();
    if (version !== 1 && version !== 2 && version !== 3) throw unreadable(`its version ${version} is unknown here`);
    return version;
  }

  /** The caller must read the `bytes` of each table before it asks for the next. */
  async *#tables(version: SnapshotVersion): AsyncGenerator<{ namespace: string; bytes: number }> {
    for (let namespace: string = DEFAULT_NAMESPACE; namespace !== ""; ) {
      yield { namespace, bytes: (await this.#read(LENGTH_BYTES, "sessions")).readUInt32BE() };
      const length = version < 3 ? 0 : (await this.#read(1, "sessions")).readUInt8();
      namespace = (await this.#read(length, "sessions")).toString("latin1");
    }
  }

  /** Yields views of the source's chunks, so the chunks of `encodeStore` may come in several parts. */
  async *store(): AsyncGenerator<Uint8Array> {
    for (;;) {
      let left = (await this.#read(LENGTH_BYTES, "store")).readUInt32BE();
      if (left === 0) return;
      while (left > 0) {
        const part = await this.#readSome(left, "store");
        left -= part.length;
        yield part;
      }
    }
  }

  /** Returns at least `length` bytes from the start of `rest`, or as many as it has. Returns null if it is empty. */
  async peek(length = 1): Promise<Uint8Array | null> {
    while (this.#buffered.length < length) {
      const next = await this.#next();
      if (next.done === true) break;
      this.#buffered = this.#buffered.length === 0 ? next.value : Buffer.concat([this.#buffered, next.value]);
    }
    return this.#buffered.length === 0 ? null : this.#buffered;
  }

  /** `text` must be ASCII. */
  async restStartsWith(text: string): Promise<boolean> {
    const start = await this.peek(text.length);
    return start !== null && Buffer.from(text).equals(start.subarray(0, text.length));
  }

  async *rest(): AsyncGenerator<Uint8Array> {
    if (this.#buffered.length > 0) yield this.#buffered;
    for (let next = await this.#next(); next.done !== true; next = await this.#next()) yield next.value;
  }

  /** Throws the error with which the source has failed, if it has. */
  throwIfSourceFailed(): void {
    if (this.#sourceFailure !== null) throw this.#sourceFailure.error;
  }

  async #next(): Promise<IteratorResult<Uint8Array>> {
    try {
      return await this.#source.next();
    } catch (error) {
      this.#sourceFailure = { error };
      throw error;
    }
  }

  async #read(length: number, section: string): Promise<Buffer> {
    const parts: Uint8Array[] = [];
    for (let left = length; left > 0; left -= parts.at(-1)?.length ?? 0)
      parts.push(await this.#readSome(left, section));
    return Buffer.concat(parts);
  }

  /** Returns a view of 1 to `lengthMax` bytes. */
  async #readSome(lengthMax: number, section: string): Promise<Uint8Array> {
    while (this.#buffered.length === 0) {
      const next = await this.#next();
      if (next.done === true) throw unreadable(`it ends within the ${section}`);
      this.#buffered = next.value;
    }
    const part = this.#buffered.subarray(0, lengthMax);
    this.#buffered = this.#buffered.subarray(part.length);
    return part;
  }
}

function decodeSessions(version: SnapshotVersion, section: Buffer): Map<number, Session> {
  let at = 0;
  const take = (length: number): Buffer => {
    if (length > section.length - at) throw unreadable("its sessions are malformed");
    at += length;
    return section.subarray(at - length, at);
  };
  const sessions = new Map<number, Session>();
  const count = take(LENGTH_BYTES).readUInt32BE();
  for (let place = 0; place < count; place += 1) {
    const header = take(sessionHeaderBytes(version));
    const results: SessionResult[] = [];
    for (let left = version === 1 ? 1 : header.readUInt32BE(16); left > 0; left -= 1) {
      const result = take(RESULT_HEADER_BYTES);
      results.push({ index: readU64(result, 0), bytes: new Uint8Array(take(result.readUInt32BE(8))) });
    }
    sessions.set(readU64(header, 0), new Session(readU64(header, 8), results, place - count));
  }
  if (at !== section.length || sessions.size !== count) throw unreadable("its sessions are malformed");
  return sessions;
}

const unreadable = (reason: string): GraftError =>
  new GraftError("SNAPSHOT_UNREADABLE", `the snapshot's session table cannot be read: ${reason}`, { reason });
