/**
 * Writes a backup to a regular file.
 *
 * Invariant: a file under a backup's name is complete and durable, because it is written under a temporary name,
 * synced, and only then renamed. A backup that fails therefore never harms an older one.
 */
import { randomBytes } from "node:crypto";
import { open, realpath, rename, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { codeOf } from "../../errors.ts";
import { READ_ONLY } from "../../platform/input.ts";
import { PRIVATE_FILE } from "../../platform/permissions.ts";
import { realFileSystem } from "../../storage/real-file-system.ts";
import { backupNotWritten, notReplaced } from "./backup-errors.ts";
import { type BackupWriter, encodeBackup } from "./backup-format.ts";
import { BACKUP_MAGIC } from "./backup-header.ts";
import { keepOtherBackup } from "./other-backup.ts";

/** The file is synced after this many bytes. One sync at the end would delay the log of a node on the same disk. */
const UNSYNCED_BYTES_MAX = 8 * 1024 * 1024;

/**
 * Prepares to write the backup `file`, which only its owner will be able to read. An empty file or a backup of the same
 * cluster will be replaced, and a backup of another cluster renamed. Any other file is refused, because its name was
 * probably given by mistake.
 * @throws GraftError BACKUP_NOT_WRITTEN
 */
export async function createBackup(file: string): Promise<BackupWriter> {
  const onDisk = <T>(work: Promise<T>): Promise<T> =>
    work.catch((error: unknown) => {
      throw backupNotWritten(file, error);
    });
  const target = await onDisk(replaceablePath(file));
  // The name is cut, because the system limits its length.
  const stem = join(dirname(target), `${basename(target).slice(0, 50)}.${randomBytes(4).toString("hex")}`);
  const temporary = `${stem}.partial`;
  const keptAs = `${stem}.kept`;
  const handle = await onDisk(open(temporary, "ax", PRIVATE_FILE));

  const write: BackupWriter["write"] = async (header, chunks) => {
    let unsyncedBytes = 0;
    await onDisk(handle.truncate(0));
    const summary = await encodeBackup(file, header, chunks, async (bytes) => {
      await onDisk(handle.appendFile(bytes));
      unsyncedBytes += bytes.length;
      if (unsyncedBytes < UNSYNCED_BYTES_MAX) return;
      await onDisk(handle.datasync());
      unsyncedBytes = 0;
    });
    await onDisk(handle.sync());
    await onDisk(handle.close());
    const hasKept = await onDisk(keepOtherBackup(target, keptAs, header));
    await onDisk(rename(temporary, target));
    await onDisk(realFileSystem.syncFolder(dirname(target)));
    return hasKept ? { ...summary, keptAs } : summary;
  };
  const close = async (): Promise<void> => {
    await handle.close().catch(() => undefined);
    await rm(temporary, { force: true }).catch(() => undefined);
  };
  return { canStartOver: true, write, close };
}

/** Returns the path to rename to. A symbolic link is followed, so that it keeps pointing to the backup. */
async function replaceablePath(file: string): Promise<string> {
  const handle = await open(file, READ_ONLY).catch((error: unknown) => {
    if (codeOf(error) === "ENOENT") return null;
    throw error;
  });
  if (handle === null) return file;
  try {
    if (!(await handle.stat()).isFile()) throw notReplaced(file);
    const { buffer: start, bytesRead } = await handle.read(Buffer.alloc(BACKUP_MAGIC.length));
    if (bytesRead > 0 && !start.equals(BACKUP_MAGIC)) throw notReplaced(file);
    return await realpath(file);
  } finally {
    await handle.close();
  }
}
