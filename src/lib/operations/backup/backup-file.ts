/**
 * Writes a backup to a regular file.
 *
 * Invariant: a file under a backup's name is complete and durable, because it is written under a temporary name,
 * synced, and only then renamed. A backup that fails therefore never harms an older one.
 */
import { randomBytes } from "node:crypto";
import { open, realpath, rename, rm, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { codeOf } from "../../errors.ts";
import { READ_ONLY } from "../../platform/input.ts";
import { PRIVATE_FILE } from "../../platform/permissions.ts";
import { realFileSystem } from "../../storage/real-file-system.ts";
import { supersedes } from "../../wire/lineage.ts";
import { backupNotWritten, notReplaced } from "./backup-errors.ts";
import { type BackupWriter, encodeBackup } from "./backup-format.ts";
import { BACKUP_MAGIC, type BackupHeader } from "./backup-header.ts";
import { openBackup } from "./backup-reader.ts";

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

/**
 * Keeps the backup that a new one would replace, if the two are of different clusters. Nodes that have lost their
 * folders may form an empty cluster, whose nightly backup would otherwise destroy the only copy of the data.
 *
 * Renames `file` to `keptAs`, unless a backup with the header `next` may replace it. Returns whether it has.
 */
async function keepOtherBackup(file: string, keptAs: string, next: BackupHeader): Promise<boolean> {
  if (await isMissingOrEmpty(file)) return false;
  const earlier = await headerOf(file);
  if (earlier !== null && continues(next, earlier)) return false;
  await rename(file, keptAs);
  await realFileSystem.syncFolder(dirname(keptAs));
  return true;
}

/** A restored cluster continues its origin. A copy that was restored under another name, for a trial, does not. */
const continues = (next: BackupHeader, earlier: BackupHeader): boolean =>
  next.clusterName === earlier.clusterName &&
  (next.clusterId === earlier.clusterId || supersedes(next.clusterId, earlier.clusterId));

async function isMissingOrEmpty(file: string): Promise<boolean> {
  try {
    return (await stat(file)).size === 0;
  } catch (error) {
    if (codeOf(error) === "ENOENT") return true;
    throw error;
  }
}

/** Returns null if the head cannot be read, as when a newer version wrote it. Such a backup may be of any cluster. */
async function headerOf(file: string): Promise<BackupHeader | null> {
  const reader = await openBackup(file).catch(() => null);
  await reader?.close();
  return reader?.header ?? null;
}
