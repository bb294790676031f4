/**
 * A file system into which disk faults can be injected. Without a fault, every call passes straight through. A fault
 * affects the calls made after it is set. Calls that wait on a stuck disk complete when the fault ends.
 *
 * A full disk refuses all writes to new files, and all but very small writes to existing ones, like a copy-on-write
 * file system. The small writes stand for the space that the log reserves for votes and terms
 * (docs/internals/architecture.md, Storage).
 */

import type { File, FileLock, FileSystem, OpenMode } from "../../lib/raft/ports/file-system.ts";
import type { BadDisk } from "./node-faults.ts";

export interface DiskFaults {
  readonly disk: BadDisk | null;
  readonly tornWrite: boolean;
}

/** Larger than a batch with a vote, and smaller than a batch with a short command. */
const RESERVED_SPACE_BYTES = 128;
const UNFINISHED = /\.new$/;
const LOG_SEGMENT = /segment-\d+\.log$/;

interface OpenFile {
  path: string;
}

const failing = (code: string): Error => Object.assign(new Error(`${code}: on purpose`), { code });

export class FaultyFileSystem implements FileSystem {
  readonly #inner: FileSystem;
  readonly #onTorn: () => void;
  #bad: BadDisk | null = null;
  #tears = false;
  /** The open files, under their current names. */
  readonly #open = new Set<OpenFile>();
  /** Resumes the calls that wait for a stuck disk. */
  #waiting: (() => void)[] = [];

  /** `onTorn` is called when half of a write has reached the file. It must end the writing thread before it returns. */
  constructor(inner: FileSystem, onTorn: () => void) {
    this.#inner = inner;
    this.#onTorn = onTorn;
  }

  setFaults({ disk, tornWrite }: DiskFaults): void {
    this.#bad = disk;
    this.#tears = tornWrite;
    if (disk?.type === "stuck") return;
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const resume of waiting) resume();
  }

  makeFolder(path: string): Promise<void> {
    return this.#inner.makeFolder(path);
  }

  list(path: string): Promise<string[]> {
    return this.#inner.list(path);
  }

  async open(path: string, mode: OpenMode): Promise<File> {
    const file = await this.#inner.open(path, mode);
    const openFile: OpenFile = { path };
    this.#open.add(openFile);
    // `blockBytes` is left out, because the faults go by the length of a batch, which padding would hide.
    return {
      read: (buffer, position) => file.read(buffer, position),
      write: (bytes, position, willSync) =>
        this.#bad === null && !this.#tears
          ? file.write(bytes, position, willSync)
          : this.#write(file, openFile, bytes, position),
      sync: () => (this.#bad === null ? file.sync() : this.#sync(() => file.sync())),
      size: () => file.size(),
      close: () => {
        this.#open.delete(openFile);
        return file.close();
      },
    };
  }

  async rename(from: string, to: string): Promise<void> {
    await this.#inner.rename(from, to);
    for (const openFile of this.#open) if (openFile.path === from) openFile.path = to;
  }

  remove(path: string): Promise<void> {
    return this.#inner.remove(path);
  }

  syncFolder(path: string): Promise<void> {
    return this.#bad === null ? this.#inner.syncFolder(path) : this.#sync(() => this.#inner.syncFolder(path));
  }

  lock(folder: string): Promise<FileLock | null> {
    return this.#inner.lock(folder);
  }

  async #write(file: File, { path }: OpenFile, bytes: Uint8Array, position: number): Promise<void> {
    if (this.#tears && LOG_SEGMENT.test(path)) return this.#tear(file, bytes, position);
    if (this.#bad?.type === "full" && (UNFINISHED.test(path) || bytes.length > RESERVED_SPACE_BYTES))
      throw failing("ENOSPC");
    await this.#waitWhileStuck();
    return file.write(bytes, position);
  }

  async #tear(file: File, bytes: Uint8Array, position: number): Promise<void> {
    this.#tears = false;
    await file.write(bytes.subarray(0, Math.ceil(bytes.length / 2)), position);
    this.#onTorn();
    await new Promise(() => {}); // The write never completes.
  }

  async #sync(sync: () => Promise<void>): Promise<void> {
    const bad = this.#bad;
    if (bad?.type === "failsFsync") throw failing("EIO");
    if (bad?.type === "slow") await new Promise((resolve) => setTimeout(resolve, bad.ms));
    await this.#waitWhileStuck();
    return sync();
  }

  async #waitWhileStuck(): Promise<void> {
    while (this.#bad?.type === "stuck") await new Promise<void>((resolve) => this.#waiting.push(resolve));
  }
}
