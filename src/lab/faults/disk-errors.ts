/**
 * Decides which operations a faulty disk fails, on both backends.
 *
 * A full disk refuses all writes to new files, and all but very small writes to existing ones, like a copy-on-write
 * file system. The small writes stand for the space that the log reserves for votes and terms
 * (docs/internals/architecture.md, Storage).
 */
import type { DiskCondition } from "./node-faults.ts";

/** Larger than a batch with a vote, and smaller than a batch with a short command. */
const RESERVED_SPACE_BYTES = 128;
/** A new file has this suffix until it is complete. */
const UNFINISHED = /\.new$/;

const failing = (code: string): Error => Object.assign(new Error(`${code}: on purpose`), { code });

/** Returns the error of a write of `bytes` bytes, or null if the disk accepts the write. */
export function writeError(disk: DiskCondition, path: string, bytes: number): Error | null {
  const needsSpace = UNFINISHED.test(path) || bytes > RESERVED_SPACE_BYTES;
  return disk.full && needsSpace ? failing("ENOSPC") : null;
}

/** Returns the error of a sync of a file or a folder, or null if the sync succeeds. */
export const syncError = (disk: DiskCondition): Error | null => (disk.failsFsync ? failing("EIO") : null);
