/**
 * Decides which operations a faulty disk fails, on both backends.
 *
 * A full disk refuses all writes to new files, and all but very small writes to existing ones, like a copy-on-write
 * file system. The small writes stand for the space that the log reserves for votes, terms and a leader's no-op
 * (`storage/wal.ts`), so a command is refused however short it is.
 */
import { decodeRecords } from "../../lib/storage/record.ts";
import { BATCH_HEADER_BYTES, END_MARK_BYTES } from "../../lib/storage/segment.ts";
import type { DiskCondition } from "./node-faults.ts";

/** A little more than a batch with a vote takes. */
const RESERVED_SPACE_BYTES = 128;
/** A new file has this suffix until it is complete. */
const UNFINISHED = /\.new$/;

const failing = (code: string): Error => Object.assign(new Error(`${code}: on purpose`), { code });

/** Returns the error of a write, or null if the disk accepts the write. */
export function writeError(disk: Pick<DiskCondition, "full">, path: string, data: Uint8Array): Error | null {
  if (!disk.full) return null;
  const needsSpace = UNFINISHED.test(path) || data.length > RESERVED_SPACE_BYTES || holdsCommand(data);
  return needsSpace ? failing("ENOSPC") : null;
}

/** Returns whether `data` is a batch of the log with a command in it. */
function holdsCommand(data: Uint8Array): boolean {
  const decoded = decodeRecords(Buffer.from(data.subarray(BATCH_HEADER_BYTES, -END_MARK_BYTES)));
  return decoded.ok && decoded.records.entries.some(({ type }) => type === "command");
}

/** Returns the error of a sync of a file or a folder, or null if the sync succeeds. */
export const syncError = (disk: DiskCondition): Error | null => (disk.failsFsync ? failing("EIO") : null);
