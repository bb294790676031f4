/** Builds the storage's errors. Each has a code and the values that a translation of its message needs. */
import { causedError, codeOf, GraftError, isGraftError } from "../errors.ts";
import type { Identity } from "../raft/ports/storage.ts";

/**
 * The disk or the user's quota is full, or no more files may be opened. A lack of descriptors is treated like a full
 * disk because it is also temporary and occurs before anything is written: neither `write` nor `fsync` reports it.
 */
const FULL_CODES = new Set(["ENOSPC", "EDQUOT", "EMFILE", "ENFILE"]);

export const isFull = (error: unknown): boolean => FULL_CODES.has(codeOf(error));

export const storageFailed = (cause: unknown): GraftError =>
  causedError("STORAGE_FAILED", "a write to the data folder failed", cause);

export const diskFull = (cause: unknown): GraftError => causedError("DISK_FULL", "the disk is full", cause);

/** Awaits an operation that allocates disk space. Rejects with DISK_FULL if the disk is full rather than failing. */
export async function needingSpace<T>(work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    throw isFull(error) ? diskFull(error) : error;
  }
}

/** Awaits a file operation, and wraps any error that has no code of ours in STORAGE_FAILED. */
export async function onDisk<T>(work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    throw isGraftError(error) ? error : storageFailed(error);
  }
}

export function logDamaged(file: string, offset: number): GraftError {
  const advice =
    "the other nodes hold its data, so move the folder away, and start the node with `join: true` (in a cluster of `startCluster`, use `replace`)";
  return new GraftError("LOG_DAMAGED", `${file} is damaged at byte ${offset}; ${advice}`, { file, offset });
}

export function otherVersion(folder: string, file: string, what: string): GraftError {
  const reason = `${file} was written by another version (${what})`;
  return new GraftError("DATA_FOLDER_UNREADABLE", `${folder}: ${reason}`, { folder, reason });
}

export const folderUnreadable = (folder: string, cause: unknown): GraftError =>
  causedError("DATA_FOLDER_UNREADABLE", folder, cause, { folder });

/** `file` is the path that no longer leads to what the node opened: the folder itself, or a file in it. */
export function folderLost(folder: string, file: string): GraftError {
  const advice = "restart the node once its data is back, or let it join with an empty folder";
  const message = `${file} was deleted, replaced or unmounted while the node was running; ${advice}`;
  return new GraftError("DATA_FOLDER_LOST", message, { folder, file });
}

export function folderOfAnother(folder: string, expected: Omit<Identity, "incarnation">, found: Identity): GraftError {
  const values = {
    folder,
    expectedClusterName: expected.clusterName,
    expectedNodeId: expected.nodeId,
    foundClusterName: found.clusterName,
    foundNodeId: found.nodeId,
  };
  const owner = `${found.nodeId} of cluster ${found.clusterName}`;
  return new GraftError(
    "DATA_FOLDER_OF_ANOTHER",
    `${folder} belongs to ${owner}: use that id and name, or another folder`,
    values,
  );
}
