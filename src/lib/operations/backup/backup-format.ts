/**
 * The layout of a backup. It is written and read from front to back, so it can pass through a pipe.
 *
 *     backup      head (see backup-header.ts) | data | state hash | checksum
 *     data        the data of a snapshot, as the nodes store it (see service/apply/snapshot-sections.ts)
 *     state hash  the SHA-256 of the data, which is what `stateHash()` of a node gives at the backup's index
 *     checksum    the SHA-256 of the head and the state hash, and so a checksum over the whole backup
 *
 * Invariant: the last two parts are written only after all the data, so no reader accepts a backup that has failed.
 */
import { createHash } from "node:crypto";
import { backupNotWritten } from "./backup-errors.ts";
import { type BackupHeader, encodeHead } from "./backup-header.ts";

export const TRAILER_BYTES = 2 * 32;

export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

export interface BackupSummary {
  readonly header: BackupHeader;
  /** The SHA-256 of the data, in hex. */
  readonly stateHash: string;
  /** The size without compression. */
  readonly fileBytes: number;
  /** The new path of another cluster's backup, which the file held before. */
  readonly keptAs?: string;
}

export interface BackupWriter {
  /** Whether `write` may be called again after a failure. A pipe cannot take back what it was given. */
  readonly canStartOver: boolean;
  /**
   * Writes the whole backup. `chunks` must yield `header.bytes` bytes.
   * @throws GraftError BACKUP_NOT_WRITTEN, or the error of `chunks`
   */
  write(header: BackupHeader, chunks: Chunks): Promise<BackupSummary>;
  /** Releases what the writer has opened. It must always be called. */
  close(): Promise<void>;
}

export const trailerOf = (head: Buffer, stateHash: Buffer): Buffer =>
  Buffer.concat([stateHash, createHash("sha256").update(head).update(stateHash).digest()]);

export const backupSummaryOf = (header: BackupHeader, head: Buffer, stateHash: Buffer): BackupSummary => ({
  header,
  stateHash: stateHash.toString("hex"),
  fileBytes: head.length + header.bytes + TRAILER_BYTES,
});

/** Passes the bytes of a backup to `append`, one part at a time. */
export async function encodeBackup(
  file: string,
  header: BackupHeader,
  chunks: Chunks,
  append: (bytes: Uint8Array) => Promise<void>,
): Promise<BackupSummary> {
  const head = encodeHead(header);
  const hash = createHash("sha256");
  let bytes = 0;
  await append(head);
  for await (const chunk of chunks) {
    hash.update(chunk);
    bytes += chunk.length;
    await append(chunk);
  }
  if (bytes !== header.bytes) throw backupNotWritten(file, `its data has ${bytes} bytes instead of ${header.bytes}`);
  const stateHash = hash.digest();
  await append(trailerOf(head, stateHash));
  return backupSummaryOf(header, head, stateHash);
}
