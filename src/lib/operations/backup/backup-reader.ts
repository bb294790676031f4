/**
 * Reads a backup from a file or a pipe, gzipped or not.
 *
 * Invariant: a caller gets the last chunk of the data only after the whole backup has been verified.
 */
import { createHash } from "node:crypto";
import { codeOf } from "../../errors.ts";
import { ChunkReader } from "../../platform/chunk-reader.ts";
import { GzipError, Input, type InputOptions, type InputSource } from "../../platform/input.ts";
import { nameOf } from "../../platform/named-stream.ts";
import { backupRefused, backupUnreadable } from "./backup-errors.ts";
import { type BackupSummary, backupSummaryOf, TRAILER_BYTES, trailerOf } from "./backup-format.ts";
import { type BackupHead, type BackupHeader, decodeHead, HEAD_BYTES_MAX } from "./backup-header.ts";

const READ_BYTES = 256 * 1024;

export interface BackupReader {
  readonly header: BackupHeader;
  /**
   * Yields the data from its beginning. Trust nothing of it before its last chunk. It may be called again after that
   * chunk; a pipe needs `spoolFolder` for that.
   * @throws GraftError BACKUP_UNREADABLE, or the reason of the signal
   */
  chunks(): AsyncGenerator<Uint8Array>;
  /** The data must have been read to its end. */
  summary(): BackupSummary;
  close(): Promise<void>;
}

/**
 * Opens a backup, and checks its head.
 * @throws GraftError BACKUP_UNREADABLE, or the reason of the signal
 */
export async function openBackup(source: InputSource, options: InputOptions = {}): Promise<BackupReader> {
  const file = nameOf(source);
  const refuse = (error: unknown): never => {
    options.signal?.throwIfAborted();
    if (error instanceof GzipError) throw backupRefused(file, error.isTruncated ? "truncated" : "altered");
    throw codeOf(error) === "EISDIR" ? backupRefused(file, "foreign") : backupUnreadable(file, error);
  };
  const input = await Input.open(source, options).catch(refuse);
  try {
    const start = new ChunkReader(input.chunks());
    const head = decodeHead(await start.peek(HEAD_BYTES_MAX));
    if (typeof head === "string") throw backupRefused(file, head);
    return readerOf(file, input, start, head, refuse);
  } catch (error) {
    await input.close();
    return refuse(error);
  }
}

function readerOf(
  file: string,
  input: Input,
  start: ChunkReader,
  head: BackupHead,
  refuse: (error: unknown) => never,
): BackupReader {
  const { header } = head;
  let unused: ChunkReader | null = start;
  let verified: BackupSummary | null = null;

  async function* chunks(): AsyncGenerator<Uint8Array> {
    const reader = unused ?? new ChunkReader(input.chunks());
    unused = null;
    const read = async (length: number): Promise<Buffer> => {
      const bytes = await reader.read(length).catch(refuse);
      if (bytes.length < length) throw backupRefused(file, "truncated");
      return bytes;
    };
    await read(head.bytes.length);
    const hash = createHash("sha256");
    let left = header.bytes;
    for (; left > READ_BYTES; left -= READ_BYTES) {
      const chunk = await read(READ_BYTES);
      hash.update(chunk);
      yield chunk;
    }
    const last = await read(left);
    const stateHash = hash.update(last).digest();
    const isIntact = trailerOf(head.bytes, stateHash).equals(await read(TRAILER_BYTES));
    if (!isIntact || (await reader.peek(1).catch(refuse)).length > 0) throw backupRefused(file, "altered");
    verified = backupSummaryOf(header, head.bytes, stateHash);
    yield last;
  }

  function summary(): BackupSummary {
    if (verified === null) throw new Error("the backup has not been read to its end");
    return verified;
  }
  return { header, chunks, summary, close: () => input.close() };
}
