/**
 * The segments that the next rolls will take: what a snapshot has freed, or one made ahead of them.
 *
 * A snapshot frees several at once, and until the next one the log fills as many again. To make a segment is to write all of it
 * and to sync the folder, which keeps every append that falls into that time waiting.
 *
 * Law: none is made while there is a spare, so the log takes no more room than it once needed, and few spares are kept; a roll
 * that finds none waits for one that is being made rather than making another. A disk that is full
 * while a spare is made in the background fails nothing: it shows in `full`, and what is left of the segment in use is the
 * reserve. Any other failure there is one of the disk, as if an append had met it.
 */
import { join } from "node:path";
import { isGraftError } from "../errors.ts";
import type { FileSystem } from "../ports/file-system.ts";
import { createSegment, type SegmentFile, segmentName } from "./segment-file.ts";

/** What a snapshot every 100,000 entries of some 300 bytes frees. */
const SPARES_MAX = 4;

export class SpareSegments {
  readonly #fileSystem: FileSystem;
  readonly #folder: string;
  readonly #sizeMax: number;
  /** Names that are taken: of segments in use, of the spares, and of what is being made. */
  readonly #names: Set<string>;
  /** The largest first. */
  #spares: readonly SegmentFile[];
  #making: Promise<void> | null = null;
  /** Removals under way. */
  #removing: Promise<void> = Promise.resolve();
  #full = false;
  #failure: unknown = null;

  /** `sizeMax`: of a segment that was not made for one large batch. */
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

  /** A disk that has failed is not full: or nobody would write to it any more, and learn of that. */
  get full(): boolean {
    return this.#full && this.#failure === null;
  }

  /** What a segment that was made in the background failed with, other than for want of room; null: nothing. */
  get failure(): unknown {
    return this.#failure;
  }

  get bytes(): number {
    return this.#spares.reduce((sum, { size }) => sum + size, 0);
  }

  /** Makes one of `size` in the background, unless there is one. */
  prepare(size: number): void {
    if (this.#making !== null) return;
    if (this.#spares.length > 0) {
      this.#full = false; // the disk refused another write: the next one finds out
      return;
    }
    this.#making = this.#create(size).then(
      (spare) => {
        this.#making = null;
        this.offer(spare);
      },
      (error: unknown) => {
        this.#making = null;
        if (!isGraftError(error)) this.#failure = error;
      },
    );
  }

  /** One of at least `sizeMin`; where none is ready, a new one of `size`. */
  async take(sizeMin: number, size: number): Promise<SegmentFile> {
    if ((this.#spares[0]?.size ?? 0) < sizeMin) await this.#making;
    const [largest, ...others] = this.#spares;
    if (largest === undefined || largest.size < sizeMin) return this.#create(Math.max(size, sizeMin));
    this.#spares = others;
    return largest;
  }

  /** A segment that the log does not need any more. The largest are kept, but none beyond `sizeMax` where there is another. */
  offer(segment: SegmentFile): void {
    this.#full = false;
    this.#spares = [...this.#spares, segment].sort((a, b) => b.size - a.size);
    const usual = this.#spares.filter(({ size }) => size <= this.#sizeMax);
    this.#keep((usual.length > 0 ? usual : this.#spares).slice(0, SPARES_MAX));
  }

  /** A write was refused for want of room: one spare will do, and what else there is of them is room. */
  ranOut(): void {
    this.#full = true;
    this.#keep(this.#spares.slice(0, 1));
  }

  async close(): Promise<void> {
    await this.#making;
    await this.#removing;
    await Promise.allSettled(this.#spares.map(({ file }) => file.close()));
  }

  #keep(kept: readonly SegmentFile[]): void {
    const surplus = this.#spares.filter((segment) => !kept.includes(segment));
    this.#spares = kept;
    for (const segment of surplus) this.#removing = this.#removing.then(() => this.#remove(segment));
  }

  async #create(size: number): Promise<SegmentFile> {
    let slot = 0;
    while (this.#names.has(segmentName(slot))) slot += 1;
    const name = segmentName(slot);
    this.#names.add(name);
    try {
      const segment = await createSegment(this.#fileSystem, this.#folder, name, size, Buffer.alloc(0));
      this.#full = false;
      return segment;
    } catch (error) {
      this.#names.delete(name);
      if (isGraftError(error)) this.#full = true;
      throw error;
    }
  }

  /** A file that cannot be removed costs room and no more: the next opening tries again. */
  async #remove({ name, file }: SegmentFile): Promise<void> {
    await file.close().catch(() => undefined);
    const removed = await this.#fileSystem.remove(join(this.#folder, name)).then(
      () => true,
      () => false,
    );
    if (removed) this.#names.delete(name);
  }
}
