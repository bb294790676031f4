/**
 * Keeps a copy of a pipe's bytes, so that they can be read again. The first bytes stay in memory, so a small input
 * needs no writable folder. The rest goes to a file that is unlinked as soon as it is open, and so disappears
 * however the process ends.
 */
import { randomBytes } from "node:crypto";
import { type FileHandle, open, unlink } from "node:fs/promises";
import { join } from "node:path";
import { PRIVATE_FILE } from "./permissions.ts";

export const SPOOL_MEMORY_BYTES = 16 * 2 ** 20;
const READ_BYTES = 64 * 1024;

/** Yields a file's bytes from its start, whatever the position of its descriptor. */
export async function* fileChunks(handle: FileHandle): AsyncGenerator<Buffer> {
  for (let position = 0; ; ) {
    const { buffer, bytesRead } = await handle.read(Buffer.allocUnsafe(READ_BYTES), 0, READ_BYTES, position);
    if (bytesRead === 0) return;
    position += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}

export class Spool {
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
