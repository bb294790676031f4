/**
 * Makes a one-node cluster of a backup file, in an empty folder. The backup and the folder are checked
 * before anything is written.
 */

import { basename, resolve } from "node:path";
import { GraftError, isRecord } from "../../errors.ts";
import {
  type BackupProgress,
  checkPath,
  checkProgressOptions,
  type ProgressOptions,
  withProgress,
} from "../../operations/backup/arguments.ts";
import { type BackupReader, openBackup } from "../../operations/backup/backup-reader.ts";
import { nearestExisting } from "../../platform/file-owner.ts";
import type { InputSource } from "../../platform/input.ts";
import { checkOptionNames } from "../../platform/unknown-options.ts";
import type { FileLock, FileSystem } from "../../storage/file-system.ts";
import { takeLock } from "../../storage/open-storage.ts";
import { readFolder } from "../../storage/read-folder.ts";
import { finishedName, refuseUnfinished, UNFINISHED_RESTORE } from "../../storage/restore-marker.ts";
import { onDisk } from "../../storage/storage-errors.ts";
import { hasNeverRun } from "../../wire/lineage.ts";
import { isName } from "../../wire/names.ts";
import { must } from "../option-checks.ts";
import { duringStep } from "./disk-failure.ts";
import {
  checkMaxTtl,
  isStateFile,
  type LockWaitOption,
  REAL_RESTORE_ENVIRONMENT,
  type RestoredCluster,
  type RestoreEnvironment,
  writeSuccessor,
} from "./successor-folder.ts";
import { readOldState } from "./successor-state.ts";

export interface RestoreOptions extends LockWaitOption, ProgressOptions {
  /** An empty folder. It is created if it does not exist. */
  readonly dataDir: string;
  /** The name of the new cluster. The default is the name in the backup. Give a copy for a test another name. */
  readonly cluster?: string | undefined;
  /** The id of the new cluster's first node. The default is the name of `dataDir`, as in `startNode`. */
  readonly id?: string | undefined;
}

/** The folder's lock, the spool of a run that was killed as it began, and what the root of a new volume holds. */
const IGNORED_NAME = /^(in-use-[0-9a-f]+\.sock|graft-[0-9a-f]+\.spool|lost\+found)$/;
const NAME_ALLOWED = "1 to 64 letters, digits, _ or -";

export async function restoreBackup(
  file: InputSource,
  options: RestoreOptions,
  environment: RestoreEnvironment = REAL_RESTORE_ENVIRONMENT,
): Promise<RestoredCluster> {
  checkPath("file", file, "the path of a backup file");
  must(isRecord(options), "options", options, "an object with dataDir");
  checkPath("dataDir", options.dataDir, "the path of an empty folder");
  const decisive = ["cluster", "id", "maxTtlMs"];
  checkOptionNames("restore", options, ["dataDir", ...decisive, "onProgress", "signal"], decisive);
  checkMaxTtl(options);
  checkProgressOptions(options);
  const { fileSystem } = environment;
  const folder = resolve(options.dataDir);
  const { id: nodeId = basename(folder), cluster, maxTtlMs } = options;
  must(isName(nodeId), "id", nodeId, NAME_ALLOWED);
  must(cluster === undefined || isName(cluster), "cluster", cluster, NAME_ALLOWED);

  // The copy of a pipe is kept on the data's own volume, because the temporary folder may be
  // small, in memory or read-only.
  const spoolFolder = nearestExisting(folder)?.path ?? folder;
  const backup = await openBackup(file, { spoolFolder, signal: options.signal });
  const { header } = backup;
  const claimFolder = (): Promise<FileLock> =>
    lockEmptyFolder(fileSystem, folder, finishedName(header.clusterId, header.last));
  let lock: FileLock | undefined;
  try {
    // A folder that exists is refused before the long read. One that does not is created only for an intact backup.
    if (await fileSystem.list(folder).catch(() => null)) lock = await claimFolder();
    for await (const _ of readPass(backup, 0, options));
    const state = await readOldState(readPass(backup, 1, options), header.hasStateMachine);
    lock ??= await claimFolder();
    const writing = writeSuccessor(environment, {
      folder,
      clusterName: cluster ?? header.clusterName,
      nodeId,
      marker: UNFINISHED_RESTORE,
      machine: header.hasStateMachine ? null : "store",
      old: { ...header, ...state },
      maxTtlMs,
    });
    return await duringStep({ step: "restore", folder }, writing);
  } finally {
    await lock?.release();
    await backup.close();
  }
}

/** The backup is read twice: once to verify it, and once to use it. Each pass is half of the progress. */
function readPass(backup: BackupReader, pass: 0 | 1, options: ProgressOptions): AsyncIterable<Uint8Array> {
  const { bytes: totalBytes } = backup.header;
  const onProgress = ({ bytes }: BackupProgress): void =>
    options.onProgress?.({ bytes: Math.floor((pass * totalBytes + bytes) / 2), totalBytes });
  return withProgress(backup.chunks(), totalBytes, { ...options, onProgress });
}

/** @throws GraftError DATA_FOLDER_IN_USE, DATA_FOLDER_NOT_EMPTY, DATA_FOLDER_UNREADABLE, RESTORE_UNFINISHED */
async function lockEmptyFolder(fileSystem: FileSystem, folder: string, finishedMarker: string): Promise<FileLock> {
  const lock = await takeLock(fileSystem, folder);
  try {
    const names = (await onDisk(fileSystem.list(folder))).filter((name) => !IGNORED_NAME.test(name));
    refuseUnfinished(folder, names, "restore");
    // A run that was killed in its last moment has left a complete folder. That holds nothing but this backup
    // until a node runs on it.
    const isRepeat =
      names.includes(UNFINISHED_RESTORE) || (names.includes(finishedMarker) && (await isUnused(fileSystem, folder)));
    const file = names.find((name) => !(isRepeat && (isStateFile(name) || name === UNFINISHED_RESTORE)));
    if (file === undefined) return lock;
    const message = `${folder} is not empty: it holds ${file}. Restore into an empty folder`;
    throw new GraftError("DATA_FOLDER_NOT_EMPTY", message, { folder, file });
  } catch (error) {
    await lock.release();
    throw error;
  }
}

async function isUnused(fileSystem: FileSystem, folder: string): Promise<boolean> {
  const contents = await readFolder(fileSystem, folder).catch(() => null);
  if (contents === null) return false;
  await contents.close();
  const { formation, hardState } = contents.recovered;
  return formation !== null && hasNeverRun(formation.clusterId, hardState.term);
}
