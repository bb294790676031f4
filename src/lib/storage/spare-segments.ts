/**
 * Keeps spare segments for the next rolls. A spare was either freed by a snapshot or created in advance.
 *
 * Creating a segment means writing all of it and syncing the folder, which delays concurrent appends. A snapshot frees
 * several segments at once, and the log fills as many again before the next snapshot, so freed segments are reused.
 *
 * Invariant: no segment is created in advance while a spare exists, and few spares are kept, so the log takes no more
 * space than it once needed. A roll that finds no spare waits for the one being created instead of creating another.
 *
 * If the disk fills up while a spare is created in the background, nothing fails: `full` becomes true, and the rest of
 * the active segment serves as a reserve. Any other error is a disk failure, as if it had occurred in an append.
 */
import { join } from "node:path";
import { isGraftError } from "../errors.ts";
import type { FileSystem } from "./file-system.ts";
import { chunkOfAtLeast, createSegment, FILL_BYTES_MAX, type SegmentFile, segmentName } from "./segment-file.ts";

/** A snapshot after 64 MiB of entries frees this many segments. */
const SPARES_MAX = 8;

const PROBE_BYTES = 16 * 1024;

export class SpareSegments {
  readonly #fileSystem: FileSystem;
  readonly #folder: string;
  readonly #sizeMax: number;
  /** The names of the segments that are in use, spare, or being created. */
  readonly #names: Set<string>;
  /** The spares, largest first. */
  #spares: readonly SegmentFile[];
  #making: Promise<void> | null = null;
  /** Resolves when the pending removals have finished. */
  #removing: Promise<void> = Promise.resolve();
  #chunkBytes = FILL_BYTES_MAX;
  #full = false;
  /** No write of the log may follow a failed probe, so only another probe can tell that there is space again. */
  #hasProbeFailed = false;
  #failure: unknown = null;

  /** `sizeMax` is the largest regular segment size. A segment created for one very large batch can exceed it. */
  constructor(
    fileSystem: FileSystem,
    folder: string,
    names: Iterable<string>,
    spare: SegmentFile | null,
    sizeMax: number,
  ) {
    this.#fileSystem = fileSystem;
    this.#folder = folder;
    this.#names = new Set(names);
    this.#sizeMax = sizeMax;
    this.#spares = spare === null ? [] : [spare];
  }

  /** A failed disk is not reported as full. Otherwise the node would stop writing and never learn of the failure. */
  get full(): boolean {
    return this.#full && this.#failure === null;
  }

  /** The error of a background creation that failed for another reason than a full disk, or null. */
  get failure(): unknown {
    return this.#failure;
  }

  get bytes(): number {
    return this.#spares.reduce((sum, { size }) => sum + size, 0);
  }

  /** Creates a spare of `size` bytes in the background, unless a spare exists. */
  prepare(size: number): void {
    if (this.#making !== null) return;
    if (this.#spares.length === 0) this.#make(size, (spare) => this.offer(spare));
    else if (this.#full && this.#hasProbeFailed) this.probe();
    else this.#full = false; // The next write shows whether the disk is still full.
  }

  /** Creates a small segment in the background and removes it again, to learn whether the disk is full. */
  probe(): void {
    if (this.#making !== null) return;
    this.#hasProbeFailed = true;
    this.#make(PROBE_BYTES, (segment) => {
      this.#hasProbeFailed = false;
      this.#discard(segment);
    });
  }

  /**
   * Sets the size of the writes that create a spare, until somebody waits for it. They should be no larger than is
   * needed to stay ahead of the log: Linux caches a file in pieces as large as its writes, and each later append and
   * sync goes through a whole piece.
   */
  pace(bytes: number): void {
    this.#chunkBytes = chunkOfAtLeast(bytes);
  }

  /** Returns a spare of at least `sizeMin` bytes. If there is none, creates a segment of `size` bytes or more. */
  async take(sizeMin: number, size: number): Promise<SegmentFile> {
    this.pace(FILL_BYTES_MAX);
    if ((this.#spares[0]?.size ?? 0) < sizeMin) await this.#making;
    const [largest, ...others] = this.#spares;
    if (largest === undefined || largest.size < sizeMin) return this.#create(Math.max(size, sizeMin));
    this.#spares = others;
    return largest;
  }

  /**
   * Takes a segment that the log no longer needs. The largest are kept, but one above `sizeMax` only if there is no
   * regular one.
   */
  offer(segment: SegmentFile): void {
    this.#full = false;
    this.#spares = [...this.#spares, segment].sort((a, b) => b.size - a.size);
    const usual = this.#spares.filter(({ size }) => size <= this.#sizeMax);
    this.#keep((usual.length > 0 ? usual : this.#spares).slice(0, SPARES_MAX));
  }

  /** Records that a write failed for lack of space, and frees space by removing all spares but one. */
  ranOut(): void {
    this.#full = true;
    this.#keep(this.#spares.slice(0, 1));
  }

  async close(): Promise<void> {
    this.pace(FILL_BYTES_MAX);
    await this.#making;
    await this.#removing;
    await Promise.allSettled(this.#spares.map(({ file }) => file.close()));
  }

  #keep(kept: readonly SegmentFile[]): void {
    const surplus = this.#spares.filter((segment) => !kept.includes(segment));
    this.#spares = kept;
    for (const segment of surplus) this.#discard(segment);
  }

  #discard(segment: SegmentFile): void {
    this.#removing = this.#removing.then(() => this.#remove(segment));
  }

  #make(size: number, use: (segment: SegmentFile) => void): void {
    this.#making = this.#create(size).then(
      (segment) => {
        this.#making = null;
        use(segment);
      },
      (error: unknown) => {
        this.#making = null;
        if (!isGraftError(error)) this.#failure = error;
      },
    );
  }

  async #create(size: number): Promise<SegmentFile> {
    let slot = 0;
    while (this.#names.has(segmentName(slot))) slot += 1;
    const name = segmentName(slot);
    this.#names.add(name);
    try {
      const segment = await createSegment(
        this.#fileSystem,
        this.#folder,
        name,
        size,
        Buffer.alloc(0),
        () => this.#chunkBytes,
      );
      this.#full = false;
      return segment;
    } catch (error) {
      this.#names.delete(name);
      if (isGraftError(error)) this.#full = true;
      throw error;
    }
  }

  /** A file that cannot be removed only wastes space. The next opening of the folder tries again. */
  async #remove({ name, file }: SegmentFile): Promise<void> {
    await file.close().catch(() => undefined);
    const removed = await this.#fileSystem.remove(join(this.#folder, name)).then(
      () => true,
      () => false,
    );
    if (removed) this.#names.delete(name);
  }
}
