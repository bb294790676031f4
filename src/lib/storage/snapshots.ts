/**
 * Stores the latest snapshot in a file.
 *
 * Invariant: `snapshot.dat` is complete, checksummed and durable, because a new snapshot is written under a temporary
 * name, synced, and only then renamed. A `snapshot.dat` that fails its check was therefore damaged later. It is refused
 * rather than ignored, since its data may exist nowhere else on this disk.
 *
 * Invariant: no read returns a damaged byte. The file may be damaged at any time after it was written or opened, so
 * each read is checked against checksums in memory (`block-checksums.ts`).
 *
 * A full disk (DISK_FULL) fails only the new snapshot. A failed sync is a disk failure, whatever its error code.
 *
 * A snapshot is synced as it grows. A single sync at the end would occupy the disk for a long time and delay the syncs
 * of the log.
 *
 * `close` waits for operations in progress and allows no new ones, because the next owner of the folder uses the same
 * file names.
 *
 *   file      data | meta | trailer
 *   meta      last index u64 | last term u64 | configuration (see entry-record.ts)
 *   trailer   data bytes u64 | meta bytes u32 | crc32 u32 over all before it and the version | version u16 | magic u32
 *             the trailer keeps its form in every version
 *
 * The version is the feature level of the configuration plus one, so a node refuses a snapshot that it could not
 * understand.
 */

import { createCipheriv, createHash } from "node:crypto";
import { join } from "node:path";
import { crc32 } from "node:zlib";
import { codeOf } from "../errors.ts";
import { ByteReader, ByteWriter, MalformedBytes } from "../platform/bytes.ts";
import {
  type Configuration,
  FEATURE_LEVEL_MAX,
  featureLevelOf,
  type LogPosition,
  type SnapshotMeta,
} from "../raft/core/types.ts";
import type { PinnedSnapshot, SnapshotSink, SnapshotStore } from "../raft/ports/snapshots.ts";
import { BLOCK_BYTES, BlockChecksums } from "./block-checksums.ts";
import { readConfiguration, writeConfiguration } from "./entry-record.ts";
import type { File, FileSystem } from "./file-system.ts";
import { readPosition, writePosition } from "./record.ts";
import { logDamaged, needingSpace, onDisk, otherVersion } from "./storage-errors.ts";

export const SNAPSHOT_NAME = "snapshot.dat";
export const UNFINISHED_SNAPSHOT_NAME = `${SNAPSHOT_NAME}.new`;
const MAGIC = 0x4e535247;
const versionAt = (featureLevel: number): number => featureLevel + 1;
const TRAILER_BYTES = 22;
/** The size of the trailer from the crc on. */
const SEAL_BYTES = 10;
const READ_BYTES = 1024 * 1024;
/** Chunks are gathered into writes of this size, because each write waits for another thread. */
const WRITE_BYTES = 1024 * 1024;
/** The file is synced after this many bytes. */
const UNSYNCED_BYTES_MAX = 4 * 1024 * 1024;

interface CompleteSnapshot {
  readonly file: File;
  readonly meta: SnapshotMeta;
  readonly fileBytes: number;
  readonly checksums: BlockChecksums;
}

export class SnapshotFiles implements SnapshotStore {
  readonly #fileSystem: FileSystem;
  readonly #folder: string;
  #complete: CompleteSnapshot | null;
  /** A pinned snapshot stays open after it is replaced, and so keeps its data without a name. */
  readonly #pins = new Map<PinnedSnapshot, CompleteSnapshot>();
  #unfinished: Sink | null = null;
  #beginning: Promise<unknown> = Promise.resolve();
  #spaceChecks = 0;
  #isClosed = false;

  constructor(fileSystem: FileSystem, folder: string, complete: CompleteSnapshot | null) {
    this.#fileSystem = fileSystem;
    this.#folder = folder;
    this.#complete = complete;
  }

  get latest(): SnapshotMeta | null {
    return this.#complete?.meta ?? null;
  }

  get bytesOnDisk(): number {
    return (this.#complete?.fileBytes ?? 0) + (this.#unfinished?.offset ?? 0);
  }

  async begin(last: LogPosition, configuration: Configuration): Promise<Sink> {
    if (this.#isClosed) throw new Error("begin: the storage is closed");
    const begun = this.#begin(last, configuration);
    this.#beginning = begun;
    return onDisk(begun);
  }

  async #begin(last: LogPosition, configuration: Configuration): Promise<Sink> {
    await this.#unfinished?.abort();
    const path = join(this.#folder, UNFINISHED_SNAPSHOT_NAME);
    await this.#removeUnfinished();
    const file = await needingSpace(this.#fileSystem.open(path, "create"));
    const sink = new Sink(file, last, configuration, {
      adopt: (complete) => this.#adopt(complete),
      drop: async () => {
        if (this.#unfinished === sink) await this.#drop(file);
      },
    });
    this.#unfinished = sink;
    return sink;
  }

  /**
   * Writes a file of the snapshot's size and removes it. The free space of the volume would not show a quota. Each
   * check writes other bytes, because a volume that deduplicates may still hold those of an earlier one.
   */
  async hasSpaceFor({ last, configuration, bytes }: SnapshotMeta): Promise<boolean> {
    this.#spaceChecks += 1;
    const filler = incompressibleChunks(`${this.#folder} ${this.#spaceChecks}`, bytes);
    try {
      const sink = await this.begin(last, configuration);
      for (const chunk of filler) await sink.write(chunk);
      await sink.writeEnd();
      return true;
    } catch (error) {
      if (codeOf(error) === "DISK_FULL") return false;
      throw error;
    } finally {
      await this.#unfinished?.abort();
    }
  }

  async read(offset: number, length: number): Promise<Uint8Array> {
    return this.#complete === null ? new Uint8Array() : this.#readData(this.#complete, offset, length);
  }

  /** Reads and checks the whole blocks around the requested bytes. */
  async #readData({ file, meta, checksums }: CompleteSnapshot, offset: number, length: number): Promise<Uint8Array> {
    const end = Math.min(offset + length, meta.bytes);
    if (end <= offset) return Buffer.alloc(0);
    const blocksStart = offset - (offset % BLOCK_BYTES);
    const blocksEnd = Math.min(Math.ceil(end / BLOCK_BYTES) * BLOCK_BYTES, meta.bytes);
    const blocks = Buffer.allocUnsafeSlow(blocksEnd - blocksStart);
    const read = await onDisk(file.read(blocks, blocksStart));
    const damagedAt = read < blocks.length ? blocksStart + read : checksums.findDamage(blocks, blocksStart);
    if (damagedAt !== null) throw logDamaged(join(this.#folder, SNAPSHOT_NAME), damagedAt);
    return blocks.subarray(offset - blocksStart, end - blocksStart);
  }

  pin(): PinnedSnapshot {
    const complete = this.#complete;
    if (complete === null || this.#isClosed) throw new Error("pin: there is no snapshot, or the storage is closed");
    const pinned: PinnedSnapshot = {
      meta: complete.meta,
      dataCrc: complete.checksums.crc,
      read: (offset, length) => this.#readData(complete, offset, length),
      release: async () => {
        if (this.#pins.delete(pinned)) await this.#closeIfUnused(complete);
      },
    };
    this.#pins.set(pinned, complete);
    return pinned;
  }

  async #closeIfUnused(snapshot: CompleteSnapshot): Promise<void> {
    if (snapshot !== this.#complete && ![...this.#pins.values()].includes(snapshot)) await snapshot.file.close();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled([this.#beginning]);
    try {
      await this.#unfinished?.abort();
    } finally {
      await Promise.allSettled([...this.#pins.keys()].map((pinned) => pinned.release()));
      await this.#complete?.file.close();
    }
  }

  async #drop(file: File): Promise<void> {
    try {
      await file.close();
      await this.#removeUnfinished();
    } finally {
      this.#unfinished = null;
    }
  }

  /**
   * Does not check first whether the file exists: listing the folder takes a descriptor, and there may be none left.
   */
  async #removeUnfinished(): Promise<void> {
    try {
      await this.#fileSystem.remove(join(this.#folder, UNFINISHED_SNAPSHOT_NAME));
    } catch (error) {
      if (!isMissing(error)) throw error;
    }
  }

  async #adopt(complete: CompleteSnapshot): Promise<void> {
    await needingSpace(
      this.#fileSystem.rename(join(this.#folder, UNFINISHED_SNAPSHOT_NAME), join(this.#folder, SNAPSHOT_NAME)),
    );
    await this.#fileSystem.syncFolder(this.#folder);
    const before = this.#complete;
    this.#complete = complete;
    this.#unfinished = null;
    if (before !== null) await this.#closeIfUnused(before);
  }
}

/** The two ways in which an unfinished snapshot can end. */
interface SinkEnd {
  adopt(complete: CompleteSnapshot): Promise<void>;
  /** Does nothing if the snapshot was adopted. */
  drop(): Promise<void>;
}

class Sink implements SnapshotSink {
  readonly #file: File;
  readonly #last: LogPosition;
  readonly #configuration: Configuration;
  readonly #end: SinkEnd;
  /** The bytes before `offset` that are not written yet. One buffer serves all writes. */
  readonly #gathered = new ByteWriter();
  readonly #checksums = new BlockChecksums();
  #unsyncedBytes = 0;
  /** The latest operation on the file. */
  #work: Promise<unknown> = Promise.resolve();
  #isFinished = false;
  offset = 0;

  constructor(file: File, last: LogPosition, configuration: Configuration, end: SinkEnd) {
    this.#file = file;
    this.#last = last;
    this.#configuration = configuration;
    this.#end = end;
  }

  write(chunk: Uint8Array): Promise<void> {
    return this.#do(() => this.#write(chunk));
  }

  /**
   * A state machine may pass its whole state as one chunk and keep changing it. Each slice is therefore copied, so that
   * the checksum matches the bytes that are written.
   */
  async #write(chunk: Uint8Array): Promise<void> {
    for (let at = 0; at < chunk.length; ) {
      const slice = chunk.subarray(at, at + WRITE_BYTES - this.#gathered.length);
      this.#gathered.raw(slice);
      this.#checksums.add(slice);
      this.offset += slice.length;
      at += slice.length;
      if (this.#gathered.length === WRITE_BYTES) await this.#flush();
    }
  }

  async #flush(): Promise<void> {
    const bytes = this.#gathered.bytes();
    await needingSpace(this.#file.write(bytes, this.offset - bytes.length));
    this.#gathered.reset(Number.POSITIVE_INFINITY);
    this.#unsyncedBytes += bytes.length;
    if (this.#unsyncedBytes < UNSYNCED_BYTES_MAX) return;
    await this.#file.sync();
    this.#unsyncedBytes = 0;
  }

  /** Completes the file without syncing it or making it the latest snapshot. */
  async writeEnd(): Promise<void> {
    await this.#do(() => this.#writeEnd());
  }

  async #writeEnd(): Promise<CompleteSnapshot> {
    const meta = { last: this.#last, configuration: this.#configuration, bytes: this.offset };
    await this.#flush();
    const end = encodeEnd(meta, this.#checksums.crc);
    await needingSpace(this.#file.write(end, this.offset));
    return { file: this.#file, meta, fileBytes: this.offset + end.length, checksums: this.#checksums };
  }

  commit(): Promise<SnapshotMeta> {
    return this.#do(() => this.#commit());
  }

  async #commit(): Promise<SnapshotMeta> {
    const complete = await this.#writeEnd();
    await this.#file.sync();
    await this.#end.adopt(complete);
    this.#isFinished = true;
    return complete.meta;
  }

  /** Removes the file, so that it does not keep the disk full. A commit in progress finishes first, and may succeed. */
  async abort(): Promise<void> {
    this.#isFinished = true;
    this.#work = Promise.allSettled([this.#work]).then(() => this.#end.drop());
    await this.#work;
  }

  async #do<T>(work: () => Promise<T>): Promise<T> {
    if (this.#isFinished) throw new Error("the snapshot was already committed or aborted");
    const begun = work();
    this.#work = begun;
    return onDisk(begun);
  }
}

/** Encodes the meta section and the trailer. `dataCrc` is the checksum of the data before them. */
function encodeEnd({ last, configuration, bytes }: SnapshotMeta, dataCrc: number): Buffer {
  const writer = new ByteWriter();
  writePosition(writer, last);
  writeConfiguration(writer, configuration);
  const metaBytes = writer.length;
  writer.u64(bytes);
  writer.u32(metaBytes);
  const version = versionAt(featureLevelOf(configuration));
  writer.u32(withVersion(crc32(writer.bytes(), dataCrc), version));
  writer.u16(version);
  writer.u32(MAGIC);
  return writer.bytes();
}

/** The checksum covers the version, so that a damaged version field is not mistaken for another version. */
const withVersion = (crc: number, version: number): number => crc32(Uint8Array.of(version & 0xff, version >>> 8), crc);

/**
 * Opens and verifies the snapshot without changing anything. `opened` collects the file, so that the caller can close
 * it after an error.
 * @throws GraftError LOG_DAMAGED, or DATA_FOLDER_UNREADABLE if another version wrote the snapshot.
 */
export async function openSnapshots(
  fileSystem: FileSystem,
  folder: string,
  names: readonly string[],
  opened: File[],
  open = (path: string): Promise<File> => fileSystem.open(path, "existing"),
): Promise<SnapshotFiles> {
  if (!names.includes(SNAPSHOT_NAME)) return new SnapshotFiles(fileSystem, folder, null);
  const path = join(folder, SNAPSHOT_NAME);
  const file = await open(path);
  opened.push(file);
  const found = await readSnapshot(file);
  if (found.type === "damaged") throw logDamaged(path, 0);
  if (found.type === "otherVersion") throw otherVersion(folder, SNAPSHOT_NAME, `snapshot version ${found.version}`);
  return new SnapshotFiles(fileSystem, folder, found.complete);
}

const isMissing = (error: unknown): boolean => codeOf(error) === "ENOENT";

type Found =
  | { readonly type: "whole"; readonly complete: CompleteSnapshot }
  | { readonly type: "damaged" }
  | { readonly type: "otherVersion"; readonly version: number };

async function readSnapshot(file: File): Promise<Found> {
  try {
    return await readChecked(file);
  } catch (error) {
    if (error instanceof MalformedBytes) return { type: "damaged" };
    throw error;
  }
}

/** Reads each byte once, so that the bytes which are decoded are those which were checked. */
async function readChecked(file: File): Promise<Found> {
  const fileBytes = await file.size();
  if (fileBytes < TRAILER_BYTES) throw new MalformedBytes("the file is shorter than a trailer");
  const trailerBytes = await readAt(file, fileBytes - TRAILER_BYTES, TRAILER_BYTES);
  const trailer = new ByteReader(trailerBytes);
  const bytes = trailer.u64();
  const metaBytes = trailer.u32();
  const crc = trailer.u32();
  const version = trailer.u16();
  if (trailer.u32() !== MAGIC) throw new MalformedBytes("the trailer is missing");
  if (bytes + metaBytes + TRAILER_BYTES !== fileBytes)
    throw new MalformedBytes("the lengths do not match the file's size");
  const checksums = await checksumsOf(file, bytes);
  const metaSection = await readAt(file, bytes, metaBytes);
  const lengths = trailerBytes.subarray(0, TRAILER_BYTES - SEAL_BYTES);
  const found = withVersion(crc32(Buffer.concat([metaSection, lengths]), checksums.crc), version);
  if (found !== crc) throw new MalformedBytes("the checksum is wrong");
  if (version < versionAt(1) || version > versionAt(FEATURE_LEVEL_MAX)) return { type: "otherVersion", version };
  const reader = new ByteReader(metaSection);
  const last = readPosition(reader);
  const configuration = readConfiguration(reader);
  if (reader.left > 0) throw new MalformedBytes("the meta section has trailing bytes");
  return { type: "whole", complete: { file, fileBytes, checksums, meta: { last, configuration, bytes } } };
}

async function readInto(buffer: Buffer, file: File, position: number): Promise<Buffer> {
  if (buffer.length > 0 && (await file.read(buffer, position)) < buffer.length)
    throw new MalformedBytes("the file is truncated");
  return buffer;
}

const readAt = (file: File, position: number, length: number): Promise<Buffer> =>
  readInto(Buffer.alloc(length), file, position);

/** Computes the checksums of the file's first `bytes`. */
async function checksumsOf(file: File, bytes: number): Promise<BlockChecksums> {
  const buffer = Buffer.alloc(Math.min(READ_BYTES, bytes));
  const checksums = new BlockChecksums();
  for (let position = 0; position < bytes; position += READ_BYTES)
    checksums.add(await readInto(buffer.subarray(0, bytes - position), file, position));
  return checksums;
}

const CHUNK_BYTES = 64 * 1024;

/**
 * Makes bytes that take their full size on every volume. Zeros take almost no space on a volume that compresses, and a
 * repeated block takes none on a volume that deduplicates.
 *
 * The bytes are the key stream of a cipher. They depend only on a seed, so a simulation can be replayed.
 *
 * Yields `totalBytes` bytes, and computes each chunk only when it is requested.
 */
function* incompressibleChunks(seed: string, totalBytes: number): Generator<Uint8Array> {
  const key = createHash("sha256").update(seed).digest();
  const cipher = createCipheriv("aes-256-ctr", key, Buffer.alloc(16));
  const zeros = Buffer.alloc(CHUNK_BYTES);
  for (let left = totalBytes; left > 0; left -= CHUNK_BYTES) yield cipher.update(zeros.subarray(0, left));
}
