/**
 * Streams a data file that a user gives: a regular file, a pipe or the standard input, gzipped or not.
 *
 * Invariant: every pass over an input yields the same bytes or fails, so a caller may check in one pass
 * what it uses in the next.
 */

import { randomBytes } from "node:crypto";
import { constants, openSync, type Stats } from "node:fs";
import { type FileHandle, open, stat, unlink } from "node:fs/promises";
import { Socket } from "node:net";
import { join } from "node:path";
import { addAbortSignal, pipeline, type Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { codeOf, reasonOf } from "../errors.ts";
import { ChunkReader } from "./chunk-reader.ts";
import type { NamedStream } from "./named-stream.ts";
import { PRIVATE_FILE } from "./permissions.ts";

export type InputSource = string | NamedStream<Readable>;

export interface InputOptions {
  /** Where a copy of a pipe is kept. Without it, a pipe allows only one pass. */
  readonly spoolFolder?: string | undefined;
  /** Ends the wait for a silent pipe. */
  readonly signal?: AbortSignal | undefined;
}

/** Without O_NONBLOCK, opening a named pipe would wait for a writer, and nothing could cancel that wait. */
export const READ_ONLY = constants.O_RDONLY | (constants.O_NONBLOCK ?? 0);

const GZIP_MAGIC = Buffer.of(0x1f, 0x8b);

/** The gzip stream of an input is cut off or damaged. */
export class GzipError extends Error {
  readonly isTruncated: boolean;

  constructor(cause: unknown) {
    super(`gzip: ${reasonOf(cause)}`, { cause });
    this.isTruncated = codeOf(cause) === "Z_BUF_ERROR";
  }
}

interface Bytes {
  /** Null for a pipe. */
  readonly size: number | null;
  pass(): AsyncIterable<Buffer>;
  close(): Promise<void>;
}

/** Except for GzipError, its methods throw the errors of the system. */
export class Input {
  readonly #bytes: Bytes;
  #bytesRead = 0;

  private constructor(bytes: Bytes) {
    this.#bytes = bytes;
  }

  static async open(source: InputSource, options: InputOptions = {}): Promise<Input> {
    if (typeof source !== "string") return new Input(pipeBytes(source.stream, options));
    const status = await stat(source);
    if (status.isFIFO())
      return new Input(pipeBytes(new Socket({ fd: openSync(source, READ_ONLY), writable: false }), options));
    const handle = await open(source, READ_ONLY);
    return new Input(status.isFile() ? fileBytes(handle, status) : pipeBytes(handle.createReadStream(), options));
  }

  /** The size before decompression, or null for a pipe. */
  get size(): number | null {
    return this.#bytes.size;
  }

  /** How far the current pass has come, before decompression. */
  get bytesRead(): number {
    return this.#bytesRead;
  }

  /** Yields the bytes as they are, from the start. A pipe can be read again only after a pass has reached its end. */
  async *rawChunks(): AsyncGenerator<Buffer> {
    this.#bytesRead = 0;
    for await (const chunk of this.#bytes.pass()) {
      this.#bytesRead += chunk.length;
      yield chunk;
    }
  }

  /** Like `rawChunks`, but decompresses an input that begins as gzip does. The name of a file does not matter. */
  async *chunks(): AsyncGenerator<Buffer> {
    const reader = new ChunkReader(this.rawChunks());
    if (!GZIP_MAGIC.equals(await reader.peek(GZIP_MAGIC.length))) return yield* reader.rest();
    try {
      // An error also destroys the last stream, whose iterator then throws it.
      yield* pipeline(reader.rest(), createGunzip({ chunkSize: 64 * 1024 }), () => undefined);
    } catch (error) {
      throw codeOf(error).startsWith("Z_") ? new GzipError(error) : error;
    }
  }

  close(): Promise<void> {
    return this.#bytes.close();
  }
}

function fileBytes(handle: FileHandle, { size, mtimeMs }: Stats): Bytes {
  const refuseIfChanged = async (): Promise<void> => {
    const now = await handle.stat();
    if (now.size !== size || now.mtimeMs !== mtimeMs) throw new Error("it was changed while it was being read");
  };
  async function* pass(): AsyncGenerator<Buffer> {
    for await (const chunk of fileChunks(handle)) {
      await refuseIfChanged();
      yield chunk;
    }
    await refuseIfChanged();
  }
  return { size, pass, close: () => handle.close() };
}

function pipeBytes(stream: Readable, { spoolFolder, signal }: InputOptions): Bytes {
  const spool = spoolFolder === undefined ? null : new Spool(spoolFolder);
  let isFirstPass = true;
  // The stream keeps its error for the iterator, which may not exist yet.
  stream.on("error", () => undefined);
  if (signal !== undefined) addAbortSignal(signal, stream);
  async function* firstPass(): AsyncGenerator<Buffer> {
    isFirstPass = false;
    for await (const chunk of stream) {
      await spool?.append(chunk).catch((cause: unknown) => {
        throw new Error(`no copy of it could be kept in ${spool.folder}: ${reasonOf(cause)}`, { cause });
      });
      yield chunk;
    }
  }
  return {
    size: null,
    pass() {
      if (isFirstPass) return firstPass();
      if (spool === null) throw new Error("a pipe can be read only once");
      return spool.chunks();
    },
    async close() {
      stream.destroy();
      await spool?.close();
    },
  };
}

export const SPOOL_MEMORY_BYTES = 16 * 2 ** 20;
const READ_BYTES = 64 * 1024;

/** Yields a file's bytes from its start, whatever the position of its descriptor. */
async function* fileChunks(handle: FileHandle): AsyncGenerator<Buffer> {
  for (let position = 0; ; ) {
    const { buffer, bytesRead } = await handle.read(Buffer.allocUnsafe(READ_BYTES), 0, READ_BYTES, position);
    if (bytesRead === 0) return;
    position += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}

/**
 * Keeps a copy of a pipe's bytes, so that they can be read again. The first bytes stay in memory, so a small input
 * needs no writable folder. The rest goes to a file that is unlinked as soon as it is open, and so disappears
 * however the process ends.
 */
class Spool {
  readonly folder: string;
  readonly #memory: Buffer[] = [];
  #bytes = 0;
  #file: FileHandle | null = null;

  constructor(folder: string) {
    this.folder = folder;
  }

  async append(chunk: Buffer): Promise<void> {
    this.#bytes += chunk.length;
    if (this.#bytes <= SPOOL_MEMORY_BYTES) return void this.#memory.push(chunk);
    if (this.#file === null) {
      const path = join(this.folder, `graft-${randomBytes(8).toString("hex")}.spool`);
      this.#file = await open(path, "ax+", PRIVATE_FILE);
      await unlink(path);
    }
    await this.#file.appendFile(chunk);
  }

  async *chunks(): AsyncGenerator<Buffer> {
    yield* this.#memory;
    if (this.#file !== null) yield* fileChunks(this.#file);
  }

  async close(): Promise<void> {
    await this.#file?.close();
  }
}
