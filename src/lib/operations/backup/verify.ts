/** Checks a backup file or a data folder without changing a byte, and says what it holds. */

import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { GraftError } from "../../errors.ts";
import type { InputSource } from "../../platform/input.ts";
import { nameOf } from "../../platform/named-stream.ts";
import { optionalOptions } from "../../platform/optional-options.ts";
import { checkOptionNames } from "../../platform/unknown-options.ts";
import { configurationOfVoters, type NodeId } from "../../raft/core/types.ts";
import type { MachineKind } from "../../service/ports/folder-marker.ts";
import { isFolderLocked } from "../../storage/folder-lock.ts";
import { type FolderContents, readFolder } from "../../storage/read-folder.ts";
import { realFileSystem } from "../../storage/real-file-system.ts";
import { isSegmentName } from "../../storage/segment-file.ts";
import { SNAPSHOT_NAME } from "../../storage/snapshots.ts";
import { folderUnreadable } from "../../storage/storage-errors.ts";
import {
  checkPath,
  checkProgressOptions,
  keepingCallersError,
  type ProgressOptions,
  withProgress,
} from "./arguments.ts";
import { type BackupInfo, backupInfo, membersOf } from "./backup-info.ts";
import { openBackup } from "./backup-reader.ts";
import { countingContents } from "./contents.ts";

/** What a data folder holds. A node does not store how much of its log is committed, so the last entries may not be. */
export interface FolderInfo {
  readonly type: "folder";
  readonly folder: string;
  /** The size of the log and the snapshot. */
  readonly bytes: number;
  readonly cluster: string;
  /** Null if the node belongs to no cluster yet. */
  readonly clusterId: string | null;
  readonly node: NodeId;
  readonly incarnation: string;
  /** The latest term that the node has seen. */
  readonly term: number;
  readonly votedFor: NodeId | null;
  /** The last entry that the snapshot covers, or 0 if there is no snapshot. */
  readonly snapshotIndex: number;
  /** The number of entries in the log. The snapshot may cover the first ones too. */
  readonly entries: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  readonly featureLevel: number;
  /** "store" means the built-in store alone. Null if the folder does not say. */
  readonly stateMachine: MachineKind | null;
  /** The size of an unfinished write at the end of the log, which the node drops at its next start. */
  readonly tornBytes: number;
}

/** Checks a backup or a folder. The package entry documents it, and loads this file on first use. */
export async function verify(path: InputSource, options?: ProgressOptions): Promise<BackupInfo | FolderInfo> {
  checkPath("path", path, "the path of a backup file or of a data folder");
  const progress = optionalOptions("options", options, "an object with onProgress and signal");
  checkOptionNames("verify", progress, ["onProgress", "signal"]);
  checkProgressOptions(progress);
  if (typeof path === "string" && (await stat(path).catch(() => null))?.isDirectory())
    return keepingCallersError(progress, (onProgress) => verifyFolder(path, { ...progress, onProgress }));
  const reader = await openBackup(path, { signal: progress.signal });
  try {
    const { chunks, contents } = countingContents(reader.chunks(), reader.header.hasStateMachine);
    for await (const _ of withProgress(chunks, reader.header.bytes, progress));
    return await backupInfo(nameOf(path), reader.summary(), contents);
  } finally {
    await reader.close();
  }
}

async function verifyFolder(folder: string, { onProgress, signal }: ProgressOptions): Promise<FolderInfo> {
  await refuseIfLocked(folder);
  const totalBytes = await bytesToRead(folder).catch(() => 0);
  let bytes = 0;
  try {
    const contents = await readFolder(realFileSystem, folder, (read) => {
      signal?.throwIfAborted();
      bytes = Math.min(totalBytes, bytes + read);
      onProgress?.({ bytes, totalBytes });
    });
    await contents.close();
    return folderInfo(folder, contents);
  } catch (error) {
    // The writes of a node that has started in the meantime would look like damage.
    await refuseIfLocked(folder);
    throw error;
  }
}

async function bytesToRead(folder: string): Promise<number> {
  const names = (await readdir(folder)).filter((name) => isSegmentName(name) || name === SNAPSHOT_NAME);
  const files = await Promise.all(names.map((name) => stat(join(folder, name))));
  return files.reduce((sum, { size }) => sum + size, 0);
}

async function refuseIfLocked(folder: string): Promise<void> {
  const isLocked = await isFolderLocked(folder).catch((error: unknown) => {
    throw folderUnreadable(folder, error);
  });
  if (isLocked) throw new GraftError("DATA_FOLDER_IN_USE", `${folder} is in use by a running node`, { folder });
}

export function folderInfo(folder: string, contents: FolderContents): FolderInfo {
  const { identity, formation, hardState, entries, tornBytes } = contents.recovered;
  return {
    type: "folder",
    folder,
    bytes: contents.bytes,
    cluster: identity.clusterName,
    clusterId: formation?.clusterId ?? null,
    node: identity.nodeId,
    incarnation: identity.incarnation,
    term: hardState.term,
    votedFor: hardState.votedFor?.id ?? null,
    snapshotIndex: contents.snapshots.latest?.last.index ?? 0,
    entries: entries.length,
    lastIndex: contents.last.index,
    lastTerm: contents.last.term,
    ...membersOf(contents.configuration ?? configurationOfVoters([])),
    stateMachine: contents.machine,
    tornBytes,
  };
}
